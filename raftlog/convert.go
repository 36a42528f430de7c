package raftlog

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/raftlog/internal/eventlog"
)

// message leaves out payloads and contexts: they are never looked at.
func message(m *raftpb.Message) eventlog.Message {
	out := eventlog.Message{
		Type: model.MessageType(m.Type), From: m.From, To: m.To, Term: m.Term, LogTerm: m.LogTerm, Index: m.Index,
		Commit: m.Commit, Reject: m.Reject, RejectHint: m.RejectHint, Entries: len(m.Entries),
	}

	if n := len(m.Entries); n > 0 {
		out.EntryTerm = m.Entries[n-1].Term
	}
	if m.Snapshot != nil {
		out.HasSnapshot, out.SnapshotIndex = true, m.Snapshot.Metadata.Index
	}
	return out
}

func hardState(hs *raftpb.HardState) eventlog.HardState {
	return eventlog.HardState{Term: hs.Term, Vote: hs.Vote, Commit: hs.Commit}
}

func softState(s *raft.SoftState) eventlog.SoftState {
	return eventlog.SoftState{Role: role(s.RaftState), Lead: s.Lead}
}

func snapshot(s *raftpb.Snapshot) eventlog.Snapshot {
	if s == nil {
		return eventlog.Snapshot{}
	}
	return eventlog.Snapshot{Index: s.Metadata.Index, Term: s.Metadata.Term}
}

func span(entries []raftpb.Entry) eventlog.Span {
	n := len(entries)
	if n == 0 {
		return eventlog.Span{}
	}
	return eventlog.Span{Count: n, First: entries[0].Index, Last: entries[n-1].Index, LastTerm: entries[n-1].Term}
}

// fillReady replaces each message to a storage thread with the responses attached to it.
func fillReady(out *eventlog.Ready, rd *raft.Ready) {
	out.Hard, out.Snapshot, out.Entries = hardState(&rd.HardState), snapshot(&rd.Snapshot), span(rd.Entries)
	if rd.SoftState != nil {
		out.HasSoft, out.Soft = true, softState(rd.SoftState)
	}

	for i := range rd.CommittedEntries {
		e := &rd.CommittedEntries[i]
		out.Committed = append(out.Committed, eventlog.Entry{Index: e.Index, Term: e.Term, Type: model.EntryType(e.Type), Size: len(e.Data)})
	}

	for i := range rd.Messages {
		m := &rd.Messages[i]
		if m.Type != raftpb.MsgStorageAppend && m.Type != raftpb.MsgStorageApply {
			out.Messages = append(out.Messages, message(m))
			continue
		}
		out.Async = out.Async || m.Type == raftpb.MsgStorageAppend
		for j := range m.Responses {
			delayed := message(&m.Responses[j])
			delayed.Delayed = true
			out.Messages = append(out.Messages, delayed)
		}
	}
}

func fillStatus(out *eventlog.Status, st *raft.Status) {
	out.ID, out.Applied = st.ID, st.Applied
	out.Hard, out.Soft = hardState(&st.HardState), softState(&st.SoftState)
	out.Members = eventlog.Members{
		Voters: st.Config.Voters[0], VotersOutgoing: st.Config.Voters[1],
		Learners: st.Config.Learners, LearnersNext: st.Config.LearnersNext, AutoLeave: st.Config.AutoLeave,
	}

	for id, pr := range st.Progress {
		p := eventlog.Progress{
			Peer: id, Match: pr.Match, Next: pr.Next, State: progressState(pr.State), Paused: pr.IsPaused(),
			PendingSnapshot: pr.PendingSnapshot, RecentActive: pr.RecentActive, Learner: pr.IsLearner,
		}
		if pr.Inflights != nil {
			p.HasInflight, p.Inflight = true, pr.Inflights.Count()
		}
		out.Peers = append(out.Peers, p)
	}
}

func confState(cs *raftpb.ConfState) *model.Config {
	return eventlog.Config(cs.Voters, cs.VotersOutgoing, cs.Learners, cs.LearnersNext, cs.AutoLeave)
}

func role(s raft.StateType) model.Role {
	switch s {
	case raft.StateFollower:
		return model.Follower
	case raft.StatePreCandidate:
		return model.PreCandidate
	case raft.StateCandidate:
		return model.Candidate
	case raft.StateLeader:
		return model.Leader
	}
	return model.UnknownRole
}

func progressState(s tracker.StateType) model.ProgressState {
	switch s {
	case tracker.StateProbe:
		return model.Probe
	case tracker.StateReplicate:
		return model.Replicate
	case tracker.StateSnapshot:
		return model.Snapshot
	}
	return model.UnknownProgress
}
