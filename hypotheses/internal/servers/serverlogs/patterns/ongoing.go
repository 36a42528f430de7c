package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// IsOngoing reports whether the logs end too soon after significant errors to show that the incident is over.
func (c *incident) IsOngoing() bool {
	return c.ActiveUntil()-c.To <= c.quietPeriod() && c.isSignificant(c.Errors)
}

// isSignificant reports whether the errors exceed what healthy groups log occasionally. Transient errors count if they
// repeat or come with a vote request. A slow write counts if it exceeded an election timeout (less at the very end of the
// logs), or if its client abandoned it.
func (c *incident) isSignificant(errs []*history.Fact) bool {
	errs = generic.Filter(errs, func(f *history.Fact) bool { return !c.IsBriefWait(f) })
	slow := c.Timeouts(history.Around)
	if c.ActiveUntil()-c.To <= c.Timeouts(history.Around) {
		slow = c.Timeouts(history.AtOnce)
	}

	transient := generic.Filter(errs, func(f *history.Fact) bool {
		isStalledWrite := f.Sign == model.RequestSlow && model.Stamp(f.Duration) > slow || f.IsAbandonedWrite()
		return history.IsTransient[f.Sign] && !isStalledWrite
	})

	n := history.CountEvents(transient, c.Timeouts(history.AtOnce))
	hasLeaderlessPeer := n > 1 && slices.ContainsFunc(transient, history.WithSign(model.VoteIgnored))
	return len(transient) < len(errs) || n >= history.Repeated || hasLeaderlessPeer
}

// quietPeriod returns how long the logs must stay error-free to show that the incident is over. If the election timeout is
// unknown, it is based on the longest gap within the incident.
func (c *incident) quietPeriod() model.Stamp {
	if c.IsTimeoutKnown {
		return c.Timeouts(history.Quiet)
	}
	period := c.Timeouts(history.Missed)
	if list := history.FirstOfEach(c.Errors, c.Timeouts(history.AtOnce)); len(list) >= history.Repeated {
		for i := 1; i < len(list); i++ {
			period = max(period, list[i].At-list[i-1].At)
		}
	}
	return min(period, c.Timeouts(history.Quiet))
}

// isWonElection reports whether the incident is just an election that succeeded. Slow requests and ignored votes are logged
// late, so they count against that only if they began after the election.
func (c *incident) isWonElection() bool {
	if slices.ContainsFunc(c.Errors, func(f *history.Fact) bool { return !history.IsGroupError[f.Sign] }) {
		return false
	}

	tail := history.Between(c.Errors, c.ActiveUntil()-c.Timeouts(history.Missed), history.Forever)
	if slices.ContainsFunc(tail, func(f *history.Fact) bool {
		return f.Sign == model.RequestSlow && model.Stamp(f.Duration) > c.Timeouts(history.Around)
	}) {
		return false // the logs end with slow requests, and nothing shows that later ones were fast
	}

	end := c.Errors[len(c.Errors)-1]
	if i := generic.LastIndex(c.Errors, func(f *history.Fact) bool { return !history.IsTransient[f.Sign] }); i >= 0 {
		end = c.Errors[i]
	}

	after := history.Between(c.Facts, end.At, c.ShutdownAt)
	i := generic.LastIndex(after, func(f *history.Fact) bool {
		return f.Seq > end.Seq && !history.IsError[f.Sign] && f.View == history.Leads
	})
	return i >= 0 && !c.isSignificant(generic.Filter(c.Errors, func(f *history.Fact) bool {
		return f.End-model.Stamp(f.Duration) > after[i].At+c.Timeouts(history.Missed)
	}))
}

// isStillIsolated reports whether m still has no leader at the end of the logs, while other members have one.
func (c *incident) isStillIsolated(m *history.Member) bool {
	return m != nil && slices.ContainsFunc(c.isolated[m.Index], func(s *history.Span) bool {
		return s.IsOpen() && c.table.Present(s.Group).Lacks(m) && !c.table.IsLeaderless(s.Group)
	})
}
