package rules

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/rule"
	"github.com/raftdiag/raftdiag/internal/stage"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// Stable storage.

// TermNotSaved requires a node to save the term before responding.
var TermNotSaved = &Rule{
	Rule: rule.Rule{
		Name: "term-not-saved", Part: PersistPart, IsMust: true,
		Title: "save the term before responding",
		Says:  "{Node} responded in term {term} without saving that term",
		Step:  "Save currentTerm whenever it changes, before responding",
		Paper: "figure 2, persistent state",
	},
	Proof: "the last saved term", Needs: CoversTerm,
}

// VoteNotSaved requires a node to save the vote before sending it.
var VoteNotSaved = &Rule{
	Rule: rule.Rule{
		Name: "vote-not-saved", Part: PersistPart, IsMust: true,
		Title: "save the vote before sending it",
		Says:  "{Node} voted in term {term} without saving the vote",
		Step:  "Save votedFor whenever it changes, before responding or asking for votes",
		Paper: "figure 2, persistent state",
	},
	Proof: "the last saved vote", Needs: CoversVote,
}

// LogNotSaved requires a node to save entries before acknowledging them.
var LogNotSaved = &Rule{
	Rule: rule.Rule{
		Name: "log-not-saved", Part: PersistPart, IsMust: true,
		Title: "save entries before acknowledging them",
		Says:  "{Node} accepted entry {got.index} without saving it",
		Step:  "Append the entries and save the log before responding",
		Paper: "figure 2, persistent state",
	},
	Proof: "the last line about its log",
}

// TermForgotten requires a node to restart with the saved term.
var TermForgotten = &Rule{
	Rule: rule.Rule{
		Name: "term-forgotten", Part: PersistPart, Cause: causes.TermRegressed, IsMust: true, IsUnsafe: true,
		Title: "restart with the saved term",
		Says:  "{Node} restarted in term {got.term} after reaching term {want.term}",
		Step:  "Save currentTerm, votedFor and the log whenever they change, and restore all three at startup",
		Paper: "figure 2, persistent state",
	},
	Proof: "before the restart", Needs: CoversTerm, Violation: causes.TermRegressed,
}

// VoteForgotten is broken where a node votes again in a term after a restart:
//
//	sending message peer=2 type=RequestVoteReply term=4 granted=true
//	starting node   term=4
//	sending message peer=3 type=RequestVoteReply term=4 granted=true
var VoteForgotten = &Rule{
	Rule: rule.Rule{
		Name: causes.VoteForgotten, Part: PersistPart, Cause: causes.VoteForgotten, IsMust: true, IsUnsafe: true,
		Title: "restart with the saved vote",
		Says:  "{Node} restarted in term {term} without {its|their} vote for {rival}",
		Step:  "Save votedFor with currentTerm, and do not reset it after restoring it",
		Paper: "figure 2, persistent state",
	},
	Proof: "the vote", Needs: CoversVote, Violation: causes.VoteForgotten,
	InLogs: &LogTest{Explains: Safe, Needs: stage.Votes, Find: forEachVoter(findForgottenVote)},
}

func findForgottenVote(s *Symptom, n raftdiag.NodeID) *Finding {
	first, second := findSecondGrant(s, n)
	if second == nil {
		return nil
	}

	start := s.Of(n).After(first.reply).Before(second.reply).Of(raftdiag.Booted).First()
	if start == nil {
		return nil
	}
	values := rule.Values{"term": first.request.Term, "rival": phrase.NodeID(first.request.Peer)}
	return blame(start, 1, values, mark(first.reply, "the vote"), mark(start, ""),
		expect(second.reply, "should be refused")).in(PersistPart, VotePart)
}

// LogLost is broken where a node restarts without entries that it had acknowledged:
//
//	sending message type=AppendEntriesReply success=true match=8
//	starting node   term=1 last_index=0
var LogLost = &Rule{
	Rule: rule.Rule{
		Name: causes.LogLost, Part: PersistPart, Cause: causes.LogLost, IsMust: true,
		Title: "restart with the saved log",
		Says:  "{Node} restarted with a log that {got.ends}. Before that, {its|their} last index was {want.index}",
		Step: "Save currentTerm, votedFor, the log and the snapshot's index and term whenever they change, " +
			"and restore them at startup",
		Paper: "figure 2, persistent state",
	},
	Proof: "before the restart", Needs: CoversLog, Violation: causes.LogLost,
	InLogs: &LogTest{Explains: AnyStep, PrecedesCrash: true, Find: forEachVoter(findLostLog),
		OnLibrary: "Save each entry and the hard state before sending the library's messages, and restart the node from that storage"},
}

// findLoss returns a line which shows that a node had a committed entry, and the later start without it. Both are nil if there is none.
func (s *Symptom) findLoss(n raftdiag.NodeID) (had, start *recent.Line) {
	for _, start := range slices.Backward(s.Of(n).Of(raftdiag.Booted)) {
		// A replay may precede the start line, and one of the two numbers may be a length.
		before := s.Of(n).Before(start).Until(start.At - handling)
		held, ack := recent.Held(before)
		if committed, by := recent.Committed(before); committed > held {
			held, ack = committed, by
		}
		if last := s.lastIndexAt(start); last != recent.Unknown && last+1 < min(held, s.CommitAt(start.At)) {
			return ack, start
		}
	}
	return nil, nil
}

// lastIndexAt returns the last index with which a node starts. If that line has none, a vote request before any append does.
func (s *Symptom) lastIndexAt(start *recent.Line) int64 {
	first := s.Of(start.Node).After(start).Where(func(l *recent.Line) bool {
		return l.Type == raftdiag.MsgApp || l.Kind == raftdiag.Sent && l.Type == raftdiag.MsgVote
	}).First()
	if start.Index == recent.Unknown && first != nil && first.Type == raftdiag.MsgVote {
		return first.Index
	}
	return start.Index
}

func findLostLog(s *Symptom, n raftdiag.NodeID) *Finding {
	had, start := s.findLoss(n)
	if start == nil {
		return nil
	}

	index, _ := recent.Held(s.Of(n).Before(start))
	committed, _ := recent.Committed(s.Of(n).Before(start))
	index = max(index, committed)

	// The loss no longer matters once the node has caught up, or if it loaded its log only after the start line.
	later := s.Of(n).After(start)
	regained, _ := recent.Held(later)
	stated := later.Sent(recent.Campaigns...).Highest(recent.IndexOf)
	isEffect := func(l *recent.Line) bool { return l.Kind == raftdiag.Panicked || l.Kind == raftdiag.Sent && l.Fails() }
	hasEcho := stated != recent.Unknown || later.Any(isEffect)
	if s.Steps&Safe == 0 && (max(regained, stated) >= index || !hasEcho) {
		return nil
	}

	// A hand-written leader can refill one follower whose disk is new. If it does not, that is the bug to fix first.
	isLedThroughout := s.HasLeader() && s.Reign.Start() < start.At && s.Reign.Leader != n
	isRefillable := !s.IsOnLibrary && start.Term <= 0 && isLedThroughout
	if k := s.findLink(n); isRefillable && k != nil && k.listLastingRejections() != nil {
		return nil
	}

	values := rule.Values{"got.ends": fmt.Sprint("ends at index ", s.lastIndexAt(start)), "want.index": index}
	return blame(start, 1, values, mark(had, "before the restart"), expect(start, "its last index should be at least %d", index))
}
