package history

import "github.com/raftdiag/raftdiag/model"

// EachRoutineEvent calls visit for each start, clean shutdown, membership change and maintenance task, in time order. kind
// is the kind of a [model.HistoryRow], and m is the affected member.
func (h *History) EachRoutineEvent(visit func(kind string, f *Fact, m *Member)) {
	type subject struct {
		kind string
		m    *Member
	}

	isStopped, isAdded, last := map[*Member]bool{}, map[*Member]bool{}, map[subject]*Fact{}
	additions := h.Additions
	for _, f := range h.Facts {
		switch {
		case f.BeginsRun && h.hasRunBefore(f):
			isStopped[f.By] = false
			if !h.IsUnplannedRestart(f) { // else it is an incident
				visit(model.KindRestart, f, f.By)
			}
		case f.BeginsRun:
			visit(model.KindStart, f, f.By)
		case f.Sign == model.ShuttingDown && !isStopped[f.By] && h.isCleanShutdown(f):
			isStopped[f.By] = true
			visit(model.KindStop, f, f.By)
		case len(additions) > 0 && f == additions[0]:
			additions = additions[1:]
			if !isAdded[f.About] { // each member logs it
				isAdded[f.About] = true
				visit(model.KindMemberAdded, f, f.About)
			}
		case h.beginsRetirement(f) && !h.isDuringStartup(f):
			isAdded[f.About] = false
			visit(model.KindMemberRetired, f, f.About)
		case f.Sign == model.Maintenance && f.What() != "" && !h.isDuringFirstStart(f):
			s := subject{f.What(), f.By}
			if before := last[s]; before == nil || f.At-before.End > h.Timeouts(Around) { // several layers log its end
				visit(s.kind, f, f.By)
			}
			last[s] = f
		}
	}
}

func (h *History) isCleanShutdown(stop *Fact) bool {
	return stop == h.FinalStop[stop.By.Index] || h.isPlannedStop(stop.By, stop.At)
}

func (h *History) beginsRetirement(f *Fact) bool {
	return f.About != nil && h.Retirements[f.About.Index] != nil && h.Retirements[f.About.Index].First == f
}

// isDuringFirstStart reports whether a line comes soon after the first start of its process. A new
// cluster raises its version then, as in an upgrade.
func (h *History) isDuringFirstStart(f *Fact) bool {
	runs := h.Runs[f.By.Index]
	return len(runs) > 0 && InRange(f.At-runs[0].At, 0, h.Timeouts(Quiet)) && !h.hasRunBefore(runs[0])
}

// hasRunBefore reports whether the logs show that a member was running before the given start.
func (h *History) hasRunBefore(start *Fact) bool {
	m := start.By
	if h.Runs[m.Index][0] != start || h.isPlannedStop(m, start.At) || h.IsUnplannedRestart(start) {
		return true
	}

	for _, f := range Between(h.FactsAbout[m.Index], -Forever, start.At-h.Timeouts(Around)) {
		wasConnected := f.HasSign(model.LinkUp, model.LeaderKnown) || IsLink[f.Sign] && f.Trouble == model.Closed
		if h.IsAligned && wasConnected {
			return true
		}
	}
	return false
}
