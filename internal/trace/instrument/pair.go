package instrument

import (
	"errors"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// A content is what both ends of a call see of its request.
type content [probe.HeaderSlots]int64

func contentOf(header []int64) content {
	c := content(header)
	c[probe.HeaderTag] = 0
	c[probe.HeaderVariant] = 0 // only the caller knows the name of the RPC
	return c
}

// A half is one end of an untagged RPC: the call, or a run of a handler.
type half struct {
	begin, end *record // end is nil if it has not returned
	node       int64   // the ID of the node that it ran on
	to         int64   // of a call: the ID of its destination
	partner    *half   // nil until it is paired
}

func (h *half) content() content { return contentOf(h.begin.values) }

// isAnswered reports whether a call has returned a reply.
func (h *half) isAnswered() bool { return h.end != nil && h.end.hasSucceeded() }

// hasEmptyReply reports whether a call has returned a zero value, by which a transport without errors reports a failure.
func (h *half) hasEmptyReply() bool {
	return h.isAnswered() && probe.Response(h.end.values) == probe.Response{}
}

// mayHaveAnswered reports whether the handler h can be the source of the reply to a call during which it began.
func (h *half) mayHaveAnswered() bool { return h.end != nil && !h.end.returnsError() }

// gaveReplyOf reports whether the handler h returned in time, and with the term and the verdict that the call got.
func (h *half) gaveReplyOf(call *half) bool {
	got, gave := call.end.values, h.end.values
	return h.end.position < call.end.position &&
		got[probe.ResponseTerm] == gave[probe.ResponseTerm] && got[probe.ResponseOK] == gave[probe.ResponseOK]
}

// during returns the handlers that began while a call was waiting. They are in the order of their start.
func during(handlers []*half, call *half) []*half {
	search := func(e *record) int {
		i, _ := slices.BinarySearchFunc(handlers, e.position, func(h *half, position int) int { return h.begin.position - position })
		return i
	}
	return handlers[search(call.begin):search(call.end)]
}

// A pairing has the halves of a test run, each in the order of their start.
type pairing struct {
	*run
	nodeIDs         map[int64]bool
	calls, handlers []*half
	byContent       map[content][]*half // the handlers
}

// hasLostTags reports whether requests were tagged and none arrived with its tag, as when a transport converts them to protobuf.
func (r *run) hasLostTags() bool {
	var isSent, isHandled bool
	for _, e := range r.records {
		if e.what == probe.Entered && e.values[probe.HeaderTag] != 0 {
			return false
		}
		isSent = isSent || e.what == probe.Called
		isHandled = isHandled || e.what == probe.Entered
	}
	return isSent && isHandled && !r.program.isCourseLab()
}

// pairByContent gives each call its destination and each handler the tag of a call, as if the request had carried it.
// Equal requests between the same nodes may be swapped, which changes nothing that Raft's rules can see.
func (r *run) pairByContent() error {
	p := r.collectHalves()
	if err := p.findDestinations(); err != nil {
		return err
	}

	p.pairAnswered()
	if err := p.pairRemaining(); err != nil {
		return err
	}

	for _, c := range p.calls {
		c.begin.setDestination(c.to)
		if !c.isAnswered() || c.partner != nil {
			continue
		}

		// No handler has answered it, so it has failed.
		if !c.hasEmptyReply() {
			return errors.New("the RPC at " + r.where(c.begin) + " got a reply that no traced handler gave")
		}
		c.end.setFailed()
	}

	for _, h := range p.handlers {
		h.begin.values[probe.HeaderTag] = h.partner.begin.values[probe.HeaderTag]
	}
	return nil
}

// collectHalves joins the records of each half, and links each call to the latest record that built an equal request.
func (r *run) collectHalves() *pairing {
	p := &pairing{run: r, nodeIDs: map[int64]bool{}, byContent: map[content][]*half{}}
	ids := map[int64]int64{} // by incarnation
	built := map[content]*record{}
	byTag := map[int64]*half{}
	calling := map[goroutineKey]*half{}
	serving := map[goroutineKey]*half{}

	for _, e := range p.records {
		goroutine := e.goroutineKey()
		switch e.what {
		case probe.Booted:
			ids[e.incarnation] = e.bootID()
			p.nodeIDs[e.bootID()] = true

		case probe.Built:
			if len(e.values) > probe.HeaderSlots {
				e.setBuiltTag(int64(e.position + 1))
				built[builtContent(e.values[1:])] = e
			}

		case probe.Called:
			// A send within a send is the same request, nearer to the transport. Type 0 has the outer one ignored.
			if outer := calling[goroutine]; outer != nil && outer.end == nil && e.goroutine != 0 {
				outer.begin.values[probe.HeaderType] = 0
			}
			if b := built[builtContent(e.values)]; b != nil {
				e.setSentBuiltTag(b.builtTag())
			}

			if !r.program.isUntagged { // the probe of a tagged call has only one hint
				e.values = append(slices.Clone(e.values), e.destination())
			}

			c := &half{begin: e, node: ids[e.incarnation]}
			byTag[e.values[probe.HeaderTag]] = c
			calling[goroutine] = c
			p.calls = append(p.calls, c)

		case probe.Returned:
			if c := byTag[e.returnedTag()]; c != nil {
				c.end = e
			}

		case probe.Entered:
			h := &half{begin: e, node: ids[e.incarnation]}
			serving[goroutine] = h
			p.handlers = append(p.handlers, h)
			p.byContent[h.content()] = append(p.byContent[h.content()], h)

		case probe.Answered:
			if h := serving[goroutine]; h != nil {
				h.end = e
			}
		}
	}

	p.calls = slices.DeleteFunc(p.calls, func(c *half) bool { return c.begin.values[probe.HeaderType] == 0 })
	return p
}

// builtContent leaves out what only the name of the RPC may tell.
func builtContent(header []int64) content {
	c := contentOf(header)
	c[probe.HeaderIsPreVote] = 0
	return c
}

// pairAnswered gives each answered call a handler that ran inside it. In the order of their return, each takes the first that
// is free, which leaves the most for the others.
func (p *pairing) pairAnswered() {
	answered := slices.DeleteFunc(slices.Clone(p.calls), func(c *half) bool { return !c.isAnswered() })
	slices.SortFunc(answered, func(a, b *half) int { return a.end.position - b.end.position })

	pass := func(candidates func(c *half) []*half, fits func(c, h *half) bool) {
		for _, c := range answered {
			for _, h := range during(candidates(c), c) {
				if c.partner == nil && h.partner == nil && h.node == c.to && h.mayHaveAnswered() && fits(c, h) {
					c.partner, h.partner = h, c
				}
			}
		}
	}

	equal := func(c *half) []*half { return p.byContent[c.content()] }
	pass(equal, func(c, h *half) bool { return h.gaveReplyOf(c) })

	// A conversion may lose a field of the reply, or of the request. The trace then shows both versions.
	pass(equal, func(c, _ *half) bool { return !c.hasEmptyReply() })

	isSent := map[content]bool{}
	for _, c := range p.calls {
		isSent[c.content()] = true
	}

	changed := slices.DeleteFunc(slices.Clone(p.handlers), func(h *half) bool { return isSent[h.content()] })
	sameRequest := func(c, h *half) bool {
		sent, got := c.content(), h.content()
		return sent[probe.HeaderType] == got[probe.HeaderType] && h.gaveReplyOf(c)
	}
	pass(func(*half) []*half { return changed }, sameRequest)

	// The changed request may equal one that was sent at another time, as when its commit index is lost.
	pass(func(*half) []*half { return p.handlers }, func(c, h *half) bool { return !c.hasEmptyReply() && sameRequest(c, h) })
}

// pairRemaining gives each other handler the latest earlier call that has none, whose reply was then lost. Without such a
// call, the network has duplicated a request.
func (p *pairing) pairRemaining() error {
	type route struct {
		content
		to int64
	}
	free := map[route][]*half{}
	latest := map[route]*half{}

	calls := p.calls
	for _, h := range p.handlers {
		for ; len(calls) > 0 && calls[0].begin.position < h.begin.position; calls = calls[1:] {
			c := calls[0]
			key := route{c.content(), c.to}
			latest[key] = c
			if c.partner == nil && (!c.isAnswered() || c.hasEmptyReply()) {
				free[key] = append(free[key], c)
			}
		}

		key := route{h.content(), h.node}
		switch last := len(free[key]) - 1; {
		case h.partner != nil:
		case last >= 0:
			h.partner = free[key][last]
			free[key] = free[key][:last]
		case latest[key] != nil:
			h.partner = latest[key]
		default:
			return errors.New("the handler at " + p.where(h.begin) + " got a request that no traced call sent")
		}
	}
	return nil
}
