package decision

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// OfIncident returns the answer about one of a group's incidents alone, with the hypothesis, nodes and headline that the list of incidents
// has. One that has ended is recovered. It returns nil if x names no episode of g.
func (dc *Decider) OfIncident(g *model.Group, x *model.Incident) *model.Answer {
	if len(x.Episodes) == 0 || x.Episodes[0] < 0 || x.Episodes[0] >= len(g.Episodes) {
		return nil
	}

	topic := answer.AfterEpisode
	if x.Ongoing {
		topic = answer.DuringEpisode
	}

	g = observe(g)
	a := dc.describeEpisode(g, x.Episodes[0], topic)
	a.Group, a.Since, a.Until = g.Group, x.Start, x.End

	answer.GuardUnjustifiedLosses(a, g)
	answer.AddFirstStep(a, g)
	return a
}
