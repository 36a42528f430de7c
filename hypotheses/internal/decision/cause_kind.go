package decision

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A judge names the cause that fits best. What an answer may say of it depends on its kind, and on what wrote the lines.

// limitByKind keeps the cause of a new answer within what its kind of evidence supports.
func limitByKind(in verify.Input) {
	a := in.Answer
	if a.Cause == nil && len(a.Deviations) == 0 {
		a.CauseKind = ""
	}

	if in.RestsOnHeuristics() {
		limitHeuristic(a, in.Group)
	}
	if a.Cause == nil {
		if e := in.FindEpisode(); e != nil && len(e.Causes) == 0 && len(e.Followers) > 0 && in.Origin() == answer.Program {
			sayObservation(in)
		}
		return
	}

	isAssertion := a.CauseKind == model.StatedCause && in.RestsOnAssertion()
	if isAssertion {
		a.CauseKind = model.InferredCause
	}

	switch origin := in.Origin(); {
	case a.CauseKind != model.InferredCause:
		if origin == answer.Program && causes.Has(*a.Cause, causes.IsObservation) {
			sayObservation(in)
		}
	case origin == answer.UntestedServer:
		withholdInference(in)
	case origin == answer.Program, isAssertion:
		a.Certainty = model.Possible
		answer.DropLosses(a)
		sayObservation(in)
		answer.SaySilence(a, in.Group, in.FindEpisode())
	case a.Certainty == model.Proven:
		a.Certainty = model.Likely
	}
}

// limitHeuristic weakens an answer whose lines may all be misread.
func limitHeuristic(a *model.Answer, g *model.Group) {
	answer.DropLosses(a)

	switch {
	case causes.Has(generic.Deref(a.Cause), causes.NeedsExactLines):
		withdrawCause(a, g)
		a.Detail = "" // it describes that fault
		a.Steps = []model.AnswerStep{{Says: answer.Say("check-parsing", phrase.Values{}), Run: []string{}}}
	case a.Certainty != model.Proven:
	case a.Cause != nil || answer.IsFailing(a):
		a.Certainty = model.Likely

		// The headline is then the cause, and has no label that would show its certainty.
		if a.Cause != nil && a.Because == "" {
			a.Unknown = append(a.Unknown, answer.Say("heuristic", phrase.Values{}))
		}
	}
}

// sayObservation replaces the sentence and the step of a cause, unless a deviation or a known mistake has more exact ones.
func sayObservation(in verify.Input) {
	e := in.FindEpisode()
	isExplained := len(in.Answer.Deviations) > 0 && in.Answer.Deviations[0].Explains
	if isExplained || in.Group.Replay != nil && answer.MainDeviation(in.Group) != nil || generic.Deref(e).Mistake != "" {
		return
	}
	answer.SayObservation(in.Answer, in.Group, e, answer.LibraryOf(in.Group, in.System))
}

// withholdInference leaves a cause and its step to the episode, which only the full report prints.
func withholdInference(in verify.Input) {
	a := in.Answer
	dropCause(a)
	a.Certainty = model.Likely
	a.Steps = generic.OrEmpty(answer.AskSteps(cmp.Or(generic.Deref(in.FindEpisode()).ToDecide, in.Group.ToDecide)))
}

// setKinds gives each cause of the episodes its kind. In a program, an inferred one is only one of several that fit.
func setKinds(g *model.Group, system model.System, isTested bool) {
	for i := range g.Episodes {
		e := &g.Episodes[i]
		isOfProgram := answer.OriginOf(g, e, cmp.Or(e.System, system), isTested) == answer.Program

		for k := range e.Causes {
			c := &e.Causes[k]
			c.Kind = answer.KindOf(g, e, c)
			if k == 0 && isCauseOfAnswer(g, i) {
				c.Kind = g.Answer.CauseKind
			}

			if c.Kind == model.InferredCause {
				c.Proven = false
				c.Suggested = c.Suggested || isOfProgram
			}
		}
	}
}

// isCauseOfAnswer reports whether g has an answer already, and that has the first cause of the episode at index i.
func isCauseOfAnswer(g *model.Group, i int) bool {
	a := g.Answer
	isOfEpisode := a != nil && a.Episode != nil && *a.Episode == i
	return isOfEpisode && a.CauseKind != "" && generic.Deref(a.Cause) == g.Episodes[i].Causes[0].Name
}
