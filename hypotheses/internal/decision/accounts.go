package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// Package owed counts results, and compares the members' indexes. The ledger and the checks of elections, loops and links time what
// lies between those. What they observe is entered here, as an outcome of the writes or a standing of a member.

// closeAccounts completes the accounts of a group that has all its episodes, also those from its library's own lines.
func (dc *Decider) closeAccounts(g *raftdiag.Group) background {
	enterEpisodes(g)

	// Without a lasting leader that misses it, only the member table shows that a node has not returned after an incident.
	found := dc.StateOfFindings(g)
	for k, m := range g.Accounts.Members {
		if found == raftdiag.Impaired && m.Standing == raftdiag.StandingNotShown && g.Members.StatusOf(m.Name).IsAbsent() {
			g.Accounts.Members[k].Standing = raftdiag.StandingSilent
		}
	}

	writes := &g.Accounts.Writes
	mayBeDown := !writes.Newest.IsOutage() && found == raftdiag.Open
	if mayBeDown {
		writes.Newest = raftdiag.WriteNotShown
	}

	// A node that still lacks the entry of an outage has not recovered from it, even while it is catching up.
	isOngoing := func(e raftdiag.Episode) bool { return e.IsOngoing() }
	isRecovering := found == raftdiag.Impaired && !slices.ContainsFunc(g.Episodes, isOngoing)
	return background{mayBeDown: mayBeDown, hasFault: hasFaultOfGroup(g) || isRecovering, hasIncident: len(g.Episodes) > 0}
}

// enterEpisodes replaces the accounts of a group by a copy that has what its ongoing episodes observe.
func enterEpisodes(g *raftdiag.Group) {
	g.Accounts = &raftdiag.Accounts{Writes: g.Accounts.Writes, Members: slices.Clone(g.Accounts.Members)}

	writes := &g.Accounts.Writes
	for i := range g.Episodes {
		e := &g.Episodes[i]
		switch state := answer.OngoingStateOf(g, e); {
		case !e.IsOngoing(), state == raftdiag.Open:
		case e.Impact == raftdiag.NoImpact:
			enterMembers(g, e)
		case writes.Newest.IsOutage():
		case state == raftdiag.Down:
			writes.Newest = raftdiag.WriteOverdue
		case writes.Newest != raftdiag.WriteRefused:
			writes.Newest = raftdiag.WriteDegraded
		}
	}
}

// enterMembers enters an episode that blocks no write for the members that it is about.
func enterMembers(g *raftdiag.Group, e *raftdiag.Episode) {
	if e.Overdue != nil { // it comes from the accounts
		return
	}

	nodes := listAffected(e)
	for k := range g.Accounts.Members {
		switch m := &g.Accounts.Members[k]; {
		case !slices.Contains(nodes, m.Name), m.Standing.IsFault():
		case g.Members.StatusOf(m.Name).IsAbsent():
			m.Standing = raftdiag.StandingSilent
		case e.MemberPoint != "":
			m.Standing = raftdiag.StandingStalled
		default:
			m.Standing = raftdiag.StandingDegraded
		}
	}
}

// hasFaultOfGroup reports whether a group has a violation, or a lasting episode for which the accounts may have no entry, since it names
// no member.
func hasFaultOfGroup(g *raftdiag.Group) bool {
	return len(g.Violations) > 0 || slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool {
		isAffected := func(m raftdiag.MemberAccount) bool { return slices.Contains(listAffected(&e), m.Name) }
		return e.IsOngoing() && !slices.ContainsFunc(g.Accounts.Members, isAffected)
	})
}

// listAffected returns the nodes that an episode is about. A fault of a link names both ends, and stalls the follower.
func listAffected(e *raftdiag.Episode) []string {
	nodes := answer.InvolvedNodes(e)
	if followers := generic.Filter(nodes, func(n string) bool { return n != generic.Deref(e.Leader) }); len(followers) > 0 {
		return followers
	}
	return nodes
}
