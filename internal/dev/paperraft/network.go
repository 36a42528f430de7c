package paperraft

import "time"

// send passes a message to the network, which may reorder it.
func (n *node) send(m *Message) {
	s := n.sim
	m.From = n.id
	m.Term = n.term
	if n.has(wrongRequestTerm) && m.Type == Append {
		m.Term--
	}
	m.Made = s.now
	s.Messages = append(s.Messages, m)

	if s.drops(DropBeforeSend, m) {
		m.Fate = Withheld
		return
	}

	if failure := n.encode(m); failure != "" {
		m.Fate = Lost
		n.afterUnlocked(0, func() { n.failCall(Record{Kind: SendFailed, Message: m, Error: failure}) })
		return
	}

	if s.Dialect.RPC && m.Request == nil {
		n.afterUnlocked(s.Dialect.CallTimeout, func() { n.expireCall(m) })
	}
	if n.has(waitsWhileLocked) && n.role == Leader && m.Request == nil && !s.node(m.To).isUp {
		n.holdLockDuring(m)
	}

	if s.drops(DropOnWire, m) {
		m.Fate = Lost
		return
	}
	to := s.node(m.To)
	s.after(s.drawDelay(m), func() { to.run(func() { to.receive(m) }) })
}

// encode records a message as sent, and leaves in m what goes on the wire. It returns the encoder's error, or "".
func (n *node) encode(m *Message) (failure string) {
	sent := m
	if n.has(messageChanged) && m.Type == Append {
		whole := *m
		sent, m.LogTerm = &whole, 0
	}
	n.record(Record{Kind: Sent, Message: sent})

	if n.has(unsendable) && len(m.Entries) > 0 {
		return "gob: type not registered for interface: main.Command"
	}
	return ""
}

// drawDelay returns how long a message that is sent now takes.
func (s *simulation) drawDelay(m *Message) time.Duration {
	p := s.phase()
	delay := p.Latency + s.upTo(p.Jitter) + s.delayOf(SlowNetwork, m.From, m.To)/2 + s.drawHold(m)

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
	if m.Request != nil && m.Request.isAbandoned {
		m.Fate = Lost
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
	n.dispatch(m)
}

// expireCall gives up a call that has not returned. The timeout is above the round trip, so only a pause or a partition delays a reply.
func (n *node) expireCall(request *Message) {
	if request.hasFailed || request.Reply != nil && request.Reply.hasArrived() {
		return
	}

	request.isAbandoned = n.sim.Dialect.DropsLateReplies
	n.failCall(Record{Kind: CallTimedOut, Message: request})
}

func (n *node) failCall(failure Record) {
	n.record(failure)
	n.endCall(failure.Message)
}

func (n *node) endCall(request *Message) {
	if p := n.progress[request.To]; p != nil && p.call == request {
		p.call = nil
	}
	n.releaseLockAfter(request)
}
