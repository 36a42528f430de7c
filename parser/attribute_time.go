package parser

import (
	"cmp"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// An undatedItem waits for the calendar to decide its time.
type undatedItem struct {
	item.Item
	at int64
}

// fillStampLine sets what the calendar needs of an item. It writes in place, because copying a struct
// that was just built from single bytes stalls the processor.
func fillStampLine(l *stamp.Line, it *item.Item) {
	e := &it.Event
	l.Time, l.Guess, l.Zone, l.Writer = e.Time, it.Guess, it.Zone, e.Writer
	l.Format = stamp.FormatOf(uint8(it.Envelope), it.Style, it.Guess)
	l.IsOther = e.Symptom == &item.OtherLine || it.Role == item.Hint
	l.IsNoise = e.Symptom != nil && e.Symptom.Sign == model.NoiseLine
}

// dateItem resolves an item's time and passes it to addItem, preserving line order.
func (r *resolver) dateItem(it *item.Item, at int64) {
	if it.Role == item.FileHead || it.Event.Kind == model.StatusSeen { // neither continues the lines above
		r.releaseItems(true)
		r.calendar.Restart()
	}

	var line stamp.Line
	fillStampLine(&line, it)
	if t, ok := r.calendar.Pass(&line); ok {
		it.Event.Time = t
		r.addItem(it, at)
		return
	}

	r.undated = append(r.undated, undatedItem{*it, at})
	r.releaseItems(it.Event.Kind == model.StatusSeen)
}

// releaseItems processes the waiting items whose time is now known, or all of them if isEnd.
func (r *resolver) releaseItems(isEnd bool) {
	n := 0
	for t, ok := r.calendar.Release(isEnd); ok; t, ok = r.calendar.Release(isEnd) {
		u := &r.undated[n]
		u.Event.Time, r.firstTime = t, cmp.Or(r.firstTime, t)
		r.addItem(&u.Item, u.at)
		n++
	}

	r.undated = r.undated[n:]
	if isEnd {
		r.undated = nil
	}
}

// alignStarts puts the logs whose times have no date on one calendar. They still hold their first blocks.
func alignStarts(jobs []*streamJob) {
	starts := map[*streamJob]model.Stamp{}
	for _, f := range jobs {
		if first := f.findFirstTimed(); first != nil && first.Guess == stamp.DayGuessed && f.rounds == 1 {
			starts[f] = first.Event.Time
		}
	}
	if len(starts) == 0 {
		return
	}

	earliest := slices.Min(slices.Collect(maps.Values(starts)))
	for f, start := range starts {
		f.r.calendar.AlignStart(start, earliest)
	}
}

// findFirstTimed returns the first held item that has a time, or nil.
func (f *streamJob) findFirstTimed() *item.Item {
	for _, b := range f.held {
		for i := range b.items {
			if b.items[i].Event.Time != model.NoStamp {
				return &b.items[i]
			}
		}
	}
	return nil
}
