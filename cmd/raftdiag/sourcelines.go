package main

import (
	"os"
	"path/filepath"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
)

// quoteSource adds the source lines of the module under test to the locations in a report.
func (q query) quoteSource(r *raftdiag.Report) {
	if q.redactor != nil {
		return
	}

	for i := range r.Groups {
		g := &r.Groups[i]
		if f := g.TestRun.Failure; f != nil {
			f.Location = q.module.Quote(f.Location, q.tracedAt(f.Shown))
		}
		if g.Answer != nil {
			q.quoteDeviations(g.Answer.Deviations)
		}
		if g.Replay != nil {
			q.quoteDeviations(g.Replay.Deviations)
		}
	}
}

func (q query) quoteDeviations(all []raftdiag.Deviation) {
	for i := range all {
		d, traced := all[i], q.tracedAt(all[i].Proof...)
		if len(d.Stacks)+len(d.Callers) > 0 {
			q.shortenPaths(&d)
		}
		d.Stacks = nil // these are shown without their source
		for _, at := range d.Locations() {
			if at.Source == "" {
				*at = *q.quoteRust(q.module.Quote(at, traced), traced)
			}
		}
	}
}

// quoteRust tries the module, and then each Cargo project around the working directory, since paths start at the workspace.
func (q query) quoteRust(l *raftdiag.Location, traced time.Time) *raftdiag.Location {
	quoted := q.module.QuoteRust(l, traced)
	for dir, _ := os.Getwd(); quoted == l && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "Cargo.toml")); err == nil {
			quoted = gotest.Module{Root: dir}.QuoteRust(l, traced)
		}
	}
	return quoted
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
