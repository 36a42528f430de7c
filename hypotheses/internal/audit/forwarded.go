package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A follower that forwards a write breaks [EarlyAnswer] if it reports success before the leader can know of a majority. Its next reply
// to the leader orders the two logs:
//
//	node2.log  proposal done    index=7
//	node2.log  sending message  peer=1 type=AppendEntriesReply
//	node1.log  received message peer=2 type=AppendEntriesReply     and no accept of entry 7 has arrived before this

// A followerLine is a follower's line about a write.
type followerLine struct {
	entry     // with the term of the follower
	begin int // of the follower's process
}

const (
	mostForwardedAnswers = 16   // of each node; a program that answers early does so for most writes
	longestRound         = 4096 // lines of the leader, from a proposal to the follower's next reply
)

// noteForwardedAnswer notes the success of a write on a follower that does not have its entry yet. A slow follower may log that rightly.
func (n *node) noteForwardedAnswer(l *line) {
	lacksEntry := l.Text == "" && l.index() > n.mostLast
	if lacksEntry && n.forwardedAnswers < mostForwardedAnswers && n.hasStartedBefore(n.term.value) {
		n.forwardedAnswers++
		n.forwarded = append(n.forwarded, followerLine{entry{n.term.value, l.index(), l.at}, n.Begin})
	}
}

// hasStartedBefore reports whether the process has sent all of the node's replies in a term. Only then can they be counted.
func (n *node) hasStartedBefore(term int64) bool {
	if !n.start.OK() {
		return false
	}
	stored, isLogged := new(n.start.Event()).Logged(model.HasTerm)
	return isLogged && stored < term
}

// checkForwardedAnswers blames a follower whose successes repeatedly precede the majority. Once may be a receipt that is logged late.
func (r *run) checkForwardedAnswers() {
	early := map[model.NodeID]int{}
	for _, answer := range r.forwarded {
		k := slices.IndexFunc(r.tenures, func(g *tenure) bool { return g.term == answer.term })
		if k < 0 || r.tenures[k].Lane == answer.at.Lane {
			continue
		}

		g, follower := r.tenures[k], answer.at.Lane.Node
		sent, received := findNextReply(answer, g)
		if !received.OK() || !r.lacksMajority(g, answer.index, received) {
			continue
		}
		noAccept := r.proveComplete(g.begin, received)
		if !noAccept.OK() || !r.isComplete(answer.begin, sent) {
			continue
		}

		early[follower]++
		if early[follower] >= repeated {
			values := say.Values{"follower": say.ID(r, follower), "leader": say.ID(r, g.Leader), "index": answer.asIndex()}
			b := newBreach(EarlyAnswer, answer.at, g.term, values,
				mark(answer.at, "too early"), mark(sent, "its next reply"), mark(received, "no majority before this"))
			r.report(b.saying("follower {follower} acknowledged write {index} before leader {leader} had heard a majority accept it").
				given(noAccept))
		}
	}
}

// findNextReply returns the first reply that a follower sends after a line, and a receipt of the leader that cannot precede it: one
// more than the follower had sent until then. The receipt is not OK if there is none, or if the network repeats messages.
func findNextReply(answer followerLine, g *tenure) (sent, received timeline.Proof) {
	follower := answer.at.Lane
	replies := timeline.Channel{From: follower.Node, To: g.Leader, Type: model.MsgAppResp}
	sends := follower.MessagesAround(timeline.Out, replies, model.Term(g.term))
	receipts := g.Lane.MessagesAround(timeline.In, replies, model.Term(g.term))

	next, _ := slices.BinarySearch(sends, int32(answer.at.I))
	if next >= len(receipts) || len(receipts) > len(sends) {
		return sent, received
	}

	sent, received = follower.Proof(int(sends[next])), g.Lane.Proof(int(receipts[next]))
	isOfTerm := func(l *timeline.Lane, i int32) bool { return int64(l.Event(int(i)).Term) == g.term }
	if !isOfTerm(follower, sends[0]) || !isOfTerm(g.Lane, receipts[0]) {
		return sent, timeline.Proof{}
	}
	return sent, received
}

// lacksMajority reports whether a leader has proposed an index before a line, and has neither committed it nor heard a majority accept it.
func (r *run) lacksMajority(g *tenure, index int64, before timeline.Proof) bool {
	var l line
	accepts := map[model.NodeID]bool{} // by peer, from the end
	copies := map[model.NodeID]bool{g.Leader: true}
	for i := before.I - 1; i >= max(g.begin, before.I-longestRound); i-- {
		switch l.read(g.Lane.Proof(i)); {
		case l.commit() >= index, l.Kind == model.Applied && l.index() >= index:
			return false
		case l.is(model.Received, model.MsgAppResp) && !l.Reject:
			accepts[l.From] = true
		case l.Kind == model.Sent && accepts[l.To] && r.mostEnd(&l) >= index:
			copies[l.To] = true
		case l.Kind == model.Proposed && l.index() == index:
			voters := r.fewestVoters(l.at)
			return len(voters) > 0 && !majority.Reached(len(copies), len(voters)) && !r.isOfferedBefore(g, index, i)
		}
	}
	return false
}

// isOfferedBefore reports whether the last append to some peer before position i reaches an index, as where a proposal is logged late.
func (r *run) isOfferedBefore(g *tenure, index int64, i int) bool {
	return slices.ContainsFunc(g.Lane.Channels(timeline.Out), func(c timeline.Channel) bool {
		sends := g.Lane.Sends(c)
		next, _ := slices.BinarySearch(sends, int32(i))
		if c.Type != model.MsgApp || next == 0 {
			return false
		}
		last := lineAt(g.Lane.Proof(int(sends[next-1])))
		return r.mostEnd(&last) >= index
	})
}
