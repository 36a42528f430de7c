package owed

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	// shareGraces is how far back a share is counted. With the least grace, a client that writes once a second has ten writes in it.
	shareGraces = 5
	// leastShare says that one write in so many must fail, as when one node of five fails those that it gets.
	leastShare = 5
)

// findFailingShare finds writes that keep failing among those that succeed, under a leader that lasts.
func (j *Judge) findFailingShare() *overdue {
	ten := j.lastingTenure()
	if ten == nil || j.writes.Stage == model.EntriesOnly || j.writes.Failed+j.writes.Unanswered+j.writes.InFlight < repeated {
		return nil
	}

	l, served := ten.Lane, j.lastSuccess
	if j.writes.Stage == model.ToCommit {
		served = j.committed
	}

	from, _ := l.PlaceAt(l.StampNear(j.placeAfter(l, served)) - model.Stamp(shareGraces*j.grace))
	results := j.listResultsAfter(l.Proof(max(from, ten.Begin)))
	if j.writes.Stage == model.ToResult {
		results = append(results, j.listUnanswered(ten, max(from, ten.Begin), results)...)
	} else {
		results = withCommits(ten, max(from, ten.Begin), results)
	}
	slices.SortStableFunc(results, func(a, b result) int { return int(j.align(a.Proof) - j.align(b.Proof)) })

	// A node that is cut off fails its writes for as long as that lasts, which the account of members shows.
	for _, f := range j.t.Lanes {
		if f != l && wasCutOff(f, ten, from) {
			results = slices.DeleteFunc(results, func(r result) bool { return r.Lane == f && r.outcome == model.WriteFailed })
		}
	}

	// The failures before the first success belong to an outage, and so do those of one unbroken series.
	isSuccess := func(r result) bool { return r.outcome == model.WriteSucceeded }
	results = results[max(0, slices.IndexFunc(results, isSuccess)):]
	var series []timeline.Proof
	var successes, inRow, mostInRow int
	for _, r := range results {
		switch {
		case isSuccess(r):
			inRow++
		case r.outcome != model.WriteRefused && r.outcome != model.WriteRejected && inRow > 0:
			if len(series) > 0 {
				successes, mostInRow = successes+inRow, max(mostInRow, inRow)
			}
			series, inRow = append(series, r.Proof), 0
		}
	}

	lost := withOutcome(results, model.WriteFailed, model.WriteOverdue)
	total := len(lost) + successes + inRow
	if !j.isLasting(series) || leastShare*len(lost) < total {
		return nil
	}

	// It is over once twice as many writes succeed in a row as ever did between two failures or, for a while, as the least share allows.
	hasPaused := j.align(served)-j.align(lost[len(lost)-1]) > j.grace/2
	if inRow > 2*mostInRow || hasPaused && inRow > 2*leastShare {
		return nil
	}

	// The writes of a past outage time out while each new one is served.
	others := len(results) - len(lost)
	if j.logs(model.Proposing) && 2*(len(j.listAfter(results[0].Proof, j.demand))-others) < len(lost) {
		return nil
	}

	share := say.Clause("{} of the last {} writes", say.Count(len(lost)), say.Count(total))
	d := &overdue{outcome: model.WriteDegraded, owed: model.OwedSuccess, nodes: nodesOf(lost),
		lines: []mark{{j.findFirstFailure(ten, lost[0]), ""}, {lost[len(lost)-1], ""}},
		says:  newClause("{} failed, although leader {} commits entries", share, say.ID(j, ten.Leader))}

	switch unanswered := withOutcome(results, model.WriteOverdue); {
	case !j.logsFailures() || !j.seesAllVoters():
		d.outcome, d.step = model.WriteNotShown, `log "proposal failed" for each write that fails, and pass the logs of all nodes`
		d.says = newClause("no line shows a success for {}", share)
	case len(unanswered) > 0:
		d.says = newClause("{} did not succeed, although leader {} commits entries", share, say.ID(j, ten.Leader))
		return d.restOn(j.proveAfter(unanswered[0], l, len(unanswered), model.Replied), newClause("a success for {}", share))
	}
	return d
}

// findFirstFailure returns where the failures under a leader began that lead up to a given one. The share counts only the newest.
// A grace without any separates two incidents.
func (j *Judge) findFirstFailure(ten *timeline.Tenure, first timeline.Proof) timeline.Proof {
	failed := withOutcome(j.listResultsAfter(ten.Lane.Proof(ten.Begin)), model.WriteFailed)
	for _, p := range slices.Backward(failed) {
		if j.isBefore(p, first) && j.align(first)-j.align(p) < j.grace {
			first = p
		}
	}
	return first
}

// wasCutOff reports whether a leader has missed the responses of a follower at some time since a position.
func wasCutOff(f *timeline.Lane, ten *timeline.Tenure, from int) bool {
	return slices.ContainsFunc(ten.Absences(f.Node, timeline.DefaultPatience), func(a timeline.Absence) bool { return a.End() > from })
}

// listUnanswered returns the entries of writes from a position on that no result names, although one names a later entry. It is nil if a
// result may be that of any entry.
func (j *Judge) listUnanswered(ten *timeline.Tenure, from int, results []result) (unanswered []result) {
	isAnswered := map[model.Index]bool{}
	var newest model.Index
	for _, r := range results {
		e := r.Event()
		if !e.Has(model.HasIndex) && r.outcome != model.WriteRefused {
			return nil
		}
		isAnswered[e.Index], newest = true, max(newest, e.Index)
	}

	// Threads may log the results of the newest entries in any order.
	commit, _ := ten.Lane.CommitAt(j.placeBeforeEnd(ten.Lane, j.grace/4))
	for _, p := range ten.Lane.All(model.Proposed, from, ten.End) {
		if index := p.Event().Index; index <= min(commit, newest) && !isAnswered[index] {
			unanswered = append(unanswered, result{p, model.WriteOverdue})
		}
	}
	return unanswered
}

// withCommits returns the results of a program that logs no success, with one for each entry that commits from a position on. A
// failed write whose entry commits then counts as both, which only lowers the share.
func withCommits(ten *timeline.Tenure, from int, results []result) []result {
	results = slices.DeleteFunc(results, func(r result) bool { return r.outcome == model.WriteSucceeded }) // those are hand-overs

	l := ten.Lane
	first, isKnown := l.CommitAt(from)
	last, _ := l.CommitAt(ten.End)

	// A new leader may learn of many earlier commits at once. Each write has a line, so there are no more writes than lines.
	if !isKnown {
		first, _ = l.LastAt(from)
	}
	for index := first + 1; index <= min(last, first+model.Index(ten.End-from)); index++ {
		if p := l.Reaches(l.CommitAt, index); p.OK() {
			results = append(results, result{p, model.WriteSucceeded})
		}
	}
	return results
}
