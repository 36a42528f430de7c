package logs

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A stalledEntry is a stuck entry, with what the search for its causes needs.
type stalledEntry struct {
	*where.Entry
	in        *input
	ruling    where.Ruling
	blocked   []*timeline.Place // the voters that it stops for at its failure point
	later     timeline.Proof    // a later leader's commit of the entry
	described []raftdiag.Place  // parallel to Places; cached by place

	isOfOneVoter bool   // the entry has committed, and this voter lacks it
	guessedCause string // the lines fit the causes after this one just as well
}

// findStalls judges the stuck entries of every tenure.
func (in *input) findStalls() (spans []*span) {
	for _, ten := range in.timeline.Tenures() {
		for _, s := range in.timeline.Stalls(ten, in.patience) {
			r := in.judgeStall(&s)
			if s.Unlogged && r.isHeldByMajority { // it may have committed, and a later entry be stuck
				if later, ok := s.After(r.majorityMatch, in.patience); ok {
					r = in.judgeStall(&later)
				}
			}
			if in.isProvenStall(r) {
				spans = append(spans, r)
			}
		}
	}
	return spans
}

// isProvenStall reports whether the entry of a stall should have committed, and is known not to have.
func (in *input) isProvenStall(r *span) bool {
	s := r.Stall
	l := r.Stall.Tenure.Lane
	if s.Until > 0 && !r.failsBeforeCommit() { // in so short a term, only a message that never arrives shows a fault
		return false
	}
	if in.isPausedAtOnce(s) || in.mayLackCommitLine(r) {
		return false
	}
	if r.isHeldByMajority && (in.awaitsOwnEntry(r) || in.isEmptyFirstEntry(r) || in.timeline.IsCommittedUnseen(s)) {
		return false
	}
	if applied, _ := l.AppliedAt(s.To); s.Unlogged && applied >= s.Index {
		return false // only a committed entry is applied
	}
	if !s.Unlogged || r.failsBeforeCommit() {
		return true // an entry that no majority has accepted cannot have committed
	}
	r.Assumes = "the program logs every entry that it commits"
	return r.Point() != nil && l.Shows(raftdiag.Applied) == 0 && in.showsClientFailure(l, s.From, s.To)
}

// isPausedAtOnce reports whether a leader pauses within a round of taking an entry, and is replaced before it resumes. No step of the
// write was due before that, so the pause is the only finding.
func (in *input) isPausedAtOnce(s *timeline.Stall) bool {
	l := s.Tenure.Lane
	gap, isPaused := in.timeline.Pause(l, in.patience)
	if !isPaused || gap.Last < s.From || gap.Last >= s.To {
		return false
	}
	return s.Open && time.Duration(l.StampNear(gap.Last)-l.StampNear(s.From)) < l.HeartbeatInterval()
}

// awaitsOwnEntry reports whether a stall may consist of entries from earlier terms only. A Raft whose leaders append no
// empty entry commits those with its next proposal.
func (in *input) awaitsOwnEntry(r *span) bool {
	own := in.timeline.OwnTerm(r.Stall.Tenure)
	hasOwnEntry := own != 0 && own <= r.Stall.Last
	return r.Point() == nil && !hasOwnEntry && r.Stall.Tenure.Lane.Prints(timeline.Out, raftdiag.MsgHeartbeat) == 0
}

// isEmptyFirstEntry reports whether a stall ends at a new leader's empty entry, whose commit the program may not log.
func (in *input) isEmptyFirstEntry(r *span) bool {
	s := r.Stall
	l := r.Stall.Tenure.Lane
	if s.Last != in.timeline.OwnTerm(s.Tenure) || l.SamplesCommit() || l.Shows(raftdiag.Proposed) == 0 {
		return false
	}
	proposal, _ := l.Last(raftdiag.Proposing, s.To)
	return termAt(proposal) < s.Tenure.Term && l.Count(raftdiag.Sent, s.Tenure.Begin, s.From) <= len(r.Followers)
}

// findOrphanStalls judges the stuck entries of leaders whose logs are missing.
func (in *input) findOrphanStalls() (spans []*span) {
	for _, s := range in.timeline.Orphans(in.patience) {
		spans = append(spans, in.judgeStall(&s))
	}
	return spans
}

// judgeStall returns the span of a stall, confirmed if the gates show where its entry stopped.
func (in *input) judgeStall(s *timeline.Stall) *span {
	r, ruling, proof := in.followEntry(s)
	if v, point := in.findBlocking(s, ruling.Point); v != nil {
		if point != ruling.Point {
			proof = nil
		}
		r.violation = v
		r.confirmBlocked(point, proof)
	} else if ruling.Point != nil {
		r.Confirm(ruling.Point, proof)
		r.Gate = ruling.Gate
	} else if l := s.Tenure.Lane; l != nil && s.Open && !in.patience.Complete {
		// Ready blocks follow each other at any speed: only timestamps or heartbeats measure the wait.
		hasBeats := l.Prints(timeline.Out, raftdiag.MsgHeartbeat) > 0 ||
			l.Shows(raftdiag.Ready) == 0 && s.Rounds >= bootPatience*in.patience.Rounds // more appends than a burst has
		r.IsTentative = r.From.Time == nil && !hasBeats
	}
	return r
}

