package answer

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// IndexOf returns the index of one of a group's episodes.
func IndexOf(g *model.Group, e *model.Episode) int {
	for i := range g.Episodes {
		if e == &g.Episodes[i] {
			return i
		}
	}
	panic("the episode is not one of its group")
}

// FindInEpisode returns the findings of the episode at an index, with the given headline.
func (s *Source) FindInEpisode(g *model.Group, index int, h Headline) model.Findings {
	e := &g.Episodes[index]
	symptom, limits := s.FindSymptom(g, index, h), listLimits(e, h.State)

	if x := deref(e.Explanation); x.Deviation != nil {
		cause := causeOfExplanation(&x, cmp.Or(firstCause(e), &model.Cause{}).Nodes)
		return model.Findings{Symptom: symptom, Cause: cause, Limits: limits, Deviations: []model.Deviation{*x.Deviation}}
	}

	cause := LimitCause(g, &model.Findings{Symptom: symptom, Cause: s.findCause(g, e, symptom)})
	steps := s.adviseOnEpisode(g, e, &model.Findings{Symptom: symptom, Cause: cause})
	if cause != nil {
		cause.Steps = steps
	} else {
		symptom.Steps, symptom.Requirement = steps, s.findRequirement(g, e)
	}

	return model.Findings{Symptom: symptom, Cause: cause, Limits: limits}
}

// FindSymptom returns the symptom of the episode at an index, without steps.
func (s *Source) FindSymptom(g *model.Group, index int, h Headline) *model.StateFinding {
	e := &g.Episodes[index]
	x := deref(findUnexplained(g, e))
	point := cmp.Or(e.MemberPoint, deref(e.FailurePoint))

	lines := AddLines(withErrors(proofOf(e), deref(e.Explanation).Errors), x.HistoryLines)
	symptom := NewSymptom(h, model.Finding{Rule: point, Basis: basisOfEpisode(g, e), Nodes: InvolvedNodes(e), Lines: lines})
	symptom.Scope, symptom.Point, symptom.Episode = scopeOf(g, e), point, &index
	symptom.Since, symptom.Until = e.Start, e.End
	if x := h.Incident; x != nil {
		symptom.Since, symptom.Until = x.Start, x.End
	}

	symptom.Detail = JoinSentences(x.History, s.sayFigures(g, e))
	if e.Assumes != "" {
		symptom.Certainty = model.Likely
	}
	return symptom
}

// basisOfEpisode returns what an episode rests on. The accounts say so for messages. Servers' lines and status outputs state a fault, and
// only fit the rest.
func basisOfEpisode(g *model.Group, e *model.Episode) model.Basis {
	isStated := !hasMessages(g, e) && len(e.Causes) > 0 && e.Causes[0].Proven
	switch {
	case e.Basis != "":
		return e.Basis
	case isStated:
		return model.ObservedBasis
	}
	return model.InferredBasis
}

// sayFigures returns the figures of an episode that its headline lacks.
func (s *Source) sayFigures(g *model.Group, e *model.Episode) string {
	figures := s.detailOf(g, e)
	if figures == s.HeadlineOf(g, e) || findCrash(g).isAllOf(e) { // a crash is a finding of its own, with its message
		figures = ""
	}

	switch {
	case e.Served != nil && e.Impact == model.NoImpact:
		return Say("served", phrase.Values{})
	case e.Served != nil && g.Accounts != nil:
		return JoinSentences(figures, Say("served", phrase.Values{}))
	}
	return figures
}

// listLimits returns what the logs do not show of an episode that leaves its group in a state.
func listLimits(e *model.Episode, state model.AnswerState) (limits []string) {
	switch {
	case e.Served != nil && e.Impact == model.NoImpact:
	case state == model.Open && !e.IsOngoing():
		limits = append(limits, Say("end-unknown", phrase.Values{}))
	case e.Impact == model.NoImpact:
		limits = append(limits, CommitsUnknown)
	}

	for _, what := range slices.Compact([]string{e.Assumes, deref(e.Explanation).Assumes}) {
		if what != "" {
			limits = append(limits, Say("assumes", phrase.Values{What: what}))
		}
	}
	return limits
}

func firstCause(e *model.Episode) *model.Cause {
	if len(e.Causes) == 0 {
		return nil
	}
	return &e.Causes[0]
}

// findCause returns the first cause of an episode, without steps. It is nil if there is none.
func (s *Source) findCause(g *model.Group, e *model.Episode, symptom *model.StateFinding) *model.CauseFinding {
	c := firstCause(e)
	if c == nil {
		return nil
	}

	// The cause names the followers that it affects, and the node to repair is the leader.
	nodes := c.Nodes
	if e.Leader != nil && causes.Has(c.Name, causes.IsOfLeader) && symptom.Point != causes.NoLeader {
		nodes = []string{*e.Leader}
	}

	says := s.causeOf(g, e)
	if e.Mistake != "" || says == s.HeadlineOf(g, e) {
		says = ""
	}

	lines := slices.DeleteFunc(slices.Clone(symptom.Lines), func(q model.Quote) bool { return !isQuoted(c.Evidence, q) })
	return &model.CauseFinding{Certainty: certaintyOf(g, e, c), Requirement: s.findRequirement(g, e),
		Finding: model.Finding{Rule: c.Name, Basis: basisOfCause(g, e, c), Nodes: nodes, Summary: says, Lines: lines}}
}

// basisOfCause returns what a cause rests on. If the messages prove it, that is whatever proves its episode.
func basisOfCause(g *model.Group, e *model.Episode, c *model.Cause) model.Basis {
	kind := KindOf(g, e, c)
	if kind == model.ProvenCause && e.Basis == model.AbsentBasis {
		return e.Basis
	}
	return kind.Basis()
}

// adviseOnEpisode returns the steps for an episode that no broken rule explains. The measurement that narrows it down comes first.
func (s *Source) adviseOnEpisode(g *model.Group, e *model.Episode, found *model.Findings) []model.AnswerStep {
	var steps []model.AnswerStep
	switch {
	case s.IsBeforeRemedies:
		return nil
	case e.Mistake != "":
		steps = []model.AnswerStep{{Says: e.Remedy}}
	case s.isForAuthor(g, e):
		steps = adviseAuthor(g, e, found, LibraryOf(g, s.report.System))
	}

	if len(steps) == 0 {
		steps = Advise(g, found, nil, e.Remedies, cmp.Or(e.ToDecide, g.ToDecide))
	}
	if len(steps)+len(e.Remedies) == 0 && e.Remedy != "" { // a report without remedies and questions
		steps = []model.AnswerStep{{Says: ToSentence(e.Remedy), Destroys: causes.Has(found.CauseName(), causes.RemedyMovesData)}}
	}
	return withMeasurement(steps, findUnexplained(g, e))
}
