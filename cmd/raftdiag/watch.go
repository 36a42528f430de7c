package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/watch"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

func newWatch() *cobra.Command {
	var (
		o           watch.Options
		formats     []string
		keep        int
		until       string
		quiet       bool
		plain       bool
		payloads    bool
		color       string
		serve       string
		format      string
		program     string
		programArgs []string
	)

	cmd := &cobra.Command{
		Use:   "watch [INPUT...]",
		Short: "Follow live logs and report incidents as they start and end",
		Long: `watch follows logs as they are written, and prints a line when an incident starts,
when its cause is identified or changes, and when it ends. Each line has the time, the
state and the problem. As far as 160 columns allow, it also has the log line that
supports it, and the next step or its first command.

In a terminal, watch shows a live view of the diagnosis and, if the logs show them,
each node's role, term, commit index and lag. Press q to quit and print the lines. --plain prints lines in
a terminal too.

For alerting, -o json prints a line for the first diagnosis and for every change.
--exec runs a program for each of these, with the line on its standard input. The
command is not run by a shell, so pass each argument with --exec-arg. --serve also
exposes /metrics for Prometheus.

An INPUT is the same as for analyze: a file, directory, quoted glob, LABEL=FILE, or -
for standard input, which is also the default. Files may grow and be rotated, and new
files in a directory are picked up. For the folders of a flight recorder, a line also
names the source line, with its text if watch runs in the program's source tree.

The latest 64 MB of log text (--keep) are held in memory, compressed, and analyzed
again when lines arrive, so the findings match those of analyze for the same lines.
Above the limit, the oldest lines of the longest log are dropped, so a quiet log
reaches further back. A recording loses whole segments, and keeps two for each node.
Analysis uses at most 20% of one CPU; large or busy logs are analyzed less often.

--serve serves a live version of the HTML report. It has no authentication, and by
default listens only on loopback. It keeps serving after standard input ends, until
you interrupt it.

With --until, watch exits when an incident with that verdict or a worse one starts, or,
for "healthy", when for 10 seconds no incident has been open and no voter down.
Incidents that ended before watch started are ignored.
Without --until, watch exits when standard input ends or on an interrupt, with the
same code as analyze (see "raftdiag explain exit-codes").`,
		Example: `  raftdiag watch /var/log/etcd/
  journalctl -f -u etcd -o json | raftdiag watch
  raftdiag watch --until fault logs/ || echo "the cluster has a fault"
  kubectl logs -f -n kube-system -l component=etcd --prefix --tail=-1 |
    raftdiag watch
  timeout 5m raftdiag watch --until healthy logs/
  raftdiag watch --serve 127.0.0.1:8080 logs/
  raftdiag watch -o json logs/ | jq -r .summary
  raftdiag watch --exec ./page-oncall --exec-arg storage logs/`,
		RunE: func(cmd *cobra.Command, args []string) error {
			var err error
			if until != "" && !slices.Contains(untilNames, until) {
				return exit.Usagef("--until %s: unknown verdict (hint: %s)", until, strings.Join(untilNames, ", "))
			}
			if !slices.Contains(watchFormats, format) {
				return exit.Usagef("-o %s: unknown format for watch (hint: %s)", format, strings.Join(watchFormats, ", "))
			}

			hasProgram := cmd.Flags().Changed("exec")
			if len(programArgs) > 0 && !hasProgram {
				return exit.Usagef("--exec-arg requires --exec")
			}
			if o.Inputs, err = inputsOr(cmd, args); err != nil {
				return err
			}
			if keep < 1 || o.Patience < 0 {
				return exit.Usagef("--keep and --patience must be at least 1 (hint: omit them to use the defaults)")
			}
			if o.Formats, err = formatFiles(formats); err != nil {
				return err
			}

			if allAbsent(o.Inputs) {
				return exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("no such file: %s", report.Safe(strings.Join(o.Inputs, ", ")))}
			}

			o.Stdin, o.Hold = cmd.InOrStdin(), int64(keep)<<20
			o.AddSourceLines = analysis.Query{Module: gotest.FindModule(".")}.QuoteSource
			if quoteSource := o.AddSourceLines; payloads {
				o.AddSourceLines = func(r *model.Report) {
					quoteSource(r)
					report.ShowPayloads(r)
				}
			}
			s := &watchReporter{until: until, groups: o.Groups, out: cmd.OutOrStdout(), warn: cmd.ErrOrStderr(), printed: map[string]bool{}}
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
					return exit.Usagef("--serve: %w", err)
				}
				o.Picture, notes = true, []string{s.server.Exposes()}
			}

			if !plain && !s.isJSON && !hasProgram { // the live view would hide the program's output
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
			if s.server != nil && until == "" && ctx.Err() == nil { // keep serving the page
				s.show(last)
				last.News, last.Alert = nil, nil
				<-ctx.Done()
			}
			return s.result(last)
		},
	}

	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.StringArrayVar(&o.Groups, "group", nil, "analyze only this `GROUP` (repeatable)")
	allowFlag(cmd, &o.Allowed)
	flags.IntVar(&o.Patience, "patience", 0, "`ROUNDS` of heartbeats, retries or elections before a wait counts as stuck (default 3)")
	flags.IntVar(&keep, "keep", watch.DefaultHold>>20, "`MB` of log text to keep and analyze")
	flags.StringVar(&until, "until", "",
		"exit when an incident with this `VERDICT` starts, or when none is open: "+strings.Join(untilNames, ", "))
	complete(cmd, "until", untilNames)
	flags.StringVarP(&format, "output", "o", "text", "`FORMAT`: text, or json for one line per change of the diagnosis")
	complete(cmd, "output", watchFormats)
	flags.StringVar(&program, "exec", "", "run `PROGRAM` on each change of the diagnosis, with its JSON on stdin; implies --plain")
	flags.StringArrayVar(&programArgs, "exec-arg", nil, "`ARGUMENT` for the --exec program (repeatable)")
	flags.BoolVar(&plain, "plain", false, "print lines instead of the live view")
	flags.StringVar(&serve, "serve", "",
		"serve the live report and /metrics on `ADDRESS`, such as 127.0.0.1:8080; a bare port listens on loopback")
	payloadsFlag(cmd, &payloads)
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress warnings")
	colorFlags(cmd, &color)
	return cmd
}

