package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// witnessPrefix marks a pack's variant of a condition that is worded for the system's usual clients.
const witnessPrefix = "witness-"

// isReworded reports whether the condition uses such a variant.
func (c *condition) isReworded() bool { return c.node != nil && c.node.IsWitness && c.IsLike(c.name) }

// dropWitnessDuplicates drops the conditions of witnesses that a member's own log shows too.
func (v *view) dropWitnessDuplicates() {
	all := slices.Clone(v.open)
	v.open = slices.DeleteFunc(v.open, func(c *condition) bool {
		return c.node.IsWitness && slices.ContainsFunc(all, func(o *condition) bool {
			return !o.node.IsWitness && o.name == c.name && v.holds(o)
		})
	})
}

// listMemberNames returns the names of nodes, each once and without the witnesses. What a client reports is true of the member
// that it uses, and its log does not say which one that is.
func listMemberNames(nodes []*history.Member) []string {
	names := []string{}
	for _, m := range nodes {
		if !m.IsWitness && !slices.Contains(names, m.Name) {
			names = append(names, m.Name)
		}
	}
	return names
}

func (v *view) isWitness(name string) bool {
	return slices.ContainsFunc(v.Members, func(m *history.Member) bool { return m.IsWitness && m.Name == name })
}
