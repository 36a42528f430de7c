package timeline

import (
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// noteMembers records every member that a node's configuration has had, if its lines name no group.
func (f *sourceFeed) noteMembers(e *model.Event) {
	if e.Group != "" || e.Node == 0 {
		return
	}
	if f.members == nil {
		f.members = map[model.NodeID][]model.NodeID{}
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

	clusters := findClusters(nodes, t.store.feeds[k].members)
	if len(clusters) < 2 {
		return
	}

	groups := map[string]map[model.NodeID]*nodeRows{}
	for _, ids := range clusters {
		if len(ids) < 2 {
			return
		}

		rows := map[model.NodeID]*nodeRows{}
		name := []string{"nodes"}
		for _, n := range ids {
			rows[n] = nodes[n]
			name = append(name, t.Names.NodeName(n))
		}
		groups[strings.Join(name, "-")] = rows
	}

	delete(t.groups, "")
	maps.Copy(t.groups, groups)
}

// findClusters groups the nodes that are connected through their members. Each list is sorted.
func findClusters(nodes map[model.NodeID]*nodeRows, members map[model.NodeID][]model.NodeID) (clusters [][]model.NodeID) {
	neighbours := map[model.NodeID][]model.NodeID{}
	for n := range nodes {
		for _, m := range members[n] {
			neighbours[n] = append(neighbours[n], m)
			neighbours[m] = append(neighbours[m], n)
		}
	}

	isSeen := map[model.NodeID]bool{}
	for first := range nodes {
		if isSeen[first] {
			continue
		}

		isSeen[first] = true
		reached := []model.NodeID{first}
		for i := 0; i < len(reached); i++ {
			for _, m := range neighbours[reached[i]] {
				if !isSeen[m] {
					isSeen[m] = true
					reached = append(reached, m)
				}
			}
		}

		// A member without lines connects others, but has no lane.
		reached = slices.DeleteFunc(reached, func(n model.NodeID) bool { return nodes[n] == nil })
		slices.Sort(reached)
		clusters = append(clusters, reached)
	}
	return clusters
}