var watchFormats = []string{"text", "json"}

// untilNames are the values of --until, worst first.
var untilNames = []string{string(model.Unsafe), string(model.Fault),
	string(model.Undecided), string(model.Degraded), string(model.Healthy)}

// A watchReporter sends updates to the outputs of watch and decides when to exit.
type watchReporter struct {
	until     string
	groups    []string
	out, warn io.Writer
	worst     model.RunVerdict // among the reported incidents
	printed   map[string]bool  // keys of the notices printed so far
	reached   bool             // the --until condition is met

	isJSON   bool           // alerts are printed in place of lines
	notifier *notifier      // nil without --exec
	server   *watch.Server  // nil without --serve
	screen   *watch.Screen  // nil without the live view
	deferred []watch.Change // printed after the live view closes
}

// close restores the terminal.
func (s *watchReporter) close() {
	if s.screen != nil {
		s.screen.Close()
	}
}

// maxDeferred limits the lines that are printed after the live view closes.
const maxDeferred = 100

// show prints an update and reports whether to keep watching.
func (s *watchReporter) show(u watch.Update) bool {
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
		s.deferred = append(s.deferred, news...)
		s.deferred, news = s.deferred[max(0, len(s.deferred)-maxDeferred):], nil
		s.screen.Show(u)
	}

	for _, c := range news {
		if _, err := fmt.Fprintln(s.out, c); err != nil {
			return false // stdout is closed
		}
	}

	for _, c := range u.News {
		if c.News != watch.Withdrawn && c.Verdict.Worse(s.worst) {
			s.worst = c.Verdict
		}
	}

	if s.screen == nil {
		s.printNotices(u)
	}

	switch s.until {
	case "":
	case string(model.Healthy):
		s.reached = u.Calm
	default:
		s.reached = s.worst != "" && !model.RunVerdict(s.until).Worse(s.worst)
	}
	return !s.reached
}

// alert delivers an alert and reports whether to keep watching.
func (s *watchReporter) alert(a *watch.Alert) bool {
	line, err := json.Marshal(a)
	if err != nil { // an Alert always marshals
		panic(err)
	}

	line = append(line, '\n')
	if s.notifier != nil {
		s.notifier.send(line)
	}
	if s.isJSON {
		_, err = s.out.Write(line) // fails if stdout is closed
	}
	return err == nil
}

// printNotices prints the start-up summary and each warning once.
func (s *watchReporter) printNotices(u watch.Update) {
	once := func(key, format string, args ...any) {
		if len(s.printed) > 1000 { // bounds memory as files are rotated over days
			clear(s.printed)
		}
		if !s.printed[key] {
			s.printed[key] = true
			fmt.Fprintf(s.warn, "raftdiag: %s\n", report.Safe(secrets.Hide(fmt.Sprintf(format, args...))))
		}
	}

	for _, note := range u.Notes() {
		once(note, "%s", note)
	}

	if !u.IsDiagnosed() {
		return
	}

	unknown := (*library.GroupError)(nil)
	switch {
	case errors.As(u.Err, &unknown):
		once("group", "warning: %v so far", unknown)
	case errors.Is(u.Err, library.ErrNothingRead):
		once("nothing", "no line recognised so far")
	case u.Err != nil:
		once("error", "warning: %v", u.Err)
	default:
		logs, nodes := answer.NewSource(u.Report).Extent().Logs, map[string]bool{}
		for _, g := range u.Report.Groups {
			for _, n := range g.Nodes {
				if n.Logged {
					nodes[n.Node] = true
				}
			}
		}
		once("watching", "watching; logs: %d, nodes: %d, past incidents: %d", logs, len(nodes), u.Past)
	}
}

// result prints the last update and returns the exit code as an error.
func (s *watchReporter) result(u watch.Update) error {
	s.show(u)
	s.close()
	for _, c := range s.deferred {
		fmt.Fprintln(s.out, c.Wrapped(cmp.Or(renderOptions(s.out, "never").Width, 80)))
	}

	unknown := (*library.GroupError)(nil)
	switch {
	case u.IsDiagnosed() && errors.As(u.Err, &unknown):
		return checkGroups(s.groups, unknown.Groups)
	case !u.IsDiagnosed() || u.Report == nil || u.Report.Verdict == nil:
		return analysis.NoEventError()
	case s.until == "":
		return exit.With(verdictCode(new(u.Verdict())))
	case s.until == string(model.Healthy) && s.reached:
		return nil
	case s.until == string(model.Healthy):
		return exit.With(max(verdictCode(u.Report.Verdict), exit.Fault))
	case s.worst == "":
		return nil
	case s.worst == model.Degraded && s.reached:
		return exit.With(exit.Fault)
	}
	return exit.With(verdictCode(&s.worst))
}
