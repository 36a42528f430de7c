package timeline

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A line at a stage proves passage, whether or not the stage is trusted. The exceptions are lines that are written before their
// message has left, and messages that come too late to be of use.

// weighPassage returns a stage at which some counted exchanges have a line.
func (v *linkView) weighPassage(g Gate) ledgerStage {
	switch g {
	case Sent:
		return v.weighSends()
	case Received:
		if v.isDeliveredTooLate() {
			return brokenStage(v.p.Head,
				"the leader's messages did not arrive for long enough to count as a stall; when delivery resumes, node %s is in a later term",
				v.NodeName(v.p.Node))
		}
		return passedStage(v.p.Receipt, "node %s received it", v.NodeName(v.p.Node))
	case Answered:
		return v.weighResponses()
	}
	return v.describeHeard()
}

// describeHeard returns the stage Heard by its best line: the newest accept, or else the newest response.
func (v *linkView) describeHeard() ledgerStage {
	heard := v.lines[Heard]
	for _, i := range slices.Backward(heard) {
		if r := v.l.rec(int(i)); r.accepts(v.p.HeadLast) && r.mayHaveTerm(v.term) {
			return passedStage(Proof{v.l, int(i)}, "its acknowledgement of index %d arrived", r.index())
		}
	}

	last := Proof{v.l, int(heard[len(heard)-1])}
	switch r := v.l.rec(last.I); {
	case r.isReject():
		return passedStage(last, "its rejection arrived")
	case r.has(model.HasIndex):
		return passedStage(last, "%d responses arrived, none of which covers it", len(heard))
	}
	return passedStage(last, "its response arrived")
}

// findHandedOver returns the first of some created messages that was handed to the transport, or absent. held are those before
// it that are known not to be.
func (v *linkView) findHandedOver(l *Lane, created []int32) (first int32, held []int32) {
	for _, i := range created {
		switch v.t.handOver(l, int(i), v.pat) {
		case Yes:
			return i, held
		case No:
			held = append(held, i)
		}
	}
	return absent, held
}

// weighHeld returns the stage Sent or Answered if none of its messages is seen to be handed to the transport.
func (v *linkView) weighHeld(g Gate, held []int32, subject string) ledgerStage {
	l, created := v.laneAt(g), v.lines[g]
	missing := fmt.Sprintf("lines of node %s that show %s being handed to the transport", v.NodeName(l.Node), v.nameAt(g))
	const ask = "log each send to the transport on {node}"

	lo, hi := int(created[0]), l.hi
	if g == Sent {
		hi = v.hi
	}

	switch failures := v.p.Failures; {
	case len(held) == 0:
		return untrustedStage(missing, "node %s created %s, but its log does not show whether that was handed to the transport",
			v.NodeName(l.Node), subject).
			asking(l.Node, ask)
	case g == Sent && len(failures) > 0 && failures[len(failures)-1].I > lo:
		return untrustedStage(missing, "no line shows it being handed to the transport, which reports errors for node %s", v.NodeName(v.p.Node)).
			asking(l.Node, ask)
	}
	return v.missedHandOver(Proof{l, int(held[0])}, hi, len(held), "%s was created but never handed to the transport", subject)
}

// missedHandOver returns the stage of count messages that are created from a line on, and not handed to the transport before position end.
func (v *linkView) missedHandOver(first Proof, end, count int, note string, args ...any) ledgerStage {
	return v.missedStage(awaited{what: "its send", broken: brokenStage(first, note, args...),
		Expectation: ExpectHandOver(first, end, count)})
}

func (v *linkView) weighSends() ledgerStage {
	first, held := v.findHandedOver(v.l, v.lines[Sent])
	if first == absent {
		return v.weighHeld(Sent, held, "it")
	}
	return passedStage(v.p.Head, "the leader sent it")
}

func (v *linkView) weighResponses() ledgerStage {
	n, responses := v.p.Node, v.lines[Answered]

	// An accept says more than the rejections before it.
	if k := slices.IndexFunc(responses, func(i int32) bool { return !v.f.rec(int(i)).isReject() }); k > 0 {
		responses = responses[k:]
	}
	first, held := v.findHandedOver(v.f, responses)
	if first == absent {
		if len(held) == 0 {
			v.p.Reply = Proof{v.f, int(responses[0])}
		}
		return v.weighHeld(Answered, held, "its response")
	}

	reply := Proof{v.f, int(first)}
	if stage, isBlocked := v.weighBlockedResponse(reply); isBlocked && len(v.lines[Heard]) == 0 {
		return stage
	}

	v.p.Reply = reply
	switch r := v.f.rec(reply.I); {
	case r.isReject():
		return passedStage(reply, "node %s rejects it", v.NodeName(n))
	case r.acceptsBelow(v.p.HeadLast):
		return passedStage(reply, "node %s responds %d times with an index that does not cover it", v.NodeName(n), len(responses))
	}
	return passedStage(reply, "node %s accepts it", v.NodeName(n))
}

