package conditions

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// doubtAllClear replaces an all-clear with an open answer if the logs of several members end with them as the leader, or that
// of a leader ends before it has learnt of its successor, or a member has brought the data of another cluster. A past incident
// keeps its cause.
func (v *view) doubtAllClear(end *End) {
	a := &end.Claim.Answer
	if !answer.IsAllClear(a) {
		return
	}

	var current, replaced, merged []*history.Member
	var leads, elections, merges []*history.Fact
	for _, m := range v.Members {
		if lines := v.findMerge(m); lines != nil {
			merged, merges = append(merged, m), append(merges, lines...)
		}

		lead := v.Table.FindLastLead(m, v.group)
		if lead == nil || m.IsWitness || v.Table.HasExited(m) || v.IsRetired(m, history.Forever) {
			continue
		}
		if a.State == model.Fine && v.Table.IsHandedOver(lead) {
			continue
		}

		if successor := v.Table.FindSuccessor(lead); successor != nil {
			replaced, elections = append(replaced, m), append(elections, successor.Line, lead.Line)
		} else {
			current, leads = append(current, m), append(leads, lead.Line)
		}
	}

	var doubt string
	switch {
	case len(current) > 1:
		doubt = "the logs end with several leaders"
		*a = *v.answerInconclusive("several-leaders", current, leads...)
		a.Steps = []model.AnswerStep{{Says: v.States["compare-members"]}}
	case len(merged) > 0:
		doubt = "a member joined with the data of its own cluster"
		*a = *v.answerInconclusive("merged-clusters", merged, merges...)
		a.Steps = []model.AnswerStep{{Says: values{nodes: v.nameNodes(merged)}.fill(v.States["compare-data"])}}
	case len(replaced) > 0:
		doubt = "a leader was replaced, and no line shows that it rejoined"
		*a = *v.answerInconclusive("replaced-leader", replaced, elections...)
		a.Steps = []model.AnswerStep{{Says: values{nodes: v.nameNodes(replaced)}.fill(v.States["check-replaced"])}}
	}

	// After an outage the verdict is a fault already, and another episode would report it as a second incident.
	if doubt != "" && (v.finding == nil || !v.finding.HadOutage) {
		end.IsSettled, end.Says = false, doubt
	}
}
