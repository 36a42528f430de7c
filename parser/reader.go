package parser

import (
	"bytes"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/status"
)

// A reader turns lines into items, one line at a time. It remembers only what
// makes it fast: nothing of one line changes what the next one means.
type reader struct {
	in    *interner
	clock stamp.Clock
	plain []byte    // a line without its colours
	join  []byte    // a group's name being put together
	words []byte    // the fields of a JSON log line
	inner [4][]byte // its text, for each depth
	cut   bool      // the line's end is missing
	setting
	filter      *filter      // nil if all lines are parsed
	target      []byte       // what stood between level and message
	before      []byte       // what stood between stamp and message: blanks, level, target
	groups      knownGroups  // their names
	ways        [64]ways     // by kind, how fields were spelled
	steps       int          // how many
	rec         record       // a line of another system
	deeper      record       // one that was found within it
	members     []member     // of the newest JSON object
	cutInText   bool         // the line that repair completed may have been cut within a string
	walked      []byte       // that object, if it is the line's own
	value       gjson.Result // of a member that gjson reads: it would be allocated
	found       []int32
	ruled       line               // the record that a rule reads
	scratch     item               // for readers of prefixes
	asked       item               // what the rules of systems made of a line before others were asked
	captures    []template.Capture // of the holes of a rule
	tested      []template.Capture // of the holes of a condition
	markers     []int32            // the numbers of the systemMarkers of the block
	versions    versions           // that the block prints
	unescaped   []byte             // values of the newest line of a server
	fitted      bool               // a rule's text fitted the line, whatever became of it
	around      loopPrefix         // of the newest Ready-loop line in no known envelope
	wordsAt     []byte             // where seekLoopText found the words of the line
	sought      bool               // the words stood after a head that was only searched
	joined      []byte             // a line put together
	strayLines  []strayLine        // lines that stood between the parts of the newest one
	repaired    []byte             // a line without its damage
	isRepairing bool               // it is being read
	waiting     []record           // of a line that holds several
	extra       []item             // what the line gave beside its first item

	packs  *packSet
	custom *Described // the envelopes and format files of the user; nil for none
	outer  record     // what envelopes that the user describes said of the line
	hit    *rule      // of the newest line of another system
	odd    []byte     // a word for a node that is none, for tests of formats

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
	return &reader{in: newInterner(), packs: builtinPacks(), freeform: freeform.Line{Classify: troubleOf}}
}

// readLine reads one line, without its newline, into an item that is zero but for
// its place.
func (p *reader) readLine(s []byte, it *item) outcome {
	if s = p.trimLine(s); p.readMessageLine(s, it) {
		return raft
	}
	return p.readAnyLine(s, it)
}

// trimLine takes blanks and the frame of a table off a line.
func (p *reader) trimLine(s []byte) []byte {
	p.clock.Style = 0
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
	outcome        outcome
	isUnknownError bool
	env            envelope // of such an error
}

// readAndGuess is readAnyLine. From a line that no rule knows, it also guesses failures and hints.
func (p *reader) readAndGuess(s []byte, it *item) verdict {
	p.rec.msg, p.hit, p.clock.Style = nil, nil, 0
	got := p.readAnyLine(s, it)
	v := verdict{outcome: got}
	if p.isUnknownError(got, it) {
		v.isUnknownError, v.env = true, p.rec.env
	}
	if p.rec.msg != nil && (got == notRaft || it.ev.Symptom == &otherLine || it.dialect == freeformDialect) {
		p.addFailure()
	}
	if p.rec.msg != nil && (got == notRaft || isUnrecognised(it) && p.hit == nil || it.dialect == freeformDialect || it.dialect == anyDialect) && (p.rec.level >= raftdiag.Warn || p.isAtStart) {
		p.addHint()
	}
	it.style = p.clock.Style
	for i := range p.extra {
		p.extra[i].style = it.style
	}
	return v
}

// readAnyLine reads a line that trimLine has returned and readMessageLine has left.
func (p *reader) readAnyLine(s []byte, it *item) outcome {
	p.walked = nil
	if len(s) < 8 {
		if len(s) > 0 && (s[len(s)-1] == ']' || s[len(s)-1] == '-') {
			return p.readShortPart(s, it)
		}
		if len(s) > 0 && (s[len(s)-1] == ',' || s[len(s)-1] == '}' || s[len(s)-1] == ')') {
			return p.readShortField(s, it)
		}
		return notRaft
	}
	if !ascii.IsDigit(s[0]) && s[0] != '{' && p.readHeading(s, it) {
		return raft
	}
	got := notRaft
	if p.custom != nil {
		got = p.described(s, it)
	} else if !p.cut && hasSystemHead(s) && p.readServerLine(s, it) {
		got = raft
	} else {
		got = p.readBuiltin(s, it)
	}
	if got == raft && it.ev.Kind == raftdiag.Panicked {
		p.addPanicViolation(it)
	}
	return got
}

