package timeline

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A WriteLink is the way of a write to one follower and back.
//
// It lasts from the first append with the entry to the first acknowledgement, so the time to resend a lost append counts as the network's.
type WriteLink struct {
	Node  model.NodeID
	Lines [NumGates]Proof  // from Sent to Heard; none where no line is known to belong to the write
	Steps []model.StepTime // add up to the round trip; nil if that is unknown, or has a rejection

	left int32 // the position at which the append went to the transport
}

// linkWrites has the messages between a leader and one follower.
type linkWrites struct {
	*tenureWrites
	node             model.NodeID
	leader, follower dialogue
	there, back      *Pairing
	progress         []int32

	// separatesFollower is set if both logs show precisely when their messages leave.
	separatesFollower bool
	coarsest          time.Duration // of their resolutions
}

func (x *tenureWrites) listLinks() []*linkWrites {
	links := []*linkWrites{}
	for _, c := range x.l.sends.channels {
		if c.Type != model.MsgApp || c.From != x.l.Node || c.To == c.From || c.To == 0 {
			continue
		}

		// A follower's coarser clock cannot time its part.
		f := x.t.Lane(c.To)
		coarsest := x.resolution
		if f != nil {
			coarsest = max(coarsest, time.Duration(f.timeResolution()))
		}
		isFine := f != nil && coarsest <= max(x.resolution, time.Millisecond)

		links = append(links, &linkWrites{tenureWrites: x, node: c.To, coarsest: coarsest,
			leader: newDialogue(x.l, c, x.ten.Term), follower: newDialogue(f, c, x.ten.Term),
			there: x.t.Pair(c), back: x.t.Pair(Channel{c.To, c.From, model.MsgAppResp}),
			progress:          positionsIn(x.l.progressRows(c.To), x.ten.Begin, x.ten.End),
			separatesFollower: isFine && f.logsDepartures(model.MsgAppResp) && x.l.logsDepartures(model.MsgApp)})
	}
	return links
}

// follow finds the lines of a write on the link.
func (v *linkWrites) follow(w *Write) WriteLink {
	link := WriteLink{Node: v.node, left: absent}
	sent := v.findCarrier(w)
	if sent == absent {
		link.Lines[Heard] = v.l.proofAt(v.findStatedAccept(&v.leader, int32(w.Start.I), w.Index))
		return link
	}

	link.left = v.l.departure(v.leader.requests[sent])
	link.Lines[Sent] = v.l.proofAt(v.leader.requests[sent])

	answer, receipt := int32(absent), v.findReceipt(sent, w.Index)
	if receipt != absent {
		link.Lines[Received] = v.follower.lane.proofAt(v.follower.requests[receipt])
		answer = v.findAccept(&v.follower, receipt, w.Index)
	}

	heard := v.findAcknowledgement(sent, w.Index)
	if heard == absent && answer != absent {
		heard = v.findArrival(answer, sent, w)
	}
	link.Lines[Answered], link.Lines[Heard] = v.follower.lane.proofAt(answer), v.l.proofAt(heard)

	v.complete(&link)
	return link
}

// proofAt returns the proof of a position, or none for absent. l may then be nil.
func (l *Lane) proofAt(i int32) Proof {
	if i == absent {
		return Proof{}
	}
	return Proof{l, int(i)}
}

// isCarrier reports whether an append of the leader's term is known to contain an entry.
func (v *linkWrites) isCarrier(r *record, index model.Index) bool {
	return r.mayHaveTerm(v.ten.Term) && (&exchange{request: r}).carries(index)
}

// findCarrier returns the number of the first append with the entry that goes to the transport, or absent.
func (v *linkWrites) findCarrier(w *Write) int {
	sends := v.leader.requests
	first, _ := slices.BinarySearch(sends, int32(w.Start.I))
	for k := first; k < min(len(sends), first+longestSearch); k++ {
		r := v.l.rec(int(sends[k]))
		if !r.has(model.HasIndex | model.HasEntries) {
			break
		}
		if v.isCarrier(r, w.Index) && v.l.departure(sends[k]) != absent {
			return k
		}
	}
	return absent
}

// findReceipt returns the number of the follower's receipt of append k, or of the entry's first resend that arrives. It may be absent.
func (v *linkWrites) findReceipt(k int, index model.Index) int {
	if len(v.follower.requests) == 0 {
		return absent
	}

	first, _ := slices.BinarySearch(v.there.Sends, v.leader.requests[k])
	for n := first; n < min(len(v.there.Sends), first+pendingWindow); n++ {
		if j := v.there.ReceiveOf[n]; j >= 0 && v.isCarrier(v.l.rec(int(v.there.Sends[n])), index) {
			if receipt, ok := slices.BinarySearch(v.follower.requests, v.there.Receives[j]); ok {
				return receipt
			}
		}
	}
	return absent
}

// findAccept returns the position of the response that accepts the entry of request k, as far as one log decides that, or absent.
func (v *linkWrites) findAccept(d *dialogue, k int, index model.Index) int32 {
	if d.statesIndexes(d.requests[k]) {
		return v.findStatedAccept(d, d.requests[k], index)
	}
	if at := d.counted(k); at != absent && !d.lane.rec(int(at)).isReject() {
		return at
	}
	return absent
}

// findStatedAccept returns the position of the first response after from whose own index covers the entry, or absent.
func (v *linkWrites) findStatedAccept(d *dialogue, from int32, index model.Index) int32 {
	if !d.statesIndexes(from) {
		return absent
	}

	for _, i := range d.responsesAfter(from) {
		if r := d.lane.rec(int(i)); r.accepts(index) && r.mayHaveTerm(v.ten.Term) {
			return i
		}
	}
	return absent
}

