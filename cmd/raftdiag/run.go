package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/redact"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
	"github.com/raftdiag/raftdiag/internal/trace/rusttrace"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

const (
	maxKeptOutput   = 1 << 30 // bytes on disk
	maxEvidenceRuns = 20      // test runs whose evidence is written

	artifactsVariable = "RAFTDIAG_ARTIFACTS" // where logs of failed tests are kept
	programVariable   = "RAFTDIAG"           // the program that package rafttrace calls
)

const cutNote = "the output exceeded the size limit, so its beginning was not analyzed"

// runFailNames are the values of run's --fail-on.
var runFailNames = []string{"never", string(raftdiag.Unsafe)}

func newRun() *cobra.Command {
	var (
		r        runner
		specs    []string
		formats  []string
		failOn   string
		isTraced bool
		redacts  bool
	)

	cmd := &cobra.Command{
		Use:   "run [flags] -- COMMAND [ARG...]",
		Short: "Run a command such as go test or cargo test, and diagnose it if it fails",
		Long: `run runs a command and passes its input, output, signals and exit code through.
If the command fails, run diagnoses the Raft logs in its output and prints the
first screen of the report to standard error.

Each run of a Go or Rust test is analyzed separately, from its output or the logs
that rafttrace or raftdiagtest recorded. Failed runs are grouped by diagnosis,
or by the broken rule and its line of code, with one screen per kind. Their logs
are kept in $RAFTDIAG_ARTIFACTS or the temporary directory. After a timeout, run
lists the calls that were blocked.

In Go 1.19 or later, --trace compiles traced copies of etcd's raft, hashicorp/raft,
or a hand-written Raft on gRPC, net/rpc, other RPCs or the MIT 6.5840 (6.824) labs.
The report then names the line that broke a rule. The command may be go test, go run,
make or any script that calls go, wherever its output goes. Your files are not changed.

In Rust, --trace compiles a copy of raft-rs or openraft with hooks, under cargo
test, cargo run, nextest or a script. For raft-rs the report names the call that
broke the Ready contract; for openraft it reads the debug log.

Each traced process writes up to $RAFTDIAG_TRACE_MIB (256) MiB.

If the command succeeds, --trace prints one line with the state of the nodes that
ran outside of tests, as under go run or in a script. If writes were stuck at the
end, it prints the first screen and keeps the trace. The exit code stays 0.

--fail-on unsafe also checks passing runs, and exits with 3 if the command
succeeds although a run violated Raft safety.

With --trace, --fail-on unsafe or a -count above 1, run adds -json to a go test
command that has neither -v nor -json, and prints only the output of failed runs.

If the nodes log to files, pass them with --logs, and the command's output is
ignored. Up to 1 GiB of output is diagnosed per test run. The output goes
through a pipe, so the command may turn off colour.`,
		Example: `  raftdiag run -- go test ./...
  raftdiag run --trace -- go test -race -run 3B
  raftdiag run --trace -- cargo test
  raftdiag run --fail-on unsafe -- go test -count=500 -timeout=2h ./...
  raftdiag run --logs 'out/node*.log' -- make e2e
  raftdiag run -o markdown=incident.md --evidence-out out -- go test -json ./...`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return usagef("run: missing command (hint: raftdiag run -- go test ./...)")
			}
			if !slices.Contains(runFailNames, failOn) {
				return usagef("run --fail-on %s: unsupported verdict (hint: %s)", failOn, strings.Join(runFailNames, ", "))
			}

			var err error
			if len(specs) > 0 {
				if r.outs, err = parseOutputs(specs, formatNames()); err != nil {
					return err
				}
				if slices.ContainsFunc(r.outs, func(o output) bool { return o.path == "" }) {
					return usagef("run -o: standard output is reserved for the command (hint: -o %s=FILE)", r.outs[0].format)
				}
			}

			if r.q.formats, err = formatFiles(formats); err != nil {
				return err
			}
			if r.q.redactor, err = newRedactor(redacts, false, ""); err != nil {
				return err
			}

			if r.evidenceOut != "" {
				if err := checkEvidenceDir(r.evidenceOut); err != nil {
					return err
				}
			}

			r.q.module, r.q.started = gotest.FindModule(workingDir(args)), time.Now()
			r.q.formatFiles, r.stderr, r.checksSafety = formats, cmd.ErrOrStderr(), failOn == string(raftdiag.Unsafe)
			if isTerminal(r.stderr) && colored(r.color, true) {
				args = rusttrace.WithColor(args)
			}

			c := &child{args: args, stdin: cmd.InOrStdin(), stdout: cmd.OutOrStdout(), stderr: r.stderr}
			if isTraced {
				return r.runTraced(c)
			}
			defer r.suggestTrace(args)
			return r.run(c)
		},
	}

	cmd.Flags().SetInterspersed(false)
	outputFlag(cmd, &specs, formatNames())
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.Lookup("output").Usage = "write the report of a failure, as `FORMAT=PATH`: " + strings.Join(formatNames(), ", ") + "; repeatable"
	flags.StringArrayVar(&r.logs, "logs", nil,
		"read the logs from `INPUT` (file, directory or glob) instead of the command's output; repeatable")
	flags.StringVar(&r.evidenceOut, "evidence-out", "", "write the fewest log lines that reproduce the verdict to `DIR`")
	flags.StringVar(&failOn, "fail-on", "never",
		"fail a successful command whose logs have this `VERDICT`: "+strings.Join(runFailNames, ", "))
	complete(cmd, "fail-on", runFailNames)
	flags.BoolVar(&isTraced, "trace", false, "trace a Go or Rust program's Raft, without edits")
	flags.BoolVar(&redacts, "redact", false,
		"redact the diagnosis, reports and evidence as analyze does, but not the command's output or kept logs")
	flags.BoolVar(&r.full, "full", false, "print every finding, not just the first screen")
	colorFlags(cmd, &r.color)
	return cmd
}

