package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/export"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/evidence"
	"github.com/raftdiag/raftdiag/internal/command/testrun"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
)

func newAnalyze() *cobra.Command {
	var (
		q           analysis.Query
		w           window
		specs       []string
		formats     []string
		evidenceOut string
		failOn      string
		color       string
		quiet       bool
		full        bool
		redacts     bool
		key         string
		x           analyzeExtras
	)

	cmd := &cobra.Command{
		Use:   "analyze [INPUT...]",
		Short: "Diagnose a Raft cluster from its logs (the default command)",
		Long: `analyze reads the logs of a Raft cluster and prints one screen: the state of the
cluster, the cause, the log lines that support it and the next step. --full
prints every finding. The word analyze is optional: "raftdiag logs/" works too.

An INPUT is a file, directory, glob, archive, log export or data directory; - for
standard input; or LABEL=FILE to name the node that wrote the file (2=app.log).
Without an INPUT, analyze reads standard input. Pass the logs of all nodes if you
have them; one is enough to start. Prefixes added by log collectors are
recognised, and a stream that mixes several nodes needs them (kubectl logs
--prefix).

-o html=FILE writes an interactive report that you can share. -o perfetto writes a
trace for ui.perfetto.dev and chrome://tracing, and -o mermaid writes a sequence
diagram of the incident; both cover the worst affected group. -o csv lists all
messages and proposals.

--evidence-out writes a small subset of the lines that reproduces the verdict, one
file per log, for a ticket or a test.

Credentials and the data of entries are masked in every format and in the evidence,
unless you pass --payloads.

--redact replaces addresses, long IDs, keys, values and the names of hosts, nodes,
groups, users and files with pseudonyms in all output. It keeps times, terms,
indexes, small Raft IDs, ports, versions and the application's free text. Review
the result before you publish it.

The exit code reflects the verdict on the whole log, in every output format (see
"raftdiag explain exit-codes"). --fail-on sets the least severe verdict that
fails. --fail-on down and --fail-on impaired test the state at the end of the logs
instead: they exit with 1 if the screen shows that state or a worse one, with 3
for UNSAFE, and otherwise with 0, even for UNKNOWN. A broken invariant is at least
a fault; --allow accepts one that the program has by design.

While analyze reads a pipe, a terminal shows a line for each incident and recovery,
and the current state. If you interrupt analyze while it is reading, it reports on
what it has read. An interrupt during the analysis terminates it.

If a pipe ends with a finding on a terminal, its last 256 MB are kept in your cache
folder, in a file that only you can read. The newest three such files stay.
--keep-input chooses the file, or turns this off. A file that you choose is written
even if the input cannot be diagnosed. With --redact, nothing is kept unless you
choose a file.

No output may replace an input, under any name; analyze exits with 64 instead.`,
		Example: `  raftdiag analyze node1.log node2.log node3.log
  journalctl -u etcd -o json | raftdiag analyze
  raftdiag analyze logs/ -o text -o json=report.json -o junit=raftdiag.xml
  raftdiag analyze 1=a/app.log 2=b/app.log.gz --group orders-7
  kubectl logs -n kube-system -l component=etcd --prefix --tail=-1 |
    raftdiag analyze
  raftdiag analyze --complete node*.log -o markdown=post-mortem.md
  raftdiag analyze --evidence-out evidence/ logs/
  raftdiag analyze --redact --evidence-out evidence/ -o html=incident.html logs/
  raftdiag analyze --full logs/ | less
  raftdiag analyze --fail-on down logs/
  raftdiag analyze --format-file my.yaml logs/`,
		RunE: func(cmd *cobra.Command, args []string) error {
			outs, err := parseAnalyzeOutputs(specs, full)
			if err != nil {
				return err
			}

			threshold, err := parseFailLevel(failOn)
			if err != nil {
				return err
			}
			if q.Inputs, err = inputsOr(cmd, args); err != nil {
				return err
			}

			inputs := overwrite.Inputs{Logs: q.Inputs, Stdin: cmd.InOrStdin(), Files: formats}
			if err := refuseOverwritingInputs(outs, inputs); err != nil {
				return err
			}
			if err := checkKeepInput(x.keepInput, inputs, outs); err != nil {
				return err
			}
			if err := checkJudgeFlags(&q); err != nil {
				return err
			}
			if q.Formats, err = formatFiles(formats); err != nil {
				return err
			}
			if err := w.check(); err != nil {
				return err
			}

			if evidenceOut != "" {
				if err := checkEvidenceDir(evidenceOut); err != nil {
					return err
				}
			}

			if q.Redactor, err = newRedactor(redacts, cmd.Flags().Changed("redact-key"), key); err != nil {
				return err
			}

			q.Stdin, q.FormatFiles, q.Module = cmd.InOrStdin(), formats, gotest.FindModule(".")
			if err := testrun.TakeTestOutput(&q); err != nil {
				return err
			}
			return runAnalyze(cmd.Context(), q, w, outs, evidenceOut, threshold, cmd.OutOrStdout(), cmd.ErrOrStderr(), quiet, color, x)
		},
	}

	outputFlag(cmd, &specs, analyzeFormats())
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.StringArrayVar(&q.Groups, "group", nil, "analyze only this `GROUP` (repeatable)")
	judgeFlags(cmd, &q)
	flags.StringVar(&w.since, "since", "", "ignore incidents that ended before `TIME` (12:00:00, RFC 3339, or 5m before the end of the logs)")
	flags.StringVar(&w.until, "until", "", "ignore incidents that began after `TIME`")
	maxGroupsFlag(cmd, &q.MaxGroups)
	flags.IntVar(&q.Jobs, "jobs", 0, "use `N` CPUs (default all)")
	flags.StringVar(&evidenceOut, "evidence-out", "", "write the fewest log lines that reproduce the verdict to `DIR`")
	flags.BoolVar(&redacts, "redact", false, "replace addresses, names, IDs, keys and values with pseudonyms")
	flags.StringVar(&key, "redact-key", "",
		"redact with the same pseudonyms in every run that uses this `SECRET`; set $"+redactKeyVariable+
			" instead to hide it from other local users (default random)")
	flags.StringVar(&x.keepInput, "keep-input", "",
		"keep standard input in `FILE`, or nowhere with off (default: in the cache folder, after a finding on a terminal)")
	payloadsFlag(cmd, &x.showsPayloads)
	flags.BoolVar(&full, "full", false, "print every finding, not just the first screen")
	failOnFlag(cmd, &failOn)
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress progress and warnings")
	colorFlags(cmd, &color)
	return cmd
}

