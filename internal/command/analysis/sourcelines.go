package analysis

import (
	"os"
	"path/filepath"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/trace/inject/segment"
	"github.com/raftdiag/raftdiag/model"
)

// QuoteSource adds the source lines of the module under test to the locations in a report.
func (q Query) QuoteSource(r *model.Report) {
	if q.Redactor != nil {
		return
	}

	for i := range r.Groups {
		g := &r.Groups[i]
		if f := g.TestRun.Failure; f != nil {
			f.Location = q.Module.Quote(f.Location, q.TracedAt(f.Shown))
		}
		if g.Answer != nil {
			q.quoteDeviations(g.Answer.Deviations)
		}
		if g.Replay != nil {
			q.quoteDeviations(g.Replay.Deviations)
		}
	}
}

func (q Query) quoteDeviations(all []model.Deviation) {
	for i := range all {
		d, traced := all[i], q.TracedAt(all[i].Proof...)
		if len(d.Stacks)+len(d.Callers) > 0 {
			q.ShortenPaths(&d)
		}
		d.Stacks = nil // these are shown without their source
		for _, at := range d.Locations() {
			if at.Source == "" {
				*at = *q.quoteRust(q.quoteGo(at, traced), traced)
			}
		}
	}
}

// quoteGo tries the module, and then a workspace around it, at which the paths of a trace start.
func (q Query) quoteGo(l *model.Location, traced time.Time) *model.Location {
	quoted := q.Module.Quote(l, traced)
	for dir := filepath.Dir(q.Module.Root); quoted == l && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.work")); err == nil {
			return gotest.Module{Root: dir}.Quote(l, traced)
		}
	}
	return quoted
}

// quoteRust tries the module, and then each Cargo project around the working directory, since paths start at the workspace.
func (q Query) quoteRust(l *model.Location, traced time.Time) *model.Location {
	quoted := q.Module.QuoteRust(l, traced)
	for dir, _ := os.Getwd(); quoted == l && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "Cargo.toml")); err == nil {
			quoted = gotest.Module{Root: dir}.QuoteRust(l, traced)
		}
	}
	return quoted
}

// TracedAt returns the time after which a change to the source makes the line numbers in proof stale, or zero if it is
// unknown. Log timestamps cannot be used: under testing/synctest they are in the year 2000.
func (q Query) TracedAt(proof ...model.Quote) time.Time {
	const slack = 2 * time.Second // files that are copied together get their times in any order
	if !q.Started.IsZero() || len(proof) == 0 {
		return q.Started
	}

	// A recorder goes on writing long after its program was built.
	if name := segment.Parse(proof[0].Source); name.Number > 0 {
		return name.Started.Add(slack)
	}

	info, err := os.Stat(proof[0].Source)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime().Add(slack)
}

// ShortenPaths makes the paths of stack frames relative to the module.
func (q Query) ShortenPaths(d *model.Deviation) {
	for _, at := range d.Locations() {
		at.File = q.Module.Relative(at.File)
	}
}
