package exchange

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An End is how far an exchange gets.
type End struct {
	Request
	Lines [Done][]timeline.Proof // those of each step, in order

	// Open has the steps at which it may stop, in order: the first that no line shows, up to the first that provably is not passed.
	// It is empty if every step is passed.
	Open []Step

	// Absence is about the line of the last open step. It proves nothing for Accepted and Counted, which logged values decide.
	Absence timeline.AbsenceProof

	Emptied []timeline.Proof // receipts of the requests without their entries
	Errors  []timeline.Proof // the failed sends and the errors of Step at the open steps
}

// Step returns the first step that is not shown, or Done.
func (e *End) Step() Step {
	if len(e.Open) == 0 {
		return Done
	}
	return e.Open[0]
}

// Passed returns the last step that has lines, and those. There are none if no request is logged.
func (e *End) Passed() (Step, []timeline.Proof) {
	for step, lines := range slices.Backward(e.Lines[:]) {
		if len(lines) > 0 {
			return Step(step), lines
		}
	}
	return RequestCreated, nil
}

// Follow walks the exchanges of a request.
func Follow(r run.Run, q Request) *End {
	whole := walk(r, q)

	// A link may break after its first exchanges, and the present counts.
	sent := whole.Lines[RequestSent]
	if len(sent) < 2*r.Patience.Rounds {
		return whole
	}

	q.Since = sent[len(sent)/2]
	if recent := walk(r, q); recent.Step() < whole.Step() {
		return recent
	}
	return whole
}

func walk(r run.Run, q Request) *End {
	own := side{q.Since.Lane, q.Since.I, q.Until, q.To}
	peer := findPeerSide(r, q)
	end := &End{Request: q}

	end.followRequests(own, peer)
	end.followReplies(own, peer)
	end.Lines[Accepted] = filter(end.Lines[ReplyReceived], func(e *model.Event) bool { return !e.Reject })
	end.Lines[Counted] = findCounted(own, q, end.Lines[Accepted])

	end.listOpenSteps(r, own, peer)
	end.listErrors(own, peer)
	return end
}

// findPeerSide returns the part of the peer's log between the receipts of the last earlier request and of the first later one.
func findPeerSide(r run.Run, q Request) side {
	peer := side{lane: r.Lane(q.To), peer: q.From()}
	if peer.lane == nil {
		return peer
	}

	peer.from, peer.to = peer.lane.Bounds()
	for c := range q.Since.Lane.MessagesWith(timeline.Out, q.To) {
		pairs := r.Pair(c)
		for k, receipt := range pairs.ReceiveOf {
			switch sent := int(pairs.Sends[k]); {
			case receipt < 0, pairs.Vague(k) && sent >= q.Until:
			case sent < q.Since.I && slices.Contains(q.Types, c.Type):
				peer.from = max(peer.from, int(pairs.Receives[receipt])+1)
			case sent >= q.Until:
				peer.to = min(peer.to, int(pairs.Receives[receipt]))
			}
		}
	}
	peer.to = max(peer.to, peer.from)
	return peer
}

func (e *End) followRequests(own, peer side) {
	e.Lines[RequestCreated] = filter(own.list(model.Created, e.Types), e.selects)
	all := own.list(model.Sent, e.Types)
	e.Lines[RequestSent] = filter(all, e.selects)

	// A heartbeat may have the header of an append, so only a header that was never sent empty shows that entries were dropped.
	wanted, alsoEmpty := map[header]bool{}, map[header]bool{}
	for _, line := range slices.Concat(e.Lines[RequestCreated], all) {
		request := line.Event()
		if e.selects(&request) {
			wanted[headerOf(&request)] = true
		} else {
			alsoEmpty[headerOf(&request)] = true
		}
	}

	isWhole := func(x *model.Event) bool { return wanted[headerOf(x)] && e.selects(x) }
	if e.isOnlyKnownByEntry() {
		isWhole = func(x *model.Event) bool { return x.Has(model.HasIndex) && e.selects(x) }
	}
	isEmptied := func(x *model.Event) bool { return wanted[headerOf(x)] && !alsoEmpty[headerOf(x)] }

	receipts := peer.listArrivals(e.Types)
	e.Lines[RequestReceived] = filter(receipts, isWhole)
	e.Lines[RequestStepped] = filter(peer.list(model.Stepped, e.Types), isWhole)
	if len(e.Lines[RequestReceived]) == 0 {
		e.Emptied = filter(receipts, isEmptied)
	}
}

func (e *End) followReplies(own, peer side) {
	types := e.replyTypes()
	if peer.lane != nil {
		if len(e.Lines[RequestReceived]) == 0 && peer.lane.ShowsIn() {
			return // any reply is to another request
		}

		receipts := peer.listArrivals(e.Types)
		e.Lines[ReplyCreated] = e.selectReplies(receipts, e.Lines[RequestReceived], peer.list(model.Created, types))
		e.Lines[ReplySent] = e.selectReplies(receipts, e.Lines[RequestReceived], peer.list(model.Sent, types))
		if len(e.Lines[ReplySent]) == 0 && len(peer.list(model.Sent, types)) > 0 {
			return // likewise
		}
	}

	if e.isOnlyKnownByEntry() {
		e.Lines[ReplyReceived] = filter(own.list(model.Received, types), func(x *model.Event) bool { return x.Reject || e.isCoveredBy(*x) })
		return
	}

	sent := own.list(model.Sent, e.Types)
	e.Lines[ReplyReceived] = e.selectReplies(sent, e.Lines[RequestSent], own.listArrivals(types))
	e.Lines[ReplyStepped] = e.selectReplies(sent, e.Lines[RequestSent], own.list(model.Stepped, types))
}

// isOnlyKnownByEntry reports whether the sender logs no such request, so that only indexes relate the other lines to it.
func (q Request) isOnlyKnownByEntry() bool {
	l := q.Since.Lane
	return q.Entry > 0 && l.Prints(timeline.Out, q.Types[0])+l.Shows(model.Created) == 0
}

// selectReplies returns the replies in one log that belong to the selected ones of its requests.
//
// An accept that states its index belongs to the entries that it covers. Any other reply belongs to the newest request before it
// that has none yet, so that a request which never gets one does not take those of the heartbeats after it.
func (q Request) selectReplies(requests, selected, replies []timeline.Proof) (own []timeline.Proof) {
	if len(selected) == 0 {
		return nil
	}

	var unanswered []bool // whether each is selected
	for _, reply := range replies {
		for len(requests) > 0 && requests[0].I < reply.I {
			isSelected := len(selected) > 0 && selected[0] == requests[0]
			if isSelected {
				selected = selected[1:]
			}
			unanswered, requests = append(unanswered, isSelected), requests[1:]
		}

		last := len(unanswered) - 1
		if last < 0 {
			continue
		}
		if unanswered[last] || q.isCoveredBy(reply.Event()) {
			own = append(own, reply)
		}
		unanswered = unanswered[:last]
	}
	return own
}

func (q Request) isCoveredBy(reply model.Event) bool {
	return q.Entry > 0 && !reply.Reject && reply.Index >= q.Entry
}

// findCounted returns the lines that show a leader to count an accept. A single vote is counted in no line, and an accept of a
// heartbeat has nothing to count.
func findCounted(own side, q Request, accepts []timeline.Proof) []timeline.Proof {
	if q.Entry == 0 {
		return accepts
	}
	return filter(own.lane.Rows(q.To, own.from, own.to), func(e *model.Event) bool { return e.Match >= q.Entry })
}
