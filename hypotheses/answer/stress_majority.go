package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// LeavesMajority reports whether a majority of the voters in the logs of a stress run can be running, while the stopped ones of all
// its processes are not. isKnown is false if the logs show no cluster. The members of a Procfile may differ from the voters: some may be
// learners or have been removed, and other processes may have joined.
func LeavesMajority(g *model.Group, processes, stopped []string) (leaves, isKnown bool) {
	const leastVoters = 3
	voters := g.Members.CountVoters()
	if voters < leastVoters {
		return false, false
	}

	// A process whose log identifies no member may be any voter.
	mayVote := func(process string) bool {
		isOwn := func(m model.MemberState) bool {
			return m.LastLine != nil && journal.NodeOf(m.LastLine.Source) == process
		}
		return !slices.ContainsFunc(g.Members, isOwn) ||
			slices.ContainsFunc(g.Members, func(m model.MemberState) bool { return m.Voter && isOwn(m) })
	}

	stoppedVoters, runningProcesses := 0, 0
	for _, process := range processes {
		switch {
		case !mayVote(process):
		case slices.Contains(stopped, process):
			stoppedVoters++
		default:
			runningProcesses++
		}
	}
	return majority.Reached(min(voters-stoppedVoters, runningProcesses), voters), true
}
