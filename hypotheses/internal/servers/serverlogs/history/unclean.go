package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// After a rotation, the log of a member may begin while it is down. Its older file may then end with a clean shutdown, so the
// absence is a fault only if something shows that it does not.

// The What of a LogRecovered that follows no clean shutdown. Some servers log that at their first start too.
const (
	uncleanStop = "no clean shutdown"
	TornWrite   = "cut to what can be read"
)

// findAbsencesBeforeLogs returns the members whose logs begin after an unplanned absence that is too long for a restart.
func (h *History) findAbsencesBeforeLogs() map[*Member]bool {
	found := map[*Member]bool{}
	for _, m := range h.Members {
		if h.IsAligned && m.HasLog() && h.wasDownBeforeLog(m) {
			found[m] = true
		}
	}
	return found
}

func (h *History) wasDownBeforeLog(m *Member) bool {
	first := m.FirstLineAt()
	about := Between(h.FactsAbout[m.Index], -Forever, first)
	i := slices.IndexFunc(about, func(f *Fact) bool {
		return f.Trouble == model.Refused || f.IsConnectionLoss() && f.Trouble == model.Closed
	})
	if i < 0 || first-about[i].At <= h.Timeouts(Missed) {
		return false
	}

	// A member of a cluster that is just starting, or one that was just added, has not run yet.
	missed := about[i]
	wasRemoved := slices.ContainsFunc(about[i:], WithSign(model.MemberRemoved))
	isAddedAgain := func(f *Fact) bool { return wasRemoved && f.Seq > missed.Seq }
	isNew := slices.ContainsFunc(h.Additions, func(f *Fact) bool { return f.About == m && !isAddedAgain(f) })
	hasRun := missed.IsConnectionLoss() || len(Between(h.Runs[missed.By.Index], -Forever, first)) == 0
	if isNew || !hasRun || h.IsRetired(m, missed.At) {
		return false
	}

	// The others do not remove a member that is only restarting.
	runs := h.Runs[m.Index]
	return wasRemoved || !h.logsStops(m) || len(runs) > 0 && h.followsUncleanStop(runs[0])
}

// logsStops reports whether the program of a member logs a clean shutdown, as far as its starts show.
func (h *History) logsStops(m *Member) bool {
	return slices.ContainsFunc(h.Runs[m.Index], func(f *Fact) bool { return f.What() != model.EndsSilently })
}

// followsUncleanStop reports whether a run, while it starts, logs that its data was not closed cleanly.
func (h *History) followsUncleanStop(start *Fact) bool {
	for _, f := range Between(h.FactsBy[start.By.Index], start.At, Forever) {
		if f.Sign == model.LogRecovered && (f.What() == uncleanStop || f.What() == TornWrite) {
			return true
		}
		if f != start && f.BeginsRun || f.Sign == model.Serving {
			break
		}
	}
	return false
}

// endsRunUnannounced reports whether the first start in a log follows a run that the log does not show to begin or to shut down.
// That run shows only in its errors about peers, or in what the start finds.
func (h *History) endsRunUnannounced(start *Fact) bool {
	m := start.By
	if !h.HasStamps || h.Runs[m.Index][0] != start || !h.logsStops(m) {
		return false
	}
	if h.isDownBeforeLog[m] {
		return h.followsUncleanStop(start)
	}

	before := Between(h.FactsBy[m.Index], -Forever, start.At-h.Timeouts(Missed))
	i := generic.LastIndex(before, isLostPeer)
	if i < 0 || slices.ContainsFunc(before, WithSign(model.ShuttingDown)) {
		return false
	}

	// A process may dial its peers before it logs its start, and then keeps logging.
	next, _ := m.NextLineAt(before[i].End + h.Timeouts(Around))
	return next-before[i].End > h.Timeouts(Missed)
}

// isLostPeer reports whether a server finds that a peer has closed its connection or its port.
func isLostPeer(f *Fact) bool {
	isGone := f.HasTrouble(model.Closed, model.Reset, model.Refused)
	return IsLink[f.Sign] && isGone && f.PeerName() != "" && f.What() != model.ClientLink
}
