package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// This file passes the lines that no rule has matched to package meaning.

// A notice is what a line means for the sample of its log. See read_sample.go.
type notice uint8

const (
	mentionsRaft  notice = 1 << iota
	isCertain            // it is a message that only a Raft logs
	isSelfEvident        // it is a library's message or a documented one
	wantsSurvey
)

// setReading makes the reader follow a reading for the log of an order.
func (p *reader) setReading(r *meaning.Reading, log int) {
	p.reading, p.log, p.use = r, log, r.UseOf(log)
	p.meaning.SetReading(r)
}

// readStatement reads a record by the meaning of its shape. line is its text before the envelopes were stripped.
func (p *reader) readStatement(rec *envelope.Record, it *item.Item) bool {
	if rec.IsNested || rec.IsOfRustLibrary() || p.reading.IsClosed() {
		return false
	}

	readsAll := p.use.IsOfProgram() && !rec.IsKnownSystem()
	scansAll := (p.use != meaning.OnlyCertain || p.sampled != nil) && !rec.IsKnownSystem()
	if p.isSampling && !rec.IsKnownSystem() && (p.reading.MapsTexts() || p.meaning.MentionsRaft(rec)) {
		p.notice |= mentionsRaft
	}
	if !scansAll && !p.meaning.MayBeCertain(rec) {
		p.noteFlawedStatement(rec, false)
		return false
	}

	p.meaning.Scan(rec, p.header(rec))
	if p.meaning.IsCertain() {
		p.notice |= isCertain | mentionsRaft
	}
	if p.meaning.IsOfLibrary() {
		p.notice |= isSelfEvident
	}
	if !rec.IsKnownSystem() && p.meaning.WantsSurvey(p.use) {
		p.notice |= wantsSurvey
	}
	if p.sampled != nil && (scansAll || p.meaning.IsCertain()) {
		*p.sampled = append(*p.sampled, p.meaning.Sample(rec))
	}

	if (readsAll || p.meaning.IsCertain()) && p.meaning.Read(rec, it, p.log) {
		if !p.isRemarkOnStranger(rec, it) {
			return true
		}
		*it = item.Item{Line: it.Line, Row: -1}
	}

	p.noteFlawedStatement(rec, scansAll)
	if scansAll && p.sampled == nil {
		p.unread = item.Item{Role: item.UnreadLine, Event: model.Event{Time: rec.Time, Writer: rec.Writer}, Guess: rec.Guess}
		p.unread.Shape, p.unread.Event.Node = p.meaning.Unread()
	}
	return false
}

// header returns the text that the envelopes have taken from the start of the current line.
func (p *reader) header(rec *envelope.Record) []byte {
	if n := cap(p.opened) - cap(rec.Msg); n > 0 && n < len(p.opened) && len(rec.Msg) > 0 && &p.opened[n] == &rec.Msg[0] && !rec.IsWrapped {
		return p.opened[:n]
	}
	return nil
}

var signsOfVotes = map[model.Sign]bool{model.VoteAsked: true, model.VoteGranted: true, model.VoteRefused: true,
	model.VoteGot: true, model.VoteDenied: true}

// mayHaveMessage reports whether rules give a sign to lines that may contain a whole message.
func mayHaveMessage(s model.Sign) bool {
	return s == model.NoiseLine || s == model.AppendRefused || signsOfVotes[s]
}

// readWholeMessage replaces the symptom that a rule has made of a line, if that has a whole message or a failed check.
func (p *reader) readWholeMessage(rec *envelope.Record, it *item.Item) bool {
	if it.Event.Kind != model.SymptomSeen || !mayHaveMessage(it.Event.Symptom.Sign) || rec.IsNested || p.reading.IsClosed() {
		return false
	}
	if s := rec.Msg; !containsOneOf(s, "erm", "ommit") || !bytes.ContainsAny(s, "{[(=") {
		return false // no field of a message
	}

	p.meaning.Scan(rec, nil)
	if !p.meaning.IsWholeMessage() || !p.meaning.Read(rec, it, p.log) {
		return false
	}
	it.Dialect = dialect.Freeform
	return true
}

// addPanicViolation adds the violation of a Raft invariant that the text of a panic states.
func (p *reader) addPanicViolation(it *item.Item) {
	e := &it.Event
	x := item.Item{Row: -1, Dialect: dialect.Freeform, Envelope: it.Envelope}
	switch {
	case e.Kind != model.Panicked || e.Text == "":
		return
	case e.Text == "log not found": // hashicorp/raft needs an entry that its store had acknowledged
		x = *it
		x.Event.Kind, x.Event.Set, x.Role = model.SymptomSeen, model.HasText|model.HasSymptom, item.Plain
		x.Event.Symptom = &model.Symptom{Sign: model.EntriesLost, Level: model.Fatal}
	case p.guess.ReadHarnessLine([]byte(e.Text), &x):
	case p.meaning.ReadViolation([]byte(e.Text), &x):
	default:
		return
	}

	x.Event.Time, x.Event.Writer, x.Event.Group = e.Time, e.Writer, e.Group
	p.Extra = append(p.Extra, x)
}

// readRepeatedRecord is the fast path for a line of a program that is like an earlier one.
func (p *reader) readRepeatedRecord(s []byte, it *item.Item) bool {
	isSampled := p.sampled != nil && p.reading.IsStated() // the other lines of a sample are verified against its statements
	return p.use.IsOfProgram() && !isSampled && p.meaning.ReadRepeated(s, it, p.log)
}

// rememberRecord lets readRepeatedRecord read the lines that are like s, unless other numbers could make a rule match them.
func (p *reader) rememberRecord(s []byte, it *item.Item, v verdict) {
	isOnlyItem := it.Dialect == dialect.Fields && len(p.Extra) == 0 && v.notice&wantsSurvey == 0
	if isOnlyItem && p.use.IsOfProgram() && p.filter != nil && p.custom == nil && !p.rules.HasFitted {
		p.meaning.Remember(s, it, p.log)
	}
}

// readsAsMessage replaces it, a line that begins like another format and does not fit, if it is a message by its fields.
func (p *reader) readsAsMessage(s []byte, it *item.Item) bool {
	hasMisspeltKind := containsOneOf(s, `"kind"`) && containsOneOf(s, `"type"`)
	isBrokenEvent := it.Dialect == dialect.Events && (it.Flaw != events.UnknownKind || hasMisspeltKind)
	other, extra := item.Item{Line: it.Line, Row: -1}, len(p.Extra)
	if isBrokenEvent || !p.readStatement(p.openRecord(s), &other) || !other.Shape.IsCertain || p.meaning.IsCutShort() {
		p.Extra, p.unread.Shape = p.Extra[:extra], nil
		p.rec.Msg = nil
		return false
	}

	*it = other
	return true
}
