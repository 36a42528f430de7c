package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/internal/input/testrecord"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/exact"
	"github.com/raftdiag/raftdiag/parser/internal/guess"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
	"github.com/raftdiag/raftdiag/parser/internal/messages"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/status"
)

// A reader turns lines into items, one at a time, by choosing among the readers of the internal packages. Its state is only
// a cache: no line affects the result of the next.
type reader struct {
	item.Context
	setting

	envelopes *envelope.Reader
	events    *events.Reader
	messages  *messages.Reader
	rules     *rules.Reader
	exact     *exact.Finder
	meaning   *meaning.Reader
	guess     *guess.Reader

	mapper  *mapper        // nil without a mapping
	custom  *rules.Formats // the envelopes and format files of the user; nil for none
	filter  *filter        // nil if all lines are parsed
	outputs status.Finder  // of status commands, in the block

	rec     envelope.Record // the line without its envelopes
	deeper  envelope.Record // a record that was found within it
	outer   envelope.Record // the data from user-defined envelopes
	hit     *rules.Rule     // the rule that matched the line
	byRules item.Item       // the result of the rules, kept while other readers are tried

	opened  []byte                          // the line before its envelopes were stripped
	notice  notice                          // about the line
	unread  item.Item                       // it counts the line's statement, if it has a Shape
	flawed  *item.Shape                     // the line has the text of a documented statement, and is none; may be nil
	flaws   map[flawedStatement]*item.Shape // a cache
	sampled *[]meaning.Line                 // collects the records of the line, if a sample is taken

	joined      []byte      // buffer of joinRecord
	strayLines  []strayLine // lines between the parts of the joined line
	repaired    []byte      // buffer of repair
	cutInText   bool        // the repaired line may have been truncated inside a string
	mayBeStated bool        // the line may be a documented statement
	isRepairing bool        // the repaired line is being parsed
}

// A setting holds the properties of the current block that affect parsing.
type setting struct {
	log          int // the order of the first piece of its log
	dayOrder     stamp.DayOrder
	isAtStart    bool // near the start of the source, where lines of any level can be hints
	hasRuleLines bool // rules matched lines of the source
	isSampling   bool

	reading *meaning.Reading
	use     meaning.Use
}

// reader makes a reader that knows the formats.
func (f *Described) reader() *reader {
	p := &reader{Context: *item.NewContext()}
	p.rules = rules.NewReader(&p.Context, f.formats())
	p.envelopes = envelope.NewReader(p.Names, &p.Clock, p.rules.HasRuleText)
	p.events = events.NewReader(&p.Context, p.envelopes)
	p.messages = messages.NewReader(&p.Context, p.envelopes, p.events)
	p.reading = f.byWords()
	p.exact = exact.NewFinder(p.reading.MappedKeys(), p.messages.ReadDescribedHeader)
	p.meaning = meaning.NewReader(&p.Context, p.reading)
	p.guess = guess.NewReader(&p.Context)
	p.mapper = newMapper(f.mappedRules(), p.reading)
	if f.formats().HasOwn() {
		p.custom = f.formats()
	}
	return p
}

// readLine parses one line, without its newline, into an item that must be zero except for its Line.
func (p *reader) readLine(s []byte, it *item.Item) item.Outcome {
	if p.mapper != nil && p.readMapped(s, it) {
		return item.Raft
	}

	s = p.trimLine(s)
	if p.readMessageLine(s, it) {
		return item.Raft
	}
	return p.dateByMapping(p.readAnyLine(s, it), it)
}

// trimLine strips trailing blanks and any frame from a line.
func (p *reader) trimLine(s []byte) []byte {
	p.Clock.Style = 0
	isPadding := func(c byte) bool { return c == '\r' || c == ' ' || c == 0 }
	for n := len(s); n > 0 && isPadding(s[n-1]); n-- {
		s = s[:n-1]
	}

	if len(s) > 0 && (s[0] == '\r' || s[0] == escape) {
		s = trimCursorMoves(s)
	}

	if len(s) > 0 && s[0] == ' ' {
		s = trimLineNumber(s)
	}

	mayHaveFrame := len(s) > 0 && (frameEnds[s[len(s)-1]] || s[0] == '>')
	if mayHaveFrame && p.custom == nil {
		s = trimFrame(s)
	}
	return s
}