// readBuiltin reads a line in a format that is built in. One that says nothing is tried
// again without the damage that its text shows.
func (p *reader) readBuiltin(s []byte, it *item) outcome {
	before := len(p.extra)
	got := p.readAsWritten(s, it)
	if got == raft && it.dialect != anyDialect && it.dialect != freeformDialect {
		return got
	}
	if got == unreadable && it.dialect == ownEvents && ascii.HasPrefix(s, `{"`) && !ascii.HasPrefix(s, `{""`) && bytes.IndexByte(s, '&') < 0 && ascii.Valid(s) {
		return got // an event that is cut: half a number would be another fact
	}
	if got == raft && len(p.walked) == len(s) && bytes.IndexByte(s, '\\') < 0 && bytes.IndexByte(s, '&') < 0 && ascii.Valid(s) {
		return got // a whole object, with no other record in it
	}
	mended := p.repair(s)
	if mended == nil {
		return got
	}
	other, extra := item{line: it.line, row: -1}, len(p.extra)
	p.isRepairing = true
	again := p.readAsWritten(mended, &other)
	p.isRepairing = false
	saysMore := got == notRaft || it.ev.Symptom == &otherLine && other.ev.Symptom != &otherLine
	if again != raft || other.dialect == anyDialect && !saysMore || other.dialect == freeformDialect && got == raft && it.dialect == freeformDialect {
		p.extra = p.extra[:extra]
		return got
	}
	p.extra = append(p.extra[:before], p.extra[extra:]...)
	if *it = other; it.ev.Time == raftdiag.NoStamp && s[0] != '{' && mended[0] == '{' { // what is left of its stamp was dropped
		head, _, _ := bytes.Cut(s, []byte(`,"`))
		if at := bytes.IndexByte(head, ':') - 2; at >= 0 {
			if since, n := stamp.ReadTimeOfDay(head[at:]); n > 0 {
				it.ev.Time, it.guess = p.clock.FromTimeOfDay(since), stamp.DayGuessed
			}
		}
	}
	return raft
}

// readAsWritten reads a line as it stands.
func (p *reader) readAsWritten(s []byte, it *item) outcome {
	var got outcome
	p.sought, p.walked = false, nil
	other, asked := &p.asked, notRaft // what the rules of systems make of it
	if p.custom == nil && hasSystemHead(s) {
		*other = *it
		more, guessed := len(p.extra), p.clock.Yearless
		asked = p.readRecord(s, other)
		known := isFinal(other.dialect, s) || other.dialect == anyDialect && p.rec.isKnownSystem()
		if asked == raft && known && other.part == noPart {
			*it = *other
			return raft
		}
		if len(p.extra) > more || other.dialect == freeformDialect {
			p.extra, asked = p.extra[:more], notRaft // to be asked again
		}
		p.sought, p.walked, p.clock.Yearless = false, nil, guessed
	}
	if s[0] == '{' {
		got = p.readObject(s, it, 0, decodeFresh)
	} else {
		got = p.readLoopLine(s, it, 0)
	}
	if got == unreadable && (bytes.Contains(s, []byte("{}")) || bytes.Contains(s, []byte("{:?}"))) {
		return notRaft // source code, or a text about logs
	}
	if got == raft && p.sought {
		p.readPrefix(s, it)
	}
	if got == raft && it.role == onlyGroup && it.ev.Group == "" {
		// A library's line has its group, and with raft-rs its node, in the envelope.
		saved := *it
		*it = item{line: saved.line, row: -1}
		if p.readRecord(s, it) == raft && it.dialect != anyDialect && it.ev.Group != "" {
			return raft
		}
		*it = saved
		it.copySlogContext(&p.rec)
		return raft
	}
	if got == notRaft && s[0] == '{' && mayBeRespelled(s) {
		if got = p.readObject(s, it, 3, p.decodeOdd); got != notRaft {
			return got
		}
	}
	if got == notRaft && asked == raft {
		*it = *other
		return raft
	}
	if got == notRaft {
		writer, stamp := it.ev.Writer, it.ev.Time
		if got = p.readRecord(s, it); got == raft {
			return got
		}
		it.ev = raftdiag.Event{Time: stamp, Writer: writer}
	} else if (got == unreadable || it.ev.Kind == raftdiag.SendFailed) && bytes.Contains(s, arrowText) && bytes.Contains(s, msgText) {
		// A describer's words after those of a Ready loop say more.
		other := item{line: it.line, row: -1}
		if p.readRecord(s, &other) == raft && other.part == messagePart {
			*it = other
			return raft
		}
		p.extra = p.extra[:0]
	}
	return got
}
