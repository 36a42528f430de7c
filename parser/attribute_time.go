package parser

import (
	"cmp"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// An undatedItem waits for the calendar to decide its time.
type undatedItem struct {
	item.Item
	at int64
}

// stampLine returns what the calendar needs of an item.
func stampLine(it *item.Item) stamp.Line {
	e := &it.Event
	return stamp.Line{Time: e.Time, Guess: it.Guess, Zone: it.Zone, Format: stamp.FormatOf(uint8(it.Envelope), it.Style, it.Guess),
		IsOther: e.Symptom == &item.OtherLine || it.Role == item.Hint, Writer: e.Writer,
		IsNoise: e.Symptom != nil && e.Symptom.Sign == raftdiag.NoiseLine}
}

// dateItem gives an item its time and passes it on, in the order of the lines.
func (r *resolver) dateItem(it *item.Item, at int64) {
	if it.Role == item.FileHead || it.Event.Kind == raftdiag.StatusSeen { // neither continues the lines above
		r.releaseItems(true)
		r.calendar.Restart()
	}
	line := stampLine(it)
	if t, ok := r.calendar.Pass(&line); ok {
		it.Event.Time = t
		r.addItem(it, at)
		return
	}
	r.undated = append(r.undated, undatedItem{*it, at})
	r.releaseItems(it.Event.Kind == raftdiag.StatusSeen)
}

// releaseItems passes on the waiting items whose time is decided; at the end of a log, all.
func (r *resolver) releaseItems(isEnd bool) {
	n := 0
	for t, ok := r.calendar.Release(isEnd); ok; t, ok = r.calendar.Release(isEnd) {
		u := &r.undated[n]
		u.Event.Time, r.firstTime = t, cmp.Or(r.firstTime, t)
		r.addItem(&u.Item, u.at)
		n++
	}
	if r.undated = r.undated[n:]; isEnd {
		r.undated = nil
	}
}
