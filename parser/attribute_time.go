package parser

import (
	"cmp"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// An undatedItem waits for the calendar to decide its time.
type undatedItem struct {
	item
	at int64
}

// stampLine returns what the calendar needs of an item.
func (it *item) stampLine() stamp.Line {
	e := &it.ev
	return stamp.Line{Time: e.Time, Guess: it.guess, Zone: it.zone, Format: stamp.FormatOf(uint8(it.env), it.style, it.guess),
		IsOther: e.Symptom == &otherLine || it.role == hint, Writer: e.Writer}
}

// dateItem gives an item its time and passes it on, in the order of the lines.
func (r *resolver) dateItem(it *item, at int64) {
	if it.role == fileHead || it.ev.Kind == raftdiag.StatusSeen { // neither continues the lines above
		r.releaseItems(true)
		r.calendar.Restart()
	}
	line := it.stampLine()
	if t, ok := r.calendar.Pass(&line); ok {
		it.ev.Time = t
		r.addItem(it, at)
		return
	}
	r.undated = append(r.undated, undatedItem{*it, at})
	r.releaseItems(it.ev.Kind == raftdiag.StatusSeen)
}

// releaseItems passes on the waiting items whose time is decided; at the end of a log, all.
func (r *resolver) releaseItems(isEnd bool) {
	n := 0
	for t, ok := r.calendar.Release(isEnd); ok; t, ok = r.calendar.Release(isEnd) {
		u := &r.undated[n]
		u.ev.Time, r.firstTime = t, cmp.Or(r.firstTime, t)
		r.addItem(&u.item, u.at)
		n++
	}
	if r.undated = r.undated[n:]; isEnd {
		r.undated = nil
	}
}
