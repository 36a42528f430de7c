package owed

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An overdue is something that the cluster still owes at the end of the logs.
type overdue struct {
	owed    model.Owed
	outcome model.WriteOutcome    // of the newest writes; empty if only members are at fault
	point   *catalogue.Hypothesis // nil if the ledger names the point, or writes do not stop
	cause   string                // set if the lines state one
	isPast  bool                  // the cluster has recovered since, and has had no write to show that

	says  clause
	step  string         // empty for the usual one
	nodes []model.NodeID // that owe it
	lines []mark         // the first is where it begins

	absence timeline.AbsenceProof // set if it rests on a missing line
	exited  *timeline.Lane        // the node whose exit or error has voided that proof, or nil
}

// A mark is a line with what it shows.
type mark struct {
	timeline.Proof
	says string
}

// table lists what a cluster owes its clients, in the order of a write.
var table = []struct {
	find       func(*Judge) *overdue
	needsRules bool
}{
	{(*Judge).findNoLeader, true},
	{(*Judge).findFruitlessLeaders, true},
	{(*Judge).findTrailingCommit, true},
	{(*Judge).findGrowingBacklog, true},
	{(*Judge).findUnserved, false},
	{(*Judge).findFailingShare, false},
	{(*Judge).findErrorsAfterEnd, true},
	{(*Judge).findEndOfHeartbeats, true},
	{(*Judge).findEntriesAfterLastCommit, true},
}

// findOverdue returns the first row that stops all writes, or else the first. It returns nil if nothing is owed.
func (j *Judge) findOverdue() (found *overdue) {
	for _, row := range table {
		if row.needsRules && !j.hasRules {
			continue
		}

		d := row.find(j)
		if d != nil && d.outcome.IsOutage() {
			return d
		}
		found = cmp.Or(found, d)
	}
	return found
}

// Writes returns the spans that the clients' results show, and what a failed test's connected nodes owe.
func (j *Judge) Writes() []Span {
	spans := j.listPastFailures()
	for _, d := range []*overdue{j.unserved, generic.Deref(j.failure).debt} {
		if d != nil {
			spans = append(spans, j.describe(d))
		}
	}
	return spans
}

// Totals returns the counts of the writes, and what became of the newest ones if no span is open.
func (j *Judge) Totals() model.WriteAccount {
	totals := j.writes
	switch {
	case j.unserved == nil:
		totals.Newest = j.findNewest()
	case j.unserved.isPast:
		totals.Newest = model.NoWrite
	default:
		totals.Newest = model.WriteNotShown
	}
	return totals
}

// findNewest returns the outcome of the newest writes, where nothing is owed for them.
func (j *Judge) findNewest() model.WriteOutcome {
	w, committed := &j.writes, j.committed
	hasRisen := committed.OK() && (committed.Lane.Commits(startOf(committed.Lane)-1) > 1 || j.logs(model.Committed))
	isRecent := hasRisen && committed.I >= j.placeBeforeEnd(committed.Lane, j.grace) && !j.isOutlasted(committed.Lane)
	commitsWrite := w.Stage == model.ToCommit && slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool {
		first, ok := l.First(j.demand, 0, j.endOf(l))
		return ok && j.isBefore(first, committed)
	})

	hasSuccess, hasLeader := w.Stage == model.ToResult || commitsWrite, len(j.t.Leaders()) > 0
	hasOnlyFailures := w.Failed > 0 && w.Succeeded == 0
	commitsNow := isRecent && (hasSuccess || w.Stage == model.EntriesOnly)

	// Once the leader's log has ended, newer writes may go to a voter whose log is missing.
	mayBeReplaced := j.coversLeader() && !j.seesAllVoters() && j.isOutlasted(j.lastTenure().Lane)

	switch {
	case hasSuccess && mayBeReplaced:
		return model.WriteUncovered
	case (hasSuccess || commitsNow) && j.coversLeader(), commitsNow && len(j.t.Nodes) == 1:
		return model.WriteSucceeded
	case commitsNow, w.Stage == model.ToResult && !hasLeader:
		return model.WriteUncovered
	case !commitsWrite && (hasOnlyFailures || !hasLeader && !isRecent):
		return model.WriteNotShown
	}
	return model.NoWrite
}

// FindService returns the line at which the lasting leader commits its newest entry, if writes succeed up to the end of the logs and
// for a grace after a given line. It refutes an outage that begins there.
func (j *Judge) FindService(after timeline.Proof) timeline.Proof {
	ten := j.lastingTenure()
	isServing := j.unserved == nil || j.unserved.outcome == model.WriteDegraded
	if ten == nil || !isServing || !after.OK() || j.isOutlasted(ten.Lane) {
		return timeline.Proof{}
	}

	// Unless the voters are logged, the nodes that it does not hear may be learners.
	if j.config.Printed() && !j.hearsQuorum(ten) {
		return timeline.Proof{}
	}

	committed := ten.Lane.Reaches(ten.Lane.CommitAt, j.commit)
	served := j.findLastServed()
	if !served.OK() || !committed.OK() || committed.I < ten.Begin || min(j.align(served), j.align(committed))-j.align(after) < j.grace {
		return timeline.Proof{}
	}
	return committed
}
