package lab

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// printCounter logs like a solution to a Raft course: a counter in units of 100 µs, a topic, the server and a sentence.
//
//	012345 VOTE S2 -> S0 RequestVote T2, last log at 4 term 1
//	012347 LOG2 S2 <- S0 AppendEntries reply: accepted up to 5
func printCounter(p *ownPrinter, e *raftdiag.Event) {
	self := p.ordinal(raftdiag.NodeID(p.event.Node))
	logf := func(topic, format string, args ...any) {
		group := ""
		if p.several() && e.Group != "" {
			group = " group=" + e.Group
		}
		p.line("%06d %s S%d %s%s", p.since(e).Microseconds()/100, topic, self, fmt.Sprintf(format, args...), group)
	}

	switch e.Kind {
	case raftdiag.Booted:
		logf("INFO", "starts at T%d, log ends at %d, commitIndex %d", e.Term, e.Last, e.Commit)
	case raftdiag.Stopped:
		logf("INFO", "killed")
	case raftdiag.State:
		role, commit, was := p.changed(e)
		if role {
			topic := "TERM"
			if e.Role == raftdiag.Leader {
				topic = "LEAD"
			}
			logf(topic, "becomes %s at T%d", strings.ToLower(e.Role.String()), e.Term)
		}
		if commit {
			logf("CMIT", "commitIndex %d => %d", was.Commit, e.Commit)
		}
	case raftdiag.ProgressRow:
		if e.Peer != e.Node {
			peer := p.ordinal(e.Peer)
			logf("LEAD", "nextIndex[%d]: %d, matchIndex[%d]: %d", peer, e.Next, peer, e.Match)
		}
	case raftdiag.LogRow:
		if p.grown(e) {
			logf("LOG1", "log ends at %d", e.Last)
		}
	case raftdiag.Applied:
		logf("CMIT", "applied up to %d", e.Index)
	case raftdiag.Proposed:
		logf("CLNT", "new command at index %d T%d", e.Index, e.Term)
	case raftdiag.ProposalDropped:
		logf("CLNT", "command refused: %s", e.Text)
	case raftdiag.ProposalTimedOut:
		logf("CLNT", "command timed out after %s", e.Duration)
	case raftdiag.SendFailed:
		logf("DROP", "could not send to S%d: %s", p.ordinal(e.To), e.Text)
	case raftdiag.StorageFailed:
		logf("PERS", "could not persist the log: %s", e.Text)
	case raftdiag.Panicked:
		p.line("panic: %s", e.Text)
	case raftdiag.Sent, raftdiag.Received:
		peer, arrow := p.ordinal(e.To), "->"
		if e.Kind == raftdiag.Received {
			peer, arrow = p.ordinal(e.From), "<-"
		}
		topic, text := counterMessage(e)
		if text != "" {
			logf(topic, "%s S%d %s", arrow, peer, text)
		}
	}
}

func counterMessage(e *raftdiag.Event) (topic, text string) {
	switch e.Type {
	case raftdiag.MsgVote, raftdiag.MsgPreVote:
		name := map[bool]string{true: "PreVote", false: "RequestVote"}[e.Type == raftdiag.MsgPreVote]
		return "VOTE", fmt.Sprintf("%s T%d, last log at %d term %d", name, e.Term, e.Index, e.LogTerm)
	case raftdiag.MsgVoteResp, raftdiag.MsgPreVoteResp:
		name := map[bool]string{true: "PreVote", false: "RequestVote"}[e.Type == raftdiag.MsgPreVoteResp]
		return "VOTE", fmt.Sprintf("%s reply T%d: %s", name, e.Term, map[bool]string{true: "denied", false: "granted"}[e.Reject])
	case raftdiag.MsgApp:
		return "LOG1", fmt.Sprintf("AppendEntries T%d PLI: %d PLT: %d N: %d LC: %d", e.Term, e.Index, e.LogTerm, e.Entries, e.Commit)
	case raftdiag.MsgAppResp:
		if e.Reject {
			return "LOG2", fmt.Sprintf("AppendEntries reply: rejected at %d, my log ends at %d", e.Index, e.Hint)
		}
		return "LOG2", fmt.Sprintf("AppendEntries reply: accepted up to %d", e.Index)
	case raftdiag.MsgHeartbeat:
		return "BEAT", fmt.Sprintf("heartbeat T%d LC: %d", e.Term, e.Commit)
	case raftdiag.MsgHeartbeatResp:
		return "BEAT", "heartbeat reply"
	case raftdiag.MsgSnap:
		return "SNAP", fmt.Sprintf("InstallSnapshot T%d up to %d", e.Term, e.Snapshot)
	case raftdiag.MsgProp:
		return "CLNT", "forwarded command"
	}
	return "", ""
}