// judgeFlags adds the flags that change the answer.
func judgeFlags(cmd *cobra.Command, q *analysis.Query) {
	flags := cmd.Flags()
	flags.IntVar(&q.Patience, "patience", 0, "`ROUNDS` of heartbeats, retries or elections before a wait counts as stuck (default 3)")
	flags.BoolVar(&q.Complete, "complete", false, "treat the logs as complete: anything pending at their end is stuck")
	flags.StringVar((*string)(&q.GivenOutcome), "test-outcome", "",
		"the logs are from one test run with this `OUTCOME`: "+strings.Join(testOutcomes, ", "))
	complete(cmd, "test-outcome", testOutcomes)
	allowFlag(cmd, &q.Allowed)
}

// checkJudgeFlags rejects their invalid values, and gives the test its outcome.
func checkJudgeFlags(q *analysis.Query) error {
	if q.Patience < 0 || q.Jobs < 0 {
		return exit.Usagef("--patience and --jobs must be at least 1 (hint: omit them to use the defaults)")
	}

	if o := string(q.GivenOutcome); o != "" && !slices.Contains(testOutcomes, o) {
		return exit.Usagef("--test-outcome %s: unknown outcome (hint: %s)", o, strings.Join(testOutcomes, ", "))
	}
	q.Test.Outcome = q.GivenOutcome
	return nil
}

func analyzeFormats() []string { return slices.Concat(formatNames(), exportNames()) }

// parseAnalyzeOutputs parses the values of -o. Text on standard output is the first screen, unless isFull is set.
func parseAnalyzeOutputs(specs []string, isFull bool) ([]output, error) {
	outs, err := parseOutputs(specs, analyzeFormats())
	for i := range outs {
		if outs[i] == (output{format: "text"}) && !isFull {
			outs[i].format = "summary"
		}
	}
	return outs, err
}

