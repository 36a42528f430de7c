package lab

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// printDebug logs like a Rust program that uses println! and {:#?}: no timestamps, and multi-line messages.
//
//	[node 3] send to 1: AppendEntries {
//	    term: 2,
//	    leader_id: 3,
//	    ...
//	}
//	[node 3] state=Leader term=2 commit_index=4
func printDebug(p *ownPrinter, e *model.Event) {
	logf := func(format string, args ...any) {
		group := ""
		if p.several() && e.Group != "" {
			group = "[group " + e.Group + "] "
		}
		p.line("[node %d] %s%s", p.event.Node, group, fmt.Sprintf(format, args...))
	}

	switch e.Kind {
	case model.Booted:
		logf("starting with term=%d last_log_index=%d commit_index=%d", e.Term, e.Last, e.Commit)
	case model.Stopped:
		logf("shutting down")
	case model.State:
		if role, commit, _ := p.changed(e); role || commit {
			logf("state=%s term=%d commit_index=%d", e.Role, e.Term, e.Commit)
		}
	case model.ProgressRow:
		if e.Peer != e.Node {
			logf("progress of peer %d: match_index=%d next_index=%d", e.Peer, e.Match, e.Next)
		}
	case model.LogRow:
		if p.grown(e) {
			logf("last_log_index=%d last_applied=%d", e.Last, e.Applied)
		}
	case model.ProposalDropped:
		logf("proposal rejected: %s", e.Text)
	case model.ProposalTimedOut:
		logf("proposal timed out after %s", e.Duration)
	case model.SendFailed:
		logf("error sending to peer %d: %s", e.To, e.Text)
	case model.StorageFailed:
		logf("error writing log: %s", e.Text)
	case model.Panicked:
		p.line("thread 'main' panicked at src/raft/node.rs:214:9:\n%s", e.Text)
	case model.Sent:
		if m := debugMessage(e); m != "" {
			logf("send to %d: %s", e.To, m)
		}
	case model.Received:
		if m := debugMessage(e); m != "" {
			logf("recv from %d: %s", e.From, m)
		}
	}
}

func debugMessage(e *model.Event) string {
	record := func(name string, fields ...string) string {
		return name + " {\n    " + strings.Join(fields, ",\n    ") + ",\n}"
	}
	f := func(key string, value any) string { return fmt.Sprintf("%s: %v", key, value) }
	switch e.Type {
	case model.MsgVote, model.MsgPreVote:
		name := "RequestVote"
		if e.Type == model.MsgPreVote {
			name = "RequestPreVote"
		}
		return record(name, f("term", e.Term), f("candidate_id", e.From), f("last_log_index", e.Index), f("last_log_term", e.LogTerm))
	case model.MsgVoteResp, model.MsgPreVoteResp:
		name := "RequestVoteReply"
		if e.Type == model.MsgPreVoteResp {
			name = "RequestPreVoteReply"
		}
		return record(name, f("term", e.Term), f("vote_granted", !e.Reject))
	case model.MsgApp:
		list := "[]"
		if e.Entries > 0 {
			entry := ""
			for i := range e.Entries {
				entry += fmt.Sprintf("\n        LogEntry {\n            index: %d,\n            term: %d,\n        },",
					uint64(e.Index)+1+i, e.EntryTerm)
			}
			list = "[" + entry + "\n    ]"
		}
		return record("AppendEntries", f("term", e.Term), f("leader_id", e.From), f("prev_log_index", e.Index), f("prev_log_term", e.LogTerm),
			f("entries", list), f("leader_commit", e.Commit))
	case model.MsgAppResp:
		if e.Reject {
			return record("AppendEntriesReply", f("term", e.Term), f("success", false),
				f("conflict_index", fmt.Sprintf("Some(\n        %d,\n    )", e.Hint)))
		}
		return record("AppendEntriesReply", f("term", e.Term), f("success", true), f("match_index", e.Index))
	case model.MsgHeartbeat:
		return record("Heartbeat", f("term", e.Term), f("leader_id", e.From), f("leader_commit", e.Commit))
	case model.MsgHeartbeatResp:
		return record("HeartbeatReply", f("term", e.Term))
	case model.MsgSnap:
		return record("InstallSnapshot", f("term", e.Term), f("leader_id", e.From), f("last_included_index", e.Snapshot))
	}
	return ""
}
