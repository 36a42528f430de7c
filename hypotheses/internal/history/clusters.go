package history

import (
	"strings"

	"github.com/raftdiag/raftdiag/timeline"
)

// SplitClusters separates speakers that belong to different clusters although their logs were
// given together. OVN has one cluster for each of its two databases, on the same
// machines, and no server of one knows those of the other. Groups of all other systems
// share their nodes, and so what happens to these.
func SplitClusters(speakers []*timeline.Speaker) [][]*timeline.Speaker {
	var names []string
	parts := map[string][]*timeline.Speaker{}
	for _, sp := range speakers {
		name := ""
		if len(sp.Seen) > 0 && strings.HasPrefix(sp.Seen[0].Group, "OVN_") {
			name = sp.Seen[0].Group
		}
		if parts[name] == nil {
			names = append(names, name)
		}
		parts[name] = append(parts[name], sp)
	}
	out := make([][]*timeline.Speaker, len(names))
	for i, name := range names {
		out[i] = parts[name]
	}
	return out
}
