package exact

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Finder examines one line at a time. It is not safe for concurrent use. Its caches never change the result for a line.
type Finder struct {
	scanner       *record.Scanner
	readDescribed func(text []byte, e *model.Event) bool

	// These are about the current line.
	text    []byte // that was scanned
	isKeyed bool   // see place
	record  *record.Record
	found   []int32
	numbers []byte // the values of a described message, as text
}

// NewFinder returns a finder. mapped has the user's meanings of some keys, and may be nil. readDescribed reads the output of
// raft.DescribeMessage.
func NewFinder(mapped map[string]v.Field, readDescribed func([]byte, *model.Event) bool) *Finder {
	return &Finder{scanner: record.NewScanner(mapped), readDescribed: readDescribed}
}

// A Match is a line with the text of a statement.
type Match struct {
	Stage  *stage.Stage
	Prefix []byte // what no envelope has taken from before the text

	// Record is nil if the line is not that statement. It is valid until the next line.
	Record *record.Record

	// Without a Record, Lacks is the defining key that is missing. If it has a bad value instead, that is Value.
	Lacks stage.Key
	Value []byte
}

// MayMatch reports whether a line that still has its envelopes may be a statement.
func (f *Finder) MayMatch(line []byte) bool {
	if !bytes.Contains(line, []byte("node")) {
		return false
	}
	f.found = texts.Find(line, f.found[:0])
	return len(f.found) > 0
}

// EndsWithText reports whether the message of a record ends with the text of a statement, as it does if a logger drops the fields.
func EndsWithText(rec *envelope.Record) bool {
	return slices.ContainsFunc(stage.All, func(s *stage.Stage) bool { return ascii.HasSuffix(rec.Msg, s.Text) })
}

// Find reports whether a record has the text of a statement, and reads it.
func (f *Finder) Find(rec *envelope.Record) (m Match, ok bool) {
	at, ok := f.findText(rec)
	if !ok {
		return m, false
	}

	m = Match{Stage: at.stage, Prefix: at.prefix}
	f.scan(rec, at)
	f.record.Stated = record.Stated{Stage: at.stage}
	if m.Lacks, m.Value, ok = f.readFields(); ok {
		m.Record = f.record
	}
	return m, true
}

// Record returns the fields of the last line in which Find has found a text.
func (f *Finder) Record() *record.Record { return f.record }

// scan reads the fields of a line. The prefix is left out, so that nothing in it can change how they are read.
func (f *Finder) scan(rec *envelope.Record, at place) {
	part := envelope.Record{Msg: at.text, IsCut: rec.IsCut, Envelope: rec.Envelope}
	switch {
	case at.isKeyed:
		part.Body = at.text
	case len(at.text) == len(at.stage.Text):
		part.Fields = rec.Fields
	default:
		part.Fields = contextOf(rec, at.text)
	}

	f.text, f.isKeyed, f.record = at.text, at.isKeyed, f.scanner.Scan(&part, nil)
	f.record.Counter, _ = record.CutCounter(rec.Msg)
}

// contextOf returns the fields that a span or a logger's context may supply to a text that has fields of its own.
func contextOf(rec *envelope.Record, text []byte) (fields []envelope.Field) {
	for _, key := range [...]stage.Key{stage.Node, stage.Group} {
		isInText := bytes.Contains(text, []byte(key.String()+"=")) || bytes.Contains(text, []byte(`"`+key.String()+`":`)) ||
			bytes.Contains(text, []byte(" "+key.String()+": "))
		if value := rec.Get(key.String()); value != nil && !isInText {
			fields = append(fields, envelope.Field{Key: []byte(key.String()), Value: value})
		}
	}
	return fields
}
