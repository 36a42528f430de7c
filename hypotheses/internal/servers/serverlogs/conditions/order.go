package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// Evidence has an order: a cause that a line states, then the members that are down, and only then the network. Few lines
// state a network fault. It is mostly inferred from timeouts and elections, which the other two produce as well.

// outrankNetwork replaces a network fault with a stated cause or with members that are down, if the incident has either.
func (v *view) outrankNetwork(a *raftdiag.Answer) {
	if !causes.Has(generic.Deref(a.Cause), causes.BlamesNetwork) || v.source != nil && v.source.best.Condition() != "" {
		return
	}

	candidates, down := v.open, generic.Filter(v.suspects, v.hasFailed)
	if v.isPast {
		candidates, down = v.past, v.listDownDuringFinding()
	}

	stated := generic.Filter(candidates, func(c *condition) bool {
		isConcurrent := !v.isPast || c.last.End >= v.since && v.finding != nil && c.first.At <= v.finding.To
		return isConcurrent && c.statesExclusion() && (slices.Contains(v.suspects, c.node) || slices.Contains(v.suspects, c.peer))
	})

	if f := v.finding; v.isPast && f != nil && len(stated) == 0 {
		if c := v.findRepairedFault(f.First.At, f.To); c != nil {
			stated = append(stated, c)
		}
	}

	proof, steps := a.Proof, a.Steps
	switch {
	case len(stated) > 0:
		a.Proof = nil
		v.setCause(a, v.findRoot(slices.MaxFunc(stated, compareRanks), candidates))
		if len(proof) > 0 && a.State == raftdiag.Recovered {
			a.Proof = append(a.Proof, proof[len(proof)-1]) // the end of the incident
		}
	case len(down) > 0:
		m := meaningOf("node-down")
		m.Certainty, v.suspects = raftdiag.Likely, down
		v.setMeaning(a, m, values{nodes: v.nameNodes(down)})
	}

	if a.State == raftdiag.Recovered {
		a.Steps = steps
	}
}

// statesExclusion reports whether the lines of a condition state a fault that keeps a node from working with its peers.
// A slow disk or a failed snapshot does not, and is often logged during a real partition.
func (c *condition) statesExclusion() bool {
	m := c.findMeaning()
	isStated := c.isStated() || c.isLocal() && m.Certainty == raftdiag.Proven
	return isStated && c.counts() && (c.isDown() || c.CostsVote)
}

// hasFailed reports whether the member table has m as down, or as stopped while the cluster kept running. m may be nil.
func (v *view) hasFailed(m *history.Member) bool {
	if m == nil || !v.hasExited(m) || v.IsRetired(m, history.Forever) {
		return false
	}
	return v.Table.StatusOf(m) == raftdiag.MemberDown || v.isLongAgo(m.LastLineAt(), history.Missed)
}

// listDownDuringFinding returns the voters that were between two runs in the middle of a past incident, if that left no
// quorum. A running voter without a quorum campaigns, so those that were restarted only to end the incident are not silent.
func (v *view) listDownDuringFinding() []*history.Member {
	f := v.finding
	if f == nil || !v.IsAligned {
		return nil
	}

	voters, size := v.Voters(v.group)
	down := generic.Filter(voters, func(m *history.Member) bool {
		next := history.Between(v.FactsBy[m.Index], f.First.At+(f.To-f.First.At)/2, f.To+v.Timeouts(history.Quiet))
		return len(next) > 0 && next[0].BeginsRun && m.FirstLineAt() < f.First.At
	})

	if size-len(down) >= v.Quorum(v.group) {
		return nil
	}
	return down
}
