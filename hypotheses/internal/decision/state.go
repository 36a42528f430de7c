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
	if g.Accounts != nil {
		state = stateOfAccounts(g.Accounts, state)
	}
	if state != raftdiag.Fine {
		return state, noDoubt
	}
	if why := dc.findDoubt(g); why != noDoubt {
		return raftdiag.Open, why
	}
	return raftdiag.Fine, noDoubt
}

// stateOfAccounts derives the state of a program's exactly read logs. found is the state of the findings that the account of writes
// has not refuted, such as the ledger's stall. OK and RECOVERED need both accounts to balance, and are never the default.
func stateOfAccounts(a *raftdiag.Accounts, found raftdiag.AnswerState) raftdiag.AnswerState {
	newest := a.Writes.Newest
	hasFaultyMember := slices.ContainsFunc(a.Members, func(m raftdiag.MemberAccount) bool { return m.Standing.IsFault() })

	switch {
	case newest.IsOutage(), found == raftdiag.Down:
		return raftdiag.Down
	case found == raftdiag.Open: // it may be down
		return raftdiag.Open
	case newest == raftdiag.WriteDegraded, newest == raftdiag.WriteRefused, hasFaultyMember, found == raftdiag.Impaired:
		return raftdiag.Impaired
	case newest == raftdiag.WriteSucceeded, newest == raftdiag.NoWrite:
		return found // fine, or recovered after an incident
	}
	return raftdiag.Open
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
