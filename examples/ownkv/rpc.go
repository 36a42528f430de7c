package main

import (
	"net"
	"net/rpc"
	"time"

	"github.com/raftdiag/raftdiag/rafttrace"
)

const rpcTimeout = time.Second

// A request is the arguments of one of the three RPCs.
type request interface {
	origin() (from, term uint64)
	header() rafttrace.Request // raftdiag
}

func (a VoteArgs) origin() (from, term uint64)     { return a.From, a.Term }
func (a AppendArgs) origin() (from, term uint64)   { return a.From, a.Term }
func (a SnapshotArgs) origin() (from, term uint64) { return a.From, a.Term }

// Reply is the response to all three RPCs.
type Reply struct {
	Term      uint64
	OK        bool
	LastIndex uint64
}

// A transport calls a method of the node at an address.
type transport func(addr, method string, args request, reply *Reply) error

func serveRPC(addr string, r *Raft) error {
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	if err := rpc.Register(r); err != nil {
		return err
	}
	go rpc.Accept(listener)
	return nil
}

// call sends a request in the background. onReply runs with mu held, unless the request fails or its term is over.
func (r *Raft) call(to uint64, method string, args request, onReply func(Reply)) {
	term, addr := r.Term, r.members[to]
	r.trace.Sent(int(to), args.header()) // raftdiag
	go func() {
		var reply Reply
		if err := r.send(addr, method, args, &reply); err != nil {
			r.trace.SendFailed(int(to), args.header(), err) // raftdiag
			return
		}
		r.trace.Received(int(to), args.header().Reply(int(reply.Term), reply.OK)) // raftdiag
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.stopped {
			return
		}
		if r.observe(reply.Term); r.Term == term {
			onReply(reply)
		}
	}()
}

func roundTrip(addr, method string, args request, reply *Reply) error {
	conn, err := net.DialTimeout("tcp", addr, rpcTimeout)
	if err != nil {
		return err
	}
	client := rpc.NewClient(conn)
	defer client.Close()
	if err := conn.SetDeadline(time.Now().Add(rpcTimeout)); err != nil {
		return err
	}
	return client.Call(method, args, reply)
}

// handle takes mu, and rejects a request of an old term or lets accept decide.
func (r *Raft) handle(args request, reply *Reply, accept func() bool) error {
	from, term := args.origin()
	r.trace.Received(int(from), args.header()) // raftdiag
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.stopped {
		return net.ErrClosed
	}
	r.observe(term)
	reply.OK = term == r.Term && accept()
	reply.Term, reply.LastIndex = r.Term, r.last().Index
	r.trace.Sent(int(from), args.header().Reply(int(reply.Term), reply.OK)) // raftdiag
	return nil
}
