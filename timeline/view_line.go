package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// FindLine returns the event of a line, or no proof.
func (t *Timeline) FindLine(at model.Position) Proof {
	for _, l := range t.Lanes {
		for i := l.lo; i < l.hi; i++ {
			if int64(l.rec(i).line) == at.Line && l.Position(i) == at {
				return Proof{l, i}
			}
		}
	}
	return Proof{}
}

// Writer returns the node that logged the event at a position, or 0.
func (t *Timeline) Writer(at model.Position) model.NodeID {
	if p := t.FindLine(at); p.OK() {
		return p.Lane.Node
	}
	return 0
}

// ExchangeOf returns the exchange that a line belongs to, or nil if it is about no message. A line of the transport belongs to the
// message before it.
func (t *Timeline) ExchangeOf(line Proof) *model.Exchange {
	own := t.findMessage(line.findMessageLine())
	if own == nil {
		return nil
	}

	request, response, isCertain := own, own, true
	if own.channel.Type.IsResponse() {
		request, isCertain = t.findRequestOf(own)
	} else {
		response, isCertain = t.findResponseTo(own)
	}

	clocks, ticks := t.clocksAndResolutions()
	x := &model.Exchange{IsUncertain: !isCertain}
	if request != nil {
		x.Request = new(request.toPassage(t, clocks, ticks))
	}
	if response != nil {
		x.Response = new(response.toPassage(t, clocks, ticks))
	}
	if request != nil && response != nil && isCertain {
		timeExchange(x, request, response)
	}
	return x
}

// findMessageLine returns the send that a line of the transport is about, or else p itself.
func (p Proof) findMessageLine() Proof {
	r := p.Lane.rec(p.I)
	if r.kind != model.HandedOver && r.kind != model.SendFailed {
		return p
	}

	for _, i := range slices.Backward(p.Lane.positionsOf(model.Sent, p.I-pendingWindow, p.I)) {
		if p.Lane.isAbout(r, p.Lane.rec(int(i))) {
			return Proof{p.Lane, int(i)}
		}
	}
	return p
}

// findMessage returns the message that is sent or received at a line, or nil.
func (t *Timeline) findMessage(p Proof) *tracedMessage {
	found := t.sequenceSelected(func(m tracedMessage) bool {
		return m.sender == p.Lane && int(m.sent) == p.I || m.receiver == p.Lane && int(m.received) == p.I
	})
	if len(found.messages) == 0 {
		return nil
	}
	return &found.messages[0]
}

// findResponseTo returns the response to a request, or nil. The responder's log decides, and without that the requester's.
func (t *Timeline) findResponseTo(m *tracedMessage) (response *tracedMessage, isCertain bool) {
	l, at := m.receiver, m.received
	if at == absent || l.Prints(Out, responseTypeOf[m.channel.Type]) == 0 {
		l, at = m.sender, m.sent
	}

	_, expectsResponse := responseTypeOf[m.channel.Type]
	if !expectsResponse || at == absent || m.verdict.fate == lost || m.verdict.fate == notSent {
		return nil, true
	}

	for _, x := range l.pairDialogue(m.channel, m.rec().term()) {
		if x.request == at {
			return t.findMessage(Proof{l, int(x.response)}), x.isCertain
		}
	}
	return nil, true
}

// findRequestOf is the reverse of findResponseTo.
func (t *Timeline) findRequestOf(m *tracedMessage) (request *tracedMessage, isCertain bool) {
	l, at, d := m.sender, m.sent, In
	if at == absent {
		l, at, d = m.receiver, m.received, Out
	}

	for _, c := range l.Channels(d) {
		isBack := c.From == m.channel.To && c.To == m.channel.From
		if !isBack || responseTypeOf[c.Type] != m.channel.Type {
			continue
		}

		// A rejection has the responder's own term, which may not be that of its request.
		requests := l.messagesOf(d, c)
		k := lastIndexBefore(requests, int(at))
		if k < 0 {
			continue
		}
		for _, x := range l.pairDialogue(c, l.rec(int(requests[k])).term()) {
			if x.response == at {
				return t.findMessage(Proof{l, int(x.request)}), x.isCertain
			}
		}
	}
	return nil, true
}

// A dialoguePair is the positions of a request and of its response in one lane.
type dialoguePair struct {
	request, response int32
	isCertain         bool
}

// pairDialogue returns the requests of a channel and a term that have a response in the lane. Indexes decide, and then counts. If neither
// does, the response is the one that the ledger would take.
func (l *Lane) pairDialogue(c Channel, term model.Term) (pairs []dialoguePair) {
	d, back := newDialogue(l, c, term), Out
	if l.Node == c.From {
		back = In
	}

	byIndex := d.pairByIndex()
	isTaken := map[int32]bool{}
	for _, response := range byIndex {
		isTaken[response] = true
	}

	guessed, _ := l.pairResponses(back, d.requests, d.responses, linkFacts{})
	for k, at := range d.requests {
		var x dialoguePair
		switch response, isStated := byIndex[at]; {
		case isStated:
			pairs = append(pairs, dialoguePair{at, response, true})
			continue
		case d.counted(k) != absent:
			x = dialoguePair{at, d.counted(k), true}
		case d.drained(k) != absent: // each request has a response, so their order is the likeliest
			x = dialoguePair{at, d.inOrder(k), false}
		case guessed[k].outcome != noResponse:
			x = dialoguePair{at, guessed[k].at, false}
		default:
			continue
		}

		if !isTaken[x.response] {
			pairs = append(pairs, x)
		}
	}
	return pairs
}

// pairByIndex returns the responses to the appends with entries, by the positions of those, where a response states the index at which its
// append ends, or a rejection that at which it starts. Of equal appends, the first gets the first response.
func (d *dialogue) pairByIndex() map[int32]int32 {
	responseTo, isTaken := map[int32]int32{}, map[int32]bool{}
	for _, at := range d.requests {
		request := d.lane.rec(int(at))
		if !request.carriesEntries() || !request.has(model.HasIndex) {
			continue
		}

		fits := func(i int32) bool {
			r, index := d.lane.rec(int(i)), lastIndexCarried(request)
			if r.isReject() {
				index = request.index()
			}
			return r.statesIndex() && r.index() == index && !isTaken[i]
		}

		later := d.responsesAfter(at)
		if k := slices.IndexFunc(later[:min(len(later), pendingWindow)], fits); k >= 0 {
			responseTo[at], isTaken[later[k]] = later[k], true
		}
	}
	return responseTo
}

// timeExchange sets the times that the lines of an exchange prove.
func timeExchange(x *model.Exchange, request, response *tracedMessage) {
	if f := response.sender; request.received != absent && response.sent != absent && f.logsDepartures(response.channel.Type) {
		x.Handling = f.measureRows(request.received, f.departure(response.sent))
	}
	if request.sent == absent || response.received == absent {
		return
	}

	// Equal messages cannot be told apart across two logs, but the requester's own log may tie these two together.
	l := request.sender
	isAmbiguous := x.Request.Ambiguous || x.Response.Ambiguous
	own := dialoguePair{request.sent, response.received, true}
	if !isAmbiguous || slices.Contains(l.pairDialogue(request.channel, request.rec().term()), own) {
		x.RoundTrip = l.measureRows(l.departure(request.sent), response.received)
	}
}
