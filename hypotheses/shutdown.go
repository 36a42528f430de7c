package hypotheses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// shutdown returns when the shutdown of the whole cluster begins, after which trouble is no
// fault. stops are the last orderly stops of most processes. A stop is not part of it if a
// member that ran at that time goes on for long.
func (h *history) shutdown(stops []raftdiag.Stamp) raftdiag.Stamp {
	slices.Sort(stops)
	begin := h.end + 1
	gone := raftdiag.Stamp(0) // when the last process that was stopped has ended
	for _, m := range h.members {
		if h.stopped[m.no] != nil {
			gone = max(gone, m.lastWord())
		}
	}
	if h.aligned && slices.ContainsFunc(h.members, func(m *member) bool {
		return h.stopped[m.no] == nil && m.firstWord() <= stops[0] && m.lastWord() > gone+h.times(quiet)
	}) {
		return begin
	}
	for _, at := range slices.Backward(stops) {
		if slices.ContainsFunc(between(h.facts, at+h.times(missed), begin), func(f *fact) bool {
			stays := h.measured && f.at > gone+h.times(missed) && h.stopped[f.by.no] == nil && f.view == without // it campaigns, and its log ends without a stop
			return h.aligned && f.by.firstWord() <= at && h.beforeStop(f) && (stays || f.at >= at+h.times(quiet))
		}) {
			break
		}
		if slices.ContainsFunc(h.members, func(m *member) bool { return h.aligned && h.startsAgain(m, at) }) {
			break
		}
		begin = at
	}
	return begin
}

// startsAgain reports whether a member that ran before a moment begins a run after it.
func (h *history) startsAgain(m *member, at raftdiag.Stamp) bool {
	runs := h.runs[m.no]
	return len(runs) > 0 && m.firstWord() <= at && runs[len(runs)-1].at > at
}

// stopping reports whether a line comes while its process stops in order.
func (h *history) stopping(f *fact) bool {
	stop := h.stopped[f.by.no]
	return stop != nil && stop.no < f.no && f.at-stop.at <= h.times(around)
}

// stopsNow reports whether a member says at a moment that it stops in order.
func (h *history) stopsNow(m *member, at raftdiag.Stamp) bool {
	return m != nil && slices.ContainsFunc(between(h.said[m.no], at-h.times(atOnce), at+h.times(atOnce)), signs(raftdiag.ShuttingDown))
}

// beforeStop reports whether a line is too early to come from the last stop of its process.
func (h *history) beforeStop(f *fact) bool {
	stop := h.stopped[f.by.no]
	return stop == nil || f.at < stop.at-h.times(missed)
}

// afterShutdown returns that a member runs on after the stops of the others, or that its log ends
// in trouble which cannot be put in order with them: its clock is off, it is of another run, or
// the logs have no stamps. Else it returns nil.
func (h *history) afterShutdown(group string) *outcome {
	for _, m := range h.members {
		if h.aligned && m.firstWord() <= h.over {
			if f := h.leftAlone(m); f != nil {
				return &outcome{open: true, unsure: true, first: f, words: fmt.Sprintf("most nodes are stopped where the logs end, and %s is not: it has no quorum until they are back", m)}
			}
			continue
		}
		said := between(h.said[m.no], h.over, forever)
		said = said[lastIndex(said, func(f *fact) bool { return f.view == leads || f.view == knows })+1:]
		said = filter(said, func(f *fact) bool {
			return (isTrouble[f.sign] && !isPassing[f.sign] || f.sign == raftdiag.UnknownError) && (f.Group == "" || f.Group == group) &&
				(isFatal[f.sign] || h.beforeStop(f)) && m.lastWord()-f.until <= h.times(quiet) && !h.excused(f)
		})
		if len(said) > 0 {
			return &outcome{open: true, unsure: true, first: said[0], words: fmt.Sprintf("the log of %s ends in trouble, and not all other logs cover that time", m)}
		}
	}
	return nil
}

// leaderStopped returns that the only log is the last known leader's and ends with its stop, though
// the group has other voters; or nil.
func (h *history) leaderStopped(group string) *outcome {
	l := h.groups[group]
	if _, size := h.voters(group); l == nil || l.leader == nil || size < 2 || len(filter(h.members, (*member).logged)) > 1 {
		return nil
	}
	stop := h.stopped[l.leader.no]
	if stop == nil || h.startsAgain(l.leader, stop.at) {
		return nil
	}
	return &outcome{open: true, unsure: true, first: stop, words: fmt.Sprintf("%s, the last known leader, was stopped, and no line names another", l.leader)}
}

// leftAlone is the line with which a member that is not stopped loses the last of the others.
func (h *history) leftAlone(m *member) *fact {
	said := between(h.said[m.no], h.over, forever)
	if i := lastIndex(said, signs(linkSigns...)); i >= 0 && h.stopped[m.no] == nil {
		return said[i]
	}
	return nil
}
