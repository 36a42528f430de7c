package answer

import (
	"cmp"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// MayEndOnOtherClock reports whether one node's logs begin after a moment, and after all other logs have ended. Nothing then shows
// that the clocks agree, so the time from that moment to the end of the logs may be only their offset.
func (s *Source) MayEndOnOtherClock(moment time.Time) bool {
	var latest model.Input
	for _, in := range s.report.Inputs {
		if endOfInput(in).After(endOfInput(latest)) {
			latest = in
		}
	}
	if latest.Node == nil {
		return false
	}

	start, othersEnd := endOfInput(latest), time.Time{}
	for _, in := range s.report.Inputs {
		first, last := phrase.ParseTime(in.First), endOfInput(in)
		isOwn := in.Node != nil && *in.Node == *latest.Node // rotated files share a clock
		switch {
		case isOwn && !first.IsZero() && first.Before(start):
			start = first
		case !isOwn && last.After(othersEnd):
			othersEnd = last
		}
	}
	return !othersEnd.IsZero() && start.After(othersEnd) && start.After(moment)
}

// endOfInput returns the time of the last line, which is zero if there is none.
func endOfInput(in model.Input) time.Time {
	return phrase.ParseTime(new(cmp.Or(in.LastLine, deref(in.Last))))
}
