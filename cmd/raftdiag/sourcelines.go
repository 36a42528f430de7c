package main

import (
	"os"
	"time"

	"github.com/raftdiag/raftdiag"
)

// quoteSource adds the source lines of the module under test to the locations in a report.
func (q query) quoteSource(r *raftdiag.Report) {
	if q.module.Root == "" || q.redactor != nil {
		return
	}
	for i := range r.Groups {
		g := &r.Groups[i]
		if f := g.TestRun.Failure; f != nil {
			f.Location = q.module.Quote(f.Location, q.tracedAt(f.Shown))
		}
		if g.Replay == nil {
			continue
		}
		for k := range g.Replay.Deviations { // the answers share these
			d := &g.Replay.Deviations[k]
			d.Location = q.module.Quote(d.Location, q.tracedAt(d.Proof...))
		}
	}
}

// tracedAt returns the time after which a change to the source makes the line numbers in proof stale, or zero if it is
// unknown. Log timestamps cannot be used: under testing/synctest they are in the year 2000.
func (q query) tracedAt(proof ...raftdiag.Quote) time.Time {
	const slack = 2 * time.Second // files that are copied together get their times in any order
	if !q.started.IsZero() || len(proof) == 0 {
		return q.started
	}
	info, err := os.Stat(proof[0].Source)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime().Add(slack)
}
