// Package linear checks that the reads and writes of one key are linearizable.
//
// Each write has a value of its own, so each read names the write that it has seen. The test of Gibbons and Korach (1997) is then
// exact: a history is linearizable unless a read precedes its write, or each of two values was seen before the other.
package linear

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"
)

// Missing is the value of a key before its first write.
const Missing = 0

// An Operation is a write, or a read that has returned a value. Two whose times touch are concurrent.
type Operation struct {
	IsWrite      bool
	Value        int
	Began, Ended time.Duration

	// IsOpen marks a write that has failed or is still running. It may take effect at any later time, or never.
	IsOpen bool
}

// A Kind says how a history is not linearizable.
type Kind int

// The kinds.
const (
	Unwritten Kind = iota // a read returned a value whose write had not begun
	Stale                 // a read returned a value that a later write had replaced
	Reordered             // reads disagree on the order of two concurrent writes
)

// A Violation has at most four operations that no order explains, as indexes into the history.
type Violation struct {
	Kind    Kind
	Read    int   // the one that returned the wrong value; if reads disagree, one of them
	Witness []int // by their beginning; includes Read
}

// none stands for the write of Missing, which precedes all operations.
const none = -1

// A zone has the operations on one value that bound the time in which it was the current one.
type zone struct {
	write int
	first int // the one that ended first
	last  int // the one that began last
}

type history []Operation

func (h history) began(i int) time.Duration {
	if i == none {
		return math.MinInt64
	}
	return h[i].Began
}

func (h history) ended(i int) time.Duration {
	switch {
	case i == none:
		return math.MinInt64
	case h[i].IsOpen:
		return math.MaxInt64
	}
	return h[i].Ended
}

// Check returns the first violation of the simplest kind, or nil. It takes O(n log n).
func Check(operations []Operation) *Violation {
	h := history(operations)
	zones := map[int]*zone{Missing: {none, none, none}}
	var reads []int
	for i, o := range h {
		if o.IsWrite {
			zones[o.Value] = &zone{i, i, i}
		} else {
			reads = append(reads, i)
		}
	}
	slices.SortStableFunc(reads, func(a, b int) int { return cmp.Compare(h.ended(a), h.ended(b)) })

	for _, read := range reads {
		z := zones[h[read].Value]
		if z == nil {
			return h.describe(Unwritten, read)
		}
		if h.ended(read) < h.began(z.write) {
			return h.describe(Unwritten, read, z.write)
		}

		if h.ended(read) < h.ended(z.first) {
			z.first = read
		}
		if h.began(read) > h.began(z.last) {
			z.last = read
		}
	}

	if v := h.findReturn(Stale, zones, reads, func(z *zone) int { return z.write }); v != nil {
		return v
	}
	return h.findReturn(Reordered, zones, reads, func(z *zone) int { return z.last })
}

// findReturn looks for a read of a value after another one has replaced it. That holds if the other was seen before the read began,
// and its operation later began after the read's own value was seen.
func (h history) findReturn(kind Kind, zones map[int]*zone, reads []int, later func(*zone) int) *Violation {
	var sorted []*zone
	for _, z := range zones {
		sorted = append(sorted, z)
	}
	slices.SortFunc(sorted, func(a, b *zone) int {
		return cmp.Or(cmp.Compare(h.ended(a.first), h.ended(b.first)), cmp.Compare(a.write, b.write))
	})

	// latest[i] has the two of sorted[:i] whose operation later began last. One of them may be the read's own.
	latest := make([][2]*zone, len(sorted)+1)
	for i, z := range sorted {
		switch two := latest[i]; {
		case two[0] == nil || h.began(later(z)) > h.began(later(two[0])):
			latest[i+1] = [2]*zone{z, two[0]}
		case two[1] == nil || h.began(later(z)) > h.began(later(two[1])):
			latest[i+1] = [2]*zone{two[0], z}
		default:
			latest[i+1] = two
		}
	}

	for _, read := range reads {
		own := zones[h[read].Value]
		seen := sort.Search(len(sorted), func(i int) bool { return h.ended(sorted[i].first) >= h.began(read) })

		for _, other := range latest[seen] {
			if other == nil || other == own || h.began(later(other)) <= h.ended(own.first) {
				continue
			}
			return h.describe(kind, read,
				h.preferWrite(own, h.began(later(other))), later(other), h.preferWrite(other, h.began(read)))
		}
	}
	return nil
}

// preferWrite returns an operation that has shown a value before a time. A write is easier to follow than a read.
func (h history) preferWrite(z *zone, before time.Duration) int {
	if h.ended(z.write) < before {
		return z.write
	}
	return z.first
}

func (h history) describe(kind Kind, read int, others ...int) *Violation {
	witness := slices.DeleteFunc(append(others, read), func(i int) bool { return i == none })
	slices.SortFunc(witness, func(a, b int) int { return cmp.Or(cmp.Compare(h.began(a), h.began(b)), cmp.Compare(a, b)) })
	return &Violation{Kind: kind, Read: read, Witness: slices.Compact(witness)}
}
