package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Some programs give each election a random ID, and log it where others log the candidate:
//
//	S2 granting vote to 81723409128374 in term 4

const (
	electionIDRatio = 1000 // node IDs are numbered or all random, so none is this many times larger than those of the logs
	fewElectionIDs  = 3    // one or two such IDs may be hashed names, or a node with a wrong ID
)

// dropElectionIDs removes from the sorted nodes those that appear only in the votes of one term, under an ID unlike any log's.
func (t *Timeline) dropElectionIDs(nodes []model.NodeID) []model.NodeID {
	var largest model.NodeID
	for _, l := range t.Lanes {
		if l.Node != model.NodeZero {
			largest = max(largest, l.Node)
		}
	}

	isUnlike := func(n model.NodeID) bool { return n != model.NodeZero && n/electionIDRatio > largest }
	if first := slices.IndexFunc(nodes, isUnlike); first < 0 || len(nodes)-first < fewElectionIDs {
		return nodes
	}

	isOfOneElection := t.findOneTermCandidates()
	rest := slices.DeleteFunc(slices.Clone(nodes), func(n model.NodeID) bool { return isUnlike(n) && isOfOneElection[n] })
	if len(nodes)-len(rest) < fewElectionIDs {
		return nodes
	}
	return rest
}

// findOneTermCandidates says of each end of a message whether it appears only as the candidate of one term.
func (t *Timeline) findOneTermCandidates() map[model.NodeID]bool {
	found, terms := map[model.NodeID]bool{}, map[model.NodeID]model.Term{}
	note := func(l *Lane, peer model.NodeID, isCandidate bool, positions []int32) {
		soFar, isKnown := found[peer]
		found[peer] = isCandidate && (soFar || !isKnown)
		for i := 0; found[peer] && i < len(positions); i++ {
			term := l.rec(int(positions[i])).term()
			first, hasTerm := terms[peer]
			found[peer], terms[peer] = !hasTerm || first == term, term
		}
	}

	for _, l := range t.Lanes {
		for c, positions := range l.sends.all() {
			note(l, c.To, c.Type == model.MsgVoteResp || c.Type == model.MsgPreVoteResp, positions)
		}
		for c, positions := range l.receives.all() {
			note(l, c.From, isVoteRequest(c.Type), positions)
		}
	}
	return found
}
