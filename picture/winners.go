package picture

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// markWins makes a candidate the leader of each term that the report has it win. A leader that sends nothing and logs no role shows only
// in the count of its votes. Its band begins with the campaign, so it is one round trip too long.
func (b *builder) markWins(n *Node, name string, tracks []*track) {
	for _, row := range b.Group.Ledgers.Leadership {
		if row.Leader == nil || *row.Leader != name {
			continue
		}

		k := slices.IndexFunc(n.Roles, func(r Role) bool { return r.Role == "candidate" && r.Term == row.Term })
		isDrawn := slices.ContainsFunc(n.Roles, func(r Role) bool { return r.Role == "leader" && (r.Term == row.Term || r.Term == 0) })
		if k < 0 || isDrawn {
			continue
		}

		earlier, won := n.Roles[k], Role{From: n.Roles[k].From, To: n.Roles[k].To, Role: "leader", Term: row.Term}
		if at, ok := findCampaign(tracks, raftdiag.Term(row.Term)); ok {
			won.From = min(max(won.From, b.at(at)), won.To)
		}

		n.Roles[k] = won
		if earlier.From < won.From {
			earlier.To, earlier.Term, earlier.Times = won.From, 0, max(1, earlier.Times-1) // the term of the campaign before is not kept
			n.Roles = slices.Insert(n.Roles, k, earlier)
		}
	}
}

// findCampaign returns when a node became a candidate in a term.
func findCampaign(tracks []*track, term raftdiag.Term) (raftdiag.Stamp, bool) {
	for _, t := range tracks {
		if k := slices.IndexFunc(t.marks, func(m mark) bool { return m.role == raftdiag.Candidate && m.term == term }); k >= 0 {
			return t.marks[k].at, true
		}
	}
	return 0, false
}
