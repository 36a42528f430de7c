package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag"
	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/watch"
)

func newWatch() *cobra.Command {
	var (
		o           watch.Options
		formats     []string
		keep        int
		until       string
		quiet       bool
		plain       bool
		color       string
		serve       string
		format      string
		program     string
		programArgs []string
	)
	cmd := &cobra.Command{
		Use:   "watch [INPUT...]",
		Short: "follow the logs of a running cluster, and say when an incident begins and ends",
		Long: `watch follows logs as they are written and prints a line when an incident begins,
when its cause becomes clear or changes, and when it ends. The line says when, the
verdict, what is wrong and with which nodes, the first command of the remedy and the
log line that proves it.

In a terminal, watch shows the nodes with their roles, terms, commits and lag, and the
open incidents, redrawn in place; q ends it, and the lines follow. --plain prints the
lines there too.

For alerts, -o json prints a line for each change of the answer, the first answer
included. --exec runs a program for each, with that line on its standard input. No
shell reads the command: give each argument with --exec-arg. --serve also offers
/metrics for Prometheus.

An INPUT is what analyze takes: files, directories, globs in quotes, LABEL=FILE, or -
for the standard input, which is also read without an INPUT. Files may grow and be
rotated; new files of a directory are followed too.

The newest 64 MB of log text are kept in memory, compressed, and judged anew when
lines have come: the findings are those of analyze for the same lines. --keep changes
how much. Beyond it the oldest lines of the longest log are dropped, so a log that
says little goes back further. Judging takes at most a fifth of one processor; a large
or fast log is judged less often.

--serve shows the report of -o html in a browser, which follows the logs. It has no
password: by default only this machine can reach it. The page stays after the end of
the standard input, until an interrupt.

With --until, watch ends when an incident of that verdict or a worse one begins, or
with "healthy" when none has been open for 10 seconds. What was over before watch began
does not count. Without it, watch ends with the standard input or at an interrupt, and the exit
code is that of analyze ("raftdiag explain exit-codes").`,
		Example: `  raftdiag watch /var/log/etcd/
  kubectl logs -f -n kube-system -l component=etcd --prefix --tail=-1 | raftdiag watch
  journalctl -f -u etcd -o json | raftdiag watch
  raftdiag watch --until fault logs/ || echo "the cluster is in trouble"
  timeout 5m raftdiag watch --until healthy logs/
  raftdiag watch --serve 127.0.0.1:8080 logs/
  raftdiag watch -o json logs/ | jq -r .summary
  raftdiag watch --exec ./page-oncall --exec-arg storage logs/`,
		RunE: func(cmd *cobra.Command, args []string) error {
			var err error
			if until != "" && !slices.Contains(untilNames, until) {
				return usagef("--until %s: there is no such verdict (hint: %s)", until, strings.Join(untilNames, ", "))
			}
			if !slices.Contains(watchFormats, format) {
				return usagef("-o %s: watch has no such format (hint: %s)", format, strings.Join(watchFormats, ", "))
			}
			hasProgram := cmd.Flags().Changed("exec")
			if len(programArgs) > 0 && !hasProgram {
				return usagef("--exec-arg needs --exec")
			}
			if o.Inputs, err = inputsOr(cmd, args); err != nil {
				return err
			}
			if keep < 1 || o.Patience < 0 {
				return usagef("--keep and --patience count from 1 (hint: leave them out for the default)")
			}
			if o.Formats, err = formatFiles(formats); err != nil {
				return err
			}
			if allAbsent(o.Inputs) {
				return coded{exitNoEvent, fmt.Errorf("no such file: %s", report.Safe(strings.Join(o.Inputs, ", ")))}
			}
			o.Stdin, o.Hold = cmd.InOrStdin(), int64(keep)<<20
			s := &sentry{until: until, groups: o.Groups, out: cmd.OutOrStdout(), warn: cmd.ErrOrStderr(), told: map[string]bool{}}
			if quiet {
				s.warn = io.Discard
			}
			s.isJSON = format == "json"
			if hasProgram {
				if s.notifier, err = startNotifier(program, programArgs, notifierLimit, cmd.ErrOrStderr()); err != nil {
					return err
				}
				defer s.notifier.finish()
			}
			ctx, quit := context.WithCancel(cmd.Context())
			defer quit()
			var notes []string
			if cmd.Flags().Changed("serve") {
				if s.server, err = watch.Serve(ctx, serve); err != nil {
					return usagef("--serve: %w", err)
				}
				o.Picture, notes = true, []string{s.server.Exposes()}
			}
			if !plain && !s.isJSON && !hasProgram { // a screen would hide what the program prints
				s.screen = watch.OpenScreen(s.out, colored(color, true), notes...)
			}
			if s.screen == nil {
				for _, n := range notes {
					fmt.Fprintf(s.warn, "raftdiag: %s\n", n)
				}
			} else {
				go func() {
					defer abort.ExitOnPanic()
					select {
					case <-s.screen.Quit():
						quit()
					case <-ctx.Done():
					}
				}()
			}
			defer s.close()
			defer context.AfterFunc(ctx, s.close)() // a second interrupt kills
			last := watch.Run(ctx, o, s.show)
			if s.server != nil && until == "" && ctx.Err() == nil { // the page stays
				s.show(last)
				last.News, last.Alert = nil, nil
				<-ctx.Done()
			}
			return s.result(last)
		},
	}
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.StringArrayVar(&o.Groups, "group", nil, "judge only this `GROUP` (repeatable)")
	flags.IntVar(&o.Patience, "patience", 0, "`ROUNDS` of heartbeats, resends or elections before a wait counts as stuck (default 3)")
	flags.IntVar(&keep, "keep", watch.DefaultHold>>20, "`MB` of log text that are kept and judged")
	flags.StringVar(&until, "until", "", "end when an incident of this `VERDICT` begins, or when none is open: "+strings.Join(untilNames, ", "))
	complete(cmd, "until", untilNames)
	flags.StringVarP(&format, "output", "o", "text", "`FORMAT`: text, or json for a line for each change of the answer")
	complete(cmd, "output", watchFormats)
	flags.StringVar(&program, "exec", "", "run `PROGRAM` for each change of the answer, with its JSON on the standard input; implies --plain")
	flags.StringArrayVar(&programArgs, "exec-arg", nil, "an `ARGUMENT` for that program (repeatable)")
	flags.BoolVar(&plain, "plain", false, "print lines in a terminal too")
	flags.StringVar(&serve, "serve", "", "serve the live report and /metrics at `ADDRESS`, as 127.0.0.1:8080; a port alone is on the loopback address")
	flags.BoolVarP(&quiet, "quiet", "q", false, "no warnings on stderr")
	colorFlags(cmd, &color)
	return cmd
}

