package hypotheses

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// The runs of each process, and the times in which it is away on purpose.

// processes finds the runs of each process, and its planned absences.
func (h *history) processes() {
	var last []raftdiag.Stamp
	logged := 0
	for _, m := range h.members {
		said := h.said[m.no]
		if len(said) == 0 {
			continue
		}
		logged++
		symptom := func(f *fact) bool { return f.sign == raftdiag.StartedUp && f.Symptom != nil }
		shown := slices.ContainsFunc(said, symptom)
		begins := func(f *fact) bool { return f.sign == raftdiag.StartedUp && (!shown || symptom(f)) }
		whole := slices.ContainsFunc(said, func(f *fact) bool { return begins(f) && f.Group == "" })
		var fatal []raftdiag.Stamp
		for _, f := range said {
			if f.is(raftdiag.Died, raftdiag.SelfRemoved, raftdiag.JoinFailed) {
				fatal = append(fatal, f.at)
			}
		}
		var stop *fact
		swift := forever                         // a program that logs no stop came back this soon that it may have been meant
		groups, heard := map[string]bool{}, true // one process starts many groups
		ready := readied(said)
		for _, f := range said {
			switch {
			case f == ready:
				f.begins, heard = true, false
				h.runs[m.no] = append(h.runs[m.no], f)
			case f.sign == raftdiag.ShuttingDown && !near(fatal, f.at, h.times(2*around)):
				if h.backQuietly(m, stop, f.at) || stop == nil {
					stop = f
				}
			case begins(f) && h.sameStart(f):
			case begins(f) && (len(groups) == 0 || (whole && f.Group == "" || !whole && groups[f.Group]) && (heard || shown)):
				f.begins = true
				if since := h.missedSince(m, f); f.what() == raftdiag.EndsSilently && stop == nil && len(h.runs[m.no]) > 0 && f.at-since < h.times(missed) && !near(fatal, f.at, h.times(missed)) && !h.mostStart(f.at) {
					swift = since
				}
				h.runs[m.no] = append(h.runs[m.no], f)
				groups, heard = map[string]bool{f.Group: true}, false
			case stop != nil && len(h.runs[m.no]) > 0 && h.runs[m.no][len(h.runs[m.no])-1].at >= stop.at && (f.view == leads || f.view == knows):
				h.planned[m.no] = append(h.planned[m.no], span{from: stop.at, to: f.at})
				stop = nil
			case swift < forever && (f.view == leads || f.view == knows):
				h.planned[m.no] = append(h.planned[m.no], span{from: swift, to: f.at})
				swift = forever
			case begins(f):
				groups[f.Group] = true
			}
			heard = heard || f.view == leads || f.view == knows || f.view == without
		}
		if swift < forever {
			h.planned[m.no] = append(h.planned[m.no], span{from: swift, to: h.runs[m.no][len(h.runs[m.no])-1].at + h.times(missed)})
		}
		if h.backQuietly(m, stop, forever) {
			stop = nil
		}
		h.stopped[m.no] = stop
		if runs := h.runs[m.no]; stop != nil && (len(runs) == 0 || runs[len(runs)-1].at <= stop.at) {
			last = append(last, stop.at)
		}
	}
	h.over = h.end + 1
	if len(last) > 1 && 2*len(last) > logged {
		h.over = h.shutdown(last)
	}
}

// sameStart reports whether a line belongs to the start of its member's last run. A program
// prints several lines as it starts, and may elect itself between them.
func (h *history) sameStart(f *fact) bool {
	runs := h.runs[f.by.no]
	if len(runs) == 0 {
		return false
	}
	first := runs[len(runs)-1]
	if first.sign != raftdiag.StartedUp || first.what() == f.what() || first.Group != f.Group {
		return false
	}
	since := filter(between(h.said[f.by.no], first.at, f.at), func(x *fact) bool { return first.no < x.no && x.no < f.no })
	shows := func(list ...raftdiag.Sign) bool { return slices.ContainsFunc(since, signs(list...)) }
	return !shows(raftdiag.ShuttingDown, raftdiag.Died) && (f.at-first.at <= h.times(atOnce) || shows(raftdiag.RoleTaken) && !shows(raftdiag.Serving))
}

// mostStart reports whether more than half of the members start at a moment: that is no rolling restart.
func (h *history) mostStart(at raftdiag.Stamp) bool {
	who := map[*member]bool{}
	for _, f := range filter(between(h.facts, at-h.times(atOnce), at+h.times(atOnce)), signs(raftdiag.StartedUp)) {
		who[f.by] = true
	}
	return len(who) > max(1, len(h.members)/2)
}

// backQuietly ends a planned absence if the member has started again, serves, and misses no leader
// up to a moment: many followers do not log whom they follow. It reports whether it did.
func (h *history) backQuietly(m *member, stop *fact, until raftdiag.Stamp) bool {
	runs := h.runs[m.no]
	if stop == nil || len(runs) == 0 || runs[len(runs)-1].no < stop.no {
		return false
	}
	start := runs[len(runs)-1]
	since := filter(between(h.said[m.no], start.at, until), func(f *fact) bool { return f.no >= start.no })
	i := slices.IndexFunc(since, signs(raftdiag.Serving))
	if i < 0 || slices.ContainsFunc(since, func(f *fact) bool { return f.view == without || isFatal[f.sign] }) {
		return false
	}
	h.planned[m.no] = append(h.planned[m.no], span{from: stop.at, to: since[i].at})
	return true
}

// readied is the line by which a process becomes ready for clients where its log begins
// after the line of its start, nil if there is none: it has just started.
func readied(said []*fact) *fact {
	for _, f := range said {
		switch {
		case f.sign == raftdiag.Serving:
			return f
		case f.sign == raftdiag.StartedUp || f.view != noView:
			return nil
		}
	}
	return nil
}

// missedSince is when others began to miss a member that starts anew.
func (h *history) missedSince(m *member, start *fact) raftdiag.Stamp {
	last := raftdiag.Stamp(0)
	if said := h.said[m.no]; len(said) > 0 {
		if i := sort.Search(len(said), func(i int) bool { return said[i].no >= start.no }); i > 0 {
			last = said[i-1].until
		}
	}
	for _, f := range between(h.about[m.no], last, start.at) {
		if isLink[f.sign] || f.sign == raftdiag.LeaderLost {
			return f.at
		}
	}
	return start.at
}

// near reports whether one of the sorted moments is as close as that.
func near(list []raftdiag.Stamp, at, by raftdiag.Stamp) bool {
	i := sort.Search(len(list), func(i int) bool { return list[i] > at-by })
	return i < len(list) && list[i] < at+by
}

// meant reports whether a member was away on purpose at a moment.
func (h *history) meant(m *member, at raftdiag.Stamp) bool {
	if m == nil {
		return false
	}
	list := h.planned[m.no]
	i := sort.Search(len(list), func(i int) bool { return list[i].to+h.times(around) >= at })
	return i < len(list) && list[i].from-h.times(around) <= at
}
