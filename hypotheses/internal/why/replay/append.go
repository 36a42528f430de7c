package replay

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// respondToAppend is the end of the handlers for AppendEntries (figure 2) and InstallSnapshot (figure 13).
func (r *replay) respondToAppend(n, leader *node, m *message) {
	q := r.respond(n, leader, m)
	if q == nil {
		return
	}
	if l := q.sent.leader; l != nil && !q.isRefused {
		l.follower(n).store(q.end, r.line)
	}

	n.lastLeader = (candidacy{q.term, leader})
	if n.leads == nil {
		r.settle(n, rules.WinUnused, nil)
		r.resetTimer(n, q)
	}

	// The sender's wrong prevLogTerm did harm only if the true one would have had the opposite response.
	if flaw := q.sent.flaw; flaw != nil && q.isRefused == n.log.holds(q.source().at(q.prev.index)) {
		flaw.misledPeer = true
	}

	switch {
	case q.kind == model.MsgSnap:
		r.offerSnapshot(n, q)
	case q.isRefused:
		r.rejectAppend(n, q)
	default:
		r.acceptAppend(n, q)
	}

	switch {
	case n.unexplainedTip == nil && q.entries() > 0 && !q.isRefused:
		r.checkLogSaved(n, rules.AppendPart)
	case !slices.ContainsFunc(n.inbox, (*request).changesLog):
		// While another handler runs, the log may be between that handler's steps.
		r.checkResultingLog(n, n.handler, q)
	}
}

// offerSnapshot obliges n to install a snapshot. It may do so later, from its apply loop.
func (r *replay) offerSnapshot(n *node, q *request) {
	// A snapshot that the state machine has already passed may be ignored.
	n.confirmedCommit = max(n.confirmedCommit, q.end)
	if q.end <= max(n.applied, n.restoredSnapshot) || !r.shows(model.Applied) {
		return
	}
	if d := r.owe(n, rules.NoInstall, nil, r.patience()); d != nil {
		d.request = q
		d.want = entry{index: q.end}
		d.seemsHarmless = n.log.holds(q.source().at(q.end))
	}
}

func (r *replay) rejectAppend(n *node, q *request) {
	// A follower may reject an append below its snapshot. It may compact up to its commit index at any time, and after a restart
	// the trace need not show how far it had.
	hasUnknownSnapshot := n.starts > 1 && n.commit == 0
	mayBeCompacted := hasUnknownSnapshot || q.prev.index < max(n.commit, n.newestSnapshot(), n.restoredSnapshot)
	mayMismatch := q.prev.term == unknownTerm || slices.ContainsFunc(q.logs, func(l termLog) bool { return l.at(q.prev.index) != q.prev })
	if !mayBeCompacted && !mayMismatch {
		r.deviate(n, rules.MatchRejected, deviation{also: partIf(n.wasOffered(q.prev.index), rules.SnapshotPart), request: q, got: q.prev,
			because: n.logAt})
	}
}

func (r *replay) acceptAppend(n *node, q *request) {
	switch {
	case slices.ContainsFunc(q.logs, func(l termLog) bool { return l.holds(q.prev) }): // the handler may have run against any of these
	case q.prev.index <= n.newestSnapshot(): // it installed the snapshot without tracing that
		r.setLog(n, q.source().upTo(q.prev.index), nil)
	default:
		q.falseAccept = r.deviate(n, rules.MismatchAccepted, deviation{request: q, got: q.prev, want: n.log.tip(), because: n.logAt,
			damage: span{q.source().fork(n.log), q.end}, seemsHarmless: n.log.holds(q.source().at(q.prev.index))})
	}

	hasEntries := q.isStored || slices.ContainsFunc(q.logs, func(l termLog) bool { return l.hasAll(q) })
	if !hasEntries {
		// An assignment would have been traced.
		if r.tracesMemory() && r.covers(rules.CoversLog) && n.unexplainedTip == nil {
			n.unexplainedTip = new(n.log.tip())
			n.logAt = r.line
		}
		r.setLog(n, n.log.merged(q), nil)
	}

	// Only an accepted request shows that the log matches the leader's, and only up to its last entry (figure 2).
	n.confirmedCommit = max(n.confirmedCommit, q.confirms())
	r.checkCommitLearned(n, q)
}

