package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// unelectedLeader is broken where a node leads a term that it has only heard of:
//
//	received message peer=2 type=AppendEntriesReply term=5 success=false
//	sending message  peer=2 type=AppendEntries term=5
var unelectedLeader = &invariant{
	Rule: &rule.Rule{
		Name: "unelected-leader", Part: rules.StepDownPart, IsMust: true, IsUnsafe: true,
		Title: "stop leading when the term changes",
		Step: "Become a follower whenever the term changes, and check the role under the lock before taking a command or building " +
			"a request",
		Paper: "figure 2, rules for all servers",
	},
	OtherPart: rules.CampaignPart, Needs: minorityLeader.Needs,
	Severity: Unsafe, Violation: causes.MinorityLeader,
	Says: "{node} acted as the leader of term {term} without campaigning for it",
}

// A heardTerm is one that a node has learnt of from a peer, and in which it then sends a leader's message. Its stated role may be any.
type heardTerm struct {
	term               int64
	receipt, firstSend timeline.Proof
}

// noteHeardTerm reads a message that only a leader sends.
func (n *node) noteHeardTerm(l *line) {
	if n.ledTerm.at.OK() && l.term() <= n.ledTerm.value {
		return
	}
	n.ledTerm = sighting{l.term(), l.at}

	if n.term.value != l.term() || !n.term.at.OK() || !n.start.OK() || n.lane.Adrift {
		return
	}
	if e := n.term.at.Event(); e.Kind == model.Received && (e.Reject || !e.Type.IsResponse()) {
		n.heardTerms = append(n.heardTerms, heardTerm{l.term(), n.term.at, l.at})
	}
}

// checkUnelected blames a leader that has only heard of its term, if its log would have shown a campaign.
func (r *run) checkUnelected(h heardTerm) {
	lane := h.firstSend.Lane
	voters := r.fewestVoters(h.firstSend) // with one, there is no campaign to log
	votesForIt := func(v model.NodeID) bool { return r.votes[ballot{v, h.term}].candidate == lane.Node }
	if len(voters) < 2 || r.campaigns[ballot{lane.Node, h.term}] != nil || slices.ContainsFunc(voters, votesForIt) {
		return
	}

	noCampaign := r.proveComplete(h.receipt.I, h.firstSend)
	if !noCampaign.OK() {
		return
	}

	b := Breach{invariant: unelectedLeader, Nodes: []model.NodeID{lane.Node}, At: h.firstSend, Term: model.Term(h.term),
		values: say.Values{"term": say.Term(h.firstSend, h.term)},
		Lines:  []MarkedLine{mark(h.receipt, "it learns of term {term}"), mark(h.firstSend, "it leads that term")}}

	stepDown, _ := lane.Last(model.RoleChanged, h.firstSend.I)
	if stepDown.I > h.receipt.I && stepDown.Event().Role == model.Leader {
		b.Site = stepDown
	}
	if stepDown.I > h.receipt.I && stepDown.Event().Role == model.Follower && !r.IsOnLibrary {
		b.Lines[0] = mark(stepDown, "it steps down")
		b.step = "Stop the heartbeat timer and the replication tasks on every path that steps down, " +
			"and check the role under the lock before building a request (Raft figure 2, rules for all servers)."
	}
	r.report(b.given(noCampaign))
}
