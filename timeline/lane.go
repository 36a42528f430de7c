package timeline

import (
	"sort"
	"sync"
	"sync/atomic"

	"github.com/raftdiag/raftdiag/model"
)

// A Lane holds the events of one node in one group, in log order, for one life of the cluster.
//
// Invariant: only events of that node change it, so lanes can be filled concurrently and joined in any order.
type Lane struct {
	Node  model.NodeID
	Group string

	store *Store
	col   *column
	lo    int   // first position
	hi    int   // one past the last position
	whole *Lane // of which this is a window, or nil

	// Incarnations are the runs of the process, in order. There is at least one.
	Incarnations []Incarnation
	only         [1]Incarnation // avoids an allocation for a single incarnation
	// Adrift is set if the cluster was bootstrapped again and it is unknown which life this lane belongs to. Such a lane
	// must not be used as evidence against others.
	Adrift bool

	// GoesOn is set by a judge if the node's own log continues long after its last event, in lines that were not recognised.
	GoesOn bool
	// Falls lists the decreases of values that should be monotonic.
	Falls     []Fall
	runStarts []int // see runFinder

	ticks       atomic.Int64  // cached timeResolution plus one; 0 if not computed
	losses      *missingLines // cached by lossesOf
	vacated     sync.Once     // initializes vacant
	vacant      []Vacancy
	replication replication // cached by Replicated
	memo        memo

	scan
}

// An Incarnation is one run of a process. It covers the positions [Begin, End) of its lane.
type Incarnation struct {
	Begin, End int
	Opened     string // start, boot, panic, stop, fall, or file (a file whose order is unknown)
}

// A Fall is a decrease of a value within one lane. What is term, commit, last or applied. Restart is set if an incarnation
// begins here.
type Fall struct {
	What     string
	At       int // position of the lower value
	Before   int // position of the higher value
	From, To uint64
	Restart  bool
}

// A Proof refers to an event that serves as evidence. The zero Proof refers to none.
type Proof struct {
	Lane *Lane
	I    int
}

// OK reports whether there is an event.
func (p Proof) OK() bool { return p.Lane != nil }

// Event is the event itself.
func (p Proof) Event() model.Event { return p.Lane.Event(p.I) }

// Kind returns the kind of the event, which is faster than reading all of it.
func (p Proof) Kind() model.Kind { return p.Lane.rec(p.I).kind }

// Position returns the event's source and line number.
func (p Proof) Position() model.Position { return p.Lane.Position(p.I) }

// Len is the number of events in the lane.
func (l *Lane) Len() int { return l.hi - l.lo }

// Bounds returns the lane's range of positions, [lo, hi).
func (l *Lane) Bounds() (lo, hi int) { return l.lo, l.hi }

func (l *Lane) rec(i int) *record { return l.col.at(i) }

// Event unpacks the event at position i.
func (l *Lane) Event(i int) (e model.Event) {
	l.ReadEvent(i, &e)
	return e
}

// ReadEvent is [Lane.Event] without the copy, for a caller that reads every event.
func (l *Lane) ReadEvent(i int, e *model.Event) {
	r := l.rec(i)
	switch {
	case r.isWide():
		*e = l.store.wide.at(r.a)
	case r.isExtended():
		l.store.unpackExtended(r, e)
	default:
		unpack(r, e, l.store.nodes.list, l.store.texts.list)
	}

	e.Node, e.Group = l.Node, l.Group
	// A line may omit the local end of a message.
	switch {
	case e.Kind == model.Sent && !e.Has(model.HasFrom):
		e.From = l.Node
	case e.Kind == model.Received && !e.Has(model.HasTo):
		e.To = l.Node
	}
	e.Pos = l.Position(i)
}

// Position returns the source and line number of event i.
func (l *Lane) Position(i int) model.Position {
	r := l.rec(i)
	return model.Position{Source: l.store.feeds[r.source()].name, Line: int64(r.line)}
}

// Proof returns a reference to event i.
func (l *Lane) Proof(i int) Proof { return Proof{l, i} }

// incarnationAt returns the index of the incarnation that contains position i.
func (l *Lane) incarnationAt(i int) int {
	if len(l.Incarnations) == 1 {
		return 0
	}
	n := sort.Search(len(l.Incarnations), func(k int) bool { return l.Incarnations[k].End > i })
	return min(n, len(l.Incarnations)-1)
}
