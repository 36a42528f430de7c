package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// LimitCause keeps the cause of an answer to what the evidence supports. Only the member table says that a node is down,
// and an answer that does not know the state offers no generic cause.
func LimitCause(a *model.Answer, g *model.Group) {
	cause := deref(a.Cause)
	if IsFailing(a) && a.Until == nil && causes.Has(cause, causes.NodeIsDown) && mayStillRun(g, CauseNodes(a)) {
		if !causes.Has(cause, causes.LacksQuorum) {
			a.Certainty = model.Possible
		}
		if a.Certainty != model.Proven && a.Because != "" && !isAnyRunning(g, CauseNodes(a)) {
			a.Because = Say("not-responding", About(g, CauseNodes(a)))
		}
	}

	if causes.Has(cause, causes.IsGeneric) && isGuess(a, g) {
		a.Cause, a.CauseNodes, a.Because, a.Rule, a.Certainty = nil, nil, "", "", model.Proven
		a.CauseKind = ""
		if len(a.Steps) == 0 || !a.Steps[0].IsFromQuote { // that step does not rest on the cause
			a.Steps = nil
		}
	}
}

// isGuess reports whether an answer offers a cause for a state or a stall that the logs do not explain.
func isGuess(a *model.Answer, g *model.Group) bool {
	var e model.Episode
	if a.Episode != nil && *a.Episode < len(g.Episodes) {
		e = g.Episodes[*a.Episode]
	}

	switch a.Certainty {
	case model.Possible:
		return a.State == model.Open || a.FailurePoint == nil && e.Index != nil
	case model.Likely:
		hasExited := causes.Has(*a.Cause, causes.NodeIsDown) && !mayStillRun(g, CauseNodes(a))
		explainsPastOutage := e.FailurePoint != nil && !e.IsOngoing() && !causes.Has(*a.Cause, causes.IsConsequence)
		return a.State == model.Open && !hasExited && !explainsPastOutage
	}
	return false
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
