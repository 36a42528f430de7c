package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Ready loop logs a message when Raft creates it. Only a second line shows that it was handed to the transport.

// Probes is what the probes in a traced program saw of the messages that are pending at the end of the trace.
type Probes struct {
	Held []Channel // their messages end between the Ready and the transport
}

// holds reports whether the probes saw messages of a type end inside a node. p may be nil.
func (p *Probes) holds(n model.NodeID, mt model.MessageType) bool {
	return p != nil && slices.ContainsFunc(p.Held, func(c Channel) bool { return c.From == n && c.Type == mt })
}

// handOver is [Lane.handOver] with the evidence of the probes. That covers only the last term: earlier losses may have had another cause.
func (t *Timeline) handOver(l *Lane, i int, pat Patience) Answer {
	r := l.rec(i)
	isHeld := pat.Probes != nil && slices.Contains(pat.Probes.Held, Channel{l.Node, l.store.nodes.list[r.to], r.mtype})
	if tenures := t.Tenures(); isHeld && len(tenures) > 0 && r.mayHaveTerm(tenures[len(tenures)-1].Term) && !t.isReceived(l, i) {
		return No
	}
	return l.handOver(i, pat)
}

// handOver reports whether the message at position i was handed to the transport. It assumes Yes if the lane logs no
// hand-overs, and returns CannotSay if it logs them only for other types. No requires another loop iteration or the patience
// to pass, since at the end of a log the line may not be written yet.
func (l *Lane) handOver(i int, pat Patience) Answer {
	r := l.rec(i)
	switch {
	case pat.CreatedOnly:
		return CannotSay
	case l.handed.has(r.mtype) || l.handOverCoverage(r.mtype, pat) != notLogged:
	case l.handed == 0:
		return Yes
	default:
		return CannotSay
	}

	torn := false
	hands := func(o *record) bool {
		isTransport := o.kind == model.HandedOver || o.kind == model.SendFailed
		switch {
		case !isTransport || !l.isPerMessage(o) || l.peerOf(o) != l.store.nodes.list[r.to]:
			return false
		case o.has(model.HasType):
			return o.mtype == r.mtype
		}
		torn = torn || o.kind == model.HandedOver // this log normally includes the type, so the line is incomplete
		return o.kind == model.SendFailed
	}

	continues := false
	later := laterMessages{of: r}
	end := l.Incarnations[l.incarnationAt(i)].End // pending messages do not survive a restart
	for k := i + 1; k < end && k < i+256; k++ {
		o := l.rec(k)
		continues = continues || o.kind == model.State || o.kind == model.Ready
		if o.kind == model.State && k > i+64 {
			break
		}

		hasIndexes := o.kind == model.HandedOver && o.has(model.HasIndex) && r.has(model.HasIndex)
		switch {
		case hasIndexes && o.index() != r.index():
		case !hands(o):
			if continues {
				later.note(l, o)
			}
		case !hasIndexes && later.accountFor(o):
		default:
			return Yes
		}
	}

	// Lines written at the same time may be reordered. Look for an earlier hand-over that no earlier message accounts for.
	spare, needed := 0, 0
	for k := i - 1; k >= max(l.lo, i-64) && r.time != 0; k-- {
		if spare <= 0 && k < i-16 {
			break
		}

		o := l.rec(k)
		hasOtherIndex := o.has(model.HasIndex) && r.has(model.HasIndex) && o.b != r.b
		switch {
		case hasOtherIndex && o.kind == model.HandedOver:
		case hands(o) && (k < i-16 || o.time < r.time):
			needed++
		case hands(o):
			spare++
		case o.kind != model.Sent || o.to != r.to || o.mtype != r.mtype:
		case needed > 0:
			needed--
		default:
			spare--
		}
	}

	if spare > 0 {
		return Yes
	}
	if (continues || l.Passed(pat, 1, i, l.hi)) && !torn {
		return No
	}
	return CannotSay
}

