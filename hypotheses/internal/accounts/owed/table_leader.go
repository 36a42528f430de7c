package owed

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// These rows compare the logs of several nodes, so they need those of all voters: any other might lead and commit.

// findLastCommit finds the highest commit index of any node, and the first line that shows it.
func (j *Judge) findLastCommit() {
	// The only leader is the first to know, which spares comparing clocks.
	lanes, isFirst := j.t.Lanes, len(j.t.Leaders()) == 1 && j.lastTenure() != nil
	if isFirst {
		lanes = append([]*timeline.Lane{j.lastTenure().Lane}, lanes...)
	}

	for _, l := range lanes {
		_, hi := l.Bounds()
		for _, valueAt := range []func(int) (model.Index, bool){l.CommitAt, l.AppliedAt} {
			value, ok := valueAt(hi)
			j.showsCommit = j.showsCommit || ok
			if value == 0 || value < j.commit || value == j.commit && isFirst {
				continue
			}
			if p := l.Reaches(valueAt, value); p.OK() && (value > j.commit || j.isBefore(p, j.committed)) {
				j.commit, j.committed = value, p
			}
		}
	}
}

// isQuietlyLed reports whether the last leader is active until the end of its log, and no other log goes on for long. Most logs are,
// and need no closer look.
func (j *Judge) isQuietlyLed() bool {
	ten := j.lastingTenure()
	if ten == nil {
		return false
	}

	commit, _ := ten.Lane.CommitAt(ten.End)
	earlier, _ := ten.Lane.CommitAt(j.dueIn(ten))
	outlasts := func(l *timeline.Lane) bool { return timeOf(l.End())-timeOf(ten.Lane.End()) > j.grace }
	return commit > earlier && !slices.ContainsFunc(j.t.Lanes, outlasts)
}

// logsHeartbeats reports whether the program logs heartbeats. All nodes run the same code, and a short tenure has too few to tell.
func (j *Judge) logsHeartbeats() bool {
	return slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool {
		return l.HeartbeatInterval() > 0 || slices.ContainsFunc(l.Channels(timeline.Out), func(c timeline.Channel) bool {
			return c.Type == model.MsgApp && countRepeatedEmpty(l, l.Sends(c)) >= repeated
		})
	})
}

// countRepeatedEmpty counts, among the newest of some appends, the empty ones that say nothing new. Only a timer sends those.
func countRepeatedEmpty(l *timeline.Lane, appends []int32) (count int) {
	const newest = 64

	isEmpty := func(e model.Event) bool { return e.Has(model.HasEntries) && e.Entries == 0 }
	for k := max(1, len(appends)-newest); k < len(appends); k++ {
		before, e := l.Event(int(appends[k-1])), l.Event(int(appends[k]))
		if isEmpty(before) && isEmpty(e) && e.Index == before.Index && e.Commit == before.Commit {
			count++
		}
	}
	return count
}

// findLastLead returns the newest line that shows a leader at work.
func (j *Judge) findLastLead() (last timeline.Proof) {
	note := func(p timeline.Proof) { last = j.later(last, p) }

	logsHeartbeats := j.logsHeartbeats()
	for _, l := range j.t.Lanes {
		for _, c := range l.Channels(timeline.Out) {
			if sends := l.Sends(c); slices.Contains(recent.FromLeader, c.Type) && len(sends) > 0 {
				note(l.Proof(int(sends[len(sends)-1])))
			}
		}
		for _, c := range l.Channels(timeline.In) {
			if receipts := l.Receives(c); slices.Contains(recent.FromLeader, c.Type) && len(receipts) > 0 {
				note(l.Proof(int(receipts[len(receipts)-1])))
			}
		}

		// A leader whose heartbeats are not logged is at work for as long as it logs anything.
		if tenures := l.Tenures(); len(tenures) > 0 {
			ten := tenures[len(tenures)-1]
			note(l.Proof(ten.Begin))
			if proposed, ok := l.Last(model.Proposed, ten.End); ok {
				note(proposed)
			}
			if !logsHeartbeats {
				note(l.Proof(ten.End - 1))
			}
		}
	}
	return last
}

// findNoLeader finds writes or campaigns that go on long after the last line of any leader, while a majority runs.
//
//	node1.log  10:00:02 sending message type=AppendEntries    its last line
//	node2.log  10:00:03 proposing
//	node3.log  10:00:15 proposing
func (j *Judge) findNoLeader() *overdue {
	if !j.seesAllVoters() || j.isQuietlyLed() {
		return nil
	}

	last := j.later(j.findLastLead(), j.committed)
	demand, what := j.listAfter(last, model.Proposing), say.Words("writes arrive")
	if !j.isLasting(demand) && last.OK() && j.logsHeartbeats() {
		demand, what = j.listCampaignsAfter(last), say.Words("vote requests are sent")
	}
	if !j.isLasting(demand) {
		return j.findSilentLeader(last)
	}

	// Logs that were cut early show nothing of the time after them. A voter that does not campaign has no lines either, and the others
	// would have sent the one that still logs something.
	isRunning := func(n model.NodeID) bool {
		l := j.t.Lane(n)
		return !last.OK() || l.GoesOn || j.align(l.End())-j.align(demand[0]) >= j.grace/2
	}
	if !j.isQuorum(isRunning) && len(j.listCampaignsAfter(last)) > 0 {
		return nil
	}

	d := &overdue{outcome: model.WriteOverdue, owed: model.OwedLeader, point: catalogue.NoLeader,
		says: newClause("no node acts as the leader, while {} {} over {}",
			say.Count(len(demand)), what, j.timeBetween(demand[0], demand[len(demand)-1])),
		lines: []mark{{demand[0], "no leader from here on"}, {last, "the last sign of a leader"}}}

	proof := j.proveNoLead(demand[0], j.t.Lanes, len(demand))
	if proof.Doubt() == timeline.NoStatement {
		return nil
	}
	return d.restOn(proof, newClause("a leader at work since the quoted line"))
}

