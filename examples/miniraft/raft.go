// Package miniraft is a minimal Raft on net/rpc, with one deliberate bug that docs/TRACING-TUTORIAL.md finds.
// It saves nothing and has no state machine, so a node that has stopped must not rejoin its cluster.
package miniraft

import (
	"context"
	"net/rpc"
	"slices"
	"sync"
	"time"
)

type Role int

const (
	Follower Role = iota
	Candidate
	Leader
)

type Entry struct {
	Term    int
	Command string
}

type VoteArgs struct{ Term, CandidateID, LastLogIndex, LastLogTerm int }

type AppendArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []Entry
}

type Reply struct {
	Term    int
	Success bool
}

// Raft is one node. Its fields have the names of the Raft paper's figure 2.
type Raft struct {
	mu    sync.Mutex
	me    int
	peers map[int]*rpc.Client // the other nodes
	role  Role
	heard time.Time

	currentTerm, votedFor, commitIndex int
	log                                []Entry // from index 1
	nextIndex, matchIndex              map[int]int
}

func New(me int, peers map[int]*rpc.Client) *Raft {
	rf := &Raft{me: me, peers: peers, votedFor: -1, log: []Entry{{}}, heard: time.Now()}
	return rf
}

// Run sends heartbeats and starts elections until ctx ends.
func (rf *Raft) Run(ctx context.Context, electionTimeout time.Duration) {
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		rf.mu.Lock()
		if rf.role == Leader {
			for peer := range rf.peers {
				rf.replicate(peer)
			}
		} else if time.Since(rf.heard) > electionTimeout {
			rf.campaign()
		}
		rf.mu.Unlock()
	}
}

// Submit appends a command, and reports whether this node is the leader.
func (rf *Raft) Submit(command string) bool {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role == Leader {
		rf.log = append(rf.log, Entry{rf.currentTerm, command})
	}
	return rf.role == Leader
}

func (rf *Raft) RequestVote(args VoteArgs, reply *Reply) error {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	last := len(rf.log) - 1
	isUpToDate := args.LastLogTerm > rf.log[last].Term || args.LastLogTerm == rf.log[last].Term && args.LastLogIndex >= last
	if rf.observe(args.Term) && rf.votedFor == -1 && isUpToDate {
		rf.votedFor, rf.heard, reply.Success = args.CandidateID, time.Now(), true
	}
	reply.Term = rf.currentTerm
	return nil
}

func (rf *Raft) AppendEntries(args AppendArgs, reply *Reply) error {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent := rf.observe(args.Term)
	reply.Term = rf.currentTerm
	if !isCurrent {
		return nil
	}
	rf.role, rf.heard = Follower, time.Now()
	index, last := args.PrevLogIndex, len(rf.log)-1
	reply.Success = index < last && rf.log[index].Term == args.PrevLogTerm
	if !reply.Success {
		return nil
	}
	for _, e := range args.Entries {
		if index++; index == len(rf.log) || rf.log[index].Term != e.Term {
			rf.log = append(rf.log[:index], e)
		}
	}
	rf.commitIndex = max(rf.commitIndex, min(args.LeaderCommit, index))
	return nil
}

// observe adopts a higher term, and reports whether term is current.
func (rf *Raft) observe(term int) bool {
	if term > rf.currentTerm {
		rf.currentTerm, rf.votedFor, rf.role = term, -1, Follower
	}
	return term == rf.currentTerm
}

// call sends a request. onReply runs under the lock, unless the request fails or its term is over.
func (rf *Raft) call(peer, term int, method string, args any, onReply func(Reply)) {
	var reply Reply
	if err := rf.peers[peer].Call(method, args, &reply); err == nil {
		rf.mu.Lock()
		defer rf.mu.Unlock()
		if rf.observe(reply.Term) && term == rf.currentTerm {
			onReply(reply)
		}
	}
}

func (rf *Raft) isMajority(nodes int) bool { return 2*nodes > len(rf.peers)+1 }

func (rf *Raft) campaign() {
	rf.currentTerm++
	rf.role, rf.votedFor, rf.heard = Candidate, rf.me, time.Now()
	last, votes := len(rf.log)-1, 1
	args := VoteArgs{rf.currentTerm, rf.me, last, rf.log[last].Term}
	for peer := range rf.peers {
		go rf.call(peer, args.Term, "Raft.RequestVote", args, func(reply Reply) {
			if reply.Success {
				votes++
			}
			if rf.role == Candidate && rf.isMajority(votes) {
				rf.role, rf.nextIndex, rf.matchIndex = Leader, map[int]int{}, map[int]int{}
				for peer := range rf.peers {
					rf.nextIndex[peer] = len(rf.log)
				}
			}
		})
	}
}

func (rf *Raft) replicate(peer int) {
	prev := rf.nextIndex[peer] - 1
	args := AppendArgs{rf.currentTerm, prev, rf.log[prev].Term, rf.commitIndex, slices.Clone(rf.log[prev+1:])}
	go rf.call(peer, args.Term, "Raft.AppendEntries", args, func(reply Reply) {
		if !reply.Success {
			rf.nextIndex[peer] = max(prev, rf.matchIndex[peer]+1)
			return
		}
		rf.matchIndex[peer] = max(rf.matchIndex[peer], prev+len(args.Entries))
		rf.nextIndex[peer] = rf.matchIndex[peer] + 1
		rf.advanceCommit()
	})
}

func (rf *Raft) advanceCommit() {
	for n := len(rf.log) - 1; n > rf.commitIndex && rf.log[n].Term == rf.currentTerm; n-- {
		copies := 1
		for _, match := range rf.matchIndex {
			if match >= n {
				copies++
			}
		}
		if rf.isMajority(copies) {
			rf.commitIndex = n
		}
	}
}
