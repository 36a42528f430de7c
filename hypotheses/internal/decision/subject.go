package decision

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// findLead returns the subject of a group's answer: its worst breach, unless that is no safety violation and another fault is ongoing.
func (dc *Decider) findLead(g *model.Group) answer.Subject {
	v, e := findSubject(g)
	about := answer.Subject{Topic: answer.WholeGroup, Logs: dc.Source, Violation: v, Episode: e}

	breaches := g.Breaches()
	isFailing := e != nil && e.IsOngoing() && answer.OngoingStateOf(g, e) != model.Open
	switch {
	case len(breaches) == 0, isFailing:
	case v == nil, v.Mistake == "" && v.Name == generic.Deref(breaches[0].Cause):
		about.Deviation, about.Episode = &breaches[0], nil
	}
	return about
}

// leaveOpen makes an answer say that its logs do not show the state, and why.
func leaveOpen(a *model.Answer, g *model.Group, why string) {
	answer.Conclude(a, g, answer.Subject{Topic: answer.Undecided, Says: why})
}
