package owed

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A running member is stalled if one of its indexes stands still below the leader's for a grace, while it hears from that leader.
// How far it is behind does not matter: one that moves is catching up.

// These complete "no line shows".
const (
	uncommitted = "that {node} {commits|commit} the leader's entries"
	unapplied   = "that {node} {applies|apply} the committed entries"
)

// findProgress returns where a running node stands. ten is the lasting tenure, and may be nil.
func (j *Judge) findProgress(f *timeline.Lane, ten *timeline.Tenure) (model.MemberStanding, *overdue) {
	goal := j.commit
	if ten != nil {
		if d := cmp.Or(j.findStall(f, ten), j.findUnapplied(f, ten)); d != nil {
			return model.StandingStalled, d
		}
		goal, _ = ten.Lane.CommitAt(j.placeBeforeEnd(ten.Lane, j.grace/4)) // later entries may be in flight
	}

	reached := j.findReached(f, ten)
	if last, ok := f.Last(model.Applied, j.endOf(f)); ok && last.I >= startOf(f) && last.Event().Index+repeated <= goal {
		reached = last.Event().Index
	}

	switch due := j.placeBeforeEnd(f, j.grace); {
	case j.isOutlasted(f) && j.logsHeartbeats(), reached == 0 && j.commit > 0:
	case reached >= goal:
		return model.StandingLevel, nil
	case f.Commits(due) > 0 || f.Count(model.Applied, due, f.End().I+1) > 0:
		return model.StandingCatchingUp, nil
	}
	return model.StandingNotShown, nil
}

// findReached returns the highest index that a node has committed, applied or acknowledged to the leader. ten may be nil.
func (j *Judge) findReached(f *timeline.Lane, ten *timeline.Tenure) model.Index {
	commit, _ := f.CommitAt(j.endOf(f))
	applied, _ := f.AppliedAt(j.endOf(f))
	if ten == nil || max(commit, applied) >= j.commit {
		return max(commit, applied)
	}
	match, _ := ten.Match(f.Node)
	return max(commit, applied, match)
}

// findStall returns the first of a follower's log, commit index and applied index that is stalled, or nil.
//
//	node1.log  committed        commit=27
//	node2.log  committed        commit=5                                          its last such line
//	node2.log  received message type=AppendEntries prev_log_index=27 commit=27    for longer than the grace
func (j *Judge) findStall(f *timeline.Lane, ten *timeline.Tenure) *overdue {
	l, end, due := ten.Lane, j.endOf(f), j.placeBeforeEnd(f, j.grace)
	applied, _ := f.AppliedAt(end)
	if f == l || applied >= j.commit || due <= startOf(f) || rises(f.AppliedAt, due, end) {
		return nil
	}

	goal := j.findGoal(f, ten)
	if applied >= goal {
		return nil
	}
	receipts := j.listSteadyReceipts(f, ten)
	if receipts == nil || isRepairing(f, receipts) {
		return nil
	}

	stall := func(owed model.Owed, has model.Index, says say.Phrase, last mark) *overdue {
		first := l.Reaches(l.CommitAt, has+1)
		if !first.OK() || first.I < ten.Begin {
			first = l.Proof(ten.Begin)
		}
		return &overdue{owed: owed, says: newClause(says),
			lines: []mark{{first, say.Format("node {} does not follow from here on", say.ID(j, f.Node))}, last}}
	}

	// Some programs log commits only on the leader, so it takes more than a missing line.
	committed, logsCommits := f.Last(model.Committed, end)
	commit := applied
	if logsCommits {
		commit = max(commit, committed.Event().Commit)
	}
	mayTell := func(p timeline.Proof) bool { return !p.Event().Set.Has(model.HasCommit) || p.Event().Commit >= goal }
	isUntold := j.hasRules && !slices.ContainsFunc(receipts, mayTell) && receipts[len(receipts)-1].Event().Index >= goal
	leaderApplied, _ := l.AppliedAt(ten.End)
	showsApplies := leaderApplied >= goal && l.Shows(model.Applied) >= repeated
	showsCommits := slices.ContainsFunc(j.t.Lanes, commitsAsFollower) || showsApplies && l.Shows(model.Committed) > 0

	const commitsNothing = "{node} {does|do} not commit the leader's entries"
	isCommitStill := commit < goal && committed.I < due
	newest := receipts[len(receipts)-1]
	match, isKnown := ten.Match(f.Node)
	switch lacksEntries := isKnown && match < goal; {
	case isCommitStill && lacksEntries && (showsCommits || showsApplies):
		return stall(model.OwedMember, match, "{node} {hears|hear} from the leader, and {does|do} not catch up", mark{newest, ""})
	case isCommitStill && isUntold: // the appends' own values show it
		return stall(model.OwedFollowerCommit, commit, commitsNothing, mark{newest, "no commit follows"})
	case isCommitStill && showsCommits:
		return stall(model.OwedFollowerCommit, commit, commitsNothing, mark{newest, "no commit follows"}).
			restOn(j.proveAfter(receipts[0], f, int(goal-commit), model.Committed), newClause(uncommitted))
	case showsApplies:
		d := stall(model.OwedApply, applied, "{node} {does|do} not apply committed entries", mark{committed, "not applied"})
		d.step = adviseOnApply(f)
		due := cmp.Or(f.Reaches(f.CommitAt, applied+1), receipts[0])
		return d.restOn(j.proveAfter(due, f, int(goal-applied), model.Applied), newClause(unapplied))
	}
	return nil
}

