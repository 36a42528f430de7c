package diagnose

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/timeline"
)

// drawStall returns the sequence diagram of the subject's write beside the last one that committed before it, or nil.
func (s *subject) drawStall() *chart.Diagram {
	t, e := s.life, s.stall
	in := chart.WriteInput{Group: s.group, Resolution: t.Resolution(), Subject: chart.Subject{Stall: e, Point: s.point,
		OpenPoints: s.openPoints, IsWaiting: s.outcome == chart.Waiting && len(s.openPoints) == 0}}

	if k := slices.IndexFunc(t.Tenures(), func(ten *timeline.Tenure) bool { return isTenureOf(e, ten, t.Names) }); k >= 0 {
		ten, index := t.Tenures()[k], t.IndexOf(*e.Index)
		drawer := newEntryDrawer(t, s.group)
		in.Stuck = drawer.convert(t.StuckExchanges(ten, index, phrase.DecodeStamp(e.End), s.patience))
		in.Committed = drawer.convertCommitted(t.CommittedExchanges(ten, max(index, 1)-1, s.patience))
	}
	return chart.OfWrite(in)
}

// drawCommitted returns the sequence diagram of the last write up to an index that committed in t, or nil. If the leader has since lost
// its majority or sends nothing, it shows where the next write would stop.
func (s *subject) drawCommitted(t *timeline.Timeline, index model.Index) *chart.Diagram {
	tenures := t.Tenures()
	if len(tenures) == 0 || s.group == nil {
		return nil
	}

	last := slices.MaxFunc(tenures, func(a, b *timeline.Tenure) int { return cmp.Compare(a.Term, b.Term) })
	x := t.CommittedExchanges(last, index, s.patience)
	if x == nil || x.Index != index {
		return nil
	}

	in := chart.WriteInput{Group: s.group, Committed: newEntryDrawer(t, s.group).convertCommitted(x), Resolution: t.Resolution()}
	stopsEveryWrite := s.point == causes.NoQuorum || s.point == causes.NoBroadcast
	if e := s.outage; e != nil && t == s.life && stopsEveryWrite && e.IsOngoing() && e.MemberPoint == "" {
		in.Stall, in.Point = e, s.point
	}
	return chart.OfWrite(in)
}

// An entryDrawer gives the entries of one life the form that outputs can import.
type entryDrawer struct {
	t      *timeline.Timeline
	group  *model.Group
	writes *timeline.Writes
	skews  map[[2]model.NodeID]*time.Duration // each takes a pass over the messages of its link
}

func newEntryDrawer(t *timeline.Timeline, g *model.Group) *entryDrawer {
	return &entryDrawer{t: t, group: g, writes: t.Writes(), skews: map[[2]model.NodeID]*time.Duration{}}
}

// findWrite returns the times of the entry of some exchanges, or nil. Another leader may have committed another entry at its index.
func (d *entryDrawer) findWrite(x *timeline.EntryExchanges) *timeline.Write {
	if w := d.writes.Find(x.Index); w != nil && w.Tenure == x.Tenure {
		return w
	}
	return nil
}

// drawTimed returns the diagram of one write.
func (d *entryDrawer) drawTimed(w *timeline.Write) *chart.Diagram {
	x := &timeline.EntryExchanges{Tenure: w.Tenure, Index: w.Index, Start: w.Start, Committed: w.Committed}
	for _, link := range w.Links {
		if lines := link.Lines; lines[timeline.Sent].OK() || lines[timeline.Heard].OK() {
			x.Links = append(x.Links, timeline.LinkExchange{Node: link.Node, Lines: lines})
		}
	}

	// A later leader may have committed the same index again.
	entry := d.convert(x)
	entry.Times = describeTimes(d.t, d.group, w)
	return chart.OfTimedWrite(chart.WriteInput{Group: d.group, Committed: entry, Resolution: d.t.Resolution()})
}

// convertCommitted is convert for a committed entry. Its arrows are the messages from which its times come.
func (d *entryDrawer) convertCommitted(x *timeline.EntryExchanges) *chart.EntryLines {
	if x == nil {
		return nil
	}

	if w := d.findWrite(x); w != nil {
		for _, timed := range w.Links {
			k := slices.IndexFunc(x.Links, func(l timeline.LinkExchange) bool { return l.Node == timed.Node })
			if k >= 0 && timed.Steps != nil {
				x.Links[k].Lines = timed.Lines
			}
		}
	}
	return d.convert(x)
}

// convert returns nil if x is nil.
func (d *entryDrawer) convert(x *timeline.EntryExchanges) *chart.EntryLines {
	t := d.t
	if x == nil {
		return nil
	}

	event := func(p timeline.Proof) *model.Event {
		if !p.OK() {
			return nil
		}
		return new(p.Event())
	}

	leader := x.Tenure.Leader
	e := &chart.EntryLines{Index: uint64(t.Logged(x.Index)), Leader: t.NodeName(leader),
		Start: event(x.Start), Committed: event(x.Committed), Times: describeTimes(t, d.group, d.findWrite(x))}
	for _, l := range x.Links {
		ends := [2]model.NodeID{leader, l.Node}
		if _, isKnown := d.skews[ends]; !isKnown {
			d.skews[ends] = findSkew(t, leader, l.Node)
		}

		link := chart.Link{Node: t.NodeName(l.Node), IsRejected: l.IsRejected, Skew: d.skews[ends]}
		for k := range link.Lines {
			g := timeline.Sent + timeline.Gate(k)
			link.Lines[k], link.Ends[k], link.Counts[k] = event(l.Lines[g]), event(l.Ends[g]), l.Counts[g]
		}
		e.Links = append(e.Links, link)
	}
	return e
}

// findSkew returns by how much the clocks of two nodes differ at most. It returns nil if their messages do not bound that, or
// prove that they differ.
func findSkew(t *timeline.Timeline, a, b model.NodeID) *time.Duration {
	if t.HasOneClock() {
		return new(time.Duration(0))
	}

	c := t.Clock(a, b)
	if c.Low == nil || c.High == nil || *c.Low > 0 || *c.High < 0 {
		return nil
	}
	return new(max(-*c.Low, *c.High))
}

// drawer returns the function that draws a write in one of the lives, or the answer's for nil.
func (s *subject) drawer(lives []*timeline.Timeline) func(*chart.Subject) *chart.Diagram {
	return func(x *chart.Subject) *chart.Diagram {
		switch {
		case x == nil && s.stall != nil:
			return s.drawStall()
		case x == nil:
			index, _ := findLastWrite(s.life, timeline.Filter{})
			return s.drawCommitted(s.life, index)
		case x.Stall.Index == nil:
			return nil
		}

		other := subject{group: s.group, life: findLife(lives, x.Stall), stall: x.Stall, patience: s.patience,
			point: x.Point, openPoints: x.OpenPoints}
		return other.drawStall()
	}
}
