// Package members builds the member table: the status of each member at the end of the input,
// with the newest line that shows it. It reads events only, and no result of a judge.
//
//	logs.go   from logs without Raft messages; status.go has the rules
//	present.go  the state of a group, from the newest observation of each process, link (links.go) and leadership (leader.go)
//	quorum.go, partition.go, lastlead.go  what follows from it: lost majorities, the sides of a partition, replaced leaders
//	misses.go, isolation.go  whose votes each member still lacks, and who is left without a majority
//	since.go  when an outage began
//	returns.go  which members have come back or left
//	changes.go, quiet.go  when that state last changed, and whose errors have stopped
//	unidentified.go  logs that may belong to a member that is listed already
//	lastrole.go, lasterrors.go  what each of those logs states last
//	lanes.go  from logs with Raft messages
//	table.go  the tables of several kinds of input, merged
package members

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// Merge updates table with the rows from another kind of input, and appends the members that it lacks.
func Merge(table, other model.Members) model.Members {
	hasVoters := table.CountVoters() > 0
	rowOf := IndexRows(table)
	for _, o := range other {
		i, isListed := rowOf[o.Name]
		if !isListed && len(table) > 0 && o.Name == phrase.UnnamedNode {
			continue // it is one of the others
		}

		if !isListed {
			o.Voter = o.Voter && (!hasVoters || table.CountVoters() < other.CountVoters())
			rowOf[o.Name] = len(table)
			table = append(table, o)
			continue
		}

		m := &table[i]
		if supersedes(&o, m) {
			m.Status, m.Evidence, m.Role = o.Status, o.Evidence, cmp.Or(o.Role, m.Role)
		}
		if m.LastIndex == nil || o.LastIndex != nil && *o.LastIndex > *m.LastIndex {
			m.LastIndex = o.LastIndex
		}
		if m.LastLine == nil || isLater(o.LastLine, m.LastLine) {
			m.LastLine = o.LastLine
		}

		m.Voter = m.Voter || o.Voter && !hasVoters
		if m.Status != model.MemberRunning {
			m.Role = nil
		}
	}
	return table
}

// IndexRows returns the position of each name in a table.
func IndexRows(table model.Members) map[string]int {
	rowOf := make(map[string]int, len(table))
	for i := range slices.Backward(table) {
		rowOf[table[i].Name] = i
	}
	return rowOf
}

// supersedes reports whether row a is better evidence of the current status than row b. If they cannot be ordered by time,
// b's exit or shutdown wins.
func supersedes(a, b *model.MemberState) bool {
	hasEnded := b.Status == model.MemberDown || b.Status == model.MemberStopped
	switch {
	case a.Status == model.MemberUnknown || b.Status == model.MemberUnknown:
		return a.Status != model.MemberUnknown
	case hasEnded && a.Status.IsAbsent():
		return false
	case a.Evidence.Time.IsZero() || b.Evidence.Time.IsZero():
		return !hasEnded
	}
	return isLater(a.Evidence, b.Evidence)
}

func isLater(a, b *model.LineTime) bool {
	return a != nil && !b.Time.IsZero() && a.Time.After(b.Time)
}

// Locate returns the line at a position, with a time that may be NoStamp.
func Locate(p model.Position, at model.Stamp) *model.LineTime {
	return &model.LineTime{Source: p.Source, Line: p.Line, Time: at.Time()}
}

// NameRole returns a role as the table spells it, or nil if it is unknown.
func NameRole(r model.Role) *string {
	roles := []model.Role{model.Leader, model.Follower, model.Candidate, model.PreCandidate}
	if i := slices.Index(roles, r); i >= 0 {
		return new([]string{"leader", "follower", "candidate", "pre-candidate"}[i])
	}
	return nil
}
