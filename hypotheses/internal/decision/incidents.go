package decision

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// listIncidents returns the incidents of a group. An ongoing one says what a, the group's answer, says of it.
func (dc *Decider) listIncidents(g *model.Group, a *model.Answer) []model.Incident {
	g = observe(g)
	list := answer.ListIncidents(g, a)
	for i := range list {
		x := &list[i]
		own := a
		if isAnswered := a.Episode != nil && *a.Episode == x.Episodes[0]; !x.Ongoing || !isAnswered || answer.IsAllClear(a) {
			own = dc.describeEpisode(g, x.Episodes[0], answer.DuringEpisode)
		}

		x.State, x.FailurePoint, x.OpenPoints = own.State, own.FailurePoint, own.OpenPoints
		x.Nodes, x.Cause, x.Certainty = generic.OrEmpty(own.Nodes), own.Cause, own.Certainty
		x.Headline, x.Evidence = own.Headline, generic.OrEmpty(own.Proof)

		// Only the journal shows that an exit during a staged fault leaves no quorum.
		if x.Ongoing && generic.Deref(g.Stress).Outcome == model.StressExited && a.State == model.Down {
			x.State = model.Down
		}
	}
	return list
}

// describeEpisode returns an answer about one episode alone: what has happened to the group since then is no part of it.
func (dc *Decider) describeEpisode(g *model.Group, index int, topic answer.Topic) *model.Answer {
	a := answer.Subject{Topic: topic, Logs: dc.Source, Episode: &g.Episodes[index]}.OfEpisodeAt(g, &index)
	limitByKind(verify.Input{Answer: &a, Group: g, IsHeuristic: dc.IsHeuristic, System: dc.report.System, IsUntested: dc.isUntested})
	dc.addRuling(&a, g)
	answer.SpellMessages(&a, g)
	return &a
}
