package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// findKind returns how the cause of an answer is known. It is empty without a cause.
func (v *view) findKind(a *model.Answer) model.CauseKind {
	if a.Cause == nil {
		return ""
	}

	nodes := v.suspects
	if *a.Cause == causes.DeadVoters && len(nodes) == 0 {
		nodes = v.dead
	}

	switch {
	case v.isCauseStated(*a.Cause), v.restatesLines(a):
		return model.StatedCause
	case v.isInferred(*a.Cause, nodes), v.isIdentityGuess(a), a.Certainty == model.Possible:
		return model.InferredCause
	case causes.Has(*a.Cause, causes.NodeIsDown): // refused connections or a second start show it
		return model.ProvenCause
	}
	return model.StatedCause
}

// isCauseStated reports whether a line states the cause of the answer.
func (v *view) isCauseStated(cause string) bool {
	if cause == causes.DeadVoters && !v.isPast {
		return !slices.ContainsFunc(v.dead, func(m *history.Member) bool { return !v.Table.LoggedExit(m) })
	}

	c := v.source
	return c != nil && len(c.parts) == 0 && (c.isStated() || c.Cause == cause && c.Certainty == model.Proven)
}

// isInferred reports whether a cause that no line states goes beyond what the lines show of its nodes.
func (v *view) isInferred(cause string, nodes []*history.Member) bool {
	if causes.Has(cause, causes.NodeIsDown) {
		isShownDown := func(m *history.Member) bool { return v.Table.HasExited(m) || len(v.Runs[m.Index]) > 1 }
		return len(nodes) == 0 || len(generic.Filter(nodes, isShownDown)) < len(nodes)
	}
	return causes.Has(cause, causes.FromSymptoms|causes.BlamesNetwork)
}

// isIdentityGuess reports whether an answer about an untested system blames an ID, an address or a membership. A failed
// join may be retried with success, and two logs with one ID may come from one process.
func (v *view) isIdentityGuess(a *model.Answer) bool {
	isOfIdentity := causes.Has(*a.Cause, causes.IsOfIdentity)
	if c := v.source; c != nil {
		isOfIdentity = c.Layer == "identity"
	}
	return isOfIdentity && !v.IsTested()
}

// restatesLines reports whether a cause only names what its lines report: a missing majority, or a peer that does not respond.
func (v *view) restatesLines(a *model.Answer) bool {
	if v.source == nil || a.Certainty == model.Possible {
		return false
	}

	switch c := v.source; {
	case *a.Cause == causes.QuorumLost: // a missing leader alone has other causes too
		return len(c.parts) > 0
	case c.best.Condition() != "" && c.Cause == *a.Cause: // the rule of its line names it
		return true
	}
	return *a.Cause == causes.Unreachable && len(v.suspects) > 0
}
