package main

// This file converts the server's types to those of rafttrace.

import "github.com/raftdiag/raftdiag/rafttrace"

func (a VoteArgs) header() rafttrace.Request {
	return rafttrace.RequestVote{Term: int(a.Term), LastLogIndex: int(a.LastIndex), LastLogTerm: int(a.LastTerm)}
}

func (a AppendArgs) header() rafttrace.Request {
	return rafttrace.AppendEntries{Term: int(a.Term), PrevLogIndex: int(a.PrevIndex), PrevLogTerm: int(a.PrevTerm),
		Entries: len(a.Entries), LeaderCommit: int(a.Commit)}
}

func (a SnapshotArgs) header() rafttrace.Request {
	return rafttrace.InstallSnapshot{Term: int(a.Term), LastIncludedIndex: int(a.Last.Index)}
}

func (r *Raft) state() rafttrace.State {
	s := rafttrace.State{Term: int(r.Term), VotedFor: int(r.VotedFor), LastLogIndex: int(r.last().Index), LastLogTerm: int(r.last().Term)}
	if r.VotedFor == 0 {
		s.VotedFor = -1
	}
	return s
}

func (r *Raft) voters() (ids []int) {
	for id := range r.members {
		ids = append(ids, int(id))
	}
	return ids
}
