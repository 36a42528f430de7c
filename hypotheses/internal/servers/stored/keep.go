package stored

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

const undecided = "The available data does not show which member is the most up to date."

// recommend chooses whose data to keep when findRisk finds no risk. hasLeader is true if the group's last leader still
// leads.
func (s *replicaSet) recommend(hasLeader bool) *model.Data {
	keep, says := s.choose(hasLeader)
	return s.newData(model.NoRisk, keep, says)
}

func (s *replicaSet) choose(hasLeader bool) ([]*node, string) {
	if hasLeader && s.h != nil && s.h.Groups[s.group] != nil {
		if leaders := s.filter(func(n *node) bool {
			return n.member != nil && n.member == s.h.Groups[s.group].Leader && !n.IsOut && n.Damage == ""
		}); len(leaders) == 1 {
			return leaders, say.Format("{} is the leader, so it has every committed entry.", subject(leaders...))
		}
	}

	// A node that is down or unreachable is compared only if its indexes are final.
	var compared, excluded []*node
	hasOnlyDirectories := s.hasOnlyDirectories()
	for _, n := range s.nodes {
		switch {
		case n.IsEmpty() || !n.isVoter && !n.IsStored:
		case n.IsOut && !n.IsCurrent, n.Damage != "" && !n.IsCurrent, n.member != nil && !n.IsStored && hasOnlyDirectories:
			excluded = append(excluded, n)
		default:
			compared = append(compared, n)
		}
	}

	if forced := generic.Filter(compared, func(n *node) bool { return n.Forced }); len(forced) > 0 && len(forced) < len(compared) {
		return nil, say.Format("{} {} forced to form a new cluster, so a higher term or index does not imply newer data.",
			subject(forced...), verb(forced, "was", "were"))
	}

	keep := generic.Filter(compared, func(n *node) bool {
		return n.Damage == "" && !slices.ContainsFunc(compared, func(o *node) bool { return o != n && !n.Covers(&o.NodeData) }) &&
			!slices.ContainsFunc(excluded, func(o *node) bool { return o.isAheadOf(n) })
	})

	says := ""
	switch {
	case len(keep) == 0 && len(s.nodes) == 1 && s.nodes[0].Damage != "":
		return nil, say.Format("The only available copy is corrupt. On {}, {}.", name(s.nodes...), say.Input(s.nodes[0].Damage))
	case len(keep) == 0, len(compared) == 1 && !s.isConclusiveAlone(keep[0], excluded):
		return nil, undecided
	case len(compared) == 1 && len(excluded) > 0 && !keep[0].IsStored:
		says = say.Format("Among the reachable voters, only {} has data.", name(keep...))
	case len(compared) == 1:
		says = say.Format("These inputs show data only on {}.", name(keep...))
	case len(keep) == len(compared):
		says = say.Format("{} have the same entries, so you can recover from any of them.", subject(keep...))
	default:
		behind := generic.Filter(compared, func(n *node) bool { return !slices.Contains(keep, n) })
		says = say.Format("{} {} the newest data. Do not recover from {}.", subject(keep...), verb(keep, "has", "have"), name(behind...))
	}

	if len(excluded) > 0 {
		says += say.Format(" {} may hold newer entries.", subject(excluded...))
	} else if n := s.countUnseenVoters(); n > 0 {
		says += " Voters that are missing from these inputs may hold newer entries."
	}
	return keep, says
}

// isConclusiveAlone reports whether n can be recommended although it is the only comparable copy. Without its data
// directory, that takes its own log or output, and some knowledge of the other voters.
func (s *replicaSet) isConclusiveAlone(n *node, excluded []*node) bool {
	if n.IsStored {
		return true
	}
	isSecondHand := n.member != nil && !n.member.HasLog()
	knowsVoters := len(excluded) > 0 || len(s.filter(func(o *node) bool { return o.isVoter })) > 1 || s.hasOneVoter()
	return knowsVoters && !isSecondHand
}

// isAheadOf reports whether o's indexes are final, and n is known to have entries that o lacks.
func (n *node) isAheadOf(o *node) bool {
	if !o.IsCurrent {
		return false
	}
	if n.LastTerm != nil && o.LastTerm != nil && cmp.Or(cmp.Compare(*n.LastTerm, *o.LastTerm), cmp.Compare(*n.LastIndex, *o.LastIndex)) > 0 {
		return true
	}
	return max(generic.Deref(n.Commit), generic.Deref(n.Applied)) > *o.LastIndex
}

// hasOnlyDirectories reports whether there are several data directories, and no other source of final indexes.
func (s *replicaSet) hasOnlyDirectories() bool {
	return len(s.filter(func(n *node) bool { return n.IsStored })) > 1 && !slices.ContainsFunc(s.nodes,
		func(n *node) bool { return n.IsCurrent && !n.IsStored })
}

// countVoters returns how many voters the newest list has, or 0 if there is none.
func (s *replicaSet) countVoters() int {
	most := 0
	for _, n := range s.nodes {
		if n.stored != nil {
			most = max(most, len(generic.Filter(n.stored.Status.Peers, func(p model.Standing) bool { return !p.Learner })))
		}
	}
	if most == 0 && s.h != nil && s.h.HasVoterList(s.group) {
		_, most = s.h.Voters(s.group)
	}
	return most
}

func (s *replicaSet) hasOneVoter() bool { return s.countVoters() == 1 }

func (s *replicaSet) countUnseenVoters() int {
	return s.countVoters() - len(s.filter(func(n *node) bool { return n.isVoter }))
}
