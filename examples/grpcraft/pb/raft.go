// Package pb has messages and interfaces with the signatures that gRPC's code generator gives them.
// Its transport is JSON over HTTP, so that the example needs no dependency and no generator.
package pb

import "context"

// An Entry is one command of the log.
type Entry struct {
	Term    uint64
	Command []byte
}

// A VoteRequest asks for a vote.
type VoteRequest struct {
	Term         uint64
	CandidateId  string
	LastLogIndex uint64
	LastLogTerm  uint64
}

// A VoteResponse answers a VoteRequest.
type VoteResponse struct {
	Term        uint64
	VoteGranted bool
}

// An AppendRequest replicates entries. Without entries it is a heartbeat.
type AppendRequest struct {
	Term         uint64
	LeaderId     string
	PrevLogIndex uint64
	PrevLogTerm  uint64
	Entries      []*Entry
	LeaderCommit uint64
}

// An AppendResponse answers an AppendRequest.
type AppendResponse struct {
	Term    uint64
	Success bool
}

// A RaftServer handles the requests of its peers.
type RaftServer interface {
	RequestVote(context.Context, *VoteRequest) (*VoteResponse, error)
	AppendEntries(context.Context, *AppendRequest) (*AppendResponse, error)
}

// A RaftClient sends requests to one peer.
type RaftClient interface {
	RequestVote(ctx context.Context, in *VoteRequest, opts ...CallOption) (*VoteResponse, error)
	AppendEntries(ctx context.Context, in *AppendRequest, opts ...CallOption) (*AppendResponse, error)
}
