package parser

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/payload"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// This file tells package payload what the parser reads in a statement or a mapped line, so that a masked line has the same meaning.

// maxProbedBytes limits the memory for the words that a mapping reads in earlier lines.
const maxProbedBytes = 8 << 20

// Line returns a line or a record without users' data. Credentials stay.
func (m *Masker) Line(line string) string {
	m.mu.Lock()
	defer m.mu.Unlock()

	if l, ok := m.readMapped(line); ok {
		return l.Mask()
	}
	return payload.MaskRead(line, m.readStatement)
}

// IsListed reports whether a record is a statement or a mapped line, which shows only the fields on a list.
func (m *Masker) IsListed(record string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()

	return m.isMapped(record) || payload.IsStatement(record)
}

// maskIfListed masks a statement, a mapped line or openraft's entries as they are in a file, and does no more than that, since it is
// called for each line.
func (m *Masker) maskIfListed(raw []byte) []byte {
	line := string(restoreColours(spellJournalBytes(raw)))
	if records := m.formats.flattenOTLP(raw); records != nil && payload.IsStatement(records[0]) {
		line = records[0]
	}

	m.mu.Lock()
	defer m.mu.Unlock()

	var masked string
	if l, ok := m.readMapped(line); ok {
		masked = l.Mask()
	} else {
		masked = payload.MaskFields(line, m.readStatement)
	}

	if masked == line {
		return raw
	}
	return ascii.CloneWithSpareCapacity([]byte(masked))
}

// Mask returns a line without users' data, as the logs' mapping and format files read it. Credentials stay.
func (r *Result) Mask(line string) string { return r.Masker().Line(line) }

// Masker returns the masker for the lines of these logs.
func (r *Result) Masker() *Masker {
	r.maskerOnce.Do(func() { r.masker = NewMasker(r.formats) })
	return r.masker
}

// MaskedQuote returns the [model.Quote.Masked] of a line.
func (r *Result) MaskedQuote(line string) string {
	if !r.Masker().IsListed(line) {
		return ""
	}

	// Redaction rewrites both texts, and most statements have nothing to mask.
	masked := r.Mask(line)
	if masked == payload.Mask(line) {
		return ""
	}
	return masked
}

// MaskFlat masks the flat form of the record at a position, for a table of samples.
func (r *Result) MaskFlat(at model.Position, flat string) string {
	// The flat form has the keys of nested values, which may be data too, and a long one may have lost its text.
	m, whole := r.Masker(), ""
	isListed := m.IsListed(flat)
	if isListed || len(flat) > maxQuote {
		whole = r.Text(at)
	}

	switch {
	case whole != "" && m.IsListed(whole):
		return m.flatten(m.Line(whole))
	case isListed:
		return m.Line(flat)
	}
	return payload.MaskSample(flat)
}

func (m *Masker) flatten(record string) string {
	m.mu.Lock()
	defer m.mu.Unlock()

	return mapped.Flatten(m.reader().withoutRuntimeEnvelope([]byte(record)))
}

// shorten returns a statement or a mapped line of at most limit bytes that can still be masked. Other lines stay as they are.
func (m *Masker) shorten(raw []byte, limit int) []byte {
	if len(raw) <= limit || !m.IsListed(string(raw)) {
		return raw
	}

	m.mu.Lock()
	short := string(raw)
	if l, ok := m.readMapped(short); ok {
		short = l.Shorten(limit)
	} else {
		short = payload.Shorten(short, m.readStatement, limit)
	}
	m.mu.Unlock()

	if len(short) > limit || !m.IsListed(short) {
		short = m.Line(string(raw))
	}
	return []byte(short)
}

// The following methods need m.mu.

func (m *Masker) reader() *reader {
	if m.parser == nil {
		m.parser = m.formats.reader()
	}
	return m.parser
}

