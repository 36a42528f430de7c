package timeline

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A messageFate is the outcome of one message and the reason for it. It is kept small because every message has one.
type messageFate struct {
	fate      fateCode
	reason    fateReason
	ambiguous bool
	by        int32 // position of a transport error, or index of a lane
}

type fateCode uint8

const (
	delivered fateCode = iota
	lost
	duplicated
	reordered
	inFlight
	superseded
	notSent
	unseenSend
	undetermined
)

var fateNames = [...]model.Fate{model.Delivered, model.LostOnWay, model.Duplicated, model.Reordered, model.InFlight,
	model.Superseded, model.NotSent, model.Unsent, model.CannotTell}

func (f fateCode) String() string { return string(fateNames[f]) }

type fateReason uint8

const (
	noReason fateReason = iota
	byTransport
	byStray
	strayed
	heldBackHere
	coveredLater
	noReceiver
	noReceiverLog
	receiverPrintsNone
	fewerArrived
	ambiguousHeader
	mayBeginLater
	laterOnesShow
	laterOthersShow
	senderEnds
	logsEnd
	receiverContinues
	receiverEnds
	neverReceived
	cameBefore
	cameLate
	noSender
	noSenderLog
	senderPrintsNone
	moreArrived
	sendNotShown
	othersArrived
	othersWereSent
	handOverNotShown
	receiptNotShown
	receiverLacksLines
	receiverInterrupted
)

// explain describes the reason for the fate of a message on channel c. l is the sender's lane.
func (v messageFate) explain(t *Timeline, c Channel, l *Lane) string {
	a, b := "node "+t.NodeName(c.From), "node "+t.NodeName(c.To)
	switch v.reason {
	case byTransport:
		if text := l.Event(int(v.by)).Text; text != "" {
			return "the transport reported: " + text
		}
		return "the transport could not send it"
	case byStray:
		return "node " + t.NodeName(t.Lanes[v.by].Node) + " received it"
	case strayed:
		return "it is addressed to " + b + " and arrived at node " + t.NodeName(t.Lanes[v.by].Node)
	case heldBackHere:
		return "it was created but never handed to the transport"
	case coveredLater:
		return "a later response that covers it arrived"
	case noReceiver:
		return "the line does not name the recipient"
	case noReceiverLog:
		return b + "'s log was not provided"
	case receiverPrintsNone:
		return b + "'s log shows no received message of this type"
	case fewerArrived:
		return "fewer messages with this header arrived than were sent"
	case ambiguousHeader:
		return "several messages have this header, and the logs do not show which of them arrived"
	case mayBeginLater:
		return b + "'s log may begin after it"
	case laterOnesShow:
		return b + "'s log shows later messages but not this one"
	case laterOthersShow:
		return b + "'s log shows later messages from " + a + " but not this one"
	case senderEnds:
		return a + "'s log ends soon after it"
	case logsEnd:
		return "the logs end before it could have arrived"
	case receiverContinues:
		return b + "'s log continues without showing it"
	case receiverEnds:
		return b + "'s log ends too soon"
	case neverReceived:
		return b + " never received it"
	case cameBefore:
		return "it was received before"
	case cameLate:
		return "a message that was sent later arrived first"
	case noSender:
		return "the line does not name the sender"
	case noSenderLog:
		return a + "'s log was not provided"
	case senderPrintsNone:
		return a + "'s log shows no sent message of this type"
	case moreArrived:
		return "it was received more often than " + a + "'s log shows it sent"
	case sendNotShown:
		return a + "'s log does not show that it was sent"
	case othersArrived:
		return "messages with other fields arrived instead; it may have changed in transit"
	case othersWereSent:
		return "messages with other fields were sent instead; it may have changed in transit"
	case handOverNotShown:
		return "no line shows it being handed to the transport"
	case receiptNotShown:
		return "no line shows that " + b + " received it"
	case receiverLacksLines:
		return "no line shows that " + b + " received it, but its log lacks lines there"
	case receiverInterrupted:
		return "no line shows that " + b + " received it before it exited or restarted"
	}
	return ""
}

// A directedLink holds all messages from one node to another.
type directedLink struct {
	t         *Timeline
	from, to  *Lane // nil if that log is missing
	a, b      model.NodeID
	pairings  []*Pairing // by message type
	first     int32      // position in from of the first delivered send, or -1
	newest    [3]int32   // positions of the last three delivered sends, newest first, or -1
	memory    [8]*Pairing
	heard     int  // position in from of the first paired message from b, or -1
	lastHeard int  // position in to of its last message from a, or of its first line
	continues bool // to continues for the patience after its last message from a

	tracesReceipts bool // to has every message that b received while it was traced
}

