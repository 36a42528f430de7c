package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/gotest"
	"github.com/raftdiag/raftdiag/internal/rusttrace"
	"github.com/raftdiag/raftdiag/report"
)

// A rustTrace is the state of run --trace for a program on raft-rs or openraft.
type rustTrace struct {
	*rusttrace.Session
	tests   rusttrace.Tests
	checked int // traces that --fail-on unsafe has judged
}

// runRust runs the command so that cargo compiles its Raft library with hooks.
func (r *runner) runRust(c *child) error {
	var session *rusttrace.Session
	self, err := os.Executable()
	if err == nil {
		session, err = rusttrace.Prepare(self, c.args)
	}
	if errors.Is(err, rusttrace.ErrLimit) {
		return usagef("run --trace: %v", err)
	} else if err != nil {
		r.warn("running the command untraced: " + err.Error())
		return r.run(c)
	}
	c.args, c.env, r.rust = session.Args, append(c.env, session.Env...), &rustTrace{Session: session}
	result := r.run(c)
	warnings := session.Warnings()
	if !r.isRustCommand() {
		warnings = nil
	} else if r.watcher != nil && r.watcher.splitter.HasBuildFailed && !session.HasTrace() {
		warnings = []string{"no trace was written, because the build failed"}
	}
	for _, text := range warnings {
		r.warn(text)
	}
	for _, path := range session.TracedPrograms() {
		fmt.Fprintf(r.stderr, "raftdiag: %s was built with tracing; the next plain build replaces it\n", report.Safe(path))
	}
	if err := session.Close(); err != nil {
		r.warn("remove the raw traces: " + err.Error())
	}
	return result
}

// follow records the names of the tests that a watcher sees, because it forgets those that pass.
func (t *rustTrace) follow(w *testWatcher) {
	ended := w.splitter.Ended
	w.splitter.Ended = func(run *gotest.Run) {
		t.tests.Add(run.Name)
		ended(run)
	}
}

// attachRustTraces makes the traces the logs of the failed tests, and checks the others if safety is checked.
// If no test failed, it returns the traces that explain the command as a whole.
func (r *runner) attachRustTraces(ctx context.Context, hasFailed bool) (whole []rusttrace.Part, err error) {
	w := r.watcher
	r.q.module.Root = cmp.Or(r.rust.Root(), r.q.module.Root)
	failed := slices.Clone(w.kept)
	if w.interrupted != nil {
		failed = append(failed, *w.interrupted)
	}
	for _, run := range failed {
		if f, err := os.Open(run.path); err == nil {
			if !run.Interleaved {
				r.rust.tests.ReadOutput(run.Name, f)
			}
			f.Close()
		}
	}
	isOnlyTest := len(failed) == 1 && w.total == len(w.kept) && failed[0].Name != ""
	runOf := func(o rusttrace.Owner) int {
		return slices.IndexFunc(failed, func(run savedRun) bool { return isOnlyTest || r.rust.isTraceOf(o, run.Run) })
	}
	isWhole := func(o rusttrace.Owner) bool {
		return len(failed) == 0 && (w.total == 0 || hasFailed && o == rusttrace.Owner{})
	}
	hasUnassigned := false
	parts, err := r.rust.Collect(w.dir, &r.rust.tests, func(o rusttrace.Owner) (rusttrace.Owner, bool) {
		if i := runOf(o); i >= 0 { // a test and the servers that it starts share one trace
			return rusttrace.Owner{Crate: crateOfRun(failed[i].Run), Test: cmp.Or(failed[i].Name, o.Test)}, true
		}
		hasUnassigned = hasUnassigned || o.Test == ""
		return o, isWhole(o) || r.checksSafety || os.Getenv(keepVariable) != ""
	})
	for _, p := range parts {
		if i := runOf(p.Owner); i >= 0 {
			failed[i].Logs = append(failed[i].Logs, p.Path)
		} else if isWhole(p.Owner) && hasFailed {
			whole = append(whole, p)
		} else if r.checksSafety {
			err = cmp.Or(err, r.checkPassed(ctx, p))
		}
	}
	if len(parts) > 0 && os.Getenv(keepVariable) != "" {
		fmt.Fprintf(r.stderr, "raftdiag: all traces are in %s\n", report.Safe(w.dir))
	}
	if hasUnassigned && slices.ContainsFunc(failed, func(run savedRun) bool { return len(run.Logs) == 0 }) {
		r.warn("some nodes ran in threads or processes that name no test, and were not diagnosed " +
			"(hint: run the failed test alone, or use cargo nextest)")
	}
	return whole, err
}

// crateOfRun returns the crate of a test binary, also from a binary ID of nextest such as kv-store::bin/server.
func crateOfRun(run *gotest.Run) string {
	return strings.ReplaceAll(run.Package[strings.LastIndexAny(run.Package, ":/")+1:], "-", "_")
}

// isTraceOf gives a run without a name, which is a test binary that died, the traces of the tests that did not end.
func (t *rustTrace) isTraceOf(o rusttrace.Owner, run *gotest.Run) bool {
	crate := crateOfRun(run)
	isSameTest := o.Test == run.Name || run.Name == "" && !t.tests.Has(o.Test)
	return isSameTest && (o.Crate == crate || o.Crate == "" || crate == "")
}

// checkPassed judges a trace that belongs to no failed test, and keeps it as a run only if it is unsafe.
func (r *runner) checkPassed(ctx context.Context, p rusttrace.Part) error {
	test := raftdiag.TestRun{Name: p.Test, Package: p.Crate, Outcome: raftdiag.TestPassed}
	run := savedRun{Run: &gotest.Run{TestRun: test, Logs: []string{p.Path}}, path: filepath.Join(filepath.Dir(p.Path), "output.log")}
	if err := os.WriteFile(run.path, nil, 0o666); err != nil { // cargo does not show the output of a passing test
		return err
	}
	d := runDiagnosis{q: r.q, names: map[string]bool{}, readsTraces: true}
	if err := d.saved(ctx, run); err != nil {
		return err
	}
	r.rust.checked += len(d.runs)
	if slices.ContainsFunc(d.runs, judgedRun.isUnsafe) {
		r.watcher.kept = append(r.watcher.kept, run)
	} else if os.Getenv(keepVariable) == "" {
		return p.Remove()
	}
	return nil
}

// commandTraces diagnoses a failed command that is not a test, such as a script that starts servers.
func (r *runner) commandTraces(ctx context.Context, traces []rusttrace.Part) error {
	if len(traces) == 1 {
		r.q.test.Outcome, r.q.output = raftdiag.TestFailed, commandOutput{"output", r.watcher.output.reader()}
		fmt.Fprintf(r.stderr, "raftdiag: the trace is in %s\n", report.Safe(traces[0].Path))
		return r.files(ctx, []string{traces[0].Path})
	}
	// The command ran tests and hid their output, so it is unknown which of them failed.
	fmt.Fprintf(r.stderr, "raftdiag: the traces are in %s\n", report.Safe(r.watcher.dir))
	r.names = map[string]bool{}
	for _, p := range traces {
		run := judgedRun{TestRun: raftdiag.TestRun{Name: p.Test, Package: p.Crate}, trace: p.Path}
		if err := r.judge(ctx, run, []string{p.Path}, nil); err != nil {
			return err
		}
	}
	return r.conclude(ctx, nil, nil)
}
