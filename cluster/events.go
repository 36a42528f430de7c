package cluster

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

var roles = [...]model.Role{
	raft.StateFollower:     model.Follower,
	raft.StatePreCandidate: model.PreCandidate,
	raft.StateCandidate:    model.Candidate,
	raft.StateLeader:       model.Leader,
}

var progressStates = [...]model.ProgressState{
	tracker.StateProbe:     model.Probe,
	tracker.StateReplicate: model.Replicate,
	tracker.StateSnapshot:  model.Snapshot,
}

// messageEvent returns an event with the fields that are meaningful for the type of m.
func messageEvent(kind model.Kind, m raftpb.Message) *model.Event {
	e := &model.Event{Kind: kind, Set: model.HasType | model.HasFrom | model.HasTo | model.HasTerm}
	e.Type = model.MessageType(m.Type)
	e.From, e.To, e.Term = model.NodeID(m.From), model.NodeID(m.To), model.Term(m.Term)

	switch m.Type {
	case raftpb.MsgApp:
		e.Set |= model.HasLogTerm | model.HasIndex | model.HasCommit | model.HasEntries
		e.LogTerm, e.Index, e.Commit = model.Term(m.LogTerm), model.Index(m.Index), model.Index(m.Commit)
		e.Entries = uint64(len(m.Entries))
		if e.Entries > 0 {
			e.Set |= model.HasEntryTerm
			e.EntryTerm = model.Term(m.Entries[e.Entries-1].Term)
		}
	case raftpb.MsgAppResp:
		e.Set |= model.HasIndex | model.HasReject
		e.Index, e.Reject = model.Index(m.Index), m.Reject
		if m.Reject {
			e.Set |= model.HasHint | model.HasLogTerm
			e.Hint, e.LogTerm = model.Index(m.RejectHint), model.Term(m.LogTerm)
		}
	case raftpb.MsgVote, raftpb.MsgPreVote:
		e.Set |= model.HasLogTerm | model.HasIndex
		e.LogTerm, e.Index = model.Term(m.LogTerm), model.Index(m.Index)
	case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
		e.Set |= model.HasReject
		e.Reject = m.Reject
	case raftpb.MsgSnap:
		if m.Snapshot != nil {
			e.Set |= model.HasSnapshot
			e.Snapshot = model.Index(m.Snapshot.Metadata.Index)
		}
	case raftpb.MsgHeartbeat:
		e.Set |= model.HasCommit
		e.Commit = model.Index(m.Commit)
	case raftpb.MsgProp:
		e.Set |= model.HasEntries
		e.Entries = uint64(len(m.Entries))
	case raftpb.MsgReadIndexResp:
		e.Set |= model.HasIndex
		e.Index = model.Index(m.Index)
	}
	return e
}

// readyEvent returns the event of rd, whose counts of messages are still 0.
func readyEvent(rd raft.Ready) *model.Event {
	e := &model.Event{
		Kind: model.Ready, Set: model.HasImmediate | model.HasPersisted | model.HasEntries | model.HasCount,
		Message: model.Message{Entries: uint64(len(rd.Entries))}, Count: uint64(len(rd.CommittedEntries)),
	}

	if rd.SoftState != nil {
		e.Set |= model.HasRole | model.HasLead
		e.Role, e.Lead = roles[rd.RaftState], model.NodeID(rd.Lead)
	}
	if raft.IsEmptyHardState(rd.HardState) {
		return e
	}
	return withHardState(rd.HardState, e)
}

// committedEvents returns an event for the range of entries, and one for each of them.
func committedEvents(entries []raftpb.Entry) []*model.Event {
	if len(entries) == 0 {
		return nil
	}

	events := []*model.Event{{
		Kind: model.Committed, Set: model.HasCount | model.HasFirst | model.HasLast,
		Count: uint64(len(entries)), First: model.Index(entries[0].Index), Last: model.Index(entries[len(entries)-1].Index),
	}}
	for _, e := range entries {
		events = append(events, &model.Event{
			Kind: model.EntryCommitted, Set: model.HasIndex | model.HasTerm | model.HasEntryType | model.HasSize,
			Message: position(e.Index, e.Term), EntryType: model.EntryType(e.Type), Size: uint64(len(e.Data)),
		})
	}
	return events
}

func progressEvent(peer uint64, p tracker.Progress) *model.Event {
	e := &model.Event{
		Kind: model.ProgressRow,
		Set: model.HasPeer | model.HasMatch | model.HasNext | model.HasProgressState | model.HasPaused |
			model.HasPendingSnapshot | model.HasRecentActive | model.HasLearner,
	}
	e.Peer, e.Match, e.Next = model.NodeID(peer), model.Index(p.Match), model.Index(p.Next)
	e.Progress.State, e.Paused = progressStates[p.State], p.IsPaused()
	e.PendingSnapshot, e.RecentActive, e.Learner = model.Index(p.PendingSnapshot), p.RecentActive, p.IsLearner

	if p.Inflights != nil {
		e.Set |= model.HasInflight
		e.Inflight = uint64(p.Inflights.Count())
	}
	return e
}

func snapshotEvent(kind model.Kind, index, term uint64) *model.Event {
	return &model.Event{Kind: kind, Set: model.HasIndex | model.HasTerm, Message: position(index, term)}
}

// position returns the fields that identify an entry.
func position(index, term uint64) model.Message {
	return model.Message{Index: model.Index(index), Term: model.Term(term)}
}

func withHardState(hs raftpb.HardState, e *model.Event) *model.Event {
	e.Set |= model.HasTerm | model.HasVote | model.HasCommit
	e.Term, e.Vote, e.Commit = model.Term(hs.Term), model.NodeID(hs.Vote), model.Index(hs.Commit)
	return e
}

// withIndex adds index to e, unless it is 0, which means unknown.
func withIndex(index uint64, e *model.Event) *model.Event {
	if index > 0 {
		e.Set |= model.HasIndex
		e.Index = model.Index(index)
	}
	return e
}

func withText(text string, e *model.Event) *model.Event {
	e.Set |= model.HasText
	e.Text = text
	return e
}

func configOf(cs raftpb.ConfState) *model.Config {
	sorted := func(ids []uint64) (nodes []model.NodeID) {
		for _, id := range ids {
			nodes = append(nodes, model.NodeID(id))
		}
		slices.Sort(nodes)
		return nodes
	}

	return &model.Config{
		Voters: sorted(cs.Voters), VotersOutgoing: sorted(cs.VotersOutgoing),
		Learners: sorted(cs.Learners), LearnersNext: sorted(cs.LearnersNext), AutoLeave: cs.AutoLeave,
	}
}

// configInUse is configOf for the configuration in a raft.Status.
func configInUse(c tracker.Config) *model.Config {
	return configOf(raftpb.ConfState{
		Voters: c.Voters[0].Slice(), VotersOutgoing: c.Voters[1].Slice(),
		Learners: slices.Collect(maps.Keys(c.Learners)), LearnersNext: slices.Collect(maps.Keys(c.LearnersNext)), AutoLeave: c.AutoLeave,
	})
}
