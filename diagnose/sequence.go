package diagnose

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/sequence"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/timeline"
)

// drawStall returns the sequence diagram of the subject's write beside the last one that committed before it, or nil.
func (s *subject) drawStall() *sequence.Diagram {
	t, e := s.life, s.stall
	in := sequence.Input{Group: s.group, Resolution: t.Resolution(), Subject: sequence.Subject{Stall: e, Point: s.point,
		OpenPoints: s.openPoints, IsWaiting: s.outcome == report.WriteWaiting && len(s.openPoints) == 0}}

	if k := slices.IndexFunc(t.Tenures(), func(ten *timeline.Tenure) bool { return isTenureOf(e, ten, t.Names) }); k >= 0 {
		ten, index := t.Tenures()[k], raftdiag.Index(*e.Index)
		in.Stuck = convertExchanges(t, t.StuckExchanges(ten, index, phrase.DecodeStamp(e.End), s.patience))
		in.Committed = convertExchanges(t, t.CommittedExchanges(ten, max(index, 1)-1, s.patience))
	}
	return sequence.New(in)
}

// drawCommitted returns the sequence diagram of the last write up to an index that committed in t, or nil. If the leader has since lost
// its majority or sends nothing, it shows where the next write would stop.
func (s *subject) drawCommitted(t *timeline.Timeline, index raftdiag.Index) *sequence.Diagram {
	tenures := t.Tenures()
	if len(tenures) == 0 || s.group == nil {
		return nil
	}

	last := slices.MaxFunc(tenures, func(a, b *timeline.Tenure) int { return cmp.Compare(a.Term, b.Term) })
	x := t.CommittedExchanges(last, index, s.patience)
	if x == nil || x.Index != index {
		return nil
	}

	in := sequence.Input{Group: s.group, Committed: convertExchanges(t, x), Resolution: t.Resolution()}
	stopsEveryWrite := s.point == causes.NoQuorum || s.point == causes.NoBroadcast
	if e := s.outage; e != nil && t == s.life && stopsEveryWrite && e.IsOngoing() && e.MemberPoint == "" {
		in.Stall, in.Point = e, s.point
	}
	return sequence.New(in)
}

// convertExchanges gives the exchanges, which may be nil, the form that outputs can import.
func convertExchanges(t *timeline.Timeline, x *timeline.EntryExchanges) *sequence.Entry {
	if x == nil {
		return nil
	}

	event := func(p timeline.Proof) *raftdiag.Event {
		if !p.OK() {
			return nil
		}
		return new(p.Event())
	}

	leader := x.Tenure.Leader
	e := &sequence.Entry{Index: uint64(x.Index), Leader: t.Names.Replace(leader.String()),
		Start: event(x.Start), Committed: event(x.Committed)}
	for _, l := range x.Links {
		link := sequence.Link{Node: t.Names.Replace(l.Node.String()), IsRejected: l.IsRejected, Skew: findSkew(t, leader, l.Node)}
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
func findSkew(t *timeline.Timeline, a, b raftdiag.NodeID) *time.Duration {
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
func (s *subject) drawer(lives []*timeline.Timeline) func(*sequence.Subject) *sequence.Diagram {
	return func(x *sequence.Subject) *sequence.Diagram {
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
