package etcdtrace

import (
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// Message is the type of a message in raft v3.6 or v3.7.
type Message interface {
	raftpb.Message | *raftpb.Message
}

// HandedOver traces that m is passed to the transport. It separates a message that the Ready loop drops from
// one that the network loses. Call it for all messages or for none. With AsyncStorageWrites it also separates
// a response that still waits for storage from one that is lost.
//
// Like the other optional calls, it does nothing unless n is a result of [Wrap].
func HandedOver[M Message](n raft.Node, m M) {
	if t := tracerOf(n); t != nil {
		t.handedOver(ref[raftpb.Message](&m))
	}
}

// SendFailed traces the transport's error for m. Without it the trace has only the calls of ReportUnreachable.
func SendFailed[M Message](n raft.Node, m M, err error) {
	if t := tracerOf(n); t != nil {
		t.sendFailed(ref[raftpb.Message](&m), err)
	}
}

// Arrived traces that the transport has received m. It separates a message that never arrives from one that
// is never passed to Step. Call it for all messages or for none.
func Arrived[M Message](n raft.Node, m M) {
	if t := tracerOf(n); t != nil {
		t.arrived(ref[raftpb.Message](&m))
	}
}

// Applied traces that the state machine has applied the entries up to index, or a snapshot that ends there.
// Without it, Advance counts as having applied the Ready.
func Applied(n raft.Node, index uint64) {
	if t := tracerOf(n); t != nil {
		t.applied(index)
	}
}

// TimedOut traces that a client stopped waiting for its proposal to be applied.
func TimedOut(n raft.Node, waited time.Duration) {
	if t := tracerOf(n); t != nil {
		t.timedOut(waited)
	}
}

func (r *relay) self() *tracer { return r.t }

func tracerOf(n raft.Node) *tracer {
	if wrapped, ok := n.(interface{ self() *tracer }); ok {
		return wrapped.self()
	}
	return nil
}
