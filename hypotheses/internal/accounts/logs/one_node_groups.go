package logs

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findOneNodeGroups looks for nodes that each lead a cluster of one. One span names them all.
func (in *input) findOneNodeGroups() []*span {
	alone := map[model.NodeID]timeline.Proof{}
	if in.audit != nil {
		maps.Copy(alone, in.audit.LoneLeaders)
	}

	for _, l := range in.timeline.Lanes {
		configs := l.Configs()
		n := len(configs)
		isOnlyVoter := n > 0 && slices.Equal(configs[n-1].Event().Config.Voters, []model.NodeID{l.Node})
		hasEntries := l.Shows(model.EntryCommitted)+l.Shows(model.Proposed) > 0
		writesWithoutPeers := hasEntries && l.Shows(model.Received) == 0
		if isOnlyVoter && writesWithoutPeers && !alone[l.Node].OK() {
			alone[l.Node] = configs[n-1]
		}
	}

	var unsent timeline.AbsenceProof
	if len(alone) == 0 {
		alone, unsent = in.findLoneProposers()
	}

	who := generic.SortedKeys(alone)
	if len(who) < 2 || in.areSeparateClusters(who) {
		return nil
	}

	var lines []model.Quote
	for _, n := range who {
		lines = check.AddQuotes(lines, in.quote(alone[n], "node {} leads alone", say.ID(in, n))...)
	}

	at := alone[who[0]]
	says := say.Format("{} each lead without knowing of the others: every node formed its own cluster", say.Nodes(in, who))
	r := in.newSpan(check.Down, at, termAt(at), says,
		cause{causes.OneNodeGroups, who, "each leads the group with itself as the only voter", lines})
	r.Absence, r.Assumes = unsent, unsent.Assumes()
	return one(in.confirm(r, catalogue.NoLeader))
}

// findLoneProposers returns the first entry of each node that gives its own proposals an index,
// in the same term as another, where no node has exchanged a message since it started. Each is proven to have asked for no vote before
// that entry, and unsent is one of those proofs.
func (in *input) findLoneProposers() (firsts map[model.NodeID]timeline.Proof, unsent timeline.AbsenceProof) {
	byTerm := map[model.Term]map[model.NodeID]timeline.Proof{}
	most := model.Term(0)
	for _, l := range in.timeline.Lanes {
		if !in.patience.InfersTypes || !l.BeginsWithBoot() || l.Shows(model.Sent)+l.Shows(model.Received) > 0 {
			return nil, timeline.AbsenceProof{}
		}

		lo, hi := l.Bounds()
		p, ok := l.First(model.Proposed, lo, hi)
		if !ok || p.Event().Index == 0 || p.Event().Term == 0 {
			continue
		}

		proof := in.prove(expectIn(l, lo, p.I, p, timeline.SendLine(model.MsgVote), 1))
		if !proof.OK() {
			continue
		}
		unsent = proof

		term := p.Event().Term
		if byTerm[term] == nil {
			byTerm[term] = map[model.NodeID]timeline.Proof{}
		}

		byTerm[term][l.Node] = p
		if len(byTerm[term]) > len(byTerm[most]) {
			most = term
		}
	}
	return byTerm[most], unsent
}
