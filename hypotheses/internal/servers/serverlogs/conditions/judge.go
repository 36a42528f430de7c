package conditions

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// A Finding is the conclusion of package patterns about a group's last incident.
type Finding struct {
	Cause       string            // empty if none was found
	Nodes       []*history.Member // the nodes that have the cause
	Lines       []*history.Fact   // the supporting lines
	Certainty   model.Certainty
	First, Last *history.Fact
	To          model.Stamp // the time of its last error
	HadOutage   bool        // writes were blocked
	IsOngoing   bool        // it lasts to the end of the logs

	// Failover is the last time without a leader, if the majority elected one promptly each time.
	Failover *history.Span
}

// A view holds the conditions of one group at the end of the logs.
type view struct {
	*Judge
	group              string
	finding            *Finding // may be nil
	open, past         []*condition
	openBy, openAbout  map[*history.Member][]*condition // the open ones by their node, and by their peer
	repaired           []*condition                     // see listRepairedFaults; nil until it is needed
	leader             *history.Member                  // the last known leader
	present            *members.Present
	absences           []absence
	dead               []*history.Member // the absent voters, if they leave no quorum
	holding, suspected []*condition      // the open ones that establish a fault, and those that only suggest one
	isLed              bool              // see hasLeader

	preference string // the Preference that was applied, if a pattern competed with a condition
}

// Summarize returns the name of the worst open condition in a group's own lines, or "". Groups with the same summary end in
// the same way.
func (j *Judge) Summarize(group string) string {
	v := &view{Judge: j, group: group, present: j.Table.Present(group)}
	v.collect(j.keys[group])
	matters := func(c *condition) bool { return c.Effect != noEffect && !c.mayBeHarmless() || c.counts() }
	if c := findWorst(generic.Filter(v.open, matters)); c != nil {
		return c.name
	}
	return ""
}

// Judge decides how the logs of a group end. g supplies the names of its nodes, and finding may be nil.
func (j *Judge) Judge(g *model.Group, finding *Finding) *End {
	group := g.Group
	v := &view{Judge: j, group: group, finding: finding, present: j.Table.Present(group)}
	v.absences = v.listAbsences()
	v.dead = j.Table.ListDeadVoters(group)
	v.leader = v.present.LastLeader

	v.collect(j.keys[""])
	if group != "" {
		v.collect(j.keys[group])
	}
	v.dropWitnessDuplicates()
	v.refineRemovals()
	v.indexOpen()
	v.addAbsentVoters()
	v.addMajorityFaults()
	v.describeIsolations()
	v.addUnjoinedVoters()
	v.addOwnClusters()
	v.addUnlistedAddresses()
	v.addOutdatedEntries()
	v.addLeaderDoubts()
	v.addReadyLoopFaults()
	v.addStopLoops()
	v.refineUnitExits()
	doubted := v.dropDelayedProbes()

	// Raft does not depend on clocks, so an outage takes precedence.
	isAside := func(c *condition) bool { return c.is("clocks-differ") && finding != nil && finding.HadOutage }
	v.holding = generic.Filter(v.open, func(c *condition) bool { return !isAside(c) && c.Effect != noEffect && v.holds(c) })
	v.suspected = generic.Filter(v.open, v.isSuspected)
	v.isLed = v.hasLeader()

	return v.conclude(g, v.findEnding(), v.describeClocks(generic.Filter(v.open, isAside), doubted))
}

// An ending is how the logs of a group end.
type ending struct {
	symptom symptom
	offered candidate       // the cause that its lines suggest; see chooseCause
	others  []model.Finding // problems that this cause does not explain
	first   *history.Fact   // the first line of a problem that lasts to the end; nil if none does
}

// findEnding returns the worst way in which the logs end.
func (v *view) findEnding() ending {
	switch worst := v.findBlocking(v.holding); {
	case len(v.dead) > 0:
		return v.endWithoutQuorum()
	case worst != nil:
		return v.endInFault(worst)
	case len(v.suspected) > 0:
		return v.endInSuspicion(findWorst(v.suspected))
	}
	return v.endQuietly()
}

// findBlocking returns the worst of the conditions. An alarm that rejects the writes of the whole cluster
// comes before a minority that has stopped.
func (v *view) findBlocking(counted []*condition) *condition {
	exited := v.listNodes(func(c *condition) bool { return c.Effect == stopped })
	alarms := generic.Filter(counted, func(c *condition) bool { return c.isAlarm() && !slices.Contains(exited, c.node) })
	if len(alarms) > 0 && len(exited) > 0 && v.Table.KeepsQuorumWithout(v.group, exited) {
		return findWorst(alarms)
	}

	// A pause is over when it is logged, so a stated fault or a missing voter says more about the end of the logs.
	lasting := generic.Filter(counted, func(c *condition) bool { return c.name != "paused" })
	if slices.ContainsFunc(lasting, func(c *condition) bool { return c.isStated() || c.CostsVote }) {
		return findWorst(lasting)
	}
	return findWorst(counted)
}

// isLongAgo reports whether the logs continue for more than the given number of election timeouts after at.
func (v *view) isLongAgo(at model.Stamp, timeouts float64) bool {
	return v.HasStamps && v.ActiveUntil()-at > v.Timeouts(timeouts)
}

// hasLeader reports whether the group has a leader, and no stated fault keeps that leader or all other logs' nodes from working.
func (v *view) hasLeader() bool {
	cannotLead := func(c *condition) bool {
		return c.isConfirmedDown() && c.Effect != leaderless && !v.isQuotaUnsettled(c)
	}
	isOnlyLogStopped := v.countLogs() == 1 && v.findStop(v.leader) != nil
	if !v.present.HasLeader || isOnlyLogStopped || v.find(v.leader, cannotLead) != nil {
		return false
	}

	return slices.ContainsFunc(v.logged, func(m *history.Member) bool {
		return v.find(m, func(c *condition) bool { return c.isDown() && v.holds(c) }) == nil
	})
}

// addOpen adds open conditions.
func (v *view) addOpen(list ...*condition) {
	if v.openBy == nil {
		v.openBy, v.openAbout = map[*history.Member][]*condition{}, map[*history.Member][]*condition{}
	}

	v.open = append(v.open, list...)
	for _, c := range list {
		v.openBy[c.node] = append(v.openBy[c.node], c)
		v.openAbout[c.peer] = append(v.openAbout[c.peer], c)
	}
}

// indexOpen must be called after open conditions were removed or replaced.
func (v *view) indexOpen() {
	list := v.open
	v.open, v.openBy = nil, nil
	v.addOpen(list...)
}

// find returns the first open condition of m that satisfies the predicate, or nil.
func (v *view) find(m *history.Member, is func(*condition) bool) *condition {
	if i := slices.IndexFunc(v.openBy[m], is); i >= 0 {
		return v.openBy[m][i]
	}
	return nil
}

// listNodes returns the nodes of the open conditions that satisfy the predicate, sorted by name.
func (v *view) listNodes(is func(*condition) bool) []*history.Member {
	var nodes []*history.Member
	for _, c := range generic.Filter(v.open, is) {
		nodes = append(nodes, c.node)
	}
	slices.SortFunc(nodes, func(a, b *history.Member) int { return cmp.Compare(a.Index, b.Index) })
	return slices.Compact(nodes)
}
