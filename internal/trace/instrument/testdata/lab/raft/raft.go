// Package raft has the interface of the course's lab, and several habits that make tracing hard: a wrapped log with a dummy
// entry and an offset, a shared positional request, an atomic write through a cast, and a send in a select.
package raft

import (
	"bytes"
	"encoding/gob"
	"sync"
	"sync/atomic"
	"time"

	"lab/labrpc"
)

type Role int32

const (
	Follower Role = iota
	Candidate
	Leader
)

type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	CommandIndex, SnapshotIndex int
	Command                     interface{}
}

type Entry struct {
	Term    int
	Command interface{}
}

type Log struct {
	Base    int
	Entries []Entry
}

func (l *Log) last() int          { return l.Base + len(l.Entries) - 1 }
func (l *Log) at(index int) Entry { return l.Entries[index-l.Base] }
func (l *Log) add(e Entry)        { l.Entries = append(l.Entries, e) }

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int
	dead      int32
	role      Role
	heard     time.Time

	currentTerm, votedFor    int
	log                      Log
	commitIndex, lastApplied int
	nextIndex, matchIndex    []int
}

type VoteArgs struct{ Term, CandidateID, LastLogIndex, LastLogTerm int }
type SnapshotArgs struct{ Term, LastIncludedIndex, LastIncludedTerm int }

type AppendArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []Entry
}

type Reply struct {
	Term, ConflictIndex int
	Success             bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, votedFor: -1, heard: time.Now()}
	rf.log.add(Entry{})
	rf.readPersist(persister.ReadRaftState())
	go rf.ticker()
	go rf.applier(applyCh)
	return rf
}

func (rf *Raft) Kill()        { atomic.StoreInt32(&rf.dead, 1) }
func (rf *Raft) killed() bool { return atomic.LoadInt32(&rf.dead) == 1 }

func (rf *Raft) persist() {
	var state bytes.Buffer
	e := gob.NewEncoder(&state)
	e.Encode(rf.currentTerm)
	e.Encode(rf.votedFor)
	e.Encode(rf.log)
	rf.persister.Save(state.Bytes(), nil)
}

func (rf *Raft) readPersist(state []byte) {
	d := gob.NewDecoder(bytes.NewReader(state))
	if d.Decode(&rf.currentTerm) == nil && d.Decode(&rf.votedFor) == nil && d.Decode(&rf.log) == nil {
		rf.commitIndex, rf.lastApplied = rf.log.Base, rf.log.Base
	}
}

func (rf *Raft) setRole(role Role) { atomic.StoreInt32((*int32)(&rf.role), int32(role)) }

// observe adopts a higher term, and reports whether term is current.
func (rf *Raft) observe(term int) bool {
	if term > rf.currentTerm {
		rf.setRole(Follower)
		rf.votedFor = -1
		rf.currentTerm = term
		rf.persist()
	}
	return term == rf.currentTerm
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != Leader {
		return -1, -1, false
	}
	rf.log.add(Entry{rf.currentTerm, command})
	rf.persist()
	return rf.log.last(), rf.currentTerm, true
}

func (rf *Raft) Snapshot(index int, _ []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.log.Base {
		rf.log.Entries = rf.log.Entries[index-rf.log.Base:]
		rf.log.Base = index
		rf.persist()
	}
}

func (rf *Raft) isUpToDate(index, term int) bool {
	own := rf.log.at(rf.log.last()).Term
	return term > own || term == own && index >= rf.log.last()
}

func (rf *Raft) RequestVote(args *VoteArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.observe(args.Term) && rf.votedFor == -1 && rf.isUpToDate(args.LastLogIndex, args.LastLogTerm) {
		rf.votedFor, rf.heard = args.CandidateID, time.Now()
		rf.persist()
		reply.Success = true
	}
	reply.Term = rf.currentTerm
}

func (rf *Raft) follow(term int, reply *Reply) bool {
	if rf.observe(term) {
		rf.setRole(Follower)
		rf.heard = time.Now()
	}
	reply.Term, reply.ConflictIndex = rf.currentTerm, rf.commitIndex+1
	return term == rf.currentTerm
}

func (rf *Raft) AppendEntries(args *AppendArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	index := args.PrevLogIndex
	isInLog := rf.log.Base <= index && index <= rf.log.last()
	if !rf.follow(args.Term, reply) || !isInLog || rf.log.at(index).Term != args.PrevLogTerm {
		return
	}
	for _, e := range args.Entries {
		if index++; index > rf.log.last() || rf.log.at(index).Term != e.Term {
			rf.log.Entries = rf.log.Entries[:index-rf.log.Base]
			rf.log.add(e)
		}
	}
	rf.persist()
	if args.LeaderCommit > rf.commitIndex && args.LeaderCommit <= index {
		rf.commitIndex = args.LeaderCommit
	}
	reply.Success = true
}

