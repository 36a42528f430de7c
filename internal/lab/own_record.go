package lab

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// printRecord logs like a Java program: logback's pattern, with messages formatted as records. A sent response has no recipient.
//
//	14:12:51.224 [raft-worker] DEBUG c.ferry.raft.Replicator - Sending AppendEntriesRequest[term=2, leaderId=3, ...] to 1
//	14:12:51.229 [raft-worker] DEBUG c.ferry.raft.Acceptor - Sending AppendEntriesResponse[term=2, success=true, matchIndex=2]
func printRecord(p *ownPrinter, e *raftdiag.Event) {
	logf := func(level, class, format string, args ...any) {
		group := ""
		if p.several() && e.Group != "" {
			group = "[group=" + e.Group + "] "
		}
		p.line("%s [raft-worker] %-5s c.ferry.raft.%s - %s%s",
			e.Time.Time().UTC().Format("15:04:05.000"), level, class, group, fmt.Sprintf(format, args...))
	}

	switch e.Kind {
	case raftdiag.Booted:
		logf("INFO", "Server", "Server %d started: currentTerm=%d, lastLogIndex=%d, commitIndex=%d", e.Node, e.Term, e.Last, e.Commit)
	case raftdiag.Stopped:
		logf("INFO", "Server", "Server %d shutting down", p.event.Node)
	case raftdiag.State:
		role, commit, was := p.changed(e)
		if role {
			from := was.Role
			if from == raftdiag.UnknownRole {
				from = raftdiag.Follower
			}
			logf("INFO", "RoleKeeper", "Role changed from %s to %s in term %d",
				strings.ToUpper(from.String()), strings.ToUpper(e.Role.String()), e.Term)
		}
		if commit {
			logf("DEBUG", "RoleKeeper", "Advanced commitIndex from %d to %d", was.Commit, e.Commit)
		}
	case raftdiag.ProgressRow:
		if e.Peer != e.Node {
			logf("DEBUG", "Replicator", "Peer[id=%d, nextIndex=%d, matchIndex=%d]", e.Peer, e.Next, e.Match)
		}
	case raftdiag.Appended:
		logf("DEBUG", "LogStore", "Appended entries up to lastLogIndex=%d", e.Index)
	case raftdiag.Applied:
		logf("DEBUG", "StateMachine", "lastApplied=%d", e.Index)
	case raftdiag.ProposalDropped:
		logf("WARN", "Client", "Rejected client command: %s", e.Text)
	case raftdiag.ProposalTimedOut:
		logf("WARN", "Client", "Client command timed out after %d ms", e.Duration.Milliseconds())
	case raftdiag.SendFailed:
		logf("WARN", "Transport", "Failed to send %s to %d: %s", recordName(e.Type), e.To, e.Text)
	case raftdiag.StorageFailed:
		logf("ERROR", "LogStore", "Failed to append to the log: %s", e.Text)
	case raftdiag.Panicked:
		logf("ERROR", "Server", "Uncaught exception, terminating: java.lang.IllegalStateException: %s", e.Text)
	case raftdiag.Sent:
		if m := recordMessage(e); m != "" {
			to := ""
			if !isResponse(e.Type) {
				to = fmt.Sprintf(" to %d", e.To)
			}
			logf("DEBUG", "Replicator", "Sending %s%s", m, to)
		}
	case raftdiag.Received:
		if m := recordMessage(e); m != "" {
			logf("DEBUG", "Acceptor", "Received %s from %d", m, e.From)
		}
	}
}

func isResponse(t raftdiag.MessageType) bool {
	switch t {
	case raftdiag.MsgAppResp, raftdiag.MsgVoteResp, raftdiag.MsgPreVoteResp, raftdiag.MsgHeartbeatResp:
		return true
	}
	return false
}

func recordName(t raftdiag.MessageType) string {
	return map[raftdiag.MessageType]string{
		raftdiag.MsgVote: "VoteRequest", raftdiag.MsgVoteResp: "VoteResponse",
		raftdiag.MsgPreVote: "PreVoteRequest", raftdiag.MsgPreVoteResp: "PreVoteResponse",
		raftdiag.MsgApp: "AppendEntriesRequest", raftdiag.MsgAppResp: "AppendEntriesResponse", raftdiag.MsgHeartbeat: "HeartbeatRequest",
		raftdiag.MsgHeartbeatResp: "HeartbeatResponse", raftdiag.MsgSnap: "InstallSnapshotRequest", raftdiag.MsgProp: "ForwardRequest",
	}[t]
}

func recordMessage(e *raftdiag.Event) string {
	name := recordName(e.Type)
	switch e.Type {
	case raftdiag.MsgVote, raftdiag.MsgPreVote:
		return fmt.Sprintf("%s[term=%d, candidateId=%d, lastLogIndex=%d, lastLogTerm=%d]", name, e.Term, e.From, e.Index, e.LogTerm)
	case raftdiag.MsgVoteResp, raftdiag.MsgPreVoteResp:
		return fmt.Sprintf("%s[term=%d, voteGranted=%t]", name, e.Term, !e.Reject)
	case raftdiag.MsgApp:
		return fmt.Sprintf("%s[term=%d, leaderId=%d, prevLogIndex=%d, prevLogTerm=%d, entries=%d, leaderCommit=%d]",
			name, e.Term, e.From, e.Index, e.LogTerm, e.Entries, e.Commit)
	case raftdiag.MsgAppResp:
		if e.Reject {
			return fmt.Sprintf("%s[term=%d, success=false, lastLogIndex=%d]", name, e.Term, e.Hint)
		}
		return fmt.Sprintf("%s[term=%d, success=true, matchIndex=%d]", name, e.Term, e.Index)
	case raftdiag.MsgHeartbeat:
		return fmt.Sprintf("%s[term=%d, leaderId=%d, leaderCommit=%d]", name, e.Term, e.From, e.Commit)
	case raftdiag.MsgHeartbeatResp:
		return fmt.Sprintf("%s[term=%d]", name, e.Term)
	case raftdiag.MsgSnap:
		return fmt.Sprintf("%s[term=%d, leaderId=%d, lastIncludedIndex=%d]", name, e.Term, e.From, e.Snapshot)
	}
	return ""
}
