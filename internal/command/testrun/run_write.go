package testrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
)

// hasSummary reports whether the failed test runs are worth a summary: they have Raft logs or a message, timed out, or were repeated.
func (r *runner) hasSummary() bool {
	return slices.ContainsFunc(r.results, func(f report.FailedRun) bool {
		return f.Report != nil || f.Timeout != nil || f.Runs > 1 || f.Failure != nil
	})
}

// redact replaces the results with redacted copies, and returns one of the report. The paths of the kept logs stay usable.
func (r *runner) redact() *model.Report {
	with := r.q.Redactor
	if r.Report != nil {
		with.LearnReport(r.Report)
	}

	for _, f := range r.results {
		with.LearnReport(cmp.Or(f.Report, &model.Report{Groups: []model.Group{{TestRun: f.TestRun}}}))
	}

	for i := range r.results {
		f := &r.results[i]
		f.Package = ""
		f.Failure = redact.Copy(with, f.Failure)
		f.Report = redact.Copy(with, f.Report)
		f.Timeout = redact.Copy(with, f.Timeout)
		if f.Arguments != "" {
			f.Arguments = "--redact " + f.Arguments
		}
	}
	return redact.Copy(with, r.Report)
}

// A reportWriter is [report.Brief] or [report.Text].
type reportWriter = func(io.Writer, *model.Report, report.Options) error

// rendering returns the report as it may be shown, the options for that, and the function that writes its text.
func (r *runner) rendering() (*model.Report, report.Options, reportWriter) {
	rep, o := r.Report, r.ScreenOptions
	o.Command, o.SourceRoot = "raftdiag run", r.q.Module.Root
	if r.q.ShowsPayloads {
		r.showPayloads(&o)
	}
	if r.q.Redactor != nil {
		rep, o.Links, o.Files, o.SourceRoot = r.redact(), nil, nil, ""
	}

	if r.Full {
		return rep, o, report.Text
	}
	return rep, o, report.Brief
}

// write writes the diagnosis of a command that exited with code, and the reports that were asked for.
func (r *runner) write(code int) error {
	for i := range r.results {
		if f := &r.results[i]; f.Arguments != "" {
			f.Arguments = r.repeatFlags() + f.Arguments
		}
	}

	fmt.Fprint(r.stderr, r.EvidenceNotes)
	rep, o, write := r.rendering()
	w := r.watcher

	var err error
	switch {
	case r.hasSummary():
		err = r.writeFailedRuns(write, o)
	case rep == nil:
		if text := r.explainNoReport(); text != "" {
			fmt.Fprintf(r.stderr, "\nraftdiag: %s\n", text)
		}
	case code == 0:
		finding := "a broken invariant"
		if *rep.Verdict == model.Unsafe {
			finding = "a safety violation"
		}
		fmt.Fprintf(r.stderr, "\nraftdiag: the command succeeded, but its Raft logs show %s:\n", finding)
		err = write(r.stderr, rep, o)
	case w != nil && w.interrupted != nil && len(r.runs) > 0:
		fmt.Fprintf(r.stderr, "\nraftdiag: %s did not finish; diagnosis of %s:\n", report.Safe(cmp.Or(secrets.Hide(w.interrupted.Name), "a test")),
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

	if analyzed := len(r.results) - r.extraResults; w != nil && analyzed < len(w.kept) {
		r.warn(phrase.CountOf(len(w.kept)-analyzed, "more failed run") + " not analyzed")
	}
	return r.writeOutputs(rep, o)
}

// writeFailedRuns writes one report for each kind of failure, and their summary.
func (r *runner) writeFailedRuns(write reportWriter, o report.Options) error {
	if r.isSuite { // not every runner names the tests that pass, and it has printed its own totals
		return report.TestRuns(r.stderr, 0, r.results, write, o)
	}

	w := r.watcher
	total := w.total

	// The output may not show every passing run, and passing subtests are not counted.
	if w.unattributable > 0 || r.extraResults > 0 {
		total = 0
	}

	err := report.TestRuns(r.stderr, total, r.results, write, o)
	if len(w.kept) > 1 {
		fmt.Fprintf(r.stderr, "The logs of all %s are in %s\n", phrase.CountOf(len(w.kept)+r.extraResults, "run"), report.Safe(w.dir))
	}
	return err
}

// explainNoReport says why a failed command has no diagnosis. It returns "" after an error, which the caller reports.
func (r *runner) explainNoReport() string {
	w := r.watcher
	switch {
	case w != nil && w.splitter.HasBuildFailed:
		return "the tests did not build; see the errors above"
	case r.lacksReport:
		return "the command failed before it wrote the JUnit report; see the errors above"
	case r.isSuite:
		return "the command failed, but no test did; see the errors above"
	case r.selfReported > 0:
		return fmt.Sprintf("the diagnosis is in the output above, after %q", gotest.Reported)
	case r.hasError, w != nil && w.err != nil:
		return ""
	case w != nil && w.total > 0 && len(w.kept) == 0:
		return fmt.Sprintf("the command failed after %s passed; no test failed", phrase.CountOf(w.total, "run"))
	case r.goTrace != nil && !r.isRustCommand():
		return "the command failed, and there is no trace to diagnose"
	}
	return "the command failed, but no Raft log lines were recognised (hint: pass --logs FILES if the nodes log to files)"
}

// writeOutputs writes the files of -o. rep is nil if nothing was read.
func (r *runner) writeOutputs(rep *model.Report, o report.Options) error {
	if rep == nil {
		rep = &model.Report{Schema: model.ReportSchema, Summary: "no Raft events found in the input"}
		hypotheses.Decide(rep)
	}
	if r.Report == nil || !r.q.KeepsRuns {
		return r.WriteReports(rep, nil, r.forFiles(rep, o))
	}

	drawn, logs, err := r.Draw(context.Background())
	if logs != nil {
		defer logs.Close()
	}
	if r.q.Redactor != nil {
		drawn = redact.Copy(r.q.Redactor, drawn)
	}
	return errors.Join(err, r.WriteReports(rep, drawn, r.forFiles(rep, o)))
}
