package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A leader change that takes less than two election timeouts is not a fault by itself, and does not prove a partition: one
// node may have timed out narrowly, or the clocks of two logs may differ.

// isBeforeLastChange reports whether an election line predates the last leader change, and only sorts after it because of
// clock skew. A leader does not campaign for its own or an older term, and a node that drops the old leader on seeing the
// new term has not lost the new one.
func (l *Leadership) isBeforeLastChange(f *Fact) bool {
	c := l.LastChange()
	if c == nil || l.OpenOutage != nil || !f.hasNonzeroTerm() {
		return false
	}
	// A pre-vote is for the term after the one that it prints.
	if c.Term == 0 || f.Term > c.Term || f.Term == c.Term && f.Role == model.PreCandidate {
		return false
	}
	isWinnersCampaign := c.New == f.By && f.HasSign(model.CampaignBegun, model.RoleTaken, model.VoteAsked)
	return isWinnersCampaign || f.namesLostLeader() && f.About != c.New
}

// isOutdated reports whether a line shortly after the last leader change has an older term. A lower term long afterwards
// belongs to a cluster that was bootstrapped again.
func (h *History) isOutdated(l *Leadership, f *Fact) bool {
	c := l.LastChange()
	isOlderTerm := c != nil && f.hasNonzeroTerm() && f.Term < c.Term
	return isOlderTerm && f.At-c.At < h.Timeouts(Missed)
}

// markOrdinaryChanges clears IsUnplanned on harmless leader changes: the election took less than two election timeouts, the
// old leader stepped down immediately, and no errors involve it then or soon after.
func (h *History) markOrdinaryChanges(l *Leadership) {
	type ending struct {
		at  model.Stamp
		old *Member
	}

	ended := map[ending]*Span{}
	for _, o := range slices.Backward(l.Outages) {
		ended[ending{o.To, o.OldLeader}] = o
	}

	for i, c := range l.Changes {
		o := ended[ending{c.At, c.Old}]
		if !c.IsUnplanned || c.IsLearnedLate || o == nil {
			continue
		}

		isOldLeaderAlive := c.IsSuccession() && c.Old.LastLineAt() >= c.At
		isBrief := o.To-o.From < 2*h.Timeout && o.First.Sign != model.QuorumLost

		// A leader that resigns while it shuts down refuses connections afterwards.
		hasResigned := o.First.By == c.Old && o.To-o.From < h.Timeout && h.followsShutdown(o.First)
		if !isOldLeaderAlive || !isBrief || !hasResigned && h.hasErrorsAround(c.Old, o.From, c.At) {
			continue
		}
		if !slices.ContainsFunc(Between(h.FactsBy[c.Old.Index], o.From, c.At+h.Timeouts(AtOnce)), (*Fact).FollowsOrYields) {
			continue
		}

		o.IsUnplanned, c.IsUnplanned = false, false
		c.IsRapid = i > 0 && l.Changes[i-1].Old != nil && c.At-l.Changes[i-1].At < h.Timeouts(Missed)
	}
}

// hasErrorsAround reports whether any error involves a former leader between from and shortly after its successor was
// elected. A log conflict counts, since it means that its last entries were never replicated.
func (h *History) hasErrorsAround(m *Member, from, elected model.Stamp) bool {
	until := elected + h.Timeouts(Missed)
	return slices.ContainsFunc(Between(h.FactsAbout[m.Index], from, until), IsLinkError) ||
		slices.ContainsFunc(Between(h.FactsBy[m.Index], from, until), func(f *Fact) bool {
			isError := IsLink[f.Sign] || IsFatal[f.Sign] || IsLocalError[f.Sign]
			isDisrupted := f.BeginsRun || f.Sign == model.LogConflict
			losesSuccessor := f.At > elected+h.Timeouts(AtOnce) && f.View == Leaderless
			return isError || isDisrupted || losesSuccessor
		})
}
