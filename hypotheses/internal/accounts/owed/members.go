package owed

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The account of members asks where each node stands at the end of the logs. It knows no hypothesis or rule.

// Members returns the standing of each node, and what those at fault owe. table has a row for each node of the timeline.
func (j *Judge) Members(table model.Members) (accounts []model.MemberAccount, spans []Span) {
	var owed []*overdue
	for i, n := range j.t.Nodes {
		standing, d := j.findStanding(n, table[i].Status)
		accounts = append(accounts, model.MemberAccount{Name: j.NodeName(n), Standing: standing})
		if standing == model.StandingCrashed {
			accounts[i].Crash = d.lines[0].Event().Text
		}
		if d == nil {
			continue
		}

		// Nodes with the same fault share one finding.
		k := slices.IndexFunc(owed, d.saysSameAs)
		if k < 0 {
			k, owed = len(owed), append(owed, d)
		}
		owed[k].nodes = append(owed[k].nodes, n)
	}

	for _, d := range owed {
		isRunning := func(n model.NodeID) bool { return !slices.Contains(d.nodes, n) }
		if d.cause == causes.NodeDown && !j.isQuorum(isRunning) {
			d.outcome, d.point, d.cause = model.WriteFailed, catalogue.NoQuorum, causes.DeadVoters
		}
		spans = append(spans, j.describe(d))
	}
	return accounts, spans
}

func (j *Judge) isListed(n model.NodeID) bool {
	return j.config.From != "config" || j.config.Has(n) || slices.Contains(j.config.Learners, n)
}

func (j *Judge) isRemoved(n model.NodeID) bool { return !j.isListed(n) && j.wasMember(n) }

// findStanding returns where a node stands and, if that is a fault, what it owes.
func (j *Judge) findStanding(n model.NodeID, status model.MemberStatus) (model.MemberStanding, *overdue) {
	l, ten := j.t.Lane(n), j.lastingTenure()
	isListed := j.isListed(n)
	if j.isRemoved(n) {
		return model.StandingRemoved, nil
	}

	if crash := findCrash(l); crash.OK() {
		return model.StandingCrashed, &overdue{owed: model.OwedMember, cause: causes.NodeDown, says: newClause("{node} crashed"),
			lines: []mark{{crash, ""}}, step: "fix the error in the quoted line before starting the node again"}
	}

	switch {
	case status == model.MemberStopped && !j.t.IsInFinalShutdown(l):
		return model.StandingStopped, nil
	case ten != nil && !isListed && j.waitsToJoin(l, ten):
		return model.StandingOutside, &overdue{owed: model.OwedMember, cause: causes.NotAVoter,
			says:  newClause("{node} {runs|run} outside the configuration of leader {}", say.ID(j, ten.Leader)),
			lines: []mark{{l.Proof(startOf(l)), "no leader's message follows this start"}, {j.config.At, "the leader's voters"}},
			step:  "check that each node is added to the cluster, that the error of that call is handled, and that the change is applied"}
	case ten != nil && isListed:
		if d := j.findSilence(n, ten, status); d != nil {
			return model.StandingSilent, d
		}
	}

	if l == nil || status.IsAbsent() && status != model.MemberStopped {
		return model.StandingNotShown, nil
	}
	return j.findProgress(l, ten)
}

// startOf returns the position at which the last run of a node begins.
func startOf(l *timeline.Lane) int { return l.Incarnations[len(l.Incarnations)-1].Begin }

// findCrash returns the panic after which a node takes no part in Raft. l may be nil.
func findCrash(l *timeline.Lane) timeline.Proof {
	if l != nil {
		if exit, ok := l.Exit(); ok && exit.Event().Kind == model.Panicked {
			return exit
		}
	}
	return timeline.Proof{}
}

// wasMember reports whether any configuration in another node's log lists a node.
func (j *Judge) wasMember(n model.NodeID) bool {
	return slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool {
		return l.Node != n && slices.ContainsFunc(l.Configs(), func(p timeline.Proof) bool {
			config := p.Event().Config
			return slices.Contains(config.Voters, n) || slices.Contains(config.Learners, n)
		})
	})
}

// waitsToJoin reports whether a node has started empty, and no leader has contacted it for longer than a script takes to add it.
// l may be nil.
func (j *Judge) waitsToJoin(l *timeline.Lane, ten *timeline.Tenure) bool {
	const joinGraces = 3

	if l == nil || !l.BeginsWithBoot() {
		return false
	}
	if hasTakenPart := l.Committed() || l.ShowsIn() || findLastReceipt(ten.Lane, l.Node).OK(); hasTakenPart {
		return false
	}

	due := j.placeBeforeEnd(ten.Lane, joinGraces*j.grace)
	return due > ten.Begin && j.isBefore(l.Proof(startOf(l)), ten.Lane.Proof(due))
}

// findSilence finds a member from which a leader with a quorum has heard nothing for a grace. A test may have cut it off on purpose.
func (j *Judge) findSilence(n model.NodeID, ten *timeline.Tenure, status model.MemberStatus) *overdue {
	l, due := ten.Lane, j.dueIn(ten)
	heard := findLastReceipt(l, n)
	isOverdue := n != ten.Leader && due > ten.Begin && heard.I < due
	if !isOverdue || j.options.Test != model.NoTest || !j.hearsQuorum(ten) {
		return nil
	}

	// A quiesced group exchanges nothing, and a removed member is sent nothing. So the member must be missed, or lack committed entries.
	commit, _ := l.CommitAt(due)
	before, _ := l.CommitAt(max(heard.I, ten.Begin))
	own := j.t.Lane(n)
	lacksEntries := j.config.From == "config" && own != nil && commit >= max(before, j.findReached(own, ten))+repeated
	if !status.IsAbsent() && !lacksEntries || status == model.MemberStopped {
		return nil
	}

	leader := say.ID(j, ten.Leader)
	d := &overdue{owed: model.OwedMember, says: newClause("leader {} no longer hears from {node}", leader),
		lines: []mark{{heard, "the last message from it"}},
		step:  "check that the node runs and is not paused or blocked, then that the leader still sends to it and reconnects"}
	if !heard.OK() {
		d.says = newClause("leader {} hears nothing from {node}", leader)
		d.lines = []mark{{l.Proof(ten.Begin), "it leads from here on"}}
	}
	if own != nil {
		d.lines = append(d.lines, mark{own.End(), "its last line"})
	}

	// Its silence is measured against the messages of the others, so as many of its own are missing.
	from := l.Proof(max(heard.I, ten.Begin))
	missing := l.Count(model.Received, from.I, ten.End) / max(len(j.voters)-1, 1)
	return d.restOn(j.proveAfter(from, l, missing, model.Received), newClause("a message from {node} to leader {}", leader))
}

// FindUnloggedLeader returns the first line that shows a node to be or to hear the newest leader, if that leader's log is missing. What an
// earlier leader logged of the node is then out of date.
func (j *Judge) FindUnloggedLeader(n model.NodeID) timeline.Proof {
	l, claims := j.t.Lane(n), j.t.Leaders()
	if len(claims) == 0 || j.lastTenure() != nil {
		return timeline.Proof{}
	}

	newest := claims[len(claims)-1]
	switch {
	case newest.Leader == n:
		return newest.By
	case l == nil:
		return timeline.Proof{}
	}
	return l.Proof(startOf(l)).Next(model.Received, func(e model.Event) bool {
		return e.From == newest.Leader && e.Term == newest.Term && slices.Contains(recent.FromLeader, e.Type)
	})
}