// findUnapplied finds a follower that has committed an entry a grace ago, and has not applied it although a peer has. The peer's line
// shows that the entry has one, so this needs no later commits, and holds across a change of leader.
func (j *Judge) findUnapplied(f *timeline.Lane, ten *timeline.Tenure) *overdue {
	end, due := j.endOf(f), j.placeBeforeEnd(f, j.grace)
	applied, _ := f.AppliedAt(end)
	committed, ok := f.Last(model.Committed, due)
	if !ok || f == ten.Lane || committed.Event().Commit <= applied || rises(f.AppliedAt, due, end) {
		return nil
	}

	// A restart or a snapshot brings entries without any line, and a log without its head may lack that line.
	hasOtherSource := len(f.Incarnations) > 1 || f.Prints(timeline.In, model.MsgSnap) > 0 || !f.BeginsWithBoot()
	if hasOtherSource || j.listSteadyReceipts(f, ten) == nil {
		return nil
	}

	// Some programs log applies only on the leader, so the peer has to be a follower.
	for _, peer := range j.t.Lanes {
		shown := peer.Reaches(peer.AppliedAt, applied+1)
		if shown.OK() && shown.Event().Kind == model.Applied && shown.Event().Index <= committed.Event().Commit && !leadsAt(shown) {
			d := &overdue{owed: model.OwedApply, says: newClause("{node} {does|do} not apply committed entries"), step: adviseOnApply(f),
				lines: []mark{{committed, "not applied"}, {shown, say.Format("node {} applies it", say.ID(j, peer.Node))}}}
			return d.restOn(j.proveAfter(committed, f, int(committed.Event().Commit-applied), model.Applied), newClause(unapplied))
		}
	}
	return nil
}

// adviseOnApply returns the next step for a node that does not apply. A witness never does, and never leads.
func adviseOnApply(f *timeline.Lane) string {
	if f.Shows(model.Applied) == 0 && len(f.Tenures()) == 0 {
		return "unless the node is a witness, " + steps[model.OwedApply]
	}
	return steps[model.OwedApply]
}

func rises(valueAt func(int) (model.Index, bool), from, to int) bool {
	before, _ := valueAt(from)
	after, _ := valueAt(to)
	return after > before
}

func commitsAsFollower(l *timeline.Lane) bool {
	return len(l.Tenures()) == 0 && l.Shows(model.Committed) > 0
}

// findGoal returns an index that a follower has had a grace to reach, or 0. It is that of the leader's third-last commit, since a follower
// may skip the line for an empty entry or a change of membership. A start or a snapshot brings earlier entries without any line.
func (j *Judge) findGoal(f *timeline.Lane, ten *timeline.Tenure) (goal model.Index) {
	l, at := ten.Lane, j.dueIn(ten)
	for range repeated {
		goal, _ = l.CommitAt(at)
		committed := l.Reaches(l.CommitAt, goal)
		if !committed.OK() || committed.I <= ten.Begin {
			return 0
		}
		at = committed.I
	}

	since := startOf(f)
	if snapshots := f.Receives(timeline.Channel{From: ten.Leader, To: f.Node, Type: model.MsgSnap}); len(snapshots) > 0 {
		since = max(since, int(snapshots[len(snapshots)-1]))
	}
	if applied, _ := f.AppliedAt(j.endOf(f)); applied >= goal {
		return goal
	}
	if !j.isBefore(f.Proof(since), l.Proof(at)) || !j.isBefore(l.Proof(at), f.Proof(j.placeBeforeEnd(f, j.grace))) {
		return 0
	}
	return goal
}

// listSteadyReceipts returns what a follower has received from the leader during its last grace, or nil if it has not been in contact
// throughout. After a pause or a partition, it is owed a new grace.
func (j *Judge) listSteadyReceipts(f *timeline.Lane, ten *timeline.Tenure) (receipts []timeline.Proof) {
	from := j.placeBeforeEnd(f, j.grace+j.grace/2)
	for _, p := range f.All(model.Received, from, j.endOf(f)) {
		if e := p.Event(); e.From != ten.Leader || !slices.Contains(recent.FromLeader, e.Type) {
			continue
		}
		if len(receipts) > 0 && timeOf(p)-timeOf(receipts[len(receipts)-1]) > j.grace/2 {
			receipts = nil
		}
		receipts = append(receipts, p)
	}

	if !j.isLasting(receipts) {
		return nil
	}
	return receipts
}

// isRepairing reports whether a leader's appends to a follower that lags keep searching further back, or fill in its log.
func isRepairing(f *timeline.Lane, receipts []timeline.Proof) bool {
	var starts []model.Index
	for _, p := range receipts {
		if e := p.Event(); e.Type == model.MsgApp && e.Index > 0 {
			starts = append(starts, e.Index)
		}
	}
	if len(starts) < 2 {
		return false
	}

	earlier, later := starts[:len(starts)/2], starts[len(starts)/2:]
	commit, _ := f.CommitAt(f.End().I + 1)
	last := receipts[len(receipts)-1].Event()
	isFilling := slices.Max(later) > slices.Max(earlier) && max(commit, last.Index+model.Index(last.Entries)) < last.Commit
	return slices.Min(later) < slices.Min(earlier) || isFilling
}
