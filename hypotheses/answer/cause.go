package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// LimitCause returns the cause of some findings as far as the evidence supports it, or nil. Only the member table says that a node is down,
// and an unknown state gets no generic cause.
func LimitCause(g *model.Group, found *model.Findings) *model.CauseFinding {
	c := found.Cause
	if c == nil {
		return nil
	}

	nodes, certainty, says := found.Suspects(), found.Certainty(), c.Summary
	lasts := found.IsFailing() && found.Symptom.Until == nil
	if lasts && causes.Has(c.Rule, causes.NodeIsDown) && mayStillRun(g, nodes) {
		if !causes.Has(c.Rule, causes.LacksQuorum) {
			certainty = model.Possible
		}
		if certainty != model.Proven && says != "" && !isAnyRunning(g, nodes) {
			says = Say("not-responding", About(g, nodes))
		}
	}

	if causes.Has(c.Rule, causes.IsGeneric) && isGuess(g, found, certainty) {
		return nil
	}
	return &model.CauseFinding{Certainty: certainty, Possible: c.Possible, Requirement: c.Requirement, Steps: c.Steps,
		Deviation: c.Deviation, Finding: model.Finding{Rule: c.Rule, Basis: c.Basis, Nodes: c.Nodes, Summary: says, Lines: c.Lines}}
}

// isGuess reports whether a cause with this certainty is offered for a state or a stall that the logs do not explain.
func isGuess(g *model.Group, found *model.Findings, certainty model.Certainty) bool {
	e, cause := deref(episodeAt(g, found.Episode())), found.CauseName()

	switch certainty {
	case model.Possible:
		return found.State() == model.Open || found.Point() == "" && e.Index != nil
	case model.Likely:
		hasExited := causes.Has(cause, causes.NodeIsDown) && !mayStillRun(g, found.Suspects())
		explainsPastOutage := e.FailurePoint != nil && !e.IsOngoing() && !causes.Has(cause, causes.IsConsequence)
		return found.State() == model.Open && !hasExited && !explainsPastOutage
	}
	return false
}

// IsUnexplainedDelay reports whether findings state how long something takes, and at most guess why.
func IsUnexplainedDelay(found *model.Findings) bool {
	isGuess := !found.IsProven() && causes.Has(found.CauseName(), causes.MayBeLatency)
	statesDuration := deref(found.Symptom.Claim).Kind == model.ClaimDuration
	isMeasured := len(found.Support.Checks) > 0
	return statesDuration && !isMeasured && (found.CauseName() == "" || isGuess)
}

// mayStillRun reports whether the member table has any of the nodes as neither down nor stopped.
func mayStillRun(g *model.Group, nodes []string) bool {
	return slices.ContainsFunc(g.Members, func(m model.MemberState) bool {
		return slices.Contains(nodes, m.Name) && m.Status != model.MemberDown && m.Status != model.MemberStopped
	})
}

func isAnyRunning(g *model.Group, nodes []string) bool {
	return slices.ContainsFunc(nodes, func(n string) bool { return g.Members.StatusOf(n) == model.MemberRunning })
}
