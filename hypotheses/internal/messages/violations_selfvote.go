package messages

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// findVoteAfterOwn looks for a candidate that stores its vote for itself, and in the same term grants one to
// another. No message shows the first of these votes, so findDoubleVotes misses it.
func (in *Input) findVoteAfterOwn(l *timeline.Lane) []*Result {
	if l.Adrift || l.Shows(raftdiag.HardStateSaved) == 0 || l.Node == 0 {
		return nil
	}
	for _, grant := range listGrants(l) {
		g, begin := grant.Event(), incarnationAt(grant).Begin
		for _, p := range l.All(raftdiag.HardStateSaved, max(begin, grant.I-lookBack), grant.I) {
			if e := p.Event(); e.Term == g.Term && e.Has(raftdiag.HasVote) && e.Vote == l.Node {
				lines := check.AddQuotes(in.quote(p, "a vote for itself in term %d", g.Term), in.quote(grant, "a vote for node %s", g.To)...)
				return one(in.newViolation("double-vote", true, []raftdiag.NodeID{l.Node}, grant, g.Term, lines,
					"node %s voted for itself and for node %s in term %d", l.Node, g.To, g.Term))
			}
		}
	}
	return nil
}
