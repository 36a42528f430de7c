package pace

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// An outline is what a report says about the end of its logs, without any count or time. It is zero for an all-clear.
type outline struct {
	state               model.AnswerState
	group, point, nodes string
}

func outlineOf(r *model.Report) outline {
	if r == nil || r.Answer == nil || answer.IsAllClear(r.Answer) {
		return outline{}
	}

	a := r.Answer
	o := outline{state: a.State, group: a.Group, nodes: strings.Join(a.Nodes, " ")}
	if a.FailurePoint != nil {
		o.point = *a.FailurePoint
	}
	return o
}

// confirms reports whether a preview shows what the last diagnosis did. Either may be nil.
func confirms(preview, whole *model.Report) bool {
	if preview == nil || preview.Answer == nil || whole == nil || whole.Answer == nil {
		return false
	}
	if answer.IsAllClear(whole.Answer) && !isUneventful(preview) {
		return false
	}
	return outlineOf(preview) == outlineOf(whole) && hasSameNodes(preview, whole)
}

// isUneventful reports whether a report has nothing that would be announced, not even an incident that is over.
func isUneventful(r *model.Report) bool {
	hasFinding := func(g model.Group) bool {
		isSlow := g.Latency != nil && g.Latency.Slowdown != nil
		return g.Verdict != model.Healthy || len(g.Episodes) > 0 || len(g.Breaches()) > 0 || isSlow
	}
	return r.Answer.State == model.Fine && !slices.ContainsFunc(r.Groups, hasFinding)
}

// hasSameNodes reports whether each group of a preview has its nodes of the diagnosis, with the same roles and terms as far as the
// preview shows them.
func hasSameNodes(preview, whole *model.Report) bool {
	nodesOf := map[string][]model.NodeState{}
	for i := range whole.Groups {
		nodesOf[whole.Groups[i].Group] = whole.Groups[i].Nodes
	}

	isSame := func(now, was model.NodeState) bool {
		hasNewRole := now.Role != model.UnknownRole.String() && now.Role != was.Role
		hasNewTerm := now.Term != nil && (was.Term == nil || *now.Term != *was.Term)
		return now.Node == was.Node && !hasNewRole && !hasNewTerm
	}
	return !slices.ContainsFunc(preview.Groups, func(g model.Group) bool { return !slices.EqualFunc(g.Nodes, nodesOf[g.Group], isSame) })
}
