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

// mayBeOwnCode reports whether a candidate is a partition, and a program on a library logs no failed connection since its symptom
// began. The program's own code sends and handles the messages, and the library falls silent in the same way if that code stops.
func (v *view) mayBeOwnCode(c candidate, since model.Stamp) bool {
	isPartition := c.name == causes.Partition || c.name == causes.OneWayPartition
	if !v.Options.System.IsLibrary() || !isPartition {
		return false
	}

	// Members fail to dial each other while they start.
	recent := history.Between(v.Facts, since-v.Timeouts(history.Quiet), history.Forever)
	return !slices.ContainsFunc(recent, func(f *history.Fact) bool { return history.IsLinkError(f) && !v.IsRoutine(f) })
}

// describeSilence returns what the lines of a partition show, with the partition as one of several possible causes.
func (v *view) describeSilence(partition candidate) candidate {
	return candidate{name: partition.name, certainty: model.Possible, says: v.say("unheard", partition.suspects...).says,
		possible: causes.For(causes.Partition, v.Options.System).Observed.Possible,
		suspects: partition.suspects, source: partition.source, lines: partition.lines, limits: partition.limits,
		steps: []model.AnswerStep{{Says: v.States["check-sends"], Run: []string{}}}}
}
