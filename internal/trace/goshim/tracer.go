package goshim

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
	"github.com/raftdiag/raftdiag/model"
)

// DirVariable names the directory of the running test, and LimitVariable the size of its trace: see package host.
const (
	DirVariable   = host.DirVariable
	LimitVariable = host.LimitVariable
)

// LimitMiB returns the limit that traced code applies.
func LimitMiB() int { return int(host.LimitMiB()) }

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
	Name, Package string
	Process       int
	Outcome       model.TestOutcome // a skipped test is unfinished
	Began         time.Time
	Failed        time.Time // its first failure, or that of a subtest; zero if none was seen before its cleanups
	Teardown      time.Time // before its deferred calls
	Returned      time.Time // after its deferred calls, and before its cleanups
	Ended         time.Time // zero if the process ended first

	Failure        testfail.Witness
	FailedInBubble time.Time // is set in place of Failed by a failure on the clock of testing/synctest

	Dir         string
	Output      string // the file with the output of the top-level test; empty if that passed
	Overlaps    bool   // its process ran an unrelated test at the same time
	IsPaused    bool   // in t.Parallel
	IsUnordered bool   // a spec of Ginkgo that uses no node of another spec
	IsDiscarded bool   // nobody will read its trace

	HasFailedWrite bool // its trace lacks what could not be written, as on a full disk; set by a tracer

	Binary, Parent *Test
	Subtests       []*Test
}

// All returns the test and its subtests at any depth, each before its own.
func (t *Test) All() []*Test {
	all := []*Test{t}
	for _, sub := range t.Subtests {
		all = append(all, sub.All()...)
	}
	return all
}

// HasOwnFailure reports whether the test is known to have failed by itself, and not only through a subtest.
func (t *Test) HasOwnFailure() bool {
	for _, sub := range t.Subtests {
		if sub.Outcome == model.TestFailed {
			return !t.Failed.IsZero() && t.Failed.Before(sub.Began)
		}
	}
	return t.Outcome == model.TestFailed || !t.Failed.IsZero()
}

// MostCopies is how many failed tests get a copy of a trace that they share.
const MostCopies = 20

// NeedsSharedTrace reports whether the test has failed without nodes of its own, so that it is judged by those that it shares.
func (t *Test) NeedsSharedTrace() bool {
	return t.HasOwnFailure() && !t.Ended.IsZero() && t.Trace() == ""
}

// TeardownStart returns when the test and its subtests had all left their bodies, or zero if one never did. Parallel subtests outlast
// their parent.
func (t *Test) TeardownStart() (last time.Time) {
	for _, one := range t.All() {
		at := cmp.Or(one.Teardown, one.Ended)
		if at.IsZero() {
			return at
		}
		if at.After(last) {
			last = at
		}
	}
	return last
}

// Trace returns the path of the finished trace, or "" if there is none.
func (t *Test) Trace() string {
	path := filepath.Join(t.Dir, TraceFile)
	if _, err := os.Stat(path); err != nil || t.Dir == "" {
		return ""
	}
	return path
}
