package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A refusal is a follower's repeated rejection of appends at one index.
type refusal struct {
	follower, leader model.NodeID
	index            model.Index
	times            int
	isCommitted      bool // the follower has committed that index
	first, last      timeline.Proof
}

// findEndlessRejections looks for followers whose rejections never end. A correct leader backs up by one entry per
// rejection, or follows the hint, until it reaches an index at which both logs agree (Raft, section 5.3).
func (in *input) findEndlessRejections() (spans []*span) {
	reported := map[[2]model.NodeID]bool{}
	for _, l := range in.timeline.Lanes {
		for _, d := range [...]timeline.Direction{timeline.In, timeline.Out} {
			for _, c := range l.Channels(d) {
				if c.Type != model.MsgAppResp || reported[[2]model.NodeID{c.From, c.To}] {
					continue
				}

				positions := l.Receives(c)
				if d == timeline.Out {
					positions = l.Sends(c)
				}

				r, ok := in.findRejections(l, positions)
				if !ok || in.rejectsAfterBreak(c.From) {
					continue
				}

				isOfDeposed := in.acceptsLaterLeader(c) || in.deposesLeader(c.To, r.first) || isByLeader(in.timeline, c.From, r.last)
				if !isOfDeposed {
					r.follower, r.leader = c.From, c.To
					reported[[2]model.NodeID{c.From, c.To}] = true
					spans = append(spans, in.judgeRejections(r))
				}
			}
		}
	}
	return spans
}

// deposesLeader reports whether a rejection has the later term of another leader, and its recipient adopts that term. That is
// the correct response to a leader that has missed an election.
func (in *input) deposesLeader(leader model.NodeID, rejection timeline.Proof) bool {
	l := in.timeline.Lane(leader)
	term, hasTerm := rejection.Term()
	if l == nil || !hasTerm || len(l.Tenures()) == 0 {
		return false
	}

	hasSuccessor := slices.ContainsFunc(in.timeline.Leaders(), func(c timeline.Claim) bool { return c.Term >= term && c.Leader != leader })
	return hasSuccessor && l.Tenures()[len(l.Tenures())-1].Term < term && l.Term() >= term
}

// isByLeader reports whether node n leads the term of its rejection, or a later one. It is right to reject a deposed leader's backlog.
func isByLeader(t *timeline.Timeline, n model.NodeID, rejection timeline.Proof) bool {
	term, hasTerm := rejection.Term()
	return hasTerm && slices.ContainsFunc(t.Leaders(), func(c timeline.Claim) bool { return c.Leader == n && c.Term >= term })
}

// acceptsLaterLeader reports whether the responses of a channel go to a former leader, and the last one has an accept of their sender.
func (in *input) acceptsLaterLeader(c timeline.Channel) bool {
	ten := in.lastTenure()
	return ten != nil && c.To != 0 && ten.Leader != c.To && ten.FirstAccept(c.From, 0) < ten.End
}

// rejectsAfterBreak reports whether a follower lags because the append or the snapshot that it needs stops at an earlier stage. Its
// rejections of later appends are then correct.
func (in *input) rejectsAfterBreak(n model.NodeID) bool {
	ten := in.lastTenure()
	if ten == nil || ten.Leader == n {
		return false
	}

	isUndelivered := func(s *span) bool { return s.MemberPoint == causes.NoDelivery }
	if l := in.timeline.Lane(n); l != nil && in.isLibraryTrace() && slices.ContainsFunc(in.findStuckSnapshot(l), isUndelivered) {
		return true
	}

	s, isBehind := ten.Behind(n, in.patience)
	if !isBehind {
		return false
	}
	p := in.timeline.Place(&s, n, in.patience)
	return p.Stop < timeline.Matched && p.Ledger.Stages[p.Stop].IsBroken()
}

// findRejections examines the responses at the given positions that follow the last accept.
func (in *input) findRejections(l *timeline.Lane, positions []int32) (r refusal, ok bool) {
	count := map[model.Index]int{}
	isCommitted := true // all are at an entry that the follower has committed, which no leader may lack
	for _, i := range slices.Backward(positions) {
		p := l.Proof(int(i))
		e := p.Event()
		isAtCommit := e.Has(model.HasIndex|model.HasCommit) && e.Index > 0 && e.Index == e.Commit
		isCommitted = isCommitted && isAtCommit
		if !e.Reject && isCommitted {
			continue // a follower responds to a stale append with its commit index, and appends nothing
		} else if !e.Reject {
			break
		}

		if !r.last.OK() {
			r.last = p
		}

		r.first = p
		if e.Has(model.HasIndex) {
			count[e.Index]++
			if count[e.Index] > r.times {
				r.times = count[e.Index]
				r.index = e.Index
				r.isCommitted = isCommitted
			}
		}
	}

	isRepeated := r.times > in.patience.Rounds || r.isCommitted && r.times > 1
	return r, isRepeated && !l.RestartBetween(r.first.I, r.last.I) && !l.MayBeReordered(positions, r.first.I, r.last.I, in.patience)
}

// isBackingOff reports whether the last of some rejections are at falling indexes: the leader
// is still searching for the entry at which the two logs agree.
func isBackingOff(rejects []timeline.Proof, rounds int) bool {
	n := len(rejects)
	return n > 1 && rejects[n-1].Event().Index < rejects[max(0, n-1-2*rounds)].Event().Index
}

// judgeRejections reports a fault of one follower if the group commits afterwards, and otherwise suspects a lost quorum.
func (in *input) judgeRejections(r refusal) *span {
	leader := say.Words("the leader")
	if r.leader != 0 {
		leader = say.Clause("leader {}", say.ID(in, r.leader))
	}
	summary := say.Format("node {} keeps rejecting appends from {} at entry {} ({})",
		say.ID(in, r.follower), leader, sayIndex(r.last, r.index), say.Times(r.times))
	if r.isCommitted {
		summary += ", although it has committed that entry"
	}

	found := []cause{{causes.Rejected, []model.NodeID{r.follower}, summary,
		check.AddQuotes(in.quote(r.first, "first in the incident"), in.quote(r.last, "the last rejection")...)}}
	if in.findCommitSince(r.first).OK() {
		degraded := in.newDegraded(r.first, found, summary)
		degraded.stopMember(timeline.Matched, r.leader)
		return degraded
	}

	return in.suspect(in.newSpan(check.Down, r.first, termAt(r.first), summary, found...), catalogue.NoQuorum,
		"add the logs of the other nodes to show whether a majority accepts", "the logs of the other nodes")
}