// A runner runs one command and diagnoses it.
type runner struct {
	runDiagnosis
	logs         []string
	outs         []output
	color        string
	full         bool
	checksSafety bool

	watcher *testWatcher // nil with --logs

	// These are set by --trace.
	tracesGo bool
	goTrace  *goTrace   // nil for cargo, or if it could not start
	rust     *rustTrace // nil for go
}

// run returns the command's exit code, or that of a safety violation, as an error.
func (r *runner) run(c *child) error {
	if self, err := os.Executable(); err == nil && os.Getenv(programVariable) == "" {
		c.env = append(c.env, programVariable+"="+self)
	}
	if r.checksSafety {
		c.env = append(c.env, gotest.FailOnVariable+"="+string(raftdiag.Unsafe))
	}

	if len(r.logs) == 0 {
		release, err := r.watch(c)
		if err != nil && r.checksSafety {
			return fmt.Errorf("run: keep a copy of the output: %w", err)
		} else if err != nil {
			return r.runPlain(c, err)
		}
		defer release()
	}

	if r.tracesGo {
		if err := r.startGo(c); err != nil {
			return err
		}
	}

	code, err := c.run()
	if r.watcher != nil {
		r.watcher.finish()
	}

	if r.goTrace != nil {
		r.goTrace.IsInterrupted = c.isInterrupted.Load()
		r.closeGo()
		defer r.goTrace.release()
	}

	if r.rust != nil {
		r.rust.IsInterrupted = c.isInterrupted.Load()
		r.warnOfRust()
	}
	if err != nil {
		code = cmp.Or(code, exitInternal)
		return exitError{code, fmt.Errorf("run: %w", err)}
	}

	// A loop exits with the code of its last run.
	hasFailed := code != 0 || r.goTrace != nil && r.goTrace.hasFailure
	if !hasFailed && !r.checksSafety || code == exitSignal+int(syscall.SIGPIPE) { // a broken pipe is not a failure
		r.writePassed(code)
		r.keepRustTraces()
		if code == 0 {
			r.judgeUnowned()
		}
		return exit(code)
	}

	// The signal that ended the command must not end the diagnosis.
	ctx, stop := interruptible()
	defer stop()

	err = r.analyze(ctx, hasFailed)
	isUnsafe := r.report != nil && *r.report.Verdict == raftdiag.Unsafe
	switch {
	case code == 0 && r.checksSafety && !isUnsafe && err != nil:
		return fmt.Errorf("run: the command succeeded, but its safety was not checked: %w", err)
	case !hasFailed && !isUnsafe:
		r.writePassed(code)
		r.judgeUnowned()
		return nil
	}

	for _, err := range []error{err, r.write(code)} {
		if err != nil {
			fmt.Fprintf(r.stderr, "raftdiag: warning: could not diagnose the failure: %s\n", report.Safe(err.Error()))
		}
	}

	if code == 0 && r.checksSafety && isUnsafe {
		code = exitUnsafe
	}
	return exit(code)
}

