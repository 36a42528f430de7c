package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Doubt is a reason for which finding nothing is no all-clear.
type Doubt int

// The doubts.
const (
	NoDoubt        Doubt = iota
	TestHasFailed        // and its logs show no reason
	NoSignOfHealth       // the lines are guessed, and none shows a commit or a leader
	LinesAreSkipped
)

// FindDoubt is for a group without a finding.
func (s *Source) FindDoubt(g *model.Group) Doubt {
	switch {
	case g.Test != "":
		return TestHasFailed
	case ShowsCommit(g), HasNote(g, "nothing-waits"):
		return NoDoubt
	case LastLeader(g) == nil && s.IsAllHeuristic():
		return NoSignOfHealth
	case slices.ContainsFunc(s.report.Inputs, isMostlySkipped):
		return LinesAreSkipped
	}
	return NoDoubt
}

// isMostlySkipped reports whether an input mixes nodes, and most of its events name none. If no event names a node, the log
// is that of one anonymous process, and is judged whole.
func isMostlySkipped(in model.Input) bool {
	return 2*in.Unknown > in.Events && in.Unknown < in.Events
}
