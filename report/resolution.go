package report

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A resolutionFinder detects logs that print whole seconds, whose times must not be shown with milliseconds.
type resolutionFinder struct{ hasStamp, hasFraction bool }

// add takes note of the timestamp of e, which may be nil.
func (f *resolutionFinder) add(e *model.Event) {
	if e != nil && e.Time != model.NoStamp {
		f.hasStamp = true
		f.hasFraction = f.hasFraction || e.Time%model.Stamp(time.Second) != 0
	}
}

// resolution returns a second, or 0 if some timestamp has a fraction.
func (f *resolutionFinder) resolution() time.Duration {
	if f.hasStamp && !f.hasFraction {
		return time.Second
	}
	return 0
}

// findResolution returns the resolution of the times that the view shows.
func (v *TimelineView) findResolution() time.Duration {
	var f resolutionFinder
	for i := range v.Events {
		f.add(v.Events[i].Event)
	}

	for _, part := range v.Parts {
		if part.Resolution >= time.Second {
			f.hasStamp = true
		} else if part.Resolution > 0 { // the few events may fall on whole seconds by chance
			f.hasFraction = true
		}
		for i := range part.Transcript.Passages {
			f.add(part.Transcript.Passages[i].Sent)
			f.add(part.Transcript.Passages[i].Received)
		}
	}
	return f.resolution()
}

// formatClock formats a time of day, in UTC, from a log whose timestamps have the given resolution.
func formatClock(s model.Stamp, resolution time.Duration) string {
	if resolution >= time.Second {
		return phrase.FormatTime(s.Time(), time.TimeOnly)
	}
	return phrase.FormatTime(s.Time(), "15:04:05.000")
}
