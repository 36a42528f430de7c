package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/rpc"
	"os"
	"time"
)

const rpcTimeout = time.Second

var errTimeout = errors.New("rpc timed out")

// connections has a connection for each node ID. A broken one is not dialled again, since no node restarts.
type connections map[int]*rpc.Client

// serve runs one node. It prints its address, reads those of all nodes from standard input, and returns when that ends.
func serve(id int, f fault) error {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	fmt.Println(listener.Addr())

	addresses := make([]string, clusterSize)
	for i := range addresses {
		if _, err := fmt.Scan(&addresses[i]); err != nil {
			return fmt.Errorf("read the address of node %d: %w", i+1, err)
		}
	}
	peers, err := dial(addresses, id)
	if err != nil {
		return err
	}

	r := newRaft(id, peers, f, newLogger(os.Stderr).With("node", id))
	if err := rpc.Register(r); err != nil {
		return err
	}
	go rpc.Accept(listener)
	go r.run()

	_, err = io.Copy(io.Discard, os.Stdin)
	r.stop()
	return err
}

// dial connects to each node except self. The addresses are in the order of the IDs, which start at 1.
func dial(addresses []string, self int) (connections, error) {
	nodes := connections{}
	for i, address := range addresses {
		id := i + 1
		if id == self {
			continue
		}

		conn, err := rpc.Dial("tcp", address)
		if err != nil {
			return nil, fmt.Errorf("connect to node %d: %w", id, err)
		}
		nodes[id] = conn
	}
	return nodes, nil
}

func call[Reply any](conn *rpc.Client, method string, args any, timeout time.Duration) (Reply, error) {
	var reply, none Reply
	select {
	case result := <-conn.Go(method, args, &reply, nil).Done:
		return reply, result.Error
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
