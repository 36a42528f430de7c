package timeline

import (
	"cmp"

	"github.com/raftdiag/raftdiag/model"
)

// coversWait reports whether the log spans the time in which the expected line was to come.
//
//	node1.log  10:00:02 proposing    this makes a line of node 2 due
//	node2.log  10:00:01 applied      its last line, so it shows nothing of the wait
func (t *Timeline) coversWait(e *Expectation, p Patience) bool {
	l, whole := e.Log, cmp.Or(e.Log.whole, e.Log)
	if l.Len() == 0 || t.beginsLate(e) {
		return false
	}

	hasLaterLine := e.To < whole.hi || whole.GoesOn
	outlastsTerm := e.Term != 0 && l.Term() > e.Term
	if hasLaterLine || outlastsTerm || p.Complete || p.Whole {
		return true
	}

	from := min(e.From, l.hi-1)
	if e.Due.Lane == l {
		from = max(from, e.Due.I)
	}

	start, end := l.StampNear(from), t.findEndOfLog(l, p)
	switch due, areRelated := t.timeOnClockOf(l, e.Due); {
	case areRelated && end < due:
		return false
	case areRelated, due != model.NoStamp && e.From < l.hi: // the caller has placed that line before a line of this log
		start = min(start, due)
	}

	waited := elapsed(int64(start), int64(end))
	if waited >= min(cmp.Or(e.Wait, p.Clock), p.Clock) || l.Overdue(p, from, l.hi-1) {
		return true
	}

	// Without times, rounds measure the wait, and so do the repeats of the line that made it due.
	isRepeated := e.Due.Lane == l && l.Count(e.Due.Kind(), from, l.hi) >= p.Rounds
	return isRepeated || l.waits(from, l.hi) >= p.Rounds
}

// beginsLate reports whether a single line may have come before the log's first. Of a series, the later ones would be in it.
func (t *Timeline) beginsLate(e *Expectation) bool {
	whole := cmp.Or(e.Log.whole, e.Log)
	if e.Count > 1 || e.From > whole.lo || whole.BeginsWithBoot() {
		return false
	}

	due, isKnown := t.timeOnClockOf(e.Log, e.Due)
	return isKnown && e.Due.Lane != e.Log && whole.StampNear(whole.lo) > due
}

// timeOnClockOf returns the time of any node's line by the clock of l. It reports false without times, and if nothing
// relates the clocks, which are then taken to agree.
func (t *Timeline) timeOnClockOf(l *Lane, line Proof) (model.Stamp, bool) {
	at := line.Lane.StampNear(line.I)
	switch {
	case at == model.NoStamp, l.StampNear(l.hi-1) == model.NoStamp:
		return model.NoStamp, false
	case line.Lane == l, l.sharesClock(line.Lane):
		return at, true
	}

	return at + model.Stamp(t.offsetAt(line, l)), l.Heard(line.Lane.Node, model.MsgApp)
}

// findEndOfLog returns the last time that a node's log covers. An idle node writes nothing, but its process may go on.
func (t *Timeline) findEndOfLog(l *Lane, p Patience) model.Stamp {
	end := l.StampNear(l.hi - 1)
	if !p.IsTrace && !p.IsOfTest && l.Tracer() == "" {
		return end
	}

	for _, other := range t.Lanes {
		if other.Len() > 0 && (other.sharesClock(l) || other.End().Position().Source == l.End().Position().Source) {
			end = max(end, other.StampNear(other.hi-1))
		}
	}
	return end
}