// followEntry follows the stuck entry through the gates. If they show where it stopped, the
// caller has to confirm or suspect that point with the proof; all else is in the span.
func (in *input) followEntry(s *timeline.Stall) (r *span, ruling where.Ruling, proof []raftdiag.Quote) {
	oldest := s.Index
	c := &stalledEntry{Entry: where.Follow(in.timeline, s, in.patience), in: in}
	c.AssumesCounting = in.shows.IsOnReadyLibrary() || in.shows.HasEachStep()
	c.excuseStopped()
	r = c.newSpan()
	if oldest != s.Index && c.IsHeldByMajority(oldest) {
		r.Note = c.noteOldTerm(oldest)
	}

	ruling, c.blocked = c.Locate()
	c.ruling = ruling
	c.describe(r, ruling)
	if ruling.Point != nil {
		proof = c.quoteProof(r, ruling)
	}
	r.isHeldByMajority = c.Vote(timeline.Matched) == quorum.VoteWon
	r.majorityMatch = c.MajorityMatch()
	for _, p := range c.blocked {
		r.Assumes = cmp.Or(r.Assumes, p.Marks[p.Stop].Assumes)
	}
	if silent := c.listSilent(); len(silent) > 0 && ruling.Point != nil && !c.LacksQuorumWithout(c.DownVoters()) {
		r.Assumes = cmp.Or(r.Assumes, phrase.Values{Nodes: formatIDs(silent)}.Fill("the {log|logs} of {node} {was|were} not cut short"))
	}
	if u := s.Proposals; u != nil && ruling.Point == catalogue.NoBroadcast {
		proof = c.doubtProposals(r, u, proof)
	}
	if l := s.Tenure.Lane; ruling.Point == catalogue.NoCommitAdvance && logsOnlyTransport(l) {
		r.Assumes = "the leader passes each response that it logs to Raft"
	} else if ruling.Point == catalogue.NoCommitAdvance && in.shows.HasEachStep() && l.Shows(raftdiag.ProgressRow) == 0 {
		r.Assumes = "the leader raises its match index with each acknowledgement"
	}
	return r, ruling, proof
}

// listSilent returns the voters that are taken for absent only because their logs end.
func (c *stalledEntry) listSilent() []raftdiag.NodeID {
	return where.NodesOf(slices.DeleteFunc(c.AbsentVoters(), func(p *timeline.Place) bool { return p.Down.OK() }))
}

func (c *stalledEntry) noteOldTerm(oldest raftdiag.Index) *raftdiag.Note {
	return &raftdiag.Note{
		Name: causes.OldTermEntries,
		Summary: fmt.Sprintf("a majority has entry %d, which is from before leader %s's term %d; "+
			"Raft requires it to wait for entry %d of the leader's own term",
			oldest, c.Stall.Tenure.Leader, c.Stall.Tenure.Term, c.OwnAt),
		Evidence: c.in.quote(timeline.Proof{Lane: c.Stall.Tenure.Lane, I: c.Stall.From}, "the leader's log extends past it"),
	}
}

// slowLoopCause returns the name of the cause if the leader repeatedly reports slow operations during the stall, or "".
func (c *stalledEntry) slowLoopCause() string {
	switch storage, other := c.CountSlowOperations(); {
	case storage >= c.in.patience.Rounds:
		return causes.SlowDisk
	case storage+other >= c.in.patience.Rounds:
		return causes.Overloaded
	}
	return ""
}

// logsOnlyTransport reports whether a program on a library logs its messages, and nothing of what the library does with them.
func logsOnlyTransport(l *timeline.Lane) bool {
	return l.Prints(timeline.Out, raftdiag.MsgHeartbeat) > 0 && l.Shows(raftdiag.ProgressRow)+l.Shows(raftdiag.Ready) == 0
}

// mayLackCommitLine reports whether a stall begins after its leader has stopped applying. A program that logs commits entry by entry
// does so as it applies them, so those lines stop too.
func (in *input) mayLackCommitLine(r *span) bool {
	l := r.At.Lane
	if r.failsBeforeCommit() || l.SamplesCommit() {
		return false
	}
	return slices.ContainsFunc(in.findApplyStall(l), func(a *span) bool { return a.IsOngoing() && a.At.I <= r.At.I })
}

// isSuperseded reports whether a voter was in a later term before the append arrived.
func (c *stalledEntry) isSuperseded() bool {
	return slices.ContainsFunc(c.blocked, func(p *timeline.Place) bool { return termAt(p.Receipt) > c.Stall.Tenure.Term })
}
