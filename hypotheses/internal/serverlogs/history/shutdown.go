package history

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// findShutdown returns when the shutdown of the whole cluster begins, after which trouble is no
// fault. stops are the last orderly stops of most processes. A stop is not part of it if a
// member that ran at that time goes on for long.
func (h *History) findShutdown(stops []raftdiag.Stamp) raftdiag.Stamp {
	slices.Sort(stops)
	begin := h.End + 1
	gone := raftdiag.Stamp(0) // when the last process that was stopped has ended
	for _, m := range h.Members {
		if h.FinalStop[m.Index] != nil {
			gone = max(gone, m.LastLineAt())
		}
	}
	if h.IsAligned && slices.ContainsFunc(h.Members, func(m *Member) bool {
		return h.FinalStop[m.Index] == nil && m.FirstLineAt() <= stops[0] && m.LastLineAt() > gone+h.Timeouts(Quiet)
	}) {
		return begin
	}
	for _, at := range slices.Backward(stops) {
		if slices.ContainsFunc(Between(h.Facts, at+h.Timeouts(Missed), begin), func(f *Fact) bool {
			stays := h.IsTimeoutKnown && f.At > gone+h.Timeouts(Missed) && h.FinalStop[f.By.Index] == nil && f.View == Leaderless // it campaigns, and its log ends without a stop
			return h.IsAligned && f.By.FirstLineAt() <= at && h.IsBeforeStop(f) && (stays || f.At >= at+h.Timeouts(Quiet))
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

// StartsAgain reports whether a member that ran before a moment begins a run after it.
func (h *History) StartsAgain(m *Member, at raftdiag.Stamp) bool {
	runs := h.Runs[m.Index]
	return len(runs) > 0 && m.FirstLineAt() <= at && runs[len(runs)-1].At > at
}

// isDuringStop reports whether a line comes while its process stops in order.
func (h *History) isDuringStop(f *Fact) bool {
	stop := h.FinalStop[f.By.Index]
	return stop != nil && stop.Seq < f.Seq && f.At-stop.At <= h.Timeouts(Around)
}

// followsShutdown reports whether a line and its repeats come after a process has begun to shut down, and before its next start.
func (h *History) followsShutdown(f *Fact) bool {
	for _, before := range slices.Backward(Between(h.FactsBy[f.By.Index], f.End-h.Timeouts(Quiet), f.End)) {
		if before.BeginsRun || before.Sign == raftdiag.ShuttingDown && before.Seq < f.Seq {
			return !before.BeginsRun
		}
	}
	return false
}

// isStoppingAt reports whether a member says at a moment that it stops in order.
func (h *History) isStoppingAt(m *Member, at raftdiag.Stamp) bool {
	return m != nil && slices.ContainsFunc(Between(h.FactsBy[m.Index], at-h.Timeouts(AtOnce), at+h.Timeouts(AtOnce)), WithSign(raftdiag.ShuttingDown))
}

// IsBeforeStop reports whether a line is too early to come from the last stop of its process.
func (h *History) IsBeforeStop(f *Fact) bool {
	stop := h.FinalStop[f.By.Index]
	return stop == nil || f.At < stop.At-h.Timeouts(Missed)
}

// IsPartOfStop reports whether a line comes with the last orderly stop of its process, with that
// of the whole cluster, or after its node was retired.
func (h *History) IsPartOfStop(f *Fact) bool {
	stop := h.FinalStop[f.By.Index]
	if stop == nil || f == stop || h.StartsAgain(f.By, stop.At) {
		return h.IsRetired(f.By, f.At) && !f.BeginsRun && !f.ShowsLeader() && f.Sign != raftdiag.IDConflict
	}
	return f.At >= stop.At && (f.Sign != raftdiag.Died || f.Trouble == raftdiag.UnclearTrouble) && (f.Seq > stop.Seq || f.What() == raftdiag.Hint) ||
		f.At >= h.ShutdownAt && !IsFatal[f.Sign] && h.IsAligned && f.By.FirstLineAt() <= h.ShutdownAt
}
