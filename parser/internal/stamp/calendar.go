package stamp

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// syslog prints neither the year nor the zone. Lines of programs that print their own time have two timestamps, while other
// lines have only syslog's, so the two kinds would appear hours or years apart. The lines with two timestamps supply the
// correction for the others.

// A Zone is how far syslog's time is ahead of the program's, in quarters of an hour. 0 means
// unknown, and sameZone means no difference.
type Zone int8

const (
	sameZone Zone = 127

	quarter = 15 * time.Minute
	maxZone = 14 * time.Hour
)

// ZoneBetween returns the offset between the two timestamps of a line, or 0 if it is not close to a multiple of 15 minutes.
func ZoneBetween(outer, inner model.Stamp) Zone {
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

// A Guess identifies the part of a timestamp that was inferred because the line omits it.
type Guess uint8

const (
	Exact Guess = iota
	YearGuessed
	DayGuessed // and the year
)

// A Calendar gives the lines of one stream their times. It checks each timestamp against its
// neighbours (sequence.go), and completes it with the day and year that other lines show.
type Calendar struct {
	LatestWithYear model.Stamp // the latest timestamp that had a year
	latestWithDay  model.Stamp // the latest timestamp that had a day

	firstWithYear, firstWithDay model.Stamp

	days dayCount // of a stream without any date
	sequence
}

// Rewind prepares a second pass over the stream. The first lines may lack a day, year or zone that
// later ones have.
func (c *Calendar) Rewind() {
	c.LatestWithYear, c.latestWithDay = c.firstWithYear, c.firstWithDay
	c.days.previous = model.NoStamp
	c.rewind()
}

// complete fills in the parts of t that g marks as guessed from the neighbouring timestamps.
func (c *Calendar) complete(t model.Stamp, g Guess) model.Stamp {
	switch {
	case g == Exact:
		if c.firstWithYear == model.NoStamp {
			c.firstWithYear = t
		}
		c.LatestWithYear = t
	case g == DayGuessed:
		if c.latestWithDay == model.NoStamp {
			return c.days.place(t)
		}
		at, date := t.Time(), c.latestWithDay.Time()
		at = time.Date(date.Year(), date.Month(), date.Day(), 0, 0, 0, 0, time.UTC).Add(at.Sub(at.Truncate(24 * time.Hour)))
		return model.Stamp(nearest(date, at, at.AddDate(0, 0, -1), at.AddDate(0, 0, 1)).UnixNano())
	case c.LatestWithYear != model.NoStamp:
		full := c.LatestWithYear.Time()
		at := t.Time().AddDate(full.Year()-t.Time().Year(), 0, 0)
		t = model.Stamp(nearest(full, at, at.AddDate(-1, 0, 0), at.AddDate(1, 0, 0)).UnixNano())
	}

	c.latestWithDay = t
	if c.firstWithDay == model.NoStamp {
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
