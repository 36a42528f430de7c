package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// readDescribed parses a line with the user's formats. If none of their rules matches, the built-in formats are tried on the
// content of the user's envelopes.
func (p *reader) readDescribed(s []byte, it *item.Item) item.Outcome {
	f := p.custom
	rec := &p.rec
	*rec = envelope.Record{Msg: s, Fields: rec.Fields[:0], IsCut: p.IsCut}
	if bytes.IndexByte(s, 0x1b) >= 0 {
		rec.Msg = bytes.Clone(p.envelopes.WithoutColour(s, true))
	}

	inner, within := s, envelope.Record{}
	for depth := 0; depth < 8 && len(rec.Msg) > 0; depth++ {
		if f.OpenEnvelope(p.envelopes, rec) {
			rec.Envelope = envelope.Text
			inner, within = rec.Msg, *rec
			within.Fields = slices.Clone(rec.Fields)
			continue
		}
		if !p.envelopes.OpenOne(rec) {
			break
		}
	}

	if r := p.rules.MatchOwn(rec, it); r != nil {
		p.hit = r
		return item.Raft
	}

	p.outer = within
	got := item.NotRaft
	if len(inner) >= 8 {
		inner = bytes.Clone(inner) // it may alias a buffer that the readers reuse
		got = p.readBuiltin(inner, it)
	}

	p.outer = envelope.Record{}
	if it.Event.Time == model.NoStamp {
		it.Event.Time = within.Time
	}
	if it.Event.Writer == "" {
		it.Event.Writer = within.Writer
	}

	if got == item.Raft && it.Event.Kind != model.SymptomSeen && within.Envelope != envelope.Bare {
		if it.Event.Node == 0 && len(within.Self) > 0 {
			it.Event.Node, _ = p.Node(f.NodeWord(within.Self), false)
		}
		if it.Event.Group == "" && len(within.Group) > 0 && it.Role != item.FileHead {
			it.Event.Group = p.Names.String(within.Group)
		}
	}
	return got
}