// A verdict classifies a parsed line.
type verdict struct {
	outcome        item.Outcome
	isUnknownError bool
	isFailure      bool // see isUnexplainedFailure
	hasCrashMark   bool
	env            envelope.Kind // of such an error or failure
	notice         notice
}

// readAndGuess is readAnyLine, and also guesses failures and hints from lines that match no rule.
func (p *reader) readAndGuess(s []byte, it *item.Item) verdict {
	p.rec.Msg, p.hit, p.Clock.Style, p.notice, p.unread.Shape, p.flawed = nil, nil, 0, 0, nil, nil
	got := p.readAnyLine(s, it)
	v := verdict{outcome: got, notice: p.notice}
	v.hasCrashMark = p.reading.IsDeclared() && !(got == item.Raft && isDeclared(it)) && hasCrashMark(s)
	v.isUnknownError, v.isFailure = p.isUnknownError(got, it), p.isUnexplainedFailure(got, it)
	if v.isUnknownError || v.isFailure {
		v.env = p.rec.Envelope
	}

	if p.rec.Msg != nil {
		isUnread := got == item.NotRaft || it.Dialect == dialect.Freeform && it.Event.Kind != model.SendFailed &&
			(it.Shape == nil || !it.Shape.IsFailure)
		isGuessed := it.Dialect == dialect.None || item.IsUnrecognised(it) && p.hit == nil
		mayBeHint := p.rec.Level >= model.Warn || p.isAtStart
		known := len(p.Extra)
		p.guess.AddFailures(&p.rec, guess.Wanted{
			OwnFailure:   isUnread || it.Event.Symptom == &item.OtherLine,
			Hint:         (isUnread || isGuessed) && mayBeHint,
			OnlyRaftHint: p.hasRuleLines,
		})
		p.completeFromPrefix(p.Extra[known:])
	}

	if p.unread.Shape != nil && (got == item.NotRaft || item.IsUnrecognised(it)) {
		p.Extra = append(p.Extra, p.unread)
	}
	if p.flawed != nil && (got == item.NotRaft || item.IsUnrecognised(it)) {
		p.Extra = append(p.Extra, item.Item{Role: item.UnreadLine, Shape: p.flawed})
	}

	it.Style = p.Clock.Style
	for i := range p.Extra {
		p.Extra[i].Style = it.Style
	}
	return v
}

// readAnyLine is the general path for a trimmed line that readMessageLine rejected.
func (p *reader) readAnyLine(s []byte, it *item.Item) item.Outcome {
	p.envelopes.Walked = nil
	s = trimErased(s)
	if len(s) < 8 {
		if len(s) > 0 && (s[len(s)-1] == ']' || s[len(s)-1] == '-') {
			return p.messages.ReadShortPart(s, it)
		}
		return item.NotRaft
	}

	if ascii.HasPrefix(s, "{"+testrecord.Key) { // it may quote any error; see readTestLine
		return item.NotRaft
	}
	if !ascii.IsDigit(s[0]) && s[0] != '{' && p.readHeading(s, it) {
		return item.Raft
	}

	got := item.NotRaft
	if p.custom != nil {
		got = p.readDescribed(s, it)
	} else if !p.IsCut && envelope.HasSystemHead(s) && p.readServerLine(s, it) {
		got = item.Raft
	} else {
		got = p.readBuiltin(s, it)
	}

	if got == item.Raft && it.Event.Kind == model.Panicked {
		p.addPanicViolation(it)
	}
	return got
}

