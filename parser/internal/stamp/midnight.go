package stamp

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A time without a date is placed on the day of its file. In a log that passes midnight, the newest lines would then be the oldest.

// A dayCount moves the times of one stream to the day of the line before.
type dayCount struct {
	first, shift time.Duration // whole days, for the first line and for the previous one
	previous     model.Stamp
}

// nearby is how far apart two times of day can be, and still be taken for those of one night. A quiet log may skip from morning to
// evening, but hardly from 03:00 to 21:00.
const nearby = 6 * time.Hour

func (d *dayCount) place(t model.Stamp) model.Stamp {
	switch step := time.Duration(t-d.previous) + d.shift; {
	case d.previous == model.NoStamp:
		d.shift = d.first
	case step < -day/2:
		d.shift += day
	case isDayAhead(step): // a late line of another thread, or the next of several logs
		d.shift -= day
	}

	d.previous = t + model.Stamp(d.shift)
	return d.previous
}

func isDayAhead(d time.Duration) bool { return (d - day).Abs() < nearby }

// AlignStart is for a stream whose first time has no date. earliest is the earliest such time in the logs of its cluster: beside a log
// that starts at 00:00:01, one that starts at 23:59:58 does so on the day before.
func (c *Calendar) AlignStart(first, earliest model.Stamp) {
	if isDayAhead(time.Duration(first - earliest)) {
		c.days.first = -day
	}
}
