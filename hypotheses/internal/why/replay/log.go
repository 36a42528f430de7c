package replay

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

type (
	term  = model.Term
	index = model.Index
)

// unknownTerm is a term that the trace has not shown. It matches every term.
const unknownTerm = ^term(0)

// mostRuns is how many terms a log remembers. Older ones become unknown.
const mostRuns = 1024

// An entry identifies a log entry.
type entry struct {
	index index
	term  term
}

func mayEqual(a, b term) bool { return a == b || a == unknownTerm || b == unknownTerm }

// isBehind reports whether a log that ends at e is provably less up to date than one that ends at other (section 5.4.1).
func (e entry) isBehind(other entry) bool {
	if e.term == unknownTerm || other.term == unknownTerm {
		return false
	}
	return e.term < other.term || e.term == other.term && e.index < other.index
}

// A span is a range of indexes, both ends included. The zero value is empty.
type span struct{ first, last index }

func (s span) contains(i index) bool { return i > 0 && s.first <= i && i <= s.last }

// A termLog holds the terms of a log's entries, including those that a snapshot has replaced.
// It is immutable, so a message can keep the log that it was built from.
type termLog struct {
	runs []entry // the first entry of each run of equal terms
	last index
}

// runAt returns the term at i, which must be in the log, and the last index of its run.
func (l termLog) runAt(i index) (term, index) {
	if newest := l.runs[len(l.runs)-1]; i >= newest.index {
		return newest.term, l.last
	}
	next := sort.Search(len(l.runs), func(k int) bool { return l.runs[k].index > i })
	return l.runs[next-1].term, l.runs[next].index - 1
}

// at returns the entry at i. Its term is unknown beyond the end.
func (l termLog) at(i index) entry {
	switch {
	case i == 0:
		return entry{}
	case i > l.last:
		return entry{i, unknownTerm}
	}
	t, _ := l.runAt(i)
	return entry{i, t}
}

func (l termLog) tip() entry { return l.at(l.last) }

// holds reports whether the log may contain e.
func (l termLog) holds(e entry) bool {
	return e.index == 0 || e.index <= l.last && mayEqual(l.at(e.index).term, e.term)
}

func (l termLog) endsAt(e entry) bool { return e.index == l.last && l.holds(e) }

// extended appends entries of e's term up to e.
func (l termLog) extended(e entry) termLog {
	if e.index <= l.last {
		return l
	}
	if len(l.runs) >= mostRuns {
		l.runs = append([]entry{{1, unknownTerm}}, l.runs[mostRuns/2:]...)
	}
	if l.last == 0 || l.tip().term != e.term {
		l.runs = append(slices.Clip(l.runs), entry{l.last + 1, e.term})
	}
	return termLog{l.runs, e.index}
}

// upTo truncates the log after i, or pads it to i with entries of unknown terms.
func (l termLog) upTo(i index) termLog {
	if i >= l.last {
		return l.extended(entry{i, unknownTerm})
	}
	return termLog{l.runs[:sort.Search(len(l.runs), func(k int) bool { return l.runs[k].index > i })], i}
}

// endingAt returns the log with e as its last entry.
func (l termLog) endingAt(e entry) termLog {
	switch {
	case e.index == 0 || l.at(e.index) == e:
		return l.upTo(e.index)
	case l.tip().term == e.term && e.index > l.last: // terms never decrease, so the entries between have it too
		return l.extended(e)
	}
	return l.upTo(e.index - 1).extended(e)
}

// firstMissing returns the first index in s at which other lacks the entry of l, or s.last+1.
func (l termLog) firstMissing(other termLog, s span) index {
	l = l.upTo(s.last)
	for i := s.first; i <= s.last; {
		if i > other.last {
			return i
		}
		mine, myEnd := l.runAt(i)
		theirs, theirEnd := other.runAt(i)
		if !mayEqual(mine, theirs) {
			return i
		}
		i = min(myEnd, theirEnd) + 1
	}
	return s.last + 1
}

// fork returns the first index at which other lacks the entry of l, or l.last+1.
func (l termLog) fork(other termLog) index { return l.firstMissing(other, span{1, l.last}) }

// hasAll reports whether the log already has every entry of the append q.
func (l termLog) hasAll(q *request) bool {
	return q.entries() == 0 || q.source().firstMissing(l, q.span()) > q.end
}

// merged returns the log that figure 2 prescribes after the append q is accepted.
func (l termLog) merged(q *request) termLog {
	if l.hasAll(q) {
		return l
	}
	source := q.source().upTo(q.end)
	for l = l.upTo(q.prev.index); l.last < q.end; {
		t, end := source.runAt(l.last + 1)
		l = l.extended(entry{end, t})
	}
	return l
}
