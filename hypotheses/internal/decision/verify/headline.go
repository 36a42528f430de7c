package verify

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The claims that tie a headline about servers to the member table and to their lines.

// checkLeader requires a majority without the unavailable nodes, and a last leader that is not one of them.
func checkLeader(in *Input, c model.Claim) string {
	// A node that serves no clients may still vote as a follower.
	isOut := func(name string) bool {
		return slices.Contains(c.Nodes, name) && !hasRole(in.Group.Members.Find(name), "follower") || in.hasFailed(name)
	}
	if !in.hasMajority(isOut) {
		return "the remaining voters are no majority"
	}
	if in.Events == nil || slices.ContainsFunc(in.listLeaders(), func(name string) bool { return !in.hasFailed(name) }) {
		return ""
	}

	// The table has no leader if no line names it. A voter without a log may then have been elected.
	elected := in.Events.last(func(l *Line) bool { return l.Sign == model.RoleTaken && l.Role == model.Leader })
	hasAllLogs := !slices.ContainsFunc(in.Group.Members, func(m model.MemberState) bool { return m.Voter && m.LastLine == nil })
	return unless(elected == nil || !hasAllLogs || !isOut(elected.By), "the last leader is unavailable, and no line shows a successor")
}

// checkTable requires the state of a whole cluster to agree with the member table.
func checkTable(in *Input, _ model.Claim) string {
	if in.State() == model.Impaired {
		return unless(in.hasMajority(in.hasFailed), "the member table has no quorum")
	}

	deniesLeader := in.Symptom.Claim != nil && in.Symptom.Claim.Kind == model.ClaimNoLeader
	return unless(!deniesLeader || len(in.listLeaders()) == 0, "the member table has a leader")
}

// checkReported is for a headline that restates what nodes report. It requires a quoted line, and a line by or about each node.
func checkReported(in *Input, c model.Claim) string {
	if len(in.Lines()) == 0 {
		return "no line is quoted"
	}
	if in.State() == model.Open { // its nodes may be all those with a log, of which some logged nothing about this group
		return unless(slices.ContainsFunc(c.Nodes, func(n string) bool { return checkMentioned(in, []string{n}) == "" }),
			"no line is about the nodes")
	}
	return checkMentioned(in, c.Nodes)
}

// checkCeased requires that no node repeats a quoted error after the claimed time.
func checkCeased(in *Input, c model.Claim) string {
	if in.Events == nil {
		return ""
	}

	quoted, until := in.Events.findQuoted(in.Lines()[:min(len(in.Lines()), 1)]), phrase.DecodeStamp(c.Until)
	return unless(in.Events.last(func(l *Line) bool {
		isRepeat := func(q *Line) bool { return q.By == l.By && q.About == l.About && q.Sign == l.Sign && q.Text == l.Text }
		return l.From > until+in.Events.Timeout && slices.ContainsFunc(quoted, isRepeat)
	}) == nil, "the error is logged again later")
}

// checkUnled requires that none of the nodes leads, or has named a leader since it last started or missed one. Unlike
// checkNoLeader, it does not require that to have lasted.
func checkUnled(in *Input, c model.Claim) string {
	if slices.ContainsFunc(in.listLeaders(), func(name string) bool { return slices.Contains(c.Nodes, name) }) {
		return "the member table has the node as the leader"
	}
	return unless(in.Events == nil || !slices.ContainsFunc(c.Nodes, in.Events.hasFoundLeader), "a later line names a leader")
}

// checkLed requires, for each of the nodes, a line of its own or of a peer that has it as a leader.
func checkLed(in *Input, c model.Claim) string {
	neverLed := func(name string) bool {
		return in.Events.lastOf(name, func(l *Line) bool {
			isOwn := l.By == name && (l.Role == model.Leader || l.is(model.LinkUp) && l.symptom().What == "replication")
			return isOwn || l.About == name && l.namesLeader()
		}) == nil
	}
	return unless(in.Events == nil || !slices.ContainsFunc(c.Nodes, neverLed), "no line has the node as a leader")
}

// checkRestarted requires a start of each of the nodes, or of any node if the claim names none.
func checkRestarted(in *Input, c model.Claim) string {
	if in.Events == nil {
		return ""
	}

	started := map[string]bool{}
	for _, l := range in.Events.Lines { // the whole process starts, whichever group logs that
		if l.is(model.StartedUp, model.Serving) {
			started[l.By] = true
		}
	}
	return unless(len(started) > 0 && !slices.ContainsFunc(c.Nodes, func(n string) bool { return !started[n] }), "no line shows a start")
}

// hasFailed reports whether a member is down or unreachable. A clean shutdown may be part of the whole cluster's, which comes
// after the time that the answer describes.
func (in *Input) hasFailed(name string) bool {
	return in.hasStatus([]string{name}, model.MemberDown, model.MemberUnreachable)
}

// hasMajority reports whether the voters that are not out may be a majority. The table's voters are incomplete or out of date
// if they are fewer than three, or if a member was forced to form a cluster of its own. An operator may also lower the quorum.
func (in *Input) hasMajority(isOut func(name string) bool) bool {
	table := in.Group.Members
	out := slices.DeleteFunc(slices.Clone(table), func(m model.MemberState) bool { return !m.Voter || !isOut(m.Name) })
	isForced := in.CauseName() == causes.ForcedNewCluster
	isLowered := in.Events != nil && in.Events.last(func(l *Line) bool { return l.symptom().What == "lowered quorum" }) != nil
	return isForced || isLowered || !majority.LostWithout(len(out), max(table.CountVoters(), 3))
}

// listLeaders returns the members that the table has as the leader.
func (in *Input) listLeaders() (names []string) {
	for _, m := range in.Group.Members {
		if hasRole(&m, "leader") {
			names = append(names, m.Name)
		}
	}
	return names
}

func hasRole(m *model.MemberState, role string) bool {
	return m != nil && m.Role != nil && *m.Role == role
}
