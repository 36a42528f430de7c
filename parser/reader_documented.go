package parser

import (
	"bytes"
	"cmp"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/exact"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// This file reads the documented statements. Only the user's formats and event lines come before them.

// readDocumentedLine reads a line that has a statement inside its envelopes. Otherwise it leaves it unchanged.
func (p *reader) readDocumentedLine(s []byte, it *item.Item) bool {
	s = replaceSpaces(s)
	mayMatch := p.exact.MayMatch(withoutJournalBytes(s))
	if !mayMatch || bytes.Contains(s, []byte(`"kind":"`)) && p.isEventLine(s) {
		return false
	}

	x, extra, yearless := item.Item{Line: it.Line, Row: -1}, len(p.Extra), p.Clock.Yearless
	p.envelopes.Walked, p.mayBeStated = nil, true
	got := p.readRecord(s, &x)
	p.mayBeStated = false

	// The other records of a batch have been read too.
	if got == item.Raft {
		*it = x
		return true
	}

	p.Extra, p.Clock.Yearless, p.Clock.Style, p.rec.Msg = p.Extra[:extra], yearless, 0, nil
	return false
}

// withoutJournalBytes returns the text that a record of journald has as numbers, or else the line.
func withoutJournalBytes(line []byte) []byte {
	if message := envelope.JournalBytes(line); message != nil {
		return message
	}
	return line
}

// isEventLine reports whether a line is one of raftdiag's own events, which a logger may give any text.
func (p *reader) isEventLine(s []byte) bool {
	object := bytes.IndexByte(s, '{')
	return object >= 0 && p.events.ReadObject(s[object:], &item.Item{}) == item.Raft
}

// readDocumented reads a record that is a statement.
func (p *reader) readDocumented(rec *envelope.Record, it *item.Item) bool {
	m, _ := p.exact.Find(rec)
	if m.Record == nil || !p.meaning.TakeStated(m.Record, rec) {
		return false
	}

	// Servers log "stopping node" and "applied" too, so such lines count only among other statements.
	isOfProgram := p.use.IsOfProgram()
	if rec.IsKnownSystem() && !isOfProgram && !p.meaning.IsCertain() {
		return false
	}

	p.dateByPrefix(rec, m.Prefix)
	p.notice |= mentionsRaft
	if p.meaning.ShowsRaft() || p.reading.IsStated() {
		p.notice |= isCertain
	}
	if p.meaning.IsCertain() {
		p.notice |= isSelfEvident
	}
	if p.meaning.WantsSurvey(p.use) && !(p.reading.IsClosed() && isOfProgram) {
		p.notice |= wantsSurvey
	}
	if p.sampled != nil {
		*p.sampled = append(*p.sampled, p.meaning.Sample(rec))
	}

	mayCount := isOfProgram || p.meaning.IsCertain() || isResult(m.Stage.Text)
	return (mayCount || p.sampled != nil) && p.meaning.Read(rec, it, p.log)
}

// dateByPrefix takes the time of a record from a prefix that no envelope knows. It outranks that of a collector if it is complete.
func (p *reader) dateByPrefix(rec *envelope.Record, prefix []byte) {
	if len(prefix) == 0 || rec.Body != nil && rec.Time != model.NoStamp {
		return
	}

	around := p.envelopes.ParsePrefix(prefix, rec.Time != model.NoStamp)
	if around.Time != model.NoStamp && (rec.Time == model.NoStamp || around.Guess == stamp.Exact) {
		rec.Time, rec.Guess = around.Time, around.Guess
	} else if rec.Time == model.NoStamp {
		rec.Time, _ = p.meaning.ReadTime(bytes.TrimLeft(prefix, "[ "))
	}
	rec.Level = cmp.Or(rec.Level, around.Level)
}

// noteFlawedStatement notes a record that nothing has read, if it has the text of a statement. Only the log of a program is searched
// for the text: elsewhere it must end the line, as it does if a logger drops the fields.
func (p *reader) noteFlawedStatement(rec *envelope.Record, isOfProgram bool) {
	if rec.IsKnownSystem() || !isOfProgram && !exact.EndsWithText(rec) {
		return
	}

	m, ok := p.exact.Find(rec)
	if !ok || m.Record != nil {
		return
	}

	// A type that Raft lacks is that of another protocol, and no bad value.
	flaw := item.StatementFlaw{Key: m.Lacks, IsMissing: m.Value == nil || m.Lacks == stage.MessageType}
	if m.Value != nil {
		flaw.Value = item.Quotable(m.Lacks, m.Value)
	}

	key := flawedStatement{m.Stage, flaw}
	if p.flawed = p.flaws[key]; p.flawed == nil {
		if p.flaws == nil || len(p.flaws) > record.MaxCached {
			p.flaws = map[flawedStatement]*item.Shape{}
		}
		p.flawed = &item.Shape{Statement: &item.Statement{Text: m.Stage.Text, Flaws: []item.StatementFlaw{flaw}}, IsAdditional: true}
		p.flaws[key] = p.flawed
	}
}

// A flawedStatement identifies the shape of such records, which they share so that the filter can skip them.
type flawedStatement struct {
	stage *stage.Stage
	flaw  item.StatementFlaw
}
