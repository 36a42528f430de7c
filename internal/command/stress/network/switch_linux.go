package network

import (
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// A port is a namespace as the switch sees it.
type port interface {
	accepts(flow) bool
	deliver(frame []byte)
}

// A packetSwitch forwards each packet to the namespace that has a socket for it.
type packetSwitch struct {
	ports []port

	mu     sync.Mutex
	links  map[Link]*link
	routes map[origin]int  // of TCP connections; the range of local ports bounds their number
	owners map[service]int // the namespace that last had the socket
}

type origin struct {
	namespace int
	flow
}

type service struct {
	protocol uint8
	address  netip.AddrPort
}

type link struct {
	Impairment
	sent      int     // bytes of data
	held      []entry // by a cut or a delay, the oldest first
	heldBytes int
}

type entry struct {
	frame []byte
	due   time.Time // zero if it waits for the heal
}

// mostHeld bounds the bytes that one link holds back. TCP sends the rest again.
const mostHeld = 4 << 20

func newSwitch(ports []port) *packetSwitch {
	s := &packetSwitch{ports: ports}
	s.forget()
	return s
}

// forget returns to the state before the first packet.
func (s *packetSwitch) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.links, s.routes, s.owners = map[Link]*link{}, map[origin]int{}, map[service]int{}
	for from := range s.ports {
		for to := range s.ports {
			s.links[Link{from, to}] = &link{}
		}
	}
}

func (s *packetSwitch) forward(from int, frame []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()

	// Other packets, such as those of ICMP, stay in their namespace.
	seg, ok := parseFrame(frame)
	if !ok {
		s.ports[from].deliver(frame)
		return
	}

	to := s.route(from, seg)
	l := s.links[Link{from, to}]
	l.sent += seg.data

	switch isBlocked := l.IsCut && (seg.data > 0 || !l.PassesEmpty); {
	case isBlocked && seg.protocol == tcp:
		// After a loss, the sender would back off for about as long as the cut has lasted. A late segment ends that at once.
		l.hold(frame, time.Time{})
	case isBlocked:
	case l.Delay > 0:
		l.hold(frame, time.Now().Add(l.Delay))
		time.AfterFunc(l.Delay, func() {
			defer abort.ExitOnPanic()
			s.mu.Lock()
			defer s.mu.Unlock()
			l.release(s.ports[to], func(e entry) bool { return !e.due.IsZero() && !e.due.After(time.Now()) })
		})
	default:
		s.ports[to].deliver(frame)
	}
}

func (l *link) hold(frame []byte, due time.Time) {
	if l.heldBytes < mostHeld {
		l.held = append(l.held, entry{slices.Clone(frame), due})
		l.heldBytes += len(frame)
	}
}

func (l *link) release(to port, isDue func(entry) bool) {
	for len(l.held) > 0 && isDue(l.held[0]) {
		to.deliver(l.held[0].frame)
		l.heldBytes -= len(l.held[0].frame)
		l.held = l.held[1:]
	}
}

// route returns the namespace for a segment.
func (s *packetSwitch) route(from int, seg segment) int {
	if to, ok := s.routes[origin{from, seg.flow}]; ok && !seg.opens {
		return to
	}

	to := s.findOwner(from, seg.flow)
	if seg.protocol == tcp {
		s.routes[origin{from, seg.flow}] = to
		s.routes[origin{to, seg.reverse()}] = from
	}
	return to
}

// findOwner returns the namespace with a socket for a flow. Without one, that is the sender's, whose kernel then refuses the packet.
func (s *packetSwitch) findOwner(from int, f flow) int {
	// If a connection has got the port of its destination, the sender's only socket for it is that connection itself.
	isReflexive := f.protocol == tcp && f.from == f.to
	accepts := func(i int) bool { return (i != from || !isReflexive) && s.ports[i].accepts(f) }

	wanted := service{f.protocol, f.to}
	last, isKnown := s.owners[wanted]
	switch {
	case accepts(from):
		return from
	case isKnown && accepts(last):
		return last
	}

	for owner := range s.ports {
		if accepts(owner) {
			s.owners[wanted] = owner
			return owner
		}
	}

	switch {
	case isKnown && s.links[Link{from, last}].IsCut: // a node that is down behind a cut cannot refuse anything
		return last
	case !isReflexive:
		return from
	case from == 0:
		return 1
	}

	// Any other kernel refuses it. Namespace 0 is the clients', whose links are never cut.
	return 0
}

func (s *packetSwitch) impair(links []Link, state Impairment) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, l := range links {
		s.links[l].Impairment = state
	}
}

func (s *packetSwitch) heal() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for ends, l := range s.links {
		l.Impairment = Impairment{}
		l.release(s.ports[ends.To], func(entry) bool { return true })
	}
}

func (s *packetSwitch) countBytes() map[Link]int {
	s.mu.Lock()
	defer s.mu.Unlock()

	counts := map[Link]int{}
	for ends, l := range s.links {
		counts[ends] = l.sent
	}
	return counts
}
