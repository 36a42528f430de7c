package journal

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A run that cannot see sync and syncfs may undo writes that those have made durable. A correct cluster can then lose any earlier write,
// since a file may have replaced older ones, and break any invariant until it has passed that step.

// A blindLoss is such a power loss.
type blindLoss struct {
	Record
	step int // its index in Journal.steps
}

func (j *Journal) notePowerLoss(r Record) {
	if slices.ContainsFunc(r.Disks, model.StressDisk.MayHaveLostSynced) {
		j.blindLosses = append(j.blindLosses, blindLoss{r, len(j.steps) - 1})
	}
}

// DescribeUnproven returns the summary of a run whose failure sync or syncfs can explain.
func DescribeUnproven(failure string) string {
	return failure + " That proves no bug: this run could not see sync(2) and syncfs(2), so its power loss may have undone durable writes."
}

// doubtOutcome makes a loss or a stale read unproven, if sync or syncfs can explain it.
func (j *Journal) doubtOutcome() {
	run := &j.Run
	if slices.ContainsFunc(j.blindLosses, j.mayExplainOutcome) {
		run.Outcome, run.Summary = model.StressUnproven, DescribeUnproven(run.Summary)
	}
}

func (j *Journal) mayExplainOutcome(loss blindLoss) bool {
	switch run := &j.Run; {
	case run.Outcome == model.StressLost:
		return !slices.ContainsFunc(j.failedWrites, func(n int) bool { return j.isAfterStep(j.acks[n].began, loss) })
	case run.Outcome != model.StressNonlinearizable || run.Witness == nil:
		return false
	}

	isAllBefore, isAllAfter := true, true
	for _, o := range j.Run.Witness.Operations {
		if o.IsWitness {
			isAllAfter = isAllAfter && j.isAfterStep(phrase.ParseTime(&o.Began), loss)
		}
		if o.IsWitness && !o.IsPut {
			isAllBefore = isAllBefore && phrase.ParseTime(&o.Ended).Before(loss.Time)
		}
	}
	return !isAllBefore && !isAllAfter
}

func (j *Journal) isAfterStep(t time.Time, loss blindLoss) bool {
	next := loss.step + 1
	return next < len(j.steps) && t.After(j.steps[next].Time)
}

// HasBlindLoss reports whether a power loss has undone writes without seeing sync and syncfs.
func (j *Journal) HasBlindLoss() bool { return len(j.blindLosses) > 0 }

// MayStemFromBlindLoss reports whether such a power loss can explain what some lines show. They need their times.
func (j *Journal) MayStemFromBlindLoss(lines []model.Quote) bool {
	return slices.ContainsFunc(j.blindLosses, func(loss blindLoss) bool {
		isAllBefore, isAllAfter := len(lines) > 0, len(lines) > 0
		for _, q := range lines {
			isAllBefore = isAllBefore && j.precedes(q, loss)
			isAllAfter = isAllAfter && j.placeLine(q) > loss.step
		}
		return !isAllBefore && !isAllAfter
	})
}

// precedes reports whether a line is known to be older than a power loss.
func (j *Journal) precedes(q model.Quote, loss blindLoss) bool {
	if count, isCounted := loss.Lines[NodeOf(q.Source)]; isCounted && LogBeside(q.Source) == q.Source {
		return q.Line <= count
	}
	if step := j.placeLine(q); step != loss.step {
		return 0 <= step && step < loss.step
	}

	// A time before the step is in another zone.
	at := phrase.ParseTime(&q.Time)
	if at.Nanosecond() == 0 {
		at = at.Add(time.Second)
	}
	return loss.step >= 0 && at.After(j.steps[loss.step].Time) && at.Before(loss.Time)
}
