package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// FindInViolation returns the findings of an impossible state that leaves its group in the given state. The violation is its own cause,
// unless a broken rule has led to it.
func (s *Source) FindInViolation(g *model.Group, v *model.Violation, state model.AnswerState) model.Findings {
	x := deref(v.Explanation)
	fact := FindingOfViolation(g, v)
	fact.Lines = AddLines(withErrors(fact.Lines, x.Errors), x.HistoryLines)

	symptom := NewSymptom(Headline{State: state, Says: fact.Summary}, fact)
	symptom.IsUnsafe, symptom.Point, symptom.Detail = v.Unsafe, s.FindOutagePoint(g), x.History
	if len(fact.Lines) > 0 && fact.Lines[0].Time != "" {
		symptom.Since = new(fact.Lines[0].Time)
	}

	cause := &model.CauseFinding{Finding: model.Finding{Rule: v.Name, Basis: fact.Basis, Nodes: v.Nodes, Lines: fact.Lines},
		Certainty: model.Proven, Steps: withMeasurement(s.adviseOnViolation(g, v), v.Explanation)}

	// A known mistake is the headline already, and has its own step.
	var others []model.Finding
	if v.Mistake == "" {
		symptom.Detail, others = JoinSentences(x.History, ToSentence(v.Summary)), s.ListOutage(g)
		if !IsProduct(s.report.System) {
			cause.Requirement = v.Rule
		}
	}

	d := x.Deviation
	switch {
	case d == nil:
		return model.Findings{Symptom: symptom, Cause: cause, Others: others}
	case deref(d.Cause) == v.Name: // the violation is the broken rule itself
		return model.Findings{Symptom: symptom, Cause: cause, Others: others, Deviations: []model.Deviation{*d}}
	}

	// The impossible state stays the named cause. If it is unsafe, its lines and its step stay too, since they are the proof of that.
	led := causeOfExplanation(&x, nil)
	led.Rule = v.Name
	if v.Unsafe {
		led.Certainty, led.Lines = model.Proven, AddLines(selectProof(v.Evidence), led.Lines)
		led.Steps = slices.Concat(led.Steps, cause.Steps)
	}
	return model.Findings{Symptom: symptom, Cause: led, Others: others, Deviations: []model.Deviation{*d}}
}

// FindingOfViolation returns an impossible state as a finding.
func FindingOfViolation(g *model.Group, v *model.Violation) model.Finding {
	f := model.Finding{Rule: v.Name, Basis: model.ProvenBasis, Nodes: v.Nodes, Summary: SayCause(v.Name, v.Title, About(g, v.Nodes)),
		Lines: selectProof(v.Evidence)}
	if v.SelfReported {
		f.Basis = model.ObservedBasis
	}
	if v.Mistake != "" {
		f.Summary = ToSentence(v.Summary)
	}
	return f
}

// FindingOfEpisode returns the symptom of an episode as a finding.
func (s *Source) FindingOfEpisode(g *model.Group, e *model.Episode) model.Finding {
	return s.FindSymptom(g, IndexOf(g, e), s.HeadlineDuring(g, e)).Finding
}

// FindOutagePoint returns the failure point of the episode that leaves a group down, or the empty string.
func (s *Source) FindOutagePoint(g *model.Group) string {
	return deref(deref(s.findOutage(g)).FailurePoint)
}

// ListOutage returns the located outage beside an impossible state, unless it only restates that.
func (s *Source) ListOutage(g *model.Group) []model.Finding {
	e := s.findOutage(g)
	if e == nil || e.FailurePoint == nil || !FollowsEntry(e) && len(e.Causes) == 0 {
		return nil
	}
	return []model.Finding{s.FindingOfEpisode(g, e)}
}

func (s *Source) adviseOnViolation(g *model.Group, v *model.Violation) []model.AnswerStep {
	code := CodeStep(v.Name, "", LibraryOf(g, s.report.System))
	switch {
	case s.IsBeforeRemedies:
	case g.IsOfTest() && v.Mistake == "" && code != "": // a test has no cluster to repair
		return []model.AnswerStep{{Says: ToSentence(code)}}
	case v.Remedy != "":
		return []model.AnswerStep{{Says: ToSentence(v.Remedy), Destroys: !g.IsInstrumented && causes.Has(v.Name, causes.RemedyMovesData)}}
	case v.Unsafe:
		return []model.AnswerStep{{Says: Say("stop-writes", phrase.Values{})}}
	}
	return nil
}
