// Package raftdiagtest explains why the test of a Raft program failed. It collects the
// logs of the program's nodes and, if the test fails, diagnoses them:
//
//	func TestFailover(t *testing.T) {
//		logs := raftdiagtest.New(t) // before the cluster, so that it sees the cluster stop
//		for _, name := range []string{"n1", "n2", "n3"} {
//			startNode(t, name, slog.New(logs.Node(name).Handler()))
//		}
//		...
//	}
//
// A node's [Node] is an [io.Writer] for any logger, and has a handler for
// log/slog. The program may use any Raft library: the package imports none.
//
// # What it prints
//
// By default, a test that passes prints nothing. A test that fails logs the first screen of
// the report: what is wrong with the cluster, since when, and the lines that
// prove it. If a test hangs until the -timeout of go test, which ends the process
// without any clean-up, the report goes to the standard error shortly before.
//
// # Passing tests
//
// With [Recorder.FailIfUnsafe], or under raftdiag run --fail-on unsafe, the logs of a passing
// test are checked too. If they show a safety violation, the test fails and logs the proof.
//
// # What it keeps
//
// A failed test keeps its complete logs, one file per node, and prints their location:
// the test's artifact directory with go test -artifacts, otherwise a directory
// raftdiag-TESTNAME-* in $RAFTDIAG_ARTIFACTS or in the temporary directory. The logs are
// written there as the test runs, so they also survive a crash of the test binary.
// They are removed if the test passes.
package raftdiagtest

import (
	"flag"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
)

// A Recorder keeps the logs of a cluster's nodes while a test runs.
type Recorder struct {
	// Options configure the diagnosis. The zero value matches raftdiag analyze. Set them before the test ends.
	Options diagnose.Options

	// FailIfUnsafe fails a passing test whose logs show a safety violation, such as a double
	// vote. New sets it if the environment variable RAFTDIAG_FAIL_ON is "unsafe".
	FailIfUnsafe bool

	t         testing.TB
	artifacts string      // the test's artifact directory; empty without go test -artifacts
	timer     *time.Timer // fires shortly before go test's deadline
	verdict   sync.Once   // reports or removes the logs

	mu     sync.Mutex
	nodes  map[string]*Node
	files  map[string]bool // names that are taken
	closed bool

	disk sync.Mutex // last in the lock order
	dir  string     // of the logs
}

// New returns a Recorder for a test, a benchmark or a fuzz target. Call it before registering the cluster's own t.Cleanup.
// Cleanups run in reverse order, so the logs are then complete when read, and a cleanup that fails the test is noticed.
func New(t testing.TB) *Recorder {
	t.Helper()
	r := &Recorder{t: t, nodes: map[string]*Node{}, files: map[string]bool{}}
	r.FailIfUnsafe = os.Getenv(gotest.FailOnVariable) == string(model.Unsafe)
	if f := flag.Lookup("test.artifacts"); f != nil && f.Value.String() == "true" {
		r.artifacts = t.ArtifactDir()
	}
	if end, ok := deadline(t); ok {
		left := time.Until(end)
		r.timer = time.AfterFunc(left-min(left/5, beforeTimeout), r.timeout)
	}

	t.Cleanup(r.finish)
	return r
}

// deadline returns when go test ends the process. It is unknown in a synctest bubble, where t.Deadline panics.
func deadline(t testing.TB) (end time.Time, ok bool) {
	defer func() { _ = recover() }()
	if d, ok := t.(interface{ Deadline() (time.Time, bool) }); ok {
		return d.Deadline()
	}
	return time.Time{}, false
}

// beforeTimeout is how long before go test's deadline the report is printed.
const beforeTimeout = 10 * time.Second

// Node returns the log of the named node, the same one on each call. The report may use name if the log does not identify
// its node.
func (r *Recorder) Node(name string) *Node {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.nodes[name]
	if n == nil {
		n = &Node{r: r, file: r.fileName(name), closed: r.closed}
		r.nodes[name] = n
	}
	return n
}

