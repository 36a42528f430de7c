package chart

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// sortRows orders the rows so that each log keeps its order, and what led to a message precedes what followed from it. Times decide the
// rest.
func (b *builder) sortRows() {
	rest := b.rows
	slices.SortStableFunc(rest, func(x, y *row) int {
		return cmp.Or(cmp.Compare(b.timeOf(x), b.timeOf(y)), cmp.Compare(x.event.Pos.Source, y.event.Pos.Source),
			cmp.Compare(x.event.Pos.Line, y.event.Pos.Line))
	})

	findFirst := func(precedes func(x, y *row) bool) int {
		return slices.IndexFunc(rest, func(y *row) bool {
			return !slices.ContainsFunc(rest, func(x *row) bool { return x != y && precedes(x, y) })
		})
	}

	b.rows = nil
	for len(rest) > 0 {
		// Equal messages may be paired wrongly, and so form a cycle.
		k := findFirst(func(x, y *row) bool { return precedesInLog(x, y) || leadsTo(x, y) })
		if k < 0 {
			k = max(findFirst(precedesInLog), 0)
		}
		b.rows = append(b.rows, rest[k])
		rest = slices.Delete(rest, k, k+1)
	}
}

func precedesInLog(x, y *row) bool {
	switch {
	case !x.at.OK() || !y.at.OK():
		return x.event.Pos.Source == y.event.Pos.Source && x.event.Pos.Line < y.event.Pos.Line
	case x.at == y.at:
		return x.isBetween && !y.isBetween
	}
	return isAtOrBefore(x.at, y.at)
}

// leadsTo reports whether a message connects x to the later y.
func leadsTo(x, y *row) bool {
	arrivesBefore := x.event.Kind == model.Sent && isAtOrBefore(x.other, y.at) && !y.isBetween
	leavesAfter := y.event.Kind == model.Received && isAtOrBefore(x.at, y.other)
	return arrivesBefore || leavesAfter
}

func isAtOrBefore(p, q timeline.Proof) bool { return p.OK() && p.Lane == q.Lane && p.I <= q.I }

// placeAfter returns the position in a lane that follows the moment of a row.
func (b *builder) placeAfter(r *row, l *timeline.Lane) int {
	lo, hi := l.Bounds()
	switch {
	case l == r.at.Lane && r.isBetween:
		return r.at.I
	case l == r.at.Lane:
		return r.at.I + 1
	case lo == hi:
		return lo
	}

	// Lines with the same time may be earlier or later. Only a shared file, or the row's own message, tells.
	at := b.timeOf(r) + b.offsets[l.Node]
	i, _ := l.PlaceAt(at)
	for ; i < hi && l.StampNear(i) <= at; i++ {
		if p := l.Position(i); p.Source != r.event.Pos.Source || p.Line > r.event.Pos.Line {
			break
		}
	}

	switch {
	case r.other.Lane != l:
		return i
	case r.event.Kind == model.Sent:
		return min(i, r.other.I)
	}
	return max(i, r.other.I+1)
}

// markGaps marks each row whose own log has a selected line that no row stands for, since the last gap. A row from a log without evidence
// goes by the log of the decisive line. A series of starts and exits has a gap only on each side.
func (b *builder) markGaps(evidence []*row) {
	var first *row // since the last gap
	for k, r := range b.rows {
		if !r.at.OK() || k > 0 && r.isChange && b.rows[k-1].isChange {
			continue
		}

		l := r.at.Lane
		if !slices.ContainsFunc(evidence, func(x *row) bool { return x.at.Lane == l }) {
			l = evidence[0].at.Lane
		}
		r.FollowsGap = first != nil && b.omitsLine(l, b.placeAfter(first, l), b.placeAfter(r, l))
		if first == nil || r.FollowsGap {
			first = r
		}
	}
}

func (b *builder) omitsLine(l *timeline.Lane, from, to int) bool {
	for i := from; i < to; i++ {
		if e := l.Event(i); b.selects(&e) && b.covered[l.Proof(i)] == nil {
			return true
		}
	}
	return false
}
