package owed

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// FindUncaught returns the last event of a node before its first uncaught error in [from, to), if there is one. An exception that the
// process survives is no event, so only the text shows it. lanes are those of the node's group.
func FindUncaught(o *check.Options, lanes []*timeline.Lane, l *timeline.Lane, from, to int) timeline.Proof {
	_, hi := l.Bounds()
	first, last := l.Position(from), l.Position(min(to, hi-1))
	hasOnlyEvents := last.Line-first.Line <= int64(to-from)
	if o.Text == nil || first.Source != last.Source || hasOnlyEvents {
		return timeline.Proof{}
	}

	read := o.ReadErrors(first.Source)
	for line := first.Line + 1; line < min(last.Line, first.Line+errorWindow); line++ {
		if !isUncaught(read(line)) {
			continue
		}

		// Where nodes share a file, an error is that of the node which has logged last.
		at := model.Position{Source: first.Source, Line: line}
		before := lastBefore(l, at)
		isLater := func(other *timeline.Lane) bool {
			p := lastBefore(other, at)
			return p.OK() && p.Position().Line > before.Position().Line
		}
		if before.OK() && !slices.ContainsFunc(lanes, isLater) {
			return before
		}
	}
	return timeline.Proof{}
}

// isUncaught reports whether a line has an exception or a panic that the program does not expect. text may be empty.
func isUncaught(text string) bool {
	if text == "" {
		return false
	}
	class := classify(text)
	return class == handledPanic || class == anException && unhandled.MatchString(text) && !isRoutineError(text)
}

// lastBefore returns a node's last event before a line of the same source, if there is one.
func lastBefore(l *timeline.Lane, line model.Position) timeline.Proof {
	lo, _ := l.Bounds()
	if i := l.PlaceAfterLine(line) - 1; i >= lo && l.Position(i).Source == line.Source {
		return l.Proof(i)
	}
	return timeline.Proof{}
}
