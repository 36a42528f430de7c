package hypotheses

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// A spanIndex finds the spans that touch a time without reading all earlier ones. The
// spans may overlap, as those of several groups do, and must not change once indexed.
//
// It is a search tree laid over the sorted list: the root of a range is its middle.
type spanIndex struct {
	spans  []*span          // by their beginnings
	latest []raftdiag.Stamp // the latest end in the range of which this place is the root
}

// indexSpans sorts spans by their beginnings and indexes them.
func indexSpans(spans []*span) spanIndex {
	slices.SortStableFunc(spans, func(a, b *span) int { return cmp.Compare(a.from, b.from) })
	x := spanIndex{spans, make([]raftdiag.Stamp, len(spans))}
	x.fill(0, len(spans))
	return x
}

// fill notes the latest ends within spans[lo:hi] and returns the latest of all.
func (x spanIndex) fill(lo, hi int) raftdiag.Stamp {
	if lo >= hi {
		return -forever
	}
	mid := (lo + hi) / 2
	x.latest[mid] = max(x.fill(lo, mid), x.spans[mid].to, x.fill(mid+1, hi))
	return x.latest[mid]
}

// touching returns the spans that touch the time from from to to, by their beginnings.
func (x spanIndex) touching(from, to raftdiag.Stamp) []*span {
	return x.collect(nil, 0, len(x.spans), from, to)
}

func (x spanIndex) collect(out []*span, lo, hi int, from, to raftdiag.Stamp) []*span {
	mid := (lo + hi) / 2
	if lo >= hi || x.latest[mid] < from || x.spans[lo].from > to {
		return out
	}
	out = x.collect(out, lo, mid, from, to)
	if s := x.spans[mid]; s.from <= to && s.to >= from {
		out = append(out, s)
	}
	return x.collect(out, mid+1, hi, from, to)
}

// gapsTouching returns the times in which m knew no leader of the group and that touch
// the time from from to to. They follow one another, so they need no index.
func (l *leadership) gapsTouching(m *member, from, to raftdiag.Stamp) []*span {
	gaps := l.gaps[m]
	gaps = gaps[:sort.Search(len(gaps), func(i int) bool { return gaps[i].from > to })]
	return gaps[sort.Search(len(gaps), func(i int) bool { return gaps[i].to >= from }):]
}