// checkCommitLearned counts the accepted requests after which the commit index of n is still behind.
func (r *replay) checkCommitLearned(n *node, q *request) {
	// A follower cannot learn more than its leader had committed when it sent the request.
	want := q.confirms()
	if !q.hasCommit {
		want = min(want, q.sent.senderCommit)
	}

	tracesCommits := r.shows(model.EntryCommitted) || r.shows(model.Applied)
	if tracesCommits && max(n.commit, n.restoredSnapshot) < want {
		r.repeat(n, rules.CommitNotLearned, deviation{also: rules.ApplyPart, request: q, got: entry{index: n.commit}, want: entry{index: want}})
	} else {
		n.endStreak(rules.CommitNotLearned, nil)
	}
}

// confirms returns the highest commit index that a follower may take from q.
func (q *request) confirms() index {
	if q.kind == model.MsgApp && q.hasCommit {
		return min(q.commit, q.end)
	}
	return q.end
}

// observeLog handles a line that shows the new last entry of a log.
func (r *replay) observeLog(n *node, tip entry) {
	n.unexplainedTip, n.logAt = nil, r.line
	r.explainLog(n, tip)
	if n.log.endsAt(tip) {
		n.shownLog = n.log
	}
}

func (r *replay) explainLog(n *node, tip entry) {
	if n.log.endsAt(tip) || r.storePending(n, tip) {
		return
	}

	snapshot, isOffered := n.snapshotAt(tip.index)
	isFollowing := slices.ContainsFunc(n.inbox, func(q *request) bool { return q.changesLog() && q.term >= n.term })
	isOwnEntry := tip.index > n.log.last && mayEqual(tip.term, n.term) && !isFollowing

	// Saves may lag behind the log, so a save of a prefix is no truncation.
	savesMore := !r.tracesMemory() && tip.index > n.shownLog.last
	isLateSave := (savesMore || r.unappended(n) != nil) && n.log.holds(tip)
	switch {
	case isOffered && !n.log.holds(tip) && snapshot.holds(tip):
		r.setLog(n, snapshot, nil)
	// A leader may append before any line shows that it has won. Without a campaign, only a single entry is taken for its own.
	case isOwnEntry && (n.campaignsIn(n.term) || tip.index == n.log.last+1):
		r.setLog(n, n.log.extended(entry{tip.index, n.term}), nil)
	case slices.ContainsFunc(n.inbox, (*request).changesLog):
		n.unexplainedTip = new(tip) // a handler may change the log in steps, so only its result is judged
	case !isLateSave:
		n.unexplainedTip = new(tip)
		r.checkResultingLog(n, cmp.Or(partIf(n.logsSoon(model.Proposed, nil), rules.ProposePart), rules.SnapshotPart), nil)
	}
}

// storePending looks for the pending append that leaves the log at tip. That shows which of several handlers ran first.
func (r *replay) storePending(n *node, tip entry) bool {
	for _, q := range n.inbox {
		if q.entries() <= 0 || q.end != tip.index || !n.log.holds(q.prev) {
			continue
		}

		if log := n.log.merged(q); log.endsAt(tip) {
			q.isStored = true
			knownTerm := min(tip.term, log.tip().term) // the two are equal, or one is unknownTerm
			r.setLog(n, log.endingAt(entry{tip.index, knownTerm}), nil)
			return true
		}
	}
	return false
}

