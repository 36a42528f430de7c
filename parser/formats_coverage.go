package parser

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/guess"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/parser/status"
	"github.com/raftdiag/raftdiag/systems"
)

// A Coverage shows how much of a source is recognised, by format.
type Coverage struct {
	Source  string
	Lines   int64
	Formats []Share          // most lines first
	Garbled int64            // lines that begin like a Raft line and cannot be read
	Other   int64            // lines unrelated to Raft
	Missed  int64            // unrecognised lines that appear to be about Raft
	Shapes  []Shape          // of the missed lines, the most frequent first
	Program *systems.Program `json:",omitempty"` // set if nothing was recognised and the log is from a known program without Raft
	Err     error

	// LastError is the number of the last line, if nothing was read and that line reports a failure.
	LastError int64 `json:",omitempty"`

	// Statements show how the lines that no rule matches were understood, the most frequent first. Only Cover sets them.
	Statements []Statement  `json:"-"`
	Reading    Verification `json:"-"`

	// Routine counts the missed lines that are below warning level, continuation lines or banners.
	Routine int64 `json:",omitempty"`
}

// A Share is how many lines one format read.
type Share struct {
	Name  string
	Lines int64
}

// A Shape is a line pattern: the text with # in place of numbers.
type Shape struct {
	Text  string
	Lines int64
	First model.Position
}

// maxShapes limits the shapes tracked per source. Lines with further shapes still count as missed.
const maxShapes = 1 << 14

// Cover counts the lines that each format recognises, and the lines about Raft that none does. Each line is parsed on its
// own, so a row counts even if its header is missing. most limits the shapes of each source.
func Cover(ctx context.Context, inputs []string, o Options, most int) []Coverage {
	res, err := Inspect(ctx, inputs, o)
	if err != nil {
		return nil
	}
	defer res.Close()
	return res.Cover(ctx, most)
}

// Cover is the function of that name, for logs that [Inspect] has read.
func (r *Result) Cover(ctx context.Context, most int) []Coverage {
	var out []Coverage
	for _, st := range r.rewind() {
		p, first := r.formats.reader(), len(out)
		p.follow(r.streams[st.sources[0]])
		var counters []*coverageCounter
		eachBlock(ctx, r, st, func(b *block) {
			if n := len(counters); n == 0 || counters[n-1].src != b.src {
				counters = append(counters, newCoverageCounter(b.src))
			}
			counters[len(counters)-1].block(p, b)
		})

		for i, c := range counters {
			out = append(out, c.result(most))
			out[first+i].Statements, out[first+i].Reading = r.listStatements(c.src), r.Verification(c.src.name)
		}
	}

	for _, s := range r.all {
		if s.err != nil && !slices.ContainsFunc(out, func(c Coverage) bool { return c.Source == s.name }) {
			out = append(out, Coverage{Source: s.name, Err: s.err})
		}
	}
	return out
}

// A coverageCounter counts the lines of one source.
type coverageCounter struct {
	src    *source
	c      Coverage
	shares map[string]int64
	shapes map[string]*Shape
	buf    []byte
}

func newCoverageCounter(s *source) *coverageCounter {
	return &coverageCounter{src: s, c: Coverage{Source: s.name}, shares: map[string]int64{}, shapes: map[string]*Shape{}}
}

func (c *coverageCounter) block(p *reader, b *block) {
	outputs := status.Finder{}
	for rest := b.data; len(rest) > 0; {
		from := len(b.data) - len(rest)
		line, n := lineAt(rest)
		rest = rest[n:]
		if n == len(line) { // it has no newline
			p.IsCut = b.cut
		}

		if status.Opens(line) {
			if out := outputs.At(b.data, from); out != nil {
				rest = b.data[from+out.Bytes:]
				c.c.Lines += int64(out.Lines)
				c.shares[dialect.Names[dialect.Status]] += int64(out.Lines)
				continue
			}
		}

		if isTooLong(line) {
			line, p.IsCut = line[:maxLine], true
		}

		if isPinoHead(line) {
			whole, _, taken := p.joinPinoFields(line, rest) // it counts as one line
			line = whole
			rest = rest[taken:]
		}

		if p.mapper != nil { // a record on several lines counts as one
			record, taken, _ := joinContinuation(&p.mapper.joined, line, rest)
			if rule, _ := p.mapper.Read(p.withoutRuntimeEnvelope(record)); rule != nil {
				line, rest = record, rest[taken:]
			}
		}

		if p.use.IsOfProgram() {
			whole, _, taken := p.joinPrintedFields(line, rest)
			line, rest = whole, rest[taken:]
		}

		c.line(p, line)
		p.IsCut = false
	}
}

