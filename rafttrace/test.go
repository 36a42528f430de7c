package rafttrace

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// TB is the part of [testing.TB] that [Test] uses.
type TB interface {
	Cleanup(func())
	Error(args ...any)
	Failed() bool
	Helper()
	Log(args ...any)
	Name() string
}

const (
	install       = "go install github.com/raftdiag/raftdiag/cmd/raftdiag@latest"
	reported      = "its Raft logs say:" // by which raftdiag recognises a report in the output of go test
	exitUnsafe    = 3                    // of raftdiag analyze
	beforeTimeout = 10 * time.Second
	analysisLimit = time.Minute
)

// Test records the nodes that start during the test, and has the raftdiag program analyze their trace when it ends.
// Call it first in the test:
//
//	rafttrace.Test(t)
//
// If the test fails, panics or is about to time out, Test prints the diagnosis. If it passes although the trace shows a
// safety violation, Test fails it and prints the proof. Nothing else changes the result: if raftdiag is missing or fails,
// Test logs that and keeps the trace.
//
// After log.Fatal, a panic in another goroutine, or a timeout inside synctest.Test, only the path of the trace is printed.
// "raftdiag run -- go test" diagnoses these too.
//
// Parallel tests must pass the returned writer to their nodes as Output. Other tests can ignore it.
//
// The trace is written to a directory raftdiag-TESTNAME-* among the test's artifacts with go test -artifacts, otherwise in
// $RAFTDIAG_ARTIFACTS or the temporary directory. It is removed if the test passes and is found safe, unless $RAFTDIAG_KEEP is set.
// $RAFTDIAG names the program; the default is raftdiag in $PATH.
func Test(t TB) io.Writer {
	t.Helper()
	r := &run{t: t}
	if err := r.create(); err != nil {
		t.Log("rafttrace: this test is not traced:", err)
		return io.Discard
	}

	var timer *time.Timer
	if end, ok := deadline(t); ok {
		left := time.Until(end)
		// The analysis needs time before the process ends, but a short -timeout must leave most of its time to the test.
		timer = time.AfterFunc(left-min(left/5, beforeTimeout), r.timeout)
	}

	cancel, err := printAtExit("rafttrace: the process exited during "+t.Name()+". "+r.kept("failed"), r.path())
	if err != nil { // there is no shell
		fmt.Fprintf(stderr, "rafttrace: if %s crashes, its trace is in %s\n", t.Name(), r.path())
		cancel = func() {}
	}

	t.Cleanup(func() {
		t.Helper()
		if timer != nil {
			timer.Stop()
		}
		r.finish()
		cancel()
	})
	return r.file
}

// deadline returns when go test ends the process. It is unknown in a synctest bubble, where t.Deadline panics.
func deadline(t TB) (end time.Time, ok bool) {
	defer func() { _ = recover() }()
	if d, ok := t.(interface{ Deadline() (time.Time, bool) }); ok {
		return d.Deadline()
	}
	return time.Time{}, false
}

// artifactDir returns the directory for a test's traces.
func artifactDir(t TB) string {
	// Without -artifacts, t.ArtifactDir is removed when the test ends.
	if f := flag.Lookup("test.artifacts"); f != nil && f.Value.String() == "true" {
		if a, ok := t.(interface{ ArtifactDir() string }); ok {
			return a.ArtifactDir()
		}
	}
	return cmp.Or(os.Getenv("RAFTDIAG_ARTIFACTS"), os.TempDir())
}

// A run is one execution of a test.
type run struct {
	t    TB
	dir  string
	file *sink.File
	mu   sync.Mutex // held while raftdiag reads the trace
}

var unsafeInFileName = regexp.MustCompile(`[^\w.-]`)

func (r *run) create() error {
	base, err := filepath.Abs(artifactDir(r.t)) // the test may change the working directory
	if err != nil {
		return err
	}
	if err := os.MkdirAll(base, 0o777); err != nil {
		return err
	}

	name := unsafeInFileName.ReplaceAllString(r.t.Name(), "_")
	// A file name has at most 255 bytes, and the name of a subtest may be longer.
	if r.dir, err = os.MkdirTemp(base, "raftdiag-"+name[:min(len(name), 100)]+"-*"); err != nil {
		return err
	}

	r.file, err = sink.Create(r.path(), r.t.Name())
	return err
}

