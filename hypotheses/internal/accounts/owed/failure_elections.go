package owed

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// A test may fail on a single change of leader, and is over long before the account of leadership would call that an incident.

// findDeposedLeader finds a connected leader that is replaced although no link changes. A loaded machine does that to any program, so it
// counts only if a campaign breaks a rule, or if it happens again and again.
func (f *failedTest) findDeposedLeader() *overdue {
	if ask, r := rules.FindUnprovoked(f.log, f.begin); ask != nil && f.mayBeHarmedBy(ask, r) {
		return &overdue{owed: model.OwedSteadyLeader, lines: []mark{{ask.Proof, "it deposes the leader"}},
			says: newClause("node {} deposed leader {} without need", say.ID(f, ask.Node), say.ID(f, r.Leader))}
	}

	// The first leader of the period replaces none.
	tenures := generic.Filter(f.log.Tenures, func(r recent.Tenure) bool { return r.Start() > f.begin })
	if len(tenures) <= repeated || f.kind == testfail.Hang {
		return nil
	}

	first, last := tenures[0].Lines[0], tenures[len(tenures)-1].Lines[0]
	hasSettled := f.end-last.At > f.grace
	if hasSettled || f.commitsWriteAfter(tenures[len(tenures)-1-repeated].Lines[0]) {
		return nil
	}
	return &overdue{owed: model.OwedSteadyLeader, lines: []mark{{first.Proof, "the first of those leaders"}, {last.Proof, "the last"}},
		says: newClause("{} are connected, and had {} leaders in {}", f.sayConnected(), say.Count(len(tenures)), f.timeToEnd(first))}
}

// mayBeHarmedBy reports whether the test can have failed on the campaign that ends a tenure: it has interrupted a write, or the test is
// about leadership, as it says or as it writes nothing. A later write that commits shows that the test went on.
func (f *failedTest) mayBeHarmedBy(ask *recent.Line, r *recent.Tenure) bool {
	commit := f.log.CommitAt(ask.At)
	isPending := r.Lines.Of(model.Proposed).Any(func(l *recent.Line) bool { return l.Index > commit })
	isAboutLeaders := f.kind == testfail.UnstableTerms || !f.hasWrites()
	return (isPending || isAboutLeaders) && !f.commitsWriteAfter(r.Lines.Last())
}

// hasWrites reports whether any line shows a write. A program that logs no proposals still shows their entries.
func (f *failedTest) hasWrites() bool {
	return len(f.log.All.Of(model.Proposing, model.Proposed)) > 0 || f.log.All.Any((*recent.Line).HasEntries)
}

func (f *failedTest) commitsWriteAfter(l *recent.Line) bool {
	commit := f.log.CommitAt(f.end)
	return slices.ContainsFunc(f.log.All.Since(l.At).Of(model.Proposed), func(write *recent.Line) bool {
		return write.Index != recent.Unknown && write.Index <= commit
	})
}
