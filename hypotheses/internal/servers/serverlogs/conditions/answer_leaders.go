package conditions

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// doubtAllClear returns an open answer in place of an all-clear if the logs of several members end with them as
// the leader, or that of a leader ends before it has learnt of its successor.
func (v *view) doubtAllClear(a *raftdiag.Answer) *raftdiag.Answer {
	if !answer.IsAllClear(a) {
		return a
	}

	var current, replaced []*history.Member
	var leads, elections []*history.Fact
	for _, m := range v.Members {
		lead := v.FindLastLead(m, v.group)
		if lead == nil || m.IsWitness || v.hasExited(m) || v.IsRetired(m, history.Forever) {
			continue
		}

		if successor := v.FindSuccessor(lead); successor != nil {
			replaced, elections = append(replaced, m), append(elections, successor.Line, lead.Line)
		} else {
			current, leads = append(current, m), append(leads, lead.Line)
		}
	}

	switch {
	case len(current) > 1:
		v.doubt, v.isPast, v.suspects = "the logs end with several leaders", false, nil
		a = v.answerInconclusive("several-leaders", current, leads...)
		a.Steps = []raftdiag.AnswerStep{{Says: v.States["compare-members"]}}
	case len(replaced) > 0:
		v.doubt, v.isPast, v.suspects = "a leader was replaced, and no line shows that it rejoined", false, nil
		a = v.answerInconclusive("replaced-leader", replaced, elections...)
		a.Steps = []raftdiag.AnswerStep{{Says: values{nodes: v.nameNodes(replaced)}.fill(v.States["check-replaced"])}}
	}
	return a
}
