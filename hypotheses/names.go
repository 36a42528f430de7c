package hypotheses

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// sortByName sorts the lists of a group whose nodes have names. The judges list nodes by their IDs, which then are hashes.
func sortByName(g *model.Group) {
	slices.Sort(g.Voters)
	slices.SortFunc(g.Nodes, func(a, b model.NodeState) int { return cmp.Compare(a.Node, b.Node) })
	slices.SortFunc(g.Members, func(a, b model.MemberState) int { return cmp.Compare(a.Name, b.Name) })
	if a := g.Accounts; a != nil {
		slices.SortFunc(a.Members, func(a, b model.MemberAccount) int { return cmp.Compare(a.Name, b.Name) })
	}
	for _, e := range g.Episodes {
		slices.SortFunc(e.Followers, func(a, b model.Place) int { return cmp.Compare(a.Node, b.Node) })
		for _, c := range e.Causes {
			slices.Sort(c.Nodes)
		}
	}
}
