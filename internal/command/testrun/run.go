package testrun

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/trace/rusttrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
)

const (
	maxKeptOutput   = 1 << 30 // bytes on disk
	maxEvidenceRuns = 20      // test runs whose evidence is written

	ArtifactsVariable = "RAFTDIAG_ARTIFACTS" // where logs of failed tests are kept
	programVariable   = "RAFTDIAG"           // the program that package rafttrace calls
)

const cutNote = "the output exceeded the size limit, so its beginning was not analyzed"

// Settings are the options of raftdiag run, apart from those of the analysis.
type Settings struct {
	Logs          []string // read in place of the command's output
	IsTraced      bool
	FailsIfUnsafe bool // a safety violation fails a command that succeeds
	Full          bool // print every finding, not just the first screen

	ScreenOptions report.Options // for standard error

	// WriteReports writes the reports that the user has asked for, beside the screen. The page may be nil.
	WriteReports func(*model.Report, *picture.Model, report.Options) error
}

// Run runs a command, and diagnoses it if it fails or breaks an invariant. It returns the command's exit code, or that of a safety
// violation, as an [exit.Error]. If evidenceOut is not empty, the evidence is written to that directory.
func Run(c *Command, q analysis.Query, evidenceOut string, s Settings) error {
	q.Module, q.Started = gotest.FindModule(workingDir(c.Args)), time.Now()
	if stream.IsTerminal(c.Stderr) && s.ScreenOptions.Color {
		c.Args = rusttrace.WithColor(c.Args)
	}

	r := runner{Diagnosis: Diagnosis{q: q, evidenceOut: evidenceOut, stderr: c.Stderr, args: c.Args}, Settings: s}
	defer r.Close()

	if s.IsTraced {
		return r.runTraced(c)
	}
	defer r.suggestTrace(c.Args)
	return r.run(c)
}

// A runner runs one command and diagnoses it.
type runner struct {
	Diagnosis
	Settings

	watcher *watcher // nil with --logs

	isInterrupted bool // a signal has ended the command, which therefore did not fail
	hasError      bool // the diagnosis has ended with one
	lacksReport   bool // --logs names JUnit XML that the command did not write

	// These are set by --trace.
	tracesGo bool
	goTrace  *goTrace   // nil for cargo, or if it could not start
	rust     *rustTrace // nil for go

	recorders []string // the Go programs that stay
}

// run returns the command's exit code, or that of a safety violation, as an error.
func (r *runner) run(c *Command) error {
	if self, err := os.Executable(); err == nil && os.Getenv(programVariable) == "" {
		c.env = append(c.env, programVariable+"="+self)
	}

	if len(r.Logs) == 0 {
		err := r.watch(c)
		if err != nil && r.FailsIfUnsafe {
			return fmt.Errorf("run: keep a copy of the output: %w", err)
		} else if err != nil {
			return r.runPlain(c, err)
		}
		defer r.removeUnreported()
	}

	if r.tracesGo {
		if err := r.startGo(c); err != nil {
			return err
		}
	}

	code, err := c.run()
	r.isInterrupted = c.isInterrupted.Load()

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
	r.announcePrograms()

	if err != nil {
		return notRunError(code, err)
	}
	return r.reportOutcome(code)
}

// hasBreach reports whether the logs of any run, or of the whole command, show a broken invariant.
func (r *runner) hasBreach() bool {
	if len(r.runs) > 0 {
		return slices.ContainsFunc(r.runs, judgedRun.hasBreach)
	}
	return r.Report != nil && showsBreach(r.Report)
}

func notRunError(code int, err error) error {
	return exit.Error{Code: cmp.Or(code, exit.Internal), Err: fmt.Errorf("run: %w", err)}
}

// reportOutcome diagnoses a command that has exited with code. It returns our own exit code.
func (r *runner) reportOutcome(code int) error {
	if hasLostReader := code == exit.Signal+int(syscall.SIGPIPE); hasLostReader {
		return exit.With(code)
	}

	// The signal that ended the command must not end the diagnosis.
	ctx, stop := interrupt.Context()
	defer stop()

	// A loop exits with the code of its last run, so a test may have failed although the command succeeded.
	hasFailed := code != 0 || r.goTrace != nil && r.goTrace.hasFailure
	r.seeksBreaches = !hasFailed

	err := r.analyze(ctx, hasFailed)
	isUnsafe := r.Report != nil && *r.Report.Verdict == model.Unsafe || slices.ContainsFunc(r.runs, judgedRun.isUnsafe)
	isGate := code == 0 && r.FailsIfUnsafe // our check decides the exit code

	switch {
	case isGate && !isUnsafe && err != nil:
		return fmt.Errorf("run: the command succeeded, but its safety was not checked: %w", err)
	case !hasFailed && !r.hasBreach():
		if err != nil {
			r.warn("the command succeeded, but its logs were not checked: " + err.Error())
		}
		r.writePassed()
		r.judgeUnowned()
		return nil
	}

	// After an error, what was diagnosed before it is still written.
	r.hasError = err != nil
	writeErr := r.write(code)
	for _, err := range []error{err, writeErr} {
		if err != nil {
			r.warn("could not diagnose the failure: " + err.Error())
		}
	}

	if isGate && isUnsafe {
		return exit.With(exit.Unsafe)
	}
	return exit.With(code)
}

