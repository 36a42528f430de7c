package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// A doubt is a reason for which finding nothing is no all-clear.
type doubt int

const (
	noDoubt        doubt = iota
	testHasFailed        // and its logs show no reason
	noSignOfHealth       // the lines are guessed, and none shows a commit or a leader
	linesAreSkipped
)

// decideState returns the state of a group whose answer is derived from its violations and episodes, and the doubt that keeps it open.
func (dc *Decider) decideState(g *raftdiag.Group) (raftdiag.AnswerState, doubt) {
	state := dc.StateOfFindings(g)
	if state != raftdiag.Fine {
		return state, noDoubt
	}
	if why := dc.findDoubt(g); why != noDoubt {
		return raftdiag.Open, why
	}
	return raftdiag.Fine, noDoubt
}

func (dc *Decider) findDoubt(g *raftdiag.Group) doubt {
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
func isMostlySkipped(in raftdiag.Input) bool {
	return 2*in.Unknown > in.Events && in.Unknown < in.Events
}
