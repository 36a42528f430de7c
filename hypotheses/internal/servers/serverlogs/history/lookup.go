package history

import "strings"

// Histories holds the history of each cluster in the input.
type Histories []*History

// FindCluster takes a group name from the report. It returns the history of its cluster, or nil, and the group's name in the
// logs.
func (all Histories) FindCluster(group string) (*History, string) {
	var found *History
	name := group
	for _, h := range all {
		own, isOf := strings.CutPrefix(group, h.Cluster+"/")
		switch {
		case h.Cluster == "":
			own, isOf = group, true
		case h.Cluster == group:
			own, isOf = "", true
		}
		if isOf && (found == nil || found.Groups[name] == nil) {
			found, name = h, own
		}
	}
	return found, name
}

// FindGroup is like FindCluster, but returns nil unless the history has a Leadership for the group.
func (all Histories) FindGroup(group string) (*History, string) {
	if h, name := all.FindCluster(group); h != nil && h.Groups[name] != nil {
		return h, name
	}
	return nil, group
}
