// Package locks is a Raft that only holds elections. A node that refuses a vote keeps its mutex.
package locks

import (
	"net"
	"net/rpc"
	"sync"
)

type VoteArgs struct{ Term, CandidateID, LastLogIndex, LastLogTerm int }

type VoteReply struct {
	Term        int
	VoteGranted bool
}

type Node struct {
	mu                        sync.Mutex
	me, currentTerm, votedFor int
	isLeader                  bool
}

func New(id int) *Node {
	n := &Node{me: id, votedFor: -1}
	return n
}

func (n *Node) RequestVote(args *VoteArgs, reply *VoteReply) error {
	n.mu.Lock()
	if args.Term <= n.currentTerm {
		reply.Term = n.currentTerm
		return nil
	}

	n.currentTerm = args.Term
	n.votedFor = args.CandidateID
	reply.Term = n.currentTerm
	reply.VoteGranted = true
	n.mu.Unlock()
	return nil
}

// Campaign asks one peer for its vote, which is enough among three nodes.
func (n *Node) Campaign(peer *Node) bool {
	near, far := net.Pipe()
	server := rpc.NewServer()
	server.Register(peer)
	go server.ServeConn(far)

	client := rpc.NewClient(near)
	defer client.Close()

	n.mu.Lock()
	n.currentTerm++
	n.votedFor = n.me
	args := VoteArgs{Term: n.currentTerm, CandidateID: n.me}
	n.mu.Unlock()

	var reply VoteReply
	err := client.Call("Node.RequestVote", &args, &reply)

	n.mu.Lock()
	defer n.mu.Unlock()
	n.isLeader = err == nil && reply.VoteGranted
	return n.isLeader
}
