package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// A failed run is one in which a process reported from its start to its end that it had no leader. It is judged on its own
// lines: neither the clean shutdown before it nor the election after it makes it part of a routine restart.

// findFailedRuns records the failed runs, and marks the outages that they overlap as unplanned.
func (h *History) findFailedRuns() {
	h.failedRuns = make([][]Span, len(h.Members))
	if !h.HasStamps {
		return
	}

	for _, m := range h.Members {
		runs := h.Runs[m.Index]
		for i, start := range runs {
			end := Forever
			if i+1 < len(runs) {
				end = runs[i+1].At - 1
			}
			if s, ok := h.findFailure(Between(h.FactsBy[m.Index], start.At, end)); ok {
				h.failedRuns[m.Index] = append(h.failedRuns[m.Index], s)
				for _, o := range h.OutageIndex.Touching(s.From, s.To) {
					o.IsUnplanned = true
				}
			}
		}
	}
}

// findFailure returns the period from the first to the last report of no leader, if the lines are those of a failed run.
func (h *History) findFailure(run []*Fact) (s Span, ok bool) {
	if slices.ContainsFunc(run, (*Fact).ShowsLeader) {
		return s, false
	}

	reports := generic.Filter(run, func(f *Fact) bool { return f.View == Leaderless || f.Sign == model.CampaignBarred })
	if CountEvents(reports, h.Timeouts(AtOnce)) < Repeated {
		return s, false
	}

	s, quiet := Span{From: reports[0].At, To: Latest(reports).End}, h.Timeouts(Quiet)
	// Many followers never log their leader, so a run that falls silent may have found one.
	fillsRun := s.From-run[0].At <= quiet && run[len(run)-1].At-s.To <= quiet
	return s, fillsRun && s.To-s.From > quiet
}

// IsInFailedRun reports whether a line was logged while its process was failing to find a leader, in a run that found none.
func (h *History) IsInFailedRun(f *Fact) bool {
	return slices.ContainsFunc(h.failedRuns[f.By.Index], func(s Span) bool { return InRange(f.At, s.From, s.To) })
}

// ListLeaderless returns the failed runs that overlap a period, and the unplanned outages of a group within it.
func (h *History) ListLeaderless(group string, from, to model.Stamp) (list []Span) {
	for _, runs := range h.failedRuns {
		list = append(list, generic.Filter(runs, func(s Span) bool { return s.From <= to && s.To >= from })...)
	}

	if l := h.Groups[group]; l != nil && !l.IsMixed {
		for _, o := range l.OutageIndex.Touching(from, to) {
			if o.IsUnplanned && o.From >= from && o.To <= to {
				list = append(list, *o)
			}
		}
	}
	return list
}