// readBuiltin parses a line in a built-in format. If no dialect matches, it repairs copy damage and tries again.
func (p *reader) readBuiltin(s []byte, it *item.Item) item.Outcome {
	before := len(p.Extra)
	got := p.readAsWritten(s, it)
	if got == item.Raft && isExact(it.Dialect) {
		return got
	}
	if got == item.Unreadable && it.Dialect == dialect.Events && startsPlainObject(s) {
		return got // a truncated event: repairing it could yield a wrong number
	}

	isCompleteObject := got == item.Raft && len(p.envelopes.Walked) == len(s)
	if isCompleteObject && bytes.IndexByte(s, '\\') < 0 && isPlainASCII(s) {
		return got // it cannot contain an escaped record
	}

	repaired := p.repair(s)
	if repaired == nil {
		return got
	}

	other, extra := item.Item{Line: it.Line, Row: -1}, len(p.Extra)
	p.isRepairing, p.rules.IsCutInText = true, p.cutInText
	again := p.readAsWritten(repaired, &other)
	p.isRepairing, p.rules.IsCutInText = false, false
	isBetter := again == item.Raft

	switch {
	case !isBetter:
	case other.Dialect == dialect.None:
		isBetter = got == item.NotRaft || it.Event.Symptom == &item.OtherLine && other.Event.Symptom != &item.OtherLine
	case other.Dialect == dialect.Freeform:
		isBetter = got != item.Raft || it.Dialect != dialect.Freeform
	}

	if !isBetter {
		p.Extra = p.Extra[:extra]
		return got
	}

	p.Extra = append(p.Extra[:before], p.Extra[extra:]...)
	*it = other
	if it.Event.Time == model.NoStamp && s[0] != '{' && repaired[0] == '{' { // repair dropped a partial timestamp
		head, _, _ := bytes.Cut(s, []byte(`,"`))
		if at := bytes.IndexByte(head, ':') - 2; at >= 0 {
			if since, n := stamp.ReadTimeOfDay(head[at:]); n > 0 {
				it.Event.Time, it.Guess = p.Clock.FromTimeOfDay(since), stamp.DayGuessed
			}
		}
	}
	return item.Raft
}

// startsPlainObject reports whether s starts a JSON object without CSV quoting, HTML entities or typographic characters.
func startsPlainObject(s []byte) bool {
	return ascii.HasPrefix(s, `{"`) && !ascii.HasPrefix(s, `{""`) && isPlainASCII(s)
}

// readAsWritten parses a line without repairing it.
func (p *reader) readAsWritten(s []byte, it *item.Item) item.Outcome {
	if p.readDocumentedLine(s, it) {
		return item.Raft
	}

	p.envelopes.Walked = nil
	other, byRules := &p.byRules, item.NotRaft // the result of the packs' rules
	if p.custom == nil && envelope.HasSystemHead(s) {
		*other = *it
		more, guessed := len(p.Extra), p.Clock.Yearless
		byRules = p.readRecord(s, other)
		known := dialect.IsFinal(other.Dialect, s) || other.Dialect == dialect.None && p.rec.IsKnownSystem()
		if byRules == item.Raft && known && other.Part == item.NoPart {
			*it = *other
			return item.Raft
		}
		if len(p.Extra) > more || other.Dialect == dialect.Freeform {
			p.Extra, byRules = p.Extra[:more], item.NotRaft // readRecord runs again below
		}
		p.envelopes.Walked, p.Clock.Yearless = nil, guessed
	}

	got := p.messages.ReadLine(s, it, &p.rec)
	if got == item.Unreadable && (bytes.Contains(s, []byte("{}")) || bytes.Contains(s, []byte("{:?}"))) {
		return item.NotRaft // source code, or a text about logs
	}

	if got == item.Raft && it.Role == item.OnlyGroup && it.Event.Group == "" {
		// A library's line has its group, and with raft-rs its node, in the envelope.
		saved := *it
		*it = item.Item{Line: saved.Line, Row: -1}
		if p.readRecord(s, it) == item.Raft && it.Dialect != dialect.None && it.Event.Group != "" {
			return item.Raft
		}
		*it = saved
		it.CopySlogContext(&p.rec)
		return item.Raft
	}

	if got == item.NotRaft {
		got = p.events.ReadRespelled(s, it)
		if got != item.NotRaft {
			return got
		}
	}

	if got == item.NotRaft && byRules == item.Raft {
		*it = *other
		return item.Raft
	}

	if got == item.NotRaft {
		writer, stamp := it.Event.Writer, it.Event.Time
		got = p.readRecord(s, it)
		if got == item.Raft {
			return got
		}
		it.Event = model.Event{Time: stamp, Writer: writer}
	} else if got == item.Unreadable && p.readsAsMessage(s, it) {
		return item.Raft
	} else if (got == item.Unreadable || it.Event.Kind == model.SendFailed) && messages.HasDescribedMessage(s) {
		// DescribeMessage output after a Ready loop's text has more detail.
		other := item.Item{Line: it.Line, Row: -1}
		if p.readRecord(s, &other) == item.Raft && other.Part == item.MessagePart {
			*it = other
			return item.Raft
		}
		p.Extra = p.Extra[:0]
	}
	return got
}
