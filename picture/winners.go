package picture

import "github.com/raftdiag/raftdiag/model"

// markWins makes a candidate the leader of each term that the report has it win. A leader that sends nothing and logs no role shows only
// in the count of its votes. Its band begins with the campaign, so it is one round trip too long.
func (b *builder) markWins(n *Node, name string, tracks []*track) {
	isUndrawn := map[uint64]bool{}
	for _, row := range b.Group.Ledgers.Leadership {
		if row.Leader != nil && *row.Leader == name {
			isUndrawn[row.Term] = true
		}
	}

	for _, r := range n.Roles {
		if r.Role == "leader" && r.Term == 0 { // it may be any of those terms
			return
		}
		if r.Role == "leader" {
			delete(isUndrawn, r.Term)
		}
	}
	if len(isUndrawn) == 0 {
		return
	}

	campaigns, roles := listCampaigns(tracks), []Role{}
	for _, r := range n.Roles {
		if r.Role != "candidate" || !isUndrawn[r.Term] {
			roles = append(roles, r)
			continue
		}
		delete(isUndrawn, r.Term)

		won := Role{From: r.From, To: r.To, Role: "leader", Term: r.Term}
		if at, ok := campaigns[model.Term(r.Term)]; ok {
			won.From = min(max(won.From, b.at(at)), won.To)
		}

		if r.From < won.From {
			r.To, r.Term, r.Times = won.From, 0, max(1, r.Times-1) // the term of the campaign before is not kept
			roles = append(roles, r)
		}
		roles = append(roles, won)
	}
	n.Roles = roles
}

// listCampaigns returns when a node first became a candidate in each term.
func listCampaigns(tracks []*track) map[model.Term]model.Stamp {
	campaigns := map[model.Term]model.Stamp{}
	for _, t := range tracks {
		for _, m := range t.marks {
			if _, isKnown := campaigns[m.term]; m.role == model.Candidate && !isKnown {
				campaigns[m.term] = m.at
			}
		}
	}
	return campaigns
}
