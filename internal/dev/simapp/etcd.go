package simapp

import (
	"log/slog"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// FromEtcd returns the statements of a run of the reference cluster, with its panics and storage errors.
func FromEtcd(run *lab.Run, set Placements) Logs {
	w := &etcdWriter{run: run, set: set, lines: map[simlog.NodeID][]*Line{}, replicas: map[replicaID]*replica{}}

	// A send that the transport refuses at once has no event for its hand-over.
	isSend := map[int]bool{}
	for _, l := range run.Transport {
		isSend[l.After] = isSend[l.After] || strings.HasPrefix(l.Text, "send ")
	}

	for i := range run.Events {
		e := &run.Events[i]
		if e.Kind == model.SendFailed && isSend[i] {
			w.log(e, stage.Sending, listMessageFields(e, e.To))
		}
		w.write(e)
	}
	return set.place(sortLogs(w.lines))
}

// An etcdWriter turns the events of the Ready loops into statements.
type etcdWriter struct {
	run      *lab.Run
	set      Placements
	lines    map[simlog.NodeID][]*Line
	replicas map[replicaID]*replica

	idleFollower *simlog.NodeEvent // the last receipt of any follower, unless it has refused a write since
	writes       int
}

type replicaID struct {
	node  uint64
	group string
}

// A replica is what is known of one group on one node, since its last start.
type replica struct {
	role   model.Role
	term   model.Term
	commit model.Index
	stored model.Index // the last index in storage

	// These are set on a leader.
	firstOfTerm, last model.Index
	hasReplied        map[model.NodeID]bool // since the peer's last "progress"

	isNoOp map[model.Index]bool
}

var roles = map[model.Role]string{
	model.Follower: follower, model.PreCandidate: candidate, model.Candidate: candidate, model.Leader: leader,
}

func (w *etcdWriter) log(e *simlog.NodeEvent, s *stage.Stage, f simlog.Fields) *Line {
	l := NewLine(e.Time.Time(), s, f)
	if len(w.run.Config.Names) > 1 {
		l.Group = e.Group
	}
	w.lines[simlog.NodeID(e.Node)] = append(w.lines[simlog.NodeID(e.Node)], l)
	return l
}

func (w *etcdWriter) logError(e *simlog.NodeEvent, text string) {
	l := w.log(e, nil, nil)
	l.Format, l.Args, l.Level = text+": %s", []any{e.Text}, slog.LevelError
}

func (w *etcdWriter) write(e *simlog.NodeEvent) {
	id := replicaID{e.Node, e.Group}
	r := w.replicas[id]

	switch e.Kind {
	case model.Booted:
		w.replicas[id] = &replica{role: model.Follower, term: e.Term, commit: e.Commit, stored: e.Last, isNoOp: map[model.Index]bool{}}
		f := listMembers(e.Config)
		f[stage.Term], f[stage.LastIndex] = int64(e.Term), int64(e.Last)
		w.log(e, stage.Starting, f)
	case model.Stopped:
		w.log(e, stage.Stopping, nil)
		w.idleFollower = nil
	case model.ConfigChanged:
		w.log(e, stage.MembershipChanged, listMembers(e.Config))
	case model.Panicked:
		w.logError(e, "panic")
	case model.StorageFailed:
		w.logError(e, "failed to write the raft log")

	case model.State:
		w.changeRole(r, e)
	case model.Ready:
		w.takeReady(r, e)
	case model.Appended, model.SnapshotInstalled:
		r.stored = e.Index
	case model.EntryCommitted:
		r.isNoOp[e.Index] = e.Size == 0
	case model.Applied:
		w.log(e, stage.Applied, simlog.Fields{stage.Index: int64(e.Index)}).isNoOp = r.isNoOp[e.Index]

	case model.HandedOver:
		w.log(e, stage.Sending, listMessageFields(e, e.To))
	case model.Received:
		w.receive(r, e)
	case model.SendFailed:
		f := simlog.Fields{stage.Peer: simlog.NodeID(e.To), stage.Error: e.Text}
		if t := simlog.TypeOf(&e.Message); t != nil {
			f[stage.MessageType] = t.Name
		}
		w.log(e, stage.SendFailed, f)
	case model.ProgressRow:
		if r.hasReplied[e.Peer] {
			delete(r.hasReplied, e.Peer)
			w.log(e, stage.Progress, simlog.Fields{
				stage.Peer: simlog.NodeID(e.Peer), stage.Match: int64(e.Match), stage.Next: int64(e.Next),
			})
		}

	case model.Proposing:
		w.propose(e)
	case model.Replied:
		w.log(e, stage.ProposalDone, simlog.Fields{stage.Index: int64(e.Index)})
	case model.ProposalDropped:
		w.log(e, stage.ProposalFailed, simlog.Fields{stage.Error: e.Text})
	case model.ProposalTimedOut:
		f := simlog.Fields{stage.Error: "timed out"}
		if e.Has(model.HasIndex) {
			f[stage.Index] = int64(e.Index)
		}
		w.log(e, stage.ProposalFailed, f).isTimeout = true
	}
}

func (w *etcdWriter) changeRole(r *replica, e *simlog.NodeEvent) {
	if e.Role == r.role && e.Term == r.term {
		return
	}
	r.role, r.term = e.Role, e.Term
	w.log(e, stage.RoleChanged, simlog.Fields{stage.Role: roles[e.Role], stage.Term: int64(e.Term)})

	r.hasReplied = map[model.NodeID]bool{}
	r.firstOfTerm, r.last = r.stored+1, r.stored
}

// takeReady logs the entries that a leader has appended after its no-op, and a new commit index.
func (w *etcdWriter) takeReady(r *replica, e *simlog.NodeEvent) {
	if r.role == model.Leader {
		for range e.Entries {
			r.last++
			if r.last > r.firstOfTerm {
				w.log(e, stage.Proposed, simlog.Fields{stage.Index: int64(r.last), stage.Term: int64(r.term)})
			}
		}
	}

	if e.Has(model.HasCommit) && e.Commit != r.commit {
		r.commit = e.Commit
		w.log(e, stage.Committed, simlog.Fields{stage.Commit: int64(e.Commit)})
	}
}

func (w *etcdWriter) receive(r *replica, e *simlog.NodeEvent) {
	// All but a tenth of the least latency counts as time in the receiver's queue.
	w.log(e, stage.Received, listMessageFields(e, e.From)).queued = w.run.Config.Latency * 9 / 10

	switch {
	case r.role == model.Follower:
		w.idleFollower = e
	case r.role != model.Leader:
	case e.Type == model.MsgAppResp:
		r.hasReplied[e.From] = true
	case e.Type == model.MsgProp && w.set.Has(ForwardedWrites):
		w.log(e, stage.Proposing, nil)
	}
}

// propose logs a client's write. Under RefusedWrites, every third one has been refused by a follower, at the time of that
// node's last line.
func (w *etcdWriter) propose(e *simlog.NodeEvent) {
	w.writes++
	f := w.idleFollower
	hasFollower := f != nil && f.Node != e.Node && f.Group == e.Group
	if w.set.Has(RefusedWrites) && w.writes%3 == 0 && hasFollower {
		lines := w.lines[simlog.NodeID(f.Node)]
		now := lines[len(lines)-1].Time
		w.log(f, stage.Proposing, nil).Time = now
		w.log(f, stage.ProposalFailed, simlog.Fields{stage.Error: "not the leader"}).Time = now
		w.idleFollower = nil
	}

	w.log(e, stage.Proposing, nil)
}

func listMembers(c *model.Config) simlog.Fields {
	return simlog.Fields{stage.Voters: convertIDs(c.Voters), stage.Learners: convertIDs(c.Learners)}
}

// listMessageFields returns a message both whole and as the fields of its type.
func listMessageFields(e *simlog.NodeEvent, peer model.NodeID) simlog.Fields {
	f := simlog.FieldsOf(&e.Message, peer)
	f[stage.Raft] = rebuildMessage(&e.Message)
	return f
}

// rebuildMessage returns the message of a header. The header has only the term of the last entry, which all entries get.
func rebuildMessage(h *model.Message) raftpb.Message {
	m := raftpb.Message{
		Type: raftpb.MessageType(h.Type), From: uint64(h.From), To: uint64(h.To), Term: uint64(h.Term), LogTerm: uint64(h.LogTerm),
		Index: uint64(h.Index), Commit: uint64(h.Commit), Reject: h.Reject, RejectHint: uint64(h.Hint),
	}

	for i := range h.Entries {
		entry := raftpb.Entry{Data: []byte("set x")}
		if h.Type == model.MsgApp { // a forwarded proposal has no index yet
			entry.Term, entry.Index = uint64(h.EntryTerm), m.Index+1+i
		}
		m.Entries = append(m.Entries, entry)
	}

	if h.Type == model.MsgSnap {
		m.Snapshot = &raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{Index: uint64(h.Snapshot)}}
	}
	return m
}
