package parser

import (
	"time"

	"github.com/raftdiag/raftdiag"
)

// syslog prints neither the year nor the zone. Where it wraps programs that print both,
// some lines have two stamps and others, of programs that leave the time to syslog, one:
// in one log they would lie hours and years apart. What the lines with two stamps tell
// holds for those with one.

// A zone is how far syslog's time is ahead of the program's, in quarters of an hour; 0 is
// unknown, and zoneSame stands for none.
type zone int8

const zoneSame zone = 127

// zoneBetween compares the two stamps of a line.
func zoneBetween(outer, inner raftdiag.Stamp) zone {
	const day, quarter = 24 * time.Hour, 15 * time.Minute
	d := time.Duration(outer-inner) % day
	switch {
	case d > day/2:
		d -= day
	case d <= -day/2:
		d += day
	}
	whole := d.Round(quarter)
	switch {
	case (d - whole).Abs() > time.Minute:
		return 0
	case whole == 0:
		return zoneSame
	}
	return zone(whole / quarter)
}

// A guess says what of a time its line does not tell.
type guess uint8

const (
	told guess = iota
	yearGuessed
	dayGuessed // and the year
)

// A calendar is what a stream's lines tell of day, year and zone.
type calendar struct {
	full raftdiag.Stamp // the newest stamp with a year
	zone zone
	day  raftdiag.Stamp // the newest stamp with a day

	firstFull, firstDay raftdiag.Stamp

	raft, other raftdiag.Stamp // of the newest line about Raft, and of another line after it
	ahead       raftdiag.Stamp // by how much the stamps of other lines are ahead
}

// align puts the lines of a second logger, which prints local time without its zone, on the clock of
// the lines about Raft. Such a line shows the zone if it stands between two of them.
func (c *calendar) align(e *raftdiag.Event) {
	const soon = raftdiag.Stamp(time.Minute)
	if e.Symptom == &otherLine {
		c.other = e.Time
		if c.ahead != 0 && time.Duration(e.Time-c.ahead-c.raft).Abs() < time.Duration(e.Time-c.raft).Abs() {
			e.Time -= c.ahead
		}
		return
	}
	if c.other != raftdiag.NoStamp && c.raft <= e.Time && e.Time-c.raft < soon && (c.other > e.Time+soon || c.other < c.raft-soon) {
		if z := zoneBetween(c.other, e.Time); z != 0 && z != zoneSame {
			c.ahead = raftdiag.Stamp(time.Duration(z) * 15 * time.Minute)
		}
	}
	c.raft, c.other = e.Time, raftdiag.NoStamp
}

// rewind begins anew, with what the lines told so far: the first one may lack what the
// next ones have.
func (c *calendar) rewind() { c.full, c.day = c.firstFull, c.firstDay }

// complete gives a time without a year or day that of the stamps around it.
func (c *calendar) complete(it *item) {
	t := it.ev.Time
	switch {
	case t == raftdiag.NoStamp:
		return
	case it.guess == told:
		c.align(&it.ev)
		c.full = it.ev.Time
		if it.zone != 0 {
			c.zone = it.zone
		}
		if c.firstFull == raftdiag.NoStamp {
			c.firstFull = t
		}
	case it.guess == dayGuessed:
		if c.day != raftdiag.NoStamp {
			at, day := t.Time(), c.day.Time()
			at = time.Date(day.Year(), day.Month(), day.Day(), 0, 0, 0, 0, time.UTC).Add(at.Sub(at.Truncate(24 * time.Hour)))
			it.ev.Time = raftdiag.Stamp(nearest(day, at, at.AddDate(0, 0, -1), at.AddDate(0, 0, 1)).UnixNano())
		}
		return
	case c.full != raftdiag.NoStamp:
		if c.zone != 0 && c.zone != zoneSame {
			t -= raftdiag.Stamp(time.Duration(c.zone) * 15 * time.Minute)
		}
		full := c.full.Time()
		at := t.Time().AddDate(full.Year()-t.Time().Year(), 0, 0)
		it.ev.Time = raftdiag.Stamp(nearest(full, at, at.AddDate(-1, 0, 0), at.AddDate(1, 0, 0)).UnixNano())
	}
	if c.day = it.ev.Time; c.firstDay == raftdiag.NoStamp {
		c.firstDay = c.day
	}
}

// nearest is the first of the times than which no other is nearer to t.
func nearest(t time.Time, times ...time.Time) time.Time {
	best := times[0]
	for _, other := range times[1:] {
		if other.Sub(t).Abs() < best.Sub(t).Abs() {
			best = other
		}
	}
	return best
}
