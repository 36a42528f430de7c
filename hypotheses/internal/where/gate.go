package where

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Ruling is the gate at which an entry lost its quorum, or the range of gates at which it may have.
type Ruling struct {
	Point    *catalogue.Hypothesis // nil if unknown
	Gate     timeline.Gate
	From, To timeline.Gate // they bound an unknown point
	Why      string
	Because  []*timeline.Place // the voters that stop at Gate
}

// FindGate finds the first gate at which the vote is lost.
func (e *Entry) FindGate() Ruling {
	if e.Stall.Tenure.Lane == nil && !e.Voters.Printed() {
		return Ruling{From: timeline.Received, To: timeline.Committed,
			Why: fmt.Sprintf("node %s's log was not provided, and the voters are not logged", e.Stall.Tenure.Leader)}
	}
	if e.Stall.Tenure.Lane == nil && !e.Stall.Open {
		return Ruling{From: timeline.Received, To: timeline.Committed, Why: fmt.Sprintf("node %s's log was not provided", e.Stall.Tenure.Leader)}
	}
	if gone := e.DownVoters(); e.LacksQuorumWithout(gone) {
		return Ruling{Point: catalogue.NoQuorum, Gate: timeline.Matched, Because: gone,
			Why: fmt.Sprintf("%s %s down, so no quorum can form", phrase.NodeIDs(NodesOf(gone)), phrase.Plural(len(gone), "is", "are"))}
	}

	if ghosts := e.GhostVoters(); e.LacksQuorumWithout(ghosts) {
		return Ruling{Point: catalogue.NoQuorum, Gate: timeline.Matched, Because: ghosts,
			Why: fmt.Sprintf("the configuration includes %s, which never %s",
				phrase.NodeIDs(NodesOf(ghosts)), phrase.Plural(len(ghosts), "appears", "appear"))}
	}

	pending := timeline.NumGates
	for g := timeline.Sent; g <= timeline.Matched; g++ {
		v := e.Vote(g)
		switch {
		case v == quorum.VotePending && pending == timeline.NumGates:
			pending = g
		case v == quorum.VoteLost && pending < g:
			return Ruling{From: pending, To: g, Why: e.pendingWhy(pending)}
		case v == quorum.VoteLost:
			if g == timeline.Matched && !e.Voters.Printed() && e.someFollowerMatches() {
				return Ruling{From: g, To: timeline.Committed, Why: "the voters are not logged, and some Progress rows may belong to learners"}
			}

			if refused := e.refusingVoters(); len(refused) > 0 && g == timeline.Received && !e.LacksQuorumWithout(e.stoppedExcept(g, refused)) {
				return Ruling{From: g, To: timeline.Matched,
					Why: fmt.Sprintf("%s %s connections; to find out whether %s down or unreachable, check %s own log",
						phrase.NodeIDs(NodesOf(refused)), phrase.Plural(len(refused), "refuses", "refuse"),
						phrase.Plural(len(refused), "it is", "they are"), phrase.Plural(len(refused), "its", "their"))}
			}

			if g == timeline.Matched && !e.hadTimeToStep() && !e.waitsForStorage() {
				return Ruling{From: g, To: timeline.Committed,
					Why: "responses that cover the entry arrived, but the log does not show whether the leader had time to process them"}
			}
			return Ruling{Point: catalogue.PointAt(g), Gate: g, Because: e.StoppedAt(g)}
		}
	}

	if pending < timeline.NumGates {
		return Ruling{From: pending, To: timeline.Committed, Why: e.pendingWhy(pending)}
	}

	// A majority matches.
	switch {
	case e.Voters.From == "seen" && !e.Stall.Tenure.Lane.BeginsWithBoot(),
		e.Voters.From != "config" && !e.everyoneMatches() && !e.areInitialVoters():
		return Ruling{From: timeline.Matched, To: timeline.Committed,
			Why: "the voters are not logged, and some Progress rows may belong to learners"}
	case e.hasUnprintedConfig():
		return Ruling{From: timeline.Matched, To: timeline.Committed,
			Why: "a configuration change is committed, but no log shows the new configuration"}
	case e.OwnAt == 0 || e.OwnAt > e.Stall.Last:
		return Ruling{From: timeline.Committed, To: timeline.Committed,
			Why: fmt.Sprintf("the logs do not show whether entry %d is from the leader's own term %d, "+
				"and entries from an earlier term are expected to wait", e.Stall.Index, e.Stall.Tenure.Term)}
	case !e.Stall.Open && e.isCommitLate():
	case !e.hadTimeToCommit():
		return Ruling{From: timeline.Committed, To: timeline.Committed,
			Why: "the leader's log does not show its commit index long enough after a majority acknowledged the entry"}
	case !e.Stall.Open:
		return Ruling{From: timeline.Received, To: timeline.Committed,
			Why: "the entry eventually committed, and the logs do not show where it was delayed"}
	}
	return Ruling{Point: catalogue.NoCommitAdvance, Gate: timeline.Committed}
}

// hasUnprintedConfig reports whether the configuration changed and no log shows the new voters.
func (e *Entry) hasUnprintedConfig() bool {
	if e.Stall.Tenure.Lane == nil {
		return false
	}
	_, ok := e.Timeline.Unprinted(e.Voters, e.Stall.Tenure.Lane, e.Stall.To)
	return ok
}

func (e *Entry) someFollowerMatches() bool {
	return slices.ContainsFunc(e.Places, func(p timeline.Place) bool { return !p.Leader && p.Marks[timeline.Matched].Answer == timeline.Yes })
}

// areInitialVoters reports whether the voters come from a campaign in a log that begins at boot, and no other node appears.
// None of them can then be a learner.
func (e *Entry) areInitialVoters() bool {
	l := e.Stall.Tenure.Lane
	isFromBoot := l != nil && l.BeginsWithBoot()
	hasAskedAll := e.Voters.From == "campaign" && slices.Equal(e.Voters.All(), e.Timeline.Nodes)
	return isFromBoot && hasAskedAll && l.Shows(raftdiag.ProgressRow) == 0
}

func (e *Entry) everyoneMatches() bool {
	return !slices.ContainsFunc(e.Places, func(p timeline.Place) bool { return !p.Leader && p.Marks[timeline.Matched].Answer != timeline.Yes })
}

func (e *Entry) pendingWhy(g timeline.Gate) string {
	for _, p := range e.Places {
		if m := p.Marks[g]; e.Answer(&p, g) == timeline.CannotSay && m.Why != "" {
			return m.Why
		}
	}
	return "the logs do not show it"
}
