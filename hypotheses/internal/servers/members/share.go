package members

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Share gives the groups of a trace and of the same servers' logs the same row for each member that both know. The trace names a
// member by its ID, which the logs have among its aliases. Each table keeps its names.
func Share(traced, logged *model.Group) {
	for _, n := range logged.Nodes {
		i := slices.IndexFunc(traced.Members, func(m model.MemberState) bool { return m.Name == n.Node || slices.Contains(n.Also, m.Name) })
		ofLogs := logged.Members.Find(n.Node)
		if i < 0 || ofLogs == nil {
			continue
		}

		row := traced.Members[i]
		id := row.Name
		row.Name = n.Node
		*ofLogs = Merge(model.Members{*ofLogs}, model.Members{row})[0]

		// Only the library knows for sure who votes.
		traced.Members[i] = *ofLogs
		traced.Members[i].Name = id
		traced.Members[i].Voter = row.Voter
		traced.Members[i].Joint = row.Joint
	}
}
