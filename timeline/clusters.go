package timeline

import (
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// noteMembers records every member that a node's configuration has had, if its lines name no group.
func (f *sourceFeed) noteMembers(e *raftdiag.Event) {
	if e.Group != "" || e.Node == 0 {
		return
	}
	if f.members == nil {
		f.members = map[raftdiag.NodeID][]raftdiag.NodeID{}
	}
	all := slices.Concat(f.members[e.Node], e.Config.Voters, e.Config.Learners)
	slices.Sort(all)
	f.members[e.Node] = slices.Compact(all)
}

// splitClusters gives each cluster a group of its own, such as nodes-1-2-3, where one log has several
// that share no member. Nodes that are each alone stay in one group: that is a bootstrap mistake.
func (t *Timelines) splitClusters() {
	nodes := t.groups[""]
	k := slices.IndexFunc(t.store.feeds, func(f *sourceFeed) bool { return len(f.members) == len(nodes) })
	if len(nodes) < 4 || k < 0 {
		return
	}

	var clusters [][]raftdiag.NodeID
	for n := range nodes {
		joined := append([]raftdiag.NodeID{n}, t.store.feeds[k].members[n]...)
		clusters = slices.DeleteFunc(clusters, func(c []raftdiag.NodeID) bool {
			overlaps := slices.ContainsFunc(c, func(m raftdiag.NodeID) bool { return slices.Contains(joined, m) })
			if overlaps {
				joined = append(joined, c...)
			}
			return overlaps
		})
		slices.Sort(joined)
		clusters = append(clusters, slices.Compact(joined))
	}

	groups := map[string]map[raftdiag.NodeID]*nodeRows{}
	for _, c := range clusters {
		rows, name := map[raftdiag.NodeID]*nodeRows{}, []string{"nodes"}
		for _, n := range c {
			if nodes[n] != nil {
				rows[n], name = nodes[n], append(name, t.Names.Replace(n.String()))
			}
		}
		if len(rows) < 2 || len(clusters) < 2 {
			return
		}
		groups[strings.Join(name, "-")] = rows
	}

	delete(t.groups, "")
	maps.Copy(t.groups, groups)
}
