package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/waits"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// followMember follows the leader's exchange with a member, and then the member's commit and its apply.
func followMember(r run.Run, w waits.Wait) []finding.Finding {
	claim := finding.Claim{Subject: finding.Member, Period: w.Period, Nodes: []model.NodeID{w.Node},
		Places: []finding.Place{{Node: w.Node}}}
	name, entry := r.NodeName(w.Node), r.Logged(w.Entry)

	switch w.Stage {
	case waits.Uncommitted:
		claim.Says = fmt.Sprintf("Node %s has not committed entry %d%s, although the leader's messages say so.", name, entry, sayDuration(w))
		claim.Checks = []string{"Check that each append, also an empty one, raises the follower's commit index."}

	case waits.Unapplied:
		claim.Rules = []string{causes.ApplyStalled}
		claim.Says = fmt.Sprintf("Node %s has not applied committed entry %d%s.", name, entry, sayDuration(w))
		claim.Checks = checkApply()

	default:
		return followLink(r, w, claim)
	}
	return []finding.Finding{finding.Proven(claim, finding.Line{Proof: w.From, Shows: "the wait begins"})}
}

func checkApply() []string {
	return []string{
		"Check that each rise of the commit index wakes the code that applies entries.",
		"Check whether the state machine waits for a lock or a channel.",
	}
}

// followLink follows the leader's requests to a member that is silent or behind.
func followLink(r run.Run, w waits.Wait, claim finding.Claim) []finding.Finding {
	end := exchange.Follow(r, exchange.Request{Since: w.From, Until: w.Until, To: w.Node, Types: exchange.Heartbeats})
	claim.Detail = fmt.Sprintf("Node %s has not replied to the leader%s.", r.NodeName(w.Node), sayDuration(w))
	if w.Stage == waits.Behind {
		end = followAppends(r, w, w.Node)
		claim.Detail = fmt.Sprintf("Node %s has lacked entry %d%s.", r.NodeName(w.Node), r.Logged(w.Entry), sayDuration(w))
	}

	if hasStopped(r, end) {
		claim.Says = "A member is missing: " + sayStopped(r, claim.Nodes) + "."
		return []finding.Finding{concludeStopped(r, claim, claim.Nodes)}
	}

	s := stopOf(r, end)
	if s.Step() == exchange.Done {
		return nil // the member has caught up since
	}
	claim.Rules, claim.Says = s.rules(), s.headline()
	return s.conclude(claim)
}
