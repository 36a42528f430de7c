package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// mayFailAgain reports whether a node has rejoined after a stated storage fault too recently to show that the fault is gone.
// A full disk lets a node start, and stops it at its next write. c may be nil.
func (v *view) mayFailAgain(c *condition) bool {
	if c == nil || !c.best.StatesStorageFault() || !v.HasStamps || !v.isRestarted(c) {
		return false
	}

	facts, runs := v.FactsBy[c.node.Index], v.Runs[c.node.Index]
	failures := history.FirstOfEach(v.StorageFailures[c.node.Index], v.Timeouts(history.Missed))
	if len(failures) < 2 {
		return false
	}
	uptime := v.ActiveUntil() - v.Table.LastStart(c.node).At

	// If an earlier restart also rejoined and then failed, this run must outlast that one. A run of many minutes was no
	// part of a crash loop.
	last, before := failures[len(failures)-1], failures[len(failures)-2]
	if starts := history.Between(runs, before.At, last.At); len(starts) > 0 {
		start := starts[len(starts)-1].At
		hadRejoined := slices.ContainsFunc(history.Between(facts, start, last.At), (*history.Fact).ShowsLeader)
		if hadRejoined && last.At-start <= shortRun {
			return uptime <= last.At-start
		}
	}

	// No recording shows that an untested system fails before it rejoins.
	return !v.IsTested() && uptime <= v.Timeouts(history.Missed)
}
