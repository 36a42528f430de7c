// Package own is a Raft that only holds elections. A node forgets to check its vote.
package own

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
	defer n.mu.Unlock()
	if args.Term >= n.currentTerm {
		n.currentTerm, n.votedFor = args.Term, args.CandidateID
		reply.VoteGranted = true
	}
	reply.Term = n.currentTerm
	return nil
}

// Campaign asks one peer for its vote, which is enough among three nodes.
func (n *Node) Campaign(peer net.Conn) bool {
	client := rpc.NewClient(peer)
	defer client.Close()
	n.mu.Lock()
	n.currentTerm, n.votedFor = n.currentTerm+1, n.me
	args, reply := VoteArgs{Term: n.currentTerm, CandidateID: n.me}, VoteReply{}
	n.mu.Unlock()
	err := client.Call("Node.RequestVote", &args, &reply)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.isLeader = err == nil && reply.VoteGranted
	return n.isLeader
}

func (n *Node) Serve(conn net.Conn) {
	server := rpc.NewServer()
	server.Register(n)
	server.ServeConn(conn)
}

// Elect starts three nodes, and returns how many of the candidates win.
func Elect(candidates int) (leaders int) {
	nodes := []*Node{New(0), New(1), New(2)}
	for _, n := range nodes[:candidates] {
		near, far := net.Pipe()
		go nodes[2].Serve(far)
		if n.Campaign(near) {
			leaders++
		}
	}
	return leaders
}
