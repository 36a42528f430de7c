//go:build ignore

package hooks

import (
	"io"
	"strconv"
)

// A raftdiagRPC is a request as one of its ends sees it. Before v1.3.7 it names its sender only by address, so From may be 0.
type raftdiagRPC struct {
	raftdiagMessage
	t       *raftdiagTracer
	origin  uint64 // a hash of the sender's address
	entries []*Log
	address ServerAddress // that the sender dials
}

func (t *raftdiagTracer) rpc(req interface{}) raftdiagRPC {
	c := raftdiagRPC{raftdiagMessage: raftdiagRequest(req), t: t}
	switch r := req.(type) {
	case *AppendEntriesRequest:
		c.origin = raftdiagHash(r.Leader)
		c.entries = r.Entries
	case *InstallSnapshotRequest:
		c.origin = raftdiagHash(r.Leader)
		c.LogTerm = r.LastLogTerm
	case *RequestVoteRequest:
		c.origin = raftdiagHash(r.Candidate)
	}
	return c
}

// encode returns the field for the request, or for its response. It is a calltrace.Message, with the origin as its context.
func (c raftdiagRPC) encode(m raftdiagMessage, entries []*Log) raftdiagJSON {
	const commitTerm = 0 // only raft-rs has one

	b := make(raftdiagJSON, 0, 160).key("message").raw(`["`).raw(m.Type).raw(`",`)
	for _, n := range [...]uint64{m.From, m.To, m.Term, m.LogTerm, m.Index, m.Commit, commitTerm} {
		b = b.uint(n).raw(",")
	}

	b = b.raw(strconv.FormatBool(m.Reject)).raw(",").uint(m.Hint).raw(",")
	return b.uint(c.origin).raw(",").logs(entries).raw(",null]")
}

func (c raftdiagRPC) request() raftdiagJSON { return c.encode(c.raftdiagMessage, c.entries) }

func (t *raftdiagTracer) outgoing(to ServerID, address ServerAddress, req interface{}) (c raftdiagRPC) {
	if t != nil {
		c = t.rpc(req)
		c.From = t.node.id
		c.To = raftdiagID(to)
		c.address = address
	}
	return c
}

func (t *raftdiagTracer) send(to ServerID, address ServerAddress, req interface{}) raftdiagRPC {
	c := t.outgoing(to, address, req)
	if t != nil {
		t.note("send", c.request())
	}
	return c
}

// returned traces the outcome of a request, and returns err.
func (c raftdiagRPC) returned(resp interface{}, err error) error {
	if c.t == nil {
		return err
	}

	if err != nil {
		c.t.note("send_failed", raftdiagJSON(nil).text("address", string(c.address)).failure(err).raw(string(c.request())))
	} else if m, ok := raftdiagResponse(c.raftdiagMessage, resp); ok {
		c.t.note("step", c.encode(m, nil))
	}
	return err
}

func raftdiagSender(h RPCHeader) (id []byte, isSupported bool) { return h.ID, true }

// incoming also reports whether the request lacks an ID that this version of the library sends.
func (t *raftdiagTracer) incoming(req interface{}) (c raftdiagRPC, isAnonymous bool) {
	header, ok := req.(WithRPCHeader)
	if t == nil || !ok {
		return c, false
	}

	c = t.rpc(req)
	c.To = t.node.id

	id, isSupported := raftdiagSender(header.GetRPCHeader())
	if len(id) > 0 {
		c.From = raftdiagID(ServerID(id))
	}
	return c, isSupported && len(id) == 0
}

func (t *raftdiagTracer) received(req interface{}) {
	if c, isAnonymous := t.incoming(req); c.Type != "" {
		t.noteFacts("step", c.request().flag("anonymous", isAnonymous), raftdiagFacts{isFromLeader: c.Type == "MsgApp"})
	}
}

func (t *raftdiagTracer) respond(rpc RPC, resp interface{}, err error) {
	c, _ := t.incoming(rpc.Command)
	switch m, ok := raftdiagResponse(c.raftdiagMessage, resp); {
	case c.Type == "":
	case err != nil:
		t.note("step_failed", c.request().failure(err))
	case ok:
		if c.Type == "MsgSnap" && !m.Reject {
			t.noteFacts("installed", raftdiagIndex(c.Index).num("term", c.LogTerm), raftdiagFacts{index: c.Index, logTerm: c.LogTerm})
		}
		t.note("send", c.encode(m, nil))
	}

	rpc.Respond(resp, err)
}

func (r *Raft) raftdiagAppendEntries(id ServerID, to ServerAddress, req *AppendEntriesRequest, resp *AppendEntriesResponse) error {
	return r.raftdiag.send(id, to, req).returned(resp, r.trans.AppendEntries(id, to, req, resp))
}

func (r *Raft) raftdiagRequestVote(id ServerID, to ServerAddress, req *RequestVoteRequest, resp *RequestVoteResponse) error {
	return r.raftdiag.send(id, to, req).returned(resp, r.trans.RequestVote(id, to, req, resp))
}

func (r *Raft) raftdiagRequestPreVote(send func(ServerID, ServerAddress, *RequestPreVoteRequest, *RequestPreVoteResponse) error,
	id ServerID, to ServerAddress, req *RequestPreVoteRequest, resp *RequestPreVoteResponse) error {
	return r.raftdiag.send(id, to, req).returned(resp, send(id, to, req, resp))
}

func (r *Raft) raftdiagInstallSnapshot(id ServerID, to ServerAddress, req *InstallSnapshotRequest, resp *InstallSnapshotResponse,
	data io.Reader) error {
	return r.raftdiag.send(id, to, req).returned(resp, r.trans.InstallSnapshot(id, to, req, resp, data))
}

func (r *Raft) raftdiagTimeoutNow(id ServerID, to ServerAddress, req *TimeoutNowRequest, resp *TimeoutNowResponse) error {
	return r.raftdiag.send(id, to, req).returned(resp, r.trans.TimeoutNow(id, to, req, resp))
}

type raftdiagPipe struct {
	AppendPipeline
	t       *raftdiagTracer
	id      ServerID
	address ServerAddress
}

func (r *Raft) raftdiagPipeline(id ServerID, to ServerAddress) (AppendPipeline, error) {
	p, err := r.trans.AppendEntriesPipeline(id, to)
	return raftdiagPipe{p, r.raftdiag, id, to}, err
}

func (p raftdiagPipe) AppendEntries(req *AppendEntriesRequest, resp *AppendEntriesResponse) (AppendFuture, error) {
	c := p.t.send(p.id, p.address, req)
	future, err := p.AppendPipeline.AppendEntries(req, resp)
	return future, c.returned(nil, err)
}

// raftdiagPiped traces a pipelined response. One without a term never arrived. The library does not ask for the error, so
// a future of another transport may not be able to give it.
func raftdiagPiped(pipeline AppendPipeline, future AppendFuture) {
	p, _ := pipeline.(raftdiagPipe)
	c := p.t.outgoing(p.id, p.address, future.Request())
	if resp := future.Response(); resp.Term != 0 || resp.Success {
		_ = c.returned(resp, nil)
	} else if own, ok := future.(*appendFuture); ok {
		_ = c.returned(nil, own.Error())
	}
}
