package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// findInBreach returns the findings of a group whose worst breach leads. That harm is the symptom, and the earliest breach that can explain
// it is the cause. v is the harm as an impossible state, and may be nil.
func (dc *Decider) findInBreach(g *model.Group, v *model.Violation) model.Findings {
	breaches := g.Breaches()
	harm := &breaches[0]
	origin := &breaches[max(0, slices.IndexFunc(breaches, func(d model.Deviation) bool { return d.Explains }))]

	// Without a cause, a violation has the history of the node at fault, and the measurement that follows from it.
	x := generic.Deref(generic.Deref(v).Explanation)
	var history model.Explanation
	if x.Deviation == nil {
		history = x
	}

	symptom := answer.NewSymptom(answer.HeadlineOfDeviation(harm, dc.StateOfGroup(g)),
		model.Finding{Rule: harm.Rule, Basis: answer.BasisOf(harm), Nodes: harm.Nodes,
			Lines: answer.AddLines(harm.Proof, history.HistoryLines)})
	if at := keyLines(origin); len(at) > 0 && at[len(at)-1].Time != "" {
		symptom.Since = new(at[len(at)-1].Time)
	}

	blamed := *origin
	blamed.Explains = true
	cause := answer.CauseOfDeviation(&blamed, cmp.Or(harm.Certainty, model.Proven))
	cause.Rule = generic.Deref(harm.Cause)
	if origin == harm {
		cause.Summary, cause.Lines = "", symptom.Lines
	} else {
		blamed.Certainty, cause.Lines = model.Likely, answer.AddLines(keyLines(origin), keyLines(harm))
	}

	if v == nil {
		return model.Findings{Symptom: symptom, Cause: cause, Deviations: []model.Deviation{blamed}}
	}

	symptom.Nodes, symptom.IsUnsafe, symptom.Point, symptom.Detail = v.Nodes, v.Unsafe, dc.FindOutagePoint(g), history.History
	cause.Certainty = model.Proven
	if history.NextStep != "" {
		cause.Steps = slices.Insert(cause.Steps, 0, model.AnswerStep{Says: history.NextStep})
	}

	// A rule that explains an ongoing stall is a finding of its own.
	others, deviations := dc.ListOutage(g), []model.Deviation{blamed}
	if d := x.Deviation; d != nil && d.Rule != harm.Rule && d.Rule != origin.Rule {
		others, deviations = append(others, answer.FindingOfDeviation(d)), append(deviations, *d)
		deviations[1].Explains = false
	}
	return model.Findings{Symptom: symptom, Cause: cause, Others: others, Deviations: deviations}
}

// keyLines returns the line that breaks an invariant, and the first other one.
func keyLines(d *model.Deviation) []model.Quote {
	if k := slices.IndexFunc(d.Proof, func(q model.Quote) bool { return q.IsDecisive }); k > 1 {
		return []model.Quote{d.Proof[0], d.Proof[k]}
	}
	return slices.Clone(d.Proof[:min(2, len(d.Proof))])
}

// listUnusedBreach returns the worst breach if some findings do not state it. Beside a violation that no breach explains, it returns
// the first other one that is a bug of its own.
func listUnusedBreach(g *model.Group, first lead, found *model.Findings) []model.Finding {
	breaches := g.Breaches()
	k := -1
	switch {
	case len(breaches) == 0:
	case first.breach == nil:
		if name := generic.Deref(breaches[0].Cause); name == "" || name != found.CauseName() {
			k = 0
		}
	case first.violation != nil && found.Cause.Deviation.Rule == first.breach.Rule:
		k = slices.IndexFunc(breaches, func(d model.Deviation) bool { return d.Rule != first.breach.Rule && len(d.Parts) > 0 })
	}

	if k < 0 || hasRule(found.Deviations, breaches[k].Rule) {
		return nil
	}
	return []model.Finding{answer.FindingOfDeviation(&breaches[k])}
}

// withBreaches returns some deviations, followed by the breaches of other rules.
func withBreaches(deviations, breaches []model.Deviation) []model.Deviation {
	all := slices.Clone(deviations)
	for _, d := range breaches {
		if k := slices.IndexFunc(all, func(o model.Deviation) bool { return o.Rule == d.Rule }); k >= 0 {
			all[k].IsInvariant = true
		} else {
			d.Explains = false
			all = append(all, d)
		}
	}
	return all
}

func hasRule(list []model.Deviation, name string) bool {
	return slices.ContainsFunc(list, func(d model.Deviation) bool { return d.Rule == name })
}
