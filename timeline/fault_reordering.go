package timeline

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A transport that reorders messages produces states that look broken. They are faults only while the follower makes no
// progress.

// StuckBelowMatch returns the first Progress row of a series in which peer has next <= match and waits too long for an
// entry. raft-rs has such rows after a stale rejection, until it sends the next append.
func (ten *Tenure) StuckBelowMatch(peer model.NodeID, p Patience) (Proof, bool) {
	l := ten.Lane
	for from := ten.Begin; ; {
		first, ok := l.nextBehind(peer, from, ten.End)
		if !ok {
			return Proof{}, false
		}

		match, end := model.Index(l.rec(first.I).a), ten.End
		for _, i := range positionsIn(l.progressRows(peer), first.I, ten.End) {
			if r := l.rec(int(i)); r.b > r.a || model.Index(r.a) > match {
				end = int(i)
				break
			}
		}

		if ten.waitsAt(match, first.I, end, p) {
			return first, !ten.advancesAtMatch(peer, p)
		}
		from = max(end, first.I+1)
	}
}

// advancesAtMatch reports whether a follower's match index keeps rising while no row has a next index above it. The program then
// counts the two in another way, and such rows show no fault.
func (ten *Tenure) advancesAtMatch(peer model.NodeID, p Patience) bool {
	rises, match := 0, model.Index(0)
	for _, i := range positionsIn(ten.Lane.progressRows(peer), ten.Begin, ten.End) {
		e := ten.Lane.Event(int(i))
		if e.Next > e.Match {
			return false
		}
		if e.Match > match {
			rises, match = rises+1, e.Match
		}
	}
	return rises >= p.Rounds
}

// waitsAt reports whether a follower that stays at match in [lo, hi) holds up an entry for longer than the patience.
func (ten *Tenure) waitsAt(match model.Index, lo, hi int, p Patience) bool {
	l := ten.Lane
	if commit, ok := l.CommitAt(hi); !ok || commit >= match { // otherwise the matched entry itself is pending
		lo += sort.Search(hi-lo, func(k int) bool { last, _ := l.LastAt(lo + k + 1); return last > match })
	}

	switch {
	case lo == hi:
		return false
	case hi < ten.End:
		// Resends and the heartbeats of reads come in bursts, and count as rounds.
		wait := l.elapsed(lo, hi)
		return l.Passed(p, healedFactor, lo, hi) && (wait == 0 || wait >= minOverdue)
	}
	return p.Complete || l.Passed(p, 1, lo, hi) && !l.atOnce(lo, hi) && !ten.isSettling(lo, p)
}

// MayBeReordered reports whether the rejections from first to last, which are the end of responses, may belong to appends
// that overtook each other. Such rejections come in one burst. Either an accept of that term already covers them, or the
// log ends before the leader has had time to retry.
func (l *Lane) MayBeReordered(responses []int32, first, last int, p Patience) bool {
	rejection := l.rec(last)
	isAccepted := func(index model.Index) bool {
		return slices.ContainsFunc(responses, func(i int32) bool {
			r := l.rec(int(i))
			return r.accepts(index) && r.mayHaveTerm(rejection.term())
		})
	}

	if l.endsSoonAfter(first, p) && isAccepted(1) { // the logs have matched in this term
		return true
	}
	if l.beats(l.lo, l.hi) == 0 || l.beats(first, last) >= p.Rounds {
		return false
	}
	return l.beats(first, l.hi) < p.Rounds && !p.Complete || isAccepted(rejection.index())
}

// settleBeats is how many heartbeats a link that reorders may go without progress: the longest usual election timeout. On a
// busy machine, the rejections and retries of a correct program take ten or more.
const settleBeats = 2 * electionBeats

// settleTime limits that wait where heartbeats are slow, because clients time out whatever the reason.
const settleTime = 2 * time.Second

// isSettling reports whether the log ends too soon after position since to tell a stall from the retries that follow
// reordered appends, or from a short pause.
func (ten *Tenure) isSettling(since int, p Patience) bool {
	l := ten.Lane
	if stop, ok := l.FinalStop(); ten.End < l.hi && (!ok || ten.End < stop.I) {
		return false
	}
	hasCommitted := len(stepsBetween(l.commits, ten.Begin, ten.End)) > 0
	return hasCommitted && l.endsSoonAfter(since, p) && (ten.showsReordering() || ten.mayBePause(since))
}

// shortPause is the shortest election timeout that the Raft paper suggests. A busy machine delays a process that long.
const shortPause = 150 * time.Millisecond

// mayBePause reports whether the leader has waited for less than shortPause since position i. Heartbeats
// faster than minBeatInterval come from a simulator, whose timestamps do not measure the wait.
func (ten *Tenure) mayBePause(i int) bool {
	l := ten.Lane
	return l.elapsed(i, l.hi) < shortPause && int64(l.HeartbeatInterval()) >= minBeatInterval
}

// endsSoonAfter reports whether a log with heartbeats and timestamps ends within settleBeats of position i.
func (l *Lane) endsSoonAfter(i int, p Patience) bool {
	if p.Complete || l.Prints(Out, model.MsgHeartbeat)+l.Prints(In, model.MsgHeartbeat) == 0 || l.beats(i, l.hi) >= settleBeats {
		return false
	}
	wait := l.elapsed(i, l.hi)
	return wait > 0 && wait < min(p.Clock, settleTime)
}

// beats counts the heartbeat rounds that the node sends or receives in (i, j).
func (l *Lane) beats(i, j int) int {
	return max(countBetween(l.rounds[beatRound], i, j), countBetween(l.rounds[heardRound], i, j))
}

// showsReordering reports whether a follower rejects an append after it has accepted one in this tenure. Its log matches the
// leader's, so a message was overtaken or lost.
func (ten *Tenure) showsReordering() bool {
	l := ten.Lane
	if _, _, hasLostEntries := l.TakenBack(); hasLostEntries {
		return false
	}

	isReject := func(i int32) bool { return l.rec(int(i)).isReject() }
	for c, positions := range l.receives.all() {
		if c.Type != model.MsgAppResp {
			continue
		}

		responses := positionsIn(positions, ten.FirstAccept(c.From, 1), ten.End)
		if slices.ContainsFunc(responses, isReject) && !ten.rejectsAtMatch(c.From, responses) {
			return true
		}
	}
	return false
}

// rejectsAtMatch is TakenBack for rejections without an index. Only an append that starts above the match index can have
// overtaken another, so far more rejections than such appends have another reason.
func (ten *Tenure) rejectsAtMatch(peer model.NodeID, responses []int32) bool {
	l := ten.Lane
	rejections := 0
	for _, i := range slices.Backward(responses) {
		if r := l.rec(int(i)); !r.isReject() || r.has(model.HasIndex) {
			break
		}
		rejections++
	}

	match, _ := ten.Match(peer)
	appends := positionsIn(l.Sends(Channel{ten.Leader, peer, model.MsgApp}), ten.Begin, ten.End)
	above := len(slices.DeleteFunc(slices.Clone(appends), func(i int32) bool { return l.rec(int(i)).index() <= match }))
	return len(appends) > 0 && l.rec(int(appends[0])).has(model.HasIndex) && rejections >= above+healedFactor*DefaultPatience.Rounds
}
