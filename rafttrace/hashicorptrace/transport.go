package hashicorptrace

import (
	"io"
	"sync"

	"github.com/hashicorp/raft"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

type transport struct {
	raft.Transport
	t *tracer
}

type preVoteTransport struct {
	transport
	inner raft.WithPreVote
}

func (t *tracer) wrapTransport(trans raft.Transport) raft.Transport {
	if inner, ok := trans.(raft.WithPreVote); ok {
		return preVoteTransport{transport{trans, t}, inner}
	}
	return transport{trans, t}
}

func (tr transport) Consumer() <-chan raft.RPC { return tr.t.rpcs }

// SetHeartbeatHandler covers the heartbeats that bypass Consumer. The handler responds before it returns, except during shutdown.
func (tr transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	if handle == nil {
		tr.Transport.SetHeartbeatHandler(nil)
		return
	}

	tr.Transport.SetHeartbeatHandler(func(rpc raft.RPC) {
		m, responses := tr.t.received(rpc), make(chan raft.RPCResponse, 1)
		handle(raft.RPC{Command: rpc.Command, Reader: rpc.Reader, RespChan: responses})
		select {
		case r := <-responses:
			tr.t.respond(rpc, m, r)
		default:
		}
	})
}

func (tr transport) Close() error {
	if inner, ok := tr.Transport.(raft.WithClose); ok {
		return inner.Close()
	}
	return nil
}

func (tr transport) AppendEntries(id raft.ServerID, addr raft.ServerAddress,
	req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	m := tr.t.sent(id, req)
	return tr.t.returned(m, resp, tr.Transport.AppendEntries(id, addr, req, resp))
}

func (tr transport) RequestVote(id raft.ServerID, addr raft.ServerAddress,
	req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	m := tr.t.sent(id, req)
	return tr.t.returned(m, resp, tr.Transport.RequestVote(id, addr, req, resp))
}

func (tr preVoteTransport) RequestPreVote(id raft.ServerID, addr raft.ServerAddress,
	req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	m := tr.t.sent(id, req)
	return tr.t.returned(m, resp, tr.inner.RequestPreVote(id, addr, req, resp))
}

func (tr transport) InstallSnapshot(id raft.ServerID, addr raft.ServerAddress,
	req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	m := tr.t.sent(id, req)
	return tr.t.returned(m, resp, tr.Transport.InstallSnapshot(id, addr, req, resp, data))
}

func (tr transport) TimeoutNow(id raft.ServerID, addr raft.ServerAddress,
	req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	m := tr.t.sent(id, req)
	return tr.t.returned(m, resp, tr.Transport.TimeoutNow(id, addr, req, resp))
}

func (tr transport) AppendEntriesPipeline(id raft.ServerID, addr raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := tr.Transport.AppendEntriesPipeline(id, addr)
	if err != nil {
		return nil, err
	}
	p := &pipeline{inner: inner, t: tr.t, peer: id, done: make(chan raft.AppendFuture), closed: make(chan struct{})}
	go p.relay()
	return p, nil
}

type pipeline struct {
	inner  raft.AppendPipeline
	t      *tracer
	peer   raft.ServerID
	done   chan raft.AppendFuture
	closed chan struct{}
	once   sync.Once
}

func (p *pipeline) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	m := p.t.sent(p.peer, req)
	future, err := p.inner.AppendEntries(req, resp)
	if err != nil {
		return future, p.t.returned(m, nil, err)
	}
	return future, nil
}

func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.done }

func (p *pipeline) Close() error {
	p.once.Do(func() { close(p.closed) })
	return p.inner.Close()
}

func (p *pipeline) relay() {
	for {
		select {
		case future := <-p.inner.Consumer():
			err := future.Error()
			_ = p.t.returned(p.t.outgoing(p.peer, future.Request()), future.Response(), err) // the future carries the error on
			select {
			case p.done <- future:
			case <-p.closed:
				return
			}
		case <-p.closed:
			return
		}
	}
}

// relay passes requests to Raft one at a time, which is how Raft handles them. Each response is therefore
// traced before any effect of the next request.
func (t *tracer) relay(rpcs <-chan raft.RPC) {
	responses := make(chan raft.RPCResponse, 1)
	for {
		select {
		case rpc := <-rpcs:
			m := t.received(rpc)
			select {
			case t.rpcs <- raft.RPC{Command: rpc.Command, Reader: rpc.Reader, RespChan: responses}:
				t.respond(rpc, m, <-responses)
			case <-t.stopped:
				return
			}
		case <-t.stopped:
			return
		}
	}
}

func (t *tracer) outgoing(to raft.ServerID, req any) sink.Message {
	m := request(req)
	m.From = t.id
	m.To, _ = number(to)
	return m
}

func (t *tracer) sent(to raft.ServerID, req any) sink.Message {
	m := t.outgoing(to, req)
	t.begin().Message("sent", m).Flush()
	return m
}

// returned traces the outcome of the request m, and returns err.
func (t *tracer) returned(m sink.Message, resp any, err error) error {
	if err != nil {
		t.begin().Message("send_failed", m).Err(err).Flush()
	} else if r, ok := response(m, resp); ok {
		t.begin().Message("received", r).Flush()
	}
	return err
}

// received traces a request and returns its header, which has no type if the request is of an unknown kind.
func (t *tracer) received(rpc raft.RPC) sink.Message {
	m := request(rpc.Command)
	if sender, ok := rpc.Command.(raft.WithRPCHeader); ok && m.Type != "" {
		m.From, _ = number(raft.ServerID(sender.GetRPCHeader().ID))
		m.To = t.id
		t.begin().Message("received", m).Flush()
	}
	return m
}

// respond traces Raft's response to the request m, and passes it to the transport.
func (t *tracer) respond(rpc raft.RPC, m sink.Message, r raft.RPCResponse) {
	b := t.begin()
	switch reply, ok := response(m, r.Response); {
	case m.Type == "":
	case r.Error != nil:
		b.Message("step_failed", m).Err(r.Error)
	case ok:
		if snap, ok := rpc.Command.(*raft.InstallSnapshotRequest); ok && !reply.Reject {
			b.Event("snapshot_installed").Num("term", snap.LastLogTerm).Num("index", snap.LastLogIndex)
			t.noteApplied(b, snap.LastLogIndex)
			if snap.SnapshotVersion > 0 { // version 0 has a list of addresses instead
				addConfig(b.Event("config"), raft.DecodeConfiguration(snap.Configuration))
			}
		}
		b.Message("sent", reply)
	}

	b.Flush()
	rpc.RespChan <- r
}
