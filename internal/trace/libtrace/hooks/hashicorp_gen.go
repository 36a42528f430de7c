// Code generated from rafttrace by go test -run TestHooksShare -update. DO NOT EDIT.

//go:build ignore

package hooks

import (
	"hash/fnv"
	"strconv"
	"strings"
)

type raftdiagMessage struct {
	Type     string
	From, To uint64
	Term     uint64
	Index    uint64
	LogTerm  uint64
	Entries  uint64
	Commit   uint64
	NoCommit bool
	Reject   bool
	HasHint  bool
	Hint     uint64
	Request  uint64
}

func (m raftdiagMessage) Response(term uint64, accepted bool) raftdiagMessage {
	r := raftdiagMessage{From: m.To, To: m.From, Term: term, Reject: !accepted, Request: m.Request}
	switch m.Type {
	case "MsgVote":
		r.Type = "MsgVoteResp"
	case "MsgPreVote":
		r.Type = "MsgPreVoteResp"
	default:
		r.Type, r.Index = "MsgAppResp", m.Index
		if accepted {
			r.Index += m.Entries
		}
	}
	return r
}

func raftdiagRequest(req interface{}) raftdiagMessage {
	switch r := req.(type) {
	case *AppendEntriesRequest:
		isHeartbeat := r.PrevLogEntry == 0 && len(r.Entries) == 0
		return raftdiagMessage{Type: "MsgApp", Term: r.Term, Index: r.PrevLogEntry, LogTerm: r.PrevLogTerm, Entries: uint64(len(r.Entries)),
			Commit: r.LeaderCommitIndex, NoCommit: isHeartbeat}
	case *RequestVoteRequest:
		return raftdiagMessage{Type: "MsgVote", Term: r.Term, Index: r.LastLogIndex, LogTerm: r.LastLogTerm}
	case *RequestPreVoteRequest:
		return raftdiagMessage{Type: "MsgPreVote", Term: r.Term, Index: r.LastLogIndex, LogTerm: r.LastLogTerm}
	case *InstallSnapshotRequest:
		return raftdiagMessage{Type: "MsgSnap", Term: r.Term, Index: r.LastLogIndex}
	case *TimeoutNowRequest:
		return raftdiagMessage{Type: "MsgTimeoutNow"}
	}
	return raftdiagMessage{}
}

func raftdiagResponse(req raftdiagMessage, resp interface{}) (m raftdiagMessage, ok bool) {
	switch r := resp.(type) {
	case *AppendEntriesResponse:
		m = req.Response(r.Term, r.Success)
		m.HasHint, m.Hint = true, r.LastLog
		return m, true
	case *RequestVoteResponse:
		return req.Response(r.Term, r.Granted), true
	case *RequestPreVoteResponse:
		return req.Response(r.Term, r.Granted), true
	case *InstallSnapshotResponse:
		return req.Response(r.Term, r.Success), true
	}
	return m, false
}

var raftdiagIdPrefixes = map[string]bool{"": true, "n": true, "node": true, "s": true, "server": true, "raft": true, "peer": true}

func raftdiagNumber(id ServerID) (n uint64, isHashed bool) {
	prefix := strings.TrimRight(string(id), "0123456789")
	n, err := strconv.ParseUint(string(id[len(prefix):]), 10, 64)
	if err == nil && raftdiagIdPrefixes[strings.ToLower(strings.TrimRight(prefix, "-_"))] {
		return n, false
	}
	h := fnv.New32a()
	_, _ = h.Write([]byte(id))
	return uint64(h.Sum32()), true
}
