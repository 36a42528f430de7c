package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/guess"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/messages"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/status"
)

// A reader turns lines into items, one line at a time, by choosing among the readers of the internal
// packages. It remembers only what makes it fast: nothing of one line changes what the next one means.
type reader struct {
	item.Context
	setting

	envelopes *envelope.Reader
	events    *events.Reader
	messages  *messages.Reader
	rules     *rules.Reader
	guess     *guess.Reader

	custom  *rules.Formats // the envelopes and format files of the user; nil for none
	filter  *filter        // nil if all lines are parsed
	outputs status.Finder  // of status commands, in the block

	rec    envelope.Record // the line without its envelopes
	deeper envelope.Record // a record that was found within it
	outer  envelope.Record // what envelopes that the user describes said of the line
	hit    *rules.Rule     // the rule that read it
	asked  item.Item       // what the rules made of it before others were asked

	joined      []byte      // a line put together
	strayLines  []strayLine // lines that stood between its parts
	repaired    []byte      // a line without its damage
	cutInText   bool        // that line may have been cut within a string
	isRepairing bool        // it is being read
}

// A setting is what the reader knows of the block that it reads.
type setting struct {
	log           int // the order of the first piece of its log
	dayOrder      stamp.DayOrder
	isAtStart     bool // of its source: hints are taken from lines of any level
	skipsFreeform bool // the source is known to say nothing of Raft in words of its own
	hasRuleLines  bool // rules know lines of the source
}

// reader makes a reader that knows the formats.
func (f *Described) reader() *reader {
	p := &reader{Context: *item.NewContext()}
	p.rules = rules.NewReader(&p.Context, f.formats())
	p.envelopes = envelope.NewReader(p.Names, &p.Clock, p.rules.HasRuleText)
	p.events = events.NewReader(&p.Context, p.envelopes)
	p.messages = messages.NewReader(&p.Context, p.envelopes, p.events)
	p.guess = guess.NewReader(&p.Context)
	if f.formats().HasOwn() {
		p.custom = f.formats()
	}
	return p
}

// newReader makes a reader that knows only the built-in formats.
func newReader() *reader { return new(Described).reader() }

// readLine reads one line, without its newline, into an item that is zero but for
// its place.
func (p *reader) readLine(s []byte, it *item.Item) item.Outcome {
	if s = p.trimLine(s); p.readMessageLine(s, it) {
		return item.Raft
	}
	return p.readAnyLine(s, it)
}

// trimLine takes blanks and the frame of a table off a line.
func (p *reader) trimLine(s []byte) []byte {
	p.Clock.Style = 0
	for n := len(s); n > 0 && (s[n-1] == '\r' || s[n-1] == ' ' || s[n-1] == 0); n-- {
		s = s[:n-1]
	}
	if len(s) > 0 && (frameEnds[s[len(s)-1]] || s[0] == '>') && p.custom == nil {
		s = trimFrame(s)
	}
	return s
}

// A verdict is what a line was, beside its items.
type verdict struct {
	outcome        item.Outcome
	isUnknownError bool
	env            envelope.Kind // of such an error
}

// readAndGuess is readAnyLine. From a line that no rule knows, it also guesses failures and hints.
func (p *reader) readAndGuess(s []byte, it *item.Item) verdict {
	p.rec.Msg, p.hit, p.Clock.Style = nil, nil, 0
	got := p.readAnyLine(s, it)
	v := verdict{outcome: got}
	if p.isUnknownError(got, it) {
		v.isUnknownError, v.env = true, p.rec.Envelope
	}
	if p.rec.Msg != nil {
		isUnread := got == item.NotRaft || it.Dialect == dialect.Freeform
		isGuessed := it.Dialect == dialect.None || item.IsUnrecognised(it) && p.hit == nil
		p.guess.AddFailures(&p.rec, guess.Wanted{
			OwnFailure:   isUnread || it.Event.Symptom == &item.OtherLine,
			Hint:         (isUnread || isGuessed) && (p.rec.Level >= raftdiag.Warn || p.isAtStart),
			OnlyRaftHint: p.hasRuleLines,
		})
	}
	it.Style = p.Clock.Style
	for i := range p.Extra {
		p.Extra[i].Style = it.Style
	}
	return v
}

