package logs

import (
	"cmp"
	"slices"
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A stalledEntry is the ledger of an entry that one leader does not commit in time.
type stalledEntry struct {
	*where.Entry
	in     *input
	oldest model.Index // that waits; the ledger may follow a later entry, of the leader's own term

	ruling    where.Ruling
	blocked   []*timeline.Place     // the voters that it stops for at the point of the ruling
	violation *violation            // of its leader, which keeps it from committing; may be nil
	point     *catalogue.Hypothesis // that of the violation, or else of the ruling; may be nil
	described []model.Place         // parallel to Places; cached by place

	isOfOneVoter bool   // the entry has committed, and this voter lacks it
	guessedCause string // the lines fit the causes after this one just as well
}

// NodeName implements [model.Namer].
func (c *stalledEntry) NodeName(id model.NodeID) string { return c.in.NodeName(id) }

// listStalledEntries returns the stuck entries of all leaders, in the order of their terms.
func (in *input) listStalledEntries() []*stalledEntry {
	if in.stalled != nil {
		return *in.stalled
	}

	var entries []*stalledEntry
	for _, ten := range in.timeline.Tenures() {
		for _, s := range in.timeline.Stalls(ten, in.patience) {
			c := in.follow(&s)
			if s.Unlogged && c.isAcknowledged() { // it may have committed, and a later entry be stuck
				if later, ok := s.After(c.MajorityMatch(), in.patience); ok {
					c = in.follow(&later)
				}
			}
			if c.isOverdue() {
				entries = append(entries, c)
			}
		}
	}

	// The followers' logs show those of a leader whose log is missing.
	for _, s := range in.timeline.Orphans(in.patience) {
		entries = append(entries, in.follow(&s))
	}

	slices.SortStableFunc(entries, func(a, b *stalledEntry) int { return cmp.Compare(a.term(), b.term()) })
	in.stalled = &entries
	return entries
}

// follow fills the ledger of a pending entry.
func (in *input) follow(s *timeline.Stall) *stalledEntry {
	c := &stalledEntry{in: in, oldest: s.Index}
	c.Entry = where.Follow(in.timeline, s, in.patience)
	c.AssumesCounting = in.shows.IsOnReadyLibrary() || in.shows.HasEachStep()
	c.excuseStopped()

	c.ruling, c.blocked = c.Locate()
	c.violation, c.point = in.findBlocking(s, c.ruling.Point)
	return c
}

func (c *stalledEntry) term() model.Term { return c.Stall.Tenure.Term }

func (c *stalledEntry) sayTerm() say.Value { return sayTerm(c.Begin(), c.term()) }

func (c *stalledEntry) sayIndex() say.Value { return sayIndex(c.Begin(), c.Stall.Index) }

func (c *stalledEntry) sayEntry() say.Value {
	return say.Clause("entry {} of leader {} in term {}", c.sayIndex(), say.ID(c, c.Stall.Tenure.Leader), c.sayTerm())
}

// isAcknowledged reports whether a majority holds the entry.
func (c *stalledEntry) isAcknowledged() bool { return c.Vote(timeline.Matched) == quorum.VoteWon }

// isLocated reports whether the entry has a failure point that rests on more than inferred fields.
func (c *stalledEntry) isLocated() bool {
	return c.violation != nil || c.point != nil && !c.in.areAllInferred(c.quoteProof())
}

// failsBeforeCommit reports whether the entry has a failure point at which no majority has acknowledged it.
func (c *stalledEntry) failsBeforeCommit() bool {
	return c.point != nil && c.point != catalogue.NoCommitAdvance
}

// lacksVoters reports whether too many voters are down or silent for a quorum.
func (c *stalledEntry) lacksVoters() bool {
	return c.point == catalogue.NoQuorum && c.LacksQuorumWithout(c.AbsentVoters())
}

// isOverdue reports whether the entry should have committed, and is known not to have.
func (c *stalledEntry) isOverdue() bool {
	in, s, l := c.in, c.Stall, c.Stall.Tenure.Lane
	applied, _ := l.AppliedAt(s.To)

	switch {
	case s.Until > 0 && !c.failsBeforeCommit(): // in so short a term, only a message that never arrives shows a fault
		return false
	case in.isPausedAtOnce(s), c.mayLackCommitLine():
		return false
	case c.isAcknowledged() && (c.awaitsOwnEntry() || c.isEmptyFirstEntry() || in.timeline.IsCommittedUnseen(s)):
		return false
	case s.Unlogged && applied >= s.Index: // only a committed entry is applied
		return false
	case !s.Unlogged, c.failsBeforeCommit(): // an entry that no majority has accepted cannot have committed
		return true
	}

	// Only the line for its commit is missing, so a client has to support that.
	return c.point != nil && l.Shows(model.Applied) == 0 && in.showsClientFailure(l, s.From, s.To)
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
func (c *stalledEntry) awaitsOwnEntry() bool {
	own := c.Timeline.OwnTerm(c.Stall.Tenure)
	hasOwnEntry := own != 0 && own <= c.Stall.Last
	return c.point == nil && !hasOwnEntry && c.Stall.Tenure.Lane.Prints(timeline.Out, model.MsgHeartbeat) == 0
}

// isEmptyFirstEntry reports whether a stall ends at a new leader's empty entry, whose commit the program may not log.
func (c *stalledEntry) isEmptyFirstEntry() bool {
	s, l := c.Stall, c.Stall.Tenure.Lane
	if s.Last != c.Timeline.OwnTerm(s.Tenure) || l.SamplesCommit() || l.Shows(model.Proposed) == 0 {
		return false
	}
	proposal, _ := l.Last(model.Proposing, s.To)
	return termAt(proposal) < s.Tenure.Term && l.Count(model.Sent, s.Tenure.Begin, s.From) <= len(c.Places)
}

// mayLackCommitLine reports whether a stall begins after its leader has stopped applying. A program that logs commits entry by entry
// does so as it applies them, so those lines stop too.
func (c *stalledEntry) mayLackCommitLine() bool {
	l := c.Stall.Tenure.Lane
	if c.failsBeforeCommit() || l.SamplesCommit() {
		return false
	}
	a, ok := c.in.findUnapplied(l)
	return ok && a.Open && a.CommitBy.I <= c.Stall.From
}
