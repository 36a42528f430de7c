package history

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// ShowsHealth reports whether a line shows that something works: a leader, a connection, a served client.
func (f *Fact) ShowsHealth() bool {
	return f.ShowsLeader() || IsRecovery[f.Sign] && f.Sign != raftdiag.StartedUp
}

// IsHealthyAfter reports whether the line of m at pos is followed by a sign of health in its log or by a leader
// in any log, or is part of its clean shutdown. at is the time of that line, or NoStamp.
func (h *History) IsHealthyAfter(m *Member, pos raftdiag.Position, at raftdiag.Stamp) bool {
	if stop := h.FinalStop[m.Index]; stop != nil && stop.Pos.Source == pos.Source && stop.Pos.Line <= pos.Line && !h.StartsAgain(m, stop.At) {
		return true
	}
	return slices.ContainsFunc(h.Facts, func(f *Fact) bool {
		if f.LastPos.Source == pos.Source {
			return f.LastPos.Line > pos.Line && (f.ShowsLeader() || f.By == m && f.ShowsHealth())
		}
		return h.HasStamps && at != raftdiag.NoStamp && f.End > at && (f.ShowsLeader() || f.By == m && f.ShowsHealth())
	})
}

// IsReady reports whether a line shows that a server has loaded the cluster's current state, and serves from it.
func (f *Fact) IsReady() bool { return f.Symptom != nil && f.Symptom.Condition == "ready" }
