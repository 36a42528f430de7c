package members

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// A LastLead is the leadership with which the log of a member ends.
type LastLead struct {
	Line *history.Fact // the first line that shows it
	Term model.Term    // 0 if its lines print none
}

// FindLastLead returns the leadership of a group that m has not given up when its log ends, or nil.
func (l *Logs) FindLastLead(m *history.Member, group string) (lead *LastLead) {
	for _, f := range l.h.FactsBy[m.Index] {
		isOfGroup := f.Group == group

		switch {
		case isOfGroup && f.View == history.Leads:
			if lead == nil {
				lead = &LastLead{Line: f}
			}
			if f.Has(model.HasTerm) && f.Term != 0 {
				lead.Term = f.Term
			}
		case f.BeginsRun:
			lead = nil
		case isOfGroup && f.HasSign(model.VoteIgnored, model.ApplyBehind): // a leader logs these too
		case isOfGroup && f.View != history.NoView:
			lead = nil
		}
	}
	return lead
}

// FindSuccessor returns the election of another member in a later term than that of lead, or nil. lead may be nil.
func (l *Logs) FindSuccessor(lead *LastLead) *history.LeaderChange {
	if lead == nil || lead.Term == 0 {
		return nil
	}

	g := l.h.Groups[lead.Line.Group]
	if g == nil || g.IsMixed { // the terms of different groups cannot be compared
		return nil
	}

	for _, c := range g.Changes {
		if c.Term > lead.Term && c.New != lead.Line.By && c.Line.Seq > lead.Line.Seq {
			return c
		}
	}
	return nil
}

// IsHandedOver reports whether another member of the same cluster has taken over a leadership that has no term. Some systems
// log no step-down in their data groups.
func (l *Logs) IsHandedOver(lead *LastLead) bool {
	if lead == nil {
		return false
	}

	old, group := lead.Line.By, lead.Line.Group
	return lead.Term == 0 && slices.ContainsFunc(l.h.Members, func(m *history.Member) bool {
		next := l.FindLastLead(m, group)
		return next != nil && next.Line.At > lead.Line.At && l.sharesLeader(old, m, group)
	})
}

// sharesLeader reports whether a and b have had the same leader in a group other than except.
func (l *Logs) sharesLeader(a, b *history.Member, except string) bool {
	leaders := map[*history.Member]bool{a: true}
	for _, f := range l.h.FactsBy[a.Index] {
		if f.Group != except && f.View == history.KnowsLeader && f.About != nil {
			leaders[f.About] = true
		}
	}

	return leaders[b] || slices.ContainsFunc(l.h.FactsBy[b.Index], func(f *history.Fact) bool {
		return f.Group != except && f.View == history.KnowsLeader && leaders[f.About]
	})
}

// IsReplaced reports whether the log of a member ends with it as the leader, and another member has won a later term.
func (l *Logs) IsReplaced(m *history.Member, group string) bool {
	return l.FindSuccessor(l.FindLastLead(m, group)) != nil
}
