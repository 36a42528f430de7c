package parser

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// The fast paths read the most frequent lines. Each reports false for other lines, which take the general path.

// readMessageLine is the fast path for programs that log their messages, on a line that trimLine has returned.
func (p *reader) readMessageLine(s []byte, it *item.Item) bool {
	it.Row = -1
	if len(s) < 8 || p.custom != nil {
		return false
	}
	if p.readRepeatedRecord(s, it) {
		return true
	}
	if !p.events.ReadPlain(s, it) && !p.messages.ReadSameHead(s, it) && !p.messages.ReadSamePrefix(s, it) {
		return false
	}
	if it.Event.Kind == model.Panicked {
		p.addPanicViolation(it)
	}
	return true
}

// readServerLine is the fast path for lines exactly as etcd, Consul and NATS write them.
func (p *reader) readServerLine(s []byte, it *item.Item) bool {
	rec := &p.rec
	text, got := p.envelopes.OpenServerLine(s, rec)
	if got != envelope.ServerLine {
		return got == envelope.ClientLine && it.SetOtherLine(rec.Time, rec.Envelope)
	}

	extra := len(p.Extra)
	if p.readOpened(rec, it) == item.Raft && it.Part == item.NoPart {
		isIntactWithoutRule := it.Dialect == dialect.None && rec.IsKnownSystem() && p.repair(text) == nil
		if isIntactWithoutRule || dialect.IsFinal(it.Dialect, s) {
			return true
		}
	}

	*it, p.Extra = item.Item{Line: it.Line, Row: -1}, p.Extra[:extra]
	return false
}
