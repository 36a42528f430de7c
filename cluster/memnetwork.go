package cluster

import (
	"errors"
	"fmt"
	"time"
)

// A memNetwork is an in-memory network. It models either acknowledged calls, or one-way streams that report only connection
// failures.
type memNetwork struct {
	clock   *virtualClock
	wires   *networkFaults
	ids     []uint64
	streams bool                 // messages are not acknowledged
	stray   func() time.Duration // extra delay that reorders streamed messages; nil: none
	words   errorTexts
	ports   map[string]*memPort
	stale   map[uint64]int
}

// errorTexts holds a network's error messages. A verb takes the address.
type errorTexts struct{ refused, late, reset, handshake string }

var grpcErrors = errorTexts{
	refused:   `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp %s: connect: connection refused"`,
	late:      "rpc error: code = DeadlineExceeded desc = context deadline exceeded",
	reset:     "rpc error: code = Unavailable desc = error reading from server: read tcp %s: read: connection reset by peer",
	handshake: `rpc error: code = Unavailable desc = connection error: desc = "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired or is not yet valid"`,
}

// A memPort is a node's open port.
type memPort struct {
	net  *memNetwork
	id   uint64
	take frameHandler
	life *scope
}

func (p *memPort) close() {
	p.life.end()
	if addr := p.net.address(p.id); p.net.ports[addr] == p {
		delete(p.net.ports, addr)
	}
}

func (e *memNetwork) serve(id uint64, take frameHandler) (listener, error) {
	p := &memPort{e, id, take, newScope()}
	e.ports[e.address(id)] = p
	return p, nil
}

func (e *memNetwork) address(id uint64) string {
	for i, x := range e.ids {
		if x == id {
			return fmt.Sprintf("10.0.3.%d:7400", 11+i)
		}
	}
	return ""
}

func (e *memNetwork) at(addr string) uint64 {
	for _, id := range e.ids {
		if e.address(id) == addr {
			return id
		}
	}
	return 0
}

func (e *memNetwork) expire(id uint64) (undo func()) {
	e.stale[id]++
	return func() { e.stale[id]-- }
}

func (e *memNetwork) carrier(from uint64, life *scope, o sending) carrier {
	return &memCarrier{net: e, from: from, o: o, life: life}
}

// A memCarrier is a connection to one peer.
type memCarrier struct {
	net  *memNetwork
	from uint64
	o    sending
	life *scope
	port *memPort // the one it is connected to
}

func (c *memCarrier) close() {}

func (c *memCarrier) carry(addr string, frames [][]byte, deadline time.Time) []error {
	errs := make([]error, len(frames))
	fail := func(text string) []error {
		for i := range errs {
			errs[i] = errors.New(text)
		}
		return errs
	}

	to := c.net.at(addr)
	if c.net.streams && c.net.wires.cut(c.from, to) {
		return errs // silently lost
	}

	needsHandshake := c.port == nil && !c.net.streams
	if !c.passable(c.from, to, deadline) || needsHandshake && !c.passable(to, c.from, deadline) {
		return fail(c.net.words.late)
	}

	port := c.net.ports[addr]
	switch {
	case port == nil:
		c.port = nil
		return fail(fmt.Sprintf(c.net.words.refused, addr))
	case port != c.port && c.net.stale[to] > 0:
		return fail(c.net.words.handshake)
	}

	c.port = port
	life := newScope(port.life, c.life)
	defer life.end()

	if !c.net.streams {
		life.deadline = deadline
	}

	for i, f := range frames {
		switch {
		case c.net.streams:
			c.stream(port, life, f)
		default:
			errs[i] = port.take(life, c.o.clusterID(), f)
		}
	}

	switch {
	case c.net.streams:
		return errs
	case port.life.Err() != nil:
		c.port = nil
		return fail(fmt.Sprintf(c.net.words.reset, addr))
	case !c.net.clock.Now().Before(deadline) || !c.passable(to, c.from, deadline):
		return fail(c.net.words.late)
	}
	return errs
}

// passable waits until the direction is not partitioned, and returns false if the deadline comes first.
func (c *memCarrier) passable(from, to uint64, deadline time.Time) bool {
	for c.net.wires.cut(from, to) {
		if !c.net.clock.Now().Before(deadline) || !c.net.clock.Sleep(c.life, 5*time.Millisecond) {
			return false
		}
	}
	return true
}

// stream delivers a frame, out of order if stray is set.
func (c *memCarrier) stream(port *memPort, life *scope, frame []byte) {
	clusterID := c.o.clusterID()
	if c.net.stray == nil {
		_ = port.take(life, clusterID, frame) // streams report no errors
		return
	}
	c.net.clock.Go(func() {
		if c.net.clock.Sleep(port.life, c.net.stray()) {
			_ = port.take(port.life, clusterID, frame)
		}
	})
}
