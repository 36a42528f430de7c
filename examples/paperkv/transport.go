package main

import (
	"errors"
	"net/rpc"
	"sync"
	"time"
)

const rpcTimeout = time.Second

var errTimeout = errors.New("rpc timed out")

// A connection is dialled at its first call, and again after it breaks.
type connection struct {
	address string

	mu     sync.Mutex
	client *rpc.Client // nil until then
}

// connections has a connection for each node ID.
type connections map[int]*connection

// newConnections covers each node except self. The addresses are in the order of the IDs, which start at 1.
func newConnections(addresses []string, self int) connections {
	nodes := connections{}
	for i, address := range addresses {
		if id := i + 1; id != self {
			nodes[id] = &connection{address: address}
		}
	}
	return nodes
}

func (c *connection) open() (client *rpc.Client, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.client == nil {
		c.client, err = rpc.DialHTTP("tcp", c.address)
	}
	return c.client, err
}

// send waits for the reply without a timeout. No handler returns an error, so any error means that the connection is broken.
func (c *connection) send(method string, args, reply any) error {
	client, err := c.open()
	if err != nil {
		return err
	}
	if err = client.Call(method, args, reply); err == nil {
		return nil
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.client == client {
		_ = client.Close()
		c.client = nil
	}
	return err
}

func call[Reply any](conn *connection, method string, args any, timeout time.Duration) (Reply, error) {
	var reply, none Reply
	done := make(chan error, 1)
	go func() { done <- conn.send(method, args, &reply) }()

	select {
	case err := <-done:
		return reply, err
	case <-time.After(timeout):
		return none, errTimeout // a late response may still be written to reply
	}
}

func (r *Raft) callAppendEntries(peer int, args AppendEntriesArgs) (AppendEntriesReply, error) {
	if r.fault.affects(lostAppends, args) {
		time.Sleep(rpcTimeout)
		return AppendEntriesReply{}, errTimeout
	}

	reply, err := call[AppendEntriesReply](r.peers[peer], "Raft.AppendEntries", args, rpcTimeout)
	if r.fault.affects(lostReplies, args) {
		time.Sleep(rpcTimeout)
		return AppendEntriesReply{}, errTimeout
	}
	return reply, err
}
