package testrun

import (
	"context"
	"io"
	"math"
	"os"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/analysis"
	"github.com/raftdiag/raftdiag/internal/process/spool"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
	"github.com/raftdiag/raftdiag/internal/testrun/testrecord"
	"github.com/raftdiag/raftdiag/internal/text/shell"
	"github.com/raftdiag/raftdiag/report"
)

// failures diagnoses the runs that a watcher has kept. It sets the report on all of them, and the result of each.
func (d *Diagnosis) failures(ctx context.Context, w *watcher) error {
	var all []*gotest.Run
	for _, r := range w.kept {
		all = append(all, r.Run)
	}

	d.readsTraces = true
	whole := &analysis.Output{Name: "output", Text: io.NewSectionReader(w.output.Whole(), 0, math.MaxInt64)}
	if len(all) == 0 && w.interrupted != nil { // the user may have stopped a test that hangs
		d.names = map[string]bool{}
		d.isAlone = true
		w.interrupted.Number = 0
		adoptTraces(w.dir, []*gotest.Run{w.interrupted.Run})
		if err := d.saved(ctx, *w.interrupted); err != nil {
			return err
		}
		if err := d.silentTests(ctx, whole); err != nil {
			return err
		}
		return d.conclude(ctx, nil, nil)
	}

	d.failed = gotest.Failed(all)
	d.names = map[string]bool{}
	d.isAlone = len(w.kept) == 1 && len(d.failed) <= 1
	adoptTraces(w.dir, all)
	for _, r := range w.kept {
		before := len(d.runs)
		if err := d.saved(ctx, r); err != nil {
			return err
		}
		if ctx.Err() != nil { // the run may be half read
			d.runs = d.runs[:before]
			break
		}
		d.results = append(d.results, resultOf(r, d.runs[before:]))
	}

	if err := d.silentTests(ctx, whole); err != nil {
		return err
	}
	if err := d.conclude(ctx, []analysis.Output{{Name: "output", Text: w.output.Reader()}}, all); err != nil {
		return err
	}

	for i, r := range all[:len(d.results)] {
		if shared := d.sharedReports[r.Shared]; d.results[i].Report == nil && shared != nil {
			d.results[i].Report, d.results[i].Arguments = shared, "" // its file lacks the shared lines
		}
		if d.results[i].Report == nil && r.Interleaved && d.Report != nil {
			d.results[i].Report = d.unjudged(r).report
			d.results[i].Report.Notes = []string{interleavedNote}
		}
	}
	return nil
}

// saved diagnoses a run from its file.
func (d *Diagnosis) saved(ctx context.Context, r savedRun) error {
	text, release, err := spool.OpenUnpacked(r.path)
	if err != nil {
		return err
	}
	defer release()
	return d.test(ctx, analysis.Output{Name: r.path, Text: text}, r.Run)
}

// resultOf picks, among the reports on a run and its subtests, the one that explains why the run was kept.
func resultOf(r savedRun, judged []judgedRun) report.FailedRun {
	result := report.FailedRun{TestRun: r.TestRun, Logs: r.path, Arguments: shell.Files(r.path)}
	if f, err := os.Open(r.path); err == nil {
		result.Timeout = gotest.ReadTimeout(f)
		f.Close()
	}

	i := slices.IndexFunc(judged, judgedRun.isUnsafe)
	if i < 0 {
		i = slices.IndexFunc(judged, func(j judgedRun) bool { return j.Outcome == raftdiag.TestFailed })
	}
	if i < 0 {
		return result
	}

	j := judged[i]
	result.Name, result.Failure, result.Report = j.Name, j.Failure, j.report
	if j.note != "" {
		j.report.Notes = append(j.report.Notes, j.note)
	}
	if r.Cut {
		j.report.Notes = append(j.report.Notes, cutNote)
	}

	if testrecord.IsAppended(j.trace) && !r.IsRust { // the errors that a Rust program logs are only in its output
		result.Logs, result.Arguments = j.trace, shell.Files(j.trace)
	} else if j.trace != "" {
		result.Logs, result.Arguments = j.trace, "--test-outcome "+string(j.Outcome)+" "+shell.Files(j.trace)
		if _, output := splitTestOutput([]string{j.trace, r.path}); output != "" && j.Failure != nil {
			result.Arguments += " " + shell.Files(output)
		}
	}
	return result
}

func isPresent(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// trace diagnoses a run by the logs that --trace, rafttrace or raftdiagtest kept for it, and reports whether they exist.
func (d *Diagnosis) trace(ctx context.Context, o analysis.Output, r *gotest.Run) (found bool, err error) {
	for _, path := range r.Logs {
		if !isPresent(path) {
			continue
		}

		found = true
		d.q.Output = o
		run := judgedRun{TestRun: r.TestRun, trace: path}
		if r.Outcome == raftdiag.TestFailed {
			run.Failure = explainFailure(&d.q, o, r, path)
		}
		if err := d.judge(ctx, run, []string{path}, nil); err != nil {
			return true, err
		}
	}
	return found, nil
}
