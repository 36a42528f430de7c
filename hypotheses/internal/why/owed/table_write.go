package owed

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// These rows read the log of the leader that lasts to the end, by its own clock.

// findRefusals finds a leader that turns each write away because it does not take itself for the leader. Any other error may be the
// application's own.
//
//	proposing        node=1
//	proposal failed  node=1 error="not the leader"
//	sending message  node=1 type=AppendEntries
func (j *Judge) findRefusals() *overdue {
	ten := j.lastingTenure()
	if ten == nil {
		return nil
	}

	l := ten.Lane
	var refusals []timeline.Proof
	for p, ok := l.Last(raftdiag.Replied, ten.End); ok && p.I > ten.Begin; p, ok = l.Last(raftdiag.Replied, p.I) {
		if !strings.Contains(strings.ToLower(p.Event().Text), "leader") {
			break
		}
		refusals = append(refusals, p)
	}
	slices.Reverse(refusals)
	if len(refusals) < repeated || span(refusals) < j.grace {
		return nil
	}

	// A node that has stepped down without a line refuses rightly, and sends no more appends.
	from, last := refusals[0].I, refusals[len(refusals)-1].I
	keepsLeading := slices.ContainsFunc(l.Channels(timeline.Out), func(c timeline.Channel) bool {
		sends := l.Sends(c)
		isOfLeader := c.Type == raftdiag.MsgApp || c.Type == raftdiag.MsgHeartbeat
		return isOfLeader && len(sends) > 0 && int(sends[len(sends)-1]) > refusals[len(refusals)-2].I
	})
	if !keepsLeading || l.Commits(from) > 0 || l.Count(raftdiag.Proposed, from, last) > 0 {
		return nil
	}

	return &overdue{isDown: true, nodes: []raftdiag.NodeID{ten.Leader},
		says:  fmt.Sprintf("leader %s refuses %s in a row", ten.Leader, phrase.CountOf(len(refusals), "write")),
		lines: []mark{{refusals[0], "the first refusal"}}}
}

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
		lines = []mark{{created, fmt.Sprint("entry ", index)}, {next, "the next entry"}, {committed, "only now"}}
	}

	return &overdue{nodes: []raftdiag.NodeID{ten.Leader}, lines: lines,
		says: fmt.Sprintf("leader %s commits each entry only when the next write arrives", ten.Leader)}
}

// isAcceptedEarly reports whether a majority's accepts of an entry reach the leader after position from, and at least some rounds before
// position to.
func (j *Judge) isAcceptedEarly(l *timeline.Lane, index raftdiag.Index, from, to, rounds int) bool {
	accepted := map[raftdiag.NodeID]bool{l.Node: true}
	for request, response := range l.Responses(from, to) {
		e, reply := l.Event(request), l.Event(response)
		carries := e.Kind == raftdiag.Sent && e.Index+raftdiag.Index(e.Entries) >= index
		if !carries || !reply.Has(raftdiag.HasReject) || reply.Reject {
			continue
		}

		// While an append is in flight, a reply without an index may be that to an earlier one, and so a round too early.
		if passed := l.Rounds(response, to); passed >= max(rounds, 2) || passed >= rounds && !hasAppendInFlight(l, e.To, to) {
			accepted[e.To] = true
		}
	}
	return len(j.voters) > 1 && 2*len(accepted) > len(j.voters)
}

// hasAppendInFlight reports whether a node has sent a peer more appends than it has had replies before a position.
func hasAppendInFlight(l *timeline.Lane, peer raftdiag.NodeID, at int) bool {
	sent, _ := slices.BinarySearch(l.Sends(timeline.Channel{From: l.Node, To: peer, Type: raftdiag.MsgApp}), int32(at))
	heard, _ := slices.BinarySearch(l.Receives(timeline.Channel{From: peer, To: l.Node, Type: raftdiag.MsgAppResp}), int32(at))
	return sent > heard
}

