package etcdtrace

import (
	"io"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// A RawNode is a traced raft.RawNode, with the same methods and the optional calls. M is raftpb.Message in
// raft v3.6 and *raftpb.Message in v3.7. It starts no goroutine, so a deterministic simulation stays deterministic.
type RawNode[M Message] struct {
	*raft.RawNode
	t    *tracer
	step func(M) error
}

// rawNode is *raft.RawNode, in a form from which the compiler infers M.
type rawNode[M Message] interface {
	*raft.RawNode
	Step(M) error
}

// WrapRaw is [Wrap] for a *raft.RawNode that has just been created with c.
func WrapRaw[M Message, R rawNode[M]](rn R, c *raft.Config, output io.Writer) *RawNode[M] {
	return &RawNode[M]{rn, newTracer(sink.Open(output, c.ID, ""), c), rn.Step}
}

// Ready returns the outstanding work, and traces it.
func (n *RawNode[M]) Ready() raft.Ready {
	hasWork := n.HasReady() // some loops ask for empty Readys, which would count as time without progress
	rd := n.RawNode.Ready()
	if hasWork && n.t.log != nil {
		status := n.Status()
		n.t.took(&rd, &status)
	}
	return rd
}

// Advance traces what has reached storage, and acknowledges rd.
func (n *RawNode[M]) Advance(rd raft.Ready) {
	n.t.advanced()
	n.RawNode.Advance(rd)
}

// Step traces m and passes it to Raft.
func (n *RawNode[M]) Step(m M) error {
	return n.t.step(ref[raftpb.Message](&m), func() error { return n.step(m) })
}

// Propose traces the size of data and proposes it.
func (n *RawNode[M]) Propose(data []byte) error {
	n.t.log.Begin().Event("proposing").Num("size", uint64(len(data))).Flush()
	return n.t.dropped(n.RawNode.Propose(data))
}

// ProposeConfChange traces and proposes a membership change.
func (n *RawNode[M]) ProposeConfChange(cc raftpb.ConfChangeI) error {
	n.t.log.Begin().Event("proposing").Flush()
	return n.t.dropped(n.RawNode.ProposeConfChange(cc))
}

// ApplyConfChange applies a membership change and traces the result.
func (n *RawNode[M]) ApplyConfChange(cc raftpb.ConfChangeI) *raftpb.ConfState {
	return n.t.reconfigured(n.RawNode.ApplyConfChange(cc))
}

// ReportUnreachable traces and reports a failed send.
func (n *RawNode[M]) ReportUnreachable(id uint64) {
	n.t.unreachable(id)
	n.RawNode.ReportUnreachable(id)
}

// ReportSnapshot traces and reports the result of a snapshot transfer.
func (n *RawNode[M]) ReportSnapshot(id uint64, status raft.SnapshotStatus) {
	n.t.reported(id, status)
	n.RawNode.ReportSnapshot(id, status)
}

// Stop traces that the program no longer drives the node. Without it, an abandoned node looks blocked.
func (n *RawNode[M]) Stop() { n.t.log.Stop() }

// HandedOver is the optional call [HandedOver].
func (n *RawNode[M]) HandedOver(m M) { n.t.handedOver(ref[raftpb.Message](&m)) }

// SendFailed is the optional call [SendFailed].
func (n *RawNode[M]) SendFailed(m M, err error) { n.t.sendFailed(ref[raftpb.Message](&m), err) }

// Arrived is the optional call [Arrived].
func (n *RawNode[M]) Arrived(m M) { n.t.arrived(ref[raftpb.Message](&m)) }

// Applied is the optional call [Applied].
func (n *RawNode[M]) Applied(index uint64) { n.t.applied(index) }

// TimedOut is the optional call [TimedOut].
func (n *RawNode[M]) TimedOut(waited time.Duration) { n.t.timedOut(waited) }
