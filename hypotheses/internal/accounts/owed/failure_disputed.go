package owed

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A test's check sees only what reaches the service, and may be wrong about the reason:
//
//	received message node=3 type=InstallSnapshot last_included_index=9
//	applied          node=3 index=10
//	apply error: server 3 apply out of order, expected index 2, got 10

// Disputes reports whether the statements contradict the line of a test that reports a violation. f may be nil.
func (f *failedTest) Disputes(report timeline.Proof) bool {
	return f != nil && report.OK() && f.disputed == report
}

// findDispute sets f.disputed, and returns what the statements show instead, or nil. An "applied" line may mean only a
// hand-over, so a run of them in order does not refute the test. A snapshot or a stopped instance must account for the gap
// that it has seen.
func (f *failedTest) findDispute(log *recent.Log) *overdue {
	for _, lane := range f.t.Lanes {
		lo, hi := lane.Bounds()
		for _, report := range lane.All(model.RuleBroken, lo, hi) {
			e := report.Event()
			if e.Text != causes.AppliedOutOfOrder || !e.Has(model.HasIndex) || e.Has(model.InferredNode) {
				continue
			}

			own := log.Of(lane.Node).Where(func(l *recent.Line) bool { return l.Proof.I < report.I })
			if d := disputeOrder(f, own, int64(e.Index)); d != nil {
				f.disputed = report
				d.lines = append(d.lines, mark{report, "the test's check"})
				return d
			}
		}
	}
	return nil
}

// disputeOrder takes a node's lines before the report that it has applied an index out of order.
func disputeOrder(namer model.Namer, own recent.Lines, index int64) *overdue {
	applied := own.Of(model.Applied).Where(func(l *recent.Line) bool { return l.Index == index }).Last()
	if applied == nil {
		return nil
	}

	before := own.Before(applied)
	previous, snapshot := before.Of(model.Applied).Last(), before.Received(model.MsgSnap).Last()
	start := own.Of(model.Booted).Last()
	if previous != nil && previous.Index >= index {
		return nil
	}

	n, entry := applied.Node, say.Index(applied.Proof, index)
	switch {
	case previous != nil && previous.Index == index-1 && start != nil && timeOf(applied.Proof) < timeOf(start.Proof):
		return &overdue{owed: model.OwedMember, outcome: model.WriteNotShown,
			says: newClause("node {} applied entry {} in order, before its restart; the test has checked it after the restart",
				say.ID(namer, n), entry),
			step:  "check that the test ignores what a stopped instance has handed over, and that a node hands over nothing once it is stopped",
			lines: []mark{{applied.Proof, "its time precedes the start"}, {start.Proof, ""}}}
	case snapshot != nil && snapshot.Index == index-1:
		return &overdue{owed: model.OwedMember, nodes: []model.NodeID{n},
			says: newClause("node {} applied entry {} right after its snapshot at {}, but its service lacks that snapshot",
				say.ID(namer, n), entry, say.Index(snapshot.Proof, snapshot.Index)),
			step:  "check that a snapshot's data is saved with its index, is sent with that index, and is restored to the service at a restart",
			lines: []mark{{applied.Proof, "the entry after the snapshot"}, {snapshot.Proof, ""}}}
	}
	return nil
}
