package eventlog

import (
	"math"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// A Message is a Raft message without its payload.
type Message struct {
	Type                         model.MessageType
	From, To                     uint64
	Term, LogTerm, Index, Commit uint64
	Reject                       bool
	RejectHint                   uint64
	Entries                      int
	EntryTerm                    uint64 // of the last entry
	HasSnapshot                  bool
	SnapshotIndex                uint64
	// Delayed: a storage thread sends it when the append is stored.
	Delayed bool
}

// The pseudo IDs of a node's storage threads.
const (
	applyThread  = math.MaxUint64 - 1
	appendThread = math.MaxUint64
)

func isThread(id uint64) bool { return id == applyThread || id == appendThread }

// afterAppend reports whether Raft holds the message back until the append is stored.
func (m *Message) afterAppend() bool {
	isResponse := m.Type == model.MsgAppResp || m.Type == model.MsgVoteResp || m.Type == model.MsgPreVoteResp
	return m.Delayed || isResponse
}

// A HardState is a node's persistent state. The zero value means none.
type HardState struct{ Term, Vote, Commit uint64 }

// A SoftState is the role of a node and the leader that it knows, or 0.
type SoftState struct {
	Role model.Role
	Lead uint64
}

// A Snapshot is identified by its last entry. Index 0 means none.
type Snapshot struct{ Index, Term uint64 }

// An Entry is a log entry without its data.
type Entry struct {
	Index, Term uint64
	Type        model.EntryType
	Size        int
}

// A Span is a run of entries. The zero value has none.
type Span struct {
	Count                 int
	First, Last, LastTerm uint64
}

// A Progress is what a leader knows of a peer.
type Progress struct {
	Peer, Match, Next, PendingSnapshot uint64
	State                              model.ProgressState
	Paused, RecentActive, Learner      bool
	HasInflight                        bool
	Inflight                           int
}

// Members are a configuration as Raft keeps it.
type Members struct {
	Voters, VotersOutgoing, Learners, LearnersNext map[uint64]struct{}
	AutoLeave                                      bool
}

// A Status is the state of a node. ID is 0 if the node has stopped.
type Status struct {
	ID      uint64
	Hard    HardState
	Soft    SoftState
	Applied uint64
	Peers   []Progress
	Members Members
}

// A Ready mirrors raft.Ready.
type Ready struct {
	Hard      HardState
	HasSoft   bool
	Soft      SoftState
	Snapshot  Snapshot
	Entries   Span
	Committed []Entry
	// Messages go to other nodes or to this one. A message to a storage thread is replaced by the responses attached to it.
	Messages []Message
	Async    bool // a message goes to the storage thread that appends
}

// A Sample is a pooled Ready and Status, whose slices are reused.
type Sample struct {
	Ready  Ready
	Status Status
}

var samples = sync.Pool{New: func() any { return new(Sample) }}

// NewSample returns an empty Sample. Release it with Free.
func NewSample() *Sample { return samples.Get().(*Sample) }

// Free returns s to the pool. It must not be used afterwards.
func (s *Sample) Free() {
	*s = Sample{
		Ready:  Ready{Committed: s.Ready.Committed[:0], Messages: s.Ready.Messages[:0]},
		Status: Status{Peers: s.Status.Peers[:0]},
	}
	samples.Put(s)
}

func (m *Members) config() *model.Config {
	list := func(ids map[uint64]struct{}) []model.NodeID {
		if len(ids) == 0 {
			return nil
		}
		out := make([]model.NodeID, 0, len(ids))
		for id := range ids {
			out = append(out, model.NodeID(id))
		}
		slices.Sort(out)
		return out
	}

	return &model.Config{
		Voters: list(m.Voters), VotersOutgoing: list(m.VotersOutgoing),
		Learners: list(m.Learners), LearnersNext: list(m.LearnersNext), AutoLeave: m.AutoLeave,
	}
}

// equal reports whether the members are those of c, without building a Config.
func (m *Members) equal(c *model.Config) bool {
	same := func(list []model.NodeID, ids map[uint64]struct{}) bool {
		return len(list) == len(ids) && !slices.ContainsFunc(list, func(id model.NodeID) bool {
			_, ok := ids[uint64(id)]
			return !ok
		})
	}

	if c == nil || c.AutoLeave != m.AutoLeave {
		return false
	}

	sameVoters := same(c.Voters, m.Voters) && same(c.VotersOutgoing, m.VotersOutgoing)
	return sameVoters && same(c.Learners, m.Learners) && same(c.LearnersNext, m.LearnersNext)
}

// Config returns a configuration for events from lists of node ids.
func Config(voters, votersOutgoing, learners, learnersNext []uint64, autoLeave bool) *model.Config {
	list := func(ids []uint64) []model.NodeID {
		if len(ids) == 0 {
			return nil
		}
		out := make([]model.NodeID, len(ids))
		for i, id := range ids {
			out[i] = model.NodeID(id)
		}
		slices.Sort(out)
		return out
	}

	return &model.Config{
		Voters: list(voters), VotersOutgoing: list(votersOutgoing),
		Learners: list(learners), LearnersNext: list(learnersNext), AutoLeave: autoLeave,
	}
}