// readAnyLine reads a line that trimLine has returned and readMessageLine has left.
func (p *reader) readAnyLine(s []byte, it *item.Item) item.Outcome {
	p.envelopes.Walked = nil
	if len(s) < 8 {
		if len(s) > 0 && (s[len(s)-1] == ']' || s[len(s)-1] == '-') {
			return p.messages.ReadShortPart(s, it)
		}
		if len(s) > 0 && (s[len(s)-1] == ',' || s[len(s)-1] == '}' || s[len(s)-1] == ')') {
			return p.guess.ReadShortField(s, it)
		}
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
	if got == item.Raft && it.Event.Kind == raftdiag.Panicked {
		p.guess.AddPanicViolation(it)
	}
	return got
}

// readBuiltin reads a line in a format that is built in. One that says nothing is tried
// again without the damage that its text shows.
func (p *reader) readBuiltin(s []byte, it *item.Item) item.Outcome {
	before := len(p.Extra)
	got := p.readAsWritten(s, it)
	if got == item.Raft && it.Dialect != dialect.None && it.Dialect != dialect.Freeform {
		return got
	}
	if got == item.Unreadable && it.Dialect == dialect.Events && ascii.HasPrefix(s, `{"`) && !ascii.HasPrefix(s, `{""`) && bytes.IndexByte(s, '&') < 0 && ascii.Valid(s) {
		return got // an event that is cut: half a number would be another fact
	}
	if got == item.Raft && len(p.envelopes.Walked) == len(s) && bytes.IndexByte(s, '\\') < 0 && bytes.IndexByte(s, '&') < 0 && ascii.Valid(s) {
		return got // a whole object, with no other record in it
	}
	mended := p.repair(s)
	if mended == nil {
		return got
	}
	other, extra := item.Item{Line: it.Line, Row: -1}, len(p.Extra)
	p.isRepairing, p.rules.IsCutInText = true, p.cutInText
	again := p.readAsWritten(mended, &other)
	p.isRepairing, p.rules.IsCutInText = false, false
	saysMore := got == item.NotRaft || it.Event.Symptom == &item.OtherLine && other.Event.Symptom != &item.OtherLine
	if again != item.Raft || other.Dialect == dialect.None && !saysMore || other.Dialect == dialect.Freeform && got == item.Raft && it.Dialect == dialect.Freeform {
		p.Extra = p.Extra[:extra]
		return got
	}
	p.Extra = append(p.Extra[:before], p.Extra[extra:]...)
	if *it = other; it.Event.Time == raftdiag.NoStamp && s[0] != '{' && mended[0] == '{' { // what is left of its stamp was dropped
		head, _, _ := bytes.Cut(s, []byte(`,"`))
		if at := bytes.IndexByte(head, ':') - 2; at >= 0 {
			if since, n := stamp.ReadTimeOfDay(head[at:]); n > 0 {
				it.Event.Time, it.Guess = p.Clock.FromTimeOfDay(since), stamp.DayGuessed
			}
		}
	}
	return item.Raft
}

// readAsWritten reads a line as it stands.
func (p *reader) readAsWritten(s []byte, it *item.Item) item.Outcome {
	p.envelopes.Walked = nil
	other, asked := &p.asked, item.NotRaft // what the rules of systems make of it
	if p.custom == nil && envelope.HasSystemHead(s) {
		*other = *it
		more, guessed := len(p.Extra), p.Clock.Yearless
		asked = p.readRecord(s, other)
		known := dialect.IsFinal(other.Dialect, s) || other.Dialect == dialect.None && p.rec.IsKnownSystem()
		if asked == item.Raft && known && other.Part == item.NoPart {
			*it = *other
			return item.Raft
		}
		if len(p.Extra) > more || other.Dialect == dialect.Freeform {
			p.Extra, asked = p.Extra[:more], item.NotRaft // to be asked again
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
		if got = p.events.ReadRespelled(s, it); got != item.NotRaft {
			return got
		}
	}
	if got == item.NotRaft && asked == item.Raft {
		*it = *other
		return item.Raft
	}
	if got == item.NotRaft {
		writer, stamp := it.Event.Writer, it.Event.Time
		if got = p.readRecord(s, it); got == item.Raft {
			return got
		}
		it.Event = raftdiag.Event{Time: stamp, Writer: writer}
	} else if (got == item.Unreadable || it.Event.Kind == raftdiag.SendFailed) && messages.HasDescribedMessage(s) {
		// A describer's words after those of a Ready loop say more.
		other := item.Item{Line: it.Line, Row: -1}
		if p.readRecord(s, &other) == item.Raft && other.Part == item.MessagePart {
			*it = other
			return item.Raft
		}
		p.Extra = p.Extra[:0]
	}
	return got
}