// runPlain runs a command that cannot be diagnosed, because its output cannot be kept.
func (r *runner) runPlain(c *Command, cause error) error {
	r.warn("running the command untraced and without a diagnosis: " + cause.Error() + " (hint: set TMPDIR and " + ArtifactsVariable +
		" to writable directories)")

	c.copy = nil
	code, err := c.run()
	if err != nil {
		return notRunError(code, err)
	}
	return exit.With(code)
}

// watch prepares to follow the test runs in the command's output. If it succeeds, the caller must call removeUnreported.
func (r *runner) watch(c *Command) error {
	output, err := spool.NewTail("", maxKeptOutput)
	if err != nil {
		return err
	}
	dir, err := makeArtifactsDir()
	if err != nil {
		output.Close()
		return err
	}

	// With -json added, the watcher prints the failed runs in place of the command's own output.
	var echo io.Writer
	c.Args, c.isCaptured = withJSON(c.Args, r.FailsIfUnsafe || r.tracesGo)
	if c.isCaptured {
		echo = c.Stdout
	}

	progress := newTestProgress(r.stderr, c.isCaptured && stream.IsTerminal(r.stderr))
	r.watcher = newWatcher(output, dir, progress, echo)
	if r.rust != nil {
		r.rust.follow(r.watcher)
	}
	r.watcher.checker = newSafetyChecker(r.q)

	c.copy = output
	c.dumpFile = filepath.Join(dir, "stacks.txt")
	c.env = append(c.env, ArtifactsVariable+"="+dir)
	c.betweenLines = progress.show
	return nil
}

// makeArtifactsDir creates the directory for the logs of failed runs. Its path is absolute, because tests run in the directories
// of their packages.
func makeArtifactsDir() (string, error) {
	base := os.Getenv(ArtifactsVariable)
	if base == "" || os.MkdirAll(base, 0o777) != nil {
		base = os.TempDir()
	}
	base, err := filepath.Abs(base)
	if err != nil {
		return "", err
	}

	dir, err := os.MkdirTemp(base, "raftdiag-run-*")
	if err != nil {
		return "", err
	}

	// What a killed run leaves is removed, unless the user has asked for it.
	abort.RemoveAbandoned()
	if os.Getenv(ArtifactsVariable) == "" && os.Getenv(keepVariable) == "" {
		abort.Claim(dir)
	}
	return dir, nil
}

// removeUnreported removes the saved outputs to which no report refers. A file that cannot be removed does no harm.
func (r *runner) removeUnreported() {
	w := r.watcher
	w.output.Close()

	if !r.hasSummary() {
		for _, kept := range w.kept {
			_ = os.Remove(kept.path)
		}
	}
	if w.interrupted != nil && (r.Report == nil || len(w.kept) > 0) {
		_ = os.Remove(w.interrupted.path)
	}

	_ = os.Remove(w.dir) // fails if it still contains logs
	abort.Release(w.dir)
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
	isUnexplained := hasFailed && !r.isInterrupted
	switch {
	case w == nil:
		return r.diagnoseLogs(ctx, isUnexplained)
	case len(w.kept) == 0 && r.hasSuiteResult(hasFailed):
		return cmp.Or(r.diagnoseConsole(ctx), w.err)
	case w.total+w.unattributable+len(w.kept) > 0 || w.interrupted != nil:
		if err := r.failures(ctx, w); err != nil {
			return err
		}
		return w.err
	case w.splitter.HasBuildFailed: // do not parse compiler errors as logs
		return w.err
	}

	if err := r.diagnoseOutput(ctx, analysis.Output{Name: "output", Text: w.output.Reader()}, isUnexplained); err != nil {
		return err
	}
	if r.Report != nil && w.output.IsCut {
		r.Report.Notes = slices.Insert(r.Report.Notes, 0, cutNote)
	}
	return w.err
}

func (d *Diagnosis) files(ctx context.Context, logs []string) error {
	d.q.Inputs = logs
	r, err := d.diagnose(ctx, d.q, d.evidenceOut)
	if err == nil && r.Verdict != nil {
		d.Report = r
	}
	return err
}