var watchFormats = []string{"text", "json"}

// untilNames are the values of --until, worst first.
var untilNames = []string{string(raftdiag.Unsafe), string(raftdiag.Fault), string(raftdiag.Undecided), string(raftdiag.Degraded), string(raftdiag.Healthy)}

// A sentry tells of updates and knows when to end.
type sentry struct {
	until     string
	groups    []string
	out, warn io.Writer
	worst     raftdiag.RunVerdict // of the incidents that were told
	told      map[string]bool     // warnings
	reached   bool                // what --until waits for

	isJSON   bool           // alerts are printed in place of lines
	notifier *notifier      // nil without --exec
	server   *watch.Server  // nil without --serve
	screen   *watch.Screen  // nil where lines are printed
	later    []watch.Change // for when the screen is closed
}

// close gives the terminal back.
func (s *sentry) close() {
	if s.screen != nil {
		s.screen.Close()
	}
}

// mostLater is how many lines follow a screen.
const mostLater = 100

// show prints an update and reports whether to go on.
func (s *sentry) show(u watch.Update) bool {
	if s.server != nil {
		s.server.Show(u)
	}
	if u.Alert != nil && !s.alert(u.Alert) {
		return false
	}
	news := u.News
	if s.isJSON {
		news = nil
	}
	if s.screen != nil {
		s.later = append(s.later, news...)
		s.later, news = s.later[max(0, len(s.later)-mostLater):], nil
		s.screen.Show(u)
	}
	for _, c := range news {
		if _, err := fmt.Fprintln(s.out, c); err != nil {
			return false // the reader went away
		}
	}
	for _, c := range u.News {
		if c.News != watch.Withdrawn && c.Verdict.Worse(s.worst) {
			s.worst = c.Verdict
		}
	}
	if s.screen == nil {
		s.state(u)
	}
	switch s.until {
	case "":
	case string(raftdiag.Healthy):
		s.reached = u.Calm
	default:
		s.reached = s.worst != "" && !raftdiag.RunVerdict(s.until).Worse(s.worst)
	}
	return !s.reached
}

// alert passes an alert on and reports whether to go on.
func (s *sentry) alert(a *watch.Alert) bool {
	line, err := json.Marshal(a)
	if err != nil { // its types always have a form in JSON
		panic(err)
	}
	line = append(line, '\n')
	if s.notifier != nil {
		s.notifier.send(line)
	}
	if s.isJSON {
		_, err = s.out.Write(line) // fails when the reader went away
	}
	return err == nil
}

// state says once what is watched, and what cannot be read.
func (s *sentry) state(u watch.Update) {
	once := func(key, format string, args ...any) {
		if len(s.told) > 1000 { // over days, files come and go
			clear(s.told)
		}
		if !s.told[key] {
			s.told[key] = true
			fmt.Fprintf(s.warn, "raftdiag: %s\n", report.Safe(fmt.Sprintf(format, args...)))
		}
	}
	for _, note := range u.Notes() {
		once(note, "%s", note)
	}
	if u.Look == nil {
		return
	}
	unknown := (*library.GroupError)(nil)
	switch {
	case errors.As(u.Err, &unknown):
		once("group", "warning: %v so far", unknown)
	case errors.Is(u.Err, library.ErrNothingRead):
		once("nothing", "no line about Raft so far")
	case u.Err != nil:
		once("error", "warning: %v", u.Err)
	default:
		logs, nodes := 0, map[string]bool{}
		for _, in := range u.Report.Inputs {
			if in.Events > 0 {
				logs++
			}
		}
		for _, g := range u.Report.Groups {
			for _, n := range g.Nodes {
				if n.Logged {
					nodes[n.Node] = true
				}
			}
		}
		once("watching", "watching; logs: %d, nodes: %d, incidents that were over before: %d", logs, len(nodes), u.Past)
	}
}

// result is the exit code after the last update.
func (s *sentry) result(u watch.Update) error {
	s.show(u)
	s.close()
	for _, c := range s.later {
		fmt.Fprintln(s.out, c)
	}
	unknown := (*library.GroupError)(nil)
	switch {
	case u.Look != nil && errors.As(u.Err, &unknown):
		return knownGroups(s.groups, unknown.Groups)
	case u.Look == nil || u.Report == nil || u.Report.Verdict == nil:
		return noEvent()
	case s.until == "":
		return exit(verdictCode(u.Report.Verdict))
	case s.until == string(raftdiag.Healthy) && s.reached:
		return nil
	case s.until == string(raftdiag.Healthy):
		return exit(max(verdictCode(u.Report.Verdict), exitFault))
	case s.worst == "":
		return nil
	case s.worst == raftdiag.Degraded && s.reached:
		return exit(exitFault)
	}
	return exit(verdictCode(&s.worst))
}
