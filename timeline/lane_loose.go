package timeline

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// An author logs a role or a client's result near its step, and not atomically with it. This file says what such lines prove.

// HasLooseLines reports whether the lane's lines say that an author has placed them.
func (l *Lane) HasLooseLines() bool {
	for _, k := range [...]model.Kind{model.Booted, model.RoleChanged, model.Applied, model.Replied} {
		if first, ok := l.First(k, l.lo, l.hi); ok && first.Event().Set.Has(model.InferredOrder) {
			return true
		}
	}
	return false
}

// visitLooseRole notes a change of role whose term may be the previous or the next one. A leader that steps down may log:
//
//	role changed role=leader term=3      it has only adopted the term so far
//	role changed role=follower term=3
func (w *walker) visitLooseRole(i int, r *record) {
	role, term, was := r.role(), w.role.Term, w.role
	if r.has(model.HasTerm) {
		term = model.Term(r.a)
	}
	term = w.termOfRole(i, r, term)

	hasCampaignedBefore := was.Role == model.Candidate && w.voteTerm == was.Term && was.Term > 0
	switch {
	case role == model.Leader && term > was.Term && (was.Role == model.Leader || hasCampaignedBefore):
		w.noteTerm(i, term)
	case role == model.Leader && term < was.Term && was.Role == model.Candidate:
		w.setRole(i, role, was.Term, w.l.Node)
	case term < was.Term: // the messages have moved on
	case role == model.Leader:
		w.setRole(i, role, term, w.l.Node)
	case role == model.Follower && term == was.Term && was.Lead != w.l.Node:
		w.setRole(i, role, term, was.Lead)
	default:
		w.setRole(i, role, term, 0)
	}
}

// termOfRole returns the term of the role at position i. If its line has none, the last known one may be outdated: a candidate or a
// leader states the present term in the request that it sends next.
func (w *walker) termOfRole(i int, r *record, known model.Term) model.Term {
	if r.has(model.HasTerm) || r.role() != model.Candidate && r.role() != model.Leader {
		return known
	}

	for k := i + 1; k < min(i+blockRows, w.l.hi) && w.l.rec(k).kind != model.RoleChanged; k++ {
		next := w.l.rec(k)
		isRequest := isAppendOrHeartbeat(next.mtype) || next.mtype == model.MsgVote && r.role() == model.Candidate
		if next.shows(model.Sent, model.HasTerm) && isRequest {
			return max(known, next.term())
		}
	}
	return known
}

// IsOnlyClaimed reports whether nothing but a loosely placed line, or one without a term, shows that the node leads the term.
func (ten *Tenure) IsOnlyClaimed() bool {
	l := ten.Lane
	claim := l.rec(ten.Begin)
	lacksTerm := claim.kind == model.RoleChanged && !claim.has(model.HasTerm)
	if claim.isWide() || !claim.isLoose() && !lacksTerm {
		return false
	}

	for _, i := range l.positionsOf(model.Sent, ten.Begin, ten.End) {
		r := l.rec(int(i))
		if !r.isWide() && (r.mtype == model.MsgApp || r.mtype == model.MsgHeartbeat) && r.hasTerm(ten.Term) {
			return false
		}
	}
	return true
}

// longestRefusal is how long a node may take to refuse a write. A later error ends a wait, and clients wait a second or more.
const longestRefusal = 500 * time.Millisecond

// isRefusal reports whether the reply at position i ends a proposal that never became an entry, with a redirect or an error of the
// application. oldest is the position of the oldest proposal that still waits.
func (l *Lane) isRefusal(i, oldest int) bool {
	r := l.rec(i)
	switch {
	case r.has(model.HasIndex):
		return false
	case !r.isLoose():
		return true
	}

	// Some programs report a success before the commit. Others do so at once only for a retry of a write that has committed.
	return l.elapsed(oldest, i+1) < longestRefusal && (r.has(model.HasText) || l.AnswersAfterCommit())
}

