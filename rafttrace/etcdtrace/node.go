// Package etcdtrace traces a raft.Node of go.etcd.io/raft/v3, v3.6 or v3.7, for the raftdiag program:
//
//	node = etcdtrace.Wrap(node, config, nil)
//
// The wrapper sees what passes through the Node interface, so a message that is never stepped on its receiver
// was lost somewhere between Ready.Messages and Step. The optional calls [HandedOver], [SendFailed] and [Arrived]
// divide that path; [Applied] and [TimedOut] cover the state machine and the clients. No payload is logged.
//
// In a test, call rafttrace.Test first. For a raft.RawNode, use [WrapRaw].
package etcdtrace

import (
	"context"
	"io"
	"sync"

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
	r := &relay{Node: n, t: newTracer(log, c), ready: make(chan raft.Ready), stopped: make(chan struct{})}
	r.t.pollsStorage = true
	go r.run()
	return withStep(r, n.Step)
}

// A relay has the methods of a Node whose signatures are the same in all versions of raft.
type relay struct {
	raft.Node
	t *tracer

	ready   chan raft.Ready
	stopped chan struct{}
	stop    sync.Once
}

// A node adds Step, which takes a Message in v3.6 and a pointer in v3.7.
type node[M Message] struct {
	*relay
	step func(context.Context, M) error
}

func withStep[M Message](r *relay, step func(context.Context, M) error) node[M] {
	return node[M]{r, step}
}

func (n node[M]) Step(ctx context.Context, m M) error {
	return n.t.step(ref[raftpb.Message](&m), func() error { return n.step(ctx, m) })
}

// run traces each Ready before the program gets it, so that a message is in the trace before its response.
func (r *relay) run() {
	for {
		select {
		case rd := <-r.Node.Ready():
			status := r.Node.Status()
			r.t.took(&rd, &status)
			select {
			case r.ready <- rd:
			case <-r.stopped:
				return
			}
		case <-r.stopped:
			return
		}
	}
}

func (r *relay) Ready() <-chan raft.Ready { return r.ready }

func (r *relay) Advance() {
	r.t.advanced()
	r.Node.Advance()
}

func (r *relay) Propose(ctx context.Context, data []byte) error {
	r.t.log.Begin().Event("proposing").Num("size", uint64(len(data))).Flush()
	return r.t.dropped(r.Node.Propose(ctx, data))
}

func (r *relay) ProposeConfChange(ctx context.Context, cc raftpb.ConfChangeI) error {
	r.t.log.Begin().Event("proposing").Flush()
	return r.t.dropped(r.Node.ProposeConfChange(ctx, cc))
}

func (r *relay) ApplyConfChange(cc raftpb.ConfChangeI) *raftpb.ConfState {
	return r.t.reconfigured(r.Node.ApplyConfChange(cc))
}

func (r *relay) ReportUnreachable(id uint64) {
	r.t.unreachable(id)
	r.Node.ReportUnreachable(id)
}

func (r *relay) ReportSnapshot(id uint64, status raft.SnapshotStatus) {
	r.t.reported(id, status)
	r.Node.ReportSnapshot(id, status)
}

func (r *relay) Stop() {
	r.stop.Do(func() {
		r.t.log.Stop()
		close(r.stopped)
	})
	r.Node.Stop()
}
