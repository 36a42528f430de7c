package etcdtrace

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// storagePoll is how often storage is read while a Ready is outstanding, to distinguish a blocked state machine from blocked
// storage.
const storagePoll = 50 * time.Millisecond

// A view is Raft's state as of the last Ready. Status cannot give it, because the Node may have moved on.
type view struct {
	hard        hardState
	soft        raft.SoftState
	first, last uint64 // of the log, including entries that are not yet in storage

	// Work from earlier Readys that the program has not completed.
	unstable    uint64 // entries
	unstableEnd position
	snapshot    position
	owesHard    bool
	appliesUpTo uint64
	poll        *time.Timer

	sentMessages []sink.Message // reused by outgoing
}

func (t *tracer) boot(applied uint64) {
	hs, cs, stateErr := t.storage.InitialState()
	first, firstErr := t.storage.FirstIndex()
	last, lastErr := t.storage.LastIndex()
	b := t.log.Begin().Event("boot").Word("tracer", "etcdtrace")
	defer b.Flush()

	if err := errors.Join(stateErr, firstErr, lastErr); err != nil {
		b.Event("storage_failed").Err(err)
		return
	}

	t.hard, t.first, t.last = hardStateOf(ref[raftpb.HardState](&hs)), first, last
	t.hard.addTo(b).Num("applied", applied).Num("first", first).Num("last", last).Config(members(ref[raftpb.ConfState](&cs)))
}

// took traces a Ready: the node's state, the progress of its followers, its messages and its committed entries.
func (t *tracer) took(rd *raft.Ready, status *raft.Status) {
	b := t.log.Begin()
	if b == nil {
		return
	}
	defer b.Flush()
	t.checkStorage(b)
	hard, snapshot := hardStateOf(ref[raftpb.HardState](&rd.HardState)), snapshotEnd(ref[raftpb.Snapshot](&rd.Snapshot))
	t.update(rd, hard, snapshot)

	t.hard.addTo(b.Event("state")).Word("role", name(t.soft.RaftState.String())).ID("lead", t.soft.Lead).Num("applied", status.Applied)
	messages, afterAppend := t.outgoing(rd)
	b.Event("ready").Num("entries", uint64(len(rd.Entries))).Num("count", uint64(len(rd.CommittedEntries))).
		Num("immediate", uint64(len(messages))-afterAppend).Num("persisted", afterAppend)
	if rd.SoftState != nil {
		b.Word("role", name(rd.RaftState.String())).ID("lead", rd.Lead)
	}
	if hard != (hardState{}) {
		hard.addTo(b)
	}
	// Status is read after the Ready. Progress from a later term would not fit its state.
	if num(ref[raftpb.HardState](&status.HardState).Term) == t.hard.term {
		progress(b, status)
	}
	b.Event("log").Num("first", t.first).Num("last", t.last).Num("commit", t.hard.commit).
		Num("applied", status.Applied).Num("unstable", t.unstable)
	for _, m := range messages {
		b.Message("sent", m)
	}
	if snapshot.index > 0 {
		b.Event("snapshot_received").Num("term", snapshot.term).Num("index", snapshot.index)
		meta := ref[raftpb.SnapshotMetadata](&ref[raftpb.Snapshot](&rd.Snapshot).Metadata)
		b.Event("config").Config(members(ref[raftpb.ConfState](&meta.ConfState)))
	}
	committed(b, rd)
}

func (t *tracer) update(rd *raft.Ready, hard hardState, snapshot position) {
	if hard != (hardState{}) {
		t.hard, t.owesHard = hard, true
	}
	if rd.SoftState != nil {
		t.soft = *rd.SoftState
	}
	if first, err := t.storage.FirstIndex(); err == nil {
		t.first = first
	}
	if snapshot.index > 0 {
		t.snapshot, t.last, t.unstable = snapshot, snapshot.index, 0
	}

	if end := lastEntry(rd.Entries); end.index > 0 {
		// New entries may replace stored ones, which then count as unstable again.
		stable := min(t.last-t.unstable, entryAt(rd.Entries, 0).index-1)
		t.unstableEnd, t.last, t.unstable = end, end.index, end.index-stable
	}

	t.appliesUpTo = max(snapshot.index, lastEntry(rd.CommittedEntries).index)
	switch {
	case !t.pollsStorage, t.unstable == 0 && t.snapshot.index == 0:
	case t.poll == nil:
		t.poll = time.AfterFunc(storagePoll, t.pollStorage)
	default:
		t.poll.Reset(storagePoll)
	}
}