// redactKeyVariable supplies the secret for --redact when --redact-key is not set.
const redactKeyVariable = "RAFTDIAG_REDACT_KEY"

// newRedactor returns nil if neither --redact nor --redact-key is given.
func newRedactor(redacts, keyed bool, key string) (*redact.Redactor, error) {
	switch {
	case keyed && key == "":
		return nil, exit.Usagef("--redact-key: the secret is empty (hint: is a variable unset? --redact alone uses a random secret)")
	case keyed:
		return redact.New(key), nil
	case redacts:
		return redact.New(os.Getenv(redactKeyVariable)), nil
	}
	return nil, nil
}

// testOutcomes are the values of --test-outcome.
var testOutcomes = []string{string(model.TestFailed), string(model.TestPassed), string(model.TestUnfinished)}

// analyzeExtras are the flags that say what happens to the text of the logs.
type analyzeExtras struct {
	keepInput     string
	showsPayloads bool

	origin string // the command that wrote the logs, if it is ours

	areLogsTemporary bool // they are removed at the end, so no output may offer a command that reads them
}

func runAnalyze(ctx context.Context, q analysis.Query, w window, outs []output, evidenceOut string, threshold failLevel,
	stdout, stderr io.Writer, quiet bool, color string, x analyzeExtras) error {
	m, isRedirected := newMeter(stderr, quiet), isRegularFile(q.Stdin)
	kept, err := keepInput(&q, x.keepInput, showsScreen(outs, stdout))
	if err != nil && x.keepInput != "" {
		return fmt.Errorf("--keep-input: %w", err)
	}
	defer kept.discard()

	if !isRedirected {
		m.showPipeStatus(ctx, &q, w)
	}
	m.announce(q.Inputs, analysisCost)
	q.Progress = m.progress()
	var minimal *evidence.Slice
	var drawn *picture.Model
	var traffic iter.Seq[export.Traffic]
	draws := slices.ContainsFunc(outs, func(o output) bool { return o.needsPicture() || o.format == "csv" })
	lanes := slices.ContainsFunc(outs, func(o output) bool { return o.format == "json" })
	q.StuckWrites, q.KeepsRuns = stuckWritesFor(outs), draws || w.since != "" || w.until != ""
	q.ShowsPayloads = x.showsPayloads
	pods := loadPods(q, stderr)
	var minimalErr error
	var surroundings []model.Quote
	var r *model.Report
	tests, release, err := testrun.DiagnoseOutputs(ctx, &q, evidenceOut)
	defer release()

	var logs *analysis.Logs
	judged := q
	if err == nil && tests == nil {
		logs, tests, err = testrun.ReadRecorded(ctx, &judged, evidenceOut)
	}
	defer tests.Close()

	switch {
	case err != nil:
	case tests != nil:
		if x.showsPayloads {
			report.ShowPayloads(tests.Report)
		}
		r = tests.Report
		var since, until model.Stamp
		if since, until, err = w.resolve(end(r.Inputs)); err == nil {
			err = tests.Between(ctx, since, until)
		}
		if err == nil && draws {
			drawn, logs, err = tests.Draw(ctx)
		}
		if logs != nil {
			defer logs.Close()
			traffic = listTraffic(logs, nil, since, until)
		}
		if !quiet {
			fmt.Fprint(stderr, tests.EvidenceNotes)
		}
	default:
		defer logs.Close()

		r, err = logs.DiagnoseThen(ctx, judged, func(r *analysis.Logs, rep *model.Report) error {
			if judged.UnreadFailure != "" {
				rep.Notes = slices.Insert(rep.Notes, 0, judged.UnreadFailure)
			}
			if evidenceOut != "" && rep.Verdict != nil {
				minimal, minimalErr = r.WriteEvidence(ctx, judged, rep, evidenceOut, evidence.Usual)
			}
			if lanes {
				r.Lanes(rep)
				r.Messages(rep)
			}

			since, until, err := w.resolve(end(rep.Inputs))
			if err != nil {
				return err
			}
			r.Between(rep, since, until) // the drawings must show the same answer as the report
			if x.showsPayloads {
				report.ShowPayloads(rep)
			}

			if hasFormat(outs, "markdown") && (x.areLogsTemporary || repeatArguments(q, w) == "") {
				surroundings = listSurroundings(r, rep)
			}
			if draws {
				pods.Rewrite(rep)
				traffic = listTraffic(r, q.Groups, since, until)
			}
			if slices.ContainsFunc(outs, output.needsPicture) {
				drawn = r.Draw(rep)
			}
			return nil
		})
	}
	m.clear()
	kept.readRest(ctx, err, stderr)

	if err == nil {
		err = refuseOverwritingInputs(outs, sourcesOf(r))
	}
	if err != nil {
		kept.saveAfterError(stderr)
		return err
	}

	pods.Rewrite(r)
	if x.showsPayloads {
		report.ShowPayloads(r)
	}

	repeated := q
	if repeated.Inputs, err = kept.saveFor(r, q.Inputs, stderr); err != nil {
		return err
	}

	whole := r
	if q.Redactor != nil {
		q.Redactor.LearnReport(r)
		r, drawn = redact.Copy(q.Redactor, r), redact.Copy(q.Redactor, drawn)
	}
	switch {
	case minimalErr != nil:
		fmt.Fprintf(stderr, "raftdiag: warning: --evidence-out: %s\n", report.Safe(minimalErr.Error()))
	case minimal != nil && !quiet:
		fmt.Fprintf(stderr, "raftdiag: %s\n", report.Safe(analysis.DescribeEvidence(minimal, judged, evidenceOut)))
	}
	absent := r.Verdict == nil && allAbsent(q.Inputs)
	switch {
	case absent: // the error on stderr is enough
		outs = slices.DeleteFunc(outs, func(o output) bool { return o == output{format: "summary"} })
	case r.Verdict == nil && toStdout(outs, "summary"): // the summary already lists the inputs
	case !quiet:
		notes := r.Notes
		if toStdout(outs, "text") || toStdout(outs, "summary") {
			notes = nil
		}
		warn(stderr, r.Inputs, notes)
	}
	o := renderOptions(stdout, color)
	o.Command, o.Arguments = programName()+" analyze", repeatArguments(repeated, w)
	if q.Redactor == nil && slices.ContainsFunc(repeated.Inputs, isStdin) {
		o.PipeArguments = listArguments(repeated, w)
	}
	if x.areLogsTemporary {
		o.Command, o.Arguments, o.Links = "", "", nil
		drawn.DropCommands()
	}
	if o.Arguments == "" && q.Redactor == nil { // a line that no rule has read may have any name in it
		o.Unkept = &report.UnkeptInput{Lines: surroundings, Keep: "--keep-input FILE"}
		if x.areLogsTemporary {
			o.Unkept.Keep = x.origin + " --keep DIR"
		}
	}
	o.Origin, o.SourceRoot = x.origin, q.Module.Root
	q.AddDrawings(&o, whole)
	if q.Redactor != nil {
		o.Links, o.Files, o.SourceRoot = nil, nil, "" // these would reveal the paths of the logs
	}
	err = writeAll(outs, stdout, o, func(format string, w io.Writer, o report.Options) error {
		if format == "html" {
			return picture.Write(w, drawn)
		}
		if format == "csv" && q.Redactor != nil { // its messages are not in the report
			return q.Redactor.Table(w, func(w io.Writer) error {
				return export.CSV(w, &export.Run{Report: whole, Traffic: traffic})
			})
		}
		if ok, err := writeExport(format, w, &export.Run{Report: r, Model: drawn, Traffic: traffic}); ok {
			return err
		}
		return writeReport(format, w, r, o)
	})
	switch {
	case err != nil:
		return err
	case absent:
		return exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("no such file: %s", report.Safe(strings.Join(q.Inputs, ", ")))}
	case r.Verdict == nil:
		return analysis.NoEventError()
	}
	return exit.With(threshold.exitCode(r))
}

