package contract

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// changeState follows the committed membership changes of a node.
type changeState struct {
	hasChanges       bool
	unappliedChanges int    // changes that were committed in this run, and not passed to ApplyConfChange
	lastChange       *batch // that committed one
	changeIndex      index
	changeType       model.EntryType

	replayed      *batch // the last with a change from before the restart
	replayedIndex index
	hasFounders   bool // it was given the changes of its own bootstrap

	latestType   model.EntryType // of the last change of any of those kinds
	appliedTypes []model.EntryType

	proposedChange *call // the last one, if it added an entry to this leader's log
	emptiedBy      *call // the Ready that has an empty entry in its place, unless a later change was appended
}

// noteChangeEntry takes a committed entry that changes the membership.
func (n *node) noteChangeEntry(b *batch, e calltrace.Entry) {
	n.confIndex, n.latestType = e.Index, e.Type

	// A program may skip the changes that it had applied before a restart, and those that the library applied itself.
	switch {
	case !n.hasStarted():
	case n.hasBootstrapped(e.Index):
		n.hasFounders = true
	case e.Index <= n.Creation.State.Commit:
		n.replayed, n.replayedIndex = b, e.Index
	default:
		n.hasChanges = true
		n.unappliedChanges++
		n.lastChange = b
		n.changeIndex = e.Index
		n.changeType = e.Type
	}
}

// noteChangeApplied takes a call of ApplyConfChange.
func (n *node) noteChangeApplied() {
	n.unappliedChanges = max(n.unappliedChanges-1, 0)
	if !slices.Contains(n.appliedTypes, n.latestType) {
		n.appliedTypes = append(n.appliedTypes, n.latestType)
	}
}

// checkChangesApplied takes the last instance of a node, and the others that have applied as much but have other members.
func (n *node) checkChangesApplied(others []*node) {
	n.checkReplayedChanges()

	// A restart does not make up for a skipped change, unless it changes the membership.
	skipper := n
	for skipper.unappliedChanges == 0 {
		old := n.cluster.nodeOf[skipper.Previous]
		if !old.hasStarted() || !old.conf.Equal(n.conf) || skipper.hasCalled(calltrace.ApplyConfChange) {
			return
		}
		skipper = old
	}

	b := skipper.lastChange
	if !skipper.hasMovedPast(b, skipper.changeIndex) {
		return
	}
	if l, isWrong := skipper.weighSkippedChange(others); isWrong {
		count := skipper.unappliedChanges
		changes := say.Clause(say.Phrase(phrase.Plural(count, "{} committed change", "{} committed changes")), say.Count(count))
		o := skipper.omit(confNotApplied, l, skipper.locate(b, calltrace.CommittedEntries),
			values{"changes": changes, "index": say.Recorded(b.call, skipper.changeIndex)}, skipper.lacks(b.call, skipper.lastCall.Time))
		o.touchEntry(skipper.changeIndex)
	}
}

// hasMovedPast reports whether the program is done with entry i of b. Another thread may apply it a little later.
func (n *node) hasMovedPast(b *batch, i index) bool {
	return n.state.Applied >= i && (n.readys > b.readys+2 || n.livedAfter(b.call) > longSilence)
}

// weighSkippedChange tells a change that n forgot from one that it rejected, which is legal if every node does so.
func (n *node) weighSkippedChange(others []*node) (l level, isWrong bool) {
	g := n.cluster
	isSettled := n.timeoutsSince(n.lastChange.moment) > 0 || n.livedAfter(n.lastChange.call) > longSilence

	if slices.ContainsFunc(others, func(p *node) bool { return p.hasChanges && p.unappliedChanges == 0 }) {
		return faultIf(isSettled, hint), true
	}

	// No program rejects its own founders, or a member that it has started and that waits to be added.
	handlesType := slices.ContainsFunc(g.nodes, func(p *node) bool { return slices.Contains(p.appliedTypes, n.changeType) })
	skipsFounders := slices.ContainsFunc(g.nodes, func(p *node) bool { return p.hasFounders && p.appliedTypes == nil })
	if n.hasWaitingJoiner() {
		return faultIf(!handlesType && isSettled, hint), true
	}
	return faultIf(isSettled, hint), skipsFounders && !handlesType
}

// hasWaitingJoiner reports whether a node that is no member ran beside n without ever getting an entry from a leader.
func (n *node) hasWaitingJoiner() bool {
	isWaiting := func(o *calltrace.Instance) bool {
		isEmpty := len(o.Conf.Voters) == 0 || len(o.Cluster.Instances) == 1 && slices.Contains(o.Conf.Members(), n.ID)
		return isEmpty && o.End >= n.lastChange.Time && o.Overlaps(n.Instance) && !slices.Contains(n.conf.Members(), o.ID)
	}
	return slices.ContainsFunc(n.Cluster.Nearby(), func(c *calltrace.Cluster) bool { return slices.ContainsFunc(c.Instances, isWaiting) })
}

// checkReplayedChanges finds a node that needs the changes in its log to restore its members, and skips them.
func (n *node) checkReplayedChanges() {
	b := n.replayed
	old := n.cluster.nodeOf[n.Previous]
	if b == nil || !old.hasStarted() || n.hasCalled(calltrace.ApplyConfChange) || n.conf.Equal(old.conf) {
		return
	}

	// If it has not replayed them all, or the old instance had not applied them all, the members may rightly differ.
	hasReplayedAll := n.replayedIndex >= old.confIndex && n.hasMovedPast(b, n.replayedIndex)
	wasOldBehind := old.unappliedChanges > 0 && len(n.conf.Voters) > 0
	if !hasReplayedAll || wasOldBehind {
		return
	}

	// A forced recovery replaces the members on purpose, but never by none.
	level := faultIf(len(n.conf.Voters) == 0, hint)
	o := n.omit(confNotReplayed, level, n.locate(b, calltrace.CommittedEntries),
		values{"conf": n.sayOwnConf(), "index": say.Recorded(b.call, n.replayedIndex)}, n.lacks(b.call, n.lastCall.Time))
	o.because(n.Creation)
	o.touchEntry(n.replayedIndex)
}

// noteChangeProposed takes a call of ProposeConfChange. The index of a forwarded one is unknown.
func (n *node) noteChangeProposed(c *call) {
	n.proposedChange = nil
	n.emptiedBy = nil
	if n.state.Role == model.Leader && c.State != nil && c.State.Last == n.state.Last+1 {
		n.proposedChange = c
	}
}

// noteChangeAppended takes a Ready. While a change is pending, the library empties the next one and returns no error.
func (n *node) noteChangeAppended(c *call) {
	if n.proposedChange == nil {
		return
	}

	for _, e := range c.Entries {
		if e.Type != model.EntryNormal {
			n.emptiedBy = nil
		} else if s := n.proposedChange.State; e.Index == s.Last && e.Term == s.Term && e.Data == 0 {
			n.emptiedBy = c
		}
	}
}

// checkIgnoredChange reports an emptied change that was never retried.
func (n *node) checkIgnoredChange() {
	if n.emptiedBy == nil {
		return
	}

	// Proposing it was legal, and writes go on. It can only be why a run fails if the program had the time to wait for it.
	r := confIgnored
	if n.livedAfter(n.emptiedBy) > longSilence {
		r = r.stalling()
	}
	n.deviate(r, hint, n.proposedChange, values{"index": say.Recorded(n.emptiedBy, n.proposedChange.State.Last)})
}
