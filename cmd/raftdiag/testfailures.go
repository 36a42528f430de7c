package main

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/gotest"
	"github.com/raftdiag/raftdiag/internal/shell"
	"github.com/raftdiag/raftdiag/report"
)

// failures diagnoses the runs that a watcher has kept. It sets the report on all of them, and the result of each.
func (d *runDiagnosis) failures(ctx context.Context, w *testWatcher) error {
	var all []*gotest.Run
	for _, r := range w.kept {
		all = append(all, r.Run)
	}
	if len(all) == 0 && w.interrupted != nil { // the user may have stopped a test that hangs
		d.names, d.isAlone, w.interrupted.Number = map[string]bool{}, true, 0
		if err := d.saved(ctx, *w.interrupted); err != nil {
			return err
		}
		return d.conclude(ctx, nil, nil)
	}
	d.failed, d.names, d.readsTraces = gotest.Failed(all), map[string]bool{}, true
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
	if err := d.conclude(ctx, []commandOutput{{"output", w.output.reader()}}, all); err != nil {
		return err
	}
	for i, r := range all[:len(d.results)] {
		if d.results[i].Report == nil && r.Interleaved && d.report != nil {
			d.results[i].Report = d.unjudged(r).report
			d.results[i].Report.Notes = []string{interleavedNote}
		}
	}
	return nil
}

// saved diagnoses a run from its file.
func (d *runDiagnosis) saved(ctx context.Context, r savedRun) error {
	text, release, err := openUnpacked(r.path)
	if err != nil {
		return err
	}
	defer release()
	return d.test(ctx, commandOutput{r.path, text}, r.Run)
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
	result.Name, result.Report = j.Name, j.report
	if j.note != "" {
		j.report.Notes = append(j.report.Notes, j.note)
	}
	if r.Cut {
		j.report.Notes = append(j.report.Notes, cutNote)
	}
	if j.trace != "" {
		result.Logs, result.Arguments = j.trace, "--test-outcome "+string(j.Outcome)+" "+shell.Files(j.trace)
	}
	return result
}

// trace diagnoses a run by the logs that rafttrace or raftdiagtest kept for it, and reports whether they exist.
func (d *runDiagnosis) trace(ctx context.Context, r *gotest.Run) (found bool, err error) {
	for _, path := range r.Logs {
		if _, err := os.Stat(path); err != nil {
			continue
		}
		found = true
		if err := d.judge(ctx, judgedRun{TestRun: r.TestRun, trace: path}, []string{path}, nil); err != nil {
			return true, err
		}
	}
	return found, nil
}

var notInTraceName = regexp.MustCompile(`[^\w.-]`)

// adoptTraces finds the logs of tests that crashed before their helper could say where these are. They are in
// dir, under the test's name, and no other run refers to them.
func adoptTraces(dir string, runs []*gotest.Run) {
	entries, _ := os.ReadDir(dir) // without entries there is nothing to adopt
	all := gotest.All(runs)
	isClaimed := func(path string) bool {
		return slices.ContainsFunc(all, func(r *gotest.Run) bool {
			return slices.ContainsFunc(r.Logs, func(p string) bool { return p == path || filepath.Dir(p) == path })
		})
	}
	for _, r := range all {
		if r.Outcome != raftdiag.TestFailed || len(r.Logs) > 0 || !r.Aborted {
			continue
		}
		var found []string
		for _, e := range entries {
			random, ok := strings.CutPrefix(e.Name(), "raftdiag-"+notInTraceName.ReplaceAllString(r.Name, "_")+"-")
			if path := filepath.Join(dir, e.Name()); ok && strings.Trim(random, "0123456789") == "" && !isClaimed(path) {
				found = append(found, path)
			}
		}
		if len(found) == 1 {
			r.Logs = found
		}
	}
}