// weighBlockedResponse reports whether the voter's response comes too late, or cannot have left. A Ready loop logs a response when
// it is created, so without hand-over lines only later activity shows whether it was sent.
func (v *linkView) weighBlockedResponse(reply Proof) (stage ledgerStage, isBlocked bool) {
	if !v.p.Receipt.OK() {
		return stage, false
	}
	n, receipt, first := v.p.Node, v.p.Receipt.I, int(v.lines[Answered][0])

	if v.l != nil && v.isHeadOverdue() && v.isOverdue(v.f, receipt, first) {
		if !v.respondsLate(receipt, first) {
			return untrustedStage("", "node %s responded late; the logs do not show whether the append or its Raft loop was delayed",
				v.NodeName(n)), true
		}
		v.p.Reply = reply
		return brokenStage(v.p.Receipt, "node %s received it, but responded only after the leader had lost leadership", v.NodeName(n)), true
	}
	if v.f.handed.has(model.MsgAppResp) {
		return stage, false
	}

	if row, stays := v.findUnstoredRow(receipt); row.OK() && !v.f.rec(reply.I).isReject() {
		if stays {
			return brokenStage(row, "node %s's storage does not persist the entry, which blocks its response", v.NodeName(n)), true
		}
		return v.endsTooSoon(n, "node %s creates its response, but its log ends before the entry is persisted", v.NodeName(n)), true
	}

	unprocessed := v.countUnprocessed(first)
	if unprocessed == 0 {
		return stage, false
	}
	return v.missedStage(awaited{what: "its Raft loop's later activity",
		broken: brokenStage(reply, "its Raft loop logs nothing after creating the response, while %d more messages from the leader arrive",
			unprocessed),
		Expectation: Expectation{Line: SendLine(model.MsgAppResp), Count: unprocessed, Due: v.p.Receipt,
			Log: v.f, From: receipt, To: v.f.hi}}), true
}

// findUnstoredRow returns the voter's newest row if it shows unpersisted entries: since the receipt, the stored log ends below
// the entry and does not grow. stays reports whether that lasts for the voter's patience, with as many rows as it has rounds.
func (v *linkView) findUnstoredRow(receipt int) (row Proof, stays bool) {
	var stored model.Index
	var rows []int
	for _, q := range v.f.All(model.LogRow, receipt, v.f.hi) {
		e := q.Event()
		predatesAppend := e.Unstable == 0 && len(rows) == 0
		if !e.Has(model.HasLast|model.HasUnstable) || predatesAppend {
			continue
		}

		now := e.Last - model.Index(e.Unstable)
		if e.Unstable == 0 || now >= v.s.Index || len(rows) > 0 && now != stored {
			return Proof{}, false
		}
		stored, rows = now, append(rows, q.I)
	}

	if len(rows) == 0 {
		return Proof{}, false
	}
	last := rows[len(rows)-1]
	return Proof{v.f, last}, len(rows) >= v.pat.Rounds && v.isOverdue(v.f, rows[0], last)
}

// countUnprocessed counts the leader's messages that arrive after the voter's response at position reply. It returns 0 if there
// are fewer than Patience.Rounds, or if the Raft loop logs anything after the first of them.
func (v *linkView) countUnprocessed(reply int) int {
	var arrived []int32
	for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat} {
		if v.f.Prints(Out, responseTo[mt]) > 0 {
			receipts := v.f.MessagesAround(In, Channel{v.leader, v.p.Node, mt}, v.term)
			arrived = append(arrived, v.ofTerm(v.f, positionsIn(receipts, reply, v.f.hi))...)
		}
	}
	if len(arrived) < v.pat.Rounds || v.f.elapsed(reply, v.f.hi) < v.f.HeartbeatInterval() { // a burst waits for the next iteration
		return 0
	}

	// Without a Ready loop, a response is logged as it leaves.
	if _, turns := v.f.LoopRow(int(slices.Min(arrived)), v.f.hi); turns {
		return 0
	}
	return len(arrived)
}

