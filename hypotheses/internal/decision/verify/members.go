package verify

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The claims about members. They hold by default in a group without a member table.

// hasStatus reports whether the table gives any of the nodes one of the statuses.
func (in *Input) hasStatus(nodes []string, statuses ...model.MemberStatus) bool {
	if in.statusOf == nil {
		in.statusOf = map[string]model.MemberStatus{}
		for _, m := range in.Group.Members {
			in.statusOf[m.Name] = m.Status
		}
	}
	return slices.ContainsFunc(nodes, func(name string) bool { return slices.Contains(statuses, in.statusOf[name]) })
}

func checkMember(in *Input, c model.Claim) string {
	isOtherProgram := func(name string) bool {
		// An unattributed log has no row in the table, although a member wrote it.
		hasOwnLog := slices.ContainsFunc(in.Group.Nodes, func(n model.NodeState) bool {
			return n.Node == name && n.Logged && !n.IsUnattributed
		})
		return hasOwnLog && in.Group.Members.Find(name) == nil
	}
	return unless(len(in.Group.Members) == 0 || len(c.Nodes) == 0 ||
		slices.ContainsFunc(c.Nodes, func(n string) bool { return !isOtherProgram(n) }),
		"the lines are of a program that is no member")
}

func checkAbsent(in *Input, c model.Claim) string {
	return unless(!in.hasStatus(c.Nodes, model.MemberRunning), "a later line shows the node running")
}

func checkDown(in *Input, c model.Claim) string {
	if reason := checkAbsent(in, c); reason != "" {
		return reason
	}
	return unless(!in.hasStatus(c.Nodes, model.MemberUnreachable, model.MemberUnknown), "no line shows an exit or a refused connection")
}

func checkRunning(in *Input, c model.Claim) string {
	return unless(!in.hasStatus(c.Nodes, model.MemberDown), "the node has exited or refuses connections")
}

func checkMajorityDown(in *Input, c model.Claim) string {
	table := in.Group.Members
	if len(table) == 0 {
		return ""
	}
	if !table.LacksQuorum() {
		return "the absent voters are not a majority"
	}
	if in.hasStatus(c.Nodes, model.MemberRunning) || c.Count > len(table.AbsentVoters()) {
		return "fewer voters are absent"
	}
	if in.Events == nil {
		return ""
	}

	missed := in.Events.last(func(l *Line) bool {
		failsToReachThem := slices.Contains(c.Nodes, l.About) && l.isFailedContact()
		return failsToReachThem || slices.Contains(c.Nodes, l.By) || l.lacksLeader()
	})

	// After a failed pre-vote, a node may go back to following the leader that is down.
	led := in.Events.last(func(l *Line) bool { return l.namesLeader() && !slices.Contains(c.Nodes, l.About) })
	return unless(led == nil || missed == nil || !in.Events.follows(led, missed), "a later line names a leader")
}

// checkPartition requires a link that has not worked since it last failed. Where the lines name no
// link, the partition is inferred from elections and only its ends are checked.
func checkPartition(in *Input, c model.Claim) string {
	if in.passesHeartbeats() {
		return "heartbeats arrive on the link"
	}
	if in.Events == nil {
		return ""
	}

	failedAt, workedAt := map[[2]string]model.Stamp{}, map[[2]string]model.Stamp{}
	in.Events.each(func(l *Line) bool {
		isOfIncident := in.Since() == nil || l.To >= phrase.DecodeStamp(in.Since())
		involvesNodes := slices.Contains(c.Nodes, l.By) || slices.Contains(c.Nodes, l.About)
		return isOfIncident && l.About != "" && involvesNodes
	}, func(l *Line) {
		link := [2]string{l.By, l.About}
		if l.isFailedContact() {
			failedAt[link] = max(failedAt[link], l.To)
		} else if l.Sign == model.LinkUp {
			workedAt[link] = max(workedAt[link], l.To)
		}
	})

	for link, at := range failedAt {
		if at >= workedAt[link] {
			return ""
		}
	}
	return unless(len(failedAt) == 0, "every link has been re-established")
}

// checkRepair requires each node to have logged the evidence or to be named in it, and to be the minority in a disagreement.
func checkRepair(in *Input, c model.Claim) string {
	voters := in.Group.Members.CountVoters()
	outnumberRest := voters > 2 && majority.Reached(len(c.Nodes), voters) && len(c.Nodes) < voters
	if in.CauseName() == causes.ClusterIDMismatch && outnumberRest {
		return "the nodes are the majority"
	}
	return checkMentioned(in, c.Nodes)
}

// checkMentioned requires a line by or about each of the nodes, unless the evidence includes a status output.
func checkMentioned(in *Input, nodes []string) string {
	if in.Events == nil || len(in.Events.findQuoted(in.Lines())) < len(in.Lines()) {
		return ""
	}

	return unless(!slices.ContainsFunc(nodes, func(n string) bool { return len(in.Events.listLines(n)) == 0 }), "no line is about the node")
}
