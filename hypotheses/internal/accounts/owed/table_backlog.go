package owed

import (
	"cmp"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// These rows read the log of the leader that lasts to the end, by its own clock.

// findTrailingCommit finds a leader that commits each entry only when the next write arrives, although its followers respond.
//
//	sending message  prev_log_index=4 entries=1     entry 5
//	...                                             rounds of heartbeats, all answered
//	sending message  prev_log_index=5 entries=1     entry 6
//	committed        commit=5
func (j *Judge) findTrailingCommit() *overdue {
	ten := j.lastingTenure()
	if ten == nil {
		return nil
	}

	l := ten.Lane
	commit, _ := l.CommitAt(ten.End)
	if last, _ := l.LastAt(ten.End); last <= commit || commit <= repeated {
		return nil
	}

	var lines []mark
	for index := commit; index >= commit-repeated; index-- {
		created, next, committed := l.Reaches(l.LastAt, index), l.Reaches(l.LastAt, index+1), l.Reaches(l.CommitAt, index)
		if !created.OK() || !next.OK() || !committed.OK() || created.I < ten.Begin {
			return nil
		}

		// A leader that commits on a timer takes as many rounds with the next write as without it.
		rounds := l.Rounds(next.I, committed.I)
		if committed.I < next.I || rounds > 1 || !j.isAcceptedEarly(l, index, created.I, next.I, rounds+1) {
			return nil
		}
		lines = []mark{{created, say.Format("entry {}", say.Index(created, int64(index)))}, {next, "the next entry"}, {committed, "only now"}}
	}

	return &overdue{outcome: model.WriteDegraded, owed: model.OwedCommit, nodes: []model.NodeID{ten.Leader}, lines: lines,
		says: newClause("leader {} commits each entry only when the next write arrives", say.ID(j, ten.Leader))}
}

// isAcceptedEarly reports whether a majority's accepts of an entry reach the leader after position from, and at least some rounds before
// position to.
func (j *Judge) isAcceptedEarly(l *timeline.Lane, index model.Index, from, to, rounds int) bool {
	accepted := map[model.NodeID]bool{l.Node: true}
	for pair := range l.Pairs(from, to) {
		e, reply := l.Event(pair.Request), l.Event(pair.Response)
		carries := e.Kind == model.Sent && e.Index+model.Index(e.Entries) >= index
		if !pair.IsCertain || !carries || !reply.Has(model.HasReject) || reply.Reject {
			continue
		}

		// While an append is in flight, a reply without an index may be that to an earlier one, and so a round too early.
		if passed := l.Rounds(pair.Response, to); passed >= max(rounds, 2) || passed >= rounds && pair.IsAlone {
			accepted[e.To] = true
		}
	}
	return len(j.voters) > 1 && j.isQuorum(func(n model.NodeID) bool { return accepted[n] })
}

// findGrowingBacklog finds a leader that commits more slowly than writes arrive, so that each waits longer than the one before.
func (j *Judge) findGrowingBacklog() *overdue {
	ten := j.lastingTenure()
	if ten == nil {
		return nil
	}
	commit, _ := ten.Lane.CommitAt(ten.End)
	oldest := ten.Lane.Reaches(ten.Lane.LastAt, commit+1)
	if !oldest.OK() || oldest.I >= j.dueIn(ten) {
		return nil
	}

	// A burst is over within a few graces. Rarer commits show only over the whole wait of the oldest entry.
	wait := timeOf(ten.Lane.Proof(ten.End-1)) - timeOf(oldest)
	return cmp.Or(sampleBacklog(j, ten, oldest, j.grace), sampleBacklog(j, ten, oldest, max(leastGrace, wait/(samples-1))))
}

// samples is how often a backlog is measured.
const samples = 5

// sampleBacklog finds a backlog that grows from each of the last samples to the next, and doubles, while entries commit.
func sampleBacklog(namer model.Namer, ten *timeline.Tenure, oldest timeline.Proof, interval time.Duration) *overdue {
	l := ten.Lane
	var backlogs, commits []model.Index
	var first int
	for k := range samples {
		at := ten.End
		if k > 0 {
			at, _ = l.PlaceAt(l.StampNear(ten.End-1) - model.Stamp(k)*model.Stamp(interval))
		}
		commit, isKnown := l.CommitAt(at)
		last, _ := l.LastAt(at)
		hasBacklog := isKnown && last > commit && at > ten.Begin
		growsLater := k == 0 || last-commit < backlogs[k-1] && commit < commits[k-1]
		if !hasBacklog || !growsLater {
			return nil
		}
		backlogs, commits, first = append(backlogs, last-commit), append(commits, commit), at
	}

	if backlogs[0] < 2*backlogs[samples-1] {
		return nil
	}
	return &overdue{outcome: model.WriteDegraded, owed: model.OwedCommit, nodes: []model.NodeID{ten.Leader},
		says: newClause("leader {} commits more slowly than writes arrive: its backlog has grown from {} to {} entries",
			say.ID(namer, ten.Leader), say.Count(int(backlogs[samples-1])), say.Count(int(backlogs[0]))),
		lines: []mark{{l.Proof(first), "the backlog grows from here on"}, {oldest, "the oldest entry that still waits"}}}
}
