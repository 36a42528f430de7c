package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// Whether the trouble of an incident goes on where the logs end.

// IsOngoing reports whether the logs end before the group was quiet again.
func (c *Incident) IsOngoing() bool {
	return min(c.End, c.ShutdownAt)-c.To <= c.quietPeriod() && c.isSignificant(c.Troubles)
}

// isSignificant reports whether the last lines of the trouble are more than what all groups show
// now and then. Such lines count if they repeat themselves or come with a request for votes;
// a slow write counts if it took longer than an election timeout, or the logs end with it, and so
// does one that its client gave up.
func (c *Incident) isSignificant(troubles []*history.Fact) bool {
	troubles = generic.Filter(troubles, func(f *history.Fact) bool { return !c.IsBriefWait(f) })
	slow := c.Timeouts(history.Around)
	if min(c.End, c.ShutdownAt)-c.To <= c.Timeouts(history.Around) {
		slow = c.Timeouts(history.AtOnce)
	}
	passing := generic.Filter(troubles, func(f *history.Fact) bool {
		return history.IsTransient[f.Sign] && !(f.Sign == raftdiag.RequestSlow && raftdiag.Stamp(f.Duration) > slow) && !f.IsAbandonedWrite()
	})
	n := history.CountEvents(passing, c.Timeouts(history.AtOnce))
	asked := slices.ContainsFunc(passing, history.WithSign(raftdiag.VoteIgnored)) // another node misses the leader
	return len(passing) < len(troubles) || n >= history.Repeated || n > 1 && asked
}

// quietPeriod is how long the logs must go on without trouble to show that it is over. Where
// they show no election timeout, that is no less than the pauses within the trouble.
func (c *Incident) quietPeriod() raftdiag.Stamp {
	if c.IsTimeoutKnown {
		return c.Timeouts(history.Quiet)
	}
	calm := c.Timeouts(history.Missed)
	if list := history.FirstOfEach(c.Troubles, c.Timeouts(history.AtOnce)); len(list) >= history.Repeated {
		for i := 1; i < len(list); i++ {
			calm = max(calm, list[i].At-list[i-1].At)
		}
	}
	return min(calm, c.Timeouts(history.Quiet))
}

// isWonElection reports whether the incident is an election that a node won. Requests that were slow
// and votes that were ignored are told of late, so they count only if they began after it.
func (c *Incident) isWonElection() bool {
	if slices.ContainsFunc(c.Troubles, func(f *history.Fact) bool { return !history.IsGroupError[f.Sign] }) {
		return false
	}
	if slices.ContainsFunc(history.Between(c.Troubles, min(c.End, c.ShutdownAt)-c.Timeouts(history.Missed), history.Forever), func(f *history.Fact) bool {
		return f.Sign == raftdiag.RequestSlow && raftdiag.Stamp(f.Duration) > c.Timeouts(history.Around)
	}) {
		return false // the last lines are of requests that waited, and none shows that the next ones do not
	}
	end := c.Troubles[len(c.Troubles)-1]
	if i := generic.LastIndex(c.Troubles, func(f *history.Fact) bool { return !history.IsTransient[f.Sign] }); i >= 0 {
		end = c.Troubles[i]
	}
	after := history.Between(c.Facts, end.At, c.ShutdownAt)
	i := generic.LastIndex(after, func(f *history.Fact) bool {
		return f.Seq > end.Seq && !history.IsError[f.Sign] && f.View == history.Leads
	})
	return i >= 0 && !c.isSignificant(generic.Filter(c.Troubles, func(f *history.Fact) bool {
		return f.End-raftdiag.Stamp(f.Duration) > after[i].At+c.Timeouts(history.Missed)
	}))
}

// IsStillApart reports whether a member still says at the end that it has no leader, while others have one.
func (c *Incident) IsStillApart(m *history.Member) bool {
	if m == nil || len(c.apart[m.Index]) == 0 {
		return false
	}
	apart, known := c.apartAtEnd[m]
	if !known {
		since := min(c.End, c.ShutdownAt) - c.quietPeriod()
		apart = slices.ContainsFunc(c.apart[m.Index], func(s *history.Span) bool { return s.IsOpen() && c.Groups[s.Group].LeaderlessUntil[m] >= since })
		c.apartAtEnd[m] = apart
	}
	return apart
}
