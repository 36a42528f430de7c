package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/traced"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// A failed test's logs are judged in the order of its trace:
//
//  1. its panic, or the hang that the runner's timeout shows (testrun.go, stacks.go);
//  2. a broken invariant that fits the failure;
//  3. what the connected nodes owed in the last period in which the links did not change (package owed);
//  4. otherwise nothing: the answer is open, and quotes the test.

// combineFailure completes a new group from the exactly read logs of a program whose test has failed.
func (ev *Evidence) combineFailure(g model.Group) model.Group {
	// A write that is still stuck rules out a healthy verdict, as in a trace.
	if len(ev.Logs.StagedStalls) > 0 {
		g.Verdict = model.Undecided
	}

	noteAccounts(&g, ev.Logs.Owed)

	// The copy shares the episodes, so a stall is explained without the breaches that cannot have caused it.
	fitting := g
	if areBreachesAside(&g, ev.Options.Failure) {
		fitting.Violations = nil
	}
	ev.explain(&fitting)

	ev.sumUp(&g)
	return g
}

// areBreachesAside reports whether all violations of a group are breaches that are not unsafe, and cannot have caused a failure.
func areBreachesAside(g *model.Group, f *model.TestFailure) bool {
	return !slices.ContainsFunc(g.Violations, func(v model.Violation) bool {
		isAside := func(d model.Deviation) bool { return generic.Deref(d.Cause) == v.Name && !traced.CanCause(&d, f) }
		return v.Unsafe || !slices.ContainsFunc(g.Breaches(), isAside)
	})
}
