package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/messages"
)

// readRecord parses a line that is neither a Ready loop line nor a raftdiag event.
func (p *reader) readRecord(s []byte, it *item.Item) item.Outcome {
	rec := &p.rec
	fields := append(rec.Fields[:0], p.outer.Fields...)
	*rec = p.outer
	rec.Msg, rec.Fields, rec.IsCut = s, fields, p.IsCut
	if bytes.IndexByte(s, 0x1b) >= 0 {
		rec.Msg = p.envelopes.WithoutColour(s, true)
	}

	if p.sampled != nil { // the line may be parsed several times
		*p.sampled = (*p.sampled)[:0]
	}

	p.envelopes.Waiting, p.opened = p.envelopes.Waiting[:0], rec.Msg
	p.envelopes.Open(rec)
	p.splitLines(rec)
	got := p.readOpened(rec, it)
	if it.Event.Time == rec.Time {
		it.Guess, it.Zone = max(it.Guess, rec.Guess), rec.Zone
	}

	for i := 0; i < len(p.envelopes.Waiting); i++ { // the line holds more records
		*rec = p.envelopes.Waiting[i]
		rec.IsWrapped = true
		if rec.Envelope == envelope.Bare {
			rec.Envelope = envelope.OTLP
		}

		p.envelopes.Open(rec)
		if got == item.NotRaft {
			line := it.Line
			*it = item.Item{Line: line, Row: -1}
			got = p.readOpened(rec, it)
			continue
		}

		x := item.Item{Row: -1}
		n := len(p.Extra)
		p.Extra = append(p.Extra, x)
		if p.readOpened(rec, &x) != item.Raft {
			p.Extra = append(p.Extra[:n], p.Extra[n+1:]...)
			continue
		}
		p.Extra[n] = x
	}
	return got
}

// readOpened parses a record whose envelopes have been stripped.
func (p *reader) readOpened(rec *envelope.Record, it *item.Item) item.Outcome {
	if p.mayBeStated {
		if p.readDocumented(rec, it) {
			return item.Raft
		}
		if len(p.envelopes.Waiting) == 0 { // readAsWritten has other readers to try first
			return item.NotRaft
		}
	}

	if len(rec.Msg) == 0 {
		if len(rec.Fields) > 0 && p.readStatement(rec, it) {
			return item.Raft
		}
		return item.NotRaft
	}

	c := rec.Msg[0]
	mayBeFrame := c == 'a' || c == '.' || c == 'S'
	if mayBeFrame && isStackFrame(rec.Msg) {
		rec.Msg = nil // method names would mislead the heuristics
		return p.setTraceLine(rec, it, nil)
	}
	if rec.IsWrapped && p.messages.ReadWrapped(rec, it) || p.readCompactSlog(rec, it) {
		return item.Raft
	}

	// CockroachDB quotes the library's texts in lines of its own.
	prefersRules := rec.Envelope == envelope.CockroachDB || rec.Envelope == envelope.NATS || rec.IsOfSystem
	if !prefersRules && !rec.IsConsulRaft() {
		if got := p.messages.ReadLibraryText(rec, it); got != item.NotRaft {
			return got
		}
	}

	if r := p.rules.Match(rec, &it.Event); r != nil && p.matchesByChance(r, rec, it) {
		it.Event = model.Event{}
	} else if r != nil {
		if p.isServerRuleOnProgram(r, rec) {
			dropIdentity(&it.Event)
		}
		if r.Dialect().Messages && p.readWholeMessage(rec, it) {
			return item.Raft
		}
		p.rules.Accept(r, rec, it)
		if !r.StatesFact() && findException(rec) != nil {
			it.Role = item.TraceLine
		}
		if it.Dialect == dialect.KRaft {
			it.Kafka = p.findKafkaMode(rec)
		}
		p.hit = r
		return item.Raft
	}

	if rec.Envelope == envelope.CockroachDB {
		if got := p.messages.ReadLibraryText(rec, it); got != item.NotRaft {
			return got
		}
	}

	if isErlangDetail(rec) {
		return p.readErlangDetail(rec, it)
	}

	if got := p.readAfterPrefix(rec, it); got == item.Raft {
		if it.Dialect == dialect.KRaft || !envelope.IsKafkaClass(rec.Logger) {
			return item.Raft
		}
		*it, p.hit = item.Item{Line: it.Line, Row: -1}, nil // another system's rule matched by accident
	}

	if exception := findException(rec); exception != nil {
		return p.setTraceLine(rec, it, exception)
	}

	dated := rec.Time != model.NoStamp || p.envelopes.FindRecordStamp(rec)
	mayBeOfTest := (!dated || rec.Level >= model.Error || p.use.IsOfProgram() || p.isSampling) && !rec.IsNested && !rec.IsKnownSystem()
	if mayBeOfTest && p.guess.ReadHarnessLine(rec.Msg, it) {
		it.CopyEnvelope(rec)
		return item.Raft
	}
	if p.readStatement(rec, it) {
		return item.Raft
	}
	if !dated {
		return item.NotRaft
	}
	if rec.Level >= model.Error && p.guess.ReadError(rec, it) {
		return item.Raft
	}
	if rec.Level >= model.Error && p.reading.IsClosed() && p.use.IsOfProgram() {
		p.guess.ReadAnyError(rec, it)
		return item.Raft
	}

	it.Event = model.Event{}
	it.Event.Writer = rec.Writer
	it.SetOtherLine(rec.Time, rec.Envelope)
	return item.Raft
}

// splitLines keeps the first line of a multi-line message from a collector, and queues the others as separate records.
func (p *reader) splitLines(r *envelope.Record) {
	msg := bytes.TrimRight(r.Msg, "\n")
	i := bytes.IndexByte(msg, '\n')
	if i < 0 || !r.IsWrapped || messages.IsDescribed(msg) {
		return
	}

	r.Msg = msg[:i]
	for rest := msg[i+1:]; len(rest) > 0 && len(p.envelopes.Waiting) < envelope.MaxRecords; {
		line, after, _ := bytes.Cut(rest, []byte("\n"))
		rest = after
		if len(bytes.TrimSpace(line)) > 0 {
			next := *r
			next.Msg, next.Fields, next.Body = bytes.Clone(line), nil, nil
			p.envelopes.Waiting = append(p.envelopes.Waiting, next)
		}
	}
}
