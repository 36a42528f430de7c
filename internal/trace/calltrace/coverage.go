package calltrace

// The files of different processes begin and end at different times: rings wrap at their own pace, and copies are made in turn.
// A message is judged only where the traces of both its ends cover it. That depends on the lines that each process has written,
// and not on the traffic between them, so a silent link stays covered.

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// inFlight is how long a message may be under way on a working link, on a busy machine.
const inFlight = model.Stamp(time.Second)

// shortestWindow is the least that can show a stall. A shorter file must not hide what the others show.
const shortestWindow = model.Stamp(5 * time.Second)

// IsResumed reports whether the trace of n begins after its creation.
func (n *Instance) IsResumed() bool { return n.Creation == nil || n.Creation.IsCheckpoint }

// ShowsCreation reports whether the trace of n would have the creation of the message that another instance steps in c.
// A transport may queue a message for any time, so only its contents can show that it is not older than a checkpoint.
func (n *Instance) ShowsCreation(c *Call) bool {
	return n.Covers(c) && (!n.IsResumed() || n.initial.precedes(c.Message))
}

// Covers reports whether the trace of n goes on until a call of another instance.
func (n *Instance) Covers(c *Call) bool {
	if n.SharesProcess(c.Instance) || c.Time < n.process.end-inFlight {
		return true
	}

	// The end of a copy is known only roughly: the clocks agree to within a message's latency, and the line of a Ready is written late.
	mayBeCopy := n.process.isOfRing || n.isHeardLater
	return !mayBeCopy && c.Time <= n.End
}

// isAfterFileOf reports whether the last process of a peer has written its last line before c.
func (c *Call) isAfterFileOf(id model.NodeID) bool {
	peer := c.Instance.Cluster.latest[id]
	return peer != nil && peer.process.end < c.Time
}

// isInCommonPart reports whether the timeline gets c. It begins with the last ring. A file that ends before then still counts if
// its node has died, or nothing has committed since.
func (c *Call) isInCommonPart() bool {
	n := c.Instance
	if start := n.Cluster.commonStart; n.Next != nil || n.End >= start+inFlight || n.Start >= start {
		return c.Time >= start
	}
	return !n.EndsEarly || n.Commit == n.Cluster.commit
}

// findEarlyEnds marks the instances that went on after their files end. c must be complete.
func (c *Cluster) findEarlyEnds() {
	ending := filter(c.Instances, func(n *Instance) bool { return n.Next == nil && n.droppedAt == 0 && n.process.end < c.end })

	for _, n := range ending {
		var lastHeard model.Stamp
		for _, peer := range c.Instances {
			lastHeard = max(lastHeard, peer.lastHeard[n.ID])
		}
		n.isHeardLater = lastHeard > n.process.end
		n.EndsEarly = lastHeard > n.process.end+inFlight || n.process.gap != nil && c.Gap == nil
	}

	// Only a leader hears its followers. If it does until its own file ends early, nothing suggests that they have stopped since.
	for _, leader := range filter(ending, func(n *Instance) bool { return n.EndsEarly }) {
		for _, n := range ending {
			if leader.lastHeard[n.ID] > leader.process.end-inFlight && n.process.end < c.end-inFlight {
				n.EndsEarly = true
			}
		}
	}
}

// findGap returns the point from which c is not judged, or nil. A cluster that was dropped before it may have been restarted after it.
func (c *Cluster) findGap() (first *Gap) {
	last := slices.MaxFunc(c.Instances, func(a, b *Instance) int { return cmp.Compare(a.process.end, b.process.end) }).process

	for _, n := range c.Instances {
		// A full disk on one host must not hide what the other servers have recorded since.
		p := n.process
		isOutlasted := p.isOfRing && !p.hasManyIDs && last.gap == nil
		if p.gap != nil && !isOutlasted && (first == nil || p.gap.Time < first.Time) {
			first = p.gap
		}
	}
	return first
}

// lastSource returns the file with the last line of the process of n.
func (n *Instance) lastSource() string { return n.process.segments[len(n.process.segments)-1].source }

// Shortfall returns how long before that of its cluster the trace of n ends.
func (n *Instance) Shortfall() time.Duration { return time.Duration(n.Cluster.end - n.process.end) }
