package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A Filter selects the content of a transcript. Zero fields match everything.
type Filter struct {
	Index        model.Index // messages and proposals that concern this entry
	From, To     model.NodeID
	Since, Until model.Stamp
	Limit        int // maximum number of messages, and of proposals, keeping the newest; 0 means 50000
}

const defaultLimit = 50000

func (f Filter) includesTime(at model.Stamp) bool {
	isEarly, isLate := f.Since != model.NoStamp && at < f.Since, f.Until != model.NoStamp && at > f.Until
	return !isEarly && !isLate
}

// Transcript returns the messages and proposals of the group.
//
// The order of the messages is consistent with every node's log, and none is received before it is sent. Timestamps only
// break ties.
func (t *Timeline) Transcript(f Filter) model.Transcript {
	if f.Limit <= 0 {
		f.Limit = defaultLimit
	}

	out := model.Transcript{Group: t.Group, Names: t.Names, Passages: []model.Passage{}, Proposals: []model.ProposalPath{},
		Clocks: []model.ClockRow{}, Notes: []string{}}
	note := func(format string, args ...any) { out.Notes = append(out.Notes, fmt.Sprintf(format, args...)) }
	clocks, ticks := t.clocksAndResolutions()
	for _, c := range t.clocks() {
		out.Clocks = append(out.Clocks, c.reportRow(model.NodeNames{})) // a transcript has IDs in its fields, and their names apart
	}

	s := t.sequenceMessages(Filter{})
	if s.cycles > 0 {
		note("the logs disagree on the order of events %d times (hint: is a log labelled with the wrong node, or sorted by time?)", s.cycles)
	}
	if f.Index > 0 {
		s.messages = t.dropLaterAccepts(f.Index, s.messages)
		out.Entry = t.traceEntry(f.Index, s.messages)
	}

	kept := s.filter(f)
	if n := len(kept) - f.Limit; n > 0 {
		note("%d earlier messages are not shown", n)
		kept = kept[n:]
	}

	for _, m := range kept {
		out.Passages = append(out.Passages, m.toPassage(t, clocks, ticks))
	}

	var left int
	out.Proposals, left = t.traceProposals(f)
	if left > 0 {
		note("%d earlier proposals are not shown", left)
	}

	for _, n := range t.Nodes {
		if t.Lane(n) == nil {
			note("node %s's log was not provided", t.NodeName(n))
		}
	}

	if t.Lives > 1 {
		note("the cluster was bootstrapped again; this is incarnation %d of %d", t.Life+1, t.Lives)
	}
	return out
}

// A tracedMessage is one message: a send, a receive, or both.
type tracedMessage struct {
	sender, receiver *Lane
	sent, received   int32 // positions, or -1
	verdict          messageFate
	channel          Channel
}

// A messageSequence holds all messages of a timeline in a causally consistent order.
type messageSequence struct {
	messages []tracedMessage
	cycles   int // number of causality violations
}

// sequenceMessages collects and orders the messages in the time range of f.
func (t *Timeline) sequenceMessages(f Filter) *messageSequence {
	return t.sequenceSelected(func(m tracedMessage) bool { return m.isInTimeRange(f.Since, f.Until) })
}

// sequenceSelected collects and orders the messages that keep accepts.
func (t *Timeline) sequenceSelected(keep func(tracedMessage) bool) *messageSequence {
	s := &messageSequence{}
	t.eachMessage(func(m tracedMessage) {
		if keep(m) {
			push(&s.messages, m)
		}
	})

	s.sortCausally(t.Lanes)
	return s
}

