package parser

import (
	"cmp"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// mappedSoFar is what the earlier lines of a stream give to those that a mapping reads.
type mappedSoFar struct {
	time, firstTime model.Stamp
	history         mapped.History
	events          *meaning.Reader // makes the events of completed facts
}

// completeMapped gives a mapped line without a time that of the line before. If its fact needs more from earlier lines, it adds
// the completed items in its place, and reports true.
func (r *resolver) completeMapped(it *item.Item, at int64) bool {
	m, e := &r.mapped, &it.Event
	m.time, m.firstTime = cmp.Or(e.Time, m.time), cmp.Or(m.firstTime, e.Time)
	if it.Fact != nil || it.Shape != nil && it.Shape.Rule > 0 {
		e.Time = m.time
	}
	if it.Fact == nil {
		return false
	}

	if m.events == nil {
		m.events = meaning.NewReader(item.NewContext(), r.reading)
	}

	cluster := r.reading.Cluster
	m.history.Complete(cluster, *it.Fact, e.Writer, e.Time, func(f *mapped.Fact) {
		x := item.Item{Line: it.Line, Row: -1, Event: model.Event{Time: e.Time, Writer: e.Writer}}
		if !m.events.ReadFact(cluster.Rules, f, &x) {
			setSignOfLife(&x)
		}
		r.addItem(&x, at)
	})
	return true
}
