package timeline

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A Cut is one moment in every lane: the position of each node's first row from then on. A nil Cut is the start or the end of the logs.
type Cut map[model.NodeID]int

// Precedes reports whether the cut is at or before a row.
func (c Cut) Precedes(p Proof) bool { return p.OK() && c[p.Lane.Node] <= p.I }

// CutAt returns the moment that is some time after a row, or nil if there is no such row. Each lane goes by its own clock, from the
// nearest message that it exchanged with that row's node. Without timestamps, after is ignored and the row must be a leader's.
func (t *Timeline) CutAt(p Proof, after time.Duration) Cut {
	if !p.OK() {
		return nil
	}

	if p.Time() == model.NoStamp {
		return t.cutByMessages(p)
	}

	cut := Cut{}
	for _, l := range t.Lanes {
		cut[l.Node], _ = l.PlaceAt(p.Time() + model.Stamp(after+t.offsetAt(p, l)))
	}
	if after == 0 {
		cut[p.Lane.Node] = p.I
	}
	return cut
}

// CutInto returns the moment at which some thirds of a disturbance have passed.
func (t *Timeline) CutInto(d Disturbance, thirds int) Cut {
	if beats := t.listBeats(d.from, d.to); d.Lasts == 0 && len(beats) > 0 {
		return t.CutAt(beats[min(len(beats)*thirds/3, len(beats)-1)], 0)
	}
	return t.CutAt(d.From, d.Lasts*time.Duration(thirds)/3)
}

// cutByMessages returns the latest moment that a leader's row can have in each lane: before the first message that the leader sends
// later, and before the next term. A node that restarts before it receives either was down at that moment.
func (t *Timeline) cutByMessages(p Proof) Cut {
	role, _ := p.Lane.RoleAt(p.I + 1)
	cut := Cut{p.Lane.Node: p.I}
	for _, l := range t.Lanes {
		if l == p.Lane {
			continue
		}

		earlier, later := l.lo, l.findTerm(role.Term+1)
		for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat} {
			before, after := t.Pair(Channel{p.Lane.Node, l.Node, mt}).findReceiptsAround(p.I)
			earlier = max(earlier, before)
			if after >= 0 {
				later = min(later, after)
			}
		}

		if run := l.Incarnations[l.incarnationAt(min(later, l.hi-1))]; run.Begin > earlier {
			later = min(later, run.Begin)
		}
		cut[l.Node] = later
	}
	return cut
}

// findReceiptsAround returns the positions at which the last message that is sent before position i certainly arrives, and the first
// one from there on. Each is -1 if there is none.
func (p *Pairing) findReceiptsAround(i int) (before, after int) {
	before, after = -1, -1
	last := lastIndexBefore(p.Sends, i)
	for k := last; k >= 0 && before < 0; k-- {
		if p.isDelivered(k) {
			before = int(p.Receives[p.ReceiveOf[k]])
		}
	}
	for k := last + 1; k < len(p.Sends) && after < 0; k++ {
		if p.isDelivered(k) {
			after = int(p.Receives[p.ReceiveOf[k]])
		}
	}
	return before, after
}

// offsetAt returns how far the clock of l is ahead at a row of another lane, by the last append that it certainly received before
// that row, or else the first. It is 0 without one.
func (t *Timeline) offsetAt(p Proof, l *Lane) time.Duration {
	if l == p.Lane {
		return 0
	}

	pair := t.Pair(Channel{p.Lane.Node, l.Node, model.MsgApp})
	before := lastIndexBefore(pair.Sends, p.I)

	// A node that was paused logs its receipts late, so the smallest of several delays is the best.
	const samples = 8
	var delays []time.Duration
	add := func(k int) {
		if pair.isDelivered(k) {
			delays = append(delays, time.Duration(l.StampNear(int(pair.Receives[pair.ReceiveOf[k]]))-p.Lane.StampNear(int(pair.Sends[k]))))
		}
	}
	for k := before; k >= 0 && len(delays) < samples; k-- {
		add(k)
	}
	for k := before + 1; k < len(pair.Sends) && len(delays) == 0; k++ {
		add(k)
	}

	if len(delays) == 0 {
		return 0
	}
	return slices.Min(delays)
}

// Window returns the rows between two cuts as a timeline of their own. That still knows the voters, the election timeout and the
// kinds of line that each node logs. Its positions are those of t, and it must not be used after release.
func (t *Timeline) Window(from, to Cut) (w *Timeline, release func()) {
	w = &Timeline{Group: t.Group, Life: t.Life, Lives: t.Lives, Names: t.Names, whole: t}
	for _, l := range t.Lanes {
		lo, hi := max(l.lo, from[l.Node]), l.hi
		if to != nil {
			hi = to[l.Node]
		}
		if lo < hi {
			w.Lanes = append(w.Lanes, l.window(lo, hi))
		}
	}

	w.finish()
	w.Nodes = t.Nodes
	if to == nil {
		w.running = t.running
	}
	for _, l := range w.Lanes {
		l.inheritLogging(t.Lane(l.Node))
	}

	return w, func() {
		w.arena.release()
		for _, l := range w.Lanes {
			l.release()
		}
	}
}

// window returns a new lane with the rows in [lo, hi).
func (l *Lane) window(lo, hi int) *Lane {
	part := &Lane{Node: l.Node, Group: l.Group, store: l.store, col: l.col, lo: lo, hi: hi, GoesOn: l.GoesOn && hi == l.hi}
	for _, inc := range l.Incarnations[l.incarnationAt(lo) : l.incarnationAt(hi-1)+1] {
		if inc.Begin < lo {
			inc.Begin, inc.Opened = lo, "start"
		}
		inc.End = min(inc.End, hi)
		part.Incarnations = append(part.Incarnations, inc)
	}

	for _, f := range l.Falls[sort.Search(len(l.Falls), func(k int) bool { return l.Falls[k].At > lo }):] {
		if f.At < hi && f.Before >= lo {
			part.Falls = append(part.Falls, f)
		}
	}
	return part
}

// inheritLogging gives a window what the whole lane shows of the program's log statements.
func (l *Lane) inheritLogging(whole *Lane) {
	l.whole, l.group, l.handed = whole, whole.group, whole.handed
}

// extendToStart returns a tenure of a window as one of the whole lane, with the same end.
func (ten *Tenure) extendToStart() *Tenure {
	extended := *ten
	extended.Lane = ten.Lane.whole
	for _, whole := range extended.Lane.tenures {
		if whole.Term == ten.Term && whole.Begin < ten.Begin {
			extended.Begin = whole.Begin
		}
	}
	return &extended
}

// IsCutByWindow reports whether a tenure began before the window of which it is a part.
func (ten *Tenure) IsCutByWindow() bool {
	return ten.Lane.whole != nil && ten.extendToStart().Begin < ten.Begin
}

// ResumesWithStart reports whether the node's next line after a cut is from a new run of its process.
func (t *Timeline) ResumesWithStart(n model.NodeID, cut Cut) (Proof, bool) {
	l := t.Lane(n)
	if l == nil || cut[n] >= l.hi {
		return Proof{}, false
	}
	run := l.Incarnations[l.incarnationAt(cut[n])]
	return Proof{l, run.Begin}, run.Begin == cut[n] && run.Opened != "file" && run.Begin > l.lo
}
