package replay

import (
	"cmp"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// An application is one node applying one index.
type application struct {
	node  *node
	index index
	time  time.Duration
}

// awaitApply is the first rule for all servers: if commitIndex > lastApplied, apply the next entry.
func (r *replay) awaitApply(n *node) {
	// A restarted node may set commitIndex to its snapshot, whose entries it never applies.
	next := max(n.applied, n.restoredSnapshot) + 1
	mayBeSnapshot := n.mayHaveRestored() && n.confirmedCommit == 0
	if n.commit < next || mayBeSnapshot {
		return
	}

	// A leader's own empty entry need not reach the state machine.
	hasNoCommand := r.shows(model.Proposed) && r.findCommand(n, span{next, n.commit}) == 0
	if hasNoCommand && n.log.at(n.commit-1).term != n.log.at(n.commit).term {
		return
	}

	if d := r.owe(n, rules.NoApply, nil, r.patience()); d != nil {
		// The part that should have woken the apply loop.
		d.also = cmp.Or(partIf(len(n.snapshots) > 0, rules.SnapshotPart), partIf(n.leads != nil, rules.CommitPart), rules.AppendPart)
		d.want = entry{index: next}
		d.because = n.commitAt
	}
}

// mayHaveRestored reports whether n has applied nothing yet, and may have started from a snapshot.
func (n *node) mayHaveRestored() bool {
	return n.applied == 0 && (n.starts != 1 || n.inheritedLast > 0)
}

// findCommand returns the first index in s that holds a client's command, or 0.
func (r *replay) findCommand(n *node, s span) index {
	for i := s.first; i <= min(s.last, s.first+mostAhead); i++ {
		if t := r.entries.at(uint64(i)).proposedIn; t != 0 && mayEqual(t, n.log.at(i).term) {
			return i
		}
	}
	return 0
}

func (r *replay) apply(n *node, e *model.Event) {
	i := max(e.Index, e.Snapshot)
	isSnapshot := e.Has(model.HasSnapshot) || e.Kind == model.SnapshotInstalled

	// A program may trace a snapshot like an entry, and may deliver one that ends at the index it has already applied.
	mayBeSnapshot := isSnapshot || e.Trace.Hash == 0 && n.wasOffered(i)
	if i > n.commit {
		r.checkCommitted(n, i)
	}

	switch {
	case isSnapshot && r.isUnknownSnapshot(n, i):
		r.deviate(n, rules.WrongSnapshot, deviation{also: rules.ApplyPart, got: entry{index: i}, want: entry{index: n.newestSnapshot()},
			damage: span{i, i}})
	case i < n.applied || i == n.applied && !mayBeSnapshot:
		r.applyBackwards(n, i, mayBeSnapshot)
	case !mayBeSnapshot:
		r.checkNoGap(n, e)
	}

	if !isSnapshot && e.Trace.Hash != 0 {
		r.checkSameCommand(n, e)
	}
	if i > n.highestApplied {
		n.highestApplied = i
		r.progressedAt = r.now
	}

	r.appliesSingly = r.appliesSingly || i == n.applied+1 && i < n.commit
	n.applied = i
	n.appliedAt = r.line
	n.handler = cmp.Or(partIf(mayBeSnapshot, rules.SnapshotPart), rules.ApplyPart)
	r.lastApply = application{n, i, r.now}
	if d := n.owed(rules.NoInstall, nil); d != nil && d.want.index <= i {
		r.settle(n, rules.NoInstall, nil)
	}

	r.settle(n, rules.NoApply, nil)
	r.awaitApply(n)
}

// isUnknownSnapshot allows a restarted node to apply its own snapshot, which no leader has offered.
func (r *replay) isUnknownSnapshot(n *node, i index) bool {
	return len(n.snapshots) > 0 && !n.wasOffered(i) && !n.mayHaveRestored()
}

// checkCommitted judges an apply beyond the node's traced commit index. A commit may be traced late or not at all.
func (r *replay) checkCommitted(n *node, i index) {
	_, hi := n.lanes[0].Bounds()
	// A hand-placed call may trace the commit at the end of a handler, which a process that dies does not reach.
	diesAsLeader := n.leads != nil && n.pos+1 == hi
	mayBeUntraced := !r.shows(model.EntryCommitted) || len(n.inbox) > 0 || diesAsLeader
	isJustified := i <= max(r.highestCommit(), n.confirmedCommit, n.inheritedLast)
	isTracedLate := func(e model.Event) bool { return e.Index >= i }
	if isJustified || mayBeUntraced && !r.tracesMemory() || n.logsSoon(model.EntryCommitted, isTracedLate) {
		r.setCommit(n, entry{i, unknownTerm})
		return
	}

	r.deviate(n, rules.ApplyUncommitted, deviation{also: rules.CommitPart, got: entry{index: i}, want: entry{index: n.commit},
		because: n.commitAt, damage: span{i, i}})
}

func (r *replay) applyBackwards(n *node, i index, mayBeSnapshot bool) {
	d := deviation{also: partIf(len(n.snapshots) > 0, rules.SnapshotPart), got: entry{index: i}, want: entry{index: n.applied},
		because: n.appliedAt, damage: span{i, i}}
	switch gap := n.gap; {
	case mayBeSnapshot || n.head.Trace.Hash == 0 && n.newestSnapshot() > n.highestApplied:
		d.also = rules.ApplyPart
		r.deviate(n, rules.SnapshotBackwards, d)
	case gap != nil && gap.damage.first == i: // hand-placed trace calls in two goroutines may be reordered
		d.violation = provenIfComplete.onlyIf(r.tracesMemory() || r.now-gap.time > slack)
		r.deviate(n, rules.ApplyOutOfOrder, d)
	default:
		n.gap = nil
		r.deviate(n, rules.ApplyAgain, d)
	}
}

func (r *replay) checkNoGap(n *node, e *model.Event) {
	skipped := r.findCommand(n, span{max(n.applied, n.restoredSnapshot) + 1, e.Index - 1})
	// Entries without a command need not be applied, and a snapshot stands for all entries up to its index.
	followsUntracedSnapshot := n.wasOffered(e.Index-1) && !r.tracesMemory()
	if skipped == 0 || n.mayHaveRestored() || followsUntracedSnapshot {
		return
	}

	// Without hashes, one line may stand for several entries.
	isSingle := e.Trace.Hash != 0
	mayBeBatch := e.Count > 1 || !r.appliesSingly && e.Index == n.commit
	if mayBeBatch && !isSingle {
		return
	}

	// Only a tracer that declares its coverage and numbers its lines shows that none is missing.
	// Some commands may be skipped by all nodes on purpose.
	isComplete := r.tracer.Covers != nil && e.Trace.Seq != 0 && skipped > n.newestSnapshot()
	isSwapped := !r.tracesMemory() && n.logsSoon(model.Applied, func(o model.Event) bool { return o.Index == skipped })
	isAppliedElsewhere := r.entries.at(uint64(skipped)).hash != 0 && skipped > n.highestApplied
	n.gap = r.deviate(n, rules.ApplyGap, deviation{also: partIf(len(n.snapshots) > 0, rules.SnapshotPart), got: entry{index: e.Index},
		want: entry{index: skipped}, because: n.appliedAt, damage: span{skipped, e.Index},
		violation: provenIfComplete.onlyIf(isComplete && isAppliedElsewhere && !isSwapped)})
}

// checkSameCommand is State Machine Safety: no two nodes apply different commands at one index.
func (r *replay) checkSameCommand(n *node, e *model.Event) {
	switch facts := r.entries.at(uint64(e.Index)); facts.hash {
	case 0:
		facts.hash, facts.appliedAt = e.Trace.Hash, r.line
	case e.Trace.Hash:
	default:
		d := deviation{also: rules.AppendPart, got: entry{index: e.Index}, rival: r.node(facts.appliedAt.Lane.Node),
			because: facts.appliedAt, violation: proven}
		if n.replaced.contains(e.Index) { // lines show only the end of a log, so it may have kept the old entry
			d.part = rules.AppendPart
			d.also = rules.ApplyPart
			d.site = n.replacedAt
		}
		r.deviate(n, rules.CommandsDiffer, d)
	}
}
