package remedies

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// All lists the remedies of a cause in a system for clusters of every size and state, each once.
func (a Advisor) All(cause string, system raftdiag.System) []raftdiag.Remedy {
	var list []raftdiag.Remedy
	for _, c := range []Cluster{{}, {Stuck: true}, {Voters: 1}} {
		c.System = system
		for _, r := range a.For(cause, c) {
			if !slices.ContainsFunc(list, func(o raftdiag.Remedy) bool { return o.Title == r.Title }) {
				list = append(list, r)
			}
		}
	}
	return list
}
