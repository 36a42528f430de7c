package main

import (
	"time"
)

// A Policy describes the faults on one direction of a link.
type Policy struct {
	Drop   bool          // drop everything silently
	Refuse bool          // connections are reset, new ones refused
	Delay  time.Duration // per packet or chunk
	Jitter time.Duration // extra delay, uniform between 0 and this
	Loss   float64       // fraction of packets lost; TCP retransmits them
	MTU    int           // larger packets are dropped without an ICMP error; 0: no limit. Only the router applies it
	Rate   int           // bytes a second; 0: no limit
}

// A Network connects nodes, numbered from 0.
type Network interface {
	// Listen returns the listen and advertised peer addresses of node i.
	Listen(i int) (listen, advertise string)
	// Namespace is the network namespace of node i, or empty.
	Namespace(i int) string
	// Set changes what happens from one node to another, in this direction only.
	Set(from, to int, p Policy)
	Close() error
}

// direct is plain loopback, which supports no faults.
type direct struct{ addrs []string }

func newDirect(n int) (*direct, error) {
	d := &direct{}
	for range n {
		a, err := freeAddr()
		if err != nil {
			return nil, err
		}
		d.addrs = append(d.addrs, a)
	}
	return d, nil
}

func (d *direct) Listen(i int) (string, string) { return d.addrs[i], d.addrs[i] }
func (d *direct) Namespace(int) string          { return "" }
func (d *direct) Set(int, int, Policy)          { panic("plain loopback has no policies") }
func (d *direct) Close() error                  { return nil }
