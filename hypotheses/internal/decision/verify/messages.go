package verify

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The claims that rest on Raft messages.

// checkFailurePoint requires the message counts to show the steps before a hypothesis. Without messages it holds by default.
func checkFailurePoint(in *Input, _ model.Claim) string {
	ledgers := &in.Group.Ledgers
	hasLeader := slices.ContainsFunc(ledgers.Leadership, func(t model.TermRow) bool { return t.Leader != nil })
	isAppend := func(p model.PairRow) bool {
		return slices.Contains([]string{model.MsgApp.String(), model.MsgHeartbeat.String(), model.MsgSnap.String()}, p.Type)
	}

	switch point := in.Point(); {
	case len(ledgers.Pairs) == 0:
		return ""
	case checkStuckEntry(in, point) != "":
		return checkStuckEntry(in, point)
	case point == causes.NoBroadcast || point == causes.NoCommitAdvance:
		// The table of terms lacks a leader whose line has no term.
		leadsAtEnd := slices.ContainsFunc(in.Group.Nodes, func(n model.NodeState) bool { return n.Role == model.Leader.String() })
		return unless(hasLeader || leadsAtEnd, "no line shows a leader")
	case point == causes.NoResponse:
		return unless(slices.ContainsFunc(ledgers.Pairs, isAppend), "no line shows a message of the leader")
	case point == causes.NoDelivery:
		isSent := func(p model.PairRow) bool { return p.Sent+p.Refused > 0 }
		return unless(slices.ContainsFunc(ledgers.Pairs, isSent), "no line shows a message being sent")
	}
	return ""
}

// checkStuckEntry requires the entry of an ongoing episode to be overdue and uncommitted, and the voters that have it
// to be a majority for H5 and none for H4.
func checkStuckEntry(in *Input, point string) string {
	e := in.FindEpisode()
	isBlocked := e != nil && e.IsOngoing() && e.Impact == model.Blocked
	if !isBlocked || e.Index == nil || e.FailurePoint == nil || point == causes.ApplyStalled {
		return ""
	}
	if len(in.Group.Violations) > 0 {
		return "" // an impossible state decides at once, and the leader's own figures may be what is broken
	}
	if e.IsTentative {
		return "the entry has not waited long enough to count as stuck"
	}

	if slices.ContainsFunc(in.Group.Nodes, func(n model.NodeState) bool {
		return e.Leader != nil && n.Node == *e.Leader && n.Commit != nil && *n.Commit >= *e.Index
	}) {
		return "the leader's commit index covers the entry"
	}

	voters, matched := 0, 0
	for _, f := range e.Followers {
		if f.Voter {
			voters++
			if f.Status == "passed" {
				matched++
			}
		}
	}

	isJoint := slices.ContainsFunc(in.Group.Members, func(m model.MemberState) bool { return m.Joint != "" })
	switch {
	case voters == 0 || isJoint:
	case point == causes.NoQuorum && majority.Reached(matched, voters):
		return "a majority has the entry"
	case point == causes.NoCommitAdvance && !majority.Reached(matched, voters):
		return "no majority has the entry"
	}
	return ""
}

// checkUnsafe requires the verdict, and evidence from a log that exact rules have read.
func checkUnsafe(in *Input, _ model.Claim) string {
	if in.Group.Verdict != model.Unsafe {
		return "no check of the messages or the data found a broken safety property"
	}
	return unless(!in.RestsOnHeuristics(), "the lines were parsed heuristically")
}
