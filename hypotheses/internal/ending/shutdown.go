package ending

import (
	"fmt"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
)

// AfterShutdown returns that a member runs on after the stops of the others, or that its log ends
// in trouble which cannot be put in order with them: its clock is off, it is of another run, or
// the logs have no stamps. Else it returns nil.
func (r *Judge) AfterShutdown(group string) *patterns.Outcome {
	for _, m := range r.Members {
		if r.IsAligned && m.FirstLineAt() <= r.ShutdownAt {
			if f := r.leftAlone(m); f != nil {
				return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: f, Summary: fmt.Sprintf("most nodes are stopped where the logs end, and %s is not: it has no quorum until they are back", m)}
			}
			continue
		}
		said := history.Between(r.FactsBy[m.Index], r.ShutdownAt, history.Forever)
		said = said[generic.LastIndex(said, func(f *history.Fact) bool { return f.View == history.Leads || f.View == history.KnowsLeader })+1:]
		said = generic.Filter(said, func(f *history.Fact) bool {
			return (history.IsTrouble[f.Sign] && !history.IsPassing[f.Sign] || f.Sign == raftdiag.UnknownError) && (f.Group == "" || f.Group == group) &&
				(history.IsFatal[f.Sign] || r.IsBeforeStop(f)) && m.LastLineAt()-f.End <= r.Timeouts(history.Quiet) && !r.IsRoutine(f)
		})
		if len(said) > 0 {
			return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: said[0], Summary: fmt.Sprintf("the log of %s ends in trouble, and not all other logs cover that time", m)}
		}
	}
	return nil
}

// LeaderStopped returns that the only log is the last known leader's and ends with its stop, though
// the group has other voters; or nil.
func (r *Judge) LeaderStopped(group string) *patterns.Outcome {
	l := r.Groups[group]
	if _, size := r.Voters(group); l == nil || l.Leader == nil || size < 2 || len(generic.Filter(r.Members, (*history.Member).HasLog)) > 1 {
		return nil
	}
	stop := r.FinalStop[l.Leader.Index]
	if stop == nil || r.StartsAgain(l.Leader, stop.At) {
		return nil
	}
	return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: stop, Summary: fmt.Sprintf("%s, the last known leader, was stopped, and no line names another", l.Leader)}
}

// leftAlone is the line with which a member that is not stopped loses the last of the others.
func (r *Judge) leftAlone(m *history.Member) *history.Fact {
	said := history.Between(r.FactsBy[m.Index], r.ShutdownAt, history.Forever)
	if i := generic.LastIndex(said, history.WithSign(history.LinkSigns...)); i >= 0 && r.FinalStop[m.Index] == nil {
		return said[i]
	}
	return nil
}