// pairLink pairs all messages from a to b.
func (t *Timeline) pairLink(a, b model.NodeID) *directedLink {
	r := &directedLink{t: t, from: t.Lane(a), to: t.Lane(b), a: a, b: b, first: -1, newest: [3]int32{-1, -1, -1}, heard: -1}
	var types [256]bool
	several := 0
	note := func(mt model.MessageType) {
		if !types[mt] {
			types[mt] = true
			several++
		}
	}

	if r.from != nil {
		for c := range r.from.MessagesWith(Out, b) {
			if c.From == a && isNetworkMessage(c.Type) {
				note(c.Type)
			}
		}
	}

	if r.to != nil {
		for c := range r.to.MessagesWith(In, a) {
			if c.To == b && isNetworkMessage(c.Type) {
				note(c.Type)
			}
		}
	}

	lastHeard := -1
	r.pairings = r.memory[:0]
	for mt := 0; len(r.pairings) < several; mt++ {
		if !types[mt] {
			continue
		}
		p := t.Pair(Channel{a, b, model.MessageType(mt)})
		r.pairings = append(r.pairings, p)
		r.noteArrivals(p)
		if n := len(p.Receives); n > 0 {
			lastHeard = max(lastHeard, int(p.Receives[n-1]))
		}
	}

	if r.from == nil || r.to == nil {
		return r
	}

	r.tracesReceipts = r.to.traces("messages")
	for c := range r.from.MessagesWith(In, b) {
		if c.To != a {
			continue
		}
		p := t.Pair(c)
		for j, k := range p.SendOf {
			if k >= 0 && !p.Vague(int(k)) {
				if r.heard < 0 || int(p.Receives[j]) < r.heard {
					r.heard = int(p.Receives[j])
				}
				break
			}
		}
	}

	if lastHeard < 0 {
		lastHeard = r.to.lo
	}

	r.lastHeard = lastHeard
	r.continues = r.to.Rounds(lastHeard, r.to.hi) >= DefaultPatience.Rounds
	return r
}

// noteArrivals records the first and the newest sends of a channel that certainly arrived.
func (r *directedLink) noteArrivals(p *Pairing) {
	for k, j := range p.ReceiveOf {
		if j >= 0 && !p.Vague(k) {
			if r.first < 0 || p.Sends[k] < r.first {
				r.first = p.Sends[k]
			}
			break
		}
	}

	found := 0
	for k := len(p.ReceiveOf) - 1; k >= 0 && found < len(r.newest); k-- {
		if p.ReceiveOf[k] < 0 || p.Vague(k) {
			continue
		}
		found++
		at := p.Sends[k]
		for n := range r.newest {
			if at > r.newest[n] {
				at, r.newest[n] = r.newest[n], at
			}
		}
	}
}

// receiverLogHadStarted reports whether the receiver's log had started by the time of the send at position s: an earlier
// message was delivered in either direction, or the log starts in a lower term, which this message would have ended.
func (r *directedLink) receiverLogHadStarted(s int, rec *record) bool {
	hadDelivered, hadHeard := r.first >= 0 && int(r.first) < s, r.heard >= 0 && r.heard < s
	if hadDelivered || hadHeard || r.tracesReceiverAt(rec.time) {
		return true
	}
	term := rec.term()
	if !rec.has(model.HasTerm) || !rec.mtype.IsNetwork() || isPreVote(rec.mtype) {
		return false
	}
	return len(r.to.roles) > 0 && r.to.roles[0].Term > 0 && r.to.roles[0].Term < term
}

// isComplete reports whether all sends and receives of the channel are paired, in order.
func (p *Pairing) isComplete() bool {
	n := len(p.Sends)
	if n != len(p.Receives) || p.Blurred {
		return false
	}
	endsAlign := n == 0 || p.ReceiveOf[0] == 0 && p.ReceiveOf[n-1] == int32(n-1)
	return endsAlign && !slices.Contains(p.ReceiveOf, -1) && !slices.Contains(p.Overtaken, true)
}

// decideFates returns the outcome of every send and receive of one channel.
func (r *directedLink) decideFates(p *Pairing) (sends, receives []messageFate) {
	both := make([]messageFate, len(p.Sends)+len(p.Receives))
	sends, receives = both[:len(p.Sends)], both[len(p.Sends):]
	for j, k := range p.SendOf {
		switch {
		case k < 0:
			receives[j] = r.explainMissingSend(p, j)
		case p.Twice[j]:
			receives[j] = messageFate{fate: duplicated, reason: cameBefore}
		case p.Overtaken[j]:
			receives[j] = messageFate{fate: reordered, reason: cameLate}
		default:
			receives[j] = messageFate{fate: delivered, ambiguous: p.Vague(int(k))}
		}
	}

	open := false
	for k, j := range p.ReceiveOf {
		if j >= 0 {
			sends[k] = receives[j]
		} else {
			open = true
		}
	}

	if open {
		r.decideUnpairedFates(p, sends)
		doubtReplaced(p, sends, receives)
		r.proveFates(p, sends)
	}
	return sends, receives
}

