//go:build ignore

// This file is added to each package of tests, with its name and import path filled in. It must compile as Go 1.12 with the
// library of Go 1.19. Its names have a prefix, so that they cannot clash with the user's.

package hook

import (
	raftdiagtestcontext "context"
	raftdiagtestfmt "fmt"
	raftdiagtestos "os"
	raftdiagtestpath "path/filepath"
	raftdiagtestreflect "reflect"
	raftdiagtestregexp "regexp"
	raftdiagtestruntime "runtime"
	raftdiagtestpprof "runtime/pprof"
	raftdiagtestsync "sync"
	raftdiagtestsyscall "syscall"
	raftdiagtesting "testing"
	raftdiagtesttime "time"
)

type raftdiagTestHook struct {
	journal *raftdiagtestos.File
	binary  string // the directory for what runs outside of tests
	unsafe  *raftdiagtestregexp.Regexp

	// Package testing already orders the starts and ends of tests, so this lock hides no race.
	mu      raftdiagtestsync.Mutex
	dirs    map[string]string             // by test
	running []string                      // directories, oldest first
	tests   map[string]*raftdiagtesting.T // the latest run, by test
	moments map[string]string             // the latest at which the stacks were taken, by directory
}

// raftdiagTests is nil if the tests of this process are not recorded.
var raftdiagTests = func() *raftdiagTestHook {
	session, parent := raftdiagtestos.Getenv("RAFTDIAG_GO_SESSION"), raftdiagtestfmt.Sprint(raftdiagtestos.Getppid())
	wrapper := raftdiagtestos.Getenv("RAFTDIAG_TEST_PARENT")
	if session == "" || wrapper != "" && wrapper != parent { // a test has started its own binary as a helper
		return nil
	}

	if self, err := raftdiagtestos.Executable(); err == nil && wrapper == "" { // built with go test -c
		args := append([]string{raftdiagtestpath.Join(session, "raftdiag-test"), self}, raftdiagtestos.Args[1:]...)
		_ = raftdiagtestsyscall.Exec(args[0], args, raftdiagtestos.Environ()) // Windows goes on without a copy of the output
		raftdiagtestos.Setenv("RAFTDIAG_TEST_PARENT", parent)
	}

	journal, err := raftdiagtestos.OpenFile(raftdiagtestpath.Join(session, "journal"), raftdiagtestos.O_WRONLY|raftdiagtestos.O_APPEND, 0)
	if err != nil {
		return nil
	}

	h := &raftdiagTestHook{journal: journal, binary: raftdiagtestos.Getenv("RAFTDIAG_TEST_DIR"), dirs: map[string]string{},
		tests: map[string]*raftdiagtesting.T{}, moments: map[string]string{},
		unsafe: raftdiagtestregexp.MustCompile(`[^\w.-]`)}
	h.note("binary", h.binary, "IMPORT PATH")
	return h
}()

func (h *raftdiagTestHook) note(event, dir, text string) {
	raftdiagtestfmt.Fprintf(h.journal, "%s %d %d %q %q\n", event, raftdiagtestos.Getpid(), raftdiagtesttime.Now().UnixNano(), dir, text)
}

// update records an event of a test, and points the environment at the newest test that is running.
func (h *raftdiagTestHook) update(event, name string) {
	h.mu.Lock()
	defer h.mu.Unlock()

	dir, running := h.dirs[name], []string{h.binary}
	if dir == "" {
		return
	}

	for _, other := range h.running {
		if other != dir {
			running = append(running, other)
		}
	}

	if event == "began" || event == "resumed" {
		running = append(running, dir)
	} else if event != "paused" {
		h.dirs[name] = ""
		delete(h.tests, name)
	}

	h.running = running[1:]
	raftdiagtestos.Setenv("RAFTDIAG_TEST_DIR", running[len(running)-1])
	h.note(event, dir, name)
}

// calledBy reports whether a function is among the nearest callers of its caller.
func (*raftdiagTestHook) calledBy(function string, depth int) bool {
	callers := make([]uintptr, depth)
	frames := raftdiagtestruntime.CallersFrames(callers[:raftdiagtestruntime.Callers(3, callers)])
	for {
		if frame, hasMore := frames.Next(); frame.Function == function || !hasMore {
			return frame.Function == function
		}
	}
}

// enter starts each function that may be a test. The function defers leave.
func (h *raftdiagTestHook) enter(t *raftdiagtesting.T) raftdiagTestScope {
	if h == nil || !h.calledBy("testing.tRunner", 2) {
		return h.watch(t)
	}
	return raftdiagTestScope{t: t, isTest: true, dir: h.begin(t)}
}

// enterSuite starts the methods that testify calls in a subtest.
func (h *raftdiagTestHook) enterSuite(suite interface{}, isTest bool) raftdiagTestScope {
	s, ok := suite.(interface{ T() *raftdiagtesting.T })
	if !ok || h == nil || s.T() == nil {
		return raftdiagTestScope{}
	}
	h.begin(s.T())
	return raftdiagTestScope{t: s.T(), isTest: isTest}
}

// begin returns the new directory of a test, or "" if it has one.
func (h *raftdiagTestHook) begin(t *raftdiagtesting.T) string {
	name := t.Name()
	h.mu.Lock()
	if h.dirs[name] != "" {
		h.mu.Unlock()
		return ""
	}

	pattern := raftdiagtestfmt.Sprintf("raftdiag-%.100s-*", h.unsafe.ReplaceAllString(name, "_"))
	dir, err := raftdiagtestos.MkdirTemp(raftdiagtestpath.Dir(h.binary), pattern)
	h.dirs[name], h.tests[name] = dir, t
	h.mu.Unlock()
	if err != nil {
		h.note("error", h.binary, err.Error())
		return ""
	}

	h.update("began", name)
	labels := raftdiagtestpprof.WithLabels(raftdiagtestcontext.Background(), raftdiagtestpprof.Labels("raftdiag", dir))
	raftdiagtestpprof.SetGoroutineLabels(labels)
	_ = raftdiagtestos.WriteFile(h.ownerFile(labels), []byte(dir), 0666) // without it, its mutexes have no known owner
	t.Cleanup(func() {
		_ = raftdiagtestos.Remove(h.ownerFile(labels))
		switch {
		case t.Failed() || h.calledBy("runtime.gopanic", 32): // a panic fails the test only after its cleanups
			h.update("failed", name)
		case t.Skipped():
			h.update("skipped", name)
		default:
			h.update("passed", name)
		}
	})
	return dir
}

// ownerFile returns the path at which the watchdog of package locktrace looks up the test that has these labels. It knows only their
// address, because reading them would be a data race.
func (h *raftdiagTestHook) ownerFile(labels raftdiagtestcontext.Context) (path string) {
	defer func() { _ = recover() }() // an unknown layout means no file
	address := raftdiagtestreflect.ValueOf(labels).Elem().FieldByName("val").Elem().Pointer()
	name := raftdiagtestfmt.Sprint("owner-", raftdiagtestos.Getpid(), "-", address)
	return raftdiagtestpath.Join(raftdiagtestpath.Dir(h.journal.Name()), name)
}

// parallel replaces t.Parallel, during which other tests run.
func (h *raftdiagTestHook) parallel(t *raftdiagtesting.T) {
	if h != nil {
		h.update("paused", t.Name())
		defer h.update("resumed", t.Name())
	}
	t.Parallel()
}
