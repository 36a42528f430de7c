package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// explainUnapplied explains why nodes do not apply the entries that they have committed.
func explainUnapplied(x symptom) explanation {
	var found []cause
	for _, a := range x.unapplied {
		found = append(found, x.in.applyStallCause(a))
	}
	return explanation{causes: mergeCauses(x.in, found)}
}

func (in *input) applyStallCause(a applyStall) cause {
	n := a.lane.Node
	lines := slices.Concat(
		in.quote(a.repeated, "the same entries again"),
		in.quote(a.CommitBy, "commit index reaches {}", sayIndex(a.CommitBy, a.Commit)),
		in.quote(a.AppliedBy, "applied index is {}", sayIndex(a.AppliedBy, a.Applied)),
		in.quote(a.Hang.Last, "the last line from its Raft loop"),
	)
	if a.Failed.OK() {
		lines = append(lines, in.cite(a.Failed, a.Failed.Event().Text)...)
	}
	lines = append(lines, in.quote(a.Unstored, "storage of node {}", say.ID(in, n))...)

	c := cause{causes.StateMachineBlocked, []model.NodeID{n}, a.describe(in), check.AddQuotes(nil, lines...)}
	switch v := in.findUnstored(a.lane); {
	case a.repeated.OK():
		c.name = causes.ReadyNotDrained
	case v != nil && a.Open:
		c = cause{v.Name, []model.NodeID{v.At.Lane.Node}, v.Summary, v.Evidence}
	case a.Unstored.OK():
		c.name = causes.SlowDisk
		c.summary = say.Format("entry {} is committed, but node {} applies it late because its storage is slow to persist it",
			sayIndex(a.CommitBy, a.Commit), say.ID(in, n))
	case a.Moving:
		c.name = causes.SlowApply
	}
	return c
}

// findUnstored returns the impossible state for which a node applies nothing, or nil. The followers' copies commit an entry, but
// raft-rs hands out only those that it counts as persisted. Neither the disk nor the state machine is then slow.
func (in *input) findUnstored(l *timeline.Lane) *violation {
	for _, v := range in.violations {
		if blockedPoints[v.Name] == catalogue.NoCommitAdvance && v.Term <= l.Term() {
			return v
		}
	}
	return nil
}

// explainWaiters explains clients that are never notified because their node receives the entry in one of many snapshots. Only an entry
// that is applied individually wakes its client.
func explainWaiters(x symptom) explanation {
	var found []cause
	for _, w := range x.waiters {
		l, i := w.Lane, w.Event().Index
		lo, hi := l.Bounds()
		installed := l.All(model.SnapshotInstalled, lo, hi)
		at := slices.IndexFunc(installed, func(p timeline.Proof) bool { return p.Event().Index >= i })
		if len(installed) <= x.in.patience.Rounds || at < 0 {
			continue
		}

		summary := say.Format("node {} received {} snapshots, one of which contained entry {}: the entry was never applied on its own, "+
			"so its client was not notified", say.ID(x.in, l.Node), say.Count(len(installed)), sayIndex(w, i))
		found = append(found, cause{causes.SnapshotLoop, []model.NodeID{l.Node}, summary,
			check.AddQuotes(x.in.quote(installed[0], "the first snapshot"), x.in.quote(installed[at], "the snapshot that covers the entry")...)})
	}
	return explanation{causes: mergeCauses(x.in, found)}
}
