package hypotheses

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/messages"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/contract"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/timeline"
)

// judgeCalls judges a group from a trace of calls. The five hypotheses find where writes stop, and the contract finds why.
func judgeCalls(lives []*timeline.Timeline, o check.Options, calls *contract.Result) raftdiag.Group {
	o.LibraryOf = func(string) raftdiag.System { return raftdiag.System(calls.Library) }
	o.Complete = o.Complete && calls.Gap == nil
	checks := messages.BesideReplay
	if r := calls.Report(o, false); r != nil && r.IsExplained() {
		checks = messages.BesideBrokenContract
	}
	g := messages.Judge(lives, o, checks, func(g *raftdiag.Group) {
		isStalled := o.Test != raftdiag.TestPassed && calls.Gap == nil &&
			slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.IsOngoing() })
		isStalled = isStalled || o.Test == raftdiag.NoTest && calls.HasSilentStall()
		if g.Replay = calls.Report(o, o.Test == raftdiag.TestFailed || isStalled); g.Replay == nil {
			return
		}
		if calls.Library == string(raftdiag.EtcdRaft) {
			for i := range g.Episodes {
				leaveTransportOpen(&g.Episodes[i])
			}
		}
		// The calls of one node prove this one, so it does not rest on a guessed cluster.
		own := generic.Filter(g.Violations, func(v raftdiag.Violation) bool { return v.Name == "log-regressed" })
		g.IsInstrumented, g.Violations = true, append(listViolations(g.Replay), own...)
		g.Episodes = generic.OrEmpty(generic.Filter(g.Episodes, func(e raftdiag.Episode) bool {
			switch {
			case g.Replay.IsExplained():
				return e.IsOngoing() && e.Impact != raftdiag.NoImpact
			case o.Test == raftdiag.TestPassed, calls.Gap != nil: // the test injected it, or its end is missing
				return false
			}
			return e.IsOngoing() || o.Test != raftdiag.TestFailed
		}))
	})
	switch {
	case g.Replay == nil || len(g.Episodes) > 0:
	case g.Replay.IsExplained():
		leaveUnchecked(&g, "the program broke the rule "+g.Replay.Deviations[0].Rule)
	case calls.Gap != nil:
		g.Verdict = raftdiag.Undecided
		leaveUnchecked(&g, "the trace is cut")
	case calls.IsLeaderless && g.Verdict == raftdiag.Healthy: // the entries of a bootstrap count as committed
		g.Verdict = raftdiag.Undecided
		leaveUnchecked(&g, "the trace ends before any node has a leader")
	case o.Test == raftdiag.NoTest && calls.HasSilentStall() && g.Verdict == raftdiag.Healthy:
		g.Verdict = raftdiag.Undecided
		leaveUnchecked(&g, "the program may have broken the rule "+g.Replay.Deviations[0].Rule)
	}
	return g
}

// listViolations returns the violations that the calls prove. Those that the messages suggest may rest on a guessed cluster.
func listViolations(r *raftdiag.Replay) []raftdiag.Violation {
	for _, d := range r.Deviations {
		if d.Unsafe {
			return []raftdiag.Violation{{Name: *d.Cause, Nodes: d.Nodes, Evidence: d.Proof, Unsafe: true, Remedy: d.NextStep,
				Summary: answer.Uncapitalize(strings.TrimSuffix(d.Summary, "."), d.Nodes)}}
		}
	}
	return []raftdiag.Violation{}
}