// allAbsent reports whether every input names a file that does not exist.
func allAbsent(inputs []string) bool {
	return !slices.ContainsFunc(inputs, func(in string) bool {
		if _, file, ok := strings.Cut(in, "="); ok {
			in = file
		}
		_, err := os.Stat(in)
		matches, _ := filepath.Glob(strings.TrimRight(in, "/"))
		return in == "-" || len(matches) > 0 || !errors.Is(err, fs.ErrNotExist)
	})
}

// warn prints the first few input errors, a count of the rest, the skipped outputs of raftdiag, and the notes.
func warn(w io.Writer, inputs []model.Input, notes []string) {
	const maxListed = 3
	bad := 0
	for _, in := range inputs {
		if in.Error == nil || in.IsPassedOver || in.Format == ownoutput.Format {
			continue
		}
		bad++
		if bad <= maxListed {
			text, _, _ := strings.Cut(report.Safe(secrets.Hide(*in.Error)), " (hint: ") // the report has the hints
			fmt.Fprintf(w, "raftdiag: warning: %s\n", text)
		}
	}

	if bad > maxListed {
		fmt.Fprintf(w, "raftdiag: warning: %d more inputs have errors (analyze --full lists them)\n", bad-maxListed)
	}

	warnOfOwnOutputs(w, inputs)
	for _, n := range notes {
		fmt.Fprintf(w, "raftdiag: warning: %s\n", report.Safe(secrets.Hide(n)))
	}
}

