package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// Why members are unavailable comes from the table of the present, unless a line states it.

// An absence is one way in which some members are unavailable now.
type absence struct {
	systems.Meaning
	nodes []*history.Member
	peers []*history.Member // the other ends of their failing links, if they still reach some members
	lines []*history.Fact
}

// listAbsences returns the members that have exited, those behind a partition, and those that do not respond, in that order.
// Non-voters come last.
func (v *view) listAbsences() []absence {
	exited, silent := absence{Meaning: meaningOf(causes.NodeDown)}, absence{Meaning: v.Silent}
	for _, m := range v.present.Absent {
		isLogOlder := m.HasLog() && m.LastLineAt() < v.Table.EvidenceOf(m).By.FirstLineAt() // the logs cover different times
		x := &silent
		if v.Table.HasExited(m) {
			x = &exited
		} else if isLogOlder || len(v.present.Absent) == 1 && v.Table.IsMissedOnce(m) {
			x.Certainty = model.Possible
		}
		x.nodes, x.lines = append(x.nodes, m), append(x.lines, v.Table.EvidenceOf(m))
	}

	var ofVoters, others []absence
	for _, x := range []absence{exited, v.findPartition(), silent} {
		if slices.ContainsFunc(x.nodes, func(m *history.Member) bool { return v.IsVoter(m, v.group) || v.present.Lacks(m) }) {
			ofVoters = append(ofVoters, x)
		} else if len(x.nodes) > 0 {
			others = append(others, x)
		}
	}
	return append(ofVoters, others...)
}

// findPartition returns the partition in the table of the present, with the sentence for its shape.
func (v *view) findPartition() absence {
	p := v.Table.FindPartition(v.group)
	x := absence{meaningOf(causes.Partition), p.Nodes, p.Peers, p.Lines}
	if len(p.Others) == 1 && len(p.Peers) == 1 && len(p.Nodes) > 1 { // no side has two members
		x.nodes, x.Says = append(x.nodes, p.Others...), v.States["all-cut"]
	} else if len(p.Peers) < len(p.Others) {
		x.Says = v.States["links-cut"]
	}
	return x
}

// isSymptom reports whether a condition is one that any unavailable member causes.
func (v *view) isSymptom(c *condition) bool {
	if c.isStated() || c.reason != nil && c.reason.Family != "net" || c.reason == v.reasons["name_unknown"] {
		return false
	}
	if c.is("no-address") || c.is("clocks-differ") {
		return false
	}
	return c.Layer == "request" || slices.ContainsFunc(symptoms, c.is)
}

// symptoms are the conditions of links and elections that name no fault, with those that inherit from them.
var symptoms = []string{"no-leader", "lost-majority", "no-majority", "peer-unreachable", "votes-split", "outsider-campaigns",
	"leader-changes", "election-runs", "stopped", "stale-lease"}

// needsAbsence reports whether the table of the present says more about the cause than the root condition does.
func (v *view) needsAbsence(root *condition) bool {
	switch {
	case len(v.absences) == 0 || !v.IsTested() && v.absences[0].Cause == causes.Unreachable: // its lines say as much
		return false
	case root.is("leader-flaps") && v.absences[0].Certainty == model.Possible: // one timeout does not explain many elections
		return false
	case root.is("lost-majority") && v.isOnlyMinorityDown():
		return false
	case root.is("stopped"):
		return len(v.present.Absent) > 1
	case root.is("not-a-voter"): // Consul's autopilot takes the vote from a server that is cut off
		return slices.Contains(v.findPartition().nodes, root.node)
	case v.Table.AreUnloggedMissing(v.group), root.Layer == "request" && v.present.HasLeader:
		return false
	case len(root.parts) > 0 && !slices.ContainsFunc(root.parts, func(p *condition) bool { return p.peer != nil && p.peer.HasLog() }):
		return slices.ContainsFunc(v.present.Absent, v.Table.HasExited) && v.countLogs() > 1 // it names the same peers
	case v.countLogs() == 1 && (root.findMeaning().Cause == causes.NodeDown || !v.HasKnownLeader(v.group)):
		return false
	}
	return v.isSymptom(root)
}

// isOnlyMinorityDown reports whether the group has no leader, and the members that are known to be down are too few to explain that.
// Without a logged list of voters, the group may be smaller than the cluster.
func (v *view) isOnlyMinorityDown() bool {
	isOnlyAbsence := len(v.absences) == 1 && v.absences[0].Cause == causes.NodeDown
	return isOnlyAbsence && !v.present.HasLeader && v.HasVoterList(v.group) && v.Table.KeepsQuorumWithout(v.group, v.absences[0].nodes)
}

// blameAbsence returns an absence as the explanation.
func (v *view) blameAbsence(x absence) candidate {
	about := values{nodes: v.nameNodes(x.nodes), peers: v.nameNodes(x.peers),
		addresses: []string{findAddress(x.nodes[0], nil)}, isFromPeers: true}
	return v.newCandidate(x.Meaning, about, x.nodes, v.quote(x.lines...))
}

