package owed

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// timeOf returns the time of a line by its own node's clock.
func timeOf(p timeline.Proof) time.Duration { return time.Duration(p.Lane.StampNear(p.I)) }

// align returns the time of a line on the common clock. Relating the clocks is costly, so a row first checks what it can without.
func (j *Judge) align(p timeline.Proof) time.Duration { return timeOf(p) - j.findOffsets()[p.Lane] }

func (j *Judge) findOffsets() map[*timeline.Lane]time.Duration {
	if j.offsets == nil {
		j.offsets = recent.Offsets(j.t)
	}
	return j.offsets
}

// areRelated reports whether messages relate the clocks of two lanes.
func (j *Judge) areRelated(a, b *timeline.Lane) bool {
	_, hasA := j.findOffsets()[a]
	_, hasB := j.findOffsets()[b]
	return hasA && hasB
}

func termOf(p timeline.Proof) model.Term {
	role, _ := p.Lane.RoleAt(p.I + 1)
	return role.Term
}

// isBefore reports whether a line precedes another. A missing line precedes all. Between unrelated clocks, the terms decide first.
func (j *Judge) isBefore(a, b timeline.Proof) bool {
	switch {
	case !a.OK() || !b.OK():
		return b.OK()
	case a.Lane == b.Lane:
		return a.I < b.I
	case !j.areRelated(a.Lane, b.Lane) && min(termOf(a), termOf(b)) > 0 && termOf(a) != termOf(b):
		return termOf(a) < termOf(b)
	}
	return j.align(a) < j.align(b)
}

func (j *Judge) later(a, b timeline.Proof) timeline.Proof {
	if j.isBefore(a, b) {
		return b
	}
	return a
}

// isLasting reports whether some lines in the order of time are repeated, and go on for longer than anything may take.
func (j *Judge) isLasting(lines []timeline.Proof) bool {
	return len(lines) >= repeated && j.align(lines[len(lines)-1])-j.align(lines[0]) >= j.grace
}

// endOf returns the position at which the accounts of a lane end. Nothing is owed once the whole cluster is being shut down.
func (j *Judge) endOf(l *timeline.Lane) int {
	lo, hi := l.Bounds()
	if begin, ok := j.shutdown[l]; ok {
		return max(begin, lo+1)
	}
	return hi
}

// placeBeforeEnd returns the first position of a lane within some time of its end.
func (j *Judge) placeBeforeEnd(l *timeline.Lane, d time.Duration) int {
	i, _ := l.PlaceAt(l.StampNear(j.endOf(l)-1) - model.Stamp(d))
	return i
}

// dueIn returns the position before which work in the lasting tenure is overdue.
func (j *Judge) dueIn(ten *timeline.Tenure) int {
	return max(j.placeBeforeEnd(ten.Lane, j.grace), ten.Begin)
}

// placeAfter returns the first position of a lane that is later than a line of any lane. Without a line, that is its start.
func (j *Judge) placeAfter(l *timeline.Lane, p timeline.Proof) int {
	lo, hi := l.Bounds()
	return lo + sort.Search(hi-lo, func(k int) bool { return j.isBefore(p, l.Proof(lo+k)) })
}

// listAfter returns the lines of some kinds that follow a line, in the order of time.
func (j *Judge) listAfter(p timeline.Proof, kinds ...model.Kind) (lines []timeline.Proof) {
	for _, l := range j.t.Lanes {
		for _, kind := range kinds {
			if end := j.endOf(l); l.Shows(kind) > 0 {
				lines = append(lines, l.All(kind, min(j.placeAfter(l, p), end), end)...)
			}
		}
	}

	slices.SortStableFunc(lines, func(a, b timeline.Proof) int {
		if a.Lane == b.Lane {
			return a.I - b.I
		}
		return int(j.align(a) - j.align(b))
	})
	return lines
}
