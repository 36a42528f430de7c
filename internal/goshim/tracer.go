// Package goshim adds tracing to every go command that another command runs, and records the tests that it starts.
package goshim

import (
	"context"
	"time"

	"github.com/raftdiag/raftdiag"
)

// Traced code finds the directory of its test run in the pprof label, or else in the environment variable, which also reaches
// child processes. Outside of tests the variable names a directory for the test binary or for the whole command.
const (
	DirLabel    = "raftdiag"
	DirVariable = "RAFTDIAG_TEST_DIR"
)

// TraceFile is the name of the trace in a test's directory.
const TraceFile = "trace.log"

// A Tracer adds one kind of tracing to builds. Its methods are never called concurrently.
type Tracer interface {
	// Rewrite adds to an empty overlay, which it leaves empty if the call has nothing for it. An error says why something
	// cannot be traced, and discards the overlay.
	Rewrite(ctx context.Context, c *Call, o *Overlay) error
	// Finish turns the files that traced code wrote in t.Dir, if any, into TraceFile. Subtests come before their parent.
	Finish(t *Test)
	// Warnings returns what the finished traces lack.
	Warnings() []string
}

// A Test is one run of a test or subtest. One without a name stands for all that ran outside of tests.
type Test struct {
	Name     string               `json:"test,omitempty"`
	Package  string               `json:"package,omitempty"`
	Process  int                  `json:"process,omitempty"`
	Outcome  raftdiag.TestOutcome `json:"outcome,omitempty"`
	Failure  string               `json:"failure,omitempty"`
	Began    time.Time            `json:"began,omitzero"`
	Returned time.Time            `json:"returned,omitzero"` // after its deferred calls, and before its cleanups
	Ended    time.Time            `json:"ended,omitzero"`    // zero if the process ended first

	Dir      string  `json:"-"`
	Output   string  `json:"-"` // the file with the output of the top-level test; empty if that passed
	Overlaps bool    `json:"-"` // its process ran an unrelated test at the same time
	Parent   *Test   `json:"-"`
	Subtests []*Test `json:"-"`
}
