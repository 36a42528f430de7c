package owed

import (
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// These rows compare the logs of several nodes, so they need those of all voters: any other might lead and commit.

func (j *Judge) seesAllVoters() bool {
	return !j.options.HasUnreadMember && !slices.ContainsFunc(j.voters, func(n raftdiag.NodeID) bool { return j.t.Lane(n) == nil })
}

// align returns the time of a line on the common clock. Relating the clocks is costly, so a row first checks what it can without.
func (j *Judge) align(p timeline.Proof) time.Duration {
	if j.offsets == nil {
		j.offsets = recent.Offsets(j.t)
	}
	return timeOf(p) - j.offsets[p.Lane]
}

// placeAfter returns the first position of a lane that is later than a line of any lane. Without a line, that is its start.
func (j *Judge) placeAfter(l *timeline.Lane, p timeline.Proof) int {
	if !p.OK() {
		lo, _ := l.Bounds()
		return lo
	}
	if p.Lane == l {
		return p.I + 1
	}

	at := j.align(p)
	i, _ := l.PlaceAt(raftdiag.Stamp(at+j.offsets[l]) + 1)
	return i
}

// findLastCommit returns the highest commit index of any node, and the first line that shows it. isShown is false if no line has one.
func (j *Judge) findLastCommit() (commit raftdiag.Index, by timeline.Proof, isShown bool) {
	for _, l := range j.t.Lanes {
		_, hi := l.Bounds()
		for _, valueAt := range []func(int) (raftdiag.Index, bool){l.CommitAt, l.AppliedAt} {
			value, ok := valueAt(hi)
			isShown = isShown || ok
			if value == 0 || value < commit {
				continue
			}
			if p := l.Reaches(valueAt, value); p.OK() && (value > commit || j.align(p) < j.align(by)) {
				commit, by = value, p
			}
		}
	}
	return commit, by, isShown
}

// listWritesAfter returns the proposals that arrive after a line, in the order of time.
func (j *Judge) listWritesAfter(p timeline.Proof) (writes []timeline.Proof) {
	for _, l := range j.t.Lanes {
		_, hi := l.Bounds()
		writes = append(writes, l.All(raftdiag.Proposing, j.placeAfter(l, p), hi)...)
	}
	slices.SortStableFunc(writes, func(a, b timeline.Proof) int { return int(j.align(a) - j.align(b)) })
	return writes
}

// isLasting reports whether some lines in the order of time are repeated, and go on for longer than anything may take.
func (j *Judge) isLasting(lines []timeline.Proof) bool {
	return len(lines) >= repeated && j.align(lines[len(lines)-1])-j.align(lines[0]) >= j.grace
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
			return c.Type == raftdiag.MsgApp && countRepeatedEmpty(l, l.Sends(c)) >= repeated
		})
	})
}

