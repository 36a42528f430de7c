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
	onlyAtRisk // the audit has found a breach, and nothing else is failing
)

// decideState returns the state of a group whose answer is derived from its violations and episodes, and any doubt that denies an OK.
func (dc *Decider) decideState(g *raftdiag.Group) (raftdiag.AnswerState, doubt) {
	var state raftdiag.AnswerState
	if g.Accounts != nil {
		other := dc.closeAccounts(g)
		state = stateOfAccounts(g.Accounts, other)
	} else {
		state = dc.StateOfFindings(g)
	}

	// A violation has had its effect above. An outage that stress has staged is in the accounts, but has no episode.
	v, e := findSubject(g)
	isFailing := e != nil && e.IsOngoing() && state != raftdiag.Open
	if v == nil && !isFailing && len(g.Breaches()) > 0 {
		return raftdiag.Impaired, onlyAtRisk
	}

	if state != raftdiag.Fine {
		return state, noDoubt
	}
	if why := dc.findDoubt(g); why != noDoubt {
		return raftdiag.Open, why
	}
	return raftdiag.Fine, noDoubt
}

// A background is what the accounts leave out, since they are about writes and members at the end of the logs.
type background struct {
	mayBeDown   bool // the logs lack what would rule out an outage
	hasFault    bool // see hasFaultOfGroup
	hasIncident bool
}

// stateOfAccounts derives the state of a program's exactly read logs. OK and RECOVERED need both accounts to balance, and are never
// the default.
func stateOfAccounts(a *raftdiag.Accounts, other background) raftdiag.AnswerState {
	newest := a.Writes.Newest
	hasFaultyMember := slices.ContainsFunc(a.Members, func(m raftdiag.MemberAccount) bool { return m.Standing.IsFault() })
	isBalanced := slices.Contains([]raftdiag.WriteOutcome{raftdiag.WriteSucceeded, raftdiag.WriteUncovered, raftdiag.NoWrite}, newest)

	switch {
	case newest.IsOutage():
		return raftdiag.Down
	case other.mayBeDown:
		return raftdiag.Open
	case newest == raftdiag.WriteDegraded, newest == raftdiag.WriteRefused, hasFaultyMember, other.hasFault:
		return raftdiag.Impaired
	case !isBalanced:
		return raftdiag.Open
	case other.hasIncident:
		return raftdiag.Recovered
	}
	return raftdiag.Fine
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
