package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// Concerns reports whether an incident affects a group: one of its lines or outages belongs to that group or has no group.
func (t *ExplainedIncident) Concerns(group string) bool {
	if group == "" {
		return true
	}
	return slices.ContainsFunc(t.Errors, func(f *history.Fact) bool { return f.Group == "" || f.Group == group }) ||
		slices.ContainsFunc(t.OutagesNear, func(s *history.Span) bool { return s.Concerns(group) })
}

// MoveStorageFirst moves a proven storage failure of the down nodes to the front of list. Repairing it brings them back, so
// no member has to be removed.
func (t *ExplainedIncident) MoveStorageFirst(list []model.Cause) {
	if len(list) == 0 || list[0].Name != causes.DeadVoters && list[0].Name != causes.NodeDown {
		return
	}

	isDown := func(m *history.Member) bool { return m != nil && slices.Contains(list[0].Nodes, m.Name) }
	for _, x := range t.Causes {
		if x.IsProven && x.Cause.blocksWrites && slices.ContainsFunc(x.Nodes, isDown) {
			i := slices.IndexFunc(list, func(c model.Cause) bool { return c.Name == x.Cause.Name })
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
	*incident
	Causes        []*Explanation
	isUnexplained bool              // no cause is well supported, and nothing shows recovery
	Down          []*history.Member // the members that are down according to the causes
}

// Explain groups the errors in h into incidents and finds the causes of each. It omits incidents that have no cause and no
// unplanned outage, unless they are unresolved.
func Explain(h *history.History, table *members.Logs) []*ExplainedIncident {
	var out []*ExplainedIncident
	list := findIncidents(h, table)
	if n := len(list); n == 0 || !isCorroborated(list[n-1].explain()) {
		if c := findFinalIncident(h, table); c != nil {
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
		t := &ExplainedIncident{incident: c, Causes: c.explain()}
		hasOutage := slices.ContainsFunc(c.OutagesNear, func(o *history.Span) bool { return o.IsUnplanned })
		if len(t.Causes) == 0 && !hasOutage && c.isUnresolved() { // try again with a lower threshold
			c.isTentative, c.frozen, c.observed = true, nil, map[observationKey][]*history.Fact{}
			t.Causes, t.isUnexplained = generic.Filter(c.explain(), isRootCause), true
		}
		if len(t.Causes) > 0 && !isCorroborated(t.Causes) && c.lastsToEnd() && !c.HasLeaderSince(c.From) {
			t.isUnexplained = true
		}

		for _, x := range t.Causes {
			for _, m := range x.Nodes {
				if m != nil && c.impliesDown(x.Cause, m) && !slices.Contains(t.Down, m) {
					t.Down = append(t.Down, m)
				}
			}
		}

		c.observed = map[observationKey][]*history.Fact{}
		if len(t.Causes) > 0 || t.isUnexplained || hasOutage {
			out = append(out, t)
		}
	}
	return out
}

func isRootCause(x *Explanation) bool { return !x.Cause.isConsequence }

func isCorroborated(list []*Explanation) bool {
	return slices.ContainsFunc(list, func(x *Explanation) bool { return !x.hasSingleWitness })
}

func (c *incident) lastsToEnd() bool { return c.IsLast && c.IsOngoing() }

// isUnresolved reports whether an incident needs reporting even though it has no cause.
func (c *incident) isUnresolved() bool {
	return c.lastsToEnd() && !c.isWonElection() || c.hasUnexplainedChange()
}

// impliesDown reports whether a cause leaves m unable to vote.
func (c *incident) impliesDown(cause *Cause, m *history.Member) bool {
	switch cause.Name {
	case causes.NodeDown:
		return true
	case causes.NodeRestart:
		return len(c.observe(refuses, m)) > 0
	case causes.ProcessPaused:
		return len(c.observe(logEnds, m)) > 0
	}
	return cause.blocksWrites && c.FindDeath(m) != nil
}

// campaignsWhileRefused reports whether a member takes part in elections while connections
// to it are refused: its Raft node runs.
func (c *incident) campaignsWhileRefused(m *history.Member) bool {
	refused := c.observe(keepsRunning, m)
	return len(refused) > 0 && len(history.Between(c.Campaigns[m.Index], refused[0].At, refused[len(refused)-1].End)) > 0
}

// CertaintyOf returns how strongly the lines support one of the incident's causes.
func (t *ExplainedIncident) CertaintyOf(x *Explanation) model.Certainty {
	switch {
	case x.IsProven && !slices.ContainsFunc(t.Causes, func(o *Explanation) bool { return o.isAlternative }):
		return model.Proven
	case t.isTentative && !x.IsProven || x.hasSingleWitness, t.isTied(x):
		return model.Possible
	}
	return model.Likely
}

// isTied reports whether another cause explains the lines of a network fault nearly as well. A one-way
// partition is no rival of a partition, which includes it.
func (t *ExplainedIncident) isTied(x *Explanation) bool {
	return slices.Contains(linkCauses, x.Cause) && slices.ContainsFunc(t.Causes, func(o *Explanation) bool {
		isIncluded := x.Cause.Name == causes.Partition && o.Cause.Name == causes.OneWayPartition
		isRival := o.isAlternative && o.Nodes[0] == x.Nodes[0]
		return isRival && !isIncluded
	})
}
