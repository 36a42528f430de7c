package conditions

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// describeLeaderDoubt returns an open symptom that takes the place of an all-clear in that state, if the logs of several members end
// with them as the leader, or that of a leader ends before it has learnt of its successor, or a member has brought the data of
// another cluster.
func (v *view) describeLeaderDoubt(state model.AnswerState) (symptom, bool) {
	if state != model.Fine && state != model.Recovered {
		return symptom{}, false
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
		if state == model.Fine && v.Table.IsHandedOver(lead) {
			continue
		}

		if successor := v.Table.FindSuccessor(lead); successor != nil {
			replaced, elections = append(replaced, m), append(elections, successor.Line, lead.Line)
		} else {
			current, leads = append(current, m), append(leads, lead.Line)
		}
	}

	describe := func(key, step, doubt string, nodes []*history.Member, lines []*history.Fact) (symptom, bool) {
		s := newSymptom(model.Open, v.say(key, nodes...), lines...)
		s.steps, s.doubt = []model.AnswerStep{{Says: endSentence(v.say(step, nodes...).says)}}, doubt
		return s, true
	}

	switch {
	case len(current) > 1:
		return describe("several-leaders", "compare-members", "the logs end with several leaders", current, leads)
	case len(merged) > 0:
		return describe("merged-clusters", "compare-data", "a member joined with the data of its own cluster", merged, merges)
	case len(replaced) > 0:
		return describe("replaced-leader", "check-replaced", "a leader was replaced, and no line shows that it rejoined", replaced, elections)
	}
	return symptom{}, false
}
