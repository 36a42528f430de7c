package members

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// Logs holds the status of each process in the logs of one cluster. All its groups share them.
type Logs struct {
	h      *history.History
	rows   model.Members     // by Member.Index
	errors [][]*history.Fact // likewise: its fatal and storage errors

	absences     []absence // likewise
	isQuiet      []bool    // likewise: see HasGoneQuiet
	isStalled    []bool    // likewise: see hasStalled
	links        linkSet   // by the member that reports the failure, and its peer
	linksTo      linkSet   // the same by the peer, and that member
	misses       map[missKey]*Miss
	missesBy     map[scope][]*Miss                   // in the order in which they appear
	followsPause map[*history.Fact]bool              // see FollowsPause
	led          []*history.Fact                     // the lines that show a leader
	groups       map[string]*Present                 // a cache, which depends on rows
	changes      []model.Stamp                       // see findChanges
	listedAs     map[*history.Member]*history.Member // see pairUnidentified
	returnedAt   map[*history.Member]model.Stamp     // when each last had a leader again after a long time
}

// A scope is a member in a group. The group is empty for its whole process.
type scope struct {
	member *history.Member
	group  string
}

// An absence is the evidence that a member is down, stopped or unreachable.
type absence struct {
	line  *history.Fact // the newest that shows it
	since model.Stamp
}

// ReadLogs finds the newest observation of each process and link.
func ReadLogs(h *history.History) *Logs {
	l := &Logs{h: h, absences: make([]absence, len(h.Members)), links: linkSet{}, linksTo: linkSet{},
		groups: map[string]*Present{}, returnedAt: map[*history.Member]model.Stamp{}, listedAs: map[*history.Member]*history.Member{}}
	l.misses, l.missesBy = map[missKey]*Miss{}, map[scope][]*Miss{}
	l.followsPause = map[*history.Fact]bool{}
	l.led = generic.Filter(h.Facts, func(f *history.Fact) bool { return f.ShowsLeader() && !h.IsPartOfStop(f) })
	l.readLinks()
	l.readMisses()

	writers, missedUntil := listWriters(h), l.listLastFailures()
	for _, m := range h.Members {
		row := model.MemberState{Name: m.Name, Version: findVersion(h, m, writers)}
		if n := len(m.Spans); n > 0 && m.HasLog() {
			row.LastLine = l.locate(m.Spans[n-1].ToPos, m.LastLineAt())
		}
		l.rows, l.errors = append(l.rows, row), append(l.errors, l.listErrors(m))
		l.isQuiet = append(l.isQuiet, l.findQuiet(m))
		l.isStalled = append(l.isStalled, l.hasStalled(m, missedUntil))
	}

	// A member that is cut off misses every peer. Its timeouts count against them only if no leader is seen at work.
	isCutOff := map[*history.Member]bool{}
	for _, name := range h.GroupNames {
		for _, s := range l.Present(name).Leaderless {
			isCutOff[s.First.By] = true
		}
	}
	l.findStatuses(isCutOff)
	l.pairUnidentified()
	if l.IsLeaderless("") {
		l.findStatuses(nil)
	}

	l.findChanges()
	return l
}

// findStatuses sets the status of each process. It ignores the timeouts that the members in isCutOff report.
func (l *Logs) findStatuses(isCutOff map[*history.Member]bool) {
	rows := slices.Clone(l.rows)
	for i, m := range l.h.Members {
		rows[i].Status, rows[i].Evidence = l.findStatus(m, rows[i].LastLine, isCutOff)
	}

	l.rows = rows
	clear(l.groups)
}

// IsRunning reports whether the newest observation of a member shows it running. m may be nil.
func (l *Logs) IsRunning(m *history.Member) bool {
	return m != nil && l.StatusOf(m) == model.MemberRunning
}

// AreAllRunning reports whether the lines show several members, and each of them running.
func (l *Logs) AreAllRunning() bool {
	return len(l.rows) >= AssumedVoters && len(generic.Filter(l.h.Members, l.IsRunning)) == len(l.rows)
}

// HasExited reports whether a member is down or stopped.
func (l *Logs) HasExited(m *history.Member) bool {
	return l.StatusOf(m) == model.MemberDown || l.StatusOf(m) == model.MemberStopped
}

