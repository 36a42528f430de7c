package watch

import (
	"fmt"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A silenceDetector tracks how often lines arrive. When all logs stop at once, no line reports it:
// either every node or the log pipeline is down.
//
// It learns only while the cluster is healthy, because many servers log steadily during an outage and nothing when idle.
type silenceDetector struct {
	last   time.Time // when lines last arrived
	silent *incident // nil while lines come as usual

	arrivals int              // in one healthy period, up to usualArrivals
	longest  [2]time.Duration // gap between arrivals, in the current period of gapMemory and the one before
	period   time.Time        // when the current period began
}

const (
	minSilence    = time.Minute
	usualTimes    = 10 // a silence is this many times longer than any recent gap
	usualArrivals = 32 // fewer may be the first lines of an incident that is not diagnosed yet

	// gapMemory is how long a gap counts at least, so that a burst of lines does not make a quiet log a busy one.
	gapMemory = 6 * time.Hour
)

// noteArrival records that lines arrived. healthySince is zero while an incident is open.
func (p *silenceDetector) noteArrival(now, healthySince time.Time) {
	previous := p.last
	p.last = now

	// The lines of a start or a recovery go on for a while after the cluster is healthy.
	if healthySince.IsZero() || now.Sub(healthySince) < settleEnd {
		if p.arrivals < usualArrivals {
			p.arrivals = 0
		}
		return
	}

	if now.Sub(p.period) > gapMemory {
		p.period, p.longest = now, [2]time.Duration{0, p.longest[0]}
	}
	p.longest[0] = max(p.longest[0], min(now.Sub(previous), now.Sub(healthySince)))
	p.arrivals = min(p.arrivals+1, usualArrivals)
}

// check returns a change if a silence began or ended. end is the time of the newest line.
func (p *silenceDetector) check(now, end time.Time) []Change {
	usual, quiet := max(p.longest[0], p.longest[1]), now.Sub(p.last)
	switch {
	case p.silent != nil && quiet < minSilence:
		x := *p.silent
		x.Open, x.End = false, end
		*p = silenceDetector{last: p.last} // learn the arrival rate again
		return []Change{{Ended, x}}
	case p.silent == nil && p.arrivals == usualArrivals && quiet > max(minSilence, usualTimes*usual):
		p.silent = &incident{Verdict: model.Undecided, label: labelSilent, Start: end, Open: true, seen: end,
			What: fmt.Sprintf("All logs have stopped, after a line at least every %s. "+
				"Check whether every node is down, or log delivery has failed.", phrase.Duration(max(usual, time.Second)))}
		return []Change{{Opened, *p.silent}}
	}
	return nil
}