// eachMessage calls add for all messages, link by link.
func (t *Timeline) eachMessage(add func(tracedMessage)) {
	for _, w := range t.nodePairs() {
		r := t.pairLink(w.from, w.to)
		for _, p := range r.pairings {
			sends, receives := r.decideFates(p)
			for k, j := range p.ReceiveOf {
				l := tracedMessage{p.From, p.To, p.Sends[k], -1, sends[k], p.Channel}
				if j >= 0 {
					l.received = p.Receives[j]
				}
				add(l)
			}

			for j, k := range p.SendOf {
				switch {
				case receives[j].fate == unseenSend:
					add(tracedMessage{p.From, p.To, -1, p.Receives[j], receives[j], p.Channel})
				case p.Twice[j]:
					add(tracedMessage{p.From, p.To, p.Sends[k], p.Receives[j], receives[j], p.Channel})
				}
			}
		}

		// Add the messages that were delivered to the wrong node.
		for n, l := range t.Lanes {
			if l.Node == w.to {
				continue
			}
			for _, c := range l.receives.channels {
				if c.From != w.from || c.To != w.to {
					continue
				}
				v := messageFate{fate: unseenSend, reason: strayed, by: int32(n)}
				for _, i := range l.Receives(c) {
					add(tracedMessage{nil, l, -1, i, v, c})
				}
			}
		}
	}
}

// A messageEnd is the send or the receive of a message in its lane.
type messageEnd struct {
	at      int32
	message int32
	receive bool
}

// sortCausally orders the messages by their first ends. Lanes are read in parallel, a receive waits
// for its send, and the lowest timestamp breaks ties.
func (s *messageSequence) sortCausally(lanes []*Lane) {
	ends := make([][]messageEnd, len(lanes))
	number := map[*Lane]int{}
	for n, l := range lanes {
		number[l] = n
	}

	for k := range s.messages {
		m := &s.messages[k]
		if m.sent >= 0 && m.verdict.fate != duplicated {
			n := number[m.sender]
			ends[n] = append(ends[n], messageEnd{m.sent, int32(k), false})
		}
		if m.received >= 0 {
			n := number[m.receiver]
			ends[n] = append(ends[n], messageEnd{m.received, int32(k), true})
		}
	}

	for n := range ends {
		slices.SortStableFunc(ends[n], func(a, b messageEnd) int { return cmp.Compare(a.at, b.at) })
	}

	next := make([]int, len(lanes))
	now := make([]int64, len(lanes)) // the latest timestamp of each lane, including its next row
	sent := make([]bool, len(s.messages))
	listed := make([]bool, len(s.messages))
	out := make([]tracedMessage, 0, len(s.messages))

	look := func(n int) {
		if next[n] < len(ends[n]) {
			if x := lanes[n].rec(int(ends[n][next[n]].at)).time; x != 0 {
				now[n] = x
			}
		}
	}

	for n := range lanes {
		look(n)
	}

	// One process writes its lines in order, also while its simulated clock stands still.
	precedes := func(a, b int) bool {
		if now[a] != now[b] || !lanes[a].sharesClock(lanes[b]) {
			return now[a] < now[b]
		}
		return lanes[a].rec(int(ends[a][next[a]].at)).line < lanes[b].rec(int(ends[b][next[b]].at)).line
	}

	for {
		best, waiting, unsure := -1, -1, -1
		for n := range lanes {
			if next[n] >= len(ends[n]) {
				continue
			}

			e := ends[n][next[n]]
			m := &s.messages[e.message]
			if e.receive && m.sent >= 0 && m.verdict.fate != duplicated && !sent[e.message] {
				if waiting < 0 || now[n] < now[waiting] {
					waiting = n
				}
				if m.verdict.ambiguous && (unsure < 0 || now[n] < now[unsure]) {
					unsure = n
				}
				continue
			}

			if best < 0 || precedes(n, best) {
				best = n
			}
		}

		switch {
		case best >= 0:
		case unsure >= 0:
			// The ambiguous pairing is wrong, since this send comes after the receive. Split them.
			best = unsure
			e := &ends[best][next[best]]
			m := &s.messages[e.message]
			alone := *m
			alone.sent, alone.verdict = -1, messageFate{fate: unseenSend, reason: ambiguousHeader, ambiguous: true}
			m.received, m.verdict = -1, messageFate{fate: undetermined, reason: ambiguousHeader, ambiguous: true}
			e.message = int32(len(s.messages))
			s.messages, sent, listed = append(s.messages, alone), append(sent, false), append(listed, false)
		case waiting >= 0:
			best = waiting
			s.cycles++
		default:
			s.messages = out
			return
		}

		e := ends[best][next[best]]
		sent[e.message] = sent[e.message] || !e.receive
		if !listed[e.message] {
			listed[e.message] = true
			out = append(out, s.messages[e.message])
		}

		next[best]++
		look(best)
	}
}