// FollowsOwnCommit reports whether the entry of a client's result has committed on its node. If the line has no index, any entry must
// have committed since the node's last proposal.
func (p Proof) FollowsOwnCommit() bool {
	l := p.Lane
	reached := func(i int) model.Index {
		commit, _ := l.CommitAt(i)
		applied, _ := l.AppliedAt(i)
		return max(commit, applied)
	}

	if index, ok := l.indexOf(int32(p.I)); ok {
		return index <= reached(p.I)
	}
	proposal, ok := l.Last(model.Proposing, p.I)
	return ok && reached(p.I) > reached(proposal.I)
}

// AnswersAfterCommit reports whether most of the node's first successes follow their commit, so that none is a mere hand-over.
func (l *Lane) AnswersAfterCommit() bool {
	const sample = 5 // another write may arrive or commit in between, and mislead once or twice

	return remember(&l.memo, memoKey{topic: topicAnswersAfterCommit}, len(l.byKind[model.Replied]), func() bool {
		successes, later := 0, 0
		for _, i := range l.byKind[model.Replied] {
			if successes < sample && !l.rec(int(i)).has(model.HasText) {
				successes++
				if l.Proof(int(i)).FollowsOwnCommit() {
					later++
				}
			}
		}
		return 2*later > successes
	})
}

// repliesAfterCommits reports whether the lane has replies to clients that each prove a commit.
func (l *Lane) repliesAfterCommits() bool {
	replies := l.byKind[model.Replied]
	return len(replies) > 0 && !l.rec(int(replies[0])).isLoose()
}

// Unanswered returns the first proposal after the lane's last commit, the number of such proposals, and whether they are overdue. If only
// the leader logs commits, a follower shows them by the entries that it applies or, failing that, by the commit index that it receives.
func (t *Timeline) Unanswered(l *Lane, p Patience) (Proof, int, bool) {
	from := l.lastCommitAt()
	if l.Count(model.Proposing, from, l.hi) > 0 && l.Count(model.ProposalTimedOut, from, l.hi) == 0 {
		logsApplies := slices.ContainsFunc(t.Lanes, func(o *Lane) bool { return o.kinds[model.Applied] > 0 })
		from = l.findLastLearntCommit(from, !logsApplies)
	}
	return l.unansweredAfter(from, p)
}

func (l *Lane) findLastLearntCommit(from int, countsReceipts bool) int {
	last := from
	told, _ := l.CommitAt(l.hi)
	applied := told
	for i := from + 1; i < l.hi; i++ {
		r := l.rec(i)
		switch {
		case r.shows(model.Applied, model.HasIndex) && r.isLoose() && model.Index(r.a) > applied:
			last, applied = i, model.Index(r.a)
		case countsReceipts && r.shows(model.Received, model.HasCommit) && !r.isExtended() && model.Index(r.c) > told:
			last, told = i, model.Index(r.c)
		}
	}
	return last
}

// isZeroHeartbeat reports whether a record is a heartbeat without a position, as those of hashicorp/raft are.
func (r *record) isZeroHeartbeat() bool {
	return r.kind == model.Sent && r.c == 0 && r.index() == 0 && r.isEmptyAppend()
}

// mayHideCommit reports whether the entry above commit may have committed in [from, to) without a line of its own: it was sent, and
// no voter rejected it.
func (l *Lane) mayHideCommit(from, to int, commit model.Index) bool {
	if commit == 0 || l.printsCommit() {
		return false
	}

	isSent := false
	for i := from; i < to; i++ {
		r := l.rec(i)
		if r.shows(model.Received, model.HasReject) && r.isReject() {
			return false
		}
		isSent = isSent || r.shows(model.Sent, model.HasType) && r.mtype == model.MsgApp && reachesAbove(r, commit)
	}
	return isSent
}

// WouldShowCommit reports whether the leader's lane would show that the entry which it got at position since has committed. If only
// appends carry the commit index, one must follow the responses.
func (l *Lane) WouldShowCommit(since int) bool {
	if l.printsCommit() || l.Tracer() != "" {
		return true
	}

	heard := since
	for c, positions := range l.receives.all() {
		if later := positionsIn(positions, since, l.hi); c.Type == model.MsgAppResp && len(later) > 0 {
			heard = max(heard, int(later[0]))
		}
	}

	return heard == since || slices.ContainsFunc(l.positionsOf(model.Sent, heard, l.hi), func(i int32) bool {
		r := l.rec(int(i))
		return r.shows(model.Sent, model.HasCommit) && r.c > 0
	})
}