// decideUnpairedFates sets the fates of the sends that have no receive. Those that rest on a missing line still need their proof.
func (r *directedLink) decideUnpairedFates(p *Pairing, sends []messageFate) {
	mt := p.Channel.Type
	strays := r.findMisdelivered(p)

	// Track the first and last sends that were certainly delivered, and the highest accept delivered later in the same term.
	firstSure, lastSure := len(p.Sends), -1
	for k, j := range p.ReceiveOf {
		if j >= 0 && !p.Vague(k) {
			firstSure, lastSure = min(firstSure, k), k
		}
	}

	var later struct {
		term  model.Term
		index model.Index
		ok    bool
	}

	handed := r.from.handed.has(mt)
	overdueBefore := r.overdueBefore()
	for k := len(p.Sends) - 1; k >= 0; k-- {
		s := int(p.Sends[k])
		rec := r.from.rec(s)
		accept := mt == model.MsgAppResp && !rec.isReject() && rec.has(model.HasIndex|model.HasTerm)
		term, index := rec.term(), rec.index()
		if p.ReceiveOf[k] >= 0 {
			if accept {
				if later.ok && later.term == term {
					index = max(index, later.index)
				}
				later.term, later.index, later.ok = term, index, true
			}
			continue
		}

		v := &sends[k]
		if at := r.findTransportError(p, k); at >= 0 {
			*v = messageFate{fate: lost, reason: byTransport, by: at}
			continue
		}
		if other, ok := strays[k]; ok {
			*v = messageFate{fate: lost, reason: byStray, by: other}
			continue
		}

		isCoveredLater := later.ok && later.term == term && later.index >= index
		isOverdue := rec.time != 0 && rec.time < overdueBefore && r.tracesReceiverAt(rec.time)
		switch {
		case handed && r.from.handOver(s, DefaultPatience) == No:
			*v = messageFate{fate: notSent, reason: heldBackHere}
		case r.b == 0:
			*v = messageFate{fate: undetermined, reason: noReceiver}
		case r.to == nil:
			*v = messageFate{fate: undetermined, reason: noReceiverLog}
		case accept && isCoveredLater:
			*v = messageFate{fate: superseded, reason: coveredLater}
		case r.to.Prints(In, mt) == 0 && !r.tracesReceipts:
			*v = messageFate{fate: undetermined, reason: receiverPrintsNone}
		case p.Vague(k) && (isOverdue || r.isBetweenArrivals(p, k, firstSure, lastSure)):
			*v = messageFate{fate: lost, reason: fewerArrived, ambiguous: true}
		case p.Vague(k):
			*v = messageFate{fate: undetermined, reason: ambiguousHeader, ambiguous: true}
		case !r.receiverLogHadStarted(s, rec):
			*v = messageFate{fate: undetermined, reason: mayBeginLater}
		case k < lastSure:
			*v = messageFate{fate: lost, reason: laterOnesShow}
		case int(r.newest[2]) > s:
			*v = messageFate{fate: lost, reason: laterOthersShow}
		case isOverdue:
			*v = messageFate{fate: lost, reason: neverReceived}
		case r.from.Rounds(s, r.from.hi) < DefaultPatience.Rounds && r.continues && !r.from.sharesClock(r.to):
			*v = messageFate{fate: undetermined, reason: senderEnds}
		case r.from.Rounds(s, r.from.hi) < DefaultPatience.Rounds:
			*v = messageFate{fate: inFlight, reason: logsEnd}
		case r.continues:
			*v = messageFate{fate: lost, reason: receiverContinues}
		default:
			*v = messageFate{fate: undetermined, reason: receiverEnds}
		}
	}
}

// isBetweenArrivals reports whether all sends with k's header lie between two that certainly
// arrived, so that the missing receives cannot be before the start or after the end of the
// receiver's log.
func (r *directedLink) isBetweenArrivals(p *Pairing, k, first, last int) bool {
	return p.vagueFrom[k] > int32(first) && p.vagueTo[k] < int32(last)
}

