// Package netrpc is a Raft on net/rpc for a network without faults. It saves nothing, counts entries from 0, has names as IDs,
// and needs a comment for one field.
package netrpc

import (
	"net/rpc"
	"sync"
)

type Item struct {
	Term int
	Data string
}

type Commit struct {
	Index int
	Data  string
}

type Node struct {
	sync.Mutex
	id       string
	clients  map[string]*rpc.Client
	commits  chan<- Commit
	epoch    int //raftdiag:currentTerm
	votedFor string
	isLeader bool
	log      []*Item
	commit   int
}

type Ballot struct {
	Candidate                 string
	Term, LastIndex, LastTerm int
}

type Batch struct {
	Term, PrevIndex, PrevTerm, Commit int
	Items                             []*Item
}

type Answer struct {
	Term int
	OK   bool
}

func New(id string, commits chan<- Commit) *Node {
	return &Node{id: id, clients: map[string]*rpc.Client{}, commits: commits, commit: -1}
}

func (n *Node) Vote(b Ballot, a *Answer) error {
	n.Lock()
	defer n.Unlock()
	if a.OK = b.Term > n.epoch; a.OK {
		n.epoch, n.votedFor = b.Term, b.Candidate
	}
	a.Term = n.epoch
	return nil
}

func (n *Node) Store(b Batch, a *Answer) (err error) {
	n.Lock()
	defer n.Unlock()
	n.log = n.log[:b.PrevIndex+1]
	n.log = append(n.log, b.Items...)
	n.commitTo(b.Commit)
	*a = Answer{n.epoch, true}
	return
}

func (n *Node) commitTo(index int) {
	for n.commit < index {
		n.commit++
		n.commits <- Commit{n.commit, n.log[n.commit].Data}
	}
}

// ask reports whether all peers agree. It reuses the reply, in which gob keeps an earlier OK.
func (n *Node) ask(method string, args any, a *Answer) bool {
	for id := range n.clients {
		if err := n.clients[id].Call(method, args, a); err != nil || !a.OK {
			return false
		}
	}
	return true
}

func (n *Node) Campaign() {
	n.epoch, n.votedFor = n.epoch+1, n.id
	n.isLeader = n.ask("Node.Vote", Ballot{n.id, n.epoch, -1, -1}, &Answer{})
}

func (n *Node) Submit(data string) {
	n.Lock()
	n.log = append(n.log, &Item{n.epoch, data})
	n.Unlock()
	if n.ask("Node.Store", Batch{n.epoch, -1, -1, n.commit, n.log}, &Answer{}) {
		n.commitTo(len(n.log) - 1)
	}
}
