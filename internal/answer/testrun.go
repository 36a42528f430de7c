package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// excuseStoppedNodes keeps a node that stops from being the answer for a failed test: tests
// stop nodes on purpose, and all of them when they end.
func excuseStoppedNodes(a *raftdiag.Answer, g *raftdiag.Group) {
	if g.Test == "" || a.FailurePoint != nil || !causes.Has(deref(a.Cause), causes.EndsProcess) {
		return
	}
	also := a.Also
	if len(a.Nodes) > 0 {
		also = slices.Insert(slices.Clone(also), 0, say("test-stops-node", about(g, a.Nodes)))
	}
	*a = raftdiag.Answer{State: raftdiag.Open, Scope: a.Scope, Certainty: raftdiag.Proven, Group: a.Group, Nodes: a.Nodes,
		Headline: say("test-open", values{}), Also: also, Proof: a.Proof, Harmless: a.Harmless}
}