// isDeliveredTooLate reports whether the first append to arrive was sent after the patience expired, and reached a voter in a later
// term. The cause is then the lost messages, and the voter's silence is only a consequence.
func (v *linkView) isDeliveredTooLate() bool {
	if !v.p.Head.OK() || !v.isStaleAppend(v.p.Receipt.I) {
		return false
	}
	sent := int(v.sendOf(int32(v.p.Receipt.I)))
	return v.isOverdue(v.l, v.p.Head.I, sent) && v.countLost(v.leader, v.p.Node, sent) >= v.pat.Rounds
}

// isStaleAppend reports whether the voter was in a later term when it received the append at position i.
func (v *linkView) isStaleAppend(i int) bool {
	if v.f.kinds[model.Ready] > 0 || len(v.f.samples) > 0 { // the state after the receipt shows it
		i += blockRows
	}
	role, ok := v.f.RoleAt(i)
	return ok && role.Term > v.term
}

// followPausedProbe follows the heartbeats of a voter whose probe is paused. Raft repeats a probe only when a heartbeat response
// arrives. If none does, that explains the missing appends regardless of the fate of the first.
func (v *linkView) followPausedProbe() {
	stages, n := &v.ledger.Stages, v.p.Node
	isPaused := v.p.Row.OK() && v.p.Row.Event().Paused
	if !isPaused || v.f == nil || len(v.lines[Sent]) != 1 || !stages[Sent].IsPassed || stages[Received].IsPassed {
		return
	}

	back := Channel{n, v.leader, model.MsgHeartbeatResp}
	responses := v.messagesOfTerm(v.f, Out, back)
	if len(positionsIn(v.l.Receives(back), v.lo, v.hi)) > 0 || len(responses) < healedFactor*v.pat.Rounds {
		return
	}

	first := Proof{v.f, int(responses[0])}
	unheard := v.missedStage(awaited{what: "their arrival",
		broken: brokenStage(Proof{}, "none of its %d heartbeat responses arrived, so the leader does not repeat its probe",
			len(responses)),
		Expectation: Expectation{Line: ReceiptLine(back.Type), Count: len(responses), Due: first, Log: v.l, From: v.lo, To: v.hi}})
	if !unheard.IsBroken() {
		return
	}

	held := v.f.HeldBack(back, int(responses[0]), v.f.hi, v.pat)
	if len(held) > 0 && v.f.Tracer() == "calltrace" {
		return // H2 says that the append arrived, and a trace of calls proves that it did not
	}

	stages[Received] = passedStage(Proof{}, "node %s receives the leader's heartbeats", v.NodeName(n))
	if len(held) > 0 {
		stages[Answered] = v.missedHandOver(held[0], v.f.hi, len(held),
			"its heartbeat responses are created but never handed to the transport")
		return
	}

	v.p.Reply = first
	stages[Answered], stages[Heard] = passedStage(first, "node %s responds to them", v.NodeName(n)), unheard
}

// findStrippedEntries breaks the stage Received if appends arrive without their entries, as with a transport that does not encode
// that field: more empty appends arrive at the head's index than were sent.
func (v *linkView) findStrippedEntries() {
	if v.f == nil || !v.p.Head.OK() || !v.ledger.Stages[Sent].IsPassed || !v.l.BeginsWithBoot() {
		return
	}

	start := v.l.rec(v.p.Head.I).index()
	isEmptyAtStart := func(l *Lane, positions []int32) []int32 {
		return slices.DeleteFunc(slices.Clone(positions), func(i int32) bool {
			r := l.rec(int(i))
			return !r.isEmptyAppend() || !r.has(model.HasIndex) || r.index() != start
		})
	}

	receipts := v.messagesOfTerm(v.f, In, v.there())
	if slices.ContainsFunc(receipts, func(i int32) bool { return !v.f.rec(int(i)).isEmptyAppend() }) {
		return
	}
	arrived, sent := isEmptyAtStart(v.f, receipts), isEmptyAtStart(v.l, v.messagesOfTerm(v.l, Out, v.there()))
	if len(arrived)-len(sent) < v.pat.Rounds {
		return
	}

	v.p.Emptied = Proof{v.f, int(arrived[len(arrived)-1])}
	for g := Received; g <= Matched; g++ {
		v.ledger.Stages[g] = brokenStage(v.p.Emptied, "the appends arrive without their entries")
	}
}
