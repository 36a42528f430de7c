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
	Check: &Check{Explains: AnyStep, PrecedesCrash: true, Find: forEachVoter(findLostLog),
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
	received, count := s.Tenure.Lines.Since(since).Received(), 1
	for _, n := range s.Voters {
		responds := n != s.Tenure.Leader && received.With(n).Any(func(l *recent.Line) bool { return l.Type.IsResponse() })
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
	isLedThroughout := start != nil && s.HasLeader() && s.Tenure.Start() < start.At && s.Tenure.Leader != n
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
