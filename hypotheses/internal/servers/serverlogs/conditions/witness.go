package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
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

// removeWitnesses takes the witnesses out of the nodes that an answer is about. What a client
// reports is true of the member that it uses, and its log does not say which one that is.
func (v *view) removeWitnesses(a *model.Answer) {
	isWitness := map[string]bool{}
	for _, m := range v.Members {
		isWitness[m.Name] = isWitness[m.Name] || m.IsWitness
	}
	without := func(names []string) []string {
		return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return isWitness[name] })
	}

	a.Nodes, a.CauseNodes = without(a.Nodes), without(a.CauseNodes)
	if a.Claim != nil {
		a.Claim.Nodes = without(a.Claim.Nodes)
	}

	for i, step := range a.Steps {
		if step.On != nil && len(without([]string{*step.On})) == 0 {
			a.Steps[i].On = nil
		}
	}
}