func (r *run) path() string { return filepath.Join(r.dir, "trace.log") }

// finish runs after the test and its later cleanups.
func (r *run) finish() {
	r.t.Helper()
	r.file.Close()
	r.mu.Lock()
	defer r.mu.Unlock()

	outcome := "passed"
	if r.t.Failed() || isPanicking() {
		outcome = "failed"
	}

	report, isUnsafe, err := r.analyze(outcome)
	switch {
	case errors.Is(err, errEmpty):
		r.t.Log("rafttrace:", err)
		_ = os.RemoveAll(r.dir) // an empty file is all that an error leaves behind
	case err != nil:
		r.t.Log(fmt.Sprintf("rafttrace: the trace was not checked: %v\n%s", err, r.kept(outcome)))
	case outcome == "failed":
		r.t.Log(r.t.Name() + " failed; " + reported + "\n" + report + r.commands(outcome))
	case isUnsafe:
		r.t.Error(r.t.Name() + " passed its own checks but violated Raft safety; " + reported + "\n" + report + r.commands(outcome))
	case os.Getenv("RAFTDIAG_KEEP") != "":
		r.t.Log(r.kept(outcome))
	default:
		_ = os.RemoveAll(r.dir)
	}
}

// timeout runs shortly before go test ends the process, which it does without any cleanup.
func (r *run) timeout() {
	r.mu.Lock()
	defer r.mu.Unlock()
	report, _, err := r.analyze("failed")
	if err != nil {
		report = fmt.Sprintf("nothing, because the trace was not checked: %v\n", err)
	}
	fmt.Fprintf(os.Stderr, "%s is about to run into the timeout of go test; %s\n%s%s\n", r.t.Name(), reported, report, r.commands("failed"))
}

var errEmpty = errors.New("no node was traced (hint: call rafttrace.Test before the nodes start, and leave their output nil)")

// analyze runs raftdiag on the trace.
func (r *run) analyze(outcome string) (report string, isUnsafe bool, err error) {
	switch size, isAmbiguous, err := r.file.Status(); {
	case isAmbiguous:
		return "", false, errors.New("a node with the default output started while tests ran in parallel " +
			"(hint: pass the result of rafttrace.Test to each node as its output)")
	case err != nil:
		return "", false, err
	case size == 0:
		return "", false, errEmpty
	}

	program, err := exec.LookPath(cmp.Or(os.Getenv("RAFTDIAG"), "raftdiag"))
	if err != nil {
		return "", false, fmt.Errorf("%w\nInstall raftdiag in $PATH: %s", err, install)
	}

	ctx, cancel := context.WithTimeout(context.Background(), analysisLimit)
	defer cancel()

	out, err := exec.CommandContext(ctx, program, "analyze", "--test-outcome", outcome, "--fail-on", "unsafe", r.path()).CombinedOutput()
	var exit *exec.ExitError
	isUnsafe = errors.As(err, &exit) && exit.ExitCode() == exitUnsafe
	if err != nil && !isUnsafe {
		return "", false, fmt.Errorf("%s analyze: %w\n%s", program, err, strings.TrimSpace(string(out)))
	}
	return strings.TrimSpace(string(out)) + "\n", isUnsafe, nil
}

var plainPath = regexp.MustCompile(`^[\w./\\:-]+$`)

// quote quotes a path for a shell.
func quote(path string) string {
	if plainPath.MatchString(path) {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}

// kept returns the trace's location, as a command to copy.
func (r *run) kept(outcome string) string {
	return "Trace kept: raftdiag analyze --full --test-outcome " + outcome + " " + quote(r.path())
}

// commands follow a report: kept, and the command that draws the trace.
func (r *run) commands(outcome string) string {
	return r.kept(outcome) + "\nPicture: raftdiag analyze -o html=raft.html --test-outcome " + outcome + " " + quote(r.path())
}

// isPanicking reports whether the caller runs because of a panic. Package testing marks such a test as failed only after its cleanups.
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
