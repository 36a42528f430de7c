package parser

import (
	"bytes"
	"fmt"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/shell"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/fields"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// RecordStats describe the Raft messages in the structured records of a source.
type RecordStats struct {
	Messages   int64 `json:",omitempty"`
	TypeInText int64 `json:",omitempty"` // those whose type is in the text, and so may have a log statement of its own
	OfPaper    int64 `json:",omitempty"` // those without the types and the fields of etcd's raft and raft-rs

	// The fields that any append has, and any response to one.
	OfAppends, OfResponses raftdiag.Field `json:",omitempty"`

	Unread    Doubt `json:",omitzero"` // lines that look like messages and were not read
	Ambiguous Doubt `json:",omitzero"` // messages that were read without one of their fields
}

// A Doubt counts lines with a problem, and describes the first.
type Doubt struct {
	Lines int64
	First int64
	Why   string
}

func (d *Doubt) add(line int64, why string) {
	if d.Lines == 0 {
		d.First = line
		d.Why = why
	}
	d.Lines++
}

func (s *RecordStats) addMessage(it *item.Item, doubt string) {
	e := &it.Event
	s.Messages++
	if it.Row&(fields.TypeInText|fields.OfLibrary) == fields.TypeInText { // a library's names come from printing the type
		s.TypeInText++
	}
	if it.Row&fields.OfLibrary == 0 {
		s.OfPaper++
	}
	if doubt != "" {
		s.Ambiguous.add(e.Pos.Line, doubt)
	}

	switch e.Type {
	case raftdiag.MsgApp:
		s.OfAppends |= e.Set
	case raftdiag.MsgAppResp:
		s.OfResponses |= e.Set
	}
}

// MayOmitTypes reports whether a type that never appears may still have been sent.
func (s RecordStats) MayOmitTypes() bool { return 2*s.TypeInText > s.Messages || s.Unread.Lines > 0 }

// Records returns the statistics of a source's structured records.
func (r *Result) Records(source string) RecordStats {
	if s := r.sources[source]; s != nil {
		return s.recordStats
	}
	return RecordStats{}
}

// recordNotes returns the warnings about a source's structured records.
func (s *source) recordNotes() (notes []string) {
	if s.recordStats.Unread.Lines > 0 {
		notes = append(notes, s.describeUnreadMessages())
	}
	if d := s.recordStats.Ambiguous; d.Lines > 0 {
		notes = append(notes, fmt.Sprintf("%s:%d: %s; it is treated as unknown in %s (hint: %s)",
			s.name, d.First, d.Why, count(d.Lines, "message"), s.mappingHint()))
	}
	return notes
}

func (s *source) describeUnreadMessages() string {
	d := s.recordStats.Unread
	return fmt.Sprintf("%s:%d: %s and %s not read: %s (hint: %s)", s.name, d.First,
		count(d.Lines, "line")+verb(d.Lines, " looks like a Raft message", " look like Raft messages"),
		verb(d.Lines, "was", "were"), d.Why, s.mappingHint())
}

func (s *source) mappingHint() string {
	return "raftdiag formats learn " + shell.Files(s.name) + " writes a mapping to correct"
}

// quoteRecord returns a line of a structured log with all its fields, which are the evidence.
func (r *Result) quoteRecord(c *cursor, s *source, line int64, raw []byte) string {
	const limit = 3 * maxQuote
	switch {
	case ascii.HasPrefix(raw, `{"resourceLogs"`): // most of it is markup
		p := r.formats.reader()
		if rec := p.openRecord(raw); len(p.envelopes.Waiting) == 0 {
			raw = p.guess.AppendFields(fmt.Appendf(nil, "%s %s", rec.Time, rec.Msg), rec.Fields)
		}
	case isPinoHead(raw):
		raw = bytes.Clone(raw)
		for line++; line <= s.lines && len(raw) < limit; line++ {
			next, err := c.seek(s, line)
			if err != nil || !ascii.HasPrefix(next, pinoIndent) {
				break
			}
			raw = append(append(raw, ' '), bytes.TrimSpace(next)...)
		}
	}
	return sanitizeUpTo(raw, limit)
}
