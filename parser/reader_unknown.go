package parser

import (
	"bytes"
	"cmp"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// No list of envelopes is complete: editors, shells, wrappers and web pages add their own prefixes. When no envelope or rule
// matches, the reader searches the text for the rules' anchors. From a match it looks back for a known header: a JSON
// object, or else the last timestamp. Anything before that is the prefix, from which the timestamp, level and writer are
// extracted heuristically.

// endsAtMessage marks the envelopes that are directly followed by the message, with no further prefix.
var endsAtMessage = [envelope.Count]bool{envelope.JSON: true, envelope.ZapConsole: true, envelope.Capnslog: true, envelope.Hclog: true, envelope.Logfmt: true, envelope.NATS: true, envelope.OVS: true}

// readAfterPrefix parses a record in which a known message or a nested record follows an unknown prefix.
func (p *reader) readAfterPrefix(outer *envelope.Record, it *item.Item) item.Outcome {
	s := outer.Msg
	hasNoPrefix := outer.Level != model.UnknownLevel && endsAtMessage[outer.Envelope]
	if len(s) < 12 || outer.IsNested || hasNoPrefix {
		return item.NotRaft
	}

	offsets, n := p.rules.FindWithin(s)
	if n == 0 {
		return item.NotRaft
	}
	if !p.isRepairing && p.repair(s) != nil {
		return item.NotRaft // readBuiltin retries with the repaired line
	}

	at := offsets[0]
	line, object := it.Line, bytes.Index(s[:at], []byte(`{"`))
	before := s[:at]
	if object >= 0 {
		before = s[:object]
	}

	around := p.envelopes.ParsePrefix(before, outer.Time != model.NoStamp)
	try := func(from int, rec envelope.Record) bool {
		inner := &p.deeper
		fields := inner.Fields[:0]
		*inner = rec
		inner.Fields, inner.IsCut, inner.IsNested = fields, outer.IsCut, true
		inner.Msg = s[from:]

		if inner.IsHeadless {
			inner.Msg, inner.Fields = envelope.SplitFields(inner.Msg, inner.IsCut, inner.Fields)
		} else {
			p.envelopes.Open(inner)
		}

		if inner.Time == model.NoStamp {
			inner.Time, inner.Guess = around.Time, around.Guess
			if inner.Time == model.NoStamp {
				inner.Time, inner.Guess = outer.Time, outer.Guess
			}
		}

		if inner.Level == model.UnknownLevel {
			inner.Level = around.Level
			if inner.Level == model.UnknownLevel {
				inner.Level = outer.Level
			}
		}

		if outer.Writer != "" {
			inner.Writer = outer.Writer
		}
		if inner.Writer == "" && around.WriterAt < from {
			inner.Writer = around.Writer
		}
		if inner.Envelope == envelope.Bare {
			inner.Envelope = outer.Envelope
		}
		if outer.Guess != stamp.Exact && inner.Guess == stamp.Exact {
			inner.Zone = stamp.ZoneBetween(outer.Time, inner.Time)
		}

		if p.readOpened(inner, it) == item.Raft && it.Dialect != dialect.None {
			it.Guess, it.Zone = inner.Guess, inner.Zone
			return true
		}

		*it = item.Item{Line: line, Row: -1}
		return false
	}

	if object >= 0 {
		if object > 0 && try(object, envelope.Record{}) {
			return item.Raft
		}
		return item.NotRaft
	}

	if stamp := around.Stamp; stamp.To > 0 {
		if from := envelope.HeadStart(s, stamp.From); from > 0 && try(from, envelope.Record{}) {
			return item.Raft
		}
		if try(stamp.To, envelope.Record{Time: stamp.Time, Guess: stamp.Guess}) {
			return item.Raft
		}
	}

	if bracket := bytes.LastIndexByte(s[:at], '['); bracket > 0 && try(bracket, envelope.Record{Time: around.Time, Guess: around.Guess}) {
		return item.Raft
	}

	for _, at := range offsets[:n] {
		if at > 0 && envelope.CanStartMessage(s[:at], around) && try(at, envelope.Record{Time: around.Time, Guess: around.Guess, IsHeadless: true, Logger: envelope.LoggerBefore(s[:at])}) {
			return item.Raft
		}
	}
	return item.NotRaft
}

// completeFromPrefix gives the failures that were guessed from the current record the writer and the level that its unknown
// prefix hides. Without them an error would be ignored, and the lines before it could pass for healthy.
func (p *reader) completeFromPrefix(guessed []item.Item) {
	if len(guessed) == 0 || p.rec.Writer != "" || p.rec.Envelope != envelope.Bare {
		return
	}

	// A name after the timestamp may be part of the message.
	around := p.envelopes.ParsePrefix(p.rec.Msg, false)
	if around.Writer == "" || around.Stamp.To == 0 || around.WriterAt >= around.Stamp.From {
		return
	}
	for i := range guessed {
		e := &guessed[i].Event
		e.Writer = around.Writer
		e.Symptom.Level = cmp.Or(e.Symptom.Level, around.Level)
	}
}
