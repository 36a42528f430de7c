package audit

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
)

// A sample of a node's state is taken at one moment, so it proves more than the statements do.

// termLowered is broken where the term of a running node falls:
//
//	state term=5
//	state term=4
var termLowered = &invariant{
	Rule: &rule.Rule{
		Name: "term-lowered", Part: rules.StepDownPart, Cause: causes.TermRegressed, IsMust: true, IsUnsafe: true,
		Title: "never lower the term",
		Step:  "Assign currentTerm only if the message's term is greater",
		Paper: "figure 2, persistent state",
	},
	Severity: Unsafe, Violation: causes.TermRegressed, SuitsAnyLog: true,
	Says: "the term of {node} decreased from {from} to {to}",
}

// commitRegressed is [commitLowered] in samples:
//
//	state commit=9
//	state commit=7
var commitRegressed = &invariant{
	Rule: commitLowered.Rule, Severity: Unsafe, Violation: causes.CommitRegressed, SuitsAnyLog: true,
	Says: "the commit index of {node} decreased from {from} to {to}",
}

// appliedAhead is [applyUncommitted] in a sample:
//
//	log commit=7 applied=9
var appliedAhead = &invariant{
	Rule: applyUncommitted.Rule, Severity: Fault, Violation: causes.AppliedAhead, SuitsAnyLog: true, OnLibrary: checkApply,
	Says: "{node} reports applied index {applied}, above its commit index {commit}",
}

// checkSavedTerm reads a save in a trace that shows the term in no other way.
func (n *node) checkSavedTerm(l *line) {
	was := n.savedTerm
	n.savedTerm = sighting{l.term(), l.at}
	if n.hasEachStep && l.term() != unknown && l.term() < was.value {
		n.blame(termLowered, l.at, was.value, say.Values{"from": was.asTerm(), "to": n.savedTerm.asTerm()},
			mark(was.at, "term is {from}"), mark(l.at, "term is {to}"))
	}
}

func (n *node) checkFalls() {
	l := n.lane
	for _, f := range l.Falls {
		if f.Restart || l.RestartBetween(f.Before, f.At) {
			continue
		}

		was, isKnown := l.CommitAt(f.Before + 1)
		now, _ := l.CommitAt(f.At + 1)
		mixesGroups := isKnown && now > was

		broken, what, number := commitRegressed, say.Words("commit"), say.Index
		if f.What == "term" && !mixesGroups {
			broken, what, number = termLowered, say.Words("term"), say.Term
		} else if f.What != "commit" {
			continue
		}

		role, _ := l.RoleAt(f.At + 1)
		before, at := l.Proof(f.Before), l.Proof(f.At)
		n.blame(broken, at, int64(role.Term), say.Values{"what": what, "from": number(before, int64(f.From)), "to": number(at, int64(f.To))},
			mark(before, "{what} is {from}"), mark(at, "{what} is {to}"))
	}
}

func (n *node) checkLogRows() {
	for _, p := range n.lane.BrokenRows() {
		if e := p.Event(); e.Applied > e.Commit {
			values := say.Values{"applied": say.Index(p, int64(e.Applied)), "commit": say.Index(p, int64(e.Commit))}
			n.blame(appliedAhead, p, unknown, values, mark(p, "applied {applied}, commit {commit}"))
		}
	}
}

// checkPanic reads a panic which says that the log ends below the commit index.
func (n *node) checkPanic() {
	p, ok := n.lane.Panic()
	if !ok {
		return
	}

	// Only a library's heartbeat implies that an empty node has ever acknowledged entries. Without messages, the line only compares two
	// indexes, and the judge of servers' logs looks for a second one.
	e := p.Event()
	mayBeNew := e.Last == 0 && n.shows.IsOwnRaft() && n.lane.Shows(model.Sent) == 0
	if e.Has(model.HasCommit|model.HasLast) && e.Commit > e.Last && !mayBeNew && n.showsMessages {
		n.report(Breach{invariant: LogLost, Basis: model.ObservedBasis, Nodes: []model.NodeID{n.id}, At: p,
			Lines:   []MarkedLine{mark(p, "{error}")},
			wording: "{node}'s log ends at {last}, but the cluster committed up to {commit}: {missing} entries are missing",
			values: say.Values{"last": say.Field(p, model.HasLast), "commit": say.Field(p, model.HasCommit),
				"missing": say.Count(int(e.Commit - e.Last)), "error": say.Field(p, model.HasText)}})
	}
}
