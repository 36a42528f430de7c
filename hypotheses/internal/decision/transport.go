package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// followMessages is the next step where messages go missing, and a trace of calls cannot show where.
const followMessages = "Check that the Ready loop sends all of Ready.Messages promptly, " +
	"and that the receiver passes each to Step(). Then check the network."

// leaveTransportOpen removes what an episode claims about the way from a Ready to a peer's Step. The calls into etcd's raft
// show only those two ends, so an unsent message, a lost one and one that is never stepped all look the same.
func leaveTransportOpen(e *model.Episode) {
	e.Causes = slices.Clone(e.Causes)
	e.Assumes = "" // every Ready and every Step is traced
	point := cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint)
	if len(e.Causes) > 0 && locatesLoss(e.Causes[0]) {
		first := e.Causes[0]
		e.IsLossUntraced = true
		e.Remedy = followMessages
		e.Causes = []model.Cause{} // the other causes are less likely still

		if point == "" { // the headline needs a cause
			e.Causes = append(e.Causes, model.Cause{Name: causes.Unreachable, Nodes: first.Nodes, Evidence: first.Evidence, Remedy: e.Remedy,
				Summary: "messages are lost or delayed between Ready and Step"})
		}
	}
	e.Causes = slices.DeleteFunc(e.Causes, locatesLoss)
}

func locatesLoss(c model.Cause) bool {
	return causes.Has(c.Name, causes.BlamesNetwork) ||
		slices.Contains([]string{causes.AnswerNotSent, causes.DroppedBeforeSend, causes.SenderBlocked}, c.Name)
}
