package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// In a long log, hours of flapping may be folded into one fact (see timeline.Sighting.Recurrences). This file accounts for
// the failures and recoveries within such a folded run.

// foldedRuns records what has been counted from the newest folded runs.
type foldedRuns struct {
	recurrences int
	until       model.Stamp
}

// countFoldedRecurrences counts the recurrences of c within the folded run f. Overlapping runs are different lines about the
// same failures, so only the longest counts.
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

// endByFoldedRecovery clears c if, within a folded run, its peer regained a leader between c's last line and at. The
// recoveries in a run are assumed to be evenly spaced.
func (j *Judge) endByFoldedRecovery(c *condition, at model.Stamp) {
	run := j.foldedRecoveries[c.peer]
	awaitsPeer := c.endedBy == nil && c.Every != 0 && slices.Contains(c.Until, answersSignal)
	if run == nil || !awaitsPeer || at <= run.At {
		return
	}
	period := max((run.End-run.At)/model.Stamp(run.Recurrences), 1)
	if recovered := run.At + (min(at, run.End)-run.At)/period*period; recovered > c.last.End {
		c.endedBy = run
	}
}
