package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// Lines and silences that look like a cause, and may only be the effect of another.

// dropDelayedProbes removes the clock differences that a node measures while its requests time out or its process is slow. A probe
// that waits that long reads the wait as a difference, and Raft does not depend on clocks. It returns one of them, or nil.
func (v *view) dropDelayedProbes() *condition {
	doubted := generic.Filter(v.open, func(c *condition) bool { return c.is("clocks-differ") && v.isDelayedDuring(c) })
	if len(doubted) == 0 {
		return nil
	}

	v.open = slices.DeleteFunc(v.open, func(c *condition) bool { return slices.Contains(doubted, c) })
	v.indexOpen()
	return doubted[0]
}

// isDelayedDuring reports whether the node of a measurement has an open condition that shows a long wait near each end of it.
// A difference that begins earlier or lasts longer is not due to that wait.
func (v *view) isDelayedDuring(c *condition) bool {
	slack := max(model.Stamp(c.took), v.Timeouts(history.Quiet))
	return v.find(c.node, func(o *condition) bool {
		timesOut := o.last.Trouble == model.TimedOut && (o.Layer == "request" || o.peerName == c.peerName)
		isWait := timesOut || o.took > 0 && o.took >= c.took/2 // a probe reads half of its round trip as a difference
		covers := o.first.At-slack <= c.first.At && c.last.End <= o.last.End+slack
		isFault := o.Effect != noEffect && (o.counts() || !o.mayBeHarmless()) // otherwise the logs would be left without any
		return isWait && covers && isFault && !o.is("clocks-differ")
	}) != nil
}

// doubtNetwork makes a partition one of several possible causes if a program on a library logs no failed connection. Its
// own code sends and handles the messages, and the library falls silent in the same way if that code stops.
func (v *view) doubtNetwork(a *model.Answer) {
	cause := generic.Deref(a.Cause)
	isPartition := cause == causes.Partition || cause == causes.OneWayPartition
	if !v.Options.System.IsLibrary() || !isPartition || v.isPast {
		return
	}

	// Members fail to dial each other while they start.
	recent := history.Between(v.Facts, v.since-v.Timeouts(history.Quiet), history.Forever)
	if slices.ContainsFunc(recent, func(f *history.Fact) bool { return history.IsLinkError(f) && !v.IsRoutine(f) }) {
		return
	}

	a.Certainty, a.PossibleCauses = model.Possible, causes.For(causes.Partition, v.Options.System).Observed.Possible
	a.Because = values{nodes: v.nameNodes(v.suspects)}.fill(v.States["unheard"])
	a.Steps = []model.AnswerStep{{Says: v.States["check-sends"], Run: []string{}}}
}
