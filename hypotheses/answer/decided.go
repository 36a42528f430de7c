package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// OfReport returns the answer of a report, and the group that it is about. The answer is nil if nothing was read, and the group if
// the report has none.
func OfReport(r *model.Report) (*model.Answer, *model.Group) {
	if r.Verdict == nil {
		return nil, nil
	}

	g := MainGroup(r)
	if r.Answer == nil {
		return sayUndecided(deref(g).Group), g
	}
	return r.Answer, g
}

// OfGroup returns the answer of one of the report's groups.
func (s *Source) OfGroup(g *model.Group) *model.Answer {
	switch {
	case g.Answer != nil:
		return g.Answer
	case !g.Short():
		return sayUndecided(g.Group)
	case s.FindDoubt(g) != NoDoubt:
		return s.of(g, model.Findings{Symptom: Undecided(CommitsUnknown)})
	}

	// A shortened group is healthy, and has dropped its findings with its details.
	headline := Headline{State: s.StateOfGroup(g), Says: Say("fine", phrase.Values{Count: s.Extent().Lines})}
	return s.of(g, model.Findings{Symptom: NewSymptom(headline, model.Finding{Basis: model.InferredBasis})})
}

// sayUndecided stands for an answer that is missing. Package diagnose returns no such report.
func sayUndecided(group string) *model.Answer {
	symptom := Undecided("This report has no answer.", model.AnswerStep{Says: "Analyze its logs again."})
	return new(Source).of(&model.Group{Group: group}, model.Findings{Symptom: symptom})
}

// OfDoubt returns the answer that says only why the state is not known.
func OfDoubt(why string) *model.Answer {
	return new(Source).of(&model.Group{}, model.Findings{Symptom: Undecided(why)})
}

// OfViolation returns the answer about one impossible state, whatever else its group has.
func (s *Source) OfViolation(g *model.Group, v *model.Violation) *model.Answer {
	return s.of(g, s.FindInViolation(g, v, s.stateOfViolation(g, v)))
}

// OfEpisode returns the answer about one episode, whatever else its group has.
func (s *Source) OfEpisode(g *model.Group, e *model.Episode) *model.Answer {
	return s.of(g, s.FindInEpisode(g, IndexOf(g, e), s.HeadlineAfter(g, e)))
}

// OfRecovery returns the answer about the episode from which a group has recovered, with the cause that the group's answer gives it.
func (s *Source) OfRecovery(g *model.Group, e *model.Episode) *model.Answer {
	a := g.Answer
	cause := &model.CauseFinding{Certainty: a.Certainty,
		Finding: model.Finding{Rule: deref(a.Cause), Basis: a.CauseKind.Basis(), Nodes: a.CauseNodes, Summary: a.Because}}
	return s.of(g, model.Findings{Symptom: s.FindSymptom(g, IndexOf(g, e), s.HeadlineAfter(g, e)), Cause: cause})
}

// OfListed returns the answer that a group's list of incidents has for one of them.
func (s *Source) OfListed(g *model.Group, x *model.Incident) *model.Answer {
	symptom := &model.StateFinding{Finding: model.Finding{Nodes: x.Nodes, Summary: x.Headline, Lines: slices.Clip(x.Evidence)},
		State: x.State, Certainty: x.Certainty, Point: deref(x.FailurePoint)}
	if x.Cause == nil {
		return s.of(g, model.Findings{Symptom: symptom})
	}
	cause := &model.CauseFinding{Finding: model.Finding{Rule: *x.Cause}, Certainty: x.Certainty}
	return s.of(g, model.Findings{Symptom: symptom, Cause: cause})
}

func (s *Source) of(g *model.Group, found model.Findings) *model.Answer {
	return s.Choose(Input{Group: g, Logs: found, IsOfIncident: true})
}

// MarkOf returns what a finding alone shows of its step; e may be nil. A hypothesis is also ruled_out when another one is the
// failure point, but its step is shown only if lines support that.
func MarkOf(g *model.Group, e *model.Episode, f *model.HypothesisResult) model.Mark {
	point := ""
	if e != nil && e.Impact != model.NoImpact {
		point = StopPoint(e)
	}

	switch {
	case f.Verdict == model.Confirmed:
		return model.MarkBroken
	case f.Verdict != model.RuledOut:
		return model.MarkUndecided
	case IsConsequence(e, f), (point == causes.NoLeader || point == causes.NoQuorum) && !FollowsEntry(e):
		return model.MarkNotReached
	case causes.Get(f.Name).ID == "", e != nil && len(e.Followers) > 0 && len(f.Evidence) > 0:
		return model.MarkShown
	case point != "" && point != causes.ApplyStalled:
		return model.MarkUndecided
	case SeesCommits(g) || len(f.Evidence) > 0:
		return model.MarkShown
	}
	return model.MarkUndecided
}
