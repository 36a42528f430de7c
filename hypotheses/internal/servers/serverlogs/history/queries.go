package history

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/tested"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// IsFutileCampaign reports whether a node campaigns several terms after the last term with a known leader.
func (h *History) IsFutileCampaign(f *Fact) bool {
	last := h.Groups[f.Group].LastChange()
	if last == nil || f.Sign != model.CampaignBegun || !f.Has(model.HasTerm) {
		return false
	}
	return last.Term > 0 && f.Term > last.Term+Repeated
}

// IsBriefWait reports whether a request or heartbeat was late by only a fraction of the election timeout. Every busy server
// logs some of these.
func (h *History) IsBriefWait(f *Fact) bool {
	isDelay := f.HasSign(model.HeartbeatLate, model.ApplySlow, model.RequestSlow, model.ReadSlow)
	hasFailed := f.Trouble != model.NoTrouble || f.IsAbandonedWrite()
	isBrief := h.IsTimeoutPrinted && f.Duration > 0 && model.Stamp(f.Duration) < h.Timeout/4
	return isDelay && !hasFailed && isBrief
}

// IsLateVoteTimeout reports whether a vote request times out after its sender has found a leader. The request was
// sent during the election, so it says nothing about the link since then.
func (h *History) IsLateVoteTimeout(f *Fact) bool {
	if f.Sign != model.LinkDown || f.What() != "vote" || f.Trouble != model.TimedOut {
		return false
	}

	spans := h.Leaderless[f.By.Index]
	i := sort.Search(len(spans), func(i int) bool { return spans[i].From > f.End }) - 1
	return i >= 0 && spans[i].Concerns(f.Group) && spans[i].To <= f.At && spans[i].Last.ShowsLeader()
}

// IsTested reports whether raftdiag has been run against the system that wrote the logs, and its recordings confirm
// what is inferred from them.
func (h *History) IsTested() bool { return h.isTested }

// MayInfer reports whether the pack lists a cause as confirmed by its recordings, although other inferences are not.
func (h *History) MayInfer(cause string) bool {
	pack := h.Options.Packs.Find(h.Options.System)
	return pack != nil && slices.Contains(pack.InferOnly, cause) && tested.HasLogs(pack.Info())
}

// isOfTestedSystem decides IsTested. Logs may have no system in common, as when one has only the lines of a server's
// library. Each system that they do identify must then be tested.
func (e *Evidence) isOfTestedSystem() bool {
	o := e.Options
	if o.System != model.UnknownSystem || o.SystemOf == nil {
		return confirmsInference(o.Packs, o.System)
	}

	isIdentified := false
	for _, m := range e.Members {
		for _, log := range m.Logs {
			system := o.SystemOf(log.Source)
			if system == model.UnknownSystem {
				continue
			}
			if !confirmsInference(o.Packs, system) {
				return false
			}
			isIdentified = true
		}
	}
	return isIdentified
}

// confirmsInference reports whether a system has recordings, and its pack does not restrict what is inferred from its logs.
func confirmsInference(packs systems.Set, system model.System) bool {
	pack := packs.Find(system)
	return tested.HasLogs(packs.Info(system)) && (pack == nil || len(pack.InferOnly) == 0)
}

// IsUndatedTail reports whether a line comes after the last timestamp of its log, and so may have been written at any later
// time.
func (h *History) IsUndatedTail(f *Fact) bool {
	return h.HasStamps && f.Time == model.NoStamp && f.End >= f.By.LastLineAt()
}

// FindDeath returns the crash that ended a member's last run, or nil if there is none or a later line shows a leader.
func (h *History) FindDeath(m *Member) *Fact {
	facts := h.FactsBy[m.Index]
	i := generic.LastIndex(facts, func(f *Fact) bool { return f.Sign == model.Died || f.BeginsRun })
	if i < 0 || facts[i].Sign != model.Died {
		return nil
	}
	f := facts[i]
	if slices.ContainsFunc(Between(h.Facts, f.At, Forever), func(x *Fact) bool { return x.Seq > f.Seq && x.ShowsLeader() }) {
		return nil
	}
	return f
}

