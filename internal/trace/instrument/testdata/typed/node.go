// Package typed is a Raft whose handlers return their reply. It has no timers: its tests start each step.
package typed

import (
	"errors"
	"sync"

	"typed/wire"
)

const (
	Follower = iota
	Candidate
	Leader
)

var isBroken bool

type Transport interface {
	Vote(to string, req *wire.VoteRequest) (*wire.VoteReply, error)
	Append(to string, req wire.AppendRequest) (wire.AppendReply, error)
}

type Node struct {
	mu        sync.Mutex
	id        string
	peers     []string
	transport Transport
	role      int

	currentTerm, commitIndex int64
	votedFor                 string
	log                      []wire.Entry
	nextIndex                map[string]int64
}

func New(id string, peers []string, transport Transport) *Node {
	return &Node{id: id, peers: peers, transport: transport, log: []wire.Entry{{}}, nextIndex: map[string]int64{}}
}

func (n *Node) Start() {}
func (n *Node) Stop()  {}

func (n *Node) RemoveServer(id string) {}

func (n *Node) last() int64 { return int64(len(n.log) - 1) }

func (n *Node) observe(term int64) bool {
	if term > n.currentTerm {
		n.currentTerm, n.votedFor, n.role = term, "", Follower
	}
	return term == n.currentTerm
}

func (n *Node) HandleVote(req *wire.VoteRequest) (*wire.VoteReply, error) {
	n.mu.Lock()
	defer n.mu.Unlock()

	reply := &wire.VoteReply{}
	if n.observe(req.Term) && n.votedFor == "" && req.LastLogIndex >= n.last() {
		n.votedFor = req.CandidateID
		reply.VoteGranted = true
	}
	reply.Term = n.currentTerm
	return reply, nil
}

func (n *Node) HandleAppend(req wire.AppendRequest) wire.AppendReply {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.appendLocked(req)
}

func (n *Node) appendLocked(req wire.AppendRequest) wire.AppendReply {
	if isBroken {
		panic("broken")
	}
	if !n.observe(req.Term) {
		return n.reject(req) // stale
	}
	if req.PrevLogIndex > n.last() {
		return n.reject(req) // gap
	}

	n.log = append(n.log[:req.PrevLogIndex+1], req.Entries...)
	n.commitIndex = req.LeaderCommit
	return wire.AppendReply{Term: n.currentTerm, Success: true}
}

func (n *Node) reject(wire.AppendRequest) wire.AppendReply {
	return wire.AppendReply{Term: n.currentTerm}
}

func (n *Node) Campaign() {
	n.mu.Lock()
	n.currentTerm++
	n.role, n.votedFor = Candidate, n.id
	req := &wire.VoteRequest{Term: n.currentTerm, CandidateID: n.id, LastLogIndex: n.last(), LastLogTerm: n.log[n.last()].Term}
	n.mu.Unlock()

	granted := make(chan bool)
	for _, peer := range n.peers {
		go func(to string) {
			reply, err := n.transport.Vote(to, req)
			granted <- err == nil && reply.VoteGranted
		}(peer)
	}
	if first, second := <-granted, <-granted; !first && !second {
		return
	}

	n.mu.Lock()
	defer n.mu.Unlock()
	n.role = Leader
	for _, peer := range n.peers {
		n.nextIndex[peer] = n.last() + 1
	}
}

func (n *Node) Propose(command string) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.role != Leader {
		return errors.New("not the leader")
	}
	n.log = append(n.log, wire.Entry{Term: n.currentTerm, Command: command})
	return nil
}

func (n *Node) Replicate() {
	for _, peer := range n.peers {
		n.mu.Lock()
		if n.role != Leader {
			n.mu.Unlock()
			return
		}
		prev := n.nextIndex[peer] - 1
		req := wire.AppendRequest{Term: n.currentTerm, LeaderID: n.id, PrevLogIndex: prev, PrevLogTerm: n.log[prev].Term}
		req.Entries, req.LeaderCommit = append(req.Entries, n.log[prev+1:]...), n.commitIndex
		n.mu.Unlock()

		if reply, err := n.transport.Append(peer, req); err == nil {
			n.process(peer, &req, &reply)
		}
	}
}

func (n *Node) process(peer string, req *wire.AppendRequest, reply *wire.AppendReply) {
	n.mu.Lock()
	defer n.mu.Unlock()

	switch {
	case !n.observe(reply.Term) || n.role != Leader:
	case reply.Success:
		n.nextIndex[peer] = req.PrevLogIndex + int64(len(req.Entries)) + 1
		n.commitIndex = n.nextIndex[peer] - 1
	default:
		n.nextIndex[peer]--
	}
}
