package instrument

// A test may go on after its first failure, and its teardown may be slow. The trace has all of that for the safety checks, and a mark
// at which the search for a stall ends. Package calltrace has the same rules for the libraries.

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
	"github.com/raftdiag/raftdiag/model"
)

// quickTeardown is the longest shutdown that needs no mark, because nothing becomes overdue during it.
const quickTeardown = time.Second / 4

// writeTraces gives the trace to its owner, and to each failed subtest that has used the owner's nodes.
// recorded are the subtests with nodes of their own.
func (r *run) writeTraces(owner *goshim.Test, recorded []*goshim.Test) error {
	var tests []*goshim.Test
	for _, sub := range owner.All()[1:] {
		isUser := !r.records[0].isAfter(sub.Ended) && r.endsAfter(sub.Began) && !slices.Contains(recorded, sub)
		if isUser && sub.NeedsSharedTrace() {
			tests = append(tests, sub)
		}
	}
	if len(tests) > goshim.MostCopies {
		r.warn("some failed subtests were not diagnosed", fmt.Sprintf("more than %d share a cluster", goshim.MostCopies))
		tests = tests[:goshim.MostCopies]
	}

	// Otherwise the owner would only report the failures of its subtests again.
	if len(tests) == 0 || owner.HasOwnFailure() || owner.Ended.IsZero() {
		tests = append(tests, owner)
	}

	for _, test := range tests {
		if err := r.writeTrace(filepath.Join(test.Dir, goshim.TraceFile), r.placeMarks(test, test != owner)); err != nil {
			return err
		}
	}
	return nil
}

// placeMarks returns the marks of the running nodes in each group that needs them, by the record that they follow.
func (r *run) placeMarks(test *goshim.Test, isShared bool) map[*record][]event {
	marks := map[*record][]event{}
	if test.Outcome != model.TestFailed {
		return marks
	}

	goesOn := isShared || len(test.Failure.ErrorSites) > 0
	for _, g := range r.groups {
		at := g.findCutoff(test)
		last := g.findLastBefore(at)
		if last < 0 || !goesOn && !g.endsAfter(at.Add(quickTeardown)) {
			continue
		}

		for _, n := range g.listRunning(last) {
			e := g.records[last]
			marks[e] = append(marks[e], event{node: n, kind: "injected", fields: `,"text":"judged"`, time: at.UnixNano()})
		}
	}
	return marks
}

// findCutoff returns the time at which a group is judged, or zero for its end.
func (r *run) findCutoff(test *goshim.Test) time.Time {
	failed, teardown := r.records[0].failureOf(test), test.TeardownStart()
	switch {
	case failed.IsZero() && test.Ended.IsZero(): // the teardown may be what hangs
		return time.Time{}
	case r.records[0].isAfter(failed):
		return teardown
	case !failed.IsZero() && (teardown.IsZero() || !failed.After(teardown)):
		return failed
	}

	// A deferred call or a cleanup has failed the test. It may have waited for the cluster, or have looked for leaks after stopping it.
	for _, e := range r.records {
		if e.node != nil && e == e.node.stop && e.isAfter(teardown) && !e.isAfter(failed) {
			return time.Unix(0, e.time-1)
		}
	}
	return failed
}

// failureOf returns the first failure of a test on the clock of e, or zero.
func (e *record) failureOf(test *goshim.Test) time.Time {
	if e.isSimulated() {
		return cmp.Or(test.FailedInBubble, test.Failed)
	}
	return test.Failed
}

// findLastBefore returns the position of the last record up to a time, or -1 unless the records go on after it, on the same clock.
func (r *run) findLastBefore(at time.Time) int {
	if r.endsAfter(at) && host.IsSimulated(at) == r.records[0].isSimulated() {
		for i, e := range slices.Backward(r.records) {
			if !e.isAfter(at) {
				return i
			}
		}
	}
	return -1
}

func (r *run) endsAfter(at time.Time) bool { return r.records[len(r.records)-1].isAfter(at) }

func (e *record) isSimulated() bool { return host.IsSimulated(time.Unix(0, e.time)) }

// listRunning returns the nodes that have started and not stopped by the record at a position.
func (r *run) listRunning(position int) []*incarnation {
	isRunning := map[*incarnation]bool{}
	for _, e := range r.records[:position+1] {
		for _, v := range e.events {
			if v.kind == "boot" || v.kind == "stop" {
				isRunning[v.node] = v.kind == "boot"
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(r.nodes), func(n *incarnation) bool { return !isRunning[n] })
}
