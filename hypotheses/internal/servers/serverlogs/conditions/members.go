package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// areAllRunning reports whether the lines show several members, and each of them running.
func (v *view) areAllRunning() bool {
	return len(v.Members) >= members.AssumedVoters && len(generic.Filter(v.Members, v.Table.IsRunning)) == len(v.Members)
}

func (v *view) countLogs() int { return len(v.logged) }

// hasStart reports whether the log of m shows a start of its process.
func (v *view) hasStart(m *history.Member) bool { return len(v.Runs[m.Index]) > 0 }

// listLastRun returns the lines of a member since its last start. It must have one.
func (v *view) listLastRun(m *history.Member) []*history.Fact {
	return generic.Filter(v.FactsBy[m.Index], func(f *history.Fact) bool { return f.Seq >= v.Table.LastStart(m).Seq })
}

// isRestarted reports whether the condition's node began a run after its last line.
func (v *view) isRestarted(c *condition) bool { return v.Table.IsRestartedAfter(c.last) }

// isStarting reports whether the log of a member ends soon after its start, before it knows a leader.
func (v *view) isStarting(m *history.Member) bool {
	if !v.hasStart(m) || !v.HasStamps {
		return false
	}
	start := v.Table.LastStart(m).At
	return min(m.LastLineAt(), v.ShutdownAt)-start < v.Timeouts(history.Quiet) && !v.KnowsLeaderSince(m, start)
}

// isServing reports whether the last run of m has loaded its replicated state or has long accepted clients, and the group
// does not end leaderless.
func (v *view) isServing(m *history.Member) bool {
	return !v.Table.IsLeaderless(v.group) && slices.ContainsFunc(v.listLastRun(m), func(f *history.Fact) bool {
		hasServedLong := f.Sign == raftdiag.Serving && v.HasStamps && m.LastLineAt()-f.At > v.Timeouts(history.Retried)
		return f.IsReady() || hasServedLong
	})
}

// findStop returns the clean shutdown that ends the log of m, or nil.
func (v *view) findStop(m *history.Member) *condition {
	return v.find(m, func(c *condition) bool { return c.is("stopped") && v.FinalStop[m.Index] != nil })
}

// hasRemoteLeader reports whether the last leader is another member, whose lines can be ordered against those of m.
func (v *view) hasRemoteLeader(m *history.Member) bool {
	return v.IsAligned && v.leader != nil && v.leader != m
}
