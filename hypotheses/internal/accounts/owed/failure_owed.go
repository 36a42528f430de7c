package owed

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A test often waits for a single write, or only for a leader. The usual accounts need a series of writes.

// findDebt returns the first thing that a connected majority owes at the failure, or nil.
func (f *failedTest) findDebt() *overdue {
	switch {
	case f.tenure == nil:
		return cmp.Or(f.findMissingLeader(), f.findBriefLeaders(), f.findUncommitted(f.log.LastTenure()))
	case f.end-max(f.begin, f.tenure.Start()) < f.patience():
		return f.findBriefLeaders()
	}
	return cmp.Or(f.findUncommitted(f.tenure), f.findLaggards())
}

// findMissingLeader allows a whole grace, since a correct election may take several timeouts.
func (f *failedTest) findMissingLeader() *overdue {
	from := f.first
	if r := f.log.LastTenure(); r != nil && r.Lines.Last().At > from.At {
		from = r.Lines.Last()
	}
	showsLeaders := f.log.Facts.Has(stage.Roles) || f.logsHeartbeats()
	if f.end-from.At < f.grace || !showsLeaders {
		return nil
	}

	d := &overdue{outcome: model.WriteOverdue, owed: model.OwedLeader, point: catalogue.NoLeader,
		says:  newClause("{} are a majority, and elected no leader in {}", f.sayConnected(), f.timeToEnd(from)),
		lines: []mark{{from.Proof, "they have no leader from here on"}}}
	lanes := generic.Filter(f.t.Lanes, func(l *timeline.Lane) bool { return f.has(l.Node) })
	return d.restOn(f.proveNoLead(from.Proof, lanes, graceBeats), newClause("a leader of {}", f.sayConnected()))
}

func (f *failedTest) sayConnected() say.Value {
	return say.Named(formatIDs(f, f.connected))
}

// timeToEnd returns the time from a line to the failure.
func (f *failedTest) timeToEnd(from *recent.Line) say.Value {
	return say.Elapsed(from.Proof, f.log.All.Last().Proof, f.end-from.At)
}

// findBriefLeaders finds leaders that follow one another, while writes arrive and none commits.
func (f *failedTest) findBriefLeaders() *overdue {
	since := f.begin
	if _, committed := recent.Committed(f.log.All); committed != nil {
		since = max(since, committed.At)
	}

	writes := f.log.All.Since(since + 1).Of(model.Proposing)
	if len(writes) == 0 || f.end-writes[0].At < f.grace || !f.log.Facts.Has(stage.Commits) {
		return nil
	}
	tenures := generic.Filter(f.log.Tenures, func(r recent.Tenure) bool { return r.Start() > writes[0].At })
	if len(tenures) < repeated {
		return nil
	}

	d := &overdue{outcome: model.WriteOverdue, owed: model.OwedSteadyLeader, point: catalogue.NoLeader,
		says:  newClause("{} are a majority, and {} leaders in a row committed no write", f.sayConnected(), say.Count(len(tenures))),
		lines: []mark{{writes[0].Proof, "no commit follows"}, {tenures[len(tenures)-1].Lines[0].Proof, "the last of those leaders"}}}
	return d.restOn(f.proveNoCommit(writes[0].Proof, len(writes)), newClause("a commit under the last {} leaders", say.Count(len(tenures))))
}

// findUncommitted finds an entry of the last leader's term that has waited while the commit index stood still. r may be nil. Followers
// that cannot use its appends often depose it just before the test gives up, and that does not end the stall.
func (f *failedTest) findUncommitted(r *recent.Tenure) *overdue {
	if r == nil {
		return nil
	}

	end := f.end
	if r != f.tenure {
		end = r.Lines.Last().At
	}

	due, commit := end-f.patience(), f.log.CommitAt(f.end)
	entry := r.Lines.Until(due).Of(model.Proposed).Find(func(l *recent.Line) bool { return l.Index > commit })
	if entry == nil || due < f.begin || commit > f.log.CommitAt(due) || !entry.Proof.Lane.WouldShowCommit(entry.Proof.I) {
		return nil
	}

	index, wait := say.Index(entry.Proof, entry.Index), say.Elapsed(entry.Proof, r.Lines.Last().Proof, end-max(f.begin, entry.At))
	d := &overdue{outcome: model.WriteOverdue, owed: model.OwedCommit, lines: []mark{{entry.Proof, "no commit follows"}},
		says: newClause("leader {} reaches a majority, and has not committed entry {} in {}", say.ID(f, r.Leader), index, wait)}
	proof := f.proveAfter(entry.Proof, entry.Proof.Lane, 1, model.Committed, model.Applied, model.Received)
	return d.restOn(proof, newClause("that leader {} commits entry {}", say.ID(f, r.Leader), index))
}

