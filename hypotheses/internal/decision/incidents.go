package decision

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// listIncidents returns the incidents of a group. An ongoing one says what a, the group's answer, says of it, unless that has the
// headline of a stress run.
func (dc *Decider) listIncidents(g *model.Group, a *model.Answer) []model.Incident {
	g = observe(g)
	list := answer.ListIncidents(g, a.Episode)
	for i := range list {
		x := &list[i]
		own := a
		isAnswered := x.Ongoing && a.Episode != nil && *a.Episode == x.Episodes[0]
		if !isAnswered || answer.IsAllClear(a) || g.Stress != nil {
			own = dc.ofEpisode(g, x, dc.HeadlineDuring(g, &g.Episodes[x.Episodes[0]]))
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

// OfIncident returns the answer about one of a group's incidents alone, with the hypothesis, nodes and headline that the list of incidents
// has. One that has ended is recovered. It returns nil if x names no episode of g.
func (dc *Decider) OfIncident(g *model.Group, x *model.Incident) *model.Answer {
	if len(x.Episodes) == 0 || x.Episodes[0] < 0 || x.Episodes[0] >= len(g.Episodes) {
		return nil
	}

	g = observe(g)
	h := dc.HeadlineDuring(g, &g.Episodes[x.Episodes[0]])
	if !x.Ongoing {
		h.State = model.Recovered
	}
	return dc.ofEpisode(g, x, h)
}

// ofEpisode returns the answer about the main episode of an incident alone: what has happened to the group since then is no part of it.
func (dc *Decider) ofEpisode(g *model.Group, x *model.Incident, h answer.Headline) *model.Answer {
	h.Incident = x
	found := chooseCause(dc.inputOf(g, dc.FindInEpisode(g, x.Episodes[0], h)))
	return dc.Choose(answer.Input{Group: g, Logs: found, Locate: func(found *model.Findings) answer.Location { return dc.locate(found, g) }})
}