// runPlain runs a command that cannot be diagnosed, because its output cannot be kept.
func (r *runner) runPlain(c *child, cause error) error {
	r.warn("running the command untraced and without a diagnosis: " + cause.Error() + " (hint: set TMPDIR and " + artifactsVariable +
		" to writable directories)")
	c.copy = nil
	code, err := c.run()
	if err != nil {
		return exitError{cmp.Or(code, exitInternal), fmt.Errorf("run: %w", err)}
	}
	return exit(code)
}

// watch prepares to follow the test runs in the command's output. release removes what is not kept.
func (r *runner) watch(c *child) (release func(), err error) {
	base := os.Getenv(artifactsVariable)
	if base == "" || os.MkdirAll(base, 0o777) != nil {
		base = os.TempDir()
	}
	if base, err = filepath.Abs(base); err != nil { // tests run in the directories of their packages
		return nil, err
	}
	if c.copy, err = newTail("", maxKeptOutput); err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp(base, "raftdiag-run-*")
	if err != nil {
		c.copy.close()
		return nil, err
	}

	// What a killed run leaves is removed, unless the user has asked for it.
	abort.RemoveAbandoned()
	if os.Getenv(artifactsVariable) == "" && os.Getenv(keepVariable) == "" {
		abort.Claim(dir)
	}

	var echo io.Writer
	c.args, c.isCaptured = withJSON(c.args, r.checksSafety || r.tracesGo)
	if c.isCaptured {
		echo = c.stdout
	}
	progress := newTestProgress(r.stderr, c.isCaptured && isTerminal(r.stderr))
	r.watcher = newTestWatcher(c.copy, dir, progress, echo)
	if r.rust != nil {
		r.rust.follow(r.watcher)
	}
	if r.checksSafety {
		r.watcher.checker = newSafetyChecker(r.q)
	}
	c.dumps = filepath.Join(dir, "stacks.txt")
	c.env, c.betweenLines = append(c.env, artifactsVariable+"="+dir), progress.show
	return func() {
		c.copy.close()
		if !r.hasSummary() {
			for _, kept := range r.watcher.kept {
				_ = os.Remove(kept.path) // nothing refers to it
			}
		}
		if run := r.watcher.interrupted; run != nil && (r.report == nil || len(r.watcher.kept) > 0) {
			_ = os.Remove(run.path)
		}
		_ = os.Remove(dir) // fails if it still contains logs
		abort.Release(dir)
	}, nil
}

// analyze diagnoses the files that the command wrote, its test runs, or else its whole output.
func (r *runner) analyze(ctx context.Context, hasFailed bool) error {
	if g := r.goTrace; g != nil && hasFailed && len(r.watcher.kept) == 0 && r.watcher.interrupted == nil && g.Command.Trace() != "" {
		g.isCommandReported = true
		return r.commandTraces(ctx, []rusttrace.Part{{Path: g.Command.Trace()}})
	}

	if r.rust != nil && r.rust.HasTrace() {
		if traces, err := r.attachRustTraces(ctx, hasFailed); err != nil {
			return err
		} else if len(traces) > 0 {
			return r.commandTraces(ctx, traces)
		}
	}

	w := r.watcher
	switch {
	case w == nil:
		return r.files(ctx, r.logs)
	case w.total+w.unattributable+len(w.kept) > 0 || w.interrupted != nil:
		if err := r.failures(ctx, w); err != nil {
			return err
		}
		return w.err
	case w.splitter.HasBuildFailed: // do not parse compiler errors as logs
		return w.err
	}

	r.q.held = []parser.Held{(&excerpt{commandOutput: commandOutput{"output", w.output.reader()}}).held()}
	if err := r.files(ctx, nil); err != nil {
		return err
	}
	if r.report != nil && w.output.cut {
		r.report.Notes = slices.Insert(r.report.Notes, 0, cutNote)
	}
	return w.err
}

func (d *runDiagnosis) files(ctx context.Context, logs []string) error {
	d.q.inputs = logs
	r, err := d.diagnose(ctx, d.q, d.evidenceOut)
	if err == nil && r.Verdict != nil {
		d.report = r
	}
	return err
}

// hasSummary reports whether the failed test runs are worth a summary: they have Raft logs or a message, timed out, or were repeated.
func (r *runner) hasSummary() bool {
	return slices.ContainsFunc(r.results, func(f report.FailedRun) bool {
		return f.Report != nil || f.Timeout != nil || f.Runs > 1 || f.Failure != nil
	})
}

