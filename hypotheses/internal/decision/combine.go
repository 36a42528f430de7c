package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/logs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/traced"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/contract"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/model"
)

// Evidence is what the judges found in the messages, states and calls of one group.
type Evidence struct {
	Options check.Options
	Logs    *logs.Findings
	Paper   *traced.Result   // nil unless the group is the trace of a hand-written Raft
	Calls   *contract.Result // nil unless it is a trace of calls

	Facts    *check.Calls    // what Calls describes; nil if the library's contract is not known
	Followed follow.Findings // of the probes in a trace of calls
}

// Combine returns the group that the evidence describes, with its verdict. It does not change the evidence.
func Combine(ev *Evidence) model.Group {
	switch {
	case ev.Calls != nil:
		return combineCalls(ev)
	case ev.Paper != nil && ev.Options.Test.IsFinished():
		return combinePaperTest(ev)
	case ev.Paper != nil:
		return combinePaper(ev)
	}

	g := ev.newGroup(ev.Logs)

	if j := ev.Logs.Owed; j != nil {
		if ev.Options.Test == model.TestFailed {
			return ev.combineFailure(g)
		}
		noteAccounts(&g, j)
		ev.explain(&g)
	}
	ev.sumUp(&g)
	return g
}

// newGroup returns a group with the given findings and its member table, and without a verdict.
func (ev *Evidence) newGroup(found *logs.Findings) model.Group {
	g := check.NewGroup(found.Timeline.Group)
	g.Episodes = generic.OrEmpty(slices.Clone(found.Episodes))
	g.Violations = generic.OrEmpty(slices.Clone(found.Violations))
	g.Notes = generic.OrEmpty(slices.Concat(found.Notes, found.Remarks))
	g.Audit, g.Accounts = found.Audit, found.Accounts
	g.Explanation = explainByEarlySuccess(found.EarlySuccess, ev.Options.Journal)
	g.Ledgers = found.Ledgers
	g.IsCommitStatic = found.IsCommitStatic
	g.IsInstrumented = found.IsInstrumented
	g.Library = found.Library
	g.MessageNames = found.MessageNames
	for _, n := range found.Voters.All() {
		g.Voters = append(g.Voters, found.Timeline.NodeName(n))
	}

	if ev.Calls != nil && ev.Calls.Library != string(model.HashicorpRaft) { // that library calls the transport itself
		for i := range g.Episodes {
			where.HideSending(&g.Episodes[i])
		}
	}

	g.Nodes, g.Members = slices.Clone(found.Nodes), slices.Clone(found.Members)
	return g
}

// sumUp sets the verdict, the hypotheses and the summary of g from the findings that it has kept.
// A trace also gets the rows of its last write.
func (ev *Evidence) sumUp(g *model.Group) {
	sumUp(g, ev.Logs.Activity, ev.Logs.Gaps)
	if g.Replay != nil {
		end := where.End{Group: g, Timeline: ev.Logs.Timeline, Patience: ev.Logs.Patience, HidesCommits: ev.Logs.HidesCommits}
		g.LastWrite = end.Path().Decide().Rows
	}
}

// leaveUnchecked keeps a group without episodes from ruling the hypotheses out.
func leaveUnchecked(g *model.Group, why string) {
	if len(g.Violations) == 0 {
		g.Summary = why
	}
	for i, h := range catalogue.Points {
		g.Hypotheses[i] = check.NewFinding(h, model.Unknown, "not checked, because "+why)
	}
}
