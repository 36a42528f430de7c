package history

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A change of leader that takes less than two election timeouts is no fault by itself,
// and proves no partition: one node waited a little too long, or the stamps of two logs
// do not agree.

// isBeforeLastChange reports whether a line of an election comes from before the leader that is
// known already: the clocks of two logs are never quite equal. A leader does not
// campaign for its own term or an older one, and who loses the leader before it when
// the next one's term arrives has lost nothing since.
func (l *Leadership) isBeforeLastChange(f *Fact) bool {
	n := len(l.Changes)
	if n == 0 || l.OpenOutage != nil || !f.Has(raftdiag.HasTerm) || f.Term == 0 {
		return false
	}
	c := l.Changes[n-1]
	if c.Term == 0 || f.Term > c.Term || f.Term == c.Term && f.Role == raftdiag.PreCandidate {
		return false // a pre-vote is for the term after the one that it prints
	}
	return c.New == f.By && f.HasSign(raftdiag.CampaignBegun, raftdiag.RoleTaken, raftdiag.VoteAsked) || f.NamesLostLeader() && f.About != c.New
}

// isOutdated reports whether a line names the leader of a term that is over: it comes
// from before the last change. Long after that, the terms of a new cluster begin anew.
func (h *History) isOutdated(l *Leadership, f *Fact) bool {
	n := len(l.Changes)
	return n > 0 && f.Has(raftdiag.HasTerm) && f.Term != 0 && f.Term < l.Changes[n-1].Term && f.At-l.Changes[n-1].At < h.Timeouts(Missed)
}

// markOrdinaryChanges finds the changes of leader that are no trouble, though one node missed the
// leader: they took less than two election timeouts, the old leader learned of its
// successor at once, and no line tells of trouble with it then or soon after.
func (h *History) markOrdinaryChanges(l *Leadership) {
	type ending struct {
		at  raftdiag.Stamp
		old *Member
	}
	ended := map[ending]*Span{}
	for _, o := range slices.Backward(l.Outages) {
		ended[ending{o.To, o.OldLeader}] = o
	}
	for i, c := range l.Changes {
		o := ended[ending{c.At, c.Old}]
		if !c.IsUnplanned || c.IsLearnedLate || o == nil || c.Old == nil || c.Old == c.New || c.Old.LastLineAt() < c.At {
			continue
		}
		if o.To-o.From >= 2*h.Timeout || o.First.Sign == raftdiag.QuorumLost || h.hasTroubleAround(c.Old, o.From, c.At) ||
			!slices.ContainsFunc(Between(h.FactsBy[c.Old.Index], o.From, c.At+h.Timeouts(AtOnce)), func(f *Fact) bool { return f.View == KnowsLeader || f.View == Yields }) {
			continue
		}
		o.IsUnplanned, c.IsUnplanned = false, false
		c.IsRapid = i > 0 && l.Changes[i-1].Old != nil && c.At-l.Changes[i-1].At < h.Timeouts(Missed)
	}
}

// hasTroubleAround reports whether a line tells of trouble with a member from a moment on,
// until soon after its successor was elected: its links, its storage, its own work, that
// it loses the next leader too, or that the others never got its last entries.
func (h *History) hasTroubleAround(m *Member, from, elected raftdiag.Stamp) bool {
	until := elected + h.Timeouts(Missed)
	return slices.ContainsFunc(Between(h.FactsAbout[m.Index], from, until), func(f *Fact) bool { return IsLink[f.Sign] }) ||
		slices.ContainsFunc(Between(h.FactsBy[m.Index], from, until), func(f *Fact) bool {
			return IsLink[f.Sign] || IsFatal[f.Sign] || IsLocalError[f.Sign] || f.BeginsRun || f.Sign == raftdiag.LogConflict || f.At > elected+h.Timeouts(AtOnce) && f.View == Leaderless
		})
}
