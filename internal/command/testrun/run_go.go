package testrun

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/testrecord"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
)

// A goTrace is the state of run --trace for Go. It joins the tests that recorded themselves with the output of their own process,
// and gives them to the watcher in place of those that the command happened to print.
type goTrace struct {
	goshim.Session
	watcher *watcher
	q       analysis.Query

	mu       sync.Mutex
	outputs  map[*goshim.Test]*watcher // by test binary
	ownFrame string                    // see frameFinder

	stop      chan struct{}
	following sync.WaitGroup

	failed  []*goshim.Test
	numbers map[*goshim.Test]int // of the failed runs
	tallies map[[2]string]*runTally
	total   int
	err     error

	hasFailure, isCommandReported bool
}

// A runTally counts the runs of one test in all processes.
type runTally struct{ runs, failures int }

func newGoTrace(w *watcher, q analysis.Query) *goTrace {
	g := &goTrace{watcher: w, q: q, outputs: map[*goshim.Test]*watcher{}, stop: make(chan struct{}),
		numbers: map[*goshim.Test]int{}, tallies: map[[2]string]*runTally{}}
	g.Artifacts = w.dir
	g.Output = g.readOutput
	return g
}

// readOutput saves the failed runs of a test binary.
func (g *goTrace) readOutput(binary *goshim.Test, r io.Reader) {
	output, err := spool.NewTail("", maxKeptOutput)
	if err != nil {
		output = &spool.Tail{Err: err} // the watcher reports it
	}
	defer output.Close()

	w := newWatcher(output, binary.Dir, newTestProgress(io.Discard, false), nil)
	lines, buf := spool.LineWriter{To: output}, make([]byte, 64<<10)
	var marks gotest.Unmarker
	var frames frameFinder
	for n, err := r.Read(buf); err == nil; n, err = r.Read(buf) {
		text := marks.Remove(buf[:n])
		frames.add(text)
		lines.Add(text)
	}

	lines.End()
	w.finish()
	g.mu.Lock()
	defer g.mu.Unlock()
	g.outputs[binary] = w
	g.ownFrame = cmp.Or(g.ownFrame, frames.result())
}

// follow handles the passing tests while the command runs, so that their traces do not fill the disk.
func (g *goTrace) follow() {
	g.following.Go(func() {
		defer abort.ExitOnPanic()

		for isLast := false; !isLast; {
			select {
			case <-g.stop:
				isLast = true
			case <-time.After(200 * time.Millisecond):
			}
			for _, t := range g.Ended() {
				number := g.count(t)
				if t.Outcome == model.TestFailed {
					g.failed = append(g.failed, t)
					g.numbers[t] = number
				} else {
					g.dismiss(t, number)
				}
			}
		}
	})
}

// count returns the number of a run among those of its test, or 0 if it neither passed nor failed.
func (g *goTrace) count(t *goshim.Test) int {
	if t.Outcome == model.TestUnfinished {
		return 0
	}

	key := [2]string{t.Package, t.Name}
	tally := cmp.Or(g.tallies[key], &runTally{})
	g.tallies[key] = tally
	if t.Outcome == model.TestFailed {
		tally.failures++
	}

	g.total++
	tally.runs++
	return tally.runs
}

func (g *goTrace) addTotals(run *gotest.Run) {
	number, tally := run.Number, g.tallies[[2]string{run.Package, run.Name}]
	if tally == nil || tally.runs == 1 {
		number, tally = 0, &runTally{}
	}
	for _, r := range gotest.All([]*gotest.Run{run}) {
		r.Package, r.Number, r.Runs = run.Package, number, tally.runs
	}
	run.Failures = tally.failures
}

// checks reports whether a passing run is checked by its trace, and not by its output. g may be nil.
func (g *goTrace) checks(r *gotest.Run) bool {
	return g != nil && g.IsTracing() && g.Records(r.Package, r.Name)
}

// dismiss removes the traces of a test that did not fail, after a safety check.
func (g *goTrace) dismiss(t *goshim.Test, number int) {
	isChecked := t.Outcome == model.TestPassed
	t.IsDiscarded = !isChecked && os.Getenv(keepVariable) == ""
	g.Finish(t)
	if t.IsDiscarded {
		discardTraces(t)
		return
	}

	run := g.silentRun(t, number)
	g.attach(t, run)
	if isChecked {
		g.watcher.checker.queue <- run
	} else {
		_ = os.Remove(run.path) // a leftover file does no harm
		discardTraces(t)
	}
}

