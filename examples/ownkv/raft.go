package main

import (
	"maps"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
	"github.com/raftdiag/raftdiag/rafttrace"
)

const (
	heartbeatInterval = 100 * time.Millisecond
	electionTimeout   = time.Second
)

// An Entry has a command, or a new configuration, or neither: a leader begins its term with an empty one.
type Entry struct {
	Index, Term uint64
	Command     []byte
	Members     map[uint64]string // address by id
}

// durable is the state that survives a restart.
type durable struct {
	Term, VotedFor uint64
	Snapshot       map[string]string
	Log            []Entry // Log[0] has the index, term and members of the snapshot
}

// Raft is one node. Its unexported methods expect mu to be held, except the loops and those that say that they take it.
type Raft struct {
	id            uint64
	path          string
	snapshotEvery uint64
	trace         *rafttrace.Node
	send          transport
	store         kv.Store

	mu sync.Mutex
	durable
	leading, stopped bool
	members          map[uint64]string // of the last configuration in the log
	commit, applied  uint64
	committed        *sync.Cond
	deadline         time.Time // of the next election
	next, match      map[uint64]uint64
	waiters          map[uint64]chan Entry // by index
}

func (r *Raft) entry(index uint64) Entry { return r.Log[index-r.Log[0].Index] }
func (r *Raft) last() Entry              { return r.Log[len(r.Log)-1] }
func (r *Raft) quorum() int              { return len(r.members)/2 + 1 }

func (r *Raft) persist() {
	must(kv.SaveFile(r.path, r.durable))
	r.trace.Persisted(r.state()) // raftdiag
}

// membersAt returns the configuration in force at index.
func (r *Raft) membersAt(index uint64) map[uint64]string {
	for index > r.Log[0].Index && r.entry(index).Members == nil {
		index--
	}
	return r.entry(index).Members
}

func (r *Raft) updateMembers() {
	if members := r.membersAt(r.last().Index); !maps.Equal(members, r.members) {
		r.members = members
		r.trace.Reconfigured(r.voters()) // raftdiag
	}
}

// saveLog follows every change to the end of the log.
func (r *Raft) saveLog() {
	r.persist()
	r.updateMembers()
}

// observe steps down if another node has a higher term.
func (r *Raft) observe(term uint64) {
	if term > r.Term {
		r.Term, r.VotedFor, r.leading = term, 0, false
		r.persist()
	}
}

func (r *Raft) resetElectionTimer() {
	r.deadline = time.Now().Add(electionTimeout + rand.N(electionTimeout))
}

func (r *Raft) tickLoop() {
	for range time.Tick(heartbeatInterval) {
		r.mu.Lock()
		if r.stopped {
			r.mu.Unlock()
			return
		} else if r.leading {
			r.resetElectionTimer()
			r.broadcast()
		} else if time.Now().After(r.deadline) && r.members[r.id] != "" {
			r.campaign()
		}
		r.mu.Unlock()
	}
}

func (r *Raft) Status() kv.Status {
	r.mu.Lock()
	defer r.mu.Unlock()
	return kv.Status{Leader: r.leading, Term: r.Term, Commit: r.commit, Snapshot: r.Log[0].Index}
}
