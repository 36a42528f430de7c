package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// findBasis returns how the lines support a candidate. isPast says that its incident has ended.
func (v *view) findBasis(c candidate, isPast bool) model.Basis {
	nodes := c.suspects
	if c.name == causes.DeadVoters && len(nodes) == 0 {
		nodes = v.dead
	}

	switch {
	case c.name == "", v.isCauseStated(c, isPast), c.restatesLines():
		return model.ObservedBasis
	case v.isInferred(c.name, nodes), v.isIdentityGuess(c), c.certainty == model.Possible:
		return model.InferredBasis
	case causes.Has(c.name, causes.NodeIsDown): // refused connections or a second start show it
		return model.ProvenBasis
	}
	return model.ObservedBasis
}

// isCauseStated reports whether a line states a candidate.
func (v *view) isCauseStated(x candidate, isPast bool) bool {
	if x.name == causes.DeadVoters && !isPast {
		return !slices.ContainsFunc(v.dead, func(m *history.Member) bool { return !v.Table.LoggedExit(m) })
	}

	c := x.source
	if c == nil || len(c.parts) > 0 {
		return false
	}
	return c.isStated() || c.Cause == x.name && c.Certainty == model.Proven
}

// isInferred reports whether a cause that no line states goes beyond what the lines show of its nodes.
func (v *view) isInferred(cause string, nodes []*history.Member) bool {
	if causes.Has(cause, causes.NodeIsDown) {
		isShownDown := func(m *history.Member) bool { return v.Table.HasExited(m) || len(v.Runs[m.Index]) > 1 }
		return len(nodes) == 0 || len(generic.Filter(nodes, isShownDown)) < len(nodes)
	}
	return causes.Has(cause, causes.FromSymptoms|causes.BlamesNetwork)
}

// isIdentityGuess reports whether a candidate for an untested system blames an ID, an address or a membership. A failed
// join may be retried with success, and two logs with one ID may come from one process.
func (v *view) isIdentityGuess(x candidate) bool {
	isOfIdentity := causes.Has(x.name, causes.IsOfIdentity)
	if c := x.source; c != nil {
		isOfIdentity = c.Layer == "identity"
	}
	return isOfIdentity && !v.IsTested()
}

// restatesLines reports whether a cause only names what its lines report: a missing majority, or a peer that does not respond.
func (x candidate) restatesLines() bool {
	if x.source == nil || x.certainty == model.Possible {
		return false
	}

	switch c := x.source; {
	case x.name == causes.QuorumLost: // a missing leader alone has other causes too
		return len(c.parts) > 0
	case c.best.Condition() != "" && c.Cause == x.name: // the rule of its line names it
		return true
	}
	return x.name == causes.Unreachable && len(x.suspects) > 0
}
