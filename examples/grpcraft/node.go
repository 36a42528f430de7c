// Package grpcraft is a small Raft whose handlers have gRPC's signatures. It has no instrumentation: raftdiag run --trace adds that.
// It saves nothing, so a node that has stopped must not rejoin its cluster.
package grpcraft

import (
	"context"
	"errors"
	"math/rand"
	"sync"
	"time"

	"grpcraft/pb"
)

const (
	heartbeatInterval = 50 * time.Millisecond
	electionTimeout   = 500 * time.Millisecond // at least; at most twice that
	rpcTimeout        = time.Second
)

type role int

const (
	follower role = iota
	candidate
	leader
)

var (
	// ErrNotLeader refuses a command that only the leader can take.
	ErrNotLeader = errors.New("not the leader")

	errStopped = errors.New("the node has stopped")
)

// A Node is one member of a cluster. Its fields have the names of the Raft paper's figure 2.
type Node struct {
	id    string
	peers map[string]pb.RaftClient // the other nodes, by ID
	apply func(command []byte)

	mu        sync.Mutex
	role      role
	deadline  time.Time // of the next election
	isStopped bool

	currentTerm uint64
	votedFor    string
	log         []*pb.Entry // from index 1

	commitIndex, lastApplied uint64
	nextIndex, matchIndex    map[string]uint64
}

// NewNode returns a follower with an empty log. It calls apply with each committed command, in order.
func NewNode(id string, peers map[string]pb.RaftClient, apply func(command []byte)) *Node {
	n := &Node{id: id, peers: peers, apply: apply, log: []*pb.Entry{{}}}
	n.resetDeadline()
	return n
}

// Run sends heartbeats and starts elections until the node stops.
func (n *Node) Run() {
	for n.tick() {
		time.Sleep(heartbeatInterval)
	}
}

func (n *Node) tick() (isRunning bool) {
	n.mu.Lock()
	defer n.mu.Unlock()

	switch {
	case n.isStopped:
		return false
	case n.role == leader:
		n.broadcast()
	case time.Now().After(n.deadline):
		n.campaign()
	}
	return true
}

// Stop ends Run, and makes the handlers fail.
func (n *Node) Stop() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.isStopped = true
}

// Propose appends a command to the leader's log. It is lost if the leader changes before it commits.
func (n *Node) Propose(command []byte) error {
	n.mu.Lock()
	defer n.mu.Unlock()

	if n.role != leader || n.isStopped {
		return ErrNotLeader
	}
	n.log = append(n.log, &pb.Entry{Term: n.currentTerm, Command: command})
	return nil
}

// RequestVote implements [pb.RaftServer].
func (n *Node) RequestVote(_ context.Context, req *pb.VoteRequest) (*pb.VoteResponse, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.isStopped {
		return nil, errStopped
	}

	isFree := n.observe(req.Term) && (n.votedFor == "" || n.votedFor == req.CandidateId)
	if !isFree || !n.isUpToDate(req) {
		return &pb.VoteResponse{Term: n.currentTerm}, nil
	}

	n.votedFor = req.CandidateId
	n.resetDeadline()
	return &pb.VoteResponse{Term: n.currentTerm, VoteGranted: true}, nil
}

func (n *Node) isUpToDate(req *pb.VoteRequest) bool {
	lastTerm := n.log[n.lastIndex()].Term
	return req.LastLogTerm > lastTerm || req.LastLogTerm == lastTerm && req.LastLogIndex >= n.lastIndex()
}

// AppendEntries implements [pb.RaftServer].
func (n *Node) AppendEntries(_ context.Context, req *pb.AppendRequest) (*pb.AppendResponse, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.isStopped {
		return nil, errStopped
	}

	if !n.observe(req.Term) {
		return &pb.AppendResponse{Term: n.currentTerm}, nil
	}
	n.role = follower
	n.resetDeadline()

	if req.PrevLogIndex > n.lastIndex() || n.log[req.PrevLogIndex].Term != req.PrevLogTerm {
		return &pb.AppendResponse{Term: n.currentTerm}, nil
	}

	// A delayed request must not remove the entries of a later one, so only a conflict truncates the log.
	index := req.PrevLogIndex
	for _, e := range req.Entries {
		index++
		if index > n.lastIndex() || n.log[index].Term != e.Term {
			n.log = append(n.log[:index], e)
		}
	}

	if req.LeaderCommit < index {
		index = req.LeaderCommit
	}
	n.commit(index)
	return &pb.AppendResponse{Term: n.currentTerm, Success: true}, nil
}

// observe adopts a higher term, and reports whether term is current.
func (n *Node) observe(term uint64) bool {
	if term > n.currentTerm {
		n.currentTerm, n.votedFor, n.role = term, "", follower
	}
	return term == n.currentTerm
}

// commit applies the entries up to index that are not applied yet.
func (n *Node) commit(index uint64) {
	if index > n.commitIndex {
		n.commitIndex = index
	}
	for n.lastApplied < n.commitIndex {
		n.lastApplied++
		n.apply(n.log[n.lastApplied].Command)
	}
}

func (n *Node) resetDeadline() {
	n.deadline = time.Now().Add(electionTimeout + time.Duration(rand.Int63n(int64(electionTimeout))))
}

func (n *Node) lastIndex() uint64 { return uint64(len(n.log) - 1) }

func (n *Node) isMajority(nodes int) bool { return 2*nodes > len(n.peers)+1 }
