package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/owed"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// listSpans returns the spans of a whole life.
//
// What is owed now is read from the lines since the cluster was last in step, or since the last staged fault. Earlier lines would mix
// several incidents: a voter that was down an hour ago has nothing to do with the entry that is stuck now.
func (in *input) listSpans() []*span {
	if in.isAllStaged() {
		return nil
	}

	if in.test == model.NoTest && in.options.Journal == nil {
		return in.readHistory()
	}

	whole, begin := in.readAccounts(), in.findLastStaging()
	if begin == nil {
		return whole
	}

	// The whole life has more evidence for a span. But if that opens during a staged fault, it counts the messages which that has lost.
	present := generic.Filter(in.window(begin, nil).readAccounts(), (*span).IsOngoing)
	isClean := func(s *span) bool {
		return in.options.Journal == nil || begin.Precedes(s.At) && s.Overdue == nil || s.isOwnFault
	}
	return slices.Concat(generic.Filter(whole, isClean), present, slices.DeleteFunc(whole, isClean))
}

// readAccounts returns the spans of the three accounts. Of those that make one incident, the first says most.
func (in *input) readAccounts() []*span {
	spans := append(in.readOutages(), in.enter(model.MembersAccount, in.accountForMembers())...)
	if in == in.life {
		spans = append(spans, in.readWholeLife()...)
	}
	if in.period != nil { // the next period shows what became of the work that is left
		return spans
	}
	return append(spans, in.enter(model.WritesAccount, in.findUncovered(spans))...)
}

// readOutages returns the spans of writes and of leadership, the first break before its echoes. Elections that begin while an entry is
// stuck are its consequence, and clients fail for either.
func (in *input) readOutages() []*span {
	entries := in.enter(model.WritesAccount, in.accountForEntries())
	leadership := in.enter(model.LeadershipAccount, in.accountForLeadership())

	var breaks, echoes []*span
	for _, s := range entries {
		s.isInterrupted = slices.ContainsFunc(leadership, s.isInterruptedBy)
		if s.isInterrupted {
			echoes = append(echoes, s)
		} else {
			breaks = append(breaks, s)
		}
	}
	return slices.Concat(breaks, leadership, echoes, in.enter(model.WritesAccount, in.accountForClients()))
}

// isInterruptedBy reports whether a stall only shows how far its entry got before the next of many elections: the leaders commit between
// those, and a voter was in a later term before the append arrived.
func (s *span) isInterruptedBy(elections *span) bool {
	if len(s.entries) == 0 || elections.State != check.Delayed || !slices.Contains(elections.LeaderTerms, s.term()) {
		return false
	}

	isInLaterTerm := func(p *timeline.Place) bool { return termAt(p.Receipt) > s.term() }
	return len(elections.LeaderTerms) > 1 && slices.ContainsFunc(s.entries[0].blocked, isInLaterTerm)
}

// readWholeLife returns the spans that no part of a life can show. The reply to a client may come much later, and an impossible state
// may be the cause of anything after it.
func (in *input) readWholeLife() []*span {
	spans := slices.Concat(in.listUnapplied(), in.listBlockedByViolations(), in.listResults(), in.findLostCommits(), in.findUnnamedGroups())
	for _, v := range in.suspected {
		spans = append(spans, in.suspectViolation(v))
	}
	return in.enter(model.WritesAccount, spans)
}

// enter completes the new spans of an account, and returns those that open in its period. Neighbouring periods share their healthy traffic.
func (in *input) enter(account model.Account, spans []*span) []*span {
	spans = generic.Filter(spans, in.isOfPeriod)

	for _, s := range spans {
		s.account = account
		if what := generic.Deref(s.Overdue).What; what == model.OwedLeader || what == model.OwedSteadyLeader {
			s.account = model.LeadershipAccount
		}

		if h := s.Point(); h != nil && s.in.areAllInferred(s.Finding(h).Proof) {
			s.Lower(askExact, "the details that these lines omit")
		}
		if !s.affectsWrites() && s.Overdue == nil {
			s.Served = lineOf(in.life.findCommitSince(in.inLife(s.At)))
		}
		if p := in.period; p != nil && s.IsOngoing() {
			s.To, s.closedBy = momentAt(p.Recovered), p
		}
	}
	return spans
}

// adopt converts the spans of package owed, which refer to the whole life.
func (in *input) adopt(list []owed.Span) (spans []*span) {
	for _, s := range list {
		spans = append(spans, &span{Result: s.Result, basis: basis{in: in.life}, At: s.At, Nodes: s.Nodes,
			isOwnFault: len(s.Causes) > 0, outcome: s.Outcome, isAftermath: s.IsAftermath})
	}
	return spans
}