func discardTraces(top *goshim.Test) {
	for _, t := range top.All() {
		if os.Getenv(keepVariable) == "" || t.Trace() == "" {
			_ = os.RemoveAll(t.Dir) // a leftover does no harm
		}
	}
}

// silentRun returns the run of a test whose output is not known.
func (g *goTrace) silentRun(t *goshim.Test, number int) savedRun {
	run := &gotest.Run{TestRun: model.TestRun{Name: t.Name, Package: t.Package, Outcome: t.Outcome, Number: number}}
	path := outputPath(g.Artifacts, run)
	g.err = cmp.Or(g.err, os.WriteFile(path, nil, 0o600))
	return savedRun{Run: run, path: path, order: g.total, test: t}
}

// attach makes the traces of a test and its subtests the logs of their runs, and adds the outcome to each.
func (g *goTrace) attach(top *goshim.Test, saved savedRun) {
	text, release, err := spool.OpenUnpacked(saved.path)
	g.err = cmp.Or(g.err, err)
	if err != nil {
		return
	}
	defer release()

	runs := gotest.All([]*gotest.Run{saved.Run})
	attachFailures(top, runs)
	for _, t := range top.All() {
		if t.Trace() == "" {
			if !hasStacks(t) {
				_ = os.RemoveAll(t.Dir) // a leftover does no harm
			}
			continue
		}

		r := &gotest.Run{TestRun: model.TestRun{Name: t.Name, Package: t.Package, Outcome: t.Outcome}}
		if i := slices.IndexFunc(runs, func(r *gotest.Run) bool { return r.Name == t.Name }); i >= 0 {
			r = runs[i]
		} else if t.Ended.IsZero() && !t.IsPaused { // without -v, a crash names no subtest
			r = saved.Run
		} else {
			attachFailure(t, r)
			saved.Subtests = append(saved.Subtests, r)
		}

		record := model.TestRun{Name: t.Name, Package: t.Package, Outcome: r.Outcome}
		if r.Outcome == model.TestFailed {
			record.Failure = explainFailure(&g.q, analysis.Output{Name: saved.path, Text: text}, r, t.Trace())
		}

		r.Logs = append(r.Logs, t.Trace())
		g.err = cmp.Or(g.err, testrecord.Append(t.Trace(), record, t.Process))
	}
}

// finish is called when the command has ended. It gives the watcher the tests that failed or did not end.
func (g *goTrace) finish() {
	g.Stop()
	close(g.stop)
	g.following.Wait()

	w := g.watcher
	g.q.Module.Root = cmp.Or(g.Root, g.q.Module.Root)
	tests := g.listFailed()

	// The watcher may have seen the same tests in the command's output.
	w.kept = slices.DeleteFunc(w.kept, func(r savedRun) bool { return g.replace(r, tests) })
	if w.interrupted != nil && g.replace(*w.interrupted, tests) {
		w.interrupted = nil
	}
	untraced := len(w.kept)

	for _, t := range g.outside() {
		g.Finish(t)
	}
	for _, t := range tests {
		g.keep(t)
	}
	for _, r := range w.kept[untraced:] {
		g.addTotals(r.Run)
	}
	g.checkOutside()

	// The tests' own count is exact, even if the command hid their output.
	if g.total > 0 && untraced == 0 {
		w.total, w.unattributable = g.total, 0
		w.progress.update(g.total, len(w.kept), g.total > len(g.tallies))
	}
	w.total = max(w.total, g.total+untraced)
	w.err = cmp.Or(w.err, g.err)
}

// listFailed returns the tests that failed or did not end. A binary that crashed outside of tests, as in TestMain, counts as one.
func (g *goTrace) listFailed() []*goshim.Test {
	tests := append(g.failed, g.Unfinished()...)
	for binary, o := range g.outputs {
		hasCrashed := slices.ContainsFunc(o.kept, func(r savedRun) bool { return r.Name == "" })
		isInTest := slices.ContainsFunc(tests, func(t *goshim.Test) bool { return t.Binary == binary && t.Ended.IsZero() })
		if hasCrashed && !isInTest && binary.Package != "" {
			tests = append(tests, &goshim.Test{Package: binary.Package, Binary: binary, Dir: filepath.Join(binary.Dir, "main")})
		}
	}
	return tests
}

