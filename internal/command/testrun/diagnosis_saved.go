package testrun

import (
	"context"
	"io"
	"math"
	"os"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/testrecord"
	"github.com/raftdiag/raftdiag/model"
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
	var origins []*gotest.Run // of each result
	for _, r := range w.kept {
		before := len(d.runs)
		if err := d.saved(ctx, r); err != nil {
			return err
		}
		if ctx.Err() != nil { // the run may be half read
			d.runs = d.runs[:before]
			break
		}

		results := resultsOf(r, d.runs[before:])
		d.results = append(d.results, results...)
		d.extraResults += len(results) - 1
		origins = append(origins, slices.Repeat([]*gotest.Run{r.Run}, len(results))...)
	}

	// The file of a Rust test lacks the lines that it shares with others.
	arguments := ""
	if slices.ContainsFunc(d.silent, func(r silentRun) bool { return r.Shared != nil }) {
		path, err := w.saveWhole()
		if err != nil {
			return err
		}
		whole.Name, arguments = path, shell.Files(path)
	}

	if err := d.silentTests(ctx, whole); err != nil {
		return err
	}
	if err := d.conclude(ctx, []analysis.Output{{Name: "output", Text: w.output.Reader()}}, all); err != nil {
		return err
	}

	for i, r := range origins {
		shared := d.sharedReports[r.Shared]
		if k := slices.IndexFunc(d.runs, func(j judgedRun) bool { return j.TestRun == r.TestRun && len(j.report.Inputs) > 0 }); k >= 0 {
			shared = d.runs[k].report
		}
		if d.results[i].Report == nil && r.Shared != nil && shared != nil {
			d.results[i].Report, d.results[i].Logs, d.results[i].Arguments = shared, whole.Name, arguments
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

// resultsOf returns one result for each test among a run and its subtests that failed or has a breach, or else one without a report.
func resultsOf(r savedRun, judged []judgedRun) (results []report.FailedRun) {
	result := report.FailedRun{TestRun: r.TestRun, Logs: r.path, Arguments: shell.Files(r.path)}
	if f, err := os.Open(r.path); err == nil {
		result.Timeout = gotest.ReadTimeout(f)
		f.Close()
	}

	// A test may have several traces, of which an unsafe one is shown.
	isReported := map[string]bool{}
	hasFailed := func(j judgedRun) bool { return j.Outcome == model.TestFailed }
	for _, isWanted := range []func(judgedRun) bool{judgedRun.isUnsafe, hasFailed, judgedRun.hasBreach} {
		for _, j := range judged {
			if isWanted(j) && !isReported[j.Name] {
				isReported[j.Name] = true
				results = append(results, withReport(result, r, j))
			}
		}
	}

	if results == nil {
		return []report.FailedRun{result}
	}
	return results
}

// withReport completes the result of a run with the report on it, or on one of its subtests.
func withReport(result report.FailedRun, r savedRun, j judgedRun) report.FailedRun {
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
		if _, output, _ := splitTestOutput([]string{j.trace, r.path}); output != "" && j.Failure != nil {
			result.Arguments += " " + shell.Files(output)
		}
	}
	return result
}

func isPresent(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// trace diagnoses a run by the logs that --trace or rafttrace kept for it, and reports whether they exist.
func (d *Diagnosis) trace(ctx context.Context, o analysis.Output, r *gotest.Run) (found bool, err error) {
	for _, path := range r.Logs {
		if !isPresent(path) {
			continue
		}

		found = true
		d.q.Output = o
		run := judgedRun{TestRun: r.TestRun, trace: path}
		if r.Outcome == model.TestFailed {
			run.Failure = explainFailure(&d.q, o, r, path)
		}
		if err := d.judge(ctx, run, []string{path}, nil); err != nil {
			return true, err
		}
	}
	return found, nil
}
