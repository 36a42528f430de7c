package timeline

import (
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// An entry that commits in the end has passed every stage. The break is the first stage that no exchange passed within the
// patience. Each wait is measured on one node's clock.

// weighDelay fills the stages of an entry that committed late.
func (v *linkView) weighDelay() {
	stages := &v.ledger.Stages
	for g := Sent; g <= Matched; g++ {
		stages[g] = passedStage(v.match.By, "passed eventually")
	}

	from, stage := v.findDelay()
	stage.IsLate = stage.IsTrusted
	for g := from; g <= Matched; g++ {
		stages[g] = stage
	}
}

// findDelay returns the stage at which the entry was delayed, or the first at which it may have been. It returns Committed if the
// voter was in time.
func (v *linkView) findDelay() (Gate, ledgerStage) {
	p, s, stages := &v.p, v.s, &v.ledger.Stages
	heard := v.firstAccept(Heard)
	if heard != absent && v.l.Rounds(s.From, int(heard)) < v.pat.Rounds {
		stages[Heard].By = Proof{v.l, int(heard)}
		return v.findUncountedAccept(int(heard))
	}

	end := v.hi
	if heard != absent {
		end = int(heard)
	}
	sends := positionsIn(v.lines[Sent], v.lo, end)

	// A rejection whose hint covers the entry is of an append that was overtaken.
	rejects := slices.DeleteFunc(slices.Clone(p.Rejects), func(q Proof) bool { return v.l.rec(q.I).hintCovers(s.Index) })
	if n := len(rejects); n >= v.pat.Rounds && v.l.Rounds(s.From, rejects[n-1].I) >= v.pat.Rounds {
		return Matched, brokenStage(rejects[0], "its responses were rejections")
	}

	// A voter that keeps rejecting appends is receiving them, so a late send is not the cause.
	if len(sends) > 0 && len(p.Rejects) < v.pat.Rounds && !v.searchesBefore(sends[0]) {
		if stage, isLate := v.findLateSend(sends); isLate {
			return Sent, stage
		}
	}

	failures := p.Failures[sort.Search(len(p.Failures), func(k int) bool { return p.Failures[k].I > s.From }):]
	if k := slices.IndexFunc(failures, func(f Proof) bool { return f.I < end && v.showsLoss(f) }); k >= 0 {
		return Received, brokenStage(failures[k], "the transport reported: %s", failures[k].Event().Text)
	}

	if accept, receipts := v.firstAccept(Answered), v.listCarriers(); len(sends) > 0 && len(receipts) > 0 && accept != absent {
		p.Receipt, p.Reply = Proof{v.f, int(receipts[0])}, Proof{v.f, int(accept)}
		if g, stage := v.findDelayBetweenLogs(sends, heard, end); stage.IsTrusted {
			return g, stage
		}
	}

	stage := v.lacksLog(p.Node)
	if v.f != nil {
		stage.Missing = fmt.Sprintf("node %s's log with the time and index of every append and response", v.NodeName(p.Node))
		stage.Ask = "on {node}, log the time and index of every append and response"
	}
	stage.Note = "the logs do not show where it was delayed"
	return Received, stage
}

// listCarriers returns the sorted receipts of the appends that may carry the entry itself.
func (v *linkView) listCarriers() (receipts []int32) {
	for _, x := range v.counted {
		if x.received != absent && !x.isEmpty() && x.start() < int64(v.s.Index) {
			receipts = append(receipts, x.received)
		}
	}
	slices.Sort(receipts)
	return receipts
}

// searchesBefore reports whether the leader was still moving back through the voter's log, or sending it earlier entries,
// before the send at a position. It cannot send the entry until that ends.
func (v *linkView) searchesBefore(send int32) bool {
	probes := keep(v.all, func(x *exchange) bool { return int(x.sent) >= v.s.From && x.sent <= send && x.start() >= 0 })
	if len(keep(probes, (*exchange).isFull)) > v.pat.Rounds {
		return true
	}

	steps := 0
	for k := 1; k < len(probes); k++ {
		if probes[k].start() < probes[k-1].start() && probes[k-1].start() < int64(v.s.Index) {
			steps++
		}
	}
	return steps >= v.pat.Rounds && probes[len(probes)-1].start() < int64(v.s.Index)-1
}

// firstAccept returns the position of the voter's first accept of the entry at the stage Answered or Heard, or absent.
func (v *linkView) firstAccept(g Gate) int32 {
	for _, i := range v.lines[g] {
		l := v.laneAt(g)
		if r := l.rec(int(i)); !r.isReject() && r.mayRespondTo(v.s.Index) && (g == Heard || l.handOver(int(i), v.pat) != No) {
			return i
		}
	}
	return absent
}

// findUncountedAccept looks for a sign that the leader long ignored the accept at position heard. Incoming messages wait for the
// next iteration of the loop, so that takes several Progress rows.
func (v *linkView) findUncountedAccept(heard int) (Gate, ledgerStage) {
	var below []int32
	for _, i := range positionsIn(v.l.progressRows(v.p.Node), heard, v.hi) {
		if r := v.l.rec(int(i)); r.has(model.HasMatch) && model.Index(r.a) >= v.s.Index {
			break
		} else if r.has(model.HasMatch) {
			below = append(below, i)
		}
	}

	switch n := len(below); {
	case n >= v.pat.Rounds && v.l.Passed(v.pat, 1, heard, int(below[n-1])+1):
		return Matched, brokenStage(Proof{v.l, int(below[n-1])},
			"its acknowledgement arrived, but its match index stayed below entry %d for a long time", v.s.Index)
	case v.match.unchanged.OK():
		stage := brokenStage(v.match.By, "its acknowledgement arrived, but its match index stayed below entry %d for a long time", v.s.Index)
		stage.Absence = v.match.unchanged
		return Matched, stage
	case v.match.Resent.OK():
		return Matched, brokenStage(v.match.Resent,
			"its acknowledgement arrived, but the leader kept resending the accepted entries for a long time")
	}
	return Committed, ledgerStage{}
}

// findLateSend reports whether the first of sends was created late, or was long held back from the transport.
func (v *linkView) findLateSend(sends []int32) (stage ledgerStage, isLate bool) {
	from, first := v.s.From, int(sends[0])
	stage = v.missedStage(awaited{broken: brokenStage(Proof{v.l, first}, "the leader sent it late"),
		Expectation: Expectation{Line: SendLine(model.MsgApp), Count: v.countExpectedAppends(first), Due: Proof{v.l, from},
			Log: v.l, From: from, To: first, IsEarly: v.l.Rounds(from, first) < v.pat.Rounds}})
	if stage.IsBroken() {
		return stage, true
	}

	handed, held := v.findHandedOver(v.l, sends)
	before, over := sends, v.hi
	if handed != absent {
		before, over = positionsIn(sends, v.lo, int(handed)), int(handed)
	}
	if len(held) == 0 || len(held) < len(before) || v.l.Rounds(from, over) < v.pat.Rounds {
		return ledgerStage{}, false
	}
	stage = v.missedHandOver(Proof{v.l, first}, over, len(held), "it was created but not handed to the transport for a long time")
	return stage, stage.IsBroken()
}

// findDelayBetweenLogs locates the delay of an append that was sent in time, given the voter's receipt and accept. heard is where
// the leader receives an accept, or absent, and end where it stops waiting.
func (v *linkView) findDelayBetweenLogs(sends []int32, heard int32, end int) (Gate, ledgerStage) {
	p, n := &v.p, v.p.Node
	head, receipt, accept := Proof{v.l, int(sends[0])}, p.Receipt.I, p.Reply.I

	// A prompt rejection shows that the voter was responsive.
	reply := accept
	if k := slices.IndexFunc(v.lines[Answered], func(i int32) bool { return int(i) > receipt && v.f.rec(int(i)).isReject() }); k >= 0 {
		reply = min(reply, int(v.lines[Answered][k]))
	}

	isPrompt := !v.isOverdue(v.f, receipt, accept)
	lostThere, lostBack := v.countLost(v.leader, n, end), v.countLost(n, v.leader, end)
	isLossless := max(lostThere, lostBack) < v.pat.Rounds
	isRepeated := slices.ContainsFunc(v.listCarriers(), func(i int32) bool { return v.isOverdue(v.f, accept, int(i)) })

	// A response that only waits for a slow leader brings resends too.
	isUnheard := lostBack > 0 || 2*len(v.lines[Heard]) <= len(v.lines[Answered])

	switch short, failure := v.listShort(Answered, accept), v.findSendError(accept); {
	case len(short) >= v.pat.Rounds && !isPrompt:
		if arrived := v.listShort(Heard, end); len(arrived) > 0 {
			v.ledger.Stages[Heard].By = Proof{v.l, int(arrived[0])}
		}
		return Matched, brokenStage(Proof{v.f, int(short[0])}, "%d responses from node %s do not cover it", len(short), v.NodeName(n))

	case failure.OK() && isPrompt:
		return Heard, brokenStage(failure, "the transport reported: %s", failure.Event().Text)

	case v.resumedWithAppend(sends[0], int32(receipt)): // a paused process looks the same as a paused loop that logs its own receipts

	case heard != absent && isLossless && v.isDelayedInTransit(sends[0], int32(receipt), int32(accept), int(heard)):
		p.OnWay = true
		if v.isOvertaken(Channel{n, v.leader, model.MsgHeartbeatResp}, int32(accept), heard) {
			return Heard, brokenStage(p.Reply, "node %s responded immediately, but its later messages arrived before that response", v.NodeName(n))
		}
		return Received, brokenStage(head,
			"by its own clock, node %s responded immediately, and the response arrived: the delay was in transit, in either direction",
			v.NodeName(n))

	case v.isOverdue(v.f, receipt, reply):
		owed := len(positionsIn(v.f.Receives(v.there()), receipt, reply))
		return Answered, v.missedStage(awaited{broken: brokenStage(p.Receipt, "node %s received it but responded late", v.NodeName(n)),
			Expectation: Expectation{Line: SendLine(model.MsgAppResp), Count: owed, Due: p.Receipt, Log: v.f, From: receipt, To: accept,
				IsEarly: !v.respondsLate(receipt, reply)}})

	case isRepeated && isUnheard:
		return Heard, brokenStage(p.Reply, "node %s responded, but the leader kept resending it", v.NodeName(n))
	case v.missesFirst(sends):
		return Received, brokenStage(head, "the first append that carries it did not arrive, but the leader's later messages did")
	case lostThere >= v.pat.Rounds:
		lo, _ := v.t.expectedReceiveRange(v.leader, n, head.I, head.I)
		return Received, v.missedStage(awaited{broken: brokenStage(head, "%d messages to node %s did not arrive", lostThere, v.NodeName(n)),
			Expectation: Expectation{Line: ReceiptLine(model.MsgApp), Count: lostThere, Due: head, Log: v.f, From: lo, To: receipt}})
	case lostBack >= v.pat.Rounds:
		return Heard, v.missedStage(awaited{broken: brokenStage(p.Reply, "%d responses from node %s did not arrive", lostBack, v.NodeName(n)),
			Expectation: Expectation{Line: ReceiptLine(model.MsgAppResp), Count: lostBack, Due: head, Log: v.l, From: head.I, To: end}})
	}
	return Received, ledgerStage{}
}

// listShort returns the accepts at a stage, before position end, whose index is too low for their append.
func (v *linkView) listShort(g Gate, end int) (short []int32) {
	for _, x := range v.all {
		r := x.responseAt(g)
		if r.outcome == fallsShort && int(r.at) < end && int(x.sent) >= v.s.From {
			short = append(short, r.at)
		}
	}
	slices.Sort(short)
	return short
}

// missesFirst reports whether the first appends with the entry were lost while heartbeats arrived, and more of them than log loss
// explains.
func (v *linkView) missesFirst(sends []int32) bool {
	if !v.isOvertaken(Channel{v.leader, v.p.Node, model.MsgHeartbeat}, sends[0], int32(v.p.Receipt.I)) {
		return false
	}
	lost := positionsIn(sends, v.lo, max(int(sends[0])+1, int(v.sendOf(int32(v.p.Receipt.I)))))
	lo, _ := v.t.expectedReceiveRange(v.leader, v.p.Node, int(sends[0]), int(lost[len(lost)-1]))
	return v.isProven(Expectation{Line: ReceiptLine(model.MsgApp), Count: len(lost), Due: Proof{v.l, int(sends[0])},
		Log: v.f, From: lo, To: v.p.Receipt.I})
}

// isOvertaken reports whether at least Patience.Rounds messages of c were sent after position send but received before
// position receipt.
func (v *linkView) isOvertaken(c Channel, send, receipt int32) bool {
	p := v.t.Pair(c)
	last := v.t.certainArrivals(p).last(func(at int) bool { return at < int(receipt) })

	n := 0
	for k := lastIndexBefore(p.Sends, int(send)+1) + 1; k <= last; k++ {
		if p.isDelivered(k) && p.Receives[p.ReceiveOf[k]] < receipt {
			n++
		}
	}
	return n >= v.pat.Rounds
}

// findSendError returns the voter's transport error for the response at position reply, if any.
func (v *linkView) findSendError(reply int) Proof {
	r := v.f.rec(reply)
	for _, fail := range v.f.Failures(v.leader, reply, min(reply+blockRows, v.f.hi)) {
		o := v.f.rec(fail.I)
		if o.has(model.HasType|model.HasIndex) && o.mtype == r.mtype && o.b == r.b {
			return fail
		}
	}
	return Proof{}
}

// resumedWithAppend reports whether the voter's log paused while the append was in flight, and
// shows it as soon as it resumes.
func (v *linkView) resumedWithAppend(send, receipt int32) bool {
	gap, ok := v.t.Pause(v.f, v.pat)
	followsPause := ok && int(receipt) > gap.Last && 4*v.f.elapsed(gap.Last+1, int(receipt)+1) <= gap.Silence
	if !followsPause || !v.isOverdue(v.l, int(send), gap.Witness.I) || gap.Witness.Lane != v.l {
		return false
	}
	v.p.Asleep = Proof{v.f, gap.Last}
	return true
}

// respondsLate reports whether the voter's patience expired between a receipt and its first
// response. Delayed messages arrive in a burst, many rounds' worth before the loop can run. Ruling
// that out takes elapsed time or, without timestamps, many more rounds or a loop iteration without
// a response.
func (v *linkView) respondsLate(receipt, reply int) bool {
	if !v.isOverdue(v.f, receipt, reply) || v.isBacklog(receipt, reply) {
		return false
	}

	turns := 0
	for i := receipt + 1; i < reply; i++ {
		switch r := v.f.rec(i); r.kind {
		case model.State, model.Ready:
			announcesResponse := r.kind == model.Ready && r.has(model.HasPersisted) && uint32(r.a) > 0
			if announcesResponse && !v.f.listsAllMessages(i, reply) {
				return false // a response was created, but its line is missing
			}
			if r.kind == model.Ready || v.f.kinds[model.Ready] == 0 {
				turns++
			}
		}
	}
	return turns > 1 || v.f.StampNear(receipt) != model.NoStamp || v.f.waits(receipt, reply) >= 4*v.pat.Rounds
}

// isBacklog reports whether the rounds between the voter's positions i and j passed far faster than usual, as when messages
// queued in the network or the leader arrive together. The test is relative because clocks may run at any rate.
func (v *linkView) isBacklog(i, j int) bool {
	rounds := v.f.waits(v.f.lo, v.f.hi)
	usual := v.f.elapsed(v.f.lo, v.f.hi) / time.Duration(max(rounds, 1))
	return v.f.elapsed(i, j)*8 < usual*time.Duration(v.pat.Rounds)
}

// countLost counts the messages between the two nodes that were sent while the entry waited and are
// proven lost: the receiver logs their type, and equal headers are counted rather than matched.
func (v *linkView) countLost(from, to model.NodeID, end int) int {
	n, sent := 0, 0
	for _, mt := range []model.MessageType{model.MsgApp, model.MsgAppResp, model.MsgHeartbeat, model.MsgHeartbeatResp} {
		p := v.t.Pair(Channel{from, to, mt})
		if p.From == nil || p.To == nil || p.To.Prints(In, mt) == 0 {
			continue
		}

		if p.From == v.l {
			for k := lastIndexBefore(p.Sends, v.s.From+1) + 1; k < len(p.Sends) && int(p.Sends[k]) < end; k++ {
				sent++
				if p.ReceiveOf[k] < 0 {
					n++
				}
			}
			continue
		}

		// The stall is a range of the leader's lane, so locate the voter's lost sends by the arrivals around them.
		first := v.t.arrivals(p).first(func(at int) bool { return at > v.s.From })
		for first > 0 && p.ReceiveOf[first-1] < 0 {
			first--
		}

		missing, over := 0, false
		for k := first; k < len(p.Sends) && !over; k++ {
			r := p.ReceiveOf[k]
			if r < 0 {
				missing++
				continue
			}
			if at := int(p.Receives[r]); at > v.s.From {
				n, sent = n+missing, sent+missing+1
				over = at >= end
			}
			missing = 0
		}

		if !over {
			n, sent = n+missing, sent+missing
		}
	}

	if l := v.t.Lane(to); l != nil && float64(n) < 2*v.t.missingShare(l)*float64(sent) {
		return 0 // the receiver's log loses lines at a similar rate
	}
	return n
}
