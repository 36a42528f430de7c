package owed

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// These rows find logs whose end proves neither a stall nor health.

// findErrorsAfterEnd finds a leader that logs only errors for long after the last statement of any node. With several groups, those may
// be about another.
func (j *Judge) findErrorsAfterEnd() *overdue {
	ten := j.lastTenure()
	hasLaterLines := ten != nil && ten.Lane.GoesOn && j.options.Text != nil
	if !hasLaterLines || j.t.Group != "" || !j.logsHeartbeats() || j.isOutlasted(ten.Lane) {
		return nil
	}

	last, count := ten.Lane.End(), 0
	readError := j.options.ReadErrors(last.Position().Source)
	for line := range int64(errorWindow) {
		if errorLevel.MatchString(readError(last.Position().Line + 1 + line)) {
			count++
		}
	}
	if _, hasStopped := ten.Lane.FinalStop(); hasStopped || count < repeated {
		return nil
	}

	return &overdue{outcome: model.WriteNotShown, owed: model.OwedLeader, lines: []mark{{last, "its last statement"}},
		step: "read the errors after the quoted line, and check that the other nodes run",
		says: newClause("leader {} logs errors and no Raft message for the last {}", say.ID(j, ten.Leader), j.timeAfter(last))}
}

// timeAfter returns the time from a line to the last one of its file, which may be no event.
func (j *Judge) timeAfter(p timeline.Proof) say.Value {
	end, _ := j.shows.EndAfter(p)
	return say.Elapsed(p, p, time.Duration(end)-timeOf(p))
}

// findEndOfHeartbeats finds heartbeats that end long before the program's own lines do. The nodes may campaign without a statement for
// that, or have been stopped.
func (j *Judge) findEndOfHeartbeats() *overdue {
	const (
		leastGraces = 2  // a test's teardown takes less
		leastLines  = 30 // and prints fewer
	)

	if j.options.Text == nil || !j.logsHeartbeats() || j.logs(model.Stopped) || j.logs(model.RoleChanged) {
		return nil
	}

	var last timeline.Proof
	for _, l := range j.t.Lanes {
		end, _ := j.shows.EndAfter(l.End())
		later := l.End().Position()
		later.Line += leastLines
		if time.Duration(end)-timeOf(l.End()) < leastGraces*j.grace || j.options.Text(later) == "" {
			return nil
		}
		if !last.OK() || timeOf(l.End()) > timeOf(last) {
			last = l.End()
		}
	}

	return &overdue{outcome: model.WriteNotShown, owed: model.OwedLeader, lines: []mark{{last, "the last statement"}},
		step: `log each RequestVote and its reply, "role changed" and "stopping node", and run it again`,
		says: newClause("heartbeats end {} before the logs do, and no later line shows a leader", j.timeAfter(last))}
}

// findEntriesAfterLastCommit finds entries without an index that keep arriving after the last commit. They are stuck writes, unless the
// program resends what has committed.
func (j *Judge) findEntriesAfterLastCommit() *overdue {
	if j.isQuietlyLed() {
		return nil
	}
	committed := j.committed
	if !committed.OK() {
		return nil
	}

	for _, l := range j.t.Lanes {
		_, hi := l.Bounds()
		entries := slices.DeleteFunc(l.All(model.Received, j.placeAfter(l, committed), hi), func(p timeline.Proof) bool {
			e := p.Event()
			return e.Type != model.MsgApp || e.Entries == 0 || e.Has(model.HasIndex)
		})
		if j.isLasting(entries) {
			return &overdue{outcome: model.WriteNotShown, owed: model.OwedCommit,
				lines: []mark{{entries[0], "no commit follows"}, {committed, "the last commit"}},
				step:  "log each write where it arrives, and prev_log_index of each AppendEntries",
				says: newClause("entries keep arriving at node {} for {} after the last commit", say.ID(j, l.Node),
					j.timeBetween(entries[0], entries[len(entries)-1]))}
		}
	}
	return nil
}
