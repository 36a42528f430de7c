package parser

import (
	"bytes"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/status"
)

// A reader turns lines into items, one line at a time. It remembers only what
// makes it fast: nothing of one line changes what the next one means.
type reader struct {
	item.Context
	envelopes *envelope.Reader

	jsonClock stamp.JSONClock
	lastGroup string
	text      []byte
	firstKey  keyStep
	keySteps  int
	join      []byte    // a group's name being put together
	words     []byte    // the fields of a JSON log line
	inner     [4][]byte // its text, for each depth
	setting
	filter      *filter         // nil if all lines are parsed
	target      []byte          // what stood between level and message
	before      []byte          // what stood between stamp and message: blanks, level, target
	groups      knownGroups     // their names
	ways        [64]ways        // by kind, how fields were spelled
	steps       int             // how many
	rec         envelope.Record // a line of another system
	deeper      envelope.Record // one that was found within it
	cutInText   bool            // the line that repair completed may have been cut within a string
	value       gjson.Result    // of a member that gjson reads: it would be allocated
	found       []int32
	ruled       line               // the record that a rule reads
	asked       item.Item          // what the rules of systems made of a line before others were asked
	captures    []template.Capture // of the holes of a rule
	tested      []template.Capture // of the holes of a condition
	markers     []int32            // the numbers of the systemMarkers of the block
	versions    versions           // that the block prints
	fitted      bool               // a rule's text fitted the line, whatever became of it
	around      loopPrefix         // of the newest Ready-loop line in no known envelope
	wordsAt     []byte             // where seekLoopText found the words of the line
	sought      bool               // the words stood after a head that was only searched
	joined      []byte             // a line put together
	strayLines  []strayLine        // lines that stood between the parts of the newest one
	repaired    []byte             // a line without its damage
	isRepairing bool               // it is being read

	packs  *packSet
	custom *Described      // the envelopes and format files of the user; nil for none
	outer  envelope.Record // what envelopes that the user describes said of the line
	hit    *rule           // of the newest line of another system

	freeform   freeform.Line // a line that is read by its words
	lowered    []byte        // such a line in lower case
	folded     []byte        // a message without letter case; see rules_respell.go
	withFields []byte        // such a line with its fields

	outputs status.Finder // of status commands, in the block
}

// A setting is what the reader knows of the block that it reads.
type setting struct {
	log           int // the order of the first piece of its log
	dayOrder      stamp.DayOrder
	isAtStart     bool // of its source: hints are taken from lines of any level
	skipsFreeform bool // the source is known to say nothing of Raft in words of its own
	hasRuleLines  bool // rules know lines of the source
}

func newReader() *reader {
	p := &reader{Context: *item.NewContext(), packs: builtinPacks(), freeform: freeform.Line{Classify: scan.Trouble}}
	p.envelopes = envelope.NewReader(p.Names, &p.Clock, p.hasRuleText)
	return p
}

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
	if p.rec.Msg != nil && (got == item.NotRaft || it.Event.Symptom == &item.OtherLine || it.Dialect == dialect.Freeform) {
		p.addFailure()
	}
	if p.rec.Msg != nil && (got == item.NotRaft || item.IsUnrecognised(it) && p.hit == nil || it.Dialect == dialect.Freeform || it.Dialect == dialect.None) && (p.rec.Level >= raftdiag.Warn || p.isAtStart) {
		p.addHint()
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
			return p.readShortPart(s, it)
		}
		if len(s) > 0 && (s[len(s)-1] == ',' || s[len(s)-1] == '}' || s[len(s)-1] == ')') {
			return p.readShortField(s, it)
		}
		return item.NotRaft
	}
	if !ascii.IsDigit(s[0]) && s[0] != '{' && p.readHeading(s, it) {
		return item.Raft
	}
	got := item.NotRaft
	if p.custom != nil {
		got = p.described(s, it)
	} else if !p.IsCut && envelope.HasSystemHead(s) && p.readServerLine(s, it) {
		got = item.Raft
	} else {
		got = p.readBuiltin(s, it)
	}
	if got == item.Raft && it.Event.Kind == raftdiag.Panicked {
		p.addPanicViolation(it)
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
	p.isRepairing = true
	again := p.readAsWritten(mended, &other)
	p.isRepairing = false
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
	var got item.Outcome
	p.sought, p.envelopes.Walked = false, nil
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
		p.sought, p.envelopes.Walked, p.Clock.Yearless = false, nil, guessed
	}
	if s[0] == '{' {
		got = p.readObject(s, it, 0, (*reader).decodeFresh)
	} else {
		got = p.readLoopLine(s, it, 0)
	}
	if got == item.Unreadable && (bytes.Contains(s, []byte("{}")) || bytes.Contains(s, []byte("{:?}"))) {
		return item.NotRaft // source code, or a text about logs
	}
	if got == item.Raft && p.sought {
		p.readPrefix(s, it)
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
	if got == item.NotRaft && s[0] == '{' && mayBeRespelled(s) {
		if got = p.readObject(s, it, 3, (*reader).decodeOdd); got != item.NotRaft {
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
	} else if (got == item.Unreadable || it.Event.Kind == raftdiag.SendFailed) && bytes.Contains(s, arrowText) && bytes.Contains(s, msgText) {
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