// checkResultingLog compares the log that a handler left with the prescribed one, and then believes the trace. q may be nil.
func (r *replay) checkResultingLog(n *node, part rules.Part, q *request) {
	tip := n.unexplainedTip
	n.unexplainedTip = nil
	if tip == nil || n.log.endsAt(*tip) {
		return
	}
	if i := slices.IndexFunc(n.inbox, (*request).changesLog); q == nil && i >= 0 {
		q = n.inbox[i]
	}

	log := r.likeliestLog(n, *tip)
	r.setLog(n, log, r.classifyLog(n, log, part, q))
	n.shownLog = log
}

// classifyLog returns the deviation that explains why n's log differs from the prescribed one, or nil if the difference is
// legal.
func (r *replay) classifyLog(n *node, log termLog, part rules.Part, q *request) *deviation {
	fork := n.log.fork(log)
	d := deviation{part: part, also: n.handler, at: n.logAt, request: q, got: log.tip(), want: n.log.tip(), damage: span{fork, n.log.last}}

	// A log that ends before the accepted entries has failed to append them, which is another mistake than a truncation.
	isAccepted := q != nil && !q.isRefused
	isPrefix := fork > log.last
	lacksSent := isAccepted && fork <= q.end
	if isPrefix && !lacksSent {
		if q != nil && !mayEqual(q.source().at(fork).term, n.log.at(fork).term) {
			return nil // conflicting entries may be deleted before their replacements arrive
		}
		n.truncation = r.deviate(n, rules.NeedlessTruncation, d)
		return n.truncation
	}

	d.damage.last = max(log.last, n.log.last) + 1
	if q != nil {
		d.damage.first = min(fork, q.prev.index+1)
		d.cause = q.sent.flaw
	}

	switch {
	case isAccepted && r.follows(encodedEntries) && q.isBeyondLeader(log.tip()): // the other rules need the number of entries
		d.want = q.sent.leader.log.tip()
		return r.deviate(n, rules.LogBeyondLeader, d)
	case isAccepted && q.wasAppendedAtEnd(log.tip()):
		d.want = n.log.merged(q).tip()
		return r.deviate(n, rules.EntriesDuplicated, d)
	case isAccepted && n.shownLog.endsAt(log.tip()):
		return r.deviate(n, rules.EntriesDropped, d)
	}
	return r.deviate(n, rules.WrongLog, d)
}

// isBeyondLeader reports whether tip has the term of q, at an index that the leader of that term has not reached.
func (q *request) isBeyondLeader(tip entry) bool {
	return q.sent.leader != nil && tip.term == q.term && tip.index > q.sent.leader.log.last
}

// wasAppendedAtEnd reports whether all entries of q were put after a log that already had the first of them.
func (q *request) wasAppendedAtEnd(tip entry) bool {
	return q.entries() > 0 && slices.ContainsFunc(q.logs, func(l termLog) bool {
		return l.holds(q.source().at(q.prev.index+1)) && tip.index == l.last+index(q.entries())
	})
}

// likeliestLog returns a log that ends at tip. By the Log Matching Property, it is a prefix of any log with that entry.
func (r *replay) likeliestLog(n *node, tip entry) termLog {
	if n.log.at(tip.index) != tip && tip.term != unknownTerm {
		if l := r.election(tip.term).winner; l != nil && l.log.at(tip.index) == tip {
			return l.log.upTo(tip.index)
		}
	}
	return n.log.endingAt(tip)
}

// setLog replaces the log of n. by is the deviation that does so, or nil.
func (r *replay) setLog(n *node, log termLog, by *deviation) {
	if !log.holds(n.log.tip()) {
		r.checkCommittedKept(n, log, by)
		n.replaced = span{n.log.fork(log), n.log.last}
		n.replacedAt = r.line
	}
	if cut := n.truncation; cut != nil && cut != by && log.holds(cut.want) {
		cut.wasUndone = true
	}

	n.log = log
	if n.leads != nil && log.last > n.leads.log.last && log.tip().term == n.term {
		n.leads.log = log
	}

	for _, q := range n.inbox {
		q.logs = appendRecent(q.logs, log, mostPending)
	}
}