// IsAbsent reports whether the cluster has to do without a member. That excludes one that was retired.
func (l *Logs) IsAbsent(m *history.Member) bool {
	h, since := l.h, l.AbsentSince(m)
	switch {
	case !l.StatusOf(m).IsAbsent(), m.IsExtraLog(), l.isDuplicate(m, ""), h.IsRetired(m, history.Forever), since >= h.ShutdownAt:
		return false
	case !m.HasLog() && l.isRemovedSince(m, since):
		return false
	case l.StatusOf(m) != model.MemberStopped:
		return true
	}

	// A clean shutdown at the very end may be the first of the whole cluster's.
	isOutlived := h.HasStamps && h.ActiveUntil()-since > h.Timeouts(history.Missed)
	startsLater := func(o *history.Member) bool { return o != m && h.StartsAgain(o, since) }
	return isOutlived || h.IsAligned && slices.ContainsFunc(h.Members, startsLater)
}

// AbsentSince returns when an absent member exited, or was first missed after it was last seen.
func (l *Logs) AbsentSince(m *history.Member) model.Stamp { return l.absences[m.Index].since }

// EvidenceOf returns the newest line that shows the status of an absent member.
func (l *Logs) EvidenceOf(m *history.Member) *history.Fact { return l.absences[m.Index].line }

// StatusOf returns the status of a process.
func (l *Logs) StatusOf(m *history.Member) model.MemberStatus { return l.rows[m.Index].Status }

// LoggedExit reports whether the log of a member ends with a fatal error or a shutdown.
func (l *Logs) LoggedExit(m *history.Member) bool {
	_, exit := l.findExit(m)
	return exit != nil
}

// OfGroup returns the member table of a group.
func (l *Logs) OfGroup(group string) (table model.Members) {
	h := l.h
	voters, size := h.Voters(group)
	hasServer := slices.ContainsFunc(h.Members, h.LogsAsServer)
	hasVote := generic.SetOf(voters)
	for _, m := range voters {
		hasVote[l.listedAs[m]] = true
	}

	rowOf := map[string]int{}
	for _, m := range h.Members {
		row := l.rows[m.Index]
		row.Voter = hasVote[m] && !h.IsEvicted(m)
		isLeader := h.Groups[group] != nil && h.Groups[group].Leader == m
		hasVoteOrLeads := row.Voter || isLeader
		isOutsider := !m.HasLog() && !hasVoteOrLeads && !l.isLearner(m)
		if isOutsider || m.IsExtraLog() {
			continue
		}

		isClient := m.HasLog() && hasServer && !h.LogsAsServer(m)
		if l.isDuplicate(m, group) || isClient && row.Status != model.MemberDown {
			continue
		}

		l.addRaftState(&row, m, group)
		if !h.IsTested() {
			row.LastRole = l.findLastRole(m, group)
		}

		if i, ok := rowOf[row.Name]; ok { // two loggers in one file
			same := &table[i]
			same.Voter, same.LastRole = same.Voter || row.Voter, cmp.Or(same.LastRole, row.LastRole)
			table = Merge(table, model.Members{row})
		} else {
			rowOf[row.Name] = len(table)
			table = append(table, row)
		}
	}

	if len(voters) < size {
		table = append(table, l.listUnseenVoters(group, size)...)
	}
	return table
}

// addRaftState sets the role that a member's last run has logged, and its last index. A member with a leader appends without
// logging it, so a logged index is valid only if the member has been leaderless ever since.
func (l *Logs) addRaftState(row *model.MemberState, m *history.Member, group string) {
	role, hasLeader := model.UnknownRole, false
	for _, f := range l.h.FactsBy[m.Index] {
		if f.BeginsRun || l.isFatal(f) { // a process may outlive the server in it
			role, hasLeader = model.UnknownRole, false
		}
		if f.Group != group {
			continue
		}

		switch {
		case f.Sign == model.RoleTaken && f.Has(model.HasRole):
			role = f.Role
		case f.View == history.Leads:
			role = model.Leader
		case f.Sign == model.LeaderKnown && f.View == history.KnowsLeader:
			role = model.Follower
		case f.Sign == model.CampaignBegun && role != model.PreCandidate:
			role = model.Candidate
		case f.View == history.Leaderless && role == model.Leader:
			role = model.UnknownRole
		}

		hasLeader = f.ShowsLeader() || hasLeader && f.View != history.Leaderless
		switch {
		case hasLeader:
			row.LastIndex = nil
		case f.HasSign(model.VoteAsked, model.CampaignBegun) && f.Has(model.HasIndex):
			row.LastIndex = new(uint64(f.Index))
		case f.HasSign(model.StartedUp, model.LogRecovered, model.VoteRefused) && f.Has(model.HasLast):
			row.LastIndex = new(uint64(f.Last))
		}
	}
	switch p := l.Present(group); {
	case p.Leader == m && p.HasLeader && (!m.HasLog() || role == model.UnknownRole):
		role = model.Leader
	case role == model.Leader && (p.IsLost || p.Leader != m && l.IsHandedOver(l.FindLastLead(m, group))):
		role = model.UnknownRole
	}

	// A later term retires a leader. If nothing has been heard of it since, it may be paused or down.
	if successor := l.FindSuccessor(l.FindLastLead(m, group)); successor != nil {
		role = model.UnknownRole
		if row.Status == model.MemberRunning && !l.isSeenSince(m, successor.At) {
			row.Status, row.Evidence = model.MemberUnknown, nil
		}
	}

	if row.Status == model.MemberRunning {
		row.Role = NameRole(role)
	}
}