// ExpectHandOver returns what is missing for count messages that [Lane.HeldBack] has found, from the first one up to position end.
func ExpectHandOver(first Proof, end, count int) Expectation {
	l := first.Lane
	line := Statement{kind: model.HandedOver, mtype: l.rec(first.I).mtype}
	return Expectation{Line: line, Count: count, Due: first, Log: l, From: first.I, To: end}
}

// countHandOvers counts the lines of the transport in [lo, hi) that may be about a message of c.
func (l *Lane) countHandOvers(c Channel, lo, hi int) (n int) {
	for _, i := range slices.Concat(l.positionsOf(model.HandedOver, lo, hi), l.positionsOf(model.SendFailed, lo, hi)) {
		o := l.rec(int(i))
		if !l.isPerMessage(o) {
			return hi - lo // it stands for any number
		}
		if l.peerOf(o) == c.To && (!o.has(model.HasType) || o.mtype == c.Type) {
			n += 1 + o.repeatCount()
		}
	}
	return n
}

// laterMessages counts the messages of later Readys to the same peer. A line of the transport that has no index may be theirs.
type laterMessages struct {
	of         *record
	created    int // of the same type, and not yet handed over
	otherTypes int // handed over, and not yet reported as failed
}

func (m *laterMessages) note(l *Lane, o *record) {
	isResponse := m.of.mtype == model.MsgAppResp
	switch o.kind {
	case model.Sent:
		if o.to == m.of.to && o.mtype == m.of.mtype && (isResponse || m.of.carriesEntries()) {
			m.created++
		}
	case model.HandedOver:
		if l.isPerMessage(o) && l.peerOf(o) == l.store.nodes.list[m.of.to] {
			m.otherTypes++
		}
	case model.State, model.Ready, model.Received:
		if isResponse { // responses may queue for the disk, so only a hand-over that follows at once is known to be theirs
			m.created = 0
		}
	}
}

// accountFor reports whether a hand-over or a failed send belongs to one of the messages, and takes that one off the count.
func (m *laterMessages) accountFor(o *record) bool {
	switch {
	case o.repeatCount() > 0: // it stands for several equal lines
		return false
	case !o.has(model.HasType) && m.otherTypes > 0:
		m.otherTypes--
	case m.created > 0:
		m.created--
	default:
		return false
	}
	return true
}

func (l *Lane) isPerMessage(r *record) bool { return r.has(model.HasTo) || r.has(model.HasPeer) }

func (l *Lane) peerOf(r *record) model.NodeID {
	if r.has(model.HasPeer) {
		return l.store.nodes.list[r.from]
	}
	return l.store.nodes.list[r.to]
}

// listsAll reports whether the Ready rows in [i, j) announce their message counts, and each is followed by that many
// messages. If so, an unlisted message was never created.
func (l *Lane) listsAll(i, j int) bool {
	readies, announced, listed := 0, uint64(0), uint64(0)
	for n := 0; n < 2*blockRows && i > l.lo && l.rec(i).kind != model.Ready; n++ {
		i-- // back up to the Ready that starts this block
	}

	for k := i; k < j; k++ {
		r := l.rec(k)
		switch r.kind {
		case model.Ready:
			if !r.has(model.HasImmediate) && !r.has(model.HasPersisted) {
				continue
			}
			if readies > 0 && listed < announced {
				return false
			}
			readies++
			announced, listed = r.announcedMessages(), 0
		case model.Sent:
			listed++
		}
	}
	return readies > 0 && listed >= announced
}

// listsAllMessages reports whether the Ready row is followed, before the next one, by as many
// messages as it announces, or by the reply. Identical lines count once.
func (l *Lane) listsAllMessages(ready, reply int) bool {
	r := l.rec(ready)
	announced, listed := r.announcedMessages(), uint64(0)
	for i := ready + 1; i < reply; i++ {
		switch l.rec(i).kind {
		case model.Ready:
			return listed >= announced
		case model.Sent:
			listed++
		}
	}
	return true
}
