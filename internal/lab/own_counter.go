package lab

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// printCounter logs like a solution to a Raft course: a counter in units of 100 µs, a topic, the server and a sentence.
//
//	012345 VOTE S2 -> S0 RequestVote T2, last log at 4 term 1
//	012347 LOG2 S2 <- S0 AppendEntries reply: accepted up to 5
func printCounter(p *ownPrinter, e *model.Event) {
	self := p.ordinal(model.NodeID(p.event.Node))
	logf := func(topic, format string, args ...any) {
		group := ""
		if p.several() && e.Group != "" {
			group = " group=" + e.Group
		}
		p.line("%06d %s S%d %s%s", p.since(e).Microseconds()/100, topic, self, fmt.Sprintf(format, args...), group)
	}

	switch e.Kind {
	case model.Booted:
		logf("INFO", "starts at T%d, log ends at %d, commitIndex %d", e.Term, e.Last, e.Commit)
	case model.Stopped:
		logf("INFO", "killed")
	case model.State:
		role, commit, was := p.changed(e)
		if role {
			topic := "TERM"
			if e.Role == model.Leader {
				topic = "LEAD"
			}
			logf(topic, "becomes %s at T%d", strings.ToLower(e.Role.String()), e.Term)
		}
		if commit {
			logf("CMIT", "commitIndex %d => %d", was.Commit, e.Commit)
		}
	case model.ProgressRow:
		if e.Peer != e.Node {
			peer := p.ordinal(e.Peer)
			logf("LEAD", "nextIndex[%d]: %d, matchIndex[%d]: %d", peer, e.Next, peer, e.Match)
		}
	case model.LogRow:
		if p.grown(e) {
			logf("LOG1", "log ends at %d", e.Last)
		}
	case model.Applied:
		logf("CMIT", "applied up to %d", e.Index)
	case model.Proposed:
		logf("CLNT", "new command at index %d T%d", e.Index, e.Term)
	case model.ProposalDropped:
		logf("CLNT", "command refused: %s", e.Text)
	case model.ProposalTimedOut:
		logf("CLNT", "command timed out after %s", e.Duration)
	case model.SendFailed:
		logf("DROP", "could not send to S%d: %s", p.ordinal(e.To), e.Text)
	case model.StorageFailed:
		logf("PERS", "could not persist the log: %s", e.Text)
	case model.Panicked:
		p.line("panic: %s", e.Text)
	case model.Sent, model.Received:
		peer, arrow := p.ordinal(e.To), "->"
		if e.Kind == model.Received {
			peer, arrow = p.ordinal(e.From), "<-"
		}
		topic, text := counterMessage(e)
		if text != "" {
			logf(topic, "%s S%d %s", arrow, peer, text)
		}
	}
}

func counterMessage(e *model.Event) (topic, text string) {
	switch e.Type {
	case model.MsgVote, model.MsgPreVote:
		name := map[bool]string{true: "PreVote", false: "RequestVote"}[e.Type == model.MsgPreVote]
		return "VOTE", fmt.Sprintf("%s T%d, last log at %d term %d", name, e.Term, e.Index, e.LogTerm)
	case model.MsgVoteResp, model.MsgPreVoteResp:
		name := map[bool]string{true: "PreVote", false: "RequestVote"}[e.Type == model.MsgPreVoteResp]
		return "VOTE", fmt.Sprintf("%s reply T%d: %s", name, e.Term, map[bool]string{true: "denied", false: "granted"}[e.Reject])
	case model.MsgApp:
		return "LOG1", fmt.Sprintf("AppendEntries T%d PLI: %d PLT: %d N: %d LC: %d", e.Term, e.Index, e.LogTerm, e.Entries, e.Commit)
	case model.MsgAppResp:
		if e.Reject {
			return "LOG2", fmt.Sprintf("AppendEntries reply: rejected at %d, my log ends at %d", e.Index, e.Hint)
		}
		return "LOG2", fmt.Sprintf("AppendEntries reply: accepted up to %d", e.Index)
	case model.MsgHeartbeat:
		return "BEAT", fmt.Sprintf("heartbeat T%d LC: %d", e.Term, e.Commit)
	case model.MsgHeartbeatResp:
		return "BEAT", "heartbeat reply"
	case model.MsgSnap:
		return "SNAP", fmt.Sprintf("InstallSnapshot T%d up to %d", e.Term, e.Snapshot)
	case model.MsgProp:
		return "CLNT", "forwarded command"
	}
	return "", ""
}
