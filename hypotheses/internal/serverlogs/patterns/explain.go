package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// Concerns reports whether an incident is of a group: a line of it names the
// group, or none.
func (t *ExplainedIncident) Concerns(group string) bool {
	if group == "" {
		return true
	}
	of := func(g string) bool { return g == "" || g == group }
	return slices.ContainsFunc(t.Troubles, func(f *history.Fact) bool { return of(f.Group) }) || slices.ContainsFunc(t.OutagesNear, func(s *history.Span) bool { return of(s.Group) })
}

// MoveStorageFirst moves to the front why the storage of nodes that are down failed: they come back when
// that is mended, and no member has to be removed.
func (t *ExplainedIncident) MoveStorageFirst(list []raftdiag.Cause) {
	if len(list) == 0 || list[0].Name != "dead-voters" && list[0].Name != "node-down" {
		return
	}
	for _, x := range t.Causes {
		if x.IsProven && x.Cause.blocksWrites && slices.ContainsFunc(x.Nodes, func(m *history.Member) bool { return m != nil && slices.Contains(list[0].Nodes, m.Name) }) {
			i := slices.IndexFunc(list, func(c raftdiag.Cause) bool { return c.Name == x.Cause.Name })
			first := list[i]
			copy(list[1:], list[:i])
			list[0] = first
			return
		}
	}
}

// SupportingLines returns the lines that support the causes of an incident, in order.
func (t *ExplainedIncident) SupportingLines() []*history.Fact {
	var out []*history.Fact
	for _, x := range t.Causes {
		out = append(out, x.Lines...)
	}
	slices.SortFunc(out, func(a, b *history.Fact) int { return a.Seq - b.Seq })
	return out
}

// An ExplainedIncident is an incident with its causes.
type ExplainedIncident struct {
	*Incident
	table         *members.Logs
	Causes        []*Explanation
	isUnexplained bool              // its lines name no cause, and none says that it is over
	Down          []*history.Member // voters that the causes find down
}

// Explain cuts the trouble in h into incidents and finds the causes of each. It leaves out
// incidents with no cause, no outage and no open question.
func Explain(h *history.History, table *members.Logs) []*ExplainedIncident {
	var out []*ExplainedIncident
	list := findIncidents(h)
	if n := len(list); n == 0 || !slices.ContainsFunc(list[n-1].explain(), func(x *Explanation) bool { return !x.hasSingleWitness }) {
		if c := findFinalIncident(h); c != nil {
			if n > 0 && list[n-1].To >= c.From {
				list = list[:n-1]
			}
			list = append(list, c)
		}
	}
	seen := map[observationKey][]*history.Fact{} // one table for all: an incident fills it with hundreds of empty results
	for _, c := range list {
		clear(seen)
		c.observed = seen
		t := &ExplainedIncident{Incident: c, table: table, Causes: c.explain()}
		forced := slices.ContainsFunc(c.OutagesNear, func(o *history.Span) bool { return o.IsUnplanned })
		if len(t.Causes) == 0 && !forced && (c.IsLast && c.IsOngoing() && !c.isWonElection() || c.hasUnexplainedChange()) {
			c.isQuestion, c.frozen, c.observed = true, nil, map[observationKey][]*history.Fact{}
			t.Causes, t.isUnexplained = generic.Filter(c.explain(), func(x *Explanation) bool { return !x.Cause.isConsequence }), true
		}
		if len(t.Causes) > 0 && c.IsLast && c.IsOngoing() && !c.HasLeaderSince(c.From) && !slices.ContainsFunc(t.Causes, func(x *Explanation) bool { return !x.hasSingleWitness }) {
			t.isUnexplained = true
		}
		for _, x := range t.Causes {
			for _, m := range x.Nodes {
				down := x.Cause.Name == "node-down" || x.Cause.Name == "node-restart" && len(c.Observe(refuses, m)) > 0 ||
					x.Cause.Name == "process-paused" && len(c.Observe(ends, m)) > 0
				if m != nil && (down || x.Cause.blocksWrites && t.FindDeath(m) != nil) && !slices.Contains(t.Down, m) {
					t.Down = append(t.Down, m)
				}
			}
		}
		c.observed = map[observationKey][]*history.Fact{}
		if len(t.Causes) > 0 || t.isUnexplained || forced {
			out = append(out, t)
		}
	}
	return out
}

// campaignsWhileRefused reports whether a member takes part in elections while connections
// to it are refused: its Raft node runs.
func (c *Incident) campaignsWhileRefused(m *history.Member) bool {
	refused := c.Observe(keepsRunning, m)
	return len(refused) > 0 && len(history.Between(c.Campaigns[m.Index], refused[0].At, refused[len(refused)-1].End)) > 0
}

// CertaintyOf says how far the lines bear out one of the incident's causes.
func (t *ExplainedIncident) CertaintyOf(x *Explanation) raftdiag.Certainty {
	switch {
	case x.IsProven && !slices.ContainsFunc(t.Causes, func(o *Explanation) bool { return o.isAlternative }):
		return raftdiag.Proven
	case t.isQuestion && !x.IsProven || x.hasSingleWitness, t.isTied(x):
		return raftdiag.Possible
	}
	return raftdiag.Likely
}

// isTied reports whether another cause explains the lines of a network fault nearly as well. A one-way
// partition is no rival of a partition, which includes it.
func (t *ExplainedIncident) isTied(x *Explanation) bool {
	return slices.Contains(linkCauses, x.Cause) && slices.ContainsFunc(t.Causes, func(o *Explanation) bool {
		isIncluded := x.Cause.Name == "partition" && o.Cause.Name == "one-way-partition"
		isRival := o.isAlternative && o.Nodes[0] == x.Nodes[0]
		return isRival && !isIncluded
	})
}
