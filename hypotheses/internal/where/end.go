package where

import (
	"slices"
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// An End is the state of the writes at the end of a trace. It confirms no hypothesis: a test may fail, or stop its nodes, while
// a write is merely under way.
type End struct {
	Group    *raftdiag.Group // for its nodes and ledgers
	Timeline *timeline.Timeline
	Patience timeline.Patience

	HidesCommits bool // the trace does not record commits
}

// Rows returns H1 to H5 for the oldest uncommitted write, or for all writes if none waits.
func (end End) Rows() []raftdiag.HypothesisRow {
	weigh := weighWithoutLeader
	if w := end.findWaiting(); w != nil {
		weigh = w.weigh
	} else if ten := end.findLeader(); ten != nil {
		weigh = func(st step) (raftdiag.Mark, fact) { return end.weighCommitted(ten, st) }
	}

	var rows []raftdiag.HypothesisRow
	for _, st := range steps {
		if st.id != "" {
			rows = append(rows, st.row(weigh(st)))
		}
	}
	return rows
}

// Waiting returns the write that Rows counts, followed to each voter, or nil if none waits.
func (end End) Waiting() *raftdiag.Episode {
	w := end.findWaiting()
	if w == nil {
		return nil
	}
	w.Episode.Term = new(uint64(w.entry.Stall.Tenure.Term))
	return w.Episode
}

// findWaiting returns the oldest uncommitted entry of the last leader, or nil.
func (end End) findWaiting() *waitingEntry {
	ten := end.findLeader()
	if ten == nil || end.HidesCommits || len(end.Group.Voters) <= 1 {
		return nil
	}

	s, ok := ten.Waiting()
	if !ok {
		return nil
	}
	return end.follow(&s)
}

func weighWithoutLeader(st step) (raftdiag.Mark, fact) {
	if st.id == "H1" {
		return raftdiag.MarkNotReached, say("not reached: no leader at the end of the trace")
	}
	return raftdiag.MarkNotReached, notReached
}

// findLeader returns the newest leadership, or nil if its node or a majority has left that term.
func (end End) findLeader() *timeline.Tenure {
	tenures := end.Timeline.Tenures()
	if len(tenures) == 0 {
		return nil
	}

	ten := tenures[len(tenures)-1]
	later := generic.Filter(end.Group.Nodes, func(n raftdiag.NodeState) bool { return generic.Deref(n.Term) > uint64(ten.Term) })

	// A leader also steps down while a test shuts its nodes down, so that counts only if the trace goes on.
	_, hi := ten.Lane.Bounds()
	hasResigned := ten.Ended == "stepped down" && ten.End < hi && ten.Lane.Outlasts(ten.End, end.Patience.Clock)
	if ten.Ended == "term" || hasResigned || 2*len(later) > len(end.Group.Nodes) {
		return nil
	}
	return ten
}

// weighCommitted decides a step by the whole trace, where no write waits.
func (end End) weighCommitted(ten *timeline.Tenure, st step) (raftdiag.Mark, fact) {
	counts := describeLedgers(end.Group, st)
	appends := sumPairs(end.Group, "MsgApp")
	isAllLost := appends.Sent > 0 && appends.Delivered == 0
	names := answer.NameMessages(end.Group)

	switch {
	case st.id == "H1" && isAllLost && HidesTransport(end.Group):
		return raftdiag.MarkUndecided, say("%s %s created; sending is not traced", phrase.Count(appends.Sent), names.Append)
	case st.id == "H3" && isAllLost:
		return raftdiag.MarkUndecided, say("undecided: 0 of %s %s received", phrase.Count(appends.Sent), names.Append)
	case st.id >= "H4" && end.HidesCommits:
		return raftdiag.MarkUndecided, say("commits are not traced")
	case counts.text == "":
		return raftdiag.MarkNotReached, say("not reached: none in this trace")
	case st.id != "H4" || !answer.IsHandWritten(end.Group):
		return raftdiag.MarkShown, counts
	}

	// A hand-written Raft may commit without a majority, so its commit index does not stand for the acknowledgements.
	commit, _ := ten.Lane.CommitAt(ten.End)
	if commit == 0 {
		return raftdiag.MarkNotReached, say("not reached: the last leader has committed nothing")
	}
	last := end.follow(&timeline.Stall{Tenure: ten, Index: commit, Last: commit, Commit: commit - 1, From: ten.Begin, To: ten.End, Open: true})
	if last.vote(timeline.Matched) != quorum.VoteWon {
		return raftdiag.MarkUndecided, last.describeMatched().after("undecided: ")
	}
	return raftdiag.MarkShown, last.describeMatched()
}

// A waitingEntry is an entry that has not committed yet, however briefly it has waited.
type waitingEntry struct {
	*entryRows
	entry *Entry
	gate  timeline.Gate // the first that no quorum has passed
}

func (end End) follow(s *timeline.Stall) *waitingEntry {
	w := &waitingEntry{entry: Follow(end.Timeline, s, end.Patience), gate: timeline.Sent}
	for w.gate < timeline.Committed && w.vote(w.gate) == quorum.VoteWon {
		w.gate++
	}

	e := &raftdiag.Episode{Leader: new(s.Tenure.Leader.String()), Index: new(uint64(s.Index)), Gate: new(w.gate.String())}
	for i := range w.entry.Places {
		e.Followers = append(e.Followers, w.entry.Describe(&w.entry.Places[i]))
	}
	if HidesTransport(end.Group) {
		HideSending(e)
	}
	w.entryRows = newEntryRows(&Stop{Group: end.Group, Episode: e})
	return w
}

// vote reports whether a quorum has passed a gate. A voter that the test stopped afterwards still counts.
func (w *waitingEntry) vote(g timeline.Gate) quorum.VoteResult {
	votes := map[raftdiag.NodeID]bool{}
	for _, p := range w.entry.Places {
		votes[p.Node] = p.Stop > g
	}
	return w.entry.Voters.Vote(votes)
}

func (w *waitingEntry) weigh(st step) (raftdiag.Mark, fact) {
	here := w.gate.String()
	passed := w.followers.thatPassed(st.gate)
	switch {
	case st.gate == here, st.id == "H3" && w.gate == timeline.Heard:
		return raftdiag.MarkUndecided, w.describeWait()
	case slices.Index(answer.Gates, st.gate) > slices.Index(answer.Gates, here):
		return raftdiag.MarkNotReached, notReached
	case st.id == "H4":
		return raftdiag.MarkShown, w.describeMatched()
	case len(passed) == 0: // the leader is a quorum by itself
		return raftdiag.MarkNotReached, notReached
	case senderGates[here] == st.gate && len(passed.withUnseenSend(st)) > 0:
		return raftdiag.MarkUndecided, w.describeCreated(st, passed.withUnseenSend(st))
	}
	return raftdiag.MarkShown, w.describeSuccess(st, passed.withSeenSend(st))
}

// describeWait gives the age of the entry, and the nodes for which it waits.
func (w *waitingEntry) describeWait() fact {
	s := w.entry.Stall
	from, to := s.Tenure.Lane.StampNear(s.From), s.Tenure.Lane.StampNear(s.To-1)
	f := say("undecided: %s is waiting here", w.name)

	at := w.followers.where(func(f *raftdiag.Place) bool { return f.Status != "passed" && f.Gate == w.gate.String() })
	if len(at) > 0 {
		f.text += " for " + at.names()
	}
	if age := time.Duration(to - from); from != raftdiag.NoStamp && age >= time.Millisecond {
		f.text += ", " + phrase.Duration(age) + " old"
	}
	return f
}
