package facts

import "github.com/raftdiag/raftdiag/model"

// FindingsOf returns findings that give an answer like a. A case has fewer words in the fields of an answer.
func FindingsOf(a *model.Answer) *model.Findings {
	symptom := &model.StateFinding{Finding: model.Finding{Nodes: a.Nodes, Summary: a.Headline, Lines: a.Proof},
		State: a.State, Scope: a.Scope, Certainty: a.Certainty, IsUnsafe: a.Unsafe, Episode: a.Episode, Claim: a.Claim,
		Since: a.Since, Until: a.Until, Detail: a.Detail}
	if a.FailurePoint != nil {
		symptom.Point = *a.FailurePoint
	}

	var others []model.Finding
	for _, summary := range a.Also {
		others = append(others, model.Finding{Summary: summary})
	}

	if a.Cause == nil && a.Because == "" && len(a.CauseNodes)+len(a.PossibleCauses) == 0 {
		symptom.Steps = a.Steps
		return &model.Findings{Symptom: symptom, Others: others, Limits: a.Unknown, Deviations: a.Deviations}
	}

	symptom.Certainty = model.Proven // that of the answer is the cause's
	cause := &model.CauseFinding{Finding: model.Finding{Basis: a.CauseKind.Basis(), Nodes: a.CauseNodes, Summary: a.Because},
		Certainty: a.Certainty, Possible: a.PossibleCauses, Steps: a.Steps}
	if a.Cause != nil {
		cause.Rule = *a.Cause
	}
	return &model.Findings{Symptom: symptom, Cause: cause, Others: others, Limits: a.Unknown, Deviations: a.Deviations}
}
