package statuses

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// SortByGroup returns the outputs by group name. A failed command names no group, so it counts for each group that lists its
// host.
func SortByGroup(outputs []*model.Event) map[string][]*model.Event {
	byGroup := map[string][]*model.Event{}
	hosts := groupsByHost(outputs)
	for _, e := range outputs {
		names := []string{e.Group}
		y := e.Status
		if e.Group == "" && y.Failed != "" && len(y.Self) > 0 && len(hosts[hostIn(y.Self[0])]) > 0 {
			names = generic.SortedKeys(hosts[hostIn(y.Self[0])])
		}
		for _, name := range names {
			byGroup[name] = append(byGroup[name], e)
		}
	}
	return byGroup
}

// groupsByHost returns the named groups that list each host as a peer.
func groupsByHost(outputs []*model.Event) map[string]map[string]bool {
	hosts := map[string]map[string]bool{}
	for _, e := range outputs {
		if e.Group == "" {
			continue
		}
		for _, p := range e.Status.Peers {
			for _, w := range p.Words {
				w = hostIn(w)
				if hosts[w] == nil {
					hosts[w] = map[string]bool{}
				}
				hosts[w][e.Group] = true
			}
		}
	}
	return hosts
}

// hostIn returns an alias without its port.
func hostIn(word string) string { return cmp.Or(hostOf(trimScheme(word)), word) }

// FindGroup returns the index of the group that the outputs belong to, or -1. Outputs without a group name belong to the
// only group, or to the one that contains their nodes.
func FindGroup(groups []model.Group, name string, outputs []*model.Event) int {
	if i := slices.IndexFunc(groups, func(g model.Group) bool { return g.Group == name }); i >= 0 || name != "" {
		return i
	}
	if len(groups) == 1 {
		return 0
	}

	aliases := map[string]bool{}
	for _, e := range outputs {
		for _, w := range e.Status.Self {
			aliases[trimScheme(w)] = true
		}
	}

	return slices.IndexFunc(groups, func(g model.Group) bool {
		return slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
			return aliases[n.Node] || slices.ContainsFunc(n.Also, func(w string) bool { return aliases[trimScheme(w)] })
		})
	})
}

// Describe adds each member's last reported state to g. If the group has logs, it adds no member that neither responded nor
// votes.
func (s *outputSet) Describe(g *model.Group, hasLogs bool) {
	newest := map[*history.Member]*snapshot{}
	for _, l := range s.snapshots {
		if l.by != nil && l.silent == nil {
			newest[l.by] = l
		}
	}

	for _, m := range s.members {
		l := newest[m]
		i := slices.IndexFunc(g.Nodes, func(n model.NodeState) bool { return n.Node == m.Name })
		if i < 0 {
			if l == nil && !slices.Contains(s.voters, m) && hasLogs {
				continue
			}
			g.Nodes = append(g.Nodes, model.NodeState{Node: m.Name, Role: model.UnknownRole.String(), Summary: "its log was not provided",
				Also: slices.DeleteFunc(slices.Clone(m.Aliases), func(w string) bool { return w == m.Name || w[0] == 0 }), Sources: []string{}})
			i = len(g.Nodes) - 1
		}

		n := &g.Nodes[i]
		if l == nil {
			continue
		}

		put := func(to **uint64, f number) {
			if f.ok() && (*to == nil || **to < f.n) {
				*to = new(f.n)
			}
		}

		if !n.Logged && l.role != model.UnknownRole {
			n.Role = l.role.String()
		}

		put(&n.Term, l.term)
		put(&n.Commit, l.commit)
		put(&n.Last, l.last)
		put(&n.Applied, l.applied)
	}

	if len(g.Voters) == 0 {
		for _, m := range s.voters {
			g.Voters = append(g.Voters, m.Name)
		}
	}
}

// NameOf returns the name of the node that produced an output.
func (s *outputSet) NameOf(e *model.Event) string {
	if m := s.findMember(s.self(e)); m != nil {
		return m.Name
	}
	return phrase.UnnamedNode
}
