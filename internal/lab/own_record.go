package lab

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// printRecord logs like a Java program: logback's pattern, with messages formatted as records. A sent response has no recipient.
//
//	14:12:51.224 [raft-worker] DEBUG c.ferry.raft.Replicator - Sending AppendEntriesRequest[term=2, leaderId=3, ...] to 1
//	14:12:51.229 [raft-worker] DEBUG c.ferry.raft.Acceptor - Sending AppendEntriesResponse[term=2, success=true, matchIndex=2]
func printRecord(p *ownPrinter, e *model.Event) {
	logf := func(level, class, format string, args ...any) {
		group := ""
		if p.several() && e.Group != "" {
			group = "[group=" + e.Group + "] "
		}
		p.line("%s [raft-worker] %-5s c.ferry.raft.%s - %s%s",
			e.Time.Time().UTC().Format("15:04:05.000"), level, class, group, fmt.Sprintf(format, args...))
	}

	switch e.Kind {
	case model.Booted:
		logf("INFO", "Server", "Server %d started: currentTerm=%d, lastLogIndex=%d, commitIndex=%d", e.Node, e.Term, e.Last, e.Commit)
	case model.Stopped:
		logf("INFO", "Server", "Server %d shutting down", p.event.Node)
	case model.State:
		role, commit, was := p.changed(e)
		if role {
			from := was.Role
			if from == model.UnknownRole {
				from = model.Follower
			}
			logf("INFO", "RoleKeeper", "Role changed from %s to %s in term %d",
				strings.ToUpper(from.String()), strings.ToUpper(e.Role.String()), e.Term)
		}
		if commit {
			logf("DEBUG", "RoleKeeper", "Advanced commitIndex from %d to %d", was.Commit, e.Commit)
		}
	case model.ProgressRow:
		if e.Peer != e.Node {
			logf("DEBUG", "Replicator", "Peer[id=%d, nextIndex=%d, matchIndex=%d]", e.Peer, e.Next, e.Match)
		}
	case model.Appended:
		logf("DEBUG", "LogStore", "Appended entries up to lastLogIndex=%d", e.Index)
	case model.Applied:
		logf("DEBUG", "StateMachine", "lastApplied=%d", e.Index)
	case model.ProposalDropped:
		logf("WARN", "Client", "Rejected client command: %s", e.Text)
	case model.ProposalTimedOut:
		logf("WARN", "Client", "Client command timed out after %d ms", e.Duration.Milliseconds())
	case model.SendFailed:
		logf("WARN", "Transport", "Failed to send %s to %d: %s", recordName(e.Type), e.To, e.Text)
	case model.StorageFailed:
		logf("ERROR", "LogStore", "Failed to append to the log: %s", e.Text)
	case model.Panicked:
		logf("ERROR", "Server", "Uncaught exception, terminating: java.lang.IllegalStateException: %s", e.Text)
	case model.Sent:
		if m := recordMessage(e); m != "" {
			to := ""
			if !isResponse(e.Type) {
				to = fmt.Sprintf(" to %d", e.To)
			}
			logf("DEBUG", "Replicator", "Sending %s%s", m, to)
		}
	case model.Received:
		if m := recordMessage(e); m != "" {
			logf("DEBUG", "Acceptor", "Received %s from %d", m, e.From)
		}
	}
}

func isResponse(t model.MessageType) bool {
	switch t {
	case model.MsgAppResp, model.MsgVoteResp, model.MsgPreVoteResp, model.MsgHeartbeatResp:
		return true
	}
	return false
}

func recordName(t model.MessageType) string {
	return map[model.MessageType]string{
		model.MsgVote: "VoteRequest", model.MsgVoteResp: "VoteResponse",
		model.MsgPreVote: "PreVoteRequest", model.MsgPreVoteResp: "PreVoteResponse",
		model.MsgApp: "AppendEntriesRequest", model.MsgAppResp: "AppendEntriesResponse", model.MsgHeartbeat: "HeartbeatRequest",
		model.MsgHeartbeatResp: "HeartbeatResponse", model.MsgSnap: "InstallSnapshotRequest", model.MsgProp: "ForwardRequest",
	}[t]
}

func recordMessage(e *model.Event) string {
	name := recordName(e.Type)
	switch e.Type {
	case model.MsgVote, model.MsgPreVote:
		return fmt.Sprintf("%s[term=%d, candidateId=%d, lastLogIndex=%d, lastLogTerm=%d]", name, e.Term, e.From, e.Index, e.LogTerm)
	case model.MsgVoteResp, model.MsgPreVoteResp:
		return fmt.Sprintf("%s[term=%d, voteGranted=%t]", name, e.Term, !e.Reject)
	case model.MsgApp:
		return fmt.Sprintf("%s[term=%d, leaderId=%d, prevLogIndex=%d, prevLogTerm=%d, entries=%d, leaderCommit=%d]",
			name, e.Term, e.From, e.Index, e.LogTerm, e.Entries, e.Commit)
	case model.MsgAppResp:
		if e.Reject {
			return fmt.Sprintf("%s[term=%d, success=false, lastLogIndex=%d]", name, e.Term, e.Hint)
		}
		return fmt.Sprintf("%s[term=%d, success=true, matchIndex=%d]", name, e.Term, e.Index)
	case model.MsgHeartbeat:
		return fmt.Sprintf("%s[term=%d, leaderId=%d, leaderCommit=%d]", name, e.Term, e.From, e.Commit)
	case model.MsgHeartbeatResp:
		return fmt.Sprintf("%s[term=%d]", name, e.Term)
	case model.MsgSnap:
		return fmt.Sprintf("%s[term=%d, leaderId=%d, lastIncludedIndex=%d]", name, e.Term, e.From, e.Snapshot)
	}
	return ""
}
