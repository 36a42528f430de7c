package messages

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

func (p *Reader) readLoopMessage(s []byte, it *item.Item, k model.Kind) item.Outcome {
	it.Role = item.Plain
	return p.readGroupFields(s, it, k, model.HasType|model.HasFrom|model.HasTo)
}

// readPersistedMessage reads "1/2 for G: type=4, from=2, ...": a message that is sent once the append is stored.
func (p *Reader) readPersistedMessage(s []byte, it *item.Item) item.Outcome {
	at := bytes.Index(s, []byte(" for "))
	if _, w := ascii.ReadUint(s); w == 0 || at < 0 || at > 24 {
		return item.Unreadable
	}
	return p.readLoopMessage(s[at+len(" for "):], it, model.Sent)
}

// readSending reads "2 messages to peers for G", "Raft message for G: type=.." and "Raft message via gRPC topic=..".
func (p *Reader) readSending(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	if rest, ok := bytes.CutPrefix(s, []byte("Raft message for ")); ok {
		if _, fields, ok := p.groupName(rest); ok && ascii.HasPrefix(bytes.TrimLeft(fields, ": "), "type=") {
			return p.readLoopMessage(rest, it, model.HandedOver)
		}
	}

	if ascii.HasPrefix(s, "Raft message") {
		return p.readStructured(s, it, model.HandedOver)
	}

	n, w := ascii.ReadUint(s)
	if w == 0 || !ascii.HasPrefix(s[w:], " message") {
		return item.NotRaft
	}

	at := bytes.Index(s[w:], forWord)
	if at < 0 || !bytes.Contains(s[w:w+at], toPeer) {
		return item.NotRaft
	}

	var ok bool
	if e.Group, _, ok = p.groupName(s[w+at+len(" for "):]); !ok {
		return item.Unreadable
	}

	e.Kind, e.Count, e.Set = model.HandedOver, n, model.HasCount
	return item.Raft
}

// These are searched for once per Ready, and converting them at the call site may allocate.
var forWord, toPeer = []byte(" for "), []byte("to peer")

// readStructured reads a message whose data is entirely in key=value fields.
func (p *Reader) readStructured(s []byte, it *item.Item, k model.Kind) item.Outcome {
	it.Event.Kind = k
	var x lineExtras
	if !p.readFields(s, &it.Event, &x) {
		return item.Unreadable
	}

	p.finish(it, &x)
	if it.Event.Set == 0 {
		return item.NotRaft
	}
	if it.Event.Group == "" {
		it.Role = item.Groupless
	}
	return item.Raft
}

func (p *Reader) readRPCFailure(s []byte, it *item.Item) item.Outcome {
	it.Event.Kind = model.SendFailed
	var x lineExtras
	if !p.readFields(s, &it.Event, &x) {
		return item.Unreadable
	}

	p.finish(it, &x)
	if it.Event.Group == "" {
		it.Role = item.Groupless
	}

	p.setTrimmedText(it, withoutRemark(s))
	return item.Raft
}

// readSendFailure reads "Failed to send message to peer 2: Configuration error: ...".
func (p *Reader) readSendFailure(s []byte, it *item.Item) item.Outcome {
	rest := s[len("Failed to send "):]
	at := bytes.Index(rest, []byte(" to "))
	if at < 0 || at > 40 || !bytes.Contains(rest[:at], []byte("essage")) {
		return item.NotRaft
	}

	rest = rest[at+len(" to "):]
	switch {
	case ascii.HasPrefix(rest, "peer "):
		rest = rest[len("peer "):]
	case ascii.HasPrefix(rest, "node "):
		rest = rest[len("node "):]
	default:
		return item.NotRaft
	}

	n, w := ascii.ReadUint(rest)
	if w == 0 {
		return item.Unreadable
	}

	e := &it.Event
	e.Kind, e.Peer, e.Set = model.SendFailed, model.NodeID(n), model.HasPeer
	rest = rest[w:]
	it.Role = item.Groupless
	if ascii.HasPrefix(rest, " for ") {
		if g, after, ok := p.groupName(rest[len(" for "):]); ok {
			e.Group, rest, it.Role = g, after, item.Plain
		}
	}

	p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(rest, ": ")))
	return item.Raft
}

func (p *Reader) readCannotSend(s []byte, it *item.Item) item.Outcome {
	n, w := ascii.ReadUint(s[len("Cannot send "):])
	if w == 0 || !ascii.HasPrefix(s[len("Cannot send ")+w:], " message") {
		return item.NotRaft
	}

	e := &it.Event
	e.Kind, e.Count, e.Set = model.SendFailed, n, model.HasCount
	it.Role = item.Groupless
	if at := bytes.LastIndex(s, []byte("not found for ")); at >= 0 {
		if g, _, ok := p.groupName(s[at+len("not found for "):]); ok {
			it.Event.Group, it.Role = g, item.Plain
		}
	} else if at := bytes.Index(s, []byte(" for ")); at >= 0 {
		if g, _, ok := p.groupName(s[at+len(" for "):]); ok && bytes.IndexByte([]byte(g), '-') > 0 {
			e.Group, it.Role = g, item.Plain
		}
	}

	p.setTrimmedText(it, withoutRemark(s))
	return item.Raft
}

// readSenderLine reads "sending MsgAppend to peer 2" and "FAILED to send MsgAppend to
// peer 2 after 3 retries - MESSAGE LOST: error".
func (p *Reader) readSenderLine(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	lost := ascii.HasPrefix(s, "FAILED to send ")
	switch {
	case lost:
		s = s[len("FAILED to send "):]
		e.Kind = model.SendFailed
	case ascii.HasPrefix(s, "sending "):
		s = s[len("sending "):]
		e.Kind = model.HandedOver
	default:
		return item.NotRaft
	}

	it.Role = item.Groupless
	at := bytes.Index(s, []byte(" to peer "))
	if at < 0 {
		return item.Unreadable
	}
	if t, ok := scan.MessageType(scan.BareValue(s[:max(at, 0)])); ok && at > 0 {
		e.Type, e.Set = t, model.HasType
	}

	s = s[at+len(" to peer "):]
	n, w := ascii.ReadUint(s)
	if w == 0 {
		return item.Unreadable
	}

	e.Peer, e.Set = model.NodeID(n), e.Set|model.HasPeer
	s = s[w:]
	if lost {
		if at := bytes.Index(s, []byte("MESSAGE LOST: ")); at >= 0 {
			s = s[at+len("MESSAGE LOST: "):]
		}
		p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(s, ": ")))
	}
	return item.Raft
}

// readStepFailure reads lines such as "StepBatch: replica not found for G: error" and "Step: failed to decode message:
// error".
func (p *Reader) readStepFailure(s []byte, it *item.Item) item.Outcome {
	it.Event.Kind, it.Role = model.StepFailed, item.Groupless
	if at := bytes.Index(s, []byte(" for ")); at >= 0 {
		// In "for field Type", the word after "for" is not a group.
		g, rest, ok := p.groupName(s[at+len(" for "):])
		endsClause := ascii.At(rest, 0) != ' ' || bytes.IndexByte(s[at:len(s)-len(rest)], ':') >= 0
		if ok && (endsClause || strings.IndexByte(g, '-') > 0) {
			it.Event.Group, it.Role = g, item.Plain
		}
	}

	p.setTrimmedText(it, withoutRemark(s))
	return item.Raft
}
