package testrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/testrecord"
	"github.com/raftdiag/raftdiag/internal/trace/rusttrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// A rustTrace is the state of run --trace for a program on raft-rs or openraft.
type rustTrace struct {
	*rusttrace.Session
	tests   rusttrace.Tests
	checked checkTally
}

// runRust runs the command so that cargo compiles its Raft library with hooks.
func (r *runner) runRust(c *Command) error {
	var session *rusttrace.Session
	self, err := os.Executable()
	if err == nil {
		session, err = rusttrace.Prepare(self, c.Args)
	}
	if errors.Is(err, rusttrace.ErrLimit) {
		return exit.Usagef("run --trace: %v", err)
	} else if err != nil {
		r.warn("running the command untraced: " + err.Error())
		return r.run(c)
	}

	r.rust = &rustTrace{Session: session}
	c.Args = session.Args
	c.env = append(c.env, session.Env...)
	c.filter = rusttrace.HideAnnouncements

	result := r.run(c)
	if err := session.Close(); err != nil {
		r.warn("remove the raw traces: " + err.Error())
	}
	return result
}

// warnOfRust says what was not traced. That comes before the diagnosis, which must stay on the screen.
func (r *runner) warnOfRust() {
	if err := r.rust.MarkGaps(); err != nil && r.FailsIfUnsafe {
		r.watcher.err = cmp.Or(r.watcher.err, err)
	} else if err != nil {
		r.warn(err.Error())
	}

	warnings := r.rust.Warnings()
	if !r.isRustCommand() {
		warnings = nil
	} else if r.watcher.splitter.HasBuildFailed && !r.rust.HasTrace() {
		warnings = []string{"no trace was written, because the build failed"}
	}
	for _, text := range warnings {
		r.warn(text)
	}
}

// follow records the names of the tests that a watcher sees, because it forgets those that pass.
func (t *rustTrace) follow(w *watcher) {
	ended := w.splitter.Ended
	w.splitter.Ended = func(run *gotest.Run) {
		t.tests.Add(run.Name)
		ended(run)
	}
}

// attachRustTraces makes the traces the logs of the failed tests, and checks the others.
// If no test failed, it returns the traces that explain the command as a whole.
func (r *runner) attachRustTraces(ctx context.Context, hasFailed bool) (whole []rusttrace.Part, err error) {
	w := r.watcher
	r.q.Module.Root = cmp.Or(r.rust.Root(), r.q.Module.Root)
	failed := r.rust.readFailed(w)
	isWhole := func(o rusttrace.Owner) bool {
		return hasFailed && len(failed.runs) == 0 && (w.total+w.unattributable == 0 || o == rusttrace.Owner{})
	}

	hasUnassigned := false
	parts, err := r.rust.Collect(w.dir, &r.rust.tests, func(o rusttrace.Owner) (rusttrace.Owner, bool) {
		if run := failed.find(o); run != nil {
			return failed.fileUnder(run, o), true
		}
		hasUnassigned = hasUnassigned || o.Test == ""
		return o, true
	})

	for _, p := range parts {
		switch run := failed.find(p.Owner); {
		case run != nil && hasNamesake(p, parts, run):
			r.warn(fmt.Sprintf("the trace of %s in %s was not diagnosed: several targets have that test, and the output does not "+
				"say which one failed (hint: omit -q)", p.Test, p.Crate))
		case run != nil:
			run.Logs = append(run.Logs, p.Path)
			err = cmp.Or(err, r.recordRustTest(run, p))
		case isWhole(p.Owner):
			whole = append(whole, p)
		default:
			err = cmp.Or(err, r.checkPassed(ctx, p))
		}
	}
	if len(parts) > 0 && os.Getenv(keepVariable) != "" {
		fmt.Fprintf(r.stderr, "raftdiag: all traces are in %s\n", report.Safe(w.dir))
	}

	if hasUnassigned {
		r.attachUnowned(failed.runs)
	}
	return whole, err
}

// recordRustTest ends a trace with the outcome of its test, so that it gives the same answer when it is read alone.
func (r *runner) recordRustTest(run *gotest.Run, p rusttrace.Part) error {
	record := model.TestRun{Name: run.Name, Package: run.Package, Outcome: run.Outcome, IsRust: true}

	i := slices.IndexFunc(r.watcher.kept, func(saved savedRun) bool { return saved.Run == run })
	if i >= 0 {
		path := r.watcher.kept[i].path
		text, release, err := spool.OpenUnpacked(path)
		if err != nil {
			return err
		}
		defer release()
		record.Failure = explainFailure(&r.q, analysis.Output{Name: path, Text: text}, run, "")
	}

	return testrecord.Append(p.LastFile(), record, 0)
}

// attachUnowned gives the failed tests that have no nodes of their own the trace of the servers that a script has started.
func (r *runner) attachUnowned(failed []*gotest.Run) {
	untraced := slices.DeleteFunc(slices.Clone(failed), func(run *gotest.Run) bool { return len(run.Logs) > 0 })
	if len(untraced) == 0 {
		return
	}

	parts := r.unownedRustTraces()
	if len(parts) == 0 {
		r.warn("some nodes ran in threads or processes that name no test, and were not diagnosed " +
			"(hint: run the failed test alone, or use cargo nextest)")
	}
	for _, p := range parts {
		for _, run := range untraced {
			run.Logs = append(run.Logs, p.Path)
		}
	}
}

// checkPassed judges a trace that belongs to no failed test, and keeps it as a run only if it has a breach.
func (r *runner) checkPassed(ctx context.Context, p rusttrace.Part) error {
	test := model.TestRun{Name: p.Test, Package: p.Crate, Outcome: model.TestPassed, IsRust: true}
	run := savedRun{Run: &gotest.Run{TestRun: test, Logs: []string{p.Path}}, path: filepath.Join(filepath.Dir(p.Path), "output.log")}
	if err := os.WriteFile(run.path, nil, 0o600); err != nil { // cargo does not show the output of a passing test
		return err
	}
	d := Diagnosis{q: r.q, names: map[string]bool{}, readsTraces: true}
	if err := d.saved(ctx, run); err != nil {
		return err
	}
	if r.rust.IsLogCut(p) {
		r.rust.checked.cut++
	} else {
		r.rust.checked.add(d.runs)
	}

	if slices.ContainsFunc(d.runs, judgedRun.hasBreach) {
		r.watcher.kept = append(r.watcher.kept, run)
	} else if os.Getenv(keepVariable) == "" {
		return p.Remove()
	}
	return nil
}

// commandTraces diagnoses a failed command that is not a test, such as a script that starts servers.
func (r *runner) commandTraces(ctx context.Context, traces []rusttrace.Part) error {
	if len(traces) == 1 {
		r.q.Test.Outcome, r.q.Output = model.TestFailed, analysis.Output{Name: "output", Text: r.watcher.output.Reader()}
		fmt.Fprintf(r.stderr, "raftdiag: the trace is in %s\n", report.Safe(traces[0].Path))
		return r.files(ctx, []string{traces[0].Path})
	}

	// The command ran tests and hid their output, so it is unknown which of them failed.
	fmt.Fprintf(r.stderr, "raftdiag: the traces are in %s\n", report.Safe(r.watcher.dir))
	r.names = map[string]bool{}
	for _, p := range traces {
		run := judgedRun{TestRun: model.TestRun{Name: p.Test, Package: p.Crate, IsRust: true}, trace: p.Path}
		if err := r.judge(ctx, run, []string{p.Path}, nil); err != nil {
			return err
		}
	}
	return r.conclude(ctx, nil, nil)
}