func (rf *Raft) InstallSnapshot(args *SnapshotArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if args.Term < rf.currentTerm {
		return // without a term in the reply
	}
	if reply.Success = rf.follow(args.Term, reply); reply.Success && args.LastIncludedIndex > rf.commitIndex {
		rf.log.Entries = []Entry{{Term: args.LastIncludedTerm}}
		rf.commitIndex = args.LastIncludedIndex
		rf.log.Base = args.LastIncludedIndex
		rf.persist()
	}
}

func (rf *Raft) ticker() {
	for ; !rf.killed(); time.Sleep(50 * time.Millisecond) {
		rf.mu.Lock()
		if rf.role == Leader {
			rf.heard = time.Now()
			for peer := range rf.peers {
				rf.replicate(peer)
			}
		} else if time.Since(rf.heard) > time.Duration(3+rf.me)*100*time.Millisecond {
			rf.campaign()
		}
		rf.mu.Unlock()
	}
}

// call runs onReply under the lock, if the term still lasts.
func (rf *Raft) call(peer int, method string, args interface{}, onReply func(Reply)) {
	go func(term int) {
		time.Sleep(time.Duration(1+peer) * 3 * time.Millisecond) // for a reproducible order
		var reply Reply
		if peer != rf.me && rf.peers[peer].Call(method, args, &reply) {
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if rf.observe(reply.Term) && term == rf.currentTerm {
				onReply(reply)
			}
		}
	}(rf.currentTerm)
}

func (rf *Raft) campaign() {
	rf.setRole(Candidate)
	rf.currentTerm++
	rf.votedFor, rf.heard = rf.me, time.Now()
	rf.persist()
	args, votes := &VoteArgs{rf.currentTerm, rf.me, rf.log.last(), rf.log.at(rf.log.last()).Term}, 1
	for peer := range rf.peers {
		rf.call(peer, "Raft.RequestVote", args, func(reply Reply) {
			if reply.Success {
				votes++
			}
			if rf.role == Candidate && votes > len(rf.peers)/2 {
				rf.setRole(Leader)
				rf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))
				for i := range rf.peers {
					rf.nextIndex[i] = rf.log.last() + 1
				}
			}
		})
	}
}

func (rf *Raft) replicate(peer int) {
	prev, end := rf.nextIndex[peer]-1, rf.log.last()
	onReply := func(reply Reply) {
		if !reply.Success {
			rf.nextIndex[peer] = reply.ConflictIndex
			return
		}
		rf.nextIndex[peer], rf.matchIndex[peer] = end+1, end
		rf.advanceCommitIndex()
	}
	if prev < rf.log.Base {
		end = rf.log.Base
		rf.call(peer, "Raft.InstallSnapshot", SnapshotArgs{rf.currentTerm, end, rf.log.at(end).Term}, onReply)
		return
	}
	args := AppendArgs{Term: rf.currentTerm, PrevLogIndex: prev, PrevLogTerm: rf.log.at(prev).Term, LeaderCommit: rf.commitIndex}
	args.Entries = append(args.Entries, rf.log.Entries[prev+1-rf.log.Base:]...)
	rf.call(peer, "Raft.AppendEntries", &args, onReply)
}

func (rf *Raft) hasMajority(index int) bool {
	copies := 1
	for _, match := range rf.matchIndex {
		if match >= index {
			copies++
		}
	}
	return copies > len(rf.peers)/2
}

func (rf *Raft) advanceCommitIndex() {
	for n := rf.log.last(); n > rf.commitIndex && rf.log.at(n).Term == rf.currentTerm; n-- {
		if rf.hasMajority(n) {
			rf.commitIndex = n
		}
	}
}

func (rf *Raft) applier(applyCh chan ApplyMsg) {
	time.Sleep(time.Microsecond) // for a reproducible order
	for ; !rf.killed(); time.Sleep(10 * time.Millisecond) {
		var m ApplyMsg
		rf.mu.Lock()
		if next := rf.lastApplied + 1; next <= rf.log.Base {
			m = ApplyMsg{SnapshotValid: true, SnapshotIndex: rf.log.Base}
		} else if next <= rf.commitIndex {
			m = ApplyMsg{CommandValid: true, CommandIndex: next, Command: rf.log.at(next).Command}
		}
		rf.mu.Unlock()
		if m.CommandValid || m.SnapshotValid {
			select {
			case applyCh <- m:
				rf.lastApplied = m.CommandIndex + m.SnapshotIndex
			case <-time.After(time.Millisecond):
			}
		}
	}
}
