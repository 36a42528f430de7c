package main

import (
	"fmt"
	"time"
)

// Options configure a cluster.
type Options struct {
	Nodes     int           // 3 if 0
	Net       string        // direct, proxy, ns
	Disk      string        // empty: a directory; small, fuse
	Names     string        // pattern with %d; counted from First
	First     int           // number of the first node
	Heartbeat time.Duration // 100 ms if 0
	Election  time.Duration // 1 s if 0
	Rate      float64       // writes a second at each node
	Size      int           // bytes of a value
	Level     string        // log level; empty: the system's default
	Format    string        // log format; empty: the system's default
	TLS       bool          // between peers
	Args      []string      // extra server arguments
	ClusterID string        // etcd's token, NATS's cluster name
}

func (o Options) withDefaults() Options {
	if o.Nodes == 0 {
		o.Nodes = 3
	}
	if o.Names == "" {
		o.Names, o.First = "node%d", 1
	}
	if o.Heartbeat == 0 {
		o.Heartbeat = 100 * time.Millisecond
	}
	if o.Election == 0 {
		o.Election = 10 * o.Heartbeat
	}
	if o.Rate == 0 {
		o.Rate = 4
	}
	if o.Size == 0 {
		o.Size = 64
	}
	return o
}

func (o Options) name(i int) string { return fmt.Sprintf(o.Names, i+o.First) }
