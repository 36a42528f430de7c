package sink

import (
	"io"
	"os"
	"slices"
	"strings"
	"sync"
)

// A File is the trace of one test run.
type File struct {
	test  string
	out   *os.File
	write func([]byte) (int, error)

	mu       mutex
	isClosed Cell[bool]
	size     Cell[int64]
	err      Cell[error]

	// Guarded by running.
	nodes       map[string]*Log // the current incarnations, by their heads
	isAmbiguous bool
}

// running lists the traces of the tests that have not ended, oldest first.
var running struct {
	sync.Mutex
	files []*File
}

// Create starts the trace of a test, which is the default output until Close.
func Create(path, test string) (*File, error) {
	out, err := os.Create(path)
	if err != nil {
		return nil, err
	}
	f := &File{test: test, out: out, write: hiddenWriter(out), mu: mutex{isHidden: canHide}, nodes: map[string]*Log{}}
	running.Lock()
	defer running.Unlock()
	running.files = append(running.files, f)
	return f, nil
}

// defaultOutput returns the trace of the innermost running test. With parallel tests the node's test
// is unknown, and its events are discarded: two clusters in one trace would look like a safety violation.
func defaultOutput() io.Writer {
	running.Lock()
	defer running.Unlock()

	if len(running.files) == 0 {
		return os.Stderr
	}

	last := running.files[len(running.files)-1]
	if !slices.ContainsFunc(running.files, func(f *File) bool { return !strings.HasPrefix(last.test+"/", f.test+"/") }) {
		return last
	}

	for _, f := range running.files {
		f.isAmbiguous = true
	}
	return io.Discard
}

// adopt makes l the current incarnation of its node. A test harness that simulates a crash leaves the
// goroutines of the previous one running; their events would be attributed to the new one.
func (f *File) adopt(l *Log) {
	running.Lock()
	old := f.nodes[string(l.head)]
	f.nodes[string(l.head)] = l
	running.Unlock()
	if old != nil {
		old.mu.Lock()
		defer old.mu.Unlock()
		old.closed.Set(true)
	}
}

// Write never fails, so that a full disk does not change how the tested program runs. Status has the error.
func (f *File) Write(p []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.isClosed.Get() && f.err.Get() == nil {
		n, err := f.write(p)
		f.size.Set(f.size.Get() + int64(n))
		f.err.Set(err)
	}
	return len(p), nil
}

// Status returns the bytes written, whether nodes of parallel tests were left out, and the error that ended the trace early.
func (f *File) Status() (size int64, isAmbiguous bool, err error) {
	running.Lock()
	defer running.Unlock()
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.size.Get(), f.isAmbiguous, f.err.Get()
}

// Close ends the trace. Later writes are discarded.
func (f *File) Close() {
	running.Lock()
	defer running.Unlock()
	running.files = slices.DeleteFunc(running.files, func(other *File) bool { return other == f })
	f.mu.Lock()
	defer f.mu.Unlock()
	if err := f.out.Close(); f.err.Get() == nil {
		f.err.Set(err)
	}
	f.isClosed.Set(true)
}
