package history

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// A SpanIndex finds the spans that overlap a period without a linear scan. The spans may overlap each other, as those of
// several groups do, and must not change once indexed.
//
// It is an implicit interval tree over the sorted list: the root of a range is its middle element.
type SpanIndex struct {
	spans  []*Span       // sorted by From
	latest []model.Stamp // the latest end in the subtree rooted at each index
}

// indexSpans sorts spans by their beginnings and indexes them.
func indexSpans(spans []*Span) SpanIndex {
	slices.SortStableFunc(spans, func(a, b *Span) int { return cmp.Compare(a.From, b.From) })
	x := SpanIndex{spans, make([]model.Stamp, len(spans))}
	x.fill(0, len(spans))
	return x
}

// fill notes the latest ends within spans[lo:hi] and returns the latest of all.
func (x SpanIndex) fill(lo, hi int) model.Stamp {
	if lo >= hi {
		return -Forever
	}
	mid := (lo + hi) / 2
	x.latest[mid] = max(x.fill(lo, mid), x.spans[mid].To, x.fill(mid+1, hi))
	return x.latest[mid]
}

// Touching returns the spans that overlap [from, to], sorted by From.
func (x SpanIndex) Touching(from, to model.Stamp) []*Span {
	return x.collect(nil, 0, len(x.spans), from, to)
}

func (x SpanIndex) collect(out []*Span, lo, hi int, from, to model.Stamp) []*Span {
	mid := (lo + hi) / 2
	if lo >= hi || x.latest[mid] < from || x.spans[lo].From > to {
		return out
	}
	out = x.collect(out, lo, mid, from, to)
	if s := x.spans[mid]; s.From <= to && s.To >= from {
		out = append(out, s)
	}
	return x.collect(out, mid+1, hi, from, to)
}

// LeaderlessTouching returns the leaderless spans of m that overlap [from, to]. They are disjoint, so they need no index.
func (l *Leadership) LeaderlessTouching(m *Member, from, to model.Stamp) []*Span {
	gaps := l.Leaderless[m]
	gaps = gaps[:sort.Search(len(gaps), func(i int) bool { return gaps[i].From > to })]
	return gaps[sort.Search(len(gaps), func(i int) bool { return gaps[i].To >= from }):]
}

// Covered returns how much of [from, to] the spans cover. They must be disjoint.
func Covered(list []*Span, from, to model.Stamp) model.Stamp {
	sum := model.Stamp(0)
	for _, s := range list {
		sum += max(0, min(to, s.To)-max(from, s.From))
	}
	return sum
}
