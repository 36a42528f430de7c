package meaning

import (
	"bytes"
	"fmt"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Reader makes the items of lines by a Reading. It is not safe for concurrent use. Its caches never change the result for a line.
type Reader struct {
	*item.Context
	reading *Reading
	scanner *record.Scanner

	mappedShapes [][]*mappedShape // by rule

	shapes    map[string]*shape // by signature
	layouts   layouts
	nameLists map[string]*[]string // see noteName
	inner     *Reader              // see prepareInner

	// The last line.
	record *record.Record
	shape  *shape
	level  model.Level
	values [maxValues]value // if a layout has matched it

	scratch []byte
	found   []int32
}

// NewReader returns a reader that shares a context.
func NewReader(c *item.Context, r *Reading) *Reader {
	return &Reader{Context: c, reading: r, scanner: record.NewScanner(r.mapping.keys)}
}

// SetReading replaces the reading with another one of the same mapping.
func (p *Reader) SetReading(r *Reading) {
	if p.reading != r {
		p.reading, p.shapes, p.layouts = r, nil, layouts{}
	}
}

// prepareInner readies the reader for a part of a line. A scanner has one record, and that of p must remain the current line.
func (p *Reader) prepareInner() {
	if p.inner == nil {
		p.inner = NewReader(p.Context, p.reading)
	}
	p.inner.SetReading(p.reading)
}

// anchors rule out most lines that are no certain message. They lack their first letter, so that they match in either case.
var anchors = template.NewIndex([]string{"Msg", "MSG_", "ppend", "PPEND", "vote", "Vote", "VOTE", "nstall", "NSTALL",
	"ejectHint", "ogTerm", "og_term"})

// MayBeCertain reports whether a line has a word without which it is no certain message.
func (p *Reader) MayBeCertain(rec *envelope.Record) bool { return p.hasWord(rec, anchors) }

func (p *Reader) hasWord(rec *envelope.Record, words *template.Index) bool {
	has := func(s []byte) bool {
		p.found = words.Find(s, p.found[:0])
		return len(p.found) > 0
	}

	if rec.Body != nil {
		return has(rec.Body)
	}
	for _, f := range rec.Fields {
		if has(f.Value) || has(f.Key) {
			return true
		}
	}
	return has(rec.Msg)
}

// raftWords are in some line of any log that a survey can read, likewise.
var raftWords = template.NewIndex([]string{"raft", "Raft", "ppend", "PPEND", "vote", "Vote", "VOTE", "eader", "EADER", "ollower",
	"andidate",
	"ommit", "eartbeat", "term", "Term", "lection", "ropos", "Msg", "MSG_", "ppl", "atchIndex", "extIndex", "ogIndex"})

// MentionsRaft reports whether a line has a word of Raft.
func (p *Reader) MentionsRaft(rec *envelope.Record) bool { return p.hasWord(rec, raftWords) }

// Scan makes a line the current one. header is the text that its envelopes have taken from its start, and may be nil.
func (p *Reader) Scan(rec *envelope.Record, header []byte) *record.Record {
	p.record, p.level = p.scanner.Scan(rec, header), rec.Level
	p.shape = p.shapeOf(p.record)
	return p.record
}

func (p *Reader) shapeOf(r *record.Record) *shape {
	p.scratch = p.appendSignature(p.scratch[:0], r)
	s := p.shapes[string(p.scratch)]
	if s == nil {
		if p.shapes == nil || len(p.shapes) > record.MaxCached {
			p.shapes = map[string]*shape{}
		}
		signature := string(p.scratch)
		s = p.newShape(r)
		p.shapes[signature] = s
	}
	return s
}

// IsCertain reports whether the current line is a message that only a Raft logs.
func (p *Reader) IsCertain() bool { return len(p.shape.plans) > 0 && p.shape.plans[0].IsCertain }

// IsOfLibrary reports whether it is also a library's, with its direction.
func (p *Reader) IsOfLibrary() bool {
	return p.IsCertain() && p.shape.plans[0].IsOfLibrary && p.shape.plans[0].event.Kind != model.NoKind
}

// IsCutShort reports whether the current line ends inside a value.
func (p *Reader) IsCutShort() bool { return p.record.IsCut }

// ShowsRaft reports whether the current line is a statement that no other program logs.
func (p *Reader) ShowsRaft() bool { return p.shape.showsRaft() }

// IsWholeMessage reports whether the current line has a message with all that the ledger needs, or a failed check.
func (p *Reader) IsWholeMessage() bool {
	if len(p.shape.plans) == 0 {
		return false
	}

	plan := p.shape.plans[0]
	switch e := &plan.event; {
	case !plan.IsMessage || plan.IsFailure || plan.isImplied || e.Kind == model.NoKind || !plan.sets(model.HasTerm):
		return e.Kind == model.RuleBroken
	case e.Type.IsResponse():
		return plan.sets(model.HasReject)
	}
	return plan.sets(model.HasIndex) && plan.sets(model.HasLogTerm)
}

// Unread returns the shape and the writer of the current line, for an item that only counts it.
func (p *Reader) Unread() (*item.Shape, model.NodeID) {
	s := p.shape
	if s.unread == nil {
		statement := s.Statement
		statement.Meaning, statement.Message, statement.Stages = "", "", 0
		s.unread = &item.Shape{Statement: &statement, IsAdditional: true}
	}
	if !s.has(v.Self) {
		return s.unread, 0
	}
	return s.unread, p.parseNode(p.record.Slots[s.at[v.Self]-1].Value, asWriter, &model.Event{})
}

// FindWriter returns the bytes of line, which is the current one, that name its writer. Both are 0 if none do.
func (p *Reader) FindWriter(line []byte) (from, to int) {
	if s := p.shape; s != nil && !s.IsDocumented && s.has(v.Self) {
		value := p.record.Slots[s.at[v.Self]-1].Value
		if from := ascii.OffsetIn(line, value); from >= 0 {
			return from, from + len(value)
		}
	}
	return 0, 0
}

// Sample returns a copy of the current line for a survey.
func (p *Reader) Sample(rec *envelope.Record) Line {
	var it item.Item
	p.copyEnvelope(rec, &it)
	namesRaft := func(s []byte) bool { return bytes.Contains(s, []byte("raft")) || bytes.Contains(s, []byte("Raft")) }
	return Line{Record: p.record.Clone(), Time: it.Event.Time, Writer: it.Event.Writer, Group: it.Event.Group,
		NamesRaft: namesRaft(rec.Msg) || namesRaft(rec.Logger) || namesRaft([]byte(rec.Writer))}
}

// WantsSurvey reports whether the current line is a message of a new statement, about which values may show more than words.
func (p *Reader) WantsSurvey(use Use) bool {
	s := p.shape
	if s.IsDocumented {
		startsMessages := s.plans[0].IsMessage && !p.reading.statesMessages()
		return startsMessages || !use.IsOfProgram() && (s.IsNew || p.reading.IsStated())
	}
	if !s.IsNew || len(s.plans) == 0 {
		return s.IsNew && s.IsUnread
	}

	plan := s.plans[0]
	if p.reading.IsStated() {
		isOfWrite := plan.IsMessage || plan.stages()&item.Proposed != 0 || plan.event.Kind == model.ProgressRow
		return isOfWrite && plan.NeedsVerification(&plan.event) && !plan.Repeats(&plan.event, p.reading.Stated)
	}

	isOpen := !use.IsOfProgram() || !p.reading.IsVerified || plan.event.Kind == model.NoKind && !plan.sets(model.HasTo)
	return plan.IsMessage && !plan.IsFailure && s.isSpecific && isOpen
}

func (p *Reader) copyEnvelope(rec *envelope.Record, it *item.Item) {
	it.CopyEnvelope(rec)
	if s := p.shape; (it.Event.Time == model.NoStamp || s.IsDocumented && rec.Body == nil) && s.has(v.Time) {
		p.setTime(it, p.record.Slots[s.at[v.Time]-1].Value)
	}
	if len(rec.Group) > 0 {
		it.Event.Group = p.Names.String(rec.Group)
	}
}

// Read fills it from the current line, of the log of an order, and reports whether that has a meaning. Its further events are
// added to Extra.
func (p *Reader) Read(rec *envelope.Record, it *item.Item, order int) bool {
	x := item.Item{Line: it.Line}
	p.copyEnvelope(rec, &x)

	if n := p.record.Counter; n > 0 && x.Event.Time == model.NoStamp && p.reading.log(order).hasCounter {
		x.Event.Time = timeOfCounter(n)
	}

	if !p.build(p.shape, p.record, &x, order) {
		return false
	}
	*it = x
	return true
}

// timeOfCounter converts a [record.Record.Counter].
func timeOfCounter(n uint64) model.Stamp {
	return model.Stamp(phrase.TimeOfCount(n - 1).UnixNano())
}

// build makes the events of a record. it has the time, the writer and the group of its envelopes.
func (p *Reader) build(s *shape, r *record.Record, it *item.Item, order int) bool {
	if len(s.plans) == 0 {
		return false
	}

	// Beside records, which count as exact, a debug print is read only for a stage that they lack.
	use := p.reading.UseOf(order)
	if use == AsRecords && s.isRemarkOnly && s.Stages&^p.reading.keyed == 0 && !p.reading.isOfOneLine {
		return false
	}

	it.Dialect = dialect.Fields
	if use != AsRecords && !s.plans[0].IsCertain && !s.IsDocumented {
		it.Dialect = dialect.Freeform
	}

	first := s.plans[0]
	p.buildOne(first, r, it)
	if it.Event.Kind == model.NoKind && !first.IsMessage {
		return false
	}

	for _, plan := range s.plans[1:] {
		x := *it
		if p.buildOne(plan, r, &x); x.Event.Kind != model.NoKind {
			p.Extra = append(p.Extra, x)
		}
	}
	if first.rows != 0 {
		x := *it
		x.Row, x.Shape = 0, &item.Shape{Statement: first.Statement, IsAdditional: true}
		p.addRows(&x, r.Slots[first.rows-1].Value)
	}
	return true
}

func (p *Reader) buildOne(plan *plan, r *record.Record, it *item.Item) {
	e := &it.Event
	at, writer, group := e.Time, e.Writer, e.Group
	tie := p.fill(e, plan, r)
	e.Time, e.Writer = at, writer
	if e.Group == "" {
		e.Group = group
	}
	if p.reading.IsShifted {
		e.Set |= model.ShiftedIndexes
	}

	it.Shape, it.Row = &plan.Shape, int64(plan.Wording)<<item.WordingShift&item.WordingBits
	if plan.IsFailure {
		it.Row |= item.Failing
	}
	if tie != nil && plan.IsMessage {
		it.Shape = plan.withTie(tie)
	}
}

// withTie returns the shape of a line in which two keys for one field differ.
func (p *plan) withTie(tie *step) *item.Shape {
	s := p.shape
	doubtful, statement := p.Shape, s.Statement
	statement.Problem = fmt.Sprintf("fields %q and %q differ, and either may be %q", s.slot(tie.slot).Key.Path, s.slot(tie.rival).Key.Path,
		s.used[tie.slot-1])
	doubtful.Statement = &statement
	return &doubtful
}

// ReadViolation makes the event of the broken invariant that the text of a panic states, and reports whether it states one.
func (p *Reader) ReadViolation(text []byte, it *item.Item) bool {
	p.prepareInner()
	r := p.inner.scanner.Scan(&envelope.Record{Msg: text}, nil)
	s := p.inner.newShape(r)
	s.plans = nil
	if !s.planViolation(true) {
		return false
	}
	p.fill(&it.Event, s.plans[0], r)
	it.Shape = &s.plans[0].Shape
	return it.Event.Kind != model.NoKind
}

var inUnixTime = ascii.NewSet(ascii.Digits + ".")

// ReadTime reads the date or the Unix time at the start of s, and returns its length, or 0.
func (p *Reader) ReadTime(s []byte) (model.Stamp, int) {
	const digitsOfSeconds = 10
	n := inUnixTime.Span(s, 32)
	if n < digitsOfSeconds {
		return p.Clock.Read(s)
	}

	if t, ok := stamp.ParseUnixSeconds(ascii.String(s[:n])); ok {
		return t, n
	}
	if count, ok := ascii.ParseUint(s[:n]); ok {
		return stamp.FromUnix(count), n
	}
	return model.NoStamp, 0
}

// setTime gives an item the time in a field that no envelope has read, which may lack the date.
func (p *Reader) setTime(it *item.Item, value []byte) {
	if t, n := p.ReadTime(value); n > 0 {
		it.Event.Time = t
	} else if f, ok := p.Clock.Find(value, 0); ok { // such as "3:04:05 PM"
		it.Event.Time, it.Guess = f.Time, f.Guess
	} else if since, n := stamp.ReadTimeOfDay(value); n > 0 {
		it.Event.Time = p.Clock.FromTimeOfDay(since)
		it.Guess = stamp.DayGuessed
	}
}
