package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// ShowsHealth reports whether a line shows that something works: a leader, a connection, a served client.
func (f *Fact) ShowsHealth() bool {
	return f.ShowsLeader() || isRecovery[f.Sign] && f.Sign != model.StartedUp
}

// IsOfElection reports whether a line is a step of an election, or a change of role.
func (f *Fact) IsOfElection() bool { return isElectionStep[f.Sign] }

// IsHealthyAfter reports whether the line of m at pos is followed by a sign of health in its log or by a leader
// in any log, or is part of its clean shutdown. at is the time of that line, or NoStamp.
func (h *History) IsHealthyAfter(m *Member, pos model.Position, at model.Stamp) bool {
	stop := h.FinalStop[m.Index]
	isAfterStop := stop != nil && stop.Pos.Source == pos.Source && stop.Pos.Line <= pos.Line
	if isAfterStop && !h.StartsAgain(m, stop.At) {
		return true
	}

	return slices.ContainsFunc(h.Facts, func(f *Fact) bool {
		if isHealthy := f.ShowsLeader() || f.By == m && f.ShowsHealth(); !isHealthy {
			return false
		}
		if f.LastPos.Source == pos.Source {
			return f.LastPos.Line > pos.Line
		}
		return h.HasStamps && at != model.NoStamp && f.End > at
	})
}

// IsReady reports whether a line shows that a server has loaded the cluster's current state, and serves from it.
func (f *Fact) IsReady() bool { return f.Condition() == "ready" }

// ShowsStateBefore reports whether the logs show that an incident did not begin before a time: an earlier line
// identifies a leader, a member loses its leader just then, or the logs begin with a long time without errors.
func (h *History) ShowsStateBefore(at model.Stamp) bool {
	isErrorFree := slices.ContainsFunc(h.Members, func(m *Member) bool { return m.FirstLineAt() < at-h.Timeouts(LongQuiet) })
	for _, f := range Between(h.Facts, -Forever, at) {
		if f.ShowsLeader() && !IsError[f.Sign] || f.namesLostLeader() {
			return true
		}
		isErrorFree = isErrorFree && (f.At == at || !IsError[f.Sign])
	}
	return isErrorFree
}

// IsTooShort reports whether the logs have no sign of health, and end before a fault would have been logged.
func (h *History) IsTooShort() bool {
	isLong := func(m *Member) bool { return h.HasStamps && m.LastLineAt()-m.FirstLineAt() > h.Timeouts(Missed) }
	return !slices.ContainsFunc(h.Members, isLong) && !h.ShowsHealth()
}

// ShowsHealth reports whether any line is a sign of health.
func (h *History) ShowsHealth() bool {
	isOnlyServedClient := len(h.Members) == 1 && h.IsServedClient(h.Members[0])
	return isOnlyServedClient || slices.ContainsFunc(h.Facts, func(f *Fact) bool { return f.ShowsHealth() || f.IsReady() })
}

// IsServedClient reports whether the log of m is that of a client, and shows a request that succeeded.
func (h *History) IsServedClient(m *Member) bool {
	return !h.LogsAsServer(m) && slices.ContainsFunc(m.Lines, isServed)
}

func isServed(s *timeline.Sighting) bool {
	return s.Symptom != nil && s.Symptom.What == model.ClientServed
}

// HasOutlived reports whether a member kept logging for so long after an unrecognised error that the error says
// nothing about its current state. at may be NoStamp.
func (h *History) HasOutlived(m *Member, at model.Stamp) bool {
	return h.HasStamps && at != model.NoStamp && m.LastLineAt()-at > h.Timeouts(outlived)
}
