package audit

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// earlyLeader is broken where a candidate logs that it leads before the votes for it have arrived. Unlike a [minorityLeader], it may get
// them later. With five voters:
//
//	received message peer=2 type=RequestVoteReply term=3 granted=true
//	role changed     role=leader term=3
//	received message peer=3 type=RequestVoteReply term=3 granted=true
var earlyLeader = &invariant{
	Rule: minorityLeader.Rule,
	Says: minorityLeader.Says,
}

// noteClaim reads a line which says that the node leads. One with another term than the campaign's may be about another election.
func (n *node) noteClaim(l *line) {
	c := n.campaign
	if c == nil || c.claim.at.OK() || l.Kind != model.RoleChanged || l.term() != c.ballot.term {
		return
	}

	others := generic.Filter(c.granted, func(v model.NodeID) bool { return v != n.id })
	c.claim = sighting{int64(len(others) + 1), l.at}
}

// A receiptOrder counts the effects of replies in one log: a higher match index, or in a log without those, a commit.
type receiptOrder struct {
	afterReceipt, beforeReceipt int
}

func (o *receiptOrder) note(followsReceipt bool) {
	if followsReceipt {
		o.afterReceipt++
	} else {
		o.beforeReceipt++
	}
}

// putsReceiptsFirst reports whether the author logs a reply before handling it.
func (o *receiptOrder) putsReceiptsFirst() bool {
	return o.afterReceipt >= repeated && o.beforeReceipt == 0
}

// checkClaim checks the votes that a candidate had when it logged that it leads. total is the least number of voters.
func (r *run) checkClaim(g *tenure, c *campaign, voters []model.NodeID, total int) {
	claim := c.claim
	if !claim.at.OK() || majority.Reached(int(claim.value), total) || !r.receiptsFirst[g.Lane] {
		return
	}

	// A library's observer reports a role at any later time.
	if r.mayUseLibrary() {
		return
	}
	noVote := r.proveComplete(c.at.I, claim.at)
	if !noVote.OK() {
		return
	}

	values := r.describeVoters(claim.at, voters)
	values["term"], values["votes"] = say.Term(claim.at, g.term), say.Count(int(claim.value))
	r.report(newBreach(earlyLeader, claim.at, g.term, values, mark(c.at, "its campaign"), mark(c.lastGrant, "the last vote before it"),
		mark(claim.at, "it needs {quorum} votes first")).given(noVote))
}