// replace reports whether a run in the command's output is one of tests, and then disposes of its file.
func (g *goTrace) replace(r savedRun, tests []*goshim.Test) bool {
	same := slices.DeleteFunc(slices.Clone(tests), func(t *goshim.Test) bool {
		isSameTest := r.Name == t.Name || r.Name == "" && t.Ended.IsZero()
		return !isSameTest || cmp.Or(r.Package, t.Package) != t.Package
	})
	if len(same) == 0 {
		return false
	}

	binary := same[0].Binary
	if len(same) > 1 || binary.Dir != "" {
		_ = os.Remove(r.path) // a leftover file does no harm
		return true
	}

	// The binary had no wrapper, so this is the only copy of its output.
	if g.outputs[binary] == nil {
		g.outputs[binary] = &watcher{}
	}
	g.outputs[binary].kept = append(g.outputs[binary].kept, r)
	return true
}

// checkOutside has the safety of the nodes outside of tests checked, if no report covers them.
func (g *goTrace) checkOutside() {
	for _, t := range g.outside() {
		if t.Trace() == "" || g.isReported(t) {
			continue
		}

		t.Outcome = model.TestPassed
		run := g.silentRun(t, 0)
		run.Logs = []string{t.Trace()}
		run.test = &goshim.Test{} // the checker must keep the trace, since the command may have failed; release removes it
		g.watcher.checker.queue <- run
	}
}

// outside returns the directories of the nodes that belong to no test.
func (g *goTrace) outside() []*goshim.Test {
	all := []*goshim.Test{g.Command}
	for binary := range g.outputs {
		if binary.Dir != "" {
			all = append(all, binary)
		}
	}
	return all
}

// keep gives the watcher a test that failed or did not end.
func (g *goTrace) keep(t *goshim.Test) {
	w := g.watcher
	run, hasOutput := g.takeOutput(t)
	if hasOutput && t.Ended.IsZero() {
		t.Outcome = run.Outcome
		g.numbers[t] = g.count(t)
	}

	isFailed := t.Outcome == model.TestFailed
	isNeeded := len(w.kept) == 0 && w.interrupted == nil && !t.IsPaused
	if !isFailed && !isNeeded {
		g.dismiss(t, 0)
		return
	}

	if hasOutput {
		run.Aborted = run.Aborted || run.Name == ""
		run.Name, run.Package, run.Number = t.Name, t.Package, g.numbers[t]
		if path := outputPath(g.Artifacts, run.Run); os.Rename(run.path, path) == nil {
			run.path = path
		}
	} else {
		run = g.silentRun(t, g.numbers[t])
	}

	t.Output = run.path
	run.order = w.saved + len(w.kept)
	g.Finish(t)
	g.attach(t, run)

	// A test without nodes of its own uses the cluster that TestMain or a script has started.
	for _, shared := range []*goshim.Test{t.Binary, g.Command} {
		hasTrace := slices.ContainsFunc(gotest.All([]*gotest.Run{run.Run}), func(r *gotest.Run) bool { return len(r.Logs) > 0 })
		if !hasTrace && shared.Trace() != "" {
			run.Logs = []string{shared.Trace()}
		}
	}

	if isFailed {
		w.kept = append(w.kept, run)
		g.hasFailure = true
	} else {
		w.interrupted = &run
	}
}

// takeOutput returns the output of a test. A process reports the failed runs of one test in order, and a crash last.
func (g *goTrace) takeOutput(t *goshim.Test) (run savedRun, ok bool) {
	o := g.outputs[t.Binary]
	if o == nil {
		return run, false
	}

	g.err = cmp.Or(g.err, o.err)
	hasCrashed := t.Ended.IsZero() && !t.IsPaused
	if i := slices.IndexFunc(o.kept, func(r savedRun) bool { return r.Name == t.Name || r.Name == "" && hasCrashed }); i >= 0 {
		run = o.kept[i]
		o.kept = slices.Delete(o.kept, i, i+1)
		return run, true
	} else if o.interrupted != nil && o.interrupted.Name == t.Name {
		return *o.interrupted, true
	}
	return run, false
}

// release removes what ran outside of tests, unless a report refers to it.
func (g *goTrace) release() {
	for _, t := range g.outside() {
		if !g.isReported(t) {
			discardTraces(t)
		}
	}
}

// isReported reports whether a diagnosis is based on a trace from outside of tests.
func (g *goTrace) isReported(t *goshim.Test) bool {
	w := g.watcher
	uses := func(r savedRun) bool { return slices.Contains(r.Logs, t.Trace()) }
	return slices.ContainsFunc(w.kept, uses) || w.interrupted != nil && uses(*w.interrupted) || t == g.Command && g.isCommandReported
}
