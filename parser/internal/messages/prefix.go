package messages

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readPrefix completes an item whose message was found by searching s. It uses the line's envelopes, or else any timestamp
// before the message.
func (p *Reader) readPrefix(s []byte, it *item.Item, rec *envelope.Record) {
	words := p.wordsAt
	*rec = envelope.Record{Msg: s, Fields: rec.Fields[:0], IsCut: p.IsCut}
	guessed := p.Clock.Yearless
	p.envelopes.Open(rec)
	if rec.Time != model.NoStamp || rec.Writer != "" {
		if found := (item.Item{Line: it.Line, Row: -1}); p.ReadWrapped(rec, &found) {
			*it = found
			return
		}
	}

	p.Clock.Yearless = guessed
	if it.Event.Time != model.NoStamp || len(words) == 0 || !bytes.HasSuffix(s, words) {
		return
	}

	head := s[:len(s)-len(words)]
	f, ok := p.Clock.Find(head, 0)
	if !ok || f.Guess == stamp.DayGuessed {
		return
	}

	it.Event.Time, it.Guess = f.Time, f.Guess
	if f.Guess != stamp.Exact {
		p.Clock.Yearless++
	}

	isCacheable := f.From > 0 && it.Event.Writer == "" && it.Thread == 0
	if t, n := p.Clock.Read(head[f.From:]); n > 0 && t == f.Time && isCacheable {
		p.around.before = append(p.around.before[:0], head[:f.From]...)
		p.around.after = append(p.around.after[:0], bytes.TrimRight(head[f.From+n:], " ")...)
		p.around.env = it.Envelope
	}
}

// A loopPrefix is the text around the timestamp of a Ready loop line.
type loopPrefix struct {
	before, after []byte
	env           envelope.Kind
}
