package stamp

import (
	"time"

	"github.com/raftdiag/raftdiag"
)

// syslog prints neither the year nor the zone. Where it wraps programs that print both, some
// lines have two stamps, and lines of programs that leave the time to syslog have one. Read
// alone, they would be hours or years apart. The lines with two stamps correct the others.

// A Zone is how far syslog's time is ahead of the program's, in quarters of an hour. 0 means
// unknown, and sameZone means no difference.
type Zone int8

const sameZone Zone = 127

// ZoneBetween returns the zone between the two stamps of a line, or 0 if they do not differ by
// quarters of an hour.
func ZoneBetween(outer, inner raftdiag.Stamp) Zone {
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
		return sameZone
	}
	return Zone(whole / quarter)
}

// A Guess says which part of a time its line does not print.
type Guess uint8

const (
	Exact Guess = iota
	YearGuessed
	DayGuessed // and the year
)

// A Calendar completes the times of one stream with the day, year and zone that its other lines
// show.
type Calendar struct {
	LatestWithYear raftdiag.Stamp // the newest stamp with a year
	zone           Zone
	latestWithDay  raftdiag.Stamp // the newest stamp with a day

	firstWithYear, firstWithDay raftdiag.Stamp

	raft, other raftdiag.Stamp // of the newest line about Raft, and of another line after it
	ahead       raftdiag.Stamp // by how much the stamps of other lines are ahead
}

// align puts the lines of a second logger, which prints local time without its zone, on the clock of
// the lines about Raft. Such a line shows the zone if it is between two of them.
func (c *Calendar) align(t raftdiag.Stamp, isOther bool) raftdiag.Stamp {
	const soon = raftdiag.Stamp(time.Minute)
	if isOther {
		c.other = t
		if c.ahead != 0 && time.Duration(t-c.ahead-c.raft).Abs() < time.Duration(t-c.raft).Abs() {
			t -= c.ahead
		}
		return t
	}
	if c.other != raftdiag.NoStamp && c.raft <= t && t-c.raft < soon && (c.other > t+soon || c.other < c.raft-soon) {
		if z := ZoneBetween(c.other, t); z != 0 && z != sameZone {
			c.ahead = raftdiag.Stamp(time.Duration(z) * 15 * time.Minute)
		}
	}
	c.raft, c.other = t, raftdiag.NoStamp
	return t
}

// Rewind prepares a second pass over the stream. The first lines may lack a day or year that later
// ones have.
func (c *Calendar) Rewind() { c.LatestWithYear, c.latestWithDay = c.firstWithYear, c.firstWithDay }

// Complete returns t with the day and year of the stamps around it, where g says that its
// line prints none. z is the zone between the two stamps of the line, and isOther says that
// the line is not about Raft. Call it for all lines in their order.
func (c *Calendar) Complete(t raftdiag.Stamp, g Guess, z Zone, isOther bool) raftdiag.Stamp {
	switch {
	case t == raftdiag.NoStamp:
		return t
	case g == Exact:
		if c.firstWithYear == raftdiag.NoStamp {
			c.firstWithYear = t
		}
		t = c.align(t, isOther)
		c.LatestWithYear = t
		if z != 0 {
			c.zone = z
		}
	case g == DayGuessed:
		if c.latestWithDay == raftdiag.NoStamp {
			return t
		}
		at, day := t.Time(), c.latestWithDay.Time()
		at = time.Date(day.Year(), day.Month(), day.Day(), 0, 0, 0, 0, time.UTC).Add(at.Sub(at.Truncate(24 * time.Hour)))
		return raftdiag.Stamp(nearest(day, at, at.AddDate(0, 0, -1), at.AddDate(0, 0, 1)).UnixNano())
	case c.LatestWithYear != raftdiag.NoStamp:
		if c.zone != 0 && c.zone != sameZone {
			t -= raftdiag.Stamp(time.Duration(c.zone) * 15 * time.Minute)
		}
		full := c.LatestWithYear.Time()
		at := t.Time().AddDate(full.Year()-t.Time().Year(), 0, 0)
		t = raftdiag.Stamp(nearest(full, at, at.AddDate(-1, 0, 0), at.AddDate(1, 0, 0)).UnixNano())
	}
	if c.latestWithDay = t; c.firstWithDay == raftdiag.NoStamp {
		c.firstWithDay = t
	}
	return t
}

// nearest returns the first of times that is nearest to t.
func nearest(t time.Time, times ...time.Time) time.Time {
	best := times[0]
	for _, other := range times[1:] {
		if other.Sub(t).Abs() < best.Sub(t).Abs() {
			best = other
		}
	}
	return best
}