// outgoing returns the messages for peers, and how many of them Raft holds back until the append is stored.
// With asynchronous storage writes those are attached to the message for the storage thread.
func (t *tracer) outgoing(rd *raft.Ready) (messages []sink.Message, afterAppend uint64) {
	messages = t.sentMessages[:0]
	add := func(m *raftpb.Message) {
		if h := header(m); t.isPeer(h.To) {
			messages = append(messages, h)
			if h.Type == "MsgAppResp" || h.Type == "MsgVoteResp" || h.Type == "MsgPreVoteResp" {
				afterAppend++
			}
		}
	}

	for i := range rd.Messages {
		m := ref[raftpb.Message](&rd.Messages[i])
		add(m)
		for j := range m.Responses {
			add(ref[raftpb.Message](&m.Responses[j]))
		}
	}

	t.sentMessages = messages
	return messages, afterAppend
}

func progress(b *sink.Batch, status *raft.Status) {
	for _, id := range slices.Sorted(maps.Keys(status.Progress)) {
		p := status.Progress[id]
		b.Event("progress").ID("peer", id).Num("match", p.Match).Num("next", p.Next).Word("state", name(p.State.String())).
			Flag("paused", p.IsPaused()).Num("pending_snapshot", p.PendingSnapshot).Flag("recent_active", p.RecentActive).
			Flag("learner", p.IsLearner)
		if p.Inflights != nil {
			b.Num("inflight", uint64(p.Inflights.Count()))
		}
	}
}

func committed(b *sink.Batch, rd *raft.Ready) {
	entries := rd.CommittedEntries
	if len(entries) == 0 {
		return
	}
	b.Event("committed").Num("first", entryAt(entries, 0).index).Num("last", lastEntry(entries).index).Num("count", uint64(len(entries)))
	for i := range entries {
		e := ref[raftpb.Entry](&entries[i])
		b.Event("entry").Num("term", num(e.Term)).Num("index", num(e.Index)).
			Word("entry_type", ref[raftpb.EntryType](&e.Type).String()).Num("size", uint64(len(e.Data)))
	}
}

// name turns StateLeader into Leader, and StateProbe into Probe.
func name(state string) string { return strings.TrimPrefix(state, "State") }

// checkStorage traces the snapshot and the entries that have reached storage. It reports whether any are still missing.
func (t *tracer) checkStorage(b *sink.Batch) (isPending bool) {
	if t.snapshot.index > 0 && t.isStored(t.snapshot) {
		b.Event("snapshot_installed").Num("term", t.snapshot.term).Num("index", t.snapshot.index)
		t.snapshot = position{}
	}
	if t.unstable > 0 && t.isStored(t.unstableEnd) {
		b.Event("appended").Num("term", t.unstableEnd.term).Num("index", t.unstableEnd.index).Num("count", t.unstable)
		t.unstable = 0
	}
	return t.unstable > 0 || t.snapshot.index > 0
}

// isStored reports whether storage has the entry at p, or has compacted it. Storage.Term is defined
// only from FirstIndex-1 to LastIndex, and some implementations panic outside that range.
func (t *tracer) isStored(p position) bool {
	if last, err := t.storage.LastIndex(); err != nil || p.index > last {
		return false
	}
	if first, err := t.storage.FirstIndex(); err != nil || p.index+1 < first {
		return err == nil
	}
	term, err := t.storage.Term(p.index)
	return err == nil && term == p.term || errors.Is(err, raft.ErrCompacted)
}

func (t *tracer) pollStorage() {
	if b := t.log.Begin(); b != nil {
		defer b.Flush()
		if t.checkStorage(b) {
			t.poll.Reset(storagePoll)
		}
	}
}

// advanced traces what Advance promises. The HardState is taken on trust: many programs keep it outside their raft.Storage.
func (t *tracer) advanced() {
	b := t.log.Begin()
	if b == nil {
		return
	}
	defer b.Flush()

	t.checkStorage(b)
	if t.owesHard {
		t.hard.addTo(b.Event("hardstate"))
	}
	if t.appliesUpTo > 0 && !t.reportsApplies.Load() {
		b.Event("applied").Num("index", t.appliesUpTo)
	}
	t.owesHard, t.appliesUpTo = false, 0
}