// fitsPresent reports whether a pattern of the last incident may explain the open condition root. An incident lasts as long as
// any errors do, so its best-supported cause may have ended long ago.
func (v *view) fitsPresent(f *Finding, root *condition) bool {
	blamesLinks := causes.Has(f.Cause, causes.BlamesNetwork) || f.Cause == causes.ElectionStorm
	needsUnlogged := v.countLogs() > 1 && v.Table.AreUnloggedMissing(v.group)
	matchesTable := len(v.absences) == 1 && len(f.Nodes) == len(v.absences[0].nodes) &&
		!slices.ContainsFunc(f.Nodes, func(m *history.Member) bool { return !slices.Contains(v.absences[0].nodes, m) })

	switch {
	case causes.Has(f.Cause, causes.NodeIsDown) && (slices.ContainsFunc(f.Nodes, v.Table.IsRunning) || needsUnlogged):
		return false
	case blamesLinks && v.countLogs() > 1 && len(v.present.Absent) > 0:
		return false
	case f.Cause == causes.Partition && v.countLogs() > 1 && len(v.absences) > 0 && len(v.present.Leaderless) > 0: // the table has its sides
		return false
	case blamesLinks && len(v.absences) == 0 && v.present.LostAt-v.present.ElectedAt < v.Timeouts(history.Missed):
		return true // no link is cut, and yet the last leader did not last
	case !v.hasChanged(f, history.Forever):
		return true
	case f.Cause == causes.OneWayPartition:
		return matchesTable && v.absences[0].Cause == causes.Partition
	case isAboutAbsence(f.Cause), len(v.absences) > 0 && v.isSymptom(root):
		return false
	}
	return len(f.Lines) > 0 && history.Latest(f.Lines).End > v.settledAt()
}

// isAboutAbsence reports whether a cause is an exit, a pause or a network fault, which all have the same symptoms.
func isAboutAbsence(cause string) bool {
	return causes.Has(cause, causes.NodeIsDown|causes.BlamesNetwork) || cause == causes.ProcessPaused || cause == causes.FlappingLink
}

// hasChanged reports whether a fault began or ended during an incident, well after its start and before the given time.
func (v *view) hasChanged(f *Finding, before model.Stamp) bool {
	return v.Table.LastChange(before) > f.First.At+v.Timeouts(history.Missed)
}

// settledAt returns when the effects of the last change were over. It is 0 for a single log, and for logs that never show
// a leader, since those show too few changes.
func (v *view) settledAt() model.Stamp {
	at := v.Table.LastChange(history.Forever)
	if at == 0 || v.countLogs() == 1 || !v.HasKnownLeader(v.group) {
		return 0
	}
	return at + v.Timeouts(history.Missed)
}

// addAbsentVoters makes sure that each absent voter has a condition. Peers may report it only once, or stop dialling it.
func (v *view) addAbsentVoters() {
	for _, m := range v.present.Absent {
		isReported := slices.ContainsFunc(slices.Concat(v.openBy[m], v.openAbout[m]), func(c *condition) bool {
			return (c.peer == m && c.CostsVote || c.node == m && c.isDown()) && v.holds(c)
		})
		f := history.Latest(generic.Filter(v.FactsAbout[m.Index], history.IsLinkError))
		if isReported || f == nil || !v.IsVoter(m, v.group) || !v.IsTested() {
			continue
		}

		// A member that went missing a moment ago may be restarting.
		if !v.Table.IsReplaced(m, v.group) && !v.isLongAgo(v.Table.AbsentSince(m), history.Missed) {
			continue
		}

		c := v.derive("peer-unreachable", f.By, f)
		c.peer, c.peerName, c.isProven = m, m.Name, true
		v.addOpen(c)
	}
}

// describeIsolations gives each voter that the table has as isolated a condition, with the errors of its links as the reason.
func (v *view) describeIsolations() {
	for _, x := range v.Table.ListIsolated(v.group) {
		var parts []*condition
		for _, miss := range x.Misses {
			parts = append(parts, v.describeMiss(miss))
		}

		c := v.combine("no-majority", parts)
		c.isProven = x.IsCertain
		if !x.IsLeaderless { // no other condition says that its writes fail
			row := *c.NodeCondition
			row.Effect, c.NodeCondition = blocked, &row
		}

		for _, o := range v.openBy[x.Member] { // a node without a majority does not get a leader by waiting
			if o.is("no-leader") && c.reason != nil {
				o.isProven = true
			}
		}
		v.addOpen(c)
	}
}

// describeMiss returns the condition that says most about why a peer is missed.
func (v *view) describeMiss(x *members.Miss) *condition {
	open := generic.Filter(v.openBy[x.By], func(c *condition) bool { return c.CostsVote && c.peerName == x.PeerName })
	if len(open) > 0 {
		return slices.MaxFunc(open, func(a, b *condition) int { return a.rank() - b.rank() })
	}

	c := v.derive("peer-unreachable", x.By, x.Last)
	c.first, c.peer, c.peerName = x.First, x.Peer, x.PeerName
	return c
}
