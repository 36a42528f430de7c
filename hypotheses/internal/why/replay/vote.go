package replay

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
)

// A vote is a node's vote in one term.
type vote struct {
	candidate   *node
	at          line
	start       int        // the run of the process that cast it
	isDelivered bool       // another node relies on it
	isOwnShown  bool       // a line shows the node itself in votedFor
	isRequested bool       // the node has sent RequestVote
	isRestored  bool       // only a boot line shows it
	clearedBy   rules.Part // the handler that reset votedFor within the term
	clearedAt   line
}

// voteIn returns the vote that binds n in a term. One that no peer received may be lost in a crash.
func (n *node) voteIn(t term) *vote {
	v := n.votes.at(uint64(t))
	if v.start != n.starts && !v.isDelivered {
		*v = vote{start: n.starts}
	}
	return v
}

// respondToVote is the RequestVote handler of figure 2. A vote belongs to the term of the request.
func (r *replay) respondToVote(n, candidate *node, m *message) {
	q := r.respond(n, candidate, m)
	// A grant whose request is unknown proves nothing against the voter. It still counts, or its candidate would seem to lead
	// without a majority.
	if q == nil || q.isGuessed {
		if !m.isRejection {
			r.creditVote(n, candidate, candidate.term)
			r.resetTimer(n, nil)
		}
		return
	}

	isStale := q.prev.isBehind(n.log.tip())
	if flaw := q.sent.flaw; flaw != nil && isStale == m.isRejection && isStale != q.source().tip().isBehind(n.log.tip()) {
		flaw.misledPeer = true
	}
	if m.isRejection {
		r.checkRefusal(n, q)
		return
	}
	if n.follows(candidate, q.term) { // many programs put the elected leader into votedFor, and a late vote for it decides nothing
		return
	}

	r.checkOneVote(n, q)
	r.checkUpToDate(n, q)
	if v := n.voteIn(q.term); v.candidate != candidate {
		*v = vote{candidate: candidate, at: r.line, start: n.starts}
	}

	r.creditVote(n, candidate, q.term)
	r.checkVoteSaved(n, rules.VotePart)
	r.resetTimer(n, q)
}

// follows reports whether n has already had a request from the leader of the term t.
func (n *node) follows(leader *node, t term) bool {
	return n.lastLeader == candidacy{t, leader}
}

func (r *replay) checkOneVote(n *node, q *request) {
	v := n.voteIn(q.term)
	if v.candidate == nil || v.candidate == q.from {
		return
	}
	isOwn := v.candidate == n
	// The model assumes that a candidate votes for itself. That is proof only if a line shows the vote and the campaign began.
	wasCast := !isOwn || v.isOwnShown && v.isRequested
	r.deviate(n, rules.DoubleVote, deviation{also: cmp.Or(v.clearedBy, partIf(isOwn, rules.CampaignPart)), request: q, rival: v.candidate,
		because: v.at, site: v.clearedAt, elects: candidacy{q.term, q.from}, cause: n.forgot(q.term),
		violation: proven.onlyIf(wasCast && !v.isRestored)})
}

func (r *replay) checkUpToDate(n *node, q *request) {
	isRepeat := n.voteIn(q.term).candidate == q.from // its log may have grown since the first grant
	// The handler ran at some moment between receipt and response, so any log of that period justifies the vote.
	if isRepeat || slices.ContainsFunc(q.logs, func(l termLog) bool { return !q.prev.isBehind(l.tip()) }) {
		return
	}
	r.deviate(n, rules.StaleLogVote, deviation{request: q, got: q.prev, want: n.log.tip(), because: n.logAt, elects: candidacy{q.term, q.from},
		seemsHarmless: q.sent.flaw != nil && !q.source().tip().isBehind(n.log.tip()),
		violation:     provenIfComplete.onlyIf(r.unappended(n) == nil && n.unexplainedTip == nil)})
}

// checkRefusal reports a refused vote for which the paper gives no reason.
func (r *replay) checkRefusal(n *node, q *request) {
	voted := n.voteIn(q.term).candidate
	// A concurrent handler may have given the vote away, or raised the term, and not have responded yet.
	mayHaveVoted := voted != nil && voted != q.from || slices.ContainsFunc(n.inbox, func(o *request) bool { return o.term >= q.term })

	// A candidate whose log is behind must be refused (section 5.4.1). Without both last terms, that cannot be excluded.
	mayBeStale := n.inheritedLast == mostIndex || slices.ContainsFunc(q.logs, func(l termLog) bool {
		return max(l.tip().term, q.prev.term) == unknownTerm || q.prev.isBehind(l.tip())
	})

	// A node may refuse a candidate outside its configuration, such as a removed server (section 6).
	isStranger := n.config != nil && !r.isVoter(n, q.from)

	// No message brought this term, so the node has timed out and keeps its vote for itself.
	isAboutToCampaign := n.termRaised.term == q.term && n.termRaised.handler == ""

	// The candidate has repeated its request, and the vote that it got for the first one still counts.
	if r.election(q.term).granted[q.from].has(n) {
		return
	}

	// Once the term has a leader, a refusal decides nothing, and many programs put that leader into votedFor.
	if mayHaveVoted || mayBeStale || isStranger || isAboutToCampaign || r.election(q.term).winner != nil {
		return
	}

	keptOldVote := n.shownState.term == q.term && n.shownState.vote != 0 && n.shownState.vote != q.from.id
	r.deviate(n, rules.VoteRefused, deviation{also: partIf(keptOldVote, rules.StepDownPart), request: q, because: n.logAt})
}