// redact replaces the results with redacted copies, and returns one of the report. The paths of the kept logs stay usable.
func (r *runner) redact() *raftdiag.Report {
	with := r.q.redactor
	if r.report != nil {
		with.LearnReport(r.report)
	}

	for _, f := range r.results {
		with.LearnReport(cmp.Or(f.Report, &raftdiag.Report{Groups: []raftdiag.Group{{TestRun: f.TestRun}}}))
	}

	for i := range r.results {
		f := &r.results[i]
		f.Package, f.Failure, f.Report, f.Timeout = "", redact.Copy(with, f.Failure), redact.Copy(with, f.Report), redact.Copy(with, f.Timeout)
		if f.Arguments != "" {
			f.Arguments = "--redact " + f.Arguments
		}
	}
	return redact.Copy(with, r.report)
}

// rendering returns the report as it may be shown, the options for that, and the function that writes its text.
func (r *runner) rendering() (*raftdiag.Report, report.Options, func(io.Writer, *raftdiag.Report, report.Options) error) {
	rep, o := r.report, renderOptions(r.stderr, r.color)
	o.Command, o.SourceRoot = "raftdiag run", r.q.module.Root
	if r.q.redactor != nil {
		rep, o.Links, o.Files, o.SourceRoot = r.redact(), nil, nil, ""
	}

	if r.full {
		return rep, o, report.Text
	}
	return rep, o, report.Brief
}

// write writes the diagnosis of a command that exited with code, and the reports that were asked for.
func (r *runner) write(code int) error {
	fmt.Fprint(r.stderr, r.evidenceNotes)
	rep, o, write := r.rendering()
	var err error
	w := r.watcher
	allRunsPassed := w != nil && w.total > 0 && len(w.kept) == 0

	switch {
	case r.hasSummary():
		total := w.total
		if w.unattributable > 0 {
			total = 0
		}
		err = report.TestRuns(r.stderr, total, r.results, write, o)
		if len(w.kept) > 1 {
			fmt.Fprintf(r.stderr, "The logs of all %s are in %s\n", phrase.CountOf(len(w.kept), "run"), report.Safe(w.dir))
		}
	case rep == nil && w != nil && w.splitter.HasBuildFailed:
		fmt.Fprint(r.stderr, "\nraftdiag: the tests did not build; see the errors above\n")
	case rep == nil && r.reported > 0:
		fmt.Fprintf(r.stderr, "\nraftdiag: the diagnosis is in the output above, after %q\n", gotest.Reported)
	case rep == nil && w != nil && w.err != nil: // the caller reports it
	case rep == nil && allRunsPassed:
		fmt.Fprintf(r.stderr, "\nraftdiag: the command failed after %s passed; no test failed\n", phrase.CountOf(w.total, "run"))
	case rep == nil && r.goTrace != nil && !r.isRustCommand():
		fmt.Fprint(r.stderr, "\nraftdiag: the command failed, and there is no trace to diagnose\n")
	case rep == nil:
		fmt.Fprint(r.stderr,
			"\nraftdiag: the command failed, but no Raft log lines were recognised (hint: pass --logs FILES if the nodes log to files)\n")
	case code == 0:
		fmt.Fprint(r.stderr, "\nraftdiag: the command succeeded, but its Raft logs show a safety violation:\n")
		err = write(r.stderr, rep, o)
	case w != nil && w.interrupted != nil && len(r.runs) > 0:
		fmt.Fprintf(r.stderr, "\nraftdiag: %s did not finish; diagnosis of %s:\n", report.Safe(cmp.Or(w.interrupted.Name, "a test")),
			report.Safe(cmp.Or(r.runs[0].trace, w.interrupted.path)))
		o.Rows = 20 // leaves the path on the screen
		err = write(r.stderr, rep, o)
	default:
		fmt.Fprint(r.stderr, "\nraftdiag: the command failed; diagnosis of its Raft logs:\n")
		err = write(r.stderr, rep, o)
	}

	if err != nil {
		return err
	}
	if w != nil && len(r.results) < len(w.kept) {
		fmt.Fprintf(r.stderr, "raftdiag: warning: %s not analyzed\n", phrase.CountOf(len(w.kept)-len(r.results), "more failed run"))
	}
	return r.writeOutputs(rep, o)
}

// writeOutputs writes the files of -o. rep is nil if nothing was read.
func (r *runner) writeOutputs(rep *raftdiag.Report, o report.Options) error {
	if rep == nil {
		rep = &raftdiag.Report{Schema: raftdiag.ReportSchema, Summary: "no Raft events found in the input"}
		hypotheses.Decide(rep)
	}
	return writeAll(r.outs, io.Discard, o, func(format string, w io.Writer, o report.Options) error {
		return writeReport(format, w, rep, o)
	})
}
