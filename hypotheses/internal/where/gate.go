package where

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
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
	if ten := e.Stall.Tenure; ten.Lane == nil {
		noLog := fmt.Sprintf("node %s's log was not provided", ten.Leader)
		if !e.Voters.Printed() {
			return undecided(timeline.Received, timeline.Committed, noLog+", and the voters are not logged")
		}
		if !e.Stall.Open {
			return undecided(timeline.Received, timeline.Committed, noLog)
		}
	}

	// Voters that do not run decide the question, wherever the messages to them stop.
	if down := e.DownVoters(); e.LacksQuorumWithout(down) {
		return Ruling{Point: catalogue.NoQuorum, Gate: timeline.Matched, Because: down,
			Why: fmt.Sprintf("%s %s down, so no quorum can form", phrase.NodeIDs(NodesOf(down)), phrase.Plural(len(down), "is", "are"))}
	}
	if ghosts := e.GhostVoters(); e.LacksQuorumWithout(ghosts) {
		return Ruling{Point: catalogue.NoQuorum, Gate: timeline.Matched, Because: ghosts,
			Why: fmt.Sprintf("the configuration includes %s, which never %s",
				phrase.NodeIDs(NodesOf(ghosts)), phrase.Plural(len(ghosts), "appears", "appear"))}
	}

	// A lost vote is the failure point only if a quorum is known to have passed every gate before it.
	firstPending := timeline.NumGates
	for g := timeline.Sent; g <= timeline.Matched; g++ {
		switch v := e.Vote(g); {
		case v == quorum.VotePending:
			firstPending = min(firstPending, g)
		case v == quorum.VoteLost && firstPending < g:
			return undecided(firstPending, g, e.pendingWhy(firstPending))
		case v == quorum.VoteLost:
			return e.ruleOnLostVote(g)
		}
	}

	if firstPending < timeline.NumGates {
		return undecided(firstPending, timeline.Committed, e.pendingWhy(firstPending))
	}
	return e.ruleOnCommit()
}

// undecided returns the ruling that the entry stops somewhere between two gates.
func undecided(from, to timeline.Gate, why string) Ruling {
	return Ruling{From: from, To: to, Why: why}
}

const mayBeLearners = "the voters are not logged, and some Progress rows may belong to learners"

// ruleOnLostVote takes the first gate that no quorum passes.
func (e *Entry) ruleOnLostVote(g timeline.Gate) Ruling {
	switch g {
	case timeline.Received:
		if refusing := e.refusingVoters(); len(refusing) > 0 && !e.LacksQuorumWithout(e.stoppedExcept(g, refusing)) {
			n := len(refusing)
			return undecided(g, timeline.Matched, fmt.Sprintf("%s %s connections; to find out whether %s down or unreachable, check %s own log",
				phrase.NodeIDs(NodesOf(refusing)), phrase.Plural(n, "refuses", "refuse"),
				phrase.Plural(n, "it is", "they are"), phrase.Plural(n, "its", "their")))
		}

	case timeline.Matched:
		if !e.Voters.Printed() && e.someFollowerMatches() {
			return undecided(g, timeline.Committed, mayBeLearners)
		}
		if !e.hadTimeToStep() && !e.waitsForStorage() {
			return undecided(g, timeline.Committed,
				"responses that cover the entry arrived, but the log does not show whether the leader had time to process them")
		}
	}
	return Ruling{Point: catalogue.PointAt(g), Gate: g, Because: e.StoppedAt(g)}
}

// ruleOnCommit decides H5, for an entry that a majority matches.
func (e *Entry) ruleOnCommit() Ruling {
	switch {
	case e.mayCountLearners():
		return undecided(timeline.Matched, timeline.Committed, mayBeLearners)

	case e.hasUnprintedConfig():
		return undecided(timeline.Matched, timeline.Committed, "a configuration change is committed, but no log shows the new configuration")

	case e.OwnAt == 0 || e.OwnAt > e.Stall.Last:
		return undecided(timeline.Committed, timeline.Committed,
			fmt.Sprintf("the logs do not show whether entry %d is from the leader's own term %d, "+
				"and entries from an earlier term are expected to wait", e.Stall.Index, e.Stall.Tenure.Term))

	case !e.Stall.Open && e.isCommitLate():
		// It did commit, but the delay was here.

	case !e.hadTimeToCommit():
		return undecided(timeline.Committed, timeline.Committed,
			"the leader's log does not show its commit index long enough after a majority acknowledged the entry")

	case !e.Stall.Open:
		return undecided(timeline.Received, timeline.Committed, "the entry eventually committed, and the logs do not show where it was delayed")
	}
	return Ruling{Point: catalogue.NoCommitAdvance, Gate: timeline.Committed}
}

// mayCountLearners reports whether the majority that matches may not be one of the true voters.
func (e *Entry) mayCountLearners() bool {
	if e.Voters.From == "config" {
		return false
	}

	mayLackVoters := e.Voters.From == "seen" && !e.Stall.Tenure.Lane.BeginsWithBoot()
	return mayLackVoters || !e.everyoneMatches() && !e.areInitialVoters()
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
