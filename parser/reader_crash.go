package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// The lines of a crash mean nothing on their own, and may span blocks. Beside statements or a mapping, a block with the mark of a
// crash is therefore read a second time, in the order of its stream. attribute_crash.go finds the node.

var crashMarks = template.NewIndex(crash.Marks())

func hasCrashMark(text []byte) bool {
	var room [8]int32
	return len(crashMarks.Find(withoutJournalBytes(text), room[:0])) > 0
}

// A crashReader reads the crashes of one stream.
type crashReader struct {
	open     []openTrace // at most one for each writer
	lastLine []byte      // of the previous block
}

// An openTrace is a crash whose lines have not ended.
type openTrace struct {
	*crash.Trace
	src       *source
	begin     int64
	writer    string
	envelopes int // around each line; stripping more would take "KeyError:" for the name of a logger
}

// addCrashes adds the items of crashes to a block whose lines its source has not counted yet.
func (c *crashReader) addCrashes(p *reader, b *block) {
	if len(b.markedLines) > 0 || len(c.open) > 0 {
		c.readBlock(p, b)
	}

	data := bytes.TrimSuffix(b.data, []byte("\n"))
	c.lastLine = append(c.lastLine[:0], data[bytes.LastIndexByte(data, '\n')+1:]...)
}

func (c *crashReader) readBlock(p *reader, b *block) {
	p.Clock.Written, p.Clock.DayOrder = b.src.written(), b.dayOrder
	before, n, next := c.lastLine, int64(-1), 0
	for line := range bytes.Lines(b.data) {
		n++
		previous := before
		before = line
		if _, isMarked := slices.BinarySearch(b.markedLines, n); !isMarked && len(c.open) == 0 {
			continue
		}

		first := b.findItem(next, n)
		next = b.findItem(first, n+1)
		if first < next && isDeclared(&b.items[first]) {
			continue
		}

		found := c.readLine(p, b.src, b.src.lines+n, line, previous)
		if found.Effect == crash.None {
			continue
		}
		if found.Effect == crash.Detail || found.Effect == crash.Withdrawn {
			found.Line = b.src.lines + n
		}

		// A recovered panic may quote the words of a fatal one.
		replaced := next
		if found.Effect == crash.Handled && first < next && b.items[first].Role == item.PanicPart {
			replaced = first
		}
		b.items = slices.Replace(b.items, replaced, next, p.newCrashItem(found, b.src.lines))
		b.used, next = max(b.used, len(b.items)), replaced+1
	}
}

// findItem returns the index of the first item, from a given one on, that is not before a line.
func (b *block) findItem(from int, line int64) int {
	for from < len(b.items) && b.items[from].Line < line {
		from++
	}
	return from
}

// isDeclared reports whether an item is a statement, a mapped line or an event line.
func isDeclared(it *item.Item) bool {
	return it.Shape != nil && it.Shape.IsDocumented || it.Dialect == dialect.Events
}

// readLine returns what a line adds to a crash, and leaves its envelopes in p.rec. n counts from the start of src.
func (c *crashReader) readLine(p *reader, src *source, n int64, line, previous []byte) crash.Report {
	c.open = slices.DeleteFunc(c.open, func(t openTrace) bool { return !t.IsOpen() || t.src != src || n-t.begin > longestTrace })

	var text string
	i := slices.IndexFunc(c.open, func(t openTrace) bool {
		text, _ = p.stripEnvelopes(line, t.envelopes)
		return p.rec.Writer == t.writer
	})

	if hasCrashMark(line) && (i < 0 || !c.open[i].Expects(text)) {
		if found, isFirst := c.readFirstLine(p, src, n, line, previous); isFirst {
			return found
		}
	}
	if i < 0 {
		return crash.Report{}
	}

	p.stripEnvelopes(line, c.open[i].envelopes)
	return c.open[i].Read(n, text)
}

// mostEnvelopes allows for a collector, a runtime, and a logger's time, level and name.
const mostEnvelopes = 8

// readFirstLine reports whether a line begins a crash, and opens its trace.
func (c *crashReader) readFirstLine(p *reader, src *source, n int64, line, previous []byte) (found crash.Report, isFirst bool) {
	text, _ := p.stripEnvelopes(previous, mostEnvelopes)
	isLogged := p.rec.Level >= model.Warn || ascii.HasPrefix(ascii.Bytes(text), "-----") // unittest rules off each failure

	for depth, hasMore := 0, true; hasMore && depth <= mostEnvelopes; depth++ {
		text, hasMore = p.stripEnvelopes(line, depth)
		if p.rec.Level != model.UnknownLevel { // a runtime prints none
			continue
		}
		if t, found := crash.Begin(n, text, isLogged); t != nil {
			c.open = slices.DeleteFunc(c.open, func(t openTrace) bool { return t.writer == p.rec.Writer })
			c.open = append(c.open, openTrace{t, src, n, p.rec.Writer, depth})
			return found, true
		}
	}

	text, isHandled := crash.FindHandled(text)
	for _, key := range [...]string{"panic", "error", "err"} {
		if reason := p.rec.Get(key); len(reason) > 0 {
			text += ": " + string(reason)
		}
	}
	return crash.Report{Effect: crash.Handled, Line: n, Text: text}, isHandled
}

// stripEnvelopes returns a line without its first n envelopes, which it leaves in p.rec, and reports whether it may have more.
func (p *reader) stripEnvelopes(line []byte, n int) (text string, hasMore bool) {
	line = bytes.TrimRight(line[:min(len(line), maxLine)], "\r\n")
	p.rec = envelope.Record{Msg: ascii.CloneWithSpareCapacity(p.envelopes.WithoutColour(line, true)), Fields: p.rec.Fields[:0]}
	for hasMore = true; hasMore && n > 0; n-- {
		hasMore = p.envelopes.OpenOne(&p.rec)
	}

	p.envelopes.Waiting, p.envelopes.Walked = p.envelopes.Waiting[:0], nil
	if _, _, from := criTag(line); from == len(line) { // no envelope is stripped from an empty line
		return "", false
	}
	return string(bytes.TrimSpace(p.rec.Msg)), hasMore
}

// newCrashItem returns the item for the line in p.rec. Its block follows the given number of lines.
func (p *reader) newCrashItem(found crash.Report, lines int64) item.Item {
	it := item.Item{Line: found.Line - lines, Row: -1, Role: item.PanicPart, Dialect: dialect.Fields, Effect: found.Effect}
	it.Event.Kind, it.Event.Writer, it.Event.Trace.Site = model.Panicked, p.rec.Writer, found.Frame
	it.Envelope = p.rec.Envelope
	p.SetText(&it.Event, []byte(found.Text))
	return it
}
