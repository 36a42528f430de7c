//go:build ignore

// This file is added beside hook.go, under the same rules. It takes the stacks of a test that fails.

package hook

import (
	raftdiagtestbytes "bytes"
	raftdiagtestos "os"
	raftdiagtestpath "path/filepath"
	raftdiagtestreflect "reflect"
	raftdiagtestruntime "runtime"
	raftdiagtestpprof "runtime/pprof"
	raftdiagtesting "testing"
	raftdiagtestunsafe "unsafe"
)

// The moments at which the stacks are taken, in their order. Each is also the name of a file in the test's directory.
const (
	raftdiagAtFailure = "stacks-1-failure"
	raftdiagAtCleanup = "stacks-2-cleanup"
)

// A raftdiagTestScope is one call of a function that has a test.
type raftdiagTestScope struct {
	t      *raftdiagtesting.T // nil if it is not recorded
	isTest bool               // the function is the test itself, and not a helper
	dir    string             // of the test, if this call began it
}

// raftdiagFailedOffset locates the flag behind T.Failed, or is negative. That method takes a lock, which could hide a data race.
var raftdiagFailedOffset = func() int {
	t := raftdiagtestreflect.ValueOf(new(raftdiagtesting.T)).Elem()
	if flag := t.FieldByName("failed"); flag.Kind() == raftdiagtestreflect.Bool {
		return int(flag.UnsafeAddr() - t.UnsafeAddr())
	}
	return -1
}()

// watch starts a helper that takes a test or a benchmark.
func (h *raftdiagTestHook) watch(tb raftdiagtesting.TB) (s raftdiagTestScope) {
	if h != nil {
		s.t, _ = tb.(*raftdiagtesting.T)
	}
	return s
}

//go:norace
func (s raftdiagTestScope) hasFailed() bool {
	if s.t == nil || raftdiagFailedOffset < 0 {
		return s.t != nil && s.t.Failed()
	}
	return *(*bool)(raftdiagtestunsafe.Pointer(uintptr(raftdiagtestunsafe.Pointer(s.t)) + uintptr(raftdiagFailedOffset)))
}

// check takes the stacks if the test has just failed.
func (s raftdiagTestScope) check() {
	if s.hasFailed() {
		raftdiagTests.takeStacks(s.t, false)
	}
}

// end runs before the deferred calls of a function. Those of a test are its cleanup.
func (s raftdiagTestScope) end() {
	if s.hasFailed() {
		raftdiagTests.takeStacks(s.t, s.isTest)
	}
}

// leave runs after the deferred calls of a test, and before those of T.Cleanup.
func (s raftdiagTestScope) leave() {
	if s.dir != "" {
		raftdiagTests.note("returned", s.dir, "")
	}
	s.end()
}

// takeStacks writes the stacks once for each moment. It does not wait, so that the test goes on as it would untraced.
func (h *raftdiagTestHook) takeStacks(t *raftdiagtesting.T, isEnding bool) {
	moment := raftdiagAtFailure
	if isEnding || h.calledBy("runtime.Goexit", 6) { // T.Fatal runs the deferred calls of all helpers
		moment = raftdiagAtCleanup
	}

	h.mu.Lock()
	dir, latest := h.dirs[t.Name()], raftdiagTestScope{t: h.tests[t.Name()]}
	isDue := dir != "" && h.moments[dir] < moment && latest.hasFailed() // with -count, t may be an earlier run that left a goroutine
	if isDue {
		h.moments[dir] = moment
	}
	h.mu.Unlock()
	if !isDue {
		return
	}

	// runtime.Stack truncates silently, and a part of the stacks would look as if goroutines had ended.
	var stacks []byte
	for size := 1 << 20; len(stacks) == cap(stacks); size *= 4 {
		if size > 64<<20 {
			return
		}
		stacks = make([]byte, size)
		stacks = stacks[:raftdiagtestruntime.Stack(stacks, true)]
	}

	// Only the profile has the labels, which tell the test's goroutines from those of other tests.
	text := raftdiagtestbytes.NewBuffer(append(stacks, '\n'))
	_ = raftdiagtestpprof.Lookup("goroutine").WriteTo(text, 1)

	// After a failed write, the diagnosis does without stacks.
	path := raftdiagtestpath.Join(dir, moment)
	if raftdiagtestos.WriteFile(path, text.Bytes(), 0666) != nil {
		_ = raftdiagtestos.Remove(path)
	}
}
