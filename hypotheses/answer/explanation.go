package answer

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// FindingOfDeviation returns a broken rule as a finding beside the symptom, with its location and its count.
func FindingOfDeviation(d *model.Deviation) model.Finding {
	basis := BasisOf(d)
	if d.Basis == model.ObservedBasis { // that a call is blocked is a fact, even if it only may be the cause
		basis = d.Basis
	}
	return model.Finding{Rule: d.Rule, Basis: basis, Nodes: d.Nodes, Summary: SayDeviation(d), Lines: d.Proof}
}

// FindDeviation returns that of some deviations which a finding states, or nil. A rule may be broken at several places.
func FindDeviation(deviations []model.Deviation, f model.Finding) *model.Deviation {
	for i, d := range deviations {
		if d.Rule == f.Rule && (len(d.Proof) == 0 || isQuoted(f.Lines, d.Proof[0])) {
			return &deviations[i]
		}
	}
	return nil
}

// BasisOf returns what a deviation rests on.
func BasisOf(d *model.Deviation) model.Basis {
	// The way in which the run ended can establish a breach, or a hint about calls. It cannot prove that another rule's line is missing.
	isEstablished := d.Explains && (d.IsInvariant || d.Level != "")

	switch {
	case d.Rule == "panic", d.Rule == testfail.DataRace.Name: // the runtime reports these itself
		return model.ObservedBasis
	case d.IsSuspect && !d.Explains:
		return model.InferredBasis
	case isEstablished && d.Basis == model.InferredBasis:
		return model.ProvenBasis
	}
	return cmp.Or(d.Basis, model.ProvenBasis)
}

// CauseOfDeviation returns a broken rule as a cause, with its lines and its step.
func CauseOfDeviation(d *model.Deviation, certainty model.Certainty) *model.CauseFinding {
	return &model.CauseFinding{Certainty: certainty, Deviation: d, Steps: []model.AnswerStep{{Says: d.NextStep}},
		Finding: model.Finding{Rule: deref(d.Cause), Basis: BasisOf(d), Nodes: d.Nodes, Summary: d.Summary, Lines: d.Proof}}
}

// causeOfExplanation returns the broken rule of x as the likely cause, with the program's own errors. absent are the nodes that
// the finding blames without it.
func causeOfExplanation(x *model.Explanation, absent []string) *model.CauseFinding {
	cause := CauseOfDeviation(x.Deviation, model.Likely)
	cause.Lines = withErrors(cause.Lines, x.Errors)
	if cause.Rule == causes.DeadVoters { // they may be more than those that have crashed
		cause.Nodes = absent
	}
	return cause
}

// withErrors puts a program's errors among the lines of a finding. The first screen quotes the first lines, and an error says more than
// the second of those.
func withErrors(lines, errors []model.Quote) []model.Quote {
	return slices.Insert(slices.Clone(lines), min(1, len(lines)), errors...)
}

// findUnexplained returns the explanation of an episode if that has no broken rule, and its cause is no more than a guess or an
// observation. Otherwise it returns nil.
func findUnexplained(g *model.Group, e *model.Episode) *model.Explanation {
	x, c := e.Explanation, firstCause(e)
	switch {
	case x == nil, x.Deviation != nil:
		return nil
	case c == nil:
		return x
	}

	// An error on the failing path says more than a cause that rests on missing messages.
	kind := KindOf(g, e, c)
	isObservation := len(causes.Get(c.Name).Observed.Possible) > 0
	hasOwnError := x.NextStep != "" && kind != model.StatedCause
	if isObservation || hasOwnError || kind == model.InferredCause {
		return x
	}
	return nil
}

// withMeasurement puts the step that narrows a finding down before those that list what might be wrong. x may be nil.
func withMeasurement(steps []model.AnswerStep, x *model.Explanation) []model.AnswerStep {
	if x == nil || x.NextStep == "" {
		return steps
	}
	return slices.Concat([]model.AnswerStep{{Says: x.NextStep}}, steps)
}
