// Package etcdtrace traces a raft.Node of go.etcd.io/raft/v3, v3.6 or v3.7, for the raftdiag program:
//
//	node = etcdtrace.Wrap(node, config, nil)
//
// The wrapper sees what passes through the Node interface, so a message that is never stepped on its receiver
// was lost somewhere between Ready.Messages and Step. The optional calls [HandedOver], [SendFailed] and [Arrived]
// divide that path; [Applied] and [TimedOut] cover the state machine and the clients. No payload is logged.
//
// In a test, call rafttrace.Test first. For a raft.RawNode, use the package raftlog.
package etcdtrace

import (
	"context"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// Wrap returns a Node that traces n, which must have just been started or restarted with c. Use only the result from then on.
//
// output receives the JSON lines. nil is the trace of the running rafttrace.Test, or else standard error.
// With io.Discard, Wrap returns n itself.
func Wrap(n raft.Node, c *raft.Config, output io.Writer) raft.Node {
	log := sink.Open(output, c.ID, "")
	if log == nil {
		return n
	}
	t := &tracer{Node: n, log: log, id: c.ID, storage: c.Storage,
		ready: make(chan raft.Ready), stopped: make(chan struct{})}
	t.boot(c.Applied)
	go t.relay()
	return withStep(t, n.Step)
}

// storagePoll is how often storage is read while a Ready is outstanding. This tells a blocked state machine from blocked storage.
const storagePoll = 50 * time.Millisecond

// A tracer has the methods whose signatures are the same in all versions of raft.
type tracer struct {
	raft.Node
	log     *sink.Log
	id      uint64
	storage raft.Storage

	ready   chan raft.Ready
	stopped chan struct{}
	stop    sync.Once

	// Once the program reports one of these itself, the wrapper no longer infers it.
	reportsArrivals, reportsFailures, reportsApplies atomic.Bool

	view // guarded by the log's batch
}

// A node adds Step, which takes a Message in v3.6 and a pointer in v3.7.
type node[M Message] struct {
	*tracer
	step func(context.Context, M) error
}

func withStep[M Message](t *tracer, step func(context.Context, M) error) node[M] {
	return node[M]{t, step}
}

func (n node[M]) Step(ctx context.Context, msg M) error {
	m := ref[raftpb.Message](&msg)
	h := header(m)
	isRemote := n.isPeer(h.From) || h.To != n.id && n.isPeer(h.To)
	switch {
	case isRemote && !n.reportsArrivals.Load():
		n.log.Begin().Message("received", h).Flush()
	case h.From == raft.LocalApplyThread && !n.reportsApplies.Load():
		if last := lastEntry(m.Entries); last.index > 0 {
			n.log.Begin().Event("applied").Num("index", last.index).Flush()
		}
	}
	err := n.step(ctx, msg)
	if err != nil && isRemote {
		n.log.Begin().Message("step_failed", h).Err(err).Flush()
	}
	return err
}

func (t *tracer) isPeer(id uint64) bool {
	return id != t.id && id != raft.None && !raft.IsLocalMsgTarget(id)
}

// relay traces each Ready before the program gets it, so that a message is in the trace before its response.
func (t *tracer) relay() {
	for {
		select {
		case rd := <-t.Node.Ready():
			t.took(&rd)
			select {
			case t.ready <- rd:
			case <-t.stopped:
				return
			}
		case <-t.stopped:
			return
		}
	}
}

func (t *tracer) Ready() <-chan raft.Ready { return t.ready }

func (t *tracer) Advance() {
	t.advanced()
	t.Node.Advance()
}

func (t *tracer) Propose(ctx context.Context, data []byte) error {
	t.log.Begin().Event("proposing").Num("size", uint64(len(data))).Flush()
	return t.dropped(t.Node.Propose(ctx, data))
}

func (t *tracer) ProposeConfChange(ctx context.Context, cc raftpb.ConfChangeI) error {
	t.log.Begin().Event("proposing").Flush()
	return t.dropped(t.Node.ProposeConfChange(ctx, cc))
}

func (t *tracer) dropped(err error) error {
	if err != nil {
		t.log.Begin().Event("proposal_dropped").Err(err).Flush()
	}
	return err
}

func (t *tracer) ApplyConfChange(cc raftpb.ConfChangeI) *raftpb.ConfState {
	cs := t.Node.ApplyConfChange(cc)
	if cs != nil && len(cs.Voters) > 0 { // a stopped Node returns none
		t.log.Begin().Event("config").Config(members(cs)).Flush()
	}
	return cs
}

func (t *tracer) ReportUnreachable(id uint64) {
	if !t.reportsFailures.Load() {
		t.log.Begin().Event("send_failed").ID("peer", id).Word("text", "the transport reported the peer unreachable").Flush()
	}
	t.Node.ReportUnreachable(id)
}

func (t *tracer) Stop() {
	t.stop.Do(func() {
		t.log.Stop()
		close(t.stopped)
	})
	t.Node.Stop()
}
