package chart

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// between returns the time from one line to another. Either may be nil. With whole seconds, a difference of one may be no time at all.
func (b *writeBuilder) between(from, to *model.Event) (d time.Duration, ok bool) {
	if from == nil || to == nil || from.Time == model.NoStamp || to.Time == model.NoStamp {
		return 0, false
	}
	d = time.Duration(to.Time - from.Time)
	return d, d >= 0 && (b.Resolution < time.Second || d > time.Second)
}

// latency formats the transit time of a message. If the two clocks cannot be compared, a response has the round trip instead, and a
// request has nothing.
func (a *arrow) latency() string {
	lines, skew := &a.link.Lines, a.link.Skew
	if from, to := lines[a.first], lines[a.first+1]; skew != nil && from != nil && to != nil {
		d, ok := a.between(from, to)
		if !ok {
			return ""
		}

		text := phrase.Span(d, a.Resolution)
		if *skew == 0 {
			return text
		}
		a.skew = max(a.skew, *skew)
		if d < max(a.Resolution, phrase.FinestSpan) {
			return "~0 ms" // an upper bound would ignore the clocks' difference
		}
		return "~" + text
	}

	if d, ok := a.between(lines[sent], lines[responseReceived]); ok && a.first == responded {
		a.hasRoundTrip = true
		return "RTT " + phrase.Span(d, a.Resolution)
	}
	return ""
}
