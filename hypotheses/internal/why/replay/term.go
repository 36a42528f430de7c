package replay

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// A termAndVote is currentTerm and votedFor as a line shows them.
type termAndVote struct {
	term term
	vote model.NodeID // 0 if none
	at   line
}

// readTermAndVote decodes a line. The format writes 0 for no vote, so tracers omit a vote for node 0.
func (r *replay) readTermAndVote(e *model.Event) termAndVote {
	if !e.Has(model.HasVote) && r.covers(rules.CoversVote) {
		return termAndVote{e.Term, model.NodeZero, r.line}
	}
	return termAndVote{e.Term, e.Vote, r.line}
}

// A termChange is the moment at which a node learned of a term.
type termChange struct {
	term    term
	handler rules.Part // empty if unknown
	at      line
	time    time.Duration
}

// raiseTerm is the rule for all servers: on seeing a higher term, adopt it and become a follower.
func (r *replay) raiseTerm(n *node, t term, handler rules.Part, at line) {
	if t > n.term {
		r.settleAll(n, rules.WinUnused, rules.NoVoteRequest)
		r.stopLeading(n)
		n.term = t
		n.termRaised = termChange{t, handler, at, r.now}
		n.streaks = nil
	}
}

// setTermAndVote handles a line that shows currentTerm and votedFor.
func (r *replay) setTermAndVote(n *node, e *model.Event) {
	before := n.shownState
	now := r.readTermAndVote(e)
	handler := r.findAdopter(n, now.term)

	isVoteCleared := before.vote != 0 && now.vote == 0
	switch {
	case now.term < before.term:
		n.oldTerm = r.deviate(n, rules.TermLowered, deviation{also: cmp.Or(handler, n.handler), because: before.at,
			got: entry{term: now.term}, want: entry{term: before.term}})
		n.term = now.term
	case now.term == before.term && isVoteCleared:
		v := n.voteIn(now.term)
		v.clearedBy = cmp.Or(handler, rules.StepDownPart)
		v.clearedAt = r.line
	}

	// A node that adopts a term may still show its vote of the previous one.
	isAdopted := now.term > n.term && handler != ""
	votesForItself := now.vote == n.id && now.term >= max(n.term, 1)
	if votesForItself && !isAdopted {
		if n.voteIn(now.term).candidate == nil {
			r.startCampaign(n, now.term)
		}
		n.voteIn(now.term).isOwnShown = true
	}

	// A node that has answered a request of a term without adopting it increments its own term rightly, and reaches that one again.
	wasAsked := slices.Contains([]rules.Part{rules.VotePart, rules.AppendPart}, n.termRaised.handler)
	isBehind := r.tracesMemory() && wasAsked && before.term < now.term && now.term <= n.term
	if isBehind && now.vote == n.id && handler == "" {
		n.repeatedTerm = now.term
		r.deviate(n, rules.OldTermKept, deviation{also: n.termRaised.handler, site: n.termRaised.at, because: n.termRaised.at,
			got: entry{term: before.term}, want: entry{term: n.term}})
	}

	n.shownState = now
	if handler != "" || n.leads == nil { // otherwise a leader is about to campaign, which startCampaign must see
		r.raiseTerm(n, now.term, handler, r.line)
	}
}

// findAdopter returns the handler of the message that brought the term t to n, or nothing if no message did.
func (r *replay) findAdopter(n *node, t term) rules.Part {
	var handler rules.Part
	if i := slices.IndexFunc(n.inbox, func(q *request) bool { return q.term == t }); i >= 0 {
		handler = handlerOf(n.inbox[i].kind)
	} else if n.newerTerm.term == t {
		handler = n.newerTerm.handler
	}

	// A node may time out while a request of the next term waits for the lock, and need not put itself into votedFor.
	becomesCandidate := func(o model.Event) bool { return o.Role == model.Candidate && o.Term == t }
	if handler != "" && t > n.term && r.tracesMemory() && n.logsSoon(model.RoleChanged, becomesCandidate) {
		return ""
	}
	return handler
}

// respond pairs the response m with its request, and checks the rules on terms that all handlers share.
// It returns the request, or nil if that is unknown or rightly refused for its term.
func (r *replay) respond(n, peer *node, m *message) *request {
	r.settle(n, rules.NoResponse, nil)
	q := r.takeRequest(n, peer, m)
	if q == nil {
		return nil
	}

	m.request = q
	n.handler = handlerOf(q.kind)
	q.isRefused = m.isRejection || q.kind == model.MsgSnap && m.term > q.term // InstallSnapshot has no success flag

	// The handler may set reply.Term before it adopts the request's term, so only a term below that on arrival is wrong.
	if m.term < q.receiverTerm {
		r.checkResponseTerm(n, q, m)
	}

	// Likewise, the handler may have finished before a later term came.
	if q.term < q.receiverTerm && !q.isRefused && !q.isGuessed {
		d := deviation{part: n.handler, request: q, want: entry{term: q.receiverTerm}, because: n.termRaised.at, cause: n.forgot(q.term)}
		if q.changesLog() {
			d.damage = q.span()
		} else {
			d.elects = candidacy{q.term, peer}
		}
		r.deviate(n, rules.OldTermAccepted, d)
	}

	if r.mayDisregard(n, q) && m.term < q.term {
		return nil
	}

	r.checkCandidateAdopts(n, q)
	r.raiseTerm(n, q.term, n.handler, q.at)
	r.checkTermSaved(n)

	if q.isRefused && q.term < max(n.term, m.term) {
		return nil
	}
	return q
}

