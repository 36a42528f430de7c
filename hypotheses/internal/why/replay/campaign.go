package replay

import (
	"cmp"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A candidacy is one node's run for one term.
type candidacy struct {
	term term
	node *node
}

// A campaign is a candidate's state.
type campaign struct {
	term     term
	at       line
	time     time.Duration
	log      termLog
	received nodeSet // the votes that have arrived
}

// An election records the campaigns and votes of one term.
type election struct {
	candidates  int
	first, last time.Duration     // when they started
	granted     map[*node]nodeSet // by candidate: the votes that may have been sent
	winner      *leadership
}

func (r *replay) election(t term) *election { return r.elections.at(uint64(t)) }

func (r *replay) creditVote(voter, candidate *node, t term) {
	e := r.election(t)
	if e.granted == nil {
		e.granted = map[*node]nodeSet{}
	}
	e.granted[candidate] = e.granted[candidate].with(voter)
}

func (n *node) campaignsIn(t term) bool { return n.campaign != nil && n.campaign.term == t }

// resetTimer restarts a node's election timer. q is the request that restarts it, or nil.
func (r *replay) resetTimer(n *node, q *request) {
	n.timerResetBy = q
	r.settle(n, rules.NoCampaign, nil)
	if n.leads == nil && r.isVoter(n, n) {
		// r.timeout is one sample of a randomised timeout, so a legal wait may be much longer.
		r.owe(n, rules.NoCampaign, nil, max(2*minPatience, 3*r.timeout)).also = partIf(n.campaign != nil, rules.CampaignPart)
	}
}

// startCampaign is the first rule for candidates: increment currentTerm, vote for self, reset the timer, send RequestVote.
func (r *replay) startCampaign(n *node, t term) {
	r.timeout = cmp.Or(r.timeout, max(r.now-n.bootedAt, 1))
	if !r.checkNewerTerm(n, t-1, slack) {
		r.checkTimeout(n)
	}
	if r.wereSplit(t) {
		r.deviate(n, rules.SplitVotes, deviation{also: rules.CampaignPart, count: r.rounds})
	}

	r.raiseTerm(n, t, rules.CampaignPart, r.line)
	n.campaign = &campaign{term: t, at: r.line, time: r.now, log: n.log, received: nodeSet(0).with(n)}
	*n.voteIn(t) = vote{candidate: n, at: r.line, start: n.starts}
	e := r.election(t)
	e.candidates++
	if e.candidates == 1 {
		e.first = r.now
	}

	e.last = r.now
	r.resetTimer(n, nil)

	// Without a configuration the requests show the voters. If there are none at all, they are owed to every node.
	asksNobody := n.config == nil && count(r.lanes, timeline.Out, model.MsgVote) == 0
	for _, peer := range r.nodes {
		if peer != n && (asksNobody || r.isVoter(n, peer)) {
			// Requests go out in parallel (section 5.2). One that takes a whole election timeout may come too late to count.
			r.owe(n, rules.NoVoteRequest, peer, minTimeout)
		}
	}
}

// checkTimeout looks for the reason why the election timer of n has fired.
func (r *replay) checkTimeout(n *node) {
	switch q := n.timerResetBy; {
	case r.isEstablishedLeader(n):
		r.deviate(n, rules.LeaderCampaigns, deviation{also: rules.StepDownPart, because: n.leads.at})
	case q != nil && r.now-q.time < r.shortestTimeout():
		// No timeout is this short, so the request did not reset the timer.
		r.deviate(n, rules.NeedlessElection, deviation{also: handlerOf(q.kind), request: q, site: q.at, elapsed: r.now - q.time})
	case q != nil && isSilentSince(q, n):
		r.deviate(q.from, rules.SilentLeader, deviation{also: rules.TimerPart, peer: n, at: q.sent.at, because: r.line, elapsed: r.now - q.time,
			rival: r.findUnresponsive(q.from)})
	case n.campaign != nil && r.now-n.campaign.time < r.shortestTimeout()/2:
		// Half of the shortest timeout allows for a program that has chosen shorter ones.
		r.deviate(n, rules.HastyCampaign, deviation{also: rules.CampaignPart, because: n.campaign.at, elapsed: r.now - n.campaign.time})
	}
}

// isSilentSince reports whether the sender of q leads q's term, and has sent n no request since.
func isSilentSince(q *request, n *node) bool {
	leads := q.from.isUp && q.from.leads != nil && q.from.term == q.term
	return leads && q.from.link(n).lastRequest == q.sent
}

// findUnresponsive returns a peer that has not received the leader's latest request, or nil.
func (r *replay) findUnresponsive(leader *node) *node {
	for _, peer := range r.nodes {
		if m := leader.link(peer).lastRequest; m != nil && m.leader == leader.leads && !m.isDelivered {
			return peer
		}
	}
	return nil
}

// wereSplit reports whether candidates started together, and none won, in each of the last terms before t.
func (r *replay) wereSplit(t term) bool {
	if t <= term(r.rounds) {
		return false
	}
	for past := t - term(r.rounds); past < t; past++ {
		// Split votes are legal. Only candidates that keep starting within 10 ms suggest timeouts that are not randomised.
		if e := r.election(past); e.candidates < 2 || e.last-e.first >= slack/5 || e.winner != nil {
			return false
		}
	}
	return true
}

// requestVote checks a RequestVote against its sender's state.
func (r *replay) requestVote(n, peer *node, m *message) {
	n.link(peer).wasAsked = true
	if m.term < n.term || m.term > 0 && m.term == n.repeatedTerm { // it was built before the term changed, or follows from OldTermKept
		return
	}

	if !n.campaignsIn(m.term) {
		// Every election increments the term, so there is none in term 0 or in a term that the node has adopted.
		if m.term == 0 || m.term == n.term && r.followsInTerm(n) {
			r.deviate(n, rules.NoNewTerm, deviation{because: n.termRaised.at, elects: candidacy{m.term, n}, cause: n.forgot(m.term)})
			return
		}
		r.startCampaign(n, m.term)
	}

	r.checkVoteSaved(n, rules.CampaignPart)
	r.settle(n, rules.NoVoteRequest, peer)
	n.voteIn(m.term).isRequested = true

	// A request may be built once, when the campaign starts, and be sent or resent later.
	m.log = n.log
	if n.log.endsAt(m.prev) || n.campaign.log.endsAt(m.prev) {
		return
	}

	d := deviation{also: partIf(len(n.snapshots) > 0, rules.SnapshotPart), got: m.prev, want: n.log.tip(), because: n.logAt,
		seemsHarmless: true}
	// A candidate that understates its log can only lose votes, so that elects no wrong leader.
	if !m.prev.isBehind(n.log.tip()) {
		d.elects = candidacy{m.term, n}
	}
	if n.saved.tip == m.prev {
		d.cause = r.unappended(n)
	}
	m.flaw = r.deviate(n, rules.WrongLastEntry, d)
}

// followsInTerm reports whether n has its term from another node, or has voted for another in it.
func (r *replay) followsInTerm(n *node) bool {
	voted := n.voteIn(n.term).candidate
	votedForOther := voted != nil && voted != n
	isAdopted := n.termRaised.handler != "" && n.shownState.vote != n.id
	return votedForOther || isAdopted && r.covers(rules.CoversVote)
}

// countVote is the second rule for candidates: with votes from a majority, become the leader.
func (r *replay) countVote(n, voter *node, h header, m *message) {
	q := r.receiveResponse(n, h, m, rules.CampaignPart)
	if h.isRejection {
		return
	}

	// The voter's side is not traced. The grant still counts, or a legal leader would seem to lack its majority.
	if m.request == nil && !m.isRejection {
		r.creditVote(voter, n, n.term)
	}

	// A candidate must ignore a vote of an earlier term, and owes nothing once its term has a leader.
	if q == nil || !n.campaignsIn(n.term) || r.election(n.term).winner != nil {
		return
	}

	n.campaign.received = n.campaign.received.with(voter)
	if !r.isMajority(n, n.campaign.received) {
		return
	}

	// A candidate may count its votes in a loop that polls, and need not lead at once.
	if d := r.owe(n, rules.WinUnused, nil, max(minTimeout, r.timeout/2)); d != nil {
		d.also = cmp.Or(partIf(m.flaw != nil, rules.VotePart), rules.SendPart)
		d.because = n.campaign.at
		d.count = n.campaign.received.size()
		d.total = r.countVoters(n)
	}
}
