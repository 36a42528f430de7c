package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// A doubt is a reason for which finding nothing is no all-clear.
type doubt int

const (
	noDoubt        doubt = iota
	testHasFailed        // and its logs show no reason
	noSignOfHealth       // the lines are guessed, and none shows a commit or a leader
	linesAreSkipped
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

func (dc *Decider) findDoubt(g *model.Group) doubt {
	switch {
	case g.Test != "":
		return testHasFailed
	case answer.ShowsCommit(g), answer.HasNote(g, "nothing-waits"):
		return noDoubt
	case answer.LastLeader(g) == nil && dc.IsAllHeuristic():
		return noSignOfHealth
	case slices.ContainsFunc(dc.report.Inputs, isMostlySkipped):
		return linesAreSkipped
	}
	return noDoubt
}

// isMostlySkipped reports whether an input mixes nodes, and most of its events name none. If no event names a node, the log
// is that of one anonymous process, and is judged whole.
func isMostlySkipped(in model.Input) bool {
	return 2*in.Unknown > in.Events && in.Unknown < in.Events
}