// checkCandidateAdopts reports a candidate that refuses a vote of a higher term and stays in its own. Its next campaign is then
// for a term that is already taken. Other roles may know of a leader, and so may disregard the request.
func (r *replay) checkCandidateAdopts(n *node, q *request) {
	isCandidate := r.tracesMemory() && n.campaignsIn(n.shownState.term) && r.election(n.shownState.term).winner == nil
	if !isCandidate || q.changesLog() || !q.isRefused || n.shownState.term >= q.term {
		return
	}
	if !n.logsSoon(model.State, func(e model.Event) bool { return e.Term >= q.term }) { // another goroutine may step down
		r.deviate(n, rules.OldTermKept, deviation{also: rules.VotePart, request: q, got: entry{term: n.shownState.term},
			want:    entry{term: q.term},
			because: q.at, site: q.at})
	}
}

func (r *replay) checkResponseTerm(n *node, q *request, m *message) {
	d := deviation{request: q, got: entry{term: m.term}, want: entry{term: q.receiverTerm}, because: n.termRaised.at}
	// A response with the node's own term is truthful. The mistake is then in the handler that did not adopt the higher one.
	if m.term > 0 && m.term == n.shownState.term {
		d.also, d.site = n.termRaised.handler, n.termRaised.at
		n.oldTerm = r.deviate(n, rules.OldTermKept, d)
		m.flaw = n.oldTerm
	} else {
		d.part = n.handler
		d.seemsHarmless = q.term >= n.term
		m.flaw = r.deviate(n, rules.WrongReplyTerm, d)
	}
}

// mayDisregard reports whether q is a RequestVote that n refused while it knew of a live leader, as section 6 allows.
func (r *replay) mayDisregard(n *node, q *request) bool {
	if q.changesLog() || !q.isRefused || n.term >= q.term {
		return false
	}
	hearsLeader := n.timerResetBy != nil && n.timerResetBy.changesLog() && r.now-n.timerResetBy.time < r.patience()
	return hearsLeader || n.leads != nil
}

// receiveResponse notes a higher term. It returns the request that m responds to, if both are of the node's term.
func (r *replay) receiveResponse(n *node, h header, m *message, handler rules.Part) *request {
	n.handler = handler
	if h.term > max(n.term, n.newerTerm.term) {
		n.newerTerm = termChange{h.term, handler, r.line, r.now}
	}
	// A response to a request of an earlier term must be dropped, so it creates no obligation.
	if q := m.request; q != nil && h.term <= q.term && q.term == n.term {
		return q
	}
	return nil
}

// checkNewerTerm records a deviation, and returns true, if n still acts in term t more than grace after a response with a
// higher term.
func (r *replay) checkNewerTerm(n *node, t term, grace time.Duration) bool {
	seen := n.newerTerm
	isIgnored := seen.term > t && r.now-seen.time > grace
	if isIgnored {
		r.deviate(n, rules.TermIgnored, deviation{also: seen.handler, site: seen.at, because: seen.at, want: entry{term: seen.term}})
	}
	return isIgnored
}

// forgot returns the deviation, if any, in which n lost its state for term t.
func (n *node) forgot(t term) *deviation {
	for _, d := range []*deviation{n.forgotten, n.oldTerm} {
		if d != nil && t <= d.term {
			return d
		}
	}
	return nil
}

func (r *replay) changeRole(n *node, e *model.Event) {
	switch e.Role {
	case model.Leader:
		r.lead(n, cmp.Or(e.Term, n.term), rules.CampaignPart)
	case model.Follower:
		r.checkStepDown(n, e)
		r.stopLeading(n)
	}
}

// checkStepDown reports a leader that becomes a follower although it has just heard from a majority, and knows of no higher term.
func (r *replay) checkStepDown(n *node, e *model.Event) {
	seesHigherTerm := e.Term > n.term || slices.ContainsFunc(n.inbox, func(q *request) bool { return q.term > n.term })
	// A leader may step down after an election timeout without a quorum, and when it is being stopped.
	hasQuorum := r.isEstablishedLeader(n) && r.now-n.leads.until < minTimeout
	if hasQuorum && !seesHigherTerm && !n.logsSoon(model.Stopped, nil) {
		r.deviate(n, rules.NeedlessStepDown, deviation{also: n.handler, site: n.receivedAt, because: n.leads.at})
	}
}
