package paperraft

import "time"

// send passes a message to the network, which may reorder it.
func (n *node) send(m *Message) {
	s := n.sim
	m.From = n.id
	m.Term = n.term
	m.Made = s.now
	s.Messages = append(s.Messages, m)

	if s.drops(DropBeforeSend, m) {
		m.Fate = Withheld
		return
	}
	n.record(Record{Kind: Sent, Message: m})

	if s.Dialect.RPC && m.Request == nil {
		n.after(s.Dialect.CallTimeout, func() { n.expireCall(m) })
	}

	if s.drops(DropOnWire, m) {
		m.Fate = Lost
		return
	}
	to := s.node(m.To)
	s.after(s.drawDelay(m), func() { to.run(func() { to.receive(m) }) })
}

// drawDelay returns how long a message that is sent now takes.
func (s *simulation) drawDelay(m *Message) time.Duration {
	p := s.phase()
	delay := p.Latency + s.upTo(p.Jitter)

	if s.Dialect.KeepsOrder {
		link := [2]NodeID{m.From, m.To}
		delay = max(delay, s.arrivals[link]-s.now)
		s.arrivals[link] = s.now + delay
	}
	return delay
}

// reply sends the response m to a request.
func (n *node) reply(request, m *Message) {
	m.Type = request.Type + 1
	m.To = request.From
	m.Request = request
	request.Reply = m
	n.send(m)
}

func (n *node) receive(m *Message) {
	if !n.isUp {
		m.Fate = Undeliverable
		return
	}
	n.record(Record{Kind: Received, Message: m})

	// A call has returned, even if the caller then discards its result.
	if m.Request != nil {
		n.endCall(m.Request)
	}

	if n.sim.drops(DropAfterReceive, m) {
		m.Fate = Discarded
		return
	}
	m.Fate = Handled
	n.handle(m)
}

// expireCall gives up a call that has not returned. The timeout is above the round trip, so only a paused node replies later.
func (n *node) expireCall(request *Message) {
	if request.Reply != nil && request.Reply.hasArrived() {
		return
	}

	n.record(Record{Kind: CallTimedOut, Message: request})
	n.endCall(request)
}

func (n *node) endCall(request *Message) {
	if p := n.progress[request.To]; p != nil && p.call == request {
		p.call = nil
	}
}
