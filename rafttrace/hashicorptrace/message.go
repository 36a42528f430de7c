package hashicorptrace

import (
	"github.com/hashicorp/raft"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// request returns the header of a request, without its sender and receiver.
func request(req any) sink.Message {
	switch r := req.(type) {
	case *raft.AppendEntriesRequest:
		isHeartbeat := r.PrevLogEntry == 0 && len(r.Entries) == 0
		return sink.Message{Type: "MsgApp", Term: r.Term, Index: r.PrevLogEntry, LogTerm: r.PrevLogTerm, Entries: uint64(len(r.Entries)),
			Commit: r.LeaderCommitIndex, NoCommit: isHeartbeat}
	case *raft.RequestVoteRequest:
		return sink.Message{Type: "MsgVote", Term: r.Term, Index: r.LastLogIndex, LogTerm: r.LastLogTerm}
	case *raft.RequestPreVoteRequest:
		return sink.Message{Type: "MsgPreVote", Term: r.Term, Index: r.LastLogIndex, LogTerm: r.LastLogTerm}
	case *raft.InstallSnapshotRequest:
		return sink.Message{Type: "MsgSnap", Term: r.Term, Index: r.LastLogIndex}
	case *raft.TimeoutNowRequest:
		return sink.Message{Type: "MsgTimeoutNow"}
	}
	return sink.Message{}
}

// response returns the header of the response to req. The response to TimeoutNow is empty, and has none.
func response(req sink.Message, resp any) (m sink.Message, ok bool) {
	switch r := resp.(type) {
	case *raft.AppendEntriesResponse:
		m = req.Response(r.Term, r.Success)
		m.HasHint, m.Hint = true, r.LastLog
		return m, true
	case *raft.RequestVoteResponse:
		return req.Response(r.Term, r.Granted), true
	case *raft.RequestPreVoteResponse:
		return req.Response(r.Term, r.Granted), true
	case *raft.InstallSnapshotResponse:
		return req.Response(r.Term, r.Success), true
	}
	return m, false
}
