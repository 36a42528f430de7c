package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/replay"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// A failed test's logs are judged in the order of its trace:
//
//  1. its panic, or the hang that the runner's timeout shows (testrun.go, stacks.go);
//  2. a broken invariant that fits the failure;
//  3. what the connected nodes owed in the last period in which the links did not change (package owed);
//  4. otherwise nothing: the answer is open, and quotes the test.

// combineFailure completes a new group from the exactly read logs of a program whose test has failed.
func (ev *Evidence) combineFailure(g raftdiag.Group) raftdiag.Group {
	var j owedJudge = ev.Logs.Owed
	concerns := (*raftdiag.Episode).IsOngoing
	if f := ev.Logs.Owed.Failure(); f != nil {
		j, concerns = f, f.Concerns
	}
	omitEpisodes(&g, concerns)

	addAccounts(&g, j)

	// The copy shares the episodes, so a stall is explained without the breaches that cannot have caused it.
	fitting := g
	if areBreachesAside(&g, ev.Options.Failure) {
		fitting.Violations = nil
	}
	addExplanation(&fitting, j)

	ev.sumUp(&g)
	return g
}

// omitEpisodes removes the episodes that do not concern the failure. A write that is still stuck rules out a healthy verdict, as in
// a trace.
func omitEpisodes(g *raftdiag.Group, concerns func(*raftdiag.Episode) bool) {
	before := len(g.Episodes)
	g.Episodes = slices.DeleteFunc(g.Episodes, func(e raftdiag.Episode) bool {
		isOmitted := !concerns(&e)
		if isOmitted && e.IsOngoing() && e.Impact != raftdiag.NoImpact {
			g.Verdict = raftdiag.Undecided
		}
		return isOmitted
	})

	if n := before - len(g.Episodes); n > 0 {
		g.Notes = append(g.Notes, answer.NoteInjected(n))
	}
}

// areBreachesAside reports whether all violations of a group are breaches that are not unsafe, and cannot have caused a failure.
func areBreachesAside(g *raftdiag.Group, f *raftdiag.TestFailure) bool {
	return !slices.ContainsFunc(g.Violations, func(v raftdiag.Violation) bool {
		isAside := func(d raftdiag.Deviation) bool { return generic.Deref(d.Cause) == v.Name && !replay.CanCause(&d, f) }
		return v.Unsafe || !slices.ContainsFunc(g.Breaches(), isAside)
	})
}