// findAcknowledgement returns the position of the response with which the leader learns that the follower has the entry of append k, as
// far as its own log decides that, or absent.
func (v *linkWrites) findAcknowledgement(k int, index model.Index) int32 {
	sent, accept := v.leader.requests[k], v.findAccept(&v.leader, k, index)
	if v.leader.statesIndexes(sent) {
		return accept
	}

	// The match index rises right after its response, unless the leader has ignored an earlier one.
	n := sort.Search(len(v.progress), func(n int) bool { return model.Index(v.l.rec(int(v.progress[n])).a) >= index })
	if n == len(v.progress) {
		return accept
	}
	last := lastIndexBefore(v.leader.responses, int(v.progress[n]))
	if last < 0 || v.leader.responses[last] < sent {
		return accept
	}

	matched := v.leader.responses[last]
	if accept != absent && v.leader.drained(k) < matched {
		return accept
	}
	return matched
}

// findArrival returns the position at which the leader receives the follower's response to append k, or absent.
//
// Equal responses are paired in order, so each one that is lost makes the later ones seem to arrive late. The counts on the leader have
// to agree then, and the arrival must not be long after the commit.
func (v *linkWrites) findArrival(answer int32, k int, w *Write) int32 {
	n, _ := slices.BinarySearch(v.back.Sends, answer)
	if v.back.ReceiveOf[n] < 0 {
		return absent
	}

	sent, heard, committed := v.leader.requests[k], v.back.Receives[v.back.ReceiveOf[n]], int32(w.Committed.I)
	isInTime := v.l.between(committed, heard) <= v.l.between(sent, committed)/2
	isConfirmed := isInTime && v.leader.isNear(k, heard, v.leader.inOrder(k))
	if heard < sent || v.back.Vague(n) && !isConfirmed {
		return absent
	}
	return heard
}

// findOrigin returns the position at which the follower sent the response that the leader received, or absent. It did so at most longest
// after its receipt of the append. If it sent equal responses at different times within that, its counts have to agree with the pairing.
func (v *linkWrites) findOrigin(received, heard int32, longest time.Duration) int32 {
	f := &v.follower
	k, _ := slices.BinarySearch(f.requests, received)

	later := f.responsesAfter(received)
	inTime := later[:sort.Search(len(later), func(n int) bool { return f.lane.between(received, later[n]) > longest })]
	if len(inTime) > 0 && f.lane.between(inTime[0], inTime[len(inTime)-1]) <= longest/8 && !f.lane.rec(int(inTime[0])).isReject() {
		return inTime[0]
	}

	j, _ := slices.BinarySearch(v.back.Receives, heard)
	n := int(v.back.SendOf[j])
	if n < 0 || v.back.Sends[n] < received {
		return absent
	}

	answer := v.back.Sends[n]
	if v.back.Vague(n) && !f.isNear(k, answer, f.inOrder(k)) && !f.isNear(k, answer, f.drained(k)) {
		return absent
	}
	return answer
}

// complete adds the follower's response if only the leader's line shows which one it is, and splits the round trip.
func (v *linkWrites) complete(link *WriteLink) {
	lines := &link.Lines
	if !lines[Heard].OK() || lines[Heard].I >= v.ten.End {
		lines[Heard] = Proof{}
		return
	}

	roundTrip := v.l.between(link.left, int32(lines[Heard].I))
	if roundTrip < 0 {
		return
	}

	// Each timestamp is cut to the resolution, and two clocks may differ in their rates by a thousandth.
	longest := roundTrip + roundTrip/1000 + v.coarsest
	if lines[Answered].OK() && v.follower.lane.between(int32(lines[Received].I), int32(lines[Answered].I)) > longest {
		lines[Answered] = Proof{} // an earlier request without a response has put the counts off
	}
	if lines[Received].OK() && !lines[Answered].OK() {
		lines[Answered] = v.follower.lane.proofAt(v.findOrigin(int32(lines[Received].I), int32(lines[Heard].I), longest))
	}

	// The time after a rejection includes the leader's wait before it resends.
	if v.leader.hasRejection(link.left, int32(lines[Heard].I)) {
		return
	}

	handling, isKnown := v.measureFollower(lines)
	if !isKnown || handling < 0 || handling > longest {
		link.Steps = []model.StepTime{{Step: model.RoundTripStep, Node: v.node, Took: roundTrip}}
		return
	}

	handling = min(handling, roundTrip)
	link.Steps = []model.StepTime{
		{Step: model.NetworkStep, Node: v.node, Took: roundTrip - handling},
		{Step: model.FollowerStep, Node: v.node, Took: handling},
	}
}

// measureFollower returns the time from the follower's receipt of the entry until its response leaves.
func (v *linkWrites) measureFollower(lines *[NumGates]Proof) (took time.Duration, isKnown bool) {
	if !v.separatesFollower || !lines[Answered].OK() {
		return 0, false
	}

	f, received, answer := v.follower.lane, int32(lines[Received].I), int32(lines[Answered].I)
	left := f.departure(answer)
	if left == absent || f.rec(int(received)).time == 0 || f.rec(int(left)).time == 0 {
		return 0, false
	}
	return f.between(received, left), true
}

// hasRejection reports whether a response between two positions rejects an append.
func (d *dialogue) hasRejection(from, to int32) bool {
	return slices.ContainsFunc(positionsIn(d.responses, int(from), int(to)), func(i int32) bool { return d.lane.rec(int(i)).isReject() })
}
