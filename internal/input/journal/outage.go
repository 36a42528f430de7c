package journal

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// EachLeaderStep is the step that pauses one leader after another.
const EachLeaderStep = "each-leader"

// The runners of 0.12 and 0.13 passed that step even if a pause stopped all writes for the whole timeout. Their journals show it.

// noteOutage takes a record before it is added, and notes a failure if it ends such a pause.
func (j *Journal) noteOutage(r Record) {
	if r.Kind != Resumed || j.Run.Step != EachLeaderStep || j.log.isClosed || j.outage != nil {
		return
	}

	paused, timeout := phrase.ParseTime(&j.Run.LastAction), j.findTimeout()
	hasSucceeded := slices.ContainsFunc(j.log.calls[j.log.calmSince:], func(c call) bool {
		return c.isWrite() && c.ok && c.began.After(paused)
	})
	if hasSucceeded || r.Time.Sub(paused) < timeout {
		return
	}

	j.passedBeforeOutage = len(j.Run.Passed)
	j.outage = &Record{Outcome: model.StressNoWrites, Summary: fmt.Sprintf("No write succeeded within %s while %s was paused, "+
		"with %d of %d nodes running.", phrase.Duration(timeout), phrase.List(r.Nodes), len(j.Run.Nodes)-len(r.Nodes), len(j.Run.Nodes))}
}

// failOnOutage gives that failure to a run that has no other.
func (j *Journal) failOnOutage() {
	if j.outage == nil || j.Run.Outcome.IsFailure() {
		return
	}

	if j.Run.Step != EachLeaderStep {
		j.staged = nil
	}
	j.Run.Step, j.Run.Passed = EachLeaderStep, j.Run.Passed[:j.passedBeforeOutage]
	j.setOutcome(*j.outage, 0)
}
