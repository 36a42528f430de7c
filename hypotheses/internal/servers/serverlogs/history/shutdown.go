package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// findShutdown returns when the shutdown of the whole cluster begins. Errors after that are not faults. stops holds the
// final clean shutdowns of most processes. One of them is not part of the cluster's shutdown if another member kept running
// long after it.
func (h *History) findShutdown(stops []model.Stamp) model.Stamp {
	slices.Sort(stops)
	begin := h.End + 1
	gone := model.Stamp(0) // when the last stopped process exited
	for _, m := range h.Members {
		if stop := h.FinalStop[m.Index]; stop != nil {
			// A process may keep logging after its Raft member has stopped, as dockerd does when it leaves a swarm.
			gone = max(gone, min(m.LastLineAt(), stop.At+h.Timeouts(Missed)))
		}
	}

	if h.IsAligned && slices.ContainsFunc(h.Members, func(m *Member) bool {
		return h.FinalStop[m.Index] == nil && m.FirstLineAt() <= stops[0] && m.LastLineAt() > gone+h.Timeouts(Quiet)
	}) {
		return begin
	}

	for _, at := range slices.Backward(stops) {
		if slices.ContainsFunc(Between(h.Facts, at+h.Timeouts(Missed), begin), func(f *Fact) bool {
			wasRunning := h.IsAligned && f.By.FirstLineAt() <= at && h.isBeforeStop(f)
			outlivesOthers := h.IsTimeoutKnown && f.At > gone+h.Timeouts(Missed) && h.FinalStop[f.By.Index] == nil
			isStranded := outlivesOthers && f.View == Leaderless
			return wasRunning && (isStranded || f.At >= at+h.Timeouts(Quiet))
		}) {
			break
		}
		if slices.ContainsFunc(h.Members, func(m *Member) bool { return h.IsAligned && h.StartsAgain(m, at) }) {
			break
		}
		begin = at
	}
	return begin
}

// ActiveUntil returns the end of the logs, or the start of the cluster's shutdown if that is earlier.
func (h *History) ActiveUntil() model.Stamp { return min(h.End, h.ShutdownAt) }

// StartsAgain reports whether m ran before the given time and restarted after it.
func (h *History) StartsAgain(m *Member, at model.Stamp) bool {
	runs := h.Runs[m.Index]
	return len(runs) > 0 && m.FirstLineAt() <= at && runs[len(runs)-1].At > at
}

// isDuringStop reports whether a line was logged during the final clean shutdown of its process.
func (h *History) isDuringStop(f *Fact) bool {
	stop := h.FinalStop[f.By.Index]
	return stop != nil && stop.Seq < f.Seq && f.At-stop.At <= h.Timeouts(Around)
}

// followsShutdown reports whether a line and its repeats come after a process has begun to shut down, and before its next start.
func (h *History) followsShutdown(f *Fact) bool {
	for _, before := range slices.Backward(Between(h.FactsBy[f.By.Index], f.End-h.Timeouts(Quiet), f.End)) {
		if before.BeginsRun || before.Sign == model.ShuttingDown && before.Seq < f.Seq {
			return !before.BeginsRun
		}
	}
	return false
}

// isStoppingAt reports whether m logs a clean shutdown at about the given time. m may be nil.
func (h *History) isStoppingAt(m *Member, at model.Stamp) bool {
	return m != nil && slices.ContainsFunc(Between(h.FactsBy[m.Index], at-h.Timeouts(AtOnce), at+h.Timeouts(AtOnce)),
		WithSign(model.ShuttingDown))
}

// isBeforeStop reports whether a line is too early to come from the last stop of its process.
func (h *History) isBeforeStop(f *Fact) bool {
	stop := h.FinalStop[f.By.Index]
	return stop == nil || f.At < stop.At-h.Timeouts(Missed)
}

// IsPartOfStop reports whether a line belongs to the final clean shutdown of its process or of the whole cluster, or was
// logged after its node was retired.
func (h *History) IsPartOfStop(f *Fact) bool {
	stop := h.FinalStop[f.By.Index]
	if stop == nil || f == stop || h.StartsAgain(f.By, stop.At) {
		return !f.BeginsRun && !f.ShowsLeader() && f.Sign != model.IDConflict && h.IsRetired(f.By, f.At)
	}
	followsOwnStop := f.At >= stop.At && (f.Seq > stop.Seq || f.What() == model.Hint)

	// The next run may fail before it logs its start. A shutdown causes only vague errors, and is over within seconds.
	isLate := h.HasStamps && f.At-stop.At > h.Timeouts(Retried)
	isCrash := f.Sign == model.Died && (f.Trouble != model.UnclearTrouble || isLate)
	if followsOwnStop && !isCrash && !f.StatesStorageFault() {
		return true
	}
	return h.IsAligned && InRange(h.ShutdownAt, f.By.FirstLineAt(), f.At) && !IsFatal[f.Sign]
}
