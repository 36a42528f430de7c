package serverlogs

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// withdrawMembers removes the member table if the only log interleaves nodes that it does not identify. The table would
// show the file as a member, and the nodes that wrote it as having no log.
func (r *groupBuilder) withdrawMembers(g *model.Group, a *model.Answer) {
	if r.conditions.Interleaved == nil {
		return
	}
	g.Members = model.Members{}
	a.Unknown = slices.Insert(a.Unknown, 0, "This log mixes several nodes or groups, and does not say which wrote a line. Split it by node.")
}
