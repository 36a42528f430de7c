package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// balance returns the accounts as a report has them: the totals and standings of a, with what the open spans leave owed. a may be nil.
func (in *input) balance(a *model.Accounts, table model.Members, incidents []incident) *model.Accounts {
	if a == nil {
		return nil
	}

	var open []*span
	for _, x := range incidents {
		if x.lead().IsOngoing() {
			open = append(open, generic.Filter(x, func(s *span) bool { return s == x.lead() || s.Overdue != nil && s.IsOngoing() })...)
		}
	}

	final := &model.Accounts{Writes: a.Writes, Members: slices.Clone(a.Members)}
	final.Writes.Newest = cmp.Or(findOutcome(open), a.Writes.Newest)
	if j := in.options.Journal; j != nil && j.Outcome == model.StressNoWrites && !final.Writes.Newest.IsOutage() {
		final.Writes.Newest = model.WriteFailed
	}
	if final.Writes.Newest == model.NoWrite {
		final.IdleBasis = in.proveIdle(in.findLogOfWrites()).Basis()
	}

	for i, n := range in.timeline.Nodes {
		final.Members[i].Standing = in.findStanding(open, n, a.Members[i].Standing, table[i].Status)
	}
	return final
}

// outcomesWorstFirst lists what an open span can mean for the newest writes.
var outcomesWorstFirst = []model.WriteOutcome{model.WriteFailed, model.WriteOverdue, model.WriteRefused,
	model.WriteDegraded, model.WriteNotShown}

// findOutcome returns the worst that some open spans say of the newest writes, or the empty string.
func findOutcome(open []*span) model.WriteOutcome {
	isShown := map[model.WriteOutcome]bool{}
	for _, s := range open {
		switch {
		case s.outcome != "", !s.affectsWrites():
			isShown[s.outcome] = true
		case s.state() == model.Down:
			isShown[model.WriteOverdue] = true
		case s.state() == model.Impaired:
			isShown[model.WriteDegraded] = true
		default:
			isShown[model.WriteNotShown] = true
		}
	}

	for _, outcome := range outcomesWorstFirst {
		if isShown[outcome] {
			return outcome
		}
	}
	return ""
}

// findStanding returns where node n stands, given the open spans and what its indexes alone show.
func (in *input) findStanding(open []*span, n model.NodeID, own model.MemberStanding,
	status model.MemberStatus) model.MemberStanding {
	k := slices.IndexFunc(open, func(s *span) bool {
		isOfMember := s.account == model.MembersAccount || !s.affectsWrites() && s.outcome == ""
		return isOfMember && !s.isDoubt() && slices.Contains(s.Nodes, n)
	})

	switch {
	case k < 0 && own.IsFault() && own != model.StandingCrashed && in.test != model.NoTest: // the test has staged it
		return model.StandingNotShown
	case k < 0, own.IsFault():
		return own
	case status.IsAbsent():
		return model.StandingSilent
	case open[k].MemberPoint != "", open[k].Overdue != nil:
		return model.StandingStalled
	}
	return model.StandingDegraded
}
