package members

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// longAbsence is how long a member must have been without a leader or a link for that to be a fault of its own. Packet loss and
// a flapping link interrupt it for less.
func (l *Logs) longAbsence() model.Stamp {
	return max(l.h.Timeouts(history.Missed+history.Around), LongestDial+model.Stamp(time.Second))
}

// findChanges records when the table of the present changed for more than a moment: a process started or went missing, or
// a member's long time without a leader began or ended. readLinks has added the ends of long link failures.
func (l *Logs) findChanges() {
	h := l.h
	for _, m := range h.Members {
		for _, start := range h.Runs[m.Index] {
			l.changes = append(l.changes, start.At)
		}
		if l.IsAbsent(m) && (l.HasExited(m) || h.ActiveUntil()-l.AbsentSince(m) > h.Timeouts(history.Missed)) {
			l.changes = append(l.changes, l.AbsentSince(m))
		}

		for _, s := range h.Leaderless[m.Index] {
			if min(s.To, m.LastLineAt())-s.From <= l.longAbsence() {
				continue
			}

			l.changes = append(l.changes, s.From, s.To)
			if !s.IsOpen() {
				l.returnedAt[m] = max(l.returnedAt[m], s.To)
			}
		}
	}
	slices.Sort(l.changes)
}

// LastChange returns when a fault last began or ended before the given time, or 0. What members logged before that change
// describes another state of the cluster.
func (l *Logs) LastChange(before model.Stamp) model.Stamp {
	i, _ := slices.BinarySearch(l.changes, before)
	if i == 0 || !l.h.HasStamps {
		return 0
	}
	return l.changes[i-1]
}
