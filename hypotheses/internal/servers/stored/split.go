package stored

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// Data is split when members of one cluster have each committed entries that the others lack. This file finds that in logs.

// newSplit returns the risk of split data. keep is the side with the cluster's history, if there is one.
func (s *replicaSet) newSplit(cause string, nodes, keep []*node) *dataRisk {
	says := "Each side may have acknowledged writes that the others lack."
	if len(keep) > 0 {
		says = say.Format("Only {} {} the earlier writes. Later writes may exist only on {}.",
			name(keep...), verb(keep, "has", "have"), name(nodes...))
	}
	return &dataRisk{Cause: cause, Violation: causes.CommittedConflict, Certainty: model.Proven, Nodes: listNames(nodes),
		Data: s.newData(model.DataDiverged, keep, says), Now: "Stop the clients first."}
}

// listLastRun returns a running node's facts about the group since its last start.
func (s *replicaSet) listLastRun(n *node) []*history.Fact {
	if n.member == nil || !n.isRunning || !s.h.IsAligned {
		return nil
	}
	facts := s.h.FactsBy[n.member.Index]
	start := generic.LastIndex(facts, func(f *history.Fact) bool { return f.BeginsRun })
	return generic.Filter(facts[max(start, 0):], func(f *history.Fact) bool { return f.Group == s.group })
}

// findSoleElection returns the line in which a run became the leader as the only voter, and the lines after it.
// It returns nil if the node has since followed another.
func (s *replicaSet) findSoleElection(run []*history.Fact) (won *history.Fact, later []*history.Fact) {
	voters := 0
	for i, f := range run {
		if _, size := s.h.ListedVoters(f); size > 0 {
			voters = size
		}
		switch {
		case f.View == history.Leads && voters == 1 && won == nil:
			won, later = f, run[i+1:]
		case f.View == history.KnowsLeader && f.Sign == model.RoleTaken:
			return nil, nil
		}
	}
	return won, later
}

// findSoleLeaders finds former members of one cluster that each lead a cluster of one, and have committed in it.
func (s *replicaSet) findSoleLeaders() *dataRisk {
	var sides []*node
	var elections []*history.Fact
	for _, n := range s.nodes {
		won, later := s.findSoleElection(s.listLastRun(n))
		hasPeers := slices.ContainsFunc(later, func(f *history.Fact) bool { _, size := s.h.ListedVoters(f); return size > 1 })
		// A server that becomes ready after its election has committed its own registration.
		hasCommitted := len(n.statuses) > 0 || slices.ContainsFunc(later, history.WithSign(model.Serving))
		if won != nil && !hasPeers && hasCommitted {
			sides, elections = append(sides, n), append(elections, won)
		}
	}

	if len(sides) < 2 || !s.wereOneCluster(sides) && !s.shareOneEntry(sides) {
		return nil
	}

	r := s.newSplit(causes.OneNodeGroups, sides, nil)
	r.Headline = say.Format("The data is split: {} each lead a separate cluster", name(sides...))
	r.Because = "Each started from a member list that has only itself."
	for _, f := range elections {
		r.Proof = append(r.Proof, s.quote(locate(f.Pos), "as the only voter")...)
	}
	return r
}

// wereOneCluster reports whether some line lists all of the nodes as voters.
func (s *replicaSet) wereOneCluster(nodes []*node) bool {
	return slices.ContainsFunc(s.h.Facts, func(f *history.Fact) bool {
		voters, _ := s.h.ListedVoters(f)
		return f.Group == s.group && !slices.ContainsFunc(nodes, func(n *node) bool { return !slices.Contains(voters, n.member) })
	})
}

// shareOneEntry reports whether the nodes have one cluster ID and a stored address that is not their own, as after
// a restore without a member list.
func (s *replicaSet) shareOneEntry(nodes []*node) bool {
	return !slices.ContainsFunc(nodes, func(n *node) bool {
		start, _ := s.h.FindOutdatedEntry(n.member)
		return start == nil || n.ClusterID == "" || n.ClusterID != nodes[0].ClusterID
	})
}

// findTakeover finds a node that elected itself as the only voter while the others had a leader, and that this leader
// then followed without a restart. Their logs have no common history, and Raft does not notice if the terms match.
func (s *replicaSet) findTakeover() *dataRisk {
	for _, n := range s.filter(func(n *node) bool { return !n.Forced }) {
		run := s.listLastRun(n)
		won, _ := s.findSoleElection(run)
		if won == nil {
			continue
		}

		var holders []*node
		var yielded *history.Fact
		for _, o := range s.nodes {
			before, after := findLeaderSwitch(s.listLastRun(o), won)
			if after == nil || before.At >= run[0].At {
				continue
			}
			holders = append(holders, o)
			if before.View == history.Leads {
				yielded = after
			}
		}

		if yielded == nil {
			continue
		}

		r := s.newSplit(causes.CommittedConflict, []*node{n}, holders)
		r.Headline = say.Format("The data is split: {} leads without the writes of {}", name(n), name(holders...))
		r.Because = say.Format("{} bootstrapped a cluster of its own, then joined the others.", subject(n))
		r.Proof = slices.Concat(s.quote(locate(won.Pos), "as the only voter"), s.quote(locate(yielded.Pos), "the previous leader"))
		return r
	}
	return nil
}

// findLeaderSwitch returns the line with the leader that a run had before an election, and the one in which it follows the winner.
func findLeaderSwitch(run []*history.Fact, won *history.Fact) (before, after *history.Fact) {
	for _, f := range generic.Filter(run, (*history.Fact).ShowsLeader) {
		followsWinner := f.View == history.KnowsLeader && f.About == won.By
		switch {
		case !f.HasSign(model.RoleTaken, model.LeaderKnown): // the line does not identify the leader
		case f.Seq < won.Seq && followsWinner:
			before = nil
		case f.Seq < won.Seq:
			before = f
		case followsWinner && before != nil:
			return before, f
		}
	}
	return nil, nil
}
