// Package faults is a Raft that only holds elections, with faults that a test can select. It avoids package net, which each
// toolchain would have to compile.
package faults

import (
	"sync"
	"time"
)

type VoteArgs struct{ Term, CandidateID, LastLogIndex, LastLogTerm int }

type VoteReply struct {
	Term        int
	VoteGranted bool
}

// A ClientEnd is a connection to a peer. By that name, the tracer knows the voters before any message.
type ClientEnd struct{ handler func(*VoteArgs, *VoteReply) }

func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	e.handler(args.(*VoteArgs), reply.(*VoteReply))
	return true
}

type Node struct {
	mu                        sync.Mutex
	me, currentTerm, votedFor int
	isLeader                  bool
	peers                     []*ClientEnd

	fault   string
	reports chan int
	stopped chan struct{}
}

func New(id int, peers []*ClientEnd, fault string) *Node {
	n := &Node{me: id, votedFor: -1, peers: peers, fault: fault, reports: make(chan int), stopped: make(chan struct{})}
	return n
}

func (n *Node) RequestVote(args *VoteArgs, reply *VoteReply) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if args.Term > n.currentTerm {
		n.currentTerm, n.votedFor, n.isLeader = args.Term, -1, false
	}
	if args.Term == n.currentTerm && (n.votedFor == -1 || n.votedFor == args.CandidateID) {
		n.votedFor = args.CandidateID
		reply.VoteGranted = true
	}
	reply.Term = n.currentTerm
}

// Campaign asks the peers for their votes, and returns which it has asked.
func (n *Node) Campaign() (asked map[int]bool) {
	n.mu.Lock()
	n.currentTerm, n.votedFor = n.currentTerm+1, n.me
	term := n.currentTerm
	n.mu.Unlock()

	// Before Go 1.22, these closures share the variable peer.
	var requests []func()
	asked = map[int]bool{}
	for peer := range n.peers {
		if peer == n.me {
			continue
		}
		requests = append(requests, func() {
			asked[peer] = true
			args, reply := VoteArgs{Term: term, CandidateID: n.me}, VoteReply{}
			ok := n.peers[peer].Call("Node.RequestVote", &args, &reply)
			n.mu.Lock()
			defer n.mu.Unlock()
			if ok && reply.VoteGranted && term == n.currentTerm {
				n.isLeader = true
			}
		})
	}
	for _, request := range requests {
		request()
	}
	return asked
}

func (n *Node) ticker() {
	for {
		select {
		case <-n.stopped:
			return
		case <-time.After(time.Duration(100+100*n.me) * time.Millisecond):
		}
		if n.fault == "blocked timer" {
			n.Report(0)
		}
		if n.fault != "silent timer" && n.Term() == 0 {
			n.mu.Lock()
			isDue := n.votedFor == -1
			n.mu.Unlock()
			if isDue {
				n.Campaign()
			}
		}
	}
}

func (n *Node) Term() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.currentTerm
}

func (n *Node) IsLeader() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.isLeader && (n.fault != "locks twice" || n.Term() > 0)
}

// Report blocks unless collect is running.
func (n *Node) Report(value int) {
	n.reports <- value
}

func (n *Node) Collect() { go n.collect() }

func (n *Node) collect() {
	for {
		select {
		case <-n.stopped:
			return
		case <-n.reports:
			time.Sleep(10 * time.Millisecond)
		}
	}
}

// Peer panics for an unknown ID, and then blocks in its deferred call unless collect is running.
func (n *Node) Peer(id int) *ClientEnd {
	defer n.Report(id)
	return n.peers[id]
}

// Fault and SetFault race with each other: the getter forgets the lock.
func (n *Node) Fault() string { return n.fault }

func (n *Node) SetFault(fault string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.fault = fault
}

func (n *Node) Start() { go n.ticker() }
func (n *Node) Stop()  { close(n.stopped) }
