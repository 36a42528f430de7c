package serverlogs

import (
	"github.com/raftdiag/raftdiag/model"
)

// hideInterleaved removes the member table if the only log interleaves nodes that it does not identify. The table would
// show the file as a member, and the nodes that wrote it as having no log. It returns the limit that says so.
func (r *groupBuilder) hideInterleaved(g *model.Group) []string {
	if r.conditions.Interleaved == nil {
		return nil
	}
	g.Members = model.Members{}
	return []string{"This log mixes several nodes or groups, and does not say which wrote a line. Split it by node."}
}
