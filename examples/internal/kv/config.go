// Package kv is the part of the example servers that has nothing to do with Raft: flags, the map and the HTTP API.
package kv

import (
	"flag"
	"io"
	"log"
	"strconv"
	"strings"
)

// Config is the command line of a server.
type Config struct {
	ID            uint64
	Dir           string
	HTTP          string
	Peers         map[uint64]string
	Join          bool
	SnapshotEvery uint64
	Trace         io.Writer // nil is standard error
}

// ParseFlags reads the command line.
func ParseFlags() Config {
	c := Config{Peers: map[uint64]string{}}
	flag.Uint64Var(&c.ID, "id", 1, "id of this node, from 1")
	flag.StringVar(&c.Dir, "dir", ".", "existing directory for this node's data")
	flag.StringVar(&c.HTTP, "http", "127.0.0.1:8001", "address for clients")
	flag.BoolVar(&c.Join, "join", false, "wait to be added to a running cluster instead of bootstrapping one")
	flag.Uint64Var(&c.SnapshotEvery, "snapshot-every", 1000, "entries between snapshots")
	flag.Func("peers", "Raft addresses of all nodes, this one included: 1=HOST:PORT,2=HOST:PORT,...", func(list string) error {
		for peer := range strings.SplitSeq(list, ",") {
			name, addr, _ := strings.Cut(peer, "=")
			id, err := strconv.ParseUint(name, 10, 64)
			if err != nil {
				return err
			}
			c.Peers[id] = addr
		}
		return nil
	})
	trace := flag.Bool("trace", true, "write a trace for raftdiag to standard error (not in etcdkv)")
	flag.Parse()
	if !*trace {
		c.Trace = io.Discard
	}
	if c.Peers[c.ID] == "" {
		log.Fatalf("-peers has no address for node %d", c.ID)
	}
	return c
}
