package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The evidence of a breach is its own lines, and the few that explain them:
//
//	a follower's commit or apply  the request that led to it, and the reply if that rejects it
//	a leader's commit or apply    the reply that led to it
//	an election, a lost entry     the votes for that leader, with what each voter had

// addContext adds those lines. It runs last, since several checks read the lines of earlier breaches.
func (r *run) addContext() {
	for _, b := range r.Breaches {
		// The lines of a cause say more than these.
		hasCause := slices.ContainsFunc(r.Breaches, func(c *Breach) bool { return slices.Contains(b.CausedBy, c.invariant) })
		if hasCause || !r.IsOfProgram {
			continue
		}

		switch b.invariant {
		case commandsDiffer, committedConflict:
			b.quoteRequest(findOlderApply(b.Lines))
		case commitLowered, applyAgain:
			b.quoteRequest(b.At)
			b.quoteReply(b.At)
		case commitUnconfirmed, applyUncommitted:
			b.quoteRequest(b.At)
		case minorityLeader, leaderIncomplete, WriteLost:
			r.quoteVotes(b)
		}
	}
}

// findOlderApply returns the line that applies the entry of the lower term, which should have been replaced, if the terms differ.
func findOlderApply(lines []MarkedLine) timeline.Proof {
	a, b := lineAt(lines[0].At), lineAt(lines[len(lines)-1].At)
	switch {
	case min(a.entryTerm(), b.entryTerm()) == unknown || a.entryTerm() == b.entryTerm():
		return timeline.Proof{}
	case a.entryTerm() < b.entryTerm():
		return a.at
	}
	return b.at
}

// longestHandling is how many lines may lie between a request and its effect.
const longestHandling = 256

// quoteRequest adds the message of a leader that brought a follower's commit or apply.
func (b *Breach) quoteRequest(effect timeline.Proof) {
	if !effect.OK() {
		return
	}

	// An entry may be applied long after its commit.
	lane, l := effect.Lane, lineAt(effect)
	start, _ := lane.Last(model.Booted, effect.I)
	if l.Kind == model.Applied {
		if commit := lane.CommitBetween(start.I, effect.I, l.Index); commit.OK() {
			effect = commit
		}
	}

	index := max(l.index(), l.commit())
	for i := effect.I; i > max(start.I, effect.I-longestHandling); i-- {
		l.read(lane.Proof(i))
		switch isFromLeader := l.Type == model.MsgApp || l.Type == model.MsgHeartbeat; {
		case isFromLeader && l.Kind == model.Sent: // a leader commits on replies
			return
		case isFromLeader && l.Kind == model.Received && l.commit() >= index:
			b.quote(l.at, "the request that brought this commit index")
			b.quote(findRejection(&l), "it rejects that request")
			return
		}
	}
}

// quoteReply adds the accept before a leader's commit or apply, if no other message lies between them.
func (b *Breach) quoteReply(effect timeline.Proof) {
	lane := effect.Lane
	received, hasReceived := lane.Last(model.Received, effect.I)
	if !hasReceived || lane.Count(model.Sent, received.I, effect.I) > 0 {
		return
	}
	if l := lineAt(received); l.Type == model.MsgAppResp && l.succeeds() {
		b.quote(received, "the last reply before it")
	}
}

// findRejection returns the reply to a received append, if it is a rejection and no other append can be its request.
func findRejection(request *line) timeline.Proof {
	lane := request.at.Lane
	lo, hi := lane.Bounds()
	for pair := range lane.Pairs(max(lo, request.at.I-longestHandling), min(hi, request.at.I+longestHandling)) {
		if pair.Request == request.at.I && pair.IsCertain && lane.Event(pair.Response).Reject {
			return lane.Proof(pair.Response)
		}
	}
	return timeline.Proof{}
}

// mostVotes is how many votes are quoted. They elect a leader of five voters.
const mostVotes = 2

// quoteVotes adds the votes that were granted to the leader of the term of a breach.
func (r *run) quoteVotes(b *Breach) {
	count := 0
	for _, g := range r.grants {
		if g.term != int64(b.Term) || g.reply.Event().To != b.At.Lane.Node || count == mostVotes {
			continue
		}

		count++
		values := say.Values{"voter": say.Node(r, g.reply.Lane.Node), "last": g.voterLog.asIndex()}
		says, _ := values.Fill("{voter} votes for it[[, with a log that reaches index {last}]]")
		b.quote(g.reply, says)
	}
}
