//go:build ignore

// This file takes the stacks of a test that fails.

package hook

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/pprof"
	"testing"
	"unsafe"
)

// The moments at which the stacks are taken, in their order. Each is also the name of a file in the test's directory.
const (
	atFailure = "stacks-1-failure"
	atCleanup = "stacks-2-cleanup"
)

// A scope is one call of a function that has a test.
type scope struct {
	t      *testing.T // nil if it is not recorded
	isTest bool       // the function is the test itself, and not a helper
	dir    string     // of the test, if this call began it
}

// failedOffset locates the flag behind T.Failed, or is negative. That method takes a lock, which could hide a data race.
var failedOffset = func() int {
	t := reflect.ValueOf(new(testing.T)).Elem()
	if flag := t.FieldByName("failed"); flag.Kind() == reflect.Bool {
		return int(flag.UnsafeAddr() - t.UnsafeAddr())
	}
	return -1
}()

// watch starts a helper that takes a test or a benchmark.
func (r *recorder) watch(tb testing.TB) (s scope) {
	if r != nil {
		s.t, _ = tb.(*testing.T)
	}
	return s
}

//go:norace
func (s scope) hasFailed() bool {
	if s.t == nil || failedOffset < 0 {
		return s.t != nil && s.t.Failed()
	}
	return *(*bool)(unsafe.Pointer(uintptr(unsafe.Pointer(s.t)) + uintptr(failedOffset)))
}

// check takes the stacks if the test has just failed.
func (s scope) check() {
	if s.hasFailed() {
		Tests.takeStacks(s.t, false)
	}
}

// end runs before the deferred calls of a function. Those of a test are its cleanup.
func (s scope) end() {
	if s.hasFailed() {
		Tests.takeStacks(s.t, s.isTest)
	}
}

// leave runs after the deferred calls of a test, and before those of T.Cleanup.
func (s scope) leave() {
	if s.dir != "" {
		Tests.note("returned", s.dir, "")
	}
	s.end()
}

// takeStacks writes the stacks once for each moment. It does not wait, so that the test goes on as it would untraced.
func (r *recorder) takeStacks(t *testing.T, isEnding bool) {
	moment := atFailure
	if isEnding || isCalledBy("runtime.Goexit", 6) { // T.Fatal runs the deferred calls of all helpers
		moment = atCleanup
	}

	dir, isDue := r.reach(t, moment)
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
		stacks = stacks[:runtime.Stack(stacks, true)]
	}

	// Only the profile has the labels, which tell the test's goroutines from those of other tests.
	text := bytes.NewBuffer(append(stacks, '\n'))
	_ = pprof.Lookup("goroutine").WriteTo(text, 1)

	// After a failed write, the diagnosis does without stacks.
	path := filepath.Join(dir, moment)
	if os.WriteFile(path, text.Bytes(), 0666) != nil {
		_ = os.Remove(path)
	}
}

// reach returns the directory of a failed test, and whether the test has reached the moment only now.
func (r *recorder) reach(t *testing.T, moment string) (dir string, isNew bool) {
	r.mu.Lock()
	defer r.mu.Unlock()

	// With -count, t may be an earlier run that left a goroutine.
	latest := scope{t: r.latestRuns[t.Name()]}
	dir = r.dirs[t.Name()]
	if dir == "" || r.lastMoments[dir] >= moment || !latest.hasFailed() {
		return dir, false
	}

	r.lastMoments[dir] = moment
	return dir, true
}
