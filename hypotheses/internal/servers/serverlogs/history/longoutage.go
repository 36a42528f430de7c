package history

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// longestRoutine is how long planned maintenance may leave a running member without a leader.
const longestRoutine = model.Stamp(2 * time.Minute)

// markLongOutages marks as unplanned the outages that began with a clean shutdown, and in which a running member
// then kept reporting that it had no leader.
func (h *History) markLongOutages() {
	limit := min(h.Timeouts(Retried), max(longestRoutine, h.Timeouts(Quiet)))
	for _, o := range h.Outages {
		if !h.HasStamps || o.To-o.From <= limit {
			continue
		}
		if slices.ContainsFunc(h.Members, func(m *Member) bool { return h.measureWait(m, o) > limit }) {
			o.IsUnplanned, h.longOutages = true, append(h.longOutages, o)
		}
	}
}

// measureWait returns the longest time for which one run of a member reported no leader during an outage.
func (h *History) measureWait(m *Member, o *Span) (longest model.Stamp) {
	since := Forever
	for _, f := range Between(h.FactsBy[m.Index], o.From, o.To) {
		if f.BeginsRun || f.Group == o.Group && f.ShowsLeader() {
			since = Forever
		} else if f.Group == o.Group && f.View == Leaderless {
			since = min(since, f.At)
			longest = max(longest, min(f.End, o.To)-since)
		}
	}
	return longest
}

// isInLongOutage reports whether a line was logged during one of h.longOutages, and not as part of a shutdown.
func (h *History) isInLongOutage(f *Fact) bool {
	return slices.ContainsFunc(h.longOutages, func(o *Span) bool {
		isInGroup := f.Group == "" || f.Group == o.Group
		return isInGroup && o.From <= f.End && f.At < o.To
	}) && !h.followsShutdown(f)
}

// addShrinkOutage records the outage that a forced shrink ends, from when its node lost its last peer. Ra logs no failed
// elections, so no other line begins it.
func (h *History) addShrinkOutage(l *Leadership, shrink *Fact) {
	var last *Fact
	for _, peer := range h.Members {
		if peer == shrink.By {
			continue
		}
		lost := Latest(Between(h.Disconnects[peer.Index], -Forever, shrink.At))
		if lost == nil || h.IsConnectedSince(peer, lost.At) {
			return
		}
		if last == nil || lost.At > last.At {
			last = lost
		}
	}

	if last != nil && l.OpenOutage == nil {
		l.OpenOutage = &Span{From: last.At, To: Forever, First: last, Group: l.Group, OldLeader: l.Leader, IsUnplanned: true}
		h.addOutage(l, l.OpenOutage)
	}
}
