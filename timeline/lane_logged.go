package timeline

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A timeline has 0 for the end of an empty log. A program whose first entry has index 0 logs -1 there. If that entry may be the stuck
// one, its events have each index plus 1; otherwise only the -1 is lost. Each index that a user sees passes through this file.

// IsShifted reports whether the lane has each index plus 1. l may be nil.
func (l *Lane) IsShifted() bool {
	const firstLines = 64 // each statement has the mark, and a crash or a library's line does not

	if l == nil {
		return false
	}
	for i := l.lo; i < min(l.hi, l.lo+firstLines); i++ {
		if l.Event(i).Set.Has(model.ShiftedIndexes) {
			return true
		}
	}
	return false
}

// Logged returns an index of the lane as its program counts. l may be nil.
func (l *Lane) Logged(i model.Index) int64 {
	if l.IsShifted() {
		return int64(i) - 1
	}
	return int64(i)
}

// Logged is [Lane.Logged] for an index that the line shows. If that is 0, the line may have it as -1.
func (p Proof) Logged(i model.Index) int64 {
	if i == 0 && p.OK() {
		if e := p.Event(); e.Has(model.NegativeIndex) && e.Entries == 0 {
			return -1
		}
	}
	return p.Lane.Logged(i)
}

// Sprintf is [fmt.Sprintf], with each [model.Index] as the lane's program counts. l may be nil.
func (l *Lane) Sprintf(format string, args ...any) string {
	args = slices.Clone(args)
	for k, arg := range args {
		if i, isIndex := arg.(model.Index); isIndex {
			args[k] = l.Logged(i)
		}
	}
	return fmt.Sprintf(format, args...)
}

// shiftedLane returns a lane that has each index plus 1, or nil. The logs of a group are read alike.
func (t *Timeline) shiftedLane() *Lane {
	if k := slices.IndexFunc(t.Lanes, (*Lane).IsShifted); k >= 0 {
		return t.Lanes[k]
	}
	return nil
}

// Logged is [Lane.Logged] for any lane.
func (t *Timeline) Logged(i model.Index) int64 { return t.shiftedLane().Logged(i) }

// Sprintf is [Lane.Sprintf] for any lane.
func (t *Timeline) Sprintf(format string, args ...any) string {
	return t.shiftedLane().Sprintf(format, args...)
}

// IndexOf is the inverse of [Timeline.Logged].
func (t *Timeline) IndexOf(logged uint64) model.Index {
	return model.Index(int64(logged) - t.Logged(0))
}