// IsLostAtEnd reports whether a leader was lost so shortly before the logs end that they
// cannot show whether another was elected.
func (h *History) IsLostAtEnd(s *Span) bool {
	end := h.ActiveUntil()
	isRecent := s.IsOpen() && s.First.Sign != model.QuorumLost && end-s.From < h.Timeouts(Missed)
	showsLongOutage := func(f *Fact) bool { return ShowsLeaderlessTerms(f) || h.IsFutileCampaign(f) }
	return isRecent && !slices.ContainsFunc(Between(h.FactsBy[s.First.By.Index], s.From, end), showsLongOutage)
}

// HasKnownLeader reports whether any line shows a leader of the group. The empty name matches every group.
func (h *History) HasKnownLeader(group string) bool {
	if l := h.Groups[group]; l != nil && l.HasKnownLeader {
		return true
	}
	return group == "" && slices.ContainsFunc(h.GroupNames, func(n string) bool { return h.Groups[n].HasKnownLeader })
}

// KnowsLeaderSince reports whether the log of m shows a leader since the given time.
func (h *History) KnowsLeaderSince(m *Member, at model.Stamp) bool {
	knows := h.KnewLeaderAt[m.Index]
	return len(knows) > 0 && knows[len(knows)-1] >= at
}

// ChangesBetween returns the leader changes in [from, to].
func (h *History) ChangesBetween(from, to model.Stamp) []*LeaderChange {
	i := sort.Search(len(h.Changes), func(i int) bool { return h.Changes[i].At >= from })
	k := sort.Search(len(h.Changes), func(i int) bool { return h.Changes[i].At > to })
	return h.Changes[i:max(i, k)]
}

// FindCommitSince returns the position of the first applied write or membership change since from, or nil.
func (h *History) FindCommitSince(from model.Stamp) *model.Where {
	if later := Between(h.applied, from, h.ShutdownAt); len(later) > 0 {
		return &model.Where{Source: later[0].Pos.Source, Line: later[0].Pos.Line}
	}
	return nil
}

// isApplied reports whether a line shows that a write or membership change was applied.
func (h *History) isApplied(f *Fact) bool {
	isWrite := f.Sign == model.ApplySlow && f.Trouble == model.NoTrouble
	return isWrite || f.HasSign(model.MemberAdded, model.MemberPromoted) && !h.IsStarting(f.By, f.At)
}

// HasLedThroughout reports whether the old leader stayed leader during s: its followers return to it in the same term, and
// its own log covers the span without a step-down.
func (h *History) HasLedThroughout(s *Span) bool {
	if s.IsOpen() || s.OldLeader == nil || s.Last.About != s.OldLeader {
		return false
	}
	if isSameTerm := s.First.Has(model.HasTerm) && s.Last.Has(model.HasTerm) && s.Last.Term == s.First.Term; !isSameTerm {
		return false
	}
	return s.OldLeader.FirstLineAt() < s.From && s.OldLeader.LastLineAt() >= s.To &&
		!slices.ContainsFunc(Between(h.FactsBy[s.OldLeader.Index], s.From, s.To), func(f *Fact) bool {
			return f.Group == s.Group && f.View != NoView
		})
}

// HasRepeatedCampaigns reports whether one member began several campaigns in an outage: its
// own log then shows, without a clock, that the outage lasted.
func (h *History) HasRepeatedCampaigns(s *Span) bool {
	return slices.ContainsFunc(h.Campaigns, func(list []*Fact) bool { return CountLines(Between(list, s.From, s.To)) >= Repeated })
}

// HasLeaderSince reports whether any line between at and the cluster's shutdown shows a leader.
func (h *History) HasLeaderSince(at model.Stamp) bool {
	return slices.ContainsFunc(Between(h.Facts, at, h.ShutdownAt), (*Fact).ShowsLeader)
}
