package ending

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
)

// IsOngoing reports whether the logs end in the trouble: the lines of its first cause are
// among the last ones, and none after them shows that anything came right. What a group
// shows now and then while all is well does not count, unless it repeats and is all that the cause rests on.
func (r *Judge) IsOngoing(t *patterns.ExplainedIncident) bool {
	if t.IsLast && len(t.Causes) > 0 && t.IsStorageStillBroken(t.Causes[0]) {
		return true
	}
	if !t.IsLast || !t.IsOngoing() {
		return false
	}
	lines := t.Troubles
	if len(t.Causes) > 0 {
		if slices.ContainsFunc(t.Causes[0].Nodes, t.IsStillApart) {
			return true
		}
		lines = t.Causes[0].Lines
	}
	if len(t.Causes) == 0 || history.CountEvents(lines, t.Timeouts(history.AtOnce)) < history.Repeated || slices.ContainsFunc(lines, func(f *history.Fact) bool { return !history.IsPassing[f.Sign] }) {
		lines = generic.Filter(lines, func(f *history.Fact) bool { return !history.IsPassing[f.Sign] })
	}
	if len(lines) == 0 {
		return false
	}
	last := slices.MaxFunc(lines, func(a, b *history.Fact) int { return cmp.Or(cmp.Compare(a.End, b.End), cmp.Compare(a.Seq, b.Seq)) })
	return !slices.ContainsFunc(history.Between(t.Facts, last.End, t.ShutdownAt), func(f *history.Fact) bool {
		return f.Seq > last.Seq && (history.IsRecovery[f.Sign] || f.View == history.Leads || f.View == history.KnowsLeader)
	})
}