// findLaggards finds the connected nodes that stay behind a committed write in the same way.
func (f *failedTest) findLaggards() (first *overdue) {
	// An empty entry or a change of membership may have no line when it is applied, so the goal is a client's write.
	lines := f.tenure.Lines.Until(f.end - f.patience())
	commit, _ := recent.Committed(lines)
	write := f.log.All.Of(model.Proposed, model.Applied).Where(func(l *recent.Line) bool {
		return l.Index <= commit && (l.Kind == model.Applied || l.Term == f.tenure.Term)
	}).Highest(recent.IndexOf)

	for _, n := range f.connected {
		d := f.findLag(n, write)
		first = cmp.Or(first, d)
		if d != nil && d.saysSameAs(first) {
			first.nodes = append(first.nodes, n)
		}
	}
	return first
}

// findLag returns what a node owes, or nil. write is a committed index, or Unknown.
func (f *failedTest) findLag(n model.NodeID, write int64) *overdue {
	own, due := f.log.Of(n), f.end-f.patience()
	appends := own.Since(max(f.begin, f.tenure.Start())).Received(model.MsgApp).With(f.tenure.Leader)

	rejected := appends.Where((*recent.Line).IsRejected)
	held, _ := recent.Held(own.Since(f.tenure.Start()))
	heldBefore, _ := recent.Held(own.Since(f.tenure.Start()).Until(due))
	if len(rejected.Since(due)) >= repeated && rejected[0].At < due && held == heldBefore {
		return &overdue{owed: model.OwedMember,
			says:  newClause("{node} {keeps|keep} rejecting the appends of leader {}", say.ID(f, f.tenure.Leader)),
			lines: []mark{{rejected[0].Reply.Proof, "first in the incident"}, {rejected.Last().Reply.Proof, "the last"}}}
	}

	// A snapshot brings its entries without a line for them. An index that still rises is catching up.
	installed := own.Received(model.MsgSnap).Highest(recent.IndexOf)
	if write == recent.Unknown || installed >= write || len(own.Since(due).Of(model.Committed, model.Applied)) > 0 {
		return nil
	}

	commit, committed := recent.Committed(own)
	told := appends.Until(due).Find(func(l *recent.Line) bool { return l.IsAccepted() && l.End() >= write })
	logsApplies := f.log.Facts.Has(stage.Applies)
	wouldShowCommit := logsApplies || slices.ContainsFunc(f.t.Lanes, commitsAsFollower)
	switch {
	case commit < write && told != nil && wouldShowCommit:
		d := &overdue{owed: model.OwedFollowerCommit, lines: []mark{{told.Proof, "no commit follows"}},
			says: newClause("{node} {has|have} entry {}, and {does|do} not follow the leader's commit", say.Index(told.Proof, write))}
		return d.restOn(f.proveAfter(told.Proof, told.Proof.Lane, 1, model.Committed, model.Applied), newClause(uncommitted))
	case commit >= write && logsApplies && own.Of(model.Applied).Highest(recent.IndexOf) < write:
		d := &overdue{owed: model.OwedApply, lines: []mark{{committed.Proof, "not applied"}},
			says: newClause("{node} {does|do} not apply committed entry {}", say.Index(committed.Proof, write))}
		return d.restOn(f.proveAfter(committed.Proof, committed.Proof.Lane, 1, model.Applied), newClause(unapplied))
	}
	return nil
}