// proveNoLead decides whether it counts that some nodes log none of count exchanges with a leader after a line, or else no role. One proof
// is enough, since a leader would send to that node too. The log of a node that still leads gives none: its sends may fail in other words.
func (j *Judge) proveNoLead(due timeline.Proof, lanes []*timeline.Lane, count int) timeline.AbsenceProof {
	others := generic.Filter(lanes, func(l *timeline.Lane) bool {
		_, leads := l.LeadsAtEnd()
		return !leads
	})
	return j.proveOnAny(due, others, count, model.Sent, model.RoleChanged)
}

// findSilentLeader finds a leader that takes writes long after its last message, although it used to send heartbeats, and that no other
// has replaced. last is the newest sign of any leader.
func (j *Judge) findSilentLeader(last timeline.Proof) *overdue {
	ten := j.lastTenure()
	if ten == nil || !last.OK() || ten.Lane.HeartbeatInterval() == 0 {
		return nil
	}

	l := ten.Lane
	writes := l.All(model.Proposing, j.placeAfter(l, last), ten.End)
	end := j.align(l.Proof(ten.End - 1))
	silence := end - j.align(last)
	if len(writes) == 0 || silence < j.grace || end-j.align(writes[0]) < j.grace/4 {
		return nil
	}
	if mayBePaused := 2*l.LongestSilence() > silence && len(j.listCampaignsAfter(last)) == 0; mayBePaused {
		return nil
	}

	d := &overdue{outcome: model.WriteOverdue, owed: model.OwedLeader, point: catalogue.NoLeader, nodes: []model.NodeID{ten.Leader},
		says:  newClause("leader {} has stopped sending, and no other node has been elected", say.ID(j, ten.Leader)),
		lines: []mark{{writes[0], "no leader from here on"}, {last, "the last sign of a leader"}}}
	beats := int(silence / l.HeartbeatInterval())
	proof := j.proveAfter(last, l, beats, model.Sent)
	return d.restOn(proof, newClause("a message from leader {} since the quoted line", say.ID(j, ten.Leader)))
}

// listCampaignsAfter returns the vote requests of the node that sends the most after a line.
func (j *Judge) listCampaignsAfter(p timeline.Proof) (most []timeline.Proof) {
	for _, l := range j.t.Lanes {
		from := j.placeAfter(l, p)
		for _, c := range l.Channels(timeline.Out) {
			sends := l.Sends(c)
			first, _ := slices.BinarySearch(sends, int32(from))
			if !slices.Contains(recent.Campaigns, c.Type) || len(sends)-first <= len(most) {
				continue
			}

			most = nil
			for _, i := range sends[first:] {
				most = append(most, l.Proof(int(i)))
			}
		}
	}
	return most
}

// findFruitlessLeaders finds leaders that follow one another, and commit none of the writes that arrive.
func (j *Judge) findFruitlessLeaders() *overdue {
	if len(j.t.Tenures()) < repeated || !j.seesAllVoters() || j.isQuietlyLed() {
		return nil
	}

	isAccepted := (*timeline.Tenure).IsAccepted
	if !j.showsCommit && slices.ContainsFunc(j.t.Tenures(), isAccepted) { // they may have committed without a line
		return nil
	}

	later := slices.DeleteFunc(slices.Clone(j.t.Tenures()), func(ten *timeline.Tenure) bool {
		return ten.End <= j.placeAfter(ten.Lane, j.committed)
	})
	writes := j.listAfter(j.committed, model.Proposing)
	if len(later) < repeated || !j.isLasting(writes) {
		return nil
	}

	// The first of them may have made the last commit.
	later = slices.DeleteFunc(later, func(ten *timeline.Tenure) bool {
		return j.committed.OK() && ten.Begin < j.placeAfter(ten.Lane, j.committed)
	})
	if len(later) == 0 {
		return nil
	}

	last := later[len(later)-1]
	leaders := countOf(len(later), "leader has", "leaders have")
	d := &overdue{outcome: model.WriteOverdue, owed: model.OwedSteadyLeader, point: catalogue.NoLeader,
		says:  newClause("{} have arrived since the last commit, and {} been elected", sayWrites(writes), leaders),
		lines: []mark{{writes[0], "no commit follows"}, {last.Lane.Proof(last.Begin), "the last of those leaders"}}}
	return d.restOn(j.proveNoCommit(writes[0], len(writes)), newClause("the commit of the last {}", sayWrites(writes)))
}

// ServesAllWrites reports whether writes are logged, each has committed, and a leader has been at work within the last few election
// timeouts. Leaders may then keep changing, and no write fails for it.
func (j *Judge) ServesAllWrites() bool {
	last := j.findLastLead()
	showsService := j.committed.OK() && last.OK() && j.logs(model.Proposing)
	if !j.hasRules || !showsService || len(j.listAfter(j.committed, model.Proposing)) > 0 {
		return false
	}

	return !slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool {
		_, hi := l.Bounds()
		return l.Count(model.ProposalTimedOut, j.placeAfter(l, j.committed), hi) > 0 || j.align(l.End())-j.align(last) > j.grace
	})
}
