//go:build ignore

// This file notes when and where a test fails, and takes its stacks.

package hook

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/pprof"
	"strconv"
	"strings"
	"testing"
	"unsafe"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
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
	dir    string     // of the test, if its teardown begins when this function returns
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

// check looks for a failure after a statement, which began that many lines above. It is negative for one that only logs.
func (s scope) check(linesAbove int) {
	if s.hasFailed() {
		Tests.noteFailure(s.t, false, linesAbove)
	}
}

// end runs before the deferred calls of a function. Those of a test are its teardown.
func (s scope) end() {
	if s.hasFailed() {
		Tests.noteFailure(s.t, s.isTest, -1)
	}
	if s.dir != "" {
		host.Announce(host.Judged, s.dir)
		Tests.note("teardown", s.dir, "")
	}
}

// leave runs after the deferred calls of a test, and before those of T.Cleanup.
func (s scope) leave() {
	s.end()
	if s.dir != "" {
		Tests.note("returned", s.dir, "")
	}
}

// noteFailure acts once for each moment. It does not wait, so that the test goes on as it would untraced.
func (r *recorder) noteFailure(t *testing.T, isEnding bool, linesAbove int) {
	isFatal := isCalledBy("runtime.Goexit", 6)
	moment := atFailure
	if isEnding || isFatal { // T.Fatal runs the deferred calls of all helpers
		moment = atCleanup
	}

	dir, isDue := r.reach(t, moment)
	if !isDue {
		return
	}

	host.Announce(host.Judged, dir)
	host.Announce(host.Failed, dir)
	switch {
	case isFatal:
		r.note("fatal", dir, callSites(0))
	case linesAbove >= 0:
		r.note("failure", dir, callSites(linesAbove))
	default:
		r.note("failure", dir, "")
	}
	writeStacks(filepath.Join(dir, moment))
}

// callSites returns the lines that go test may have printed before the message, innermost first. T.Helper decides which it is.
func callSites(linesAbove int) string {
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers)])

	var sites []string
	for hasMore := true; hasMore; {
		var f runtime.Frame
		f, hasMore = frames.Next()
		file := filepath.Base(f.File)
		if strings.HasPrefix(file, "raftdiag_") {
			continue
		}

		for line := f.Line - linesAbove; line <= f.Line; line++ {
			sites = append(sites, file+":"+strconv.Itoa(line))
		}
		linesAbove = 0
	}
	return strings.Join(sites, " ")
}

func writeStacks(path string) {
	stacks, isWhole := host.AllStacks()
	if !isWhole { // a part would look as if goroutines had ended
		return
	}

	// Only the profile has the labels, which tell the test's goroutines from those of other tests.
	text := bytes.NewBuffer(append(stacks, '\n'))
	_ = pprof.Lookup("goroutine").WriteTo(text, 1)

	// After a failed write, the diagnosis does without stacks.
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