// countRepeatedEmpty counts, among the newest of some appends, the empty ones that say nothing new. Only a timer sends those.
func countRepeatedEmpty(l *timeline.Lane, appends []int32) (count int) {
	const newest = 64

	isEmpty := func(e raftdiag.Event) bool { return e.Has(raftdiag.HasEntries) && e.Entries == 0 }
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
	note := func(p timeline.Proof) {
		if p.OK() && (!last.OK() || j.align(p) > j.align(last)) {
			last = p
		}
	}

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
			if proposed, ok := l.Last(raftdiag.Proposed, ten.End); ok {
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
	showsLeaders := j.logs(raftdiag.Sent) || j.logs(raftdiag.RoleChanged)
	if !showsLeaders || !j.seesAllVoters() || j.isQuietlyLed() {
		return nil
	}

	last := j.findLastLead()
	if _, committed, _ := j.findLastCommit(); committed.OK() && (!last.OK() || j.align(committed) > j.align(last)) {
		last = committed
	}

	demand, what := j.listWritesAfter(last), "writes arrive"
	if !j.isLasting(demand) && last.OK() && j.logsHeartbeats() {
		demand, what = j.listCampaignsAfter(last), "vote requests are sent"
	}
	if !j.isLasting(demand) {
		return j.findSilentLeader(last)
	}

	// Logs that were cut early show nothing of the time after them. A voter that does not campaign has no lines either, and the others
	// would have sent the one that still logs something.
	running := slices.DeleteFunc(slices.Clone(j.voters), func(n raftdiag.NodeID) bool {
		l := j.t.Lane(n)
		return last.OK() && !l.GoesOn && j.align(l.End())-j.align(demand[0]) < j.grace/2
	})
	if 2*len(running) <= len(j.voters) && len(j.listCampaignsAfter(last)) > 0 {
		return nil
	}

	wait := j.align(demand[len(demand)-1]) - j.align(demand[0])
	return &overdue{isDown: true,
		says:  fmt.Sprintf("no node acts as the leader, while %s %s over %s", phrase.Count(len(demand)), what, phrase.Duration(wait)),
		lines: []mark{{demand[0], "no leader from here on"}, {last, "the last sign of a leader"}}}
}

// findSilentLeader finds a leader that takes writes long after its last message, although it used to send heartbeats, and that no other
// has replaced. last is the newest sign of any leader.
func (j *Judge) findSilentLeader(last timeline.Proof) *overdue {
	ten := j.lastTenure()
	if ten == nil || !last.OK() || ten.Lane.HeartbeatInterval() == 0 {
		return nil
	}

	l := ten.Lane
	writes := l.All(raftdiag.Proposing, j.placeAfter(l, last), ten.End)
	end := j.align(l.Proof(ten.End - 1))
	silence := end - j.align(last)
	if len(writes) == 0 || silence < j.grace || end-j.align(writes[0]) < j.grace/4 {
		return nil
	}
	if mayBePaused := 2*l.LongestSilence() > silence && len(j.listCampaignsAfter(last)) == 0; mayBePaused {
		return nil
	}

	return &overdue{isDown: true, nodes: []raftdiag.NodeID{ten.Leader},
		says:  fmt.Sprintf("leader %s has stopped sending, and no other node has been elected", ten.Leader),
		lines: []mark{{writes[0], "no leader from here on"}, {last, "the last sign of a leader"}}}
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

	_, committed, isShown := j.findLastCommit()
	isAccepted := (*timeline.Tenure).IsAccepted
	if !isShown && slices.ContainsFunc(j.t.Tenures(), isAccepted) { // they may have committed without a line
		return nil
	}

	later := slices.DeleteFunc(slices.Clone(j.t.Tenures()), func(ten *timeline.Tenure) bool {
		return ten.End <= j.placeAfter(ten.Lane, committed)
	})
	writes := j.listWritesAfter(committed)
	if len(later) < repeated || !j.isLasting(writes) {
		return nil
	}

	last := later[len(later)-1]
	return &overdue{isDown: true,
		says:  fmt.Sprintf("%d leaders in a row have committed none of %s", len(later), phrase.CountOf(len(writes), "proposal")),
		lines: []mark{{writes[0], "no commit follows"}, {last.Lane.Proof(last.Begin), "the last of those leaders"}}}
}

// findUncommittedTimeouts finds writes that time out after the last commit of any node.
func (j *Judge) findUncommittedTimeouts() *overdue {
	if !j.logs(raftdiag.ProposalTimedOut) || !j.seesAllVoters() || j.isQuietlyLed() {
		return nil
	}
	commit, committed, isShown := j.findLastCommit()
	writes := j.listWritesAfter(committed)
	if !isShown || len(writes) == 0 {
		return nil
	}

	// A timeout soon after the first of those writes may be that of an earlier one, which a new leader replaced.
	var timeouts []timeline.Proof
	for _, l := range j.t.Lanes {
		_, hi := l.Bounds()
		from := j.placeAfter(l, writes[0])
		if l.Count(raftdiag.Proposing, j.placeAfter(l, committed), hi) > 0 {
			timeouts = append(timeouts, l.All(raftdiag.ProposalTimedOut, from, hi)...)
		}
	}
	if len(timeouts) < repeated || !j.isLasting(writes) {
		return nil
	}

	return &overdue{isDown: true,
		says:  fmt.Sprintf("%s time out, and the commit index stays at %d", phrase.CountOf(len(timeouts), "write"), commit),
		lines: []mark{{writes[0], "no commit follows"}, {timeouts[len(timeouts)-1], ""}}}
}

// findReusedIndex finds a leader that gives a write the index of an entry that an earlier leader has committed.
//
//	node1.log  committed commit=13     in term 1
//	node3.log  proposed  index=7 term=5
func (j *Judge) findReusedIndex() *overdue {
	var committed timeline.Proof // the highest so far
	var highest raftdiag.Index
	for _, ten := range j.t.Tenures() {
		// One of the two numbers may be a length, so an equal one proves nothing.
		first, ok := ten.Lane.First(raftdiag.Proposed, ten.Begin, ten.End)
		if ok && first.Event().Set.Has(raftdiag.HasIndex) && first.Event().Index < highest && first.Event().Term == ten.Term {
			return &overdue{nodes: []raftdiag.NodeID{ten.Leader},
				says: fmt.Sprintf("committed entries are replaced: leader %s gives a write the index %d, although entry %d has committed",
					ten.Leader, first.Event().Index, highest),
				lines: []mark{{first, "reuses a committed index"}, {committed, "in an earlier term"}}}
		}

		if last, ok := ten.Lane.Last(raftdiag.Committed, ten.End); ok && last.I >= ten.Begin && last.Event().Commit > highest {
			committed, highest = last, last.Event().Commit
		}
	}
	return nil
}

// ServesAllWrites reports whether writes are logged, each has committed, and a leader has been at work within the last few election
// timeouts. Leaders may then keep changing, and no write fails for it.
func (j *Judge) ServesAllWrites() bool {
	_, committed, _ := j.findLastCommit()
	last := j.findLastLead()
	if !committed.OK() || !last.OK() || !j.logs(raftdiag.Proposing) || len(j.listWritesAfter(committed)) > 0 {
		return false
	}

	return !slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool {
		_, hi := l.Bounds()
		return l.Count(raftdiag.ProposalTimedOut, j.placeAfter(l, committed), hi) > 0 || j.align(l.End())-j.align(last) > j.grace
	})
}
