package parser

import (
	"bytes"
	"cmp"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/flat"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// This file reads lines by the user's mapping, which comes before all other formats.

// A mapper is the part of a reader that applies a mapping.
type mapper struct {
	*mapped.Matcher
	empty *mapped.Cluster // stands in until the mapping has matched

	src        *source
	nodeOfFile string

	// These are about the last record.
	rule         *mapped.Rule
	origin       mapped.Origin
	time         model.Stamp
	guess        stamp.Guess
	isSinceStart bool
	joined       []byte
}

// newMapper returns nil if there are no rules.
func newMapper(rules *mapped.Rules, reading *meaning.Reading) *mapper {
	if rules == nil {
		return nil
	}
	return &mapper{Matcher: mapped.NewMatcher(rules), empty: reading.EmptyCluster(rules)}
}

// setSource names the file of the next lines. m may be nil.
func (m *mapper) setSource(s *source) {
	if m == nil || m.src == s {
		return
	}

	m.src = s
	if s.node != 0 { // the user's label
		m.nodeOfFile = s.node.String()
	} else {
		m.nodeOfFile = cmp.Or(s.label, m.NodeOfFile(s.name))
	}
}

// mappedLines counts what a mapping has read in a block or a source.
type mappedLines struct {
	Lines        int64 // whose rule gives events
	IsSinceStart bool  `json:",omitempty"` // their times count from the start of the program

	Rules mapped.RuleSet `json:",omitzero"` // that have read them
}

func (l *mappedLines) add(more mappedLines) {
	l.Lines, l.IsSinceStart = l.Lines+more.Lines, l.IsSinceStart || more.IsSinceStart
	l.Rules.Join(more.Rules)
}

// readMappedRecord reads a line together with the indented ones at the start of rest. If a rule fits, it takes those from rest.
// Otherwise they are left to the other readers, which find a stack trace in them.
func (b *block) readMappedRecord(p *reader, line []byte, rest *[]byte, it *item.Item) bool {
	m := p.mapper
	if b.lines > 1 && flat.Continues(line) {
		m.time = model.NoStamp
		return false
	}

	record, taken, lines := joinContinuation(&m.joined, line, *rest)
	if !p.readMapped(record, it) {
		return false
	}

	*rest, b.lines = (*rest)[taken:], b.lines+lines
	if !m.rule.GivesEvents() {
		return true
	}

	b.mapped.Rules.Add(m.rule)
	if b.mapped.add(mappedLines{Lines: 1, IsSinceStart: m.isSinceStart}); b.mapped.Lines == 1 {
		m.HasMatched.Store(true)
	}
	return true
}

// joinContinuation returns a line with those that continue it, and how many bytes and lines of rest those are. It may use buffer.
func joinContinuation(buffer *[]byte, line, rest []byte) (record []byte, taken int, lines int64) {
	taken, n := flat.Continuation(rest, maxLine-len(line))
	if taken == 0 {
		return line, 0, 0
	}

	*buffer = append(append(append((*buffer)[:0], line...), '\n'), rest[:taken]...)
	return *buffer, taken, int64(n)
}

// readMapped reads a record, and reports whether a rule fits it. Further events are added to p.Extra.
func (p *reader) readMapped(record []byte, it *item.Item) bool {
	m := p.mapper
	facts := p.matchRecord(record)
	if m.rule == nil {
		return false
	}

	cluster := cmp.Or(p.reading.Cluster, m.empty)
	it.Row = -1
	for i := range facts {
		x := it
		if i > 0 {
			p.Extra = append(p.Extra, item.Item{Row: -1})
			x = &p.Extra[len(p.Extra)-1]
		}

		f := &facts[i]
		cluster.Resolve(m.origin, f)
		x.Event.Time, x.Event.Writer, x.Guess, x.Style = m.time, m.origin.Writer, m.guess, p.Clock.Style
		if !p.meaning.ReadFact(m.Rules, f, x) {
			setSignOfLife(x)
		}
		if cluster.NeedsHistory && f.Rule != nil && f.Meaning != stage.Ignore {
			x.Fact = f.Clone()
		}
	}
	return true
}

// setSignOfLife makes an item one that only shows that its process runs.
func setSignOfLife(it *item.Item) {
	it.Event, it.Shape, it.Row = model.Event{Time: it.Event.Time, Writer: it.Event.Writer}, nil, -1
	it.SetOtherLine(it.Event.Time, envelope.Bare)
}

// matchRecord returns the facts of a record, and sets what the mapper knows of it.
func (p *reader) matchRecord(record []byte) []mapped.Fact {
	m := p.mapper
	text := p.withoutRuntimeEnvelope(record)

	var facts []mapped.Fact
	m.rule, facts = m.Read(text)
	m.origin = mapped.Origin{Log: p.log, Writer: p.readCollectorName(text), Node: m.nodeOfFile}

	p.Clock.Style = 0
	m.time, m.guess, m.isSinceStart = m.ReadTime(&p.Clock, &facts[0])
	if own := p.findSecondTime(text, facts[0].Values[stage.TimeHole]); own != model.NoStamp {
		m.time, m.guess, m.isSinceStart = own, stamp.Exact, false
	}
	if m.time == model.NoStamp && m.rule != nil && !m.HasTimeUnit() {
		rec := p.openRecord(ascii.CloneWithSpareCapacity(record))
		if rec.Time != model.NoStamp || p.envelopes.FindRecordStamp(rec) {
			m.time, m.guess = rec.Time, rec.Guess
		}
		p.envelopes.Waiting = p.envelopes.Waiting[:0]
	}
	return facts
}

// findSecondTime returns the time that directly follows the one with which a line begins, or NoStamp. The first is then that of a
// collector, such as a CI job, which may print buffered output all at once.
func (p *reader) findSecondTime(line []byte, first string) model.Stamp {
	rest, ok := bytes.CutPrefix(line, ascii.Bytes(first))
	if !ok || first == "" {
		return model.NoStamp
	}

	own, _ := p.Clock.Read(bytes.TrimLeft(rest, " \t["))
	return own
}

// withoutRuntimeEnvelope returns the program's line within a record of Docker or CRI, or else the record.
func (p *reader) withoutRuntimeEnvelope(record []byte) []byte {
	if tag, _, text := criTag(record); tag != 0 {
		return record[text:]
	}
	if !ascii.HasPrefix(record, dockerOpening) {
		return withoutJournalBytes(record)
	}
	if end := bytes.LastIndex(record, []byte(dockerClosing)); end >= len(dockerOpening) {
		return flat.AppendUnescaped(nil, record[len(dockerOpening):end])
	}
	return record
}

// readCollectorName returns the name that Compose or kubectl has put before a line, or the empty string.
func (p *reader) readCollectorName(line []byte) (name string) {
	switch {
	case ascii.HasPrefix(line, "[pod/"):
		p.envelopes.ReadBracketedPrefix(line, &name, false)
	case ascii.IsLower(ascii.At(line, 0)) && prefixEnd(line) > 0:
		p.envelopes.ReadWriterPrefix(line, &name, false)
	}
	return name
}

// isLeftToMapping reports whether a library's line is about roles, which the mapping reads. The mapping may have taken the line of
// each election, so the library's other lines would show nodes that start or step down, and never get a leader.
func (p *reader) isLeftToMapping(it *item.Item) bool {
	y := it.Event.Symptom
	if y == nil || p.mapper == nil || !p.reading.IsClosed() || !p.use.IsOfProgram() || !p.mapper.Has("role") {
		return false
	}
	isRoutine := y.Sign == model.StartedUp || y.Sign == model.HigherTermSeen || y.Sign == model.NoiseLine
	return showsRaft(it.Event.Kind, y.Sign) || isRoutine
}

// noticeOfMapped returns the notice of the record that readMapped has just read.
func (p *reader) noticeOfMapped() notice {
	if p.mapper.rule.GivesEvents() && !(p.reading.IsClosed() && p.use.IsOfProgram()) {
		return mentionsRaft | wantsSurvey
	}
	return mentionsRaft
}

// dateByMapping gives the items of a line that no rule fits the time that the patterns under every have found in it. The line then
// shows that its process runs, even if no other reader has taken it. It returns the new outcome.
func (p *reader) dateByMapping(got item.Outcome, it *item.Item) item.Outcome {
	m := p.mapper
	if m == nil || m.time == model.NoStamp || !p.reading.IsClosed() || !p.use.IsOfProgram() {
		return got
	}

	if got == item.NotRaft {
		*it = item.Item{Line: it.Line, Event: model.Event{Writer: m.origin.Writer}}
		setSignOfLife(it)
		got = item.Raft
	}

	it.Event.Time, it.Guess = m.time, m.guess
	for i := range p.Extra {
		p.Extra[i].Event.Time, p.Extra[i].Guess = m.time, m.guess
	}
	return got
}
