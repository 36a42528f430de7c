package traced

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// heldLockRules are broken by a goroutine that keeps a mutex.
var heldLockRules = []string{
	testfail.LocksTwice.Name, testfail.NotReleased.Name, testfail.LockOrder.Name, testfail.SendsLocked.Name, testfail.WaitsLocked.Name,
}

// addStacks merges the panic, hang or data race in the test's output with the deviations of the trace.
func (result *Result) addStacks(r *run) {
	found := result.blameBlockedTimer(r, testfail.Deviations(r.options.Failure))
	if len(found) == 0 {
		return
	}
	if r.options.Failure.IsPanic {
		result.addPanicStacks(r, found)
		return
	}

	d := &found[0]
	result.HasHeldLock = slices.Contains(heldLockRules, d.Rule)
	if d.Certainty == model.Possible && r.confirmsHolder(d) {
		d.Certainty = model.Likely
	}

	result.Deviations = testfail.Merge(found, result.Deviations, result.isExplainedByOmission())
	if testfail.IsFromStacks(result.Deviations[0]) {
		result.Scene = nil
		result.Agreed = 0
	}

	if d.Explains && result.Stall != nil {
		result.Stall.Causes = nil
		if result.Stall.Leader == nil { // no write is stuck
			result.Stall = nil
		}
	}
}

// addPanicStacks keeps the panic first, where addPanic has put it. One from the stacks replaces it, since that has the callers.
func (result *Result) addPanicStacks(r *run, found []model.Deviation) {
	if d := found[0]; d.Rule == rules.Panic.Name {
		if !r.testsService(testfail.Panic) {
			d.NextStep = rules.Panic.NextStep()
		}
		result.Deviations[0] = d
		found = found[1:]
	}
	result.Deviations = slices.Insert(result.Deviations, 1, found...)
}

// isExplainedByOmission reports whether the trace blames a missing action. A held mutex stops a node from acting, so that would
// be its effect and not a second mistake.
func (result *Result) isExplainedByOmission() bool {
	if slices.ContainsFunc(result.Deviations, func(d model.Deviation) bool { return d.Explains && d.Rule == rules.NoResponse.Name }) {
		return true
	}

	isFirstAndOmission := func(r *rules.Rule) bool { return r.Name == result.Deviations[0].Rule && r.IsOmission }
	return result.IsExplained() && slices.ContainsFunc(rules.InOrderOfCause, isFirstAndOmission)
}

// confirmsHolder reports whether a node fell silent after it changed its state, presumably with the lock held, in a function
// on the stack of the suspected holder.
func (r *run) confirmsHolder(d *model.Deviation) bool {
	inside := d.Callers
	switch {
	case d.Location == nil, d.Rule == testfail.DataRace.Name:
		return false
	case d.Rule == testfail.SendsLocked.Name, d.Rule == testfail.WaitsLocked.Name:
		inside = append(slices.Clip(inside), *d.Location)
	}

	return slices.ContainsFunc(r.last.Lanes, func(l *timeline.Lane) bool {
		own := r.log.Of(l.Node)
		write := own.Of(model.State, model.RoleChanged, model.LogRow, model.ProgressRow, model.Committed).Last()
		if write == nil || len(own.Since(r.log.End-longestWait).Sent()) > 0 {
			return false
		}

		site := write.Proof.Event().Trace.Site
		return site != nil && slices.ContainsFunc(inside, func(at model.Location) bool { return at.Function == site.Function })
	})
}