// findGrowingBacklog finds a leader that commits more slowly than writes arrive, so that each waits longer than the one before.
func (j *Judge) findGrowingBacklog() *overdue {
	const samples = 5 // one grace apart; a burst is over by then

	ten := j.lastingTenure()
	if ten == nil {
		return nil
	}

	l := ten.Lane
	var backlogs, commits []raftdiag.Index
	var first int
	for k := range samples {
		at := ten.End
		if k > 0 {
			at, _ = l.PlaceAt(l.StampNear(ten.End-1) - raftdiag.Stamp(k)*raftdiag.Stamp(j.grace))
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

	oldest := l.Reaches(l.LastAt, commits[0]+1)
	if !oldest.OK() || oldest.I >= j.dueIn(ten) || backlogs[0] < 2*backlogs[samples-1] {
		return nil
	}
	return &overdue{nodes: []raftdiag.NodeID{ten.Leader},
		says: fmt.Sprintf("leader %s commits more slowly than writes arrive: its backlog has grown from %d to %d entries",
			ten.Leader, backlogs[samples-1], backlogs[0]),
		lines: []mark{{l.Proof(first), "the backlog grows from here on"}, {oldest, "the oldest entry that still waits"}}}
}

// IsCatchingUp reports whether the last leader has a growing backlog, and has just committed part of it. Its oldest entry has then
// waited for long, and is not stuck.
func (j *Judge) IsCatchingUp() bool {
	if j.findGrowingBacklog() == nil {
		return false
	}

	ten := j.lastingTenure()
	shortlyBefore, _ := ten.Lane.PlaceAt(ten.Lane.StampNear(ten.End-1) - raftdiag.Stamp(j.grace/2))
	return ten.Lane.Commits(shortlyBefore) > 0
}

// findFailingWrites finds writes that time out on the leader while its commit index rises.
//
//	committed        node=1 commit=7
//	proposal failed  node=1 index=7 error=timeout
func (j *Judge) findFailingWrites() *overdue {
	ten := j.lastingTenure()
	if ten == nil || ten.Lane.Count(raftdiag.ProposalTimedOut, ten.Begin, ten.End) < repeated-1 {
		return nil
	}

	l := ten.Lane
	from := ten.Begin
	if done := findLastSuccess(l, ten.Begin, ten.End); done.OK() {
		from = done.I
	}

	// Where no success is ever logged, the writes that did not time out may have succeeded.
	timeouts, writes := l.All(raftdiag.ProposalTimedOut, from, ten.End), l.Count(raftdiag.Proposing, from, j.dueIn(ten))
	isEach := len(timeouts) >= repeated-1 && (2*len(timeouts) > writes || from > ten.Begin)
	if isEach && writes >= repeated-1 && j.commitsMeanwhile(ten, timeouts) {
		return &overdue{isDown: true, nodes: []raftdiag.NodeID{ten.Leader},
			says:  fmt.Sprintf("writes time out on leader %s, although it commits entries: %d in a row", ten.Leader, len(timeouts)),
			lines: []mark{{timeouts[0], "no write succeeds after this"}}}
	}

	// The writes of a past outage time out within a few graces.
	const recentGraces = 3
	from, _ = l.PlaceAt(l.StampNear(ten.End-1) - raftdiag.Stamp(recentGraces*j.grace))
	from = max(from, ten.Begin)
	timeouts, writes = l.All(raftdiag.ProposalTimedOut, from, ten.End), l.Count(raftdiag.Proposing, from, ten.End)
	isLastingShare := len(timeouts) >= repeated && 3*len(timeouts) >= writes && timeouts[len(timeouts)-1].I >= j.dueIn(ten)
	if !isLastingShare || span(timeouts) < j.grace {
		return nil
	}
	if !findLastSuccess(l, ten.Begin, timeouts[0].I).OK() || !j.commitsMeanwhile(ten, timeouts) {
		return nil
	}
	return &overdue{nodes: []raftdiag.NodeID{ten.Leader},
		says:  fmt.Sprintf("%d of the last %d writes timed out on leader %s", len(timeouts), max(writes, len(timeouts)), ten.Leader),
		lines: []mark{{timeouts[0], ""}}}
}

// commitsMeanwhile reports whether the leader's commit index rises shortly before the last of some timeouts, and among those.
// It stands still before the timeouts of a stall.
func (j *Judge) commitsMeanwhile(ten *timeline.Tenure, timeouts []timeline.Proof) bool {
	l := ten.Lane
	risesIn := func(from, to int) bool { return l.Commits(from) > l.Commits(to) }

	timeouts = timeouts[max(0, len(timeouts)-repeated-1):]
	first, last := timeouts[0].I, timeouts[len(timeouts)-1].I
	committed, _ := l.CommitAt(last)
	appended, _ := l.LastAt(first)
	isOfCommitted := func(p timeline.Proof) bool {
		commit, _ := l.CommitAt(p.I)
		e := p.Event()
		return e.Has(raftdiag.HasIndex) && e.Index <= commit
	}
	if isOfCommitted(timeouts[0]) && isOfCommitted(timeouts[len(timeouts)-1]) {
		return true
	}

	before, _ := l.PlaceAt(l.StampNear(first) - raftdiag.Stamp(j.grace))
	return risesIn(max(before, ten.Begin), first) && risesIn(first, last) && committed >= appended
}

// findLastSuccess returns the last result of a write in [lo, hi) that has no error.
func findLastSuccess(l *timeline.Lane, lo, hi int) timeline.Proof {
	for p, ok := l.Last(raftdiag.Replied, hi); ok && p.I >= lo; p, ok = l.Last(raftdiag.Replied, p.I) {
		if p.Event().Text == "" {
			return p
		}
	}
	return timeline.Proof{}
}