func (c *coverageCounter) line(p *reader, line []byte) {
	c.c.Lines++
	it := item.Item{}
	p.hit, p.unread.Shape, p.Extra = nil, nil, p.Extra[:0]
	got := p.readLine(line, &it)
	isRecognised := got == item.Raft && !item.IsUnrecognised(&it)
	isFrame := it.Role == item.TraceLine && it.Event.Text == "" && !isRecognised

	switch {
	case p.mapper != nil && p.mapper.rule != nil:
		c.shares[mappingFormat]++
		return
	case got == item.Unreadable:
		c.c.Garbled++
		return
	case got == item.Raft && (it.Role == item.FileHead || it.Role == item.SlogHead || isFrame):
		c.c.Other++
		return
	case isRecognised && (it.Dialect != dialect.None || !guess.IsAboutLease(p.openRecord(line))):
		name := cmp.Or(dialect.Names[it.Dialect], "fatal and storage errors")
		if (it.Dialect == dialect.Custom || it.Dialect == dialect.OtherRaft) && p.hit != nil {
			name = p.hit.Dialect().Name
		}
		if env := envelope.Names[it.Envelope]; env != "" {
			name += " in " + env
		}
		c.shares[name]++
		return
	}

	rec := p.openRecord(line)
	if guess.IsAboutLease(rec) { // Kubernetes elects a controller with it, without Raft
		c.c.Other++
		return
	}

	if isUnread := p.unread.Shape != nil && p.unread.Shape.IsUnread; !isUnread && !guess.IsAboutRaft(rec) {
		c.c.Other++
		return
	}

	c.c.Missed++
	if isRoutine(line, rec) {
		c.c.Routine++
	}

	c.buf = appendShape(c.buf[:0], rec.Msg)
	s := c.shapes[string(c.buf)]
	if s == nil {
		if len(c.shapes) >= maxShapes {
			return
		}
		s = &Shape{Text: string(c.buf), First: model.Position{Source: c.src.name, Line: c.c.Lines}}
		c.shapes[s.Text] = s
	}
	s.Lines++
}

// isRoutine reports whether a line is below warning level. A line without a level is routine if it continues another, or is
// script or banner output that mentions no failure.
func isRoutine(line []byte, rec *envelope.Record) bool {
	if rec.Level != model.UnknownLevel {
		return rec.Level < model.Warn
	}
	isIndented := bytes.HasPrefix(line, []byte("\t")) || bytes.Contains(line, []byte(" \t"))
	return isIndented || findTimeOfDay(line) < 0 && guess.IsUneventful(rec.Msg)
}

func (c *coverageCounter) result(most int) Coverage {
	if c.src.err != nil {
		c.c.Err = c.src.err
	} else if c.c.Lines == 0 {
		c.c.Err = (&source{name: c.src.name}).explainNoEvents()
	}

	for name, n := range c.shares {
		c.c.Formats = append(c.c.Formats, Share{name, n})
	}

	slices.SortFunc(c.c.Formats, func(a, b Share) int { return cmp.Or(cmp.Compare(b.Lines, a.Lines), cmp.Compare(a.Name, b.Name)) })
	for _, s := range c.shapes {
		c.c.Shapes = append(c.c.Shapes, *s)
	}

	slices.SortFunc(c.c.Shapes, func(a, b Shape) int {
		return cmp.Or(cmp.Compare(b.Lines, a.Lines), cmp.Compare(a.First.Line, b.First.Line))
	})
	c.c.Shapes = c.c.Shapes[:min(most, len(c.c.Shapes))]
	return c.c
}

// openRecord strips all envelopes from a line.
func (p *reader) openRecord(s []byte) *envelope.Record {
	rec := &p.rec
	*rec = envelope.Record{Msg: s, Fields: rec.Fields[:0], IsCut: p.IsCut}
	if bytes.IndexByte(s, 0x1b) >= 0 {
		rec.Msg = p.envelopes.WithoutColour(s, true)
	}

	for depth := 0; depth < 8 && len(rec.Msg) > 0; depth++ {
		if !(p.custom != nil && p.custom.OpenEnvelope(p.envelopes, rec)) && !p.envelopes.OpenOne(rec) {
			break
		}
	}

	rec.Level = cmp.Or(rec.Level, rec.Priority)
	return rec
}

// maxShapeBytes limits the length of a shape.
const maxShapeBytes = 160

// appendShape appends the line with # for each number, and for each word of
// eight and more hexadecimal digits.
func appendShape(b, s []byte) []byte {
	s = s[:min(len(s), 4*maxShapeBytes)]
	for i := 0; i < len(s) && len(b) < maxShapeBytes; {
		c := s[i]
		word := i == 0 || !ascii.IsWordByte(s[i-1]) || isOneOf(s[i-1], "-/.")
		if word && template.Hex.Takes(c) {
			j, digits := i, 0
			for j < len(s) && template.Hex.Takes(s[j]) {
				if ascii.IsDigit(s[j]) {
					digits++
				}
				j++
			}
			endsWord := j == len(s) || !ascii.IsWordByte(s[j]) || s[j] == '-'
			if j-i >= 8 && digits > 0 && endsWord {
				b, i = append(b, '#'), j
				continue
			}
		}

		if ascii.IsDigit(c) {
			b, i = append(b, '#'), skipDigits(s, i, ".")
			continue
		}

		b = append(b, c)
		i++
	}
	return bytes.ToValidUTF8(b, []byte("?"))
}

// skipDigits returns the end of the run of digits at s[i:], which may include separators that are followed by a digit.
func skipDigits(s []byte, i int, separators string) int {
	isDigitAt := func(i int) bool { return i < len(s) && ascii.IsDigit(s[i]) }
	for isDigitAt(i) || isDigitAt(i+1) && isOneOf(s[i], separators) {
		i++
	}
	return i
}
