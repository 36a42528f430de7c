package history

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
)

// IsFutileCampaign reports whether a node campaigns several terms after the last one that had a
// leader, as far as any log tells.
func (h *History) IsFutileCampaign(f *Fact) bool {
	l := h.Groups[f.Group]
	if l == nil || len(l.Changes) == 0 || f.Sign != raftdiag.CampaignBegun || !f.Has(raftdiag.HasTerm) {
		return false
	}
	last := l.Changes[len(l.Changes)-1].Term
	return last > 0 && f.Term > last+Repeated
}

// IsBriefWait reports whether a line tells of a request or a heartbeat that was late by a small part
// of the election timeout. Every busy server logs some.
func (h *History) IsBriefWait(f *Fact) bool {
	return f.HasSign(raftdiag.HeartbeatLate, raftdiag.ApplySlow, raftdiag.RequestSlow, raftdiag.ReadSlow) && f.Trouble == raftdiag.NoTrouble && !f.IsAbandonedWrite() &&
		f.Duration > 0 && raftdiag.Stamp(f.Duration) < h.Timeout/4 && h.IsTimeoutPrinted
}

// IsUndatedTail reports whether a line comes after the last timestamp of its log, so that it may be of any later time.
func (h *History) IsUndatedTail(f *Fact) bool {
	return h.HasStamps && f.Time == raftdiag.NoStamp && f.End >= f.By.LastLineAt()
}

// FindDeath returns the line with which a member's last run dies, if no line tells of a leader after it.
func (h *History) FindDeath(m *Member) *Fact {
	said := h.FactsBy[m.Index]
	i := generic.LastIndex(said, func(f *Fact) bool { return f.Sign == raftdiag.Died || f.BeginsRun })
	if i < 0 || said[i].Sign != raftdiag.Died {
		return nil
	}
	f := said[i]
	if slices.ContainsFunc(Between(h.Facts, f.At, Forever), func(x *Fact) bool { return x.Seq > f.Seq && x.ShowsLeader() }) {
		return nil
	}
	return f
}

// IsLostAtEnd reports whether a leader was lost so shortly before the logs end that they
// cannot show whether another was elected.
func (h *History) IsLostAtEnd(s *Span) bool {
	end := min(h.End, h.ShutdownAt)
	return s.IsOpen() && s.First.Sign != raftdiag.QuorumLost && end-s.From < h.Timeouts(Missed) &&
		!slices.ContainsFunc(Between(h.FactsBy[s.First.By.Index], s.From, end), func(f *Fact) bool { return ShowsLeaderlessTerms(f) || h.IsFutileCampaign(f) })
}

// HasKnownLeader reports whether any line tells of a leader of a group, or of any group if
// it has no name.
func (h *History) HasKnownLeader(group string) bool {
	if l := h.Groups[group]; l != nil && l.HasKnownLeader {
		return true
	}
	return group == "" && slices.ContainsFunc(h.GroupNames, func(n string) bool { return h.Groups[n].HasKnownLeader })
}

// KnowsLeaderSince reports whether the log of a member tells of a leader since a moment.
func (h *History) KnowsLeaderSince(m *Member, at raftdiag.Stamp) bool {
	knows := h.KnewLeaderAt[m.Index]
	return len(knows) > 0 && knows[len(knows)-1] >= at
}

// ChangesBetween returns the leader changes of a time.
func (h *History) ChangesBetween(from, to raftdiag.Stamp) []*LeaderChange {
	i := sort.Search(len(h.Changes), func(i int) bool { return h.Changes[i].At >= from })
	k := sort.Search(len(h.Changes), func(i int) bool { return h.Changes[i].At > to })
	return h.Changes[i:max(i, k)]
}

// FindCommitSince returns a line from a moment on that tells of an applied write or change of members.
func (h *History) FindCommitSince(from raftdiag.Stamp) *raftdiag.Where {
	if later := Between(h.applied, from, h.ShutdownAt); len(later) > 0 {
		return &raftdiag.Where{Source: later[0].Pos.Source, Line: later[0].Pos.Line}
	}
	return nil
}

// isApplied reports whether a line tells of an applied write or change of members.
func (h *History) isApplied(f *Fact) bool {
	return f.Sign == raftdiag.ApplySlow && f.Trouble == raftdiag.NoTrouble || f.HasSign(raftdiag.MemberAdded, raftdiag.MemberPromoted) && !h.IsStarting(f.By, f.At)
}

// HasLedThroughout reports whether the leader that its followers missed led all the while: they
// follow it again in its old term, and its own log covers that time and shows no step down.
func (h *History) HasLedThroughout(s *Span) bool {
	if s.IsOpen() || s.OldLeader == nil || !s.Last.Has(raftdiag.HasTerm) || !s.First.Has(raftdiag.HasTerm) || s.Last.Term != s.First.Term || s.Last.About != s.OldLeader {
		return false
	}
	return s.OldLeader.FirstLineAt() < s.From && s.OldLeader.LastLineAt() >= s.To &&
		!slices.ContainsFunc(Between(h.FactsBy[s.OldLeader.Index], s.From, s.To), func(f *Fact) bool { return f.Group == s.Group && f.View != NoView })
}

// HasRepeatedCampaigns reports whether one member began several campaigns in an outage: its
// own log then shows, without a clock, that the outage lasted.
func (h *History) HasRepeatedCampaigns(s *Span) bool {
	return slices.ContainsFunc(h.Campaigns, func(list []*Fact) bool { return CountLines(Between(list, s.From, s.To)) >= Repeated })
}

// HasLeaderSince reports whether a line tells of a leader since a moment.
func (h *History) HasLeaderSince(at raftdiag.Stamp) bool {
	return slices.ContainsFunc(Between(h.Facts, at, h.ShutdownAt), func(f *Fact) bool { return f.View == Leads || f.View == KnowsLeader })
}

// LeaderlessAtEnd returns the times without a leader that last to the end of the logs, if no log
// tells of a leader there. stale is set if other members knew a leader before, and have logged
// nothing since.
func (h *History) LeaderlessAtEnd(group string) (out []*Span, stale bool) {
	first := Forever
	var know []*Member
	for _, m := range h.Members {
		open := false
		for _, s := range h.Leaderless[m.Index] {
			if s.IsOpen() && (group == "" || s.Group == "" || s.Group == group) {
				out, open = append(out, s), true
				first = min(first, s.From)
			}
		}
		knows, runs := h.KnewLeaderAt[m.Index], h.Runs[m.Index]
		if !open && len(knows) > 0 && (len(runs) == 0 || knows[len(knows)-1] >= runs[len(runs)-1].At) { // a new run knows nothing
			know = append(know, m)
		}
	}
	for _, m := range know {
		if m.LastLineAt() > first+h.Timeouts(Around) || h.IsAligned && h.KnowsLeaderSince(m, first+h.Timeouts(AtOnce)+1) {
			return nil, false
		}
	}
	// A leader that loses its quorum is replaced, or nobody leads. A log of the
	// next leader would say so, and all logs are here.
	all := slices.ContainsFunc(out, func(s *Span) bool { return s.First.Sign == raftdiag.QuorumLost })
	voters, size := h.Voters(group)
	for _, m := range voters {
		all = all && m.HasLog()
	}
	return out, len(know) > 0 && !(all && len(voters) == size)
}

// IsLeaderlessAtEnd reports whether no log tells of a leader at the end.
func (h *History) IsLeaderlessAtEnd(group string) bool {
	out, _ := h.LeaderlessAtEnd(group)
	return len(out) > 0
}