// explainMissingSend explains why receive j has no send.
func (r *directedLink) explainMissingSend(p *Pairing, j int) messageFate {
	v := messageFate{fate: unseenSend}
	switch {
	case r.a == 0:
		v.reason = noSender
	case r.from == nil:
		v.reason = noSenderLog
	case r.from.Prints(Out, p.Channel.Type) == 0:
		v.reason = senderPrintsNone
	case p.Blurred && p.vagueR[j]:
		v.reason, v.ambiguous = moreArrived, true
	default:
		v.reason = sendNotShown
	}
	return v
}

// failureReach is the maximum number of rows between a send and its transport error.
const failureReach = 256

// findTransportError returns the position of the transport error for send k, or -1.
func (r *directedLink) findTransportError(p *Pairing, k int) int32 {
	fails := r.from.failures[r.b]
	if len(fails) == 0 {
		return -1
	}

	s := p.Sends[k]
	near := positionsIn(fails, int(s)+1, int(s)+failureReach)
	if len(near) == 0 {
		return -1
	}

	next := s + failureReach
	if k+1 < len(p.Sends) {
		next = min(next, p.Sends[k+1])
	}

	sent := r.from.Event(int(s))
	for _, f := range near {
		e := r.from.Event(int(f))
		switch {
		case e.Trace.Request != 0 && sent.Trace.Request != 0 && e.Trace.Request != sent.Trace.Request,
			e.Has(model.HasType) && e.Type != sent.Type,
			e.Has(model.HasIndex) && sent.Has(model.HasIndex) && e.Index != sent.Index,
			e.Has(model.HasTerm) && sent.Has(model.HasTerm) && e.Term != sent.Term,
			!e.Has(model.HasType) && f >= next:
			continue
		}
		return f
	}
	return -1
}

// findMisdelivered maps each send that reached the wrong node to the number of the lane that
// received it.
func (r *directedLink) findMisdelivered(p *Pairing) map[int]int32 {
	var out map[int]int32
	for n, l := range r.t.Lanes {
		positions := l.Receives(p.Channel)
		if l.Node == p.Channel.To || len(positions) == 0 {
			continue
		}

		stray := &Pairing{From: r.from, To: l, Sends: p.Sends, Receives: positions}
		mask := stray.commonFields()
		have := map[uint64]bool{}
		for _, key := range appendHeaderKeys(nil, l, positions, mask) {
			have[key] = true
		}

		for k, key := range appendHeaderKeys(nil, r.from, p.Sends, mask) {
			if have[key] {
				if out == nil {
					out = map[int]int32{}
				}
				out[k] = int32(n)
			}
		}
	}
	return out
}

// isNetworkMessage reports whether messages of this type pass between nodes, rather than between
// Raft and its local application or storage.
func isNetworkMessage(mt model.MessageType) bool {
	switch mt {
	case model.MsgHup, model.MsgBeat, model.MsgUnreachable, model.MsgSnapStatus, model.MsgCheckQuorum,
		model.MsgStorageAppend, model.MsgStorageAppendResp, model.MsgStorageApply, model.MsgStorageApplyResp,
		model.MsgForgetLeader:
		return false
	}
	return true
}

// A nodePair is the sender and the receiver of messages.
type nodePair struct{ from, to model.NodeID }

// nodePairs returns the sorted pairs of nodes between which any lane shows messages or failed
// sends.
func (t *Timeline) nodePairs() []nodePair { return t.nodePairsOf(t.channels()) }

func (t *Timeline) nodePairsOf(channels []Channel) []nodePair {
	out := make([]nodePair, 0, 16)
	for _, c := range channels {
		if w := (nodePair{c.From, c.To}); len(out) == 0 || out[len(out)-1] != w {
			out = append(out, w)
		}
	}

	failed := false
	for _, l := range t.Lanes {
		for n := range l.failures {
			out, failed = append(out, nodePair{l.Node, n}), true
		}
	}

	if failed {
		slices.SortFunc(out, func(a, b nodePair) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
		out = slices.Compact(out)
	}
	return out
}

// channels returns the sorted channels of all network messages in any lane.
func (t *Timeline) channels() []Channel {
	out := make([]Channel, 0, 64) // on the stack
	for _, l := range t.Lanes {
		for _, x := range [...]*traffic{&l.sends, &l.receives} {
			for _, c := range x.channels {
				if isNetworkMessage(c.Type) {
					out = append(out, c)
				}
			}
		}
	}

	slices.SortFunc(out, compareChannels)
	return append([]Channel(nil), slices.Compact(out)...)
}

// String prints the channel: 1->2 MsgApp.
func (c Channel) String() string { return fmt.Sprintf("%s->%s %s", c.From, c.To, c.Type) }
