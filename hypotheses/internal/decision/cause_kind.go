package decision

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// setKinds gives each cause of the episodes its kind. In a program, an inferred one is only one of several that fit.
func setKinds(g *model.Group, system model.System, isTested bool) {
	for i := range g.Episodes {
		e := &g.Episodes[i]
		isOfProgram := answer.OriginOf(g, e, cmp.Or(e.System, system), isTested) == answer.Program

		for k := range e.Causes {
			c := &e.Causes[k]
			c.Kind = answer.KindOf(g, e, c)
			if k == 0 && isCauseOfServer(g, i) {
				c.Kind = g.Server.Cause.Basis.Kind()
			}

			if c.Kind == model.InferredCause {
				c.Proven = false
				c.Suggested = c.Suggested || isOfProgram
			}
		}
	}
}

// isCauseOfServer reports whether g has a server's findings, and those have the first cause of the episode at index i.
func isCauseOfServer(g *model.Group, i int) bool {
	found := g.Server
	isOfEpisode := found != nil && found.Episode() != nil && *found.Episode() == i
	return isOfEpisode && found.CauseName() == g.Episodes[i].Causes[0].Name
}
