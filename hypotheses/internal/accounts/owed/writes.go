package owed

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The account of writes asks what became of the writes since the last success. It knows no hypothesis or rule.

// findUnserved returns what is owed for the writes since the last success, or nil if they are routine.
//
//	proposal done    node=1 index=5
//	proposing        node=1
//	proposal failed  node=1 error="no space left on device"     and so on, for longer than the grace
func (j *Judge) findUnserved() *overdue {
	since := j.findLastServed()
	writes, results := j.listAfter(since, j.demand), j.listResultsAfter(since)
	if len(writes) > 0 { // earlier results are those of earlier writes
		results = slices.DeleteFunc(results, func(r result) bool { return j.align(r.Proof) < j.align(writes[0]) })
	} else if j.logs(model.Proposing) {
		return nil
	}

	failed, refused := withOutcome(results, model.WriteFailed), withOutcome(results, model.WriteRefused)
	unserved := withOutcome(results, model.WriteFailed, model.WriteRefused)
	unexplained := slices.DeleteFunc(withOutcome(results, model.WriteRejected), func(p timeline.Proof) bool {
		return meaningOf(p.Event().Text) == requestFault
	})

	// Two timeouts fill the grace with their waits. A single one is routine, however long it took.
	waitsFail := len(failed) > 1 && len(writes) > 1 && isTimeout(failed[0]) && j.align(failed[len(failed)-1])-j.align(writes[0]) >= j.grace
	keepsFailing := waitsFail || j.isLasting(failed)
	waiting := j.findWaiting(writes, results)
	waitsAfterFailures := keepsFailing && waiting != nil && j.isBefore(failed[len(failed)-1], waiting.lines[0].Proof)

	switch {
	case j.isLasting(unexplained):
		return &overdue{outcome: model.WriteNotShown, owed: model.OwedResult, lines: []mark{{unexplained[0], "its entry has committed"}},
			step: "check whether the state machine should return this error",
			says: newClause("the last {} committed, and each returned an error", sayWrites(unexplained))}
	case keepsFailing && !waitsAfterFailures:
		return j.limitToCoverage(j.describeFailures(failed, writes), unserved)
	case waiting != nil:
		return j.limitToCoverage(waiting, writes)
	case j.isLasting(unserved) && len(refused) > 0:
		return j.limitToCoverage(j.describeRefusals(refused), unserved)
	case len(failed) >= repeated && len(writes) >= repeated:
		d := &overdue{outcome: model.WriteNotShown, owed: model.OwedCommit, lines: []mark{{failed[0], "no write succeeds after this"}},
			says: newClause("the last {} failed, too briefly to count as an outage", sayWrites(failed)),
			step: "read the quoted error, and add more of the logs"}
		return j.limitToCoverage(d, unserved)
	}
	return nil
}

func isTimeout(p timeline.Proof) bool { return p.Event().Kind == model.ProposalTimedOut }

// findLastServed returns the last line that shows a write to succeed. A commit stands for that where no success is logged, or where a
// missing log may have it.
func (j *Judge) findLastServed() timeline.Proof {
	if j.writes.Stage != model.ToResult {
		if first := j.findFailuresDespiteCommits(); first.OK() {
			return first.Lane.Proof(max(first.I-1, 0))
		}
		return j.committed
	}

	isOfLeader := j.coversLeader() && j.lastSuccess.Lane == j.lastTenure().Lane
	mayBeForwarded := !isOfLeader || j.lastSuccess.Lane.Prints(timeline.In, model.MsgProp) > 0
	if !j.coversLeader() || !j.seesAllVoters() && mayBeForwarded {
		return j.later(j.lastSuccess, j.committed)
	}
	return j.lastSuccess
}

// findFailuresDespiteCommits returns the first of the newest failures, if there is one for each entry that commits among and after them.
// During a stall none commits, and after it none fails.
func (j *Judge) findFailuresDespiteCommits() (first timeline.Proof) {
	ten := j.lastingTenure()
	if ten == nil || j.writes.Failed == 0 {
		return first
	}

	failures := withOutcome(j.listResultsAfter(ten.Lane.Proof(ten.Begin)), model.WriteFailed)

	// A write that fails before its commit says nothing about the entries that do commit. A timeout may end at any step.
	failures = slices.DeleteFunc(failures, func(p timeline.Proof) bool { return !isTimeout(p) && !p.FollowsOwnCommit() })

	commitAt := func(k int) int {
		commit, _ := ten.Lane.CommitAt(j.placeAfter(ten.Lane, failures[k]))
		return int(commit)
	}

	rises := 0
	for k := len(failures) - 2; k >= 0; k-- {
		if commitAt(k) < commitAt(k+1) {
			rises++
		}
		e := failures[k].Event()
		isOfCommitted := e.Has(model.HasIndex) && int(e.Index) <= commitAt(k)
		if isOneEach := int(j.commit)-commitAt(k) <= len(failures)-k; isOneEach && (rises > 1 || isOfCommitted) {
			first = failures[k]
		}
	}

	if first.OK() {
		if write, ok := first.Lane.Last(j.demand, first.I); ok {
			return write
		}
	}
	return first
}