// filter returns the messages that match f.
func (s *messageSequence) filter(f Filter) []tracedMessage {
	var carry map[Channel]map[uint64]bool // previous indexes of appends that carry the entry, by their channel
	acked := map[Channel]model.Term{}
	if f.Index > 0 {
		carry = map[Channel]map[uint64]bool{}
	}

	out := s.messages[:0]
	for _, m := range s.messages {
		fromMatches, toMatches := f.From == 0 || m.channel.From == f.From, f.To == 0 || m.channel.To == f.To
		if !fromMatches || !toMatches || !m.isInTimeRange(f.Since, f.Until) {
			continue
		}
		if f.Index > 0 && !m.concernsEntry(f.Index, carry, acked) {
			continue
		}
		out = append(out, m)
	}
	return out
}

func (m *tracedMessage) rec() *record {
	if m.sent >= 0 {
		return m.sender.rec(int(m.sent))
	}
	return m.receiver.rec(int(m.received))
}

// isInTimeRange reports whether either end of the message lies in a time range.
func (m *tracedMessage) isInTimeRange(since, until model.Stamp) bool {
	if since == model.NoStamp && until == model.NoStamp {
		return true
	}

	within := func(l *Lane, i int32) bool {
		if i < 0 {
			return false
		}
		x := l.StampNear(int(i))
		isLate := until != model.NoStamp && x > until
		return x != model.NoStamp && x >= since && !isLate
	}
	return within(m.sender, m.sent) || within(m.receiver, m.received)
}

// concernsEntry reports whether the message carries an entry or responds to one that does: the
// appends and snapshots with it, their rejections, and the accepts up to the first that arrived
// from each follower in each term.
func (m *tracedMessage) concernsEntry(i model.Index, carry map[Channel]map[uint64]bool, acked map[Channel]model.Term) bool {
	r := m.rec()
	if !r.has(model.HasIndex) && r.mtype != model.MsgSnap {
		return false
	}

	switch r.mtype {
	case model.MsgApp:
		if r.index() >= i || lastIndexCarried(r) < i {
			return false
		}
		back := Channel{m.channel.To, m.channel.From, model.MsgAppResp}
		if carry[back] == nil {
			carry[back] = map[uint64]bool{}
		}
		carry[back][r.b] = true
		return true
	case model.MsgSnap:
		return lastIndexCarried(r) >= i
	case model.MsgAppResp:
		if r.isReject() {
			return carry[m.channel][r.b]
		}
		term := r.term()
		if was, ok := acked[m.channel]; r.index() < i || ok && was >= term {
			return false
		}
		if m.received >= 0 {
			acked[m.channel] = term
		}
		return true
	}
	return false
}

// toPassage returns the message with its events and its latency.
func (m *tracedMessage) toPassage(t *Timeline, clocks map[nodePair]*Clock, ticks map[*Lane]int64) model.Passage {
	p := model.Passage{Fate: fateNames[m.verdict.fate], Why: m.verdict.explain(t, m.channel, m.sender), Ambiguous: m.verdict.ambiguous}
	if m.sent >= 0 {
		p.Sent = new(m.sender.Event(int(m.sent)))
	}
	if m.received >= 0 {
		p.Received = new(m.receiver.Event(int(m.received)))
	}

	isPaired := p.Sent != nil && p.Received != nil && !p.Ambiguous
	if !isPaired || p.Sent.Time == model.NoStamp || p.Received.Time == model.NoStamp {
		return p
	}

	sent, received := int64(p.Sent.Time), int64(p.Received.Time)
	if m.sender.sharesClock(m.receiver) {
		if received >= sent { // otherwise the clock was set back in between
			p.Low, p.High = new(time.Duration(received-sent)), new(time.Duration(received-sent))
		}
		return p
	}

	ticked := max(ticks[m.sender], ticks[m.receiver])
	if c := clocks[nodePair{m.channel.From, m.channel.To}]; c != nil {
		p.Low, p.High = c.latency(sent, sent, received, m.sent, m.received, true, ticked)
	} else if c := clocks[nodePair{m.channel.To, m.channel.From}]; c != nil {
		p.Low, p.High = c.latency(received, sent, received, m.received, m.sent, false, ticked)
	}
	return p
}
