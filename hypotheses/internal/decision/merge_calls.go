package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A trace of calls shows the path of a write, and a server's logs show what is around it: processes, disks, alarms and clients.
// With both, they share one member table, and the answer is that of the logs unless the trace explains the fault or refutes them.

// hasCalls reports whether g was judged from a trace of calls.
func hasCalls(g *model.Group) bool { return generic.Deref(g.Replay).Contract != "" }

// mergeWithCalls merges the result of a server's logs into the group of its trace.
func mergeWithCalls(g *model.Group, j *serverlogs.Result, ends check.Endings) {
	logs := &j.Group
	claim := j.End.Claim
	absent := logs.Members.AbsentVoters()
	members.Share(g, logs)

	// Their episodes are then routine, and would read as incidents beside the trace.
	if claim.State() == model.Fine {
		return
	}
	if !claim.IsFailing() || isRefutedByCalls(claim, absent, g, logs) || !saysMoreThanCalls(claim, g, logs) {
		addSymptoms(g, logs)
		return
	}

	logs.Group = g.Group
	logs.Ledgers.Pairs = g.Ledgers.Pairs
	logs.Ledgers.Clocks = g.Ledgers.Clocks
	logs.Notes = append(logs.Notes, g.Notes...)
	*g = *logs
	ends[g.Group] = []*check.Result{weighAgainstDoubt(j.End, g)}
}

// isRefutedByCalls reports whether the trace shows that an outage has ended. A server need not log that.
func isRefutedByCalls(claim *check.Claim, absent []string, g, logs *model.Group) bool {
	if len(absent) > 0 {
		return len(logs.Members.AbsentVoters()) < len(absent)
	}

	isOutage := slices.Contains([]string{causes.NoLeader, causes.NoQuorum}, claim.Point())
	hasLeader := slices.ContainsFunc(g.Members, func(m model.MemberState) bool { return generic.Deref(m.Role) == "leader" })
	return isOutage && hasLeader
}

// saysMoreThanCalls reports whether a fault that the logs show is the better answer.
func saysMoreThanCalls(claim *check.Claim, g, logs *model.Group) bool {
	hasEnded := func(m model.MemberState) bool {
		return m.Status == model.MemberDown || m.Status == model.MemberStopped
	}
	isStalled := slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() && e.Impact != model.NoImpact })

	switch {
	case g.Replay.IsExplained():
		return false
	case !isStalled:
		return true
	case claim.State() != model.Down: // it would hide the stuck write
		return false
	}
	return claim.IsProven() || slices.ContainsFunc(logs.Members, hasEnded)
}
