package audit

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A sample of a node's state is taken at one moment, so it proves more than the statements do.

// termLowered is broken where the term of a running node falls:
//
//	state term=5
//	state term=4
var termLowered = &Invariant{Rule: &rules.TermLowered.Rule, Severity: Unsafe, Violation: causes.TermRegressed, SuitsAnyLog: true}

// commitRegressed is [CommitLowered] in samples:
//
//	state commit=9
//	state commit=7
var commitRegressed = &Invariant{Rule: &rules.CommitLowered.Rule, Severity: Unsafe, Violation: causes.CommitRegressed, SuitsAnyLog: true}

// appliedAhead is [applyUncommitted] in a sample:
//
//	log commit=7 applied=9
var appliedAhead = &Invariant{
	Rule: &rules.ApplyUncommitted.Rule, Severity: Fault, Violation: causes.AppliedAhead, SuitsAnyLog: true, OnLibrary: checkApply,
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

		broken, what := commitRegressed, "commit index"
		if f.What == "term" && !mixesGroups {
			broken, what = termLowered, "term"
		} else if f.What != "commit" {
			continue
		}

		role, _ := l.RoleAt(f.At + 1)
		n.blame(broken, l.Proof(f.At), int64(role.Term), fmt.Sprintf("the %s of node %s decreased from %d to %d", what, n.id, f.From, f.To),
			mark(l.Proof(f.Before), "%s is %d", f.What, f.From), mark(l.Proof(f.At), "%s is %d", f.What, f.To))
	}
}

func (n *node) checkLogRows() {
	for _, p := range n.lane.BrokenRows() {
		if e := p.Event(); e.Applied > e.Commit {
			n.blame(appliedAhead, p, unknown, fmt.Sprintf("node %s reports applied index %d, above its commit index %d", n.id, e.Applied, e.Commit),
				mark(p, "applied %d, commit %d", e.Applied, e.Commit))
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
		n.blame(LogLost, p, unknown,
			fmt.Sprintf("node %s's log ends at %d, but the cluster committed up to %d: %d entries are missing",
				n.id, e.Last, e.Commit, e.Commit-e.Last),
			Mark{p, e.Text})
	}
}
