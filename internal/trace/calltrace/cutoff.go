package calltrace

// The state of a cluster is judged when its test first fails, or else when its teardown begins. That time is the cutoff. After it the
// cluster may recover, or lose one node after another, and neither says why the test failed. So the judges get a trace that ends
// there, and [Trace.Uncut] has the rest for the safety checks.

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// quickTeardown is the longest that the judges take for a single shutdown of all nodes.
const quickTeardown = model.Stamp(time.Second / 4)

// cutOff shortens each cluster to its cutoff.
func (t *Trace) cutOff() {
	for _, c := range t.Clusters {
		if at := c.findMarkedCutoff(); !c.startsAfter(at) {
			c.cutoff = at
		}
	}
	t.findSlowTeardowns()

	hasCutoff := false
	for _, c := range t.Clusters {
		if c.cutoff != 0 {
			c.dropLaterInstances()
			hasCutoff = true
		}
	}
	if hasCutoff {
		t.repeatCensus()
		t.recount()
	}
}

// findMarkedCutoff returns the cutoff that follows from the marks of the test, or 0.
func (c *Cluster) findMarkedCutoff() model.Stamp {
	m := c.marks()
	hasPanicked := slices.ContainsFunc(c.Instances, func(n *Instance) bool { return n.hasPanicked })

	switch {
	case c.isAfterTest():
		return 0
	case c.isAbandoned(): // nodes that the test no longer drives would seem to be blocked
		return slices.MaxFunc(c.Instances, func(a, b *Instance) int { return cmp.Compare(a.LastUse, b.LastUse) }).LastUse
	case m.failed == 0, c.startsAfter(m.failed):
		return m.teardown
	case hasPanicked: // a panic is reported in place of an earlier message
		return m.teardown
	case m.teardown == 0 || m.failed <= m.teardown:
		return m.failed
	}

	// A deferred call has failed the test. It may have waited for the cluster, or have looked for leaks after stopping it.
	var firstDrop model.Stamp
	for _, n := range c.Instances {
		if n.droppedAt >= m.teardown {
			firstDrop = min(n.droppedAt, cmp.Or(firstDrop, n.droppedAt))
		}
	}
	if firstDrop == 0 && !c.startsAfter(m.teardown) { // a RawNode stops without a call
		return m.teardown
	}
	return min(m.failed, cmp.Or(firstDrop, m.failed))
}

// isAbandoned reports whether the test, after its first failure, started c and went on to another cluster without stopping it.
func (c *Cluster) isAbandoned() bool {
	return c.isReplaced && c.StartsAfterFailure() && c.findLastDrop() == 0
}

// findSlowTeardowns covers a teardown that no mark announces, as in Rust or in a test's helper: all nodes are dropped one after another.
// A test that stops a node on purpose goes on to use the others, or lets them tick for an election timeout.
func (t *Trace) findSlowTeardowns() {
	lastDrops := map[*Cluster]model.Stamp{}
	for _, c := range t.Clusters {
		if last := c.findLastDrop(); last != 0 && (c.cutoff == 0 || last <= c.cutoff) {
			lastDrops[c] = last
		}
	}
	if len(lastDrops) == 0 {
		return
	}

	starts := map[*Cluster]model.Stamp{}
	for c := range t.replay(borrowed) {
		if c == nil {
			continue
		}

		cluster := c.Instance.Cluster
		switch {
		case c.Op == Drop && !c.IsOutlived:
			starts[cluster] = cmp.Or(starts[cluster], c.Time)
		case c.Panic != "", slices.Contains([]Op{New, Propose, ProposeConfChange, Campaign, ReadIndex}, c.Op):
			delete(starts, cluster)
		}
	}

	for c, start := range starts {
		if lastDrops[c]-start > quickTeardown {
			c.cutoff = start
		}
	}
}

// findLastDrop returns 0 unless all nodes were dropped. hashicorp/raft has no ticks that would show the purpose of a shutdown.
func (c *Cluster) findLastDrop() (last model.Stamp) {
	for _, n := range c.Instances {
		if n.IsHashicorp() || n.droppedAt == 0 && n.Next == nil {
			return 0
		}
		last = max(last, n.droppedAt)
	}
	return last
}

func (c *Cluster) dropLaterInstances() {
	c.Instances = filter(c.Instances, func(n *Instance) bool { return n.Start <= c.cutoff })
	for _, n := range c.Instances {
		n.End = min(n.End, c.cutoff)
		if n.Next != nil && n.Next.Start > c.cutoff {
			n.Next = nil
		}
	}

	if c.Teardown > c.cutoff {
		c.Teardown = 0
	}
}

// repeatCensus corrects what the census has taken from the calls after a cutoff.
func (t *Trace) repeatCensus() {
	for _, n := range t.instances {
		n.ticks = 0
	}

	for c := range t.merge(borrowed) {
		n := c.Instance
		switch {
		case n == nil || c.Op == Drop || c.Op == Overdue:
		case n.Cluster.isCutOff(c.Time):
			n.Cluster.later.add(c)
		default:
			n.noteUse(c)
		}
	}
}

func (n *Instance) noteUse(c *Call) {
	n.LastUse = min(c.writtenAt, cmp.Or(n.Cluster.cutoff, c.writtenAt))
	n.Conf = *cmp.Or(c.Conf, &n.Conf)
	if c.State != nil {
		n.roleAtCutoff = roleOf(c.State)
	}

	switch c.Op {
	case Tick:
		n.ticks++
	case Ready:
		n.holdsReady = !n.IsAsync
	case Advance:
		n.holdsReady = false
	}
}

func (c *Cluster) isCutOff(at model.Stamp) bool { return c.cutoff != 0 && at > c.cutoff }

// isJudged reports whether a call of an instance precedes the cutoff. Later stacks count if they show a Ready that was open by then,
// since a test may fail before the tracer finds its loop overdue.
func (c *Call) isJudged() bool {
	n := c.Instance
	if c.Op == Overdue && n.holdsReady {
		return !n.Cluster.isCutOff(c.Time - model.Stamp(c.Waited))
	}
	return !n.Cluster.isCutOff(c.Time)
}

// isJudged also accepts the later records of an abandoned cluster, because no mark has made the probes write them in time.
func (r *Record) isJudged() bool { return !r.Of.Cluster.isCutOff(r.Time) || r.Of.Cluster.isAbandoned() }

// IsCutOff reports whether the cluster of a name is judged at a cutoff. t may be nil.
func (t *Trace) IsCutOff(name string) bool {
	return t != nil && slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.Name == name && c.cutoff != 0 })
}
