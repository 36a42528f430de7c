package history

import (
	"slices"
	"strings"
)

// Histories holds the history of each cluster in the input, sorted by Cluster.
type Histories []*History

// FindCluster takes a group name from the report. It returns the history of its cluster, or nil, and the group's name in the
// logs.
func (all Histories) FindCluster(group string) (found *History, name string) {
	name = group
	try := func(cluster, own string) {
		i, _ := slices.BinarySearchFunc(all, cluster, func(h *History, c string) int { return strings.Compare(h.Cluster, c) })
		for ; i < len(all) && all[i].Cluster == cluster; i++ {
			if found == nil || found.Groups[name] == nil {
				found, name = all[i], own
			}
		}
	}

	// Both parts of the name may contain slashes, and either may be missing.
	try("", group)
	for i, c := range group {
		if c == '/' && i > 0 {
			try(group[:i], group[i+1:])
		}
	}
	try(group, "")
	return found, name
}

// FindGroup is like FindCluster, but returns nil unless the history has a Leadership for the group.
func (all Histories) FindGroup(group string) (*History, string) {
	if h, name := all.FindCluster(group); h != nil && h.Groups[name] != nil {
		return h, name
	}
	return nil, group
}