// listUnseenVoters returns the voters that only a configuration names.
func (l *Logs) listUnseenVoters(group string, size int) (rows model.Members) {
	i := generic.LastIndex(l.h.Facts, func(f *history.Fact) bool {
		_, n := l.h.ListedVoters(f)
		return n == size && (f.Group == group || f.Group == "")
	})

	if i < 0 {
		return nil
	}

	add := func(name string) {
		rows = append(rows, model.MemberState{Name: name, Status: model.MemberUnknown, Voter: true})
	}
	f := l.h.Facts[i]
	if f.Has(model.HasConfig) && f.Config != nil {
		for _, id := range f.Config.Voters {
			if l.h.FindByID(id) == nil {
				add(l.h.Options.Names.NodeName(id))
			}
		}
		return rows
	}

	for _, x := range f.Symptom.Members {
		if !x.Learner && len(x.Words) > 0 && !slices.ContainsFunc(x.Words, func(w string) bool { return l.h.ByAlias[w] != nil }) {
			add(x.Words[0])
		}
	}
	return rows
}

// isLearner reports whether the newest line that lists a member lists it as a learner.
func (l *Logs) isLearner(m *history.Member) bool {
	for _, f := range slices.Backward(l.h.Facts) {
		if f.Has(model.HasConfig) && f.Config != nil {
			return slices.ContainsFunc(f.Config.Learners, func(id model.NodeID) bool { return l.h.FindByID(id) == m })
		}
		if f.Symptom != nil && len(f.Symptom.Members) > 0 {
			isListedLearner := func(x model.Member) bool { return x.Learner && slices.ContainsFunc(x.Words, m.HasAlias) }
			return slices.ContainsFunc(f.Symptom.Members, isListedLearner)
		}
	}
	return false
}

// isDuplicate reports whether a member is probably listed under another name.
func (l *Logs) isDuplicate(m *history.Member, group string) bool {
	if l.listedAs[m] != nil || !isOnlyAddress(m) {
		return l.listedAs[m] != nil
	}

	// Behind proxies, peers call each member by an address that its own log never shows.
	voters, _ := l.h.Voters(group)
	logs := len(generic.Filter(voters, (*history.Member).HasLog))
	seesAllTwice := !l.h.HasVoterList(group) && logs >= AssumedVoters && len(generic.Filter(voters, isOnlyAddress)) == logs
	return seesAllTwice || l.isHostOfLog(m)
}

// isHostOfLog reports whether a member's host name begins with the name of another member that has a log, as db-0.db:2380 does.
func (l *Logs) isHostOfLog(m *history.Member) bool {
	return slices.ContainsFunc(l.h.Members, func(o *history.Member) bool {
		return o.HasLog() && history.KindOf(o.Name) == history.NameAlias && strings.HasPrefix(m.Name, o.Name+".")
	})
}

func isOnlyAddress(m *history.Member) bool {
	return !m.HasLog() && !slices.ContainsFunc(m.Aliases, func(w string) bool { return history.KindOf(w) != history.AddressAlias })
}

func (l *Logs) locate(p model.Position, at model.Stamp) *model.LineTime {
	if l.h.FormatStamp(at) == nil {
		at = model.NoStamp
	}
	return Locate(p, at)
}
