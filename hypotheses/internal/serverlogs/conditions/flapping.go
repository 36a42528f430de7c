package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// In a long log, one fact can stand for hours of flapping (see timeline.Sighting.Recurrences).
// The functions here account for the failures and recoveries within such a run.

// foldedRuns is what was counted from the newest runs that stand for flapping.
type foldedRuns struct {
	recurrences int
	until       raftdiag.Stamp
}

// countFoldedRecurrences counts the recurrences of c within f, a run that stands for flapping.
// Runs that overlap in time are different lines about the same failures, so the longest one counts.
func (j *Judge) countFoldedRecurrences(c *condition, f *history.Fact) {
	if f.Recurrences == 0 || c.Recurs == "" {
		return
	}
	row := j.packs.Condition(c.Recurs)
	if row == nil {
		return
	}
	flaps := j.newest[keyOf(row, c.Recurs, f)]
	if flaps == nil || flaps.endedBy != nil || flaps.hasLapsed(j.History, f.At) {
		return
	}
	if flaps.folded == nil {
		flaps.folded = map[string]foldedRuns{}
	}
	counted := flaps.folded[c.name]
	if f.At >= counted.until {
		counted = foldedRuns{}
	}
	more := max(f.Recurrences-counted.recurrences, 0)
	flaps.folded[c.name] = foldedRuns{counted.recurrences + more, max(counted.until, f.End)}
	flaps.events, flaps.lines = flaps.events+more, flaps.lines+more
	if f.End > flaps.last.End {
		flaps.last = f
	}
}

// endByFoldedRecovery ends c if its peer regained a leader between c's last line and at, within a run
// that stands for flapping. The recoveries of a run are taken to be evenly spaced.
func (j *Judge) endByFoldedRecovery(c *condition, at raftdiag.Stamp) {
	run := j.foldedRecoveries[c.peer]
	if run == nil || c.endedBy != nil || c.Every == 0 || !slices.Contains(c.Until, answersSignal) || at <= run.At {
		return
	}
	period := max((run.End-run.At)/raftdiag.Stamp(run.Recurrences), 1)
	if recovered := run.At + (min(at, run.End)-run.At)/period*period; recovered > c.last.End {
		c.endedBy = run
	}
}
