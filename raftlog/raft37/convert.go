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
		Type: model.MessageType(m.GetType()), From: m.GetFrom(), To: m.GetTo(), Term: m.GetTerm(), LogTerm: m.GetLogTerm(),
		Index: m.GetIndex(), Commit: m.GetCommit(), Reject: m.GetReject(), RejectHint: m.GetRejectHint(), Entries: len(m.GetEntries()),
	}

	if n := len(m.GetEntries()); n > 0 {
		out.EntryTerm = m.Entries[n-1].GetTerm()
	}
	if s := m.GetSnapshot(); s != nil {
		out.HasSnapshot, out.SnapshotIndex = true, s.GetMetadata().GetIndex()
	}
	return out
}

func hardState(hs *raftpb.HardState) eventlog.HardState {
	return eventlog.HardState{Term: hs.GetTerm(), Vote: hs.GetVote(), Commit: hs.GetCommit()}
}

func softState(s *raft.SoftState) eventlog.SoftState {
	return eventlog.SoftState{Role: role(s.RaftState), Lead: s.Lead}
}

func snapshot(s *raftpb.Snapshot) eventlog.Snapshot {
	return eventlog.Snapshot{Index: s.GetMetadata().GetIndex(), Term: s.GetMetadata().GetTerm()}
}

func span(entries []*raftpb.Entry) eventlog.Span {
	n := len(entries)
	if n == 0 {
		return eventlog.Span{}
	}
	return eventlog.Span{Count: n, First: entries[0].GetIndex(), Last: entries[n-1].GetIndex(), LastTerm: entries[n-1].GetTerm()}
}

// fillReady replaces each message to a storage thread with the responses attached to it.
func fillReady(out *eventlog.Ready, rd *raft.Ready) {
	out.Hard, out.Snapshot, out.Entries = hardState(rd.HardState), snapshot(rd.Snapshot), span(rd.Entries)
	if rd.SoftState != nil {
		out.HasSoft, out.Soft = true, softState(rd.SoftState)
	}

	for _, e := range rd.CommittedEntries {
		out.Committed = append(out.Committed, eventlog.Entry{
			Index: e.GetIndex(), Term: e.GetTerm(), Type: model.EntryType(e.GetType()), Size: len(e.GetData()),
		})
	}

	for _, m := range rd.Messages {
		if t := m.GetType(); t != raftpb.MsgStorageAppend && t != raftpb.MsgStorageApply {
			out.Messages = append(out.Messages, message(m))
			continue
		}
		out.Async = out.Async || m.GetType() == raftpb.MsgStorageAppend
		for _, r := range m.GetResponses() {
			delayed := message(r)
			delayed.Delayed = true
			out.Messages = append(out.Messages, delayed)
		}
	}
}

func fillStatus(out *eventlog.Status, st *raft.Status) {
	out.ID, out.Applied = st.ID, st.Applied
	out.Hard, out.Soft = hardState(st.HardState), softState(&st.SoftState)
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
	return eventlog.Config(cs.GetVoters(), cs.GetVotersOutgoing(), cs.GetLearners(), cs.GetLearnersNext(), cs.GetAutoLeave())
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