// describeFailures says at which step writes fail. writes are those since the last success.
func (j *Judge) describeFailures(failed, writes []timeline.Proof) *overdue {
	first, count := failed[0], sayWrites(failed)
	d := &overdue{outcome: model.WriteFailed, nodes: nodesOf(failed),
		lines: []mark{{first, "no write succeeds after this"}, {failed[len(failed)-1], ""}}}
	verb := say.Words("failed")
	if !slices.ContainsFunc(failed, func(p timeline.Proof) bool { return !isTimeout(p) }) {
		verb = say.Words("timed out")
	}

	begin := first
	if len(writes) > 0 {
		begin = writes[0]
	}

	switch ten := j.lastingTenure(); {
	case len(j.t.Leaders()) == 0:
		d.owed, d.nodes = model.OwedLeader, nil
		d.says = newClause("{} {}, and no line shows a leader", count, verb)
	case ten != nil && j.isBefore(ten.Lane.Proof(ten.Begin), first) && j.isBefore(failed[(len(failed)-1)/2], j.committed):
		d.owed = model.OwedResult
		d.says = newClause("{} in a row {}, although leader {} commits entries", count, verb, say.ID(j, ten.Leader))
	case ten != nil && !slices.ContainsFunc(failed, isTimeout) && !ten.Lane.Uncommitted(ten.End) && !j.logsAfter(begin, model.Proposed):
		d.owed, d.point = model.OwedEntry, catalogue.ProposalDropped
		d.cause = errclass.Of(first.Event().Text).InStorage
		d.says = newClause("{} in a row failed on {}", count, say.Nodes(j, d.nodes))
		if j.proveAfter(begin, ten.Lane, len(failed), model.Proposed, model.Sent, model.Committed).OK() {
			d.says = d.says.followedBy(newClause(", and none became an entry"))
		}
	default:
		d.owed, d.nodes = model.OwedCommit, nil
		d.says = newClause("{} in a row {}", count, verb)
		if j.writes.Refused > 0 { // the other nodes may have refused more
			d.says = d.says.followedBy(newClause(" on {}", say.Nodes(j, nodesOf(failed))))
		}
		if j.committed.OK() && j.isBefore(j.committed, first) && j.proveNoCommit(begin, len(failed)).OK() {
			d.says = d.says.followedBy(newClause(", and the commit index stays at {}", say.Index(j.committed, int64(j.commit))))
		}
	}
	return d
}

// proveNoCommit decides whether it counts that no node commits any of count writes after a line.
func (j *Judge) proveNoCommit(due timeline.Proof, count int) timeline.AbsenceProof {
	// A program that shows no commit at all would still show the accepts that precede one.
	return j.proveOnAny(due, j.t.Lanes, count, model.Committed, model.Applied, model.Received)
}

// describeRefusals tells clients that do not find a working leader from clients that have none to find.
func (j *Judge) describeRefusals(refused []timeline.Proof) *overdue {
	if ten := j.lastingTenure(); ten != nil {
		elected, active := ten.Lane.Proof(ten.Begin), j.findLastLead()
		led := slices.DeleteFunc(slices.Clone(refused), func(p timeline.Proof) bool { return j.isBefore(p, elected) })
		if j.isLasting(led) && j.align(led[len(led)-1])-j.align(active) < j.grace {
			return &overdue{outcome: model.WriteRefused, owed: model.OwedRedirect, nodes: nodesOf(led),
				says: newClause("{} refused the last {}, while node {} is the leader",
					say.Nodes(j, nodesOf(led)), sayWrites(led), say.ID(j, ten.Leader)),
				lines: []mark{{led[0], "no write succeeds after this"}, {led[len(led)-1], ""}}}
		}
	}

	last := refused[len(refused)-1]
	return &overdue{outcome: model.WriteFailed, owed: model.OwedLeader,
		lines: []mark{{refused[0], "no write succeeds after this"}, {last, ""}},
		says:  newClause("clients have found no leader: {} refused", countOf(len(refused), "write in a row was", "writes in a row were"))}
}

