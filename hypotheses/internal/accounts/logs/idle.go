package logs

import (
	"cmp"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// idleAfter is longer than the pause between the last write of a test and its end.
const idleAfter = 10 * time.Second

// unseenAfter is how long a client usually waits for a write before someone looks at the logs.
const unseenAfter = 3 * time.Second

// idlePatience is how many times the patience shows that commits have ended, where only heartbeats measure the time.
const idlePatience = 6

// findUnprovenIdleness prevents an all-clear for a cluster that only looks idle. Once commits have ended, an all-clear says that no
// write waits, which rests on the lines that such a write would have.
func (in *input) findUnprovenIdleness() []*span {
	l := in.findLogOfWrites()
	isLastLife := in.timeline.Life == in.timeline.Lives-1
	if l == nil || !isLastLife || in.test == model.TestPassed {
		return nil
	}
	last := findLastCommit(l)
	if !last.OK() {
		return in.findHiddenWrites(l)
	}

	// A log without times may go on for any time in lines that were not read.
	hasEnded := l.GoesOn || l.Outlasts(last.I, unseenAfter) || l.Passed(in.patience, idlePatience, last.I, l.End().I)
	if !hasEnded && last.Time() != model.NoStamp {
		return nil
	}

	// An exit is a span of its member.
	proof := in.proveIdle(l)
	hidesWrites := proof.Doubt() == timeline.NoStatement && hasEnded
	if !hidesWrites && proof.Doubt() != timeline.LacksLines && !proof.Interruption().IsError {
		return nil
	}

	r := in.newUnproven(last, proof, "a write since the last commit", catalogue.Points)
	if hidesWrites {
		r.Says = "commits have ended, and these logs do not show whether writes are waiting"
		r.Ask("log each write where it arrives, and the entries of each append")
	}
	return one(r)
}

// findHiddenWrites prevents an all-clear for a log that shows no commit, if it would show no write either.
func (in *input) findHiddenWrites(l *timeline.Lane) []*span {
	proof := in.proveIdle(l)
	if proof.Doubt() != timeline.NoStatement {
		return nil
	}

	r := in.newUnproven(l.End(), proof, "a write, the entries of an append, or a commit", catalogue.Points)
	r.Ask("log each write where it arrives, and the entries of each append")
	return one(r)
}

// proveIdle decides whether it counts that a log shows no write since its last commit, or else since its start. l may be nil.
func (in *input) proveIdle(l *timeline.Lane) timeline.AbsenceProof {
	if l == nil {
		return timeline.AbsenceProof{}
	}

	// A write that waits keeps being sent, or is followed by others.
	lo, _ := l.Bounds()
	return in.prove(expectAfter(cmp.Or(findLastCommit(l), l.Proof(lo)), timeline.WriteLine(), in.patience.Rounds))
}

// findLogOfWrites returns the log that would show a waiting write: the newest leader's, or else the one that goes on longest. It is nil
// for logs without appends, whose all-clear does not speak of idleness.
func (in *input) findLogOfWrites() (found *timeline.Lane) {
	for _, l := range in.timeline.Lanes {
		hasAppends := l.Prints(timeline.In, model.MsgApp)+l.Prints(timeline.Out, model.MsgApp) > 0
		if hasAppends && (found == nil || l.End().Time() > found.End().Time()) {
			found = l
		}
	}

	if ten := in.lastTenure(); ten != nil && found != nil {
		return ten.Lane
	}
	return found
}

// findLastCommit returns the first line that shows a node's final commit index, if it has one.
func findLastCommit(l *timeline.Lane) timeline.Proof {
	lo, hi := l.Bounds()
	final, ok := l.CommitAt(hi)
	if !ok {
		return timeline.Proof{}
	}

	return l.Proof(lo + sort.Search(hi-lo-1, func(i int) bool {
		commit, _ := l.CommitAt(lo + i + 1)
		return commit >= final
	}))
}

// noteIdleness returns a note with the time of the last commit, if the leader's log goes on long after it. An all-clear says
// nothing about the writes that were not made since.
func (in *input) noteIdleness() []model.Note {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 || tenures[len(tenures)-1].Lane == nil || !in.advancesCommit() {
		return nil
	}

	l := tenures[len(tenures)-1].Lane
	last := findLastCommit(l)
	if !last.OK() {
		return nil
	}

	at := last.Event().Time
	idle := time.Duration(l.End().Event().Time - at)
	mayHideWrites := idle >= unseenAfter && hidesProposals(l)
	if at == model.NoStamp || idle < idleAfter && !mayHideWrites {
		return nil
	}

	summary := say.Format("the last commit was at {}", say.Clock(last))
	if mayHideWrites {
		summary += "; if later writes hang, log each proposal, because H1 otherwise looks like an idle leader"
	}
	return []model.Note{{Name: "last-commit", Summary: summary, Evidence: in.cite(last, "the last commit")}}
}

// noteCommitsAlone returns a note if the only node commits its last proposals. A cluster of one node has no messages to show that.
func (in *input) noteCommitsAlone() []model.Note {
	if len(in.timeline.Nodes) != 1 || len(in.timeline.Lanes) != 1 {
		return nil
	}

	l := in.timeline.Lanes[0]
	lo, hi := l.Bounds()
	proposals := l.All(model.Proposing, lo, hi)
	rounds := in.patience.Rounds
	if len(proposals) < rounds || l.Commits(proposals[len(proposals)-rounds].I) < rounds {
		return nil
	}

	commit, _ := l.Last(model.Committed, hi)
	return []model.Note{{Name: "writes-commit", Summary: "the last proposals commit", Evidence: in.cite(commit, "the last commit")}}
}

// hidesProposals reports whether a leader's log shows a new entry only once it is sent.
func hidesProposals(l *timeline.Lane) bool {
	return logsOnlyTransport(l) && l.Shows(model.Proposing)+l.Shows(model.Proposed)+l.Shows(model.LogRow) == 0
}
