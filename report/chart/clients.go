package chart

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostOperations is the room for the operations that a failure is about: a witness, or a lost write with a read through each node.
const mostOperations = 8

// addMarkedOperations adds the operations on the first key that the failure of a stress run is about.
func (b *builder) addMarkedOperations() {
	marked := journal.ListMarked(b.Operations)
	if len(marked) == 0 || !b.sharesClock() {
		return
	}

	key := marked[0].Key
	marked = slices.DeleteFunc(marked, func(o journal.Operation) bool { return o.Key != key })
	for _, o := range marked[:min(len(marked), mostOperations)] {
		b.insert(b.newOperationRow(o))
	}
}

// sharesClock reports whether the times of the journal can be placed among those of the logs.
func (b *builder) sharesClock() bool {
	isElsewhere := func(l *timeline.Lane) bool {
		lo, hi := l.Bounds()
		return lo < hi && !journal.SharesClock(b.Group.Stress, l.StampNear(lo), l.StampNear(hi-1))
	}
	hasOwnClock := func(t *timeline.Timeline) bool { return slices.ContainsFunc(t.Lanes, isElsewhere) }
	return b.Group.Stress != nil && !slices.ContainsFunc(b.Lives, hasOwnClock)
}

// newOperationRow returns the row of an operation, at the time of its result.
func (b *builder) newOperationRow(o journal.Operation) *row {
	r := b.newJournalRow(model.Event{Pos: o.At, Time: o.Ended}, o.Node)
	r.Label, r.Text = "client: "+o.Says, "(began at "+b.formatTime(o.Began)+")"
	r.IsOfClient, r.isChange = true, true
	if o.IsWrong {
		r.IsOffending, r.Caption = true, "this read fails the run"
	}
	return r
}
