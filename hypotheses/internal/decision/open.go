package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// With Raft messages, a hypothesis is confirmed only if the earlier steps on that message's path are shown. Otherwise the stall
// is still proven, and its state, verdict and remedies are those of the step at which it is seen to stop. So the decision works
// with that step throughout, and takes the confirmation out of the episode and the answer last.

// findOpenPoints sets OpenPoints in each episode whose path is not wholly shown.
func findOpenPoints(g *model.Group) {
	if !where.HasAppends(g) {
		return
	}

	for i := range g.Episodes {
		e := &g.Episodes[i]
		point := e.MemberPoint
		if e.Impact != model.NoImpact {
			point = generic.Deref(e.FailurePoint)
		}
		if causes.Get(point).ID == "" {
			continue
		}

		if slices.ContainsFunc(e.Causes, isTransportError) {
			where.ShowSending(e)
		}
		e.OpenPoints = where.OfEpisode(g, e, point).Decide().Open

		// A message that may never have been sent is no evidence of a fault in the network.
		for k := range e.Causes {
			c := &e.Causes[k]
			isGuess := causes.Has(c.Name, causes.BlamesNetwork) && causes.Has(c.Name, causes.IsInferred)
			c.Suggested = c.Suggested || isGuess && e.OpenPoints != nil
		}
	}
}

// isTransportError reports whether a line of the transport or of the receiver states a cause, which shows that messages are sent.
func isTransportError(c model.Cause) bool {
	return !c.Suggested && !locatesLoss(c) && slices.Contains(causes.Get(c.Name).Points, catalogue.NoDelivery.Name)
}

// Publish gives the episodes of g their final form, once its remedies are chosen: one with open points confirms none of them,
// each cause has its kind, and a trace is not asked for lines that it has already. system wrote the logs.
func Publish(g *model.Group, system model.System, isTested bool) {
	setKinds(g, system, isTested)
	askNoMoreOfTrace(g)

	for i := range g.Episodes {
		if e := &g.Episodes[i]; e.OpenPoints != nil {
			withdrawPoint(e)
		}
	}

	// The group's finding on a hypothesis is that of the episode that confirms it, or else leaves it open.
	for _, e := range g.Episodes {
		for k, f := range g.Hypotheses {
			confirms := func(o model.Episode) bool { return generic.Deref(o.FailurePoint) == f.Name }
			if e.Impact != model.NoImpact && slices.Contains(e.OpenPoints, f.Name) && !slices.ContainsFunc(g.Episodes, confirms) {
				g.Hypotheses[k] = e.Hypotheses[k]
			}
		}
	}
}

// withdrawPoint makes the open points of e equal suspects.
func withdrawPoint(e *model.Episode) {
	observed := e.OpenPoints[len(e.OpenPoints)-1]
	e.FailurePoint, e.MemberPoint = nil, ""
	e.ToDecide = &model.Question{Logs: answer.ToSentence(answer.AskToDecide(e)), Decides: []string{}}

	e.Suspects = nil
	for _, point := range e.OpenPoints {
		e.Suspects = append(e.Suspects, model.Suspect{Name: point, Score: float64(100/len(e.OpenPoints)) / 100})
	}

	e.Hypotheses = slices.Clone(e.Hypotheses)
	for i := range e.Hypotheses {
		f := &e.Hypotheses[i]
		if !slices.Contains(e.OpenPoints, f.Name) {
			continue
		}
		f.Verdict, f.IsConsequence, f.Ask = model.Unknown, false, answer.AskToDecide(e)
		if f.Name != observed || e.Impact == model.NoImpact {
			f.Summary = "the lines do not decide between " + answer.NamePoints(e.OpenPoints, "and")
			f.Evidence = []model.Quote{}
		}
	}
}

// observe returns g with each published episode back at the step at which it is seen to stop. It does not change g.
func observe(g *model.Group) *model.Group {
	if !slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return len(e.OpenPoints) > 0 }) {
		return g
	}

	seen := *g
	seen.Episodes = slices.Clone(g.Episodes)
	for i := range seen.Episodes {
		switch e := &seen.Episodes[i]; {
		case len(e.OpenPoints) == 0:
		case e.Impact == model.NoImpact:
			e.MemberPoint = e.OpenPoints[len(e.OpenPoints)-1]
		default:
			e.FailurePoint = new(e.OpenPoints[len(e.OpenPoints)-1])
		}
	}
	return &seen
}