// readStatement returns what the parser takes from a line with the text of a statement.
func (m *Masker) readStatement(line string) (read payload.Reading) {
	p := m.reader()
	text := replaceSpaces(ascii.CloneWithSpareCapacity([]byte(line)))
	if head, rest, _ := bytes.Cut(text, []byte("\n")); isPinoHead(head) {
		text, _, _ = p.joinPinoFields(head, rest)
	}
	if bytes.Contains(text, []byte(`"kind":"`)) && p.isEventLine(text) {
		return payload.Reading{IsEvent: true}
	}

	p.envelopes.Walked = nil
	rec := p.openRecord(text)
	p.envelopes.Waiting = p.envelopes.Waiting[:0]

	found, hasText := p.exact.Find(rec)
	if !hasText {
		return read
	}

	read.Writer, read.IsGuessed = rec.Writer, found.Record == nil
	slots := p.exact.Record()
	for i, x := range slots.Slots {
		if slots.Stated.Uses(i) && x.Key.Field != vocabulary.Time || read.IsGuessed && mayBeGuessed(x) {
			read.Fields = append(read.Fields, payload.ReadField{Path: x.Key.Path, Value: string(x.Value)})
		}

		// A key such as host beside the statement's own is not a collector's.
		if string(x.Value) == rec.Writer && !strings.HasPrefix(x.Key.Path, "kubernetes.") {
			read.Writer = ""
		}
	}
	return read
}

// mayBeGuessed reports whether the guesser may read a slot as a part of a Raft message.
func mayBeGuessed(x record.Slot) bool {
	switch field := x.Key.Field; {
	case field == vocabulary.Type || field == vocabulary.Way || field == vocabulary.Role:
		return isRaftWord(x.Value)
	case field == vocabulary.Entries || field.IsNumber():
		return x.Class == record.Number
	case field.IsFlag():
		return x.Class == record.Flag
	default:
		return field.IsNode() && (x.Class == record.Number || x.Class == record.Name)
	}
}

// isRaftWord reports whether a value is the name of a message, a role, a direction or an outcome.
func isRaftWord(value []byte) bool {
	phrase := vocabulary.Parse(value)
	return record.ClassOf(value).IsToken() && (phrase.Naming != 0 || phrase.Role != model.UnknownRole || !phrase.Says(vocabulary.Unlisted)) &&
		len(vocabulary.Split(value)) > 0 && !bytes.ContainsAny(value, ascii.Digits)
}

func (m *Masker) isMapped(line string) bool { return m.capture(payload.WithoutColour(line)) != nil }

// capture returns all that the mapping takes from a line, or nil if no rule fits.
func (m *Masker) capture(line string) []string {
	if m.matcher == nil {
		return nil
	}

	text := m.reader().withoutRuntimeEnvelope([]byte(line))
	if values := m.matcher.Capture(text); values != nil {
		return append(values, m.reader().readCollectorName(text))
	}
	return nil
}

// readMapped reports whether a rule of the mapping fits a line, and finds the words that it reads.
func (m *Masker) readMapped(line string) (payload.Mapped, bool) {
	if m.matcher == nil {
		return payload.Mapped{}, false
	}

	line = payload.WithoutColour(line)
	values := m.capture(line)
	if values == nil {
		return payload.Mapped{}, false
	}

	// Most lines differ from an earlier one only in their digits.
	l := payload.Mapped{Line: line, ReadsAlike: func(other string) bool { return slices.Equal(m.capture(other), values) }}
	key := values[0] + " " + strings.Map(zeroDigit, line)
	if l.Read = m.probed[key]; len(l.Read) != len(line) {
		m.probedBytes += len(key)
		if m.probedBytes > maxProbedBytes {
			clear(m.probed)
			m.probedBytes = 0
		}
		l.Read = l.FindRead()
		m.probed[key] = l.Read
	}
	return l, true
}

func zeroDigit(c rune) rune {
	if '0' <= c && c <= '9' {
		return '0'
	}
	return c
}

// MaskUnknown masks each value of a flat line that is under a key without a known meaning, unless it looks like one of Raft.
func MaskUnknown(flat string) string {
	return payload.MaskValues(flat, func(key, value string) bool {
		field := vocabulary.KeyOf(vocabulary.Split([]byte(key))).Field
		x := record.Slot{Key: &record.Key{Key: vocabulary.Key{Field: field}}, Value: []byte(value), Class: record.ClassOf([]byte(value))}

		isNodeName := field.IsNode() && x.Class.IsToken() || field == vocabulary.Voters || field == vocabulary.Peers
		isTypeName := field == vocabulary.Type && x.Class == record.Word
		return isNodeName || isTypeName || mayBeGuessed(x) || isRaftWord(x.Value)
	})
}
