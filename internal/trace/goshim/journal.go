package goshim

import (
	"bufio"
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
	"github.com/raftdiag/raftdiag/model"
)

// A journal reads the file in which hook/hook.go notes the start and the outcome of each test.
type journal struct {
	file *os.File

	mu          sync.Mutex
	partialLine string              // is still being written
	binaries    map[int]*Test       // the newest of each process ID
	open        map[string]*Test    // by directory
	ended       []*Test             // top-level tests that Session.Ended has not returned yet
	packages    map[string][]string // by the name of a top-level test; a binary has the name ""
	mkdirError  string              // why a test has no directory
}

// read applies the new lines. The caller holds mu.
func (j *journal) read() {
	for in := bufio.NewReader(j.file); ; j.partialLine = "" {
		line, err := in.ReadString('\n')
		j.partialLine += line
		if err != nil {
			return
		}

		var event, dir, text string
		var process int
		var nanoseconds int64
		if _, err := fmt.Sscanf(j.partialLine, "%s %d %d %q %q", &event, &process, &nanoseconds, &dir, &text); err == nil {
			j.apply(event, process, time.Unix(0, nanoseconds), dir, text)
		}
	}
}

func (j *journal) apply(event string, process int, at time.Time, dir, text string) {
	t := j.open[dir]
	binary := j.binaries[process]

	switch {
	case event == "error":
		j.mkdirError = text
	case event == "binary":
		if t == nil { // its output is not copied, so it has no directory of its own
			t = &Test{}
		}
		t.Package = text
		t.Process = process
		j.binaries[process] = t
		j.notePackage(t)
	case event == "began" && binary != nil:
		j.begin(&Test{Name: text, Package: binary.Package, Process: process, Outcome: model.TestUnfinished,
			Began: at, Dir: dir, Binary: binary})
	case t == nil:
	case event == "paused":
		t.IsPaused = true
		t.Overlaps = false
	case event == "resumed":
		t.IsPaused = false
		j.markOverlaps(t)
	case event == "returned":
		t.Returned = at
	case event == "unordered":
		t.IsUnordered = true
	case event == "teardown":
		t.Teardown = cmp.Or(t.Teardown, at)
	case event == "failure":
		t.noteFailure(at)
		t.Failure.ErrorSites = append(t.Failure.ErrorSites, strings.Fields(text)...)
	case event == "fatal":
		t.noteFailure(at)
		t.Failure.FatalSites = strings.Fields(text)
	case event == "message": // of a spec, which its failure has ended
		t.noteFailure(cmp.Or(t.Teardown, at))
		t.Failure.Message = text
	default: // passed, failed or skipped
		t.Ended = at
		if event != "skipped" {
			t.Outcome = model.TestOutcome(event)
		}
		delete(j.open, dir)
		if t.Parent == nil {
			j.ended = append(j.ended, t)
		}
	}
}

// noteFailure keeps the first time.
func (t *Test) noteFailure(at time.Time) {
	switch {
	case !t.Failed.IsZero():
	case host.IsSimulated(at):
		t.FailedInBubble = cmp.Or(t.FailedInBubble, at)
	default:
		t.Failed = at
	}
}

func (j *journal) begin(t *Test) {
	// Its parent is the innermost open test whose name it extends.
	for _, o := range j.open {
		if o.contains(t) && (t.Parent == nil || t.Parent.contains(o)) {
			t.Parent = o
		}
	}

	if t.Parent != nil {
		t.Parent.Subtests = append(t.Parent.Subtests, t)
	} else {
		j.notePackage(t)
	}

	j.open[t.Dir] = t
	j.markOverlaps(t)
}

func (j *journal) notePackage(t *Test) {
	if !slices.Contains(j.packages[t.Name], t.Package) {
		j.packages[t.Name] = append(j.packages[t.Name], t.Package)
	}
}

func (j *journal) markOverlaps(t *Test) {
	for _, o := range j.open {
		if o.Binary == t.Binary && !o.IsPaused && o.Returned.IsZero() && o != t && !o.contains(t) {
			o.Overlaps, t.Overlaps = true, true
		}
	}
}

func (t *Test) contains(sub *Test) bool {
	return t.Binary == sub.Binary && strings.HasPrefix(sub.Name, t.Name+"/")
}

// Ended returns the top-level tests that have ended since the last call.
func (j *journal) Ended() (tests []*Test) {
	j.mu.Lock()
	defer j.mu.Unlock()

	j.read()
	tests, j.ended = j.ended, nil
	return tests
}

// Unfinished returns the top-level tests that have not ended, oldest first.
func (j *journal) Unfinished() (tests []*Test) {
	j.mu.Lock()
	defer j.mu.Unlock()

	for _, t := range j.open {
		if t.Name != "" && t.Parent == nil {
			tests = append(tests, t)
		}
	}

	slices.SortFunc(tests, func(a, b *Test) int { return a.Began.Compare(b.Began) })
	return tests
}

// Records reports whether a top-level test has recorded itself. pkg is empty if it is unknown.
func (j *journal) Records(pkg, name string) bool {
	j.mu.Lock()
	defer j.mu.Unlock()

	j.read()
	return slices.ContainsFunc(j.packages[name], func(p string) bool { return p == pkg || pkg == "" })
}
