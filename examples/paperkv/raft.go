package main

import (
	"log/slog"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"time"
)

const (
	clusterSize       = 3 // of the launcher; a Procfile may have more nodes
	heartbeatInterval = 100 * time.Millisecond
	electionTimeout   = time.Second // the shortest; the longest is twice that
)

type role string

const (
	follower  role = "follower"
	candidate role = "candidate"
	leader    role = "leader"
)

// An Entry is one element of the replicated log.
type Entry struct {
	Term    int
	Command Command
}

// Raft is one node. Its exported methods are its RPC handlers.
type Raft struct {
	id     int
	peers  connections
	fault  fault
	dir    string // for its state; empty if it stores nothing
	logger *slog.Logger

	proposals chan *proposal // only the holder of mu receives

	mu          sync.Mutex // guards all below; unexported methods expect it to be held, unless they take it
	role        role
	currentTerm int
	votedFor    int     // 0 for none
	log         []Entry // log[0] is a placeholder with the term of the snapshot; see entry
	snapshot    Snapshot
	commitIndex int
	lastApplied int
	nextIndex   map[int]int
	matchIndex  map[int]int
	electionDue time.Time
	values      map[string]string
	waiting     map[int]chan Entry // by index; gets the entry that is applied there
	file        *os.File           // of its state
	stored      int                // the last index up to which that file agrees with the log

	isSendingSnapshot map[int]bool // by peer
}

func newRaft(id int, peers connections, f fault, dir string, logger *slog.Logger) (*Raft, error) {
	r := &Raft{
		id: id, peers: peers, fault: f, dir: dir, logger: logger,
		role: follower, log: make([]Entry, 1), values: map[string]string{}, waiting: map[int]chan Entry{},
		proposals: make(chan *proposal, maxEntries), isSendingSnapshot: map[int]bool{},
	}
	if err := r.load(); err != nil {
		return nil, err
	}
	r.resetElectionTimer()

	voters := append(slices.Collect(maps.Keys(peers)), id)
	slices.Sort(voters)
	logger.Info("starting node", "term", r.currentTerm, "last_index", r.lastIndex(), "voters", voters)
	return r, nil
}

func (r *Raft) run() {
	for range time.Tick(heartbeatInterval) {
		r.mu.Lock()
		if r.role == leader {
			r.sendHeartbeats()
			if !r.fault.affectsIndex(lazyCatchUp, r.lastIndex()) {
				r.replicate()
			}
		} else if time.Now().After(r.electionDue) {
			r.startElection()
		}
		r.mu.Unlock()
	}
}

// stop keeps the lock, so that the node does nothing more before its process exits.
func (r *Raft) stop() {
	r.mu.Lock()
	r.logger.Info("stopping node")
}

// majority counts this node too.
func (r *Raft) majority() int { return (len(r.peers)+1)/2 + 1 }

func (r *Raft) lastIndex() int { return r.snapshot.Index + len(r.log) - 1 }

// entry returns the entry at an index from that of the snapshot, of which only the term is left, to the last.
func (r *Raft) entry(index int) Entry { return r.log[index-r.snapshot.Index] }

// entries returns a copy of the entries from first, which must follow the snapshot, to last. It is empty if last is less.
func (r *Raft) entries(first, last int) []Entry {
	return slices.Clone(r.log[first-r.snapshot.Index : max(first, last+1)-r.snapshot.Index])
}

func (r *Raft) setRole(next role) {
	if r.role != next || next == candidate {
		r.role = next
		r.logger.Info("role changed", "role", next, "term", r.currentTerm)
	}
}

// observeTerm follows the rule for all servers: a later term in any request or reply makes the node a follower.
func (r *Raft) observeTerm(term int) {
	if term <= r.currentTerm {
		return
	}

	if r.role == leader {
		r.resetElectionTimer()
	}
	r.currentTerm = term

	// The fault spares the first election, in which no node has an entry.
	if keepsVote := r.fault == keptVote && r.lastIndex() > 0; !keepsVote {
		r.votedFor = 0
	}
	r.persist()
	r.setRole(follower)
}

func (r *Raft) resetElectionTimer() {
	r.electionDue = time.Now().Add(electionTimeout + rand.N(electionTimeout))
}
