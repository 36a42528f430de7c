package parser

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/flat"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// RecordStats describe the Raft messages in the structured records of a source.
type RecordStats struct {
	Messages   int64 `json:",omitempty"`
	TypeInText int64 `json:",omitempty"` // those whose type is in the text, and so may have a log statement of its own
	OfPaper    int64 `json:",omitempty"` // those without the types and the fields of etcd's raft and raft-rs

	// The fields that any append has, and any response to one.
	OfAppends, OfResponses model.Field `json:",omitempty"`

	// GuessedLines counts the lines whose meaning was guessed. One line may give several events.
	GuessedLines int64 `json:",omitempty"`
	lastGuessed  int64

	// Guessed counts their events, and GuessedWrites the messages and proposals among those.
	Guessed, GuessedWrites int64 `json:",omitempty"`
	GuessedMessages        int64 `json:",omitempty"` // the messages alone

	// IsStated is set if the log has documented statements, and those outrank all guesses, even if it has no message.
	IsStated bool `json:",omitempty"`

	// HasOtherKeys is set if a statement has a key without a meaning. See [Result.FindGroupKey].
	HasOtherKeys bool `json:",omitempty"`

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

func (s *RecordStats) addMessage(it *item.Item) {
	if !it.Shape.IsDocumented && !it.Shape.IsWhole && !it.Shape.IsMapped {
		s.GuessedMessages++
	}
	e := &it.Event
	s.Messages++
	if it.Shape.IsOfOneType {
		s.TypeInText++
	}
	if !it.Shape.IsOfLibrary {
		s.OfPaper++
	}
	if doubt := it.Shape.Problem; doubt != "" {
		s.Ambiguous.add(e.Pos.Line, doubt)
	}

	switch e.Type {
	case model.MsgApp:
		s.OfAppends |= e.Set
	case model.MsgAppResp:
		s.OfResponses |= e.Set
	}
}

// addStatement notes the event of a statement or of a guess.
func (s *RecordStats) addStatement(it *item.Item) {
	e, shape := &it.Event, it.Shape
	isProposal := e.Kind == model.Proposing || e.Kind == model.Proposed || e.Type == model.MsgProp
	s.HasOtherKeys = s.HasOtherKeys || shape.HasOtherKeys
	if shape.IsDocumented || shape.IsWhole || shape.IsMapped || shape.IsAdditional {
		return
	}

	if e.Pos.Line != s.lastGuessed {
		s.GuessedLines++
		s.lastGuessed = e.Pos.Line
	}

	s.Guessed++
	if shape.IsMessage || isProposal {
		s.GuessedWrites++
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
	return "raftdiag formats learn --mapping " + shell.Files(s.name) + " drafts a mapping"
}

// quoteRecord returns a line of a structured log with all its fields, which are the evidence.
func (r *Result) quoteRecord(c *cursor, s *source, line int64, raw []byte) string {
	const limit = 3 * maxQuote
	records := r.formats.flattenOTLP(raw)
	switch {
	case len(records) == 1:
		raw = []byte(records[0])
	case len(records) > 1: // a batch, whose records could not be told apart after a cut
		raw = nil
		for i := 0; i < len(records) && len(raw) <= limit; i++ {
			raw = append(raw, r.Mask(records[i])+" "...)
		}
	case isPinoHead(raw):
		raw = joinBelow(c, s, line, raw, func(next []byte) bool { return ascii.HasPrefix(next, pinoIndent) })
	case r.formats.mappedRules() != nil && opensStruct(raw):
		raw = joinBelow(c, s, line, raw, flat.Continues)
	}
	return sanitizeUpTo(r.Masker().shorten(raw, limit), limit)
}

// opensStruct reports whether a line ends as the first one of a struct does that is printed on several.
func opensStruct(line []byte) bool {
	line = bytes.TrimSpace(line)
	return len(line) > 0 && strings.IndexByte("{[(,:", line[len(line)-1]) >= 0
}

// joinBelow returns a line with the following ones that continue it.
func joinBelow(c *cursor, s *source, line int64, raw []byte, continues func(next []byte) bool) []byte {
	raw = bytes.Clone(bytes.TrimRight(raw, "\r\n"))
	for line++; line <= s.lines && len(raw) < maxLine; line++ {
		next, err := c.seek(s, line)
		if err != nil || !continues(next) {
			break
		}
		raw = append(append(raw, ' '), bytes.TrimSpace(next)...)
	}
	return raw
}

// flattenOTLP returns the records in a line of OpenTelemetry as key=value, since most of it is markup. It returns nil for any other
// line. f may be nil.
func (f *Described) flattenOTLP(raw []byte) (records []string) {
	if !ascii.HasPrefix(raw, `{"resourceLogs"`) {
		return nil
	}

	p := f.reader()
	first := *p.openRecord(raw)
	for _, rec := range append([]envelope.Record{first}, p.envelopes.Waiting...) {
		line := fmt.Appendf(nil, "%s %s", rec.Time, rec.Msg)
		for _, field := range rec.Fields {
			line = fmt.Appendf(line, " %s=%.256s", field.Key, field.Value)
		}
		records = append(records, string(line))
	}
	return records
}

// maxFreeformExamples limits the examples in freeformNote.
const maxFreeformExamples = 3

// countFreeform counts heuristically parsed lines, and keeps a few of different kinds as examples.
func (s *source) countFreeform(e *model.Event) {
	if e.Pos.Line != s.lastFreeformLine {
		s.freeformLines++
		s.lastFreeformLine = e.Pos.Line
	}
	if len(s.examples) >= maxFreeformExamples {
		return
	}

	kind := fmt.Sprint(e.Kind, e.Type)
	for _, o := range s.examples {
		if o.kind == kind {
			return
		}
	}
	s.examples = append(s.examples, freeformExample{e.Pos.Line, kind, *e})
}

// A freeformExample is a heuristically parsed line and its interpretation.
type freeformExample struct {
	line  int64
	kind  string
	event model.Event
}

// describe prints the event with the names of its nodes. It may lack that of its writer, which the stream's reading has.
func (x *freeformExample) describe(res *resolver) string {
	e := &x.event
	names := namesIn(e)
	if res != nil && res.reading != nil {
		for _, id := range []model.NodeID{e.From, e.To, e.Peer, e.Lead, e.Vote} {
			if name := res.reading.NameOf(id); name != "" {
				names.Add(name)
			}
		}
	}
	return names.Replace(e.String())
}

// freeformNote describes how much of a log was parsed heuristically.
func (s *source) freeformNote(res *resolver) string {
	if s.restored != nil {
		return s.restored.freeformNote
	}

	var b strings.Builder
	fmt.Fprintf(&b, "%s was parsed heuristically: %d of %s", s.name, s.freeformLines, count(s.lines, "line"))
	for i, o := range s.examples {
		if i == 0 {
			b.WriteString("; for example ")
		} else {
			b.WriteString(", ")
		}
		fmt.Fprintf(&b, "line %d as %q", o.line, o.describe(res))
	}

	b.WriteString(" (hint: raftdiag explain logging shows how to log exact events)")
	return b.String()
}