// fileName returns a unique file name for a node. r.mu must be held.
func (r *Recorder) fileName(name string) string {
	base := plain(name)
	file := base + ".log"
	for i := 2; r.files[strings.ToLower(file)]; i++ { // some file systems ignore case
		file = base + "-again" + strconv.Itoa(i) + ".log"
	}
	r.files[strings.ToLower(file)] = true
	return file
}

// plain makes name safe for use in a file name, a glob and a command line.
func plain(name string) string {
	name = strings.Map(func(c rune) rune {
		switch {
		case c >= '0' && c <= '9', c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c == '-', c == '.', c == '_':
			return c
		}
		return '_'
	}, name)

	name = strings.TrimLeft(name, "-.")
	if name == "" {
		return "node"
	}
	return name[:min(len(name), 100)]
}

// finish runs when the test and its other clean-ups are over.
func (r *Recorder) finish() {
	r.t.Helper()
	if r.timer != nil {
		r.timer.Stop()
	}

	r.close()
	isFirst := false
	r.verdict.Do(func() { isFirst = true })
	if r.t.Failed() || isPanicking() {
		if isFirst {
			text, _ := r.diagnosis(model.TestFailed)
			r.t.Log(r.t.Name() + " failed; " + gotest.Reported + "\n" + text)
		}
		return
	}

	if r.FailIfUnsafe {
		switch text, verdict := r.diagnosis(model.TestPassed); verdict {
		case model.Unsafe:
			r.t.Error(r.t.Name() + " passed its own checks but violated Raft safety; " + gotest.Reported + "\n" + text)
			return
		case "":
			r.t.Log("raftdiagtest: safety was not checked; " + gotest.Reported + "\n" + text)
			return
		}
	}

	if isFirst { // else the timeout report refers to the logs
		r.remove()
	}
}

// isPanicking reports whether the caller runs because of a panic. Package testing marks
// a test that panics as failed only after its clean-ups.
func isPanicking() bool {
	stack := make([]uintptr, 64)
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack)])
	for {
		frame, more := frames.Next()
		if frame.Function == "runtime.gopanic" {
			return true
		}
		if !more {
			return false
		}
	}
}

// timeout runs shortly before go test kills the process. No cleanup runs then, so this is the only report. Recording
// continues.
func (r *Recorder) timeout() {
	r.verdict.Do(func() {
		head := r.t.Name() + " is about to run into the timeout of go test; " + gotest.Reported
		text, _ := r.diagnosis(model.TestFailed)
		_, _ = os.Stderr.WriteString(head + "\n" + text + "\n")
	})
}

// close ends the recording.
func (r *Recorder) close() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed = true
	for _, n := range r.nodes {
		n.close()
	}
}

// folder returns the directory of the logs, which is made when it is first needed.
func (r *Recorder) folder() (_ string, err error) {
	r.disk.Lock()
	defer r.disk.Unlock()

	if r.dir != "" {
		return r.dir, nil
	}

	base := os.Getenv("RAFTDIAG_ARTIFACTS")
	if r.artifacts != "" {
		base = r.artifacts
		if dir := filepath.Join(base, "raftdiag"); os.Mkdir(dir, 0o777) == nil { // else another Recorder has it
			r.dir = dir
			return dir, nil
		}
	}

	pattern := "raftdiag-" + plain(r.t.Name()) + "-*"
	_ = os.MkdirAll(base, 0o777) // MkdirTemp fails if this does
	if r.dir, err = os.MkdirTemp(base, pattern); err != nil {
		r.dir, err = os.MkdirTemp("", pattern) // better elsewhere than lost
	}
	return r.dir, err
}

func (r *Recorder) remove() {
	r.disk.Lock()
	defer r.disk.Unlock()
	if r.dir != "" {
		_ = os.RemoveAll(r.dir)
	}
}
