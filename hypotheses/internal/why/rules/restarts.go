package rules

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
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

// VoteForgotten requires a node to restart with the saved vote.
var VoteForgotten = &Rule{
	Rule: rule.Rule{
		Name: causes.VoteForgotten, Part: PersistPart, Cause: causes.VoteForgotten, IsMust: true, IsUnsafe: true,
		Title: "restart with the saved vote",
		Says:  "{Node} restarted in term {term} without {its|their} vote for {rival}",
		Step:  "Save votedFor with currentTerm, and do not reset it after restoring it",
		Paper: "figure 2, persistent state",
	},
	Proof: "the vote", Needs: CoversVote, Violation: causes.VoteForgotten,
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

// findLoss returns the audit's finding that a node has lost entries, or nil.
func (s *Symptom) findLoss(n model.NodeID) *Finding {
	losses := s.Breaches[causes.LogLost]
	if k := slices.IndexFunc(losses, func(f *Finding) bool { return f.Nodes[0] == n }); k >= 0 {
		return losses[k]
	}
	return nil
}

// hearsIntactMajority reports whether the last leader has a majority with the running followers that have lost no entries, and that
// respond after a moment.
func (s *Symptom) hearsIntactMajority(since time.Duration) bool {
	received, count := s.Reign.Lines.Since(since).Received(), 1
	for _, n := range s.Voters {
		responds := n != s.Reign.Leader && received.With(n).Any(func(l *recent.Line) bool { return l.Type.IsResponse() })
		if responds && s.Runs(n) && s.findLoss(n) == nil {
			count++
		}
	}
	return count >= s.Majority()
}

// findLostLog returns a node's loss of entries if that explains the symptom.
func findLostLog(s *Symptom, n model.NodeID) *Finding {
	// Without a restart, the entries may never have been stored, which later rules tell.
	loss := s.findLoss(n)
	if own := s.Of(n).Last(); loss == nil || own == nil || len(own.Proof.Lane.Incarnations) == 1 {
		return nil
	}

	// The loss no longer matters once the node has caught up.
	if regained, _ := recent.Held(s.Run(n)); regained > 0 && regained >= s.CommitAt(loss.Site.At) {
		return nil
	}

	// A follower's restart does not explain an outage that began before it, if the leader does not need that follower.
	start := s.Of(n).Of(model.Booted).Last()
	isLedThroughout := start != nil && s.HasLeader() && s.Reign.Start() < start.At && s.Reign.Leader != n
	isDuringOutage := isLedThroughout && s.IsDown && s.Since < start.At
	if isDuringOutage && s.hearsIntactMajority(start.At) {
		return nil
	}

	// A hand-written leader can refill one follower whose disk is new. If it does not, that is the bug to fix first.
	isRefillable := !s.IsOnLibrary && isLedThroughout && start.Term <= 0
	if k := s.findLink(n); isRefillable && k != nil && k.listLastingRejections() != nil {
		return nil
	}
	return loss
}
