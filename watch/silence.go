package watch

import (
	"fmt"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/report"
)

// A silenceDetector tracks how often lines arrive. When all logs stop at once, no line reports it:
// either every node or the log pipeline is down.
type silenceDetector struct {
	last   time.Time         // when lines last arrived
	gaps   [32]time.Duration // between the newest arrivals
	n      int
	silent *Incident // nil while lines come as usual
}

const (
	minSilence = time.Minute
	usualTimes = 10 // a silence is this many times longer than any recent gap
)

// noteArrival records that lines arrived.
func (p *silenceDetector) noteArrival(now time.Time) {
	if !p.last.IsZero() {
		p.gaps[p.n%len(p.gaps)] = now.Sub(p.last)
		p.n++
	}
	p.last = now
}

// check returns a change if a silence began or ended. end is the time of the newest line.
func (p *silenceDetector) check(now, end time.Time) []Change {
	usual := time.Duration(0)
	for _, g := range p.gaps {
		usual = max(usual, g)
	}
	quiet := now.Sub(p.last)
	switch {
	case p.silent != nil && quiet < minSilence:
		x := *p.silent
		x.Open, x.End = false, end
		p.silent = nil
		*p = silenceDetector{last: p.last} // learn the arrival rate again
		return []Change{{Ended, x}}
	case p.silent == nil && p.n >= len(p.gaps) && quiet > max(minSilence, usualTimes*usual):
		p.silent = &Incident{Verdict: raftdiag.Undecided, Start: end, Open: true, seen: end,
			What: fmt.Sprintf("All logs have stopped, after a line at least every %s. "+
				"Check whether every node is down, or log delivery has failed.", report.Lasting(max(usual, time.Second)))}
		return []Change{{Opened, *p.silent}}
	}
	return nil
}
