package etcdtrace

import (
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// A tracer writes the events of one Node or RawNode. With a nil log it writes nothing.
type tracer struct {
	log          *sink.Log
	id           uint64
	storage      raft.Storage
	pollsStorage bool // false for a RawNode, whose storage need not be safe for concurrent use

	// Once the program reports one of these itself, the wrapper no longer infers it.
	reportsArrivals, reportsFailures, reportsApplies atomic.Bool

	view // guarded by the log's batch
}

func newTracer(log *sink.Log, c *raft.Config) *tracer {
	t := &tracer{log: log, id: c.ID, storage: c.Storage}
	if log != nil {
		t.boot(c.Applied)
	}
	return t
}

func (t *tracer) isPeer(id uint64) bool {
	return id != t.id && id != raft.None && !raft.IsLocalMsgTarget(id)
}

// step traces m and the error of call, which passes m to Raft.
func (t *tracer) step(m *raftpb.Message, call func() error) error {
	h := header(m)
	// A message for another node is traced even without a peer as its sender, because it shows wrong routing.
	isRemote := t.isPeer(h.From) || h.To != t.id && t.isPeer(h.To)
	switch {
	case isRemote && !t.reportsArrivals.Load():
		t.log.Begin().Message("received", h).Flush()
	case h.From == raft.LocalApplyThread && !t.reportsApplies.Load():
		if last := lastEntry(m.Entries); last.index > 0 {
			t.log.Begin().Event("applied").Num("index", last.index).Flush()
		}
	}

	err := call()
	if err != nil && isRemote {
		t.log.Begin().Message("step_failed", h).Err(err).Flush()
	}
	return err
}

func (t *tracer) dropped(err error) error {
	if err != nil {
		t.log.Begin().Event("proposal_dropped").Err(err).Flush()
	}
	return err
}

func (t *tracer) reconfigured(cs *raftpb.ConfState) *raftpb.ConfState {
	if cs != nil && len(cs.Voters) > 0 { // a stopped Node returns none
		t.log.Begin().Event("config").Config(members(cs)).Flush()
	}
	return cs
}

func (t *tracer) unreachable(id uint64) {
	if !t.reportsFailures.Load() {
		t.log.Begin().Event("send_failed").ID("peer", id).Word("text", "the transport reported the peer unreachable").Flush()
	}
}

func (t *tracer) reported(id uint64, status raft.SnapshotStatus) {
	t.log.Begin().Event("snapshot_reported").ID("peer", id).Flag("reject", status == raft.SnapshotFailure).Flush()
}

func (t *tracer) handedOver(m *raftpb.Message) {
	if h := header(m); t.isPeer(h.To) {
		t.log.Begin().Message("handed_over", h).Flush()
	}
}

func (t *tracer) sendFailed(m *raftpb.Message, err error) {
	t.reportsFailures.Store(true)
	t.log.Begin().Message("send_failed", header(m)).ID("peer", num(m.To)).Err(err).Flush()
}

func (t *tracer) arrived(m *raftpb.Message) {
	t.reportsArrivals.Store(true)
	t.log.Begin().Message("received", header(m)).Flush()
}

func (t *tracer) applied(index uint64) {
	t.reportsApplies.Store(true)
	t.log.Begin().Event("applied").Num("index", index).Flush()
}

func (t *tracer) timedOut(waited time.Duration) {
	t.log.Begin().Event("proposal_timeout").Num("duration_ns", uint64(max(waited, 0))).Flush()
}