// warnOfOwnOutputs names the inputs that were skipped because raftdiag has written them.
func warnOfOwnOutputs(w io.Writer, inputs []model.Input) {
	var own []string
	for _, in := range inputs {
		if in.Format == ownoutput.Format {
			own = append(own, in.Source)
		}
	}
	if len(own) > 0 {
		fmt.Fprintf(w, "raftdiag: skipped raftdiag's own output: %s\n", report.Safe(secrets.Hide(strings.Join(own, ", "))))
	}
}

// outputFlag adds -o with its completion.
func outputFlag(cmd *cobra.Command, specs *[]string, names []string) {
	cmd.Flags().StringArrayVarP(specs, "output", "o", nil,
		"output as `FORMAT[=PATH]`: "+strings.Join(names, ", ")+"; repeatable; writes to stdout if there is no path (default text)")
	complete(cmd, "output", names)
}

// complete registers a fixed list of shell completions for a flag.
func complete(cmd *cobra.Command, flag string, words []string) {
	err := cmd.RegisterFlagCompletionFunc(flag, func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		return words, cobra.ShellCompDirectiveNoFileComp
	})
	if err != nil { // only for a flag that does not exist
		panic(err)
	}
}

// inputsOr returns the validated args, or "-" if there are none and stdin is not a terminal.
func inputsOr(cmd *cobra.Command, args []string) ([]string, error) {
	for _, arg := range args {
		if label, file, ok := strings.Cut(arg, "="); arg == "" || ok && file == "" {
			return nil, exit.Usagef("the input %q has no file name (hint: is a variable unset? %s=FILE means that %[2]s wrote FILE)",
				arg, cmp.Or(label, "LABEL"))
		}
	}

	if len(args) > 0 {
		return args, nil
	}
	if stream.IsTerminal(cmd.InOrStdin()) {
		return nil, exit.Usagef("no input (hint: %s node1.log node2.log, or pipe logs in)", cmd.CommandPath())
	}
	return []string{"-"}, nil
}

// checkEvidenceDir rejects a directory that is not empty.
func checkEvidenceDir(dir string) error {
	list, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return exit.Usagef("--evidence-out: %w", err)
	case len(list) > 0:
		return exit.Usagef("--evidence-out %s: the directory is not empty (hint: choose a new directory)", dir)
	}
	return nil
}

// checkGroups returns a usage error if a wanted group is not in the logs. Logs without any group are left for the report to
// explain.
func checkGroups(wanted, groups []string) error {
	if len(groups) == 0 {
		return nil
	}
	if len(wanted) > 0 && wanted[0] != "" && slices.Equal(groups, []string{""}) {
		return exit.Usagef("group %q not found: these logs name no groups (hint: omit --group)", wanted[0])
	}

	known := make(map[string]bool, len(groups))
	for _, g := range groups {
		known[g] = true
	}

	for _, g := range wanted {
		if !known[g] {
			hint := cmp.Or(didYouMean(g, groups), " (hint: choose from "+quoteFirstFew(groups)+")")
			return exit.Usagef("group %q not found in the logs%s", g, hint)
		}
	}
	return nil
}