// findWaiting returns what is owed for the writes since the last success that have had no result for longer than the grace.
func (j *Judge) findWaiting(writes []timeline.Proof, results []result) *overdue {
	if len(j.t.Leaders()) == 0 && j.logs(model.Committed) && j.isLasting(writes) && j.writes.Stage != model.ToResult {
		d := &overdue{outcome: model.WriteOverdue, owed: model.OwedLeader, lines: []mark{{writes[0], "no commit follows"}},
			says: newClause("none of {} has committed, and no line shows a leader", sayWrites(writes))}
		return d.restOn(j.proveNoCommit(writes[0], len(writes)), newClause("a leader, or the commit of any of {}", sayWrites(writes)))
	}

	// Up to its commit, the ledger times a write. A follower may refuse one without a line.
	ten := j.lastingTenure()
	if ten == nil || j.writes.Stage != model.ToResult {
		return nil
	}
	l, usual := ten.Lane, repeated*j.measureAnswer()
	results = slices.DeleteFunc(slices.Clone(results), func(r result) bool { return j.isBefore(r.Proof, l.Proof(ten.Begin)) })
	answered := len(withOutcome(results, model.WriteSucceeded, model.WriteRejected, model.WriteFailed))
	listCommittedBefore := func(due int) []timeline.Proof {
		isExcused := func(p timeline.Proof) bool { return p.Lane != l || p.I < ten.Begin || l.Commits(p.I) <= l.Commits(due) }
		taken := slices.DeleteFunc(slices.Clone(writes), isExcused)
		return taken[min(answered, len(taken)):]
	}

	// A program that logs no failure may have rejected a write or two, and a leader's own entry has no client.
	least, outcome := repeated, model.WriteOverdue
	due := j.placeBeforeEnd(l, max(j.grace, usual))
	if j.logsFailures() && j.demand == model.Proposing && !l.Uncommitted(due) {
		least = 1
	}

	// Several writes that have waited for a part of the grace are no outage yet, and no success either.
	waiting := listCommittedBefore(due)
	if len(waiting) < least {
		least, outcome = repeated, model.WriteNotShown
		waiting = listCommittedBefore(j.placeBeforeEnd(l, max(j.grace/4, usual)))
	}
	if len(waiting) < least {
		return nil
	}

	newest, end := waiting[len(waiting)-1], l.Proof(j.endOf(l)-1)
	d := &overdue{outcome: outcome, owed: model.OwedResult, nodes: []model.NodeID{ten.Leader},
		says: newClause("{} had no result for at least {}, although leader {} commits entries",
			countOf(len(waiting), "write has", "writes have"), say.Elapsed(newest, end, timeOf(end)-timeOf(newest)), say.ID(j, ten.Leader)),
		lines: []mark{{waiting[0], "no write succeeds after this"}, {j.lastSuccess, "the last success"}}}
	return d.restOn(j.proveAfter(waiting[0], l, len(waiting), model.Replied), newClause("the result of the last {}", sayWrites(waiting)))
}

func (j *Judge) logsFailures() bool { return j.writes.Failed+j.writes.Refused+j.writes.Rejected > 0 }

// measureAnswer returns how long after its commit the last success came, or 0 if that is unknown. A slow program takes as long again.
func (j *Judge) measureAnswer() time.Duration {
	l, e := j.lastSuccess.Lane, j.lastSuccess.Event()
	if committed := l.Reaches(l.CommitAt, e.Index); e.Has(model.HasIndex) && committed.OK() {
		return timeOf(j.lastSuccess) - timeOf(committed)
	}
	return 0
}

// limitToCoverage leaves the outcome of some unserved writes open, unless the logs would show that others succeed.
func (j *Judge) limitToCoverage(d *overdue, unserved []timeline.Proof) *overdue {
	first, last := unserved[0], unserved[len(unserved)-1]
	ten := j.lastingTenure()
	hasWorkingLeader := ten != nil && j.coversLeader() && j.hearsQuorum(ten)

	// The clients have given up, and only then has the cluster elected a leader or committed their entries.
	hasFailed := first.Event().Kind != j.demand && d.outcome != model.WriteRefused
	isElectedSince := hasWorkingLeader && j.isBefore(last, ten.Lane.Proof(ten.Begin))
	isCommittedSince := hasWorkingLeader && j.isBefore(last, j.committed) &&
		ten.Lane.Commits(j.placeAfter(ten.Lane, first)) == ten.Lane.Commits(j.placeAfter(ten.Lane, last))

	switch {
	case hasFailed && (isElectedSince || isCommittedSince):
		d.says = newClause("leader {} has a quorum, but no write has succeeded since {} in a row failed",
			say.ID(j, ten.Leader), say.Count(len(unserved)))
		d.step = "make a write, and analyze the logs again"
		hasLasted := j.isBefore(last, ten.Lane.Proof(j.placeBeforeEnd(ten.Lane, j.grace))) // this leader may fail as well
		d.isPast = hasLasted && len(j.listAfter(last, j.demand)) < repeated
	case hasWorkingLeader, j.seesAllVoters() && (j.coversLeader() || len(j.t.Leaders()) == 0) && j.coversQuorum(first):
		return d
	default:
		d.says = newClause("the last {} on {} did not succeed, and these logs do not show whether others do",
			sayWrites(unserved), say.Nodes(j, nodesOf(unserved)))
		d.step = "add the logs of all nodes, up to the same time"
	}
	d.outcome, d.owed, d.point = model.WriteNotShown, model.OwedCommit, nil
	return d
}

func nodesOf(lines []timeline.Proof) (nodes []model.NodeID) {
	for _, p := range lines {
		nodes = append(nodes, p.Lane.Node)
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}
