package parser

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Line is one line of a log without its envelopes, whether or not a rule knows it.
type Line struct {
	Pos    model.Position
	Log    string // the name that the rotated files of one log share
	Writer string // the process name from a prefix, a label or the path; may be empty
	Group  string // as a rule read it; may be empty

	// Time is that of the line before if HasStamp is false, and NoStamp if the log prints no times.
	Time     model.Stamp
	HasStamp bool

	Level   model.Level
	Logger  []byte
	Message []byte
	Fields  []LineField
	IsKnown bool // a rule reads a fact about Raft from it

	Relevance Relevance // of its log
}

// Relevance ranks the logs of a bundle that has a Raft server's log. All other logs are Primary.
type Relevance uint8

// The relevances, highest first.
const (
	Primary   Relevance = iota
	Secondary           // not known to be a Raft server's, but the diagnosis reads it, such as the kernel's
	Unrelated           // the diagnosis skips it
)

func (r *Result) relevanceOf(s *source) Relevance {
	res := r.streams[s]
	switch {
	case !r.hasServer || !r.isInBundle(s):
		return Primary
	case res.hasServer() || res != nil && res.isProse():
		return Primary
	case s.isSkipped:
		return Unrelated
	}
	return Secondary
}

// A LineField is a key and its value beside a message.
type LineField struct{ Key, Value []byte }

// End returns the latest time that any line prints, or NoStamp.
func (r *Result) End() model.Stamp {
	var end model.Stamp
	for _, s := range r.all {
		end = max(end, s.last, s.lastOther)
	}
	return end
}

// EndOf is End for one source.
func (r *Result) EndOf(source string) model.Stamp {
	if s := r.sources[source]; s != nil {
		return max(s.last, s.lastOther)
	}
	return model.NoStamp
}

// Lines rereads the logs and calls each for every non-empty line: log by log, rotated files oldest first. The line is valid
// only during the call. Lines stops when ctx is cancelled. If there is a Raft server, other containers are omitted.
func (r *Result) Lines(ctx context.Context, each func(*Line)) { r.eachLine(ctx, nil, each) }

// MaskedLines is [Result.Lines] with statements and mapped lines masked. Their parts alone would not show what they are.
func (r *Result) MaskedLines(ctx context.Context, each func(*Line)) {
	r.eachLine(ctx, r.Masker(), each)
}

func (r *Result) eachLine(ctx context.Context, masker *Masker, each func(*Line)) {
	for _, st := range r.rewind() {
		if st.sources = slices.DeleteFunc(st.sources, (*source).isBinary); len(st.sources) == 0 {
			continue
		}

		l := lineReader{p: r.formats.reader(), line: Line{Log: st.name}, each: each, bystanders: map[string]bool{}, hasServer: r.hasServer}
		l.masker = masker
		l.line.Relevance = r.relevanceOf(st.sources[0])
		if res := r.streams[st.sources[0]]; res != nil {
			l.p.follow(res)
			l.calendar = res.calendar
			l.calendar.Rewind()
			l.time = res.firstTime // for the lines before the first timestamp
			for name, w := range res.writers {
				_, container := logpath.Container(st.name, name)
				isOtherProgram := r.hasServer && w.isBystander
				l.bystanders[name] = isOtherProgram && (container != "" || !res.hasOnlyBystanders())
			}
		}

		feed := &blockReader{ctx: ctx, st: st, o: &Options{}, total: &progress{}, size: defaultBlock, res: r}
		for b := (&block{}); feed.read(b); {
			l.readBlock(b)
		}
		l.release(true)
	}
}

// rewind returns the streams, ready to be read again. A pipe is read from its copy.
func (r *Result) rewind() []*stream {
	list := streams(r.all)
	for _, s := range r.all {
		if s.copy != nil && s.err == nil {
			in := s.copy.open()
			s.in = &spooled{bufio.NewReader(in), in}
		}
	}
	return list
}

// A lineReader makes the Lines of one stream.
type lineReader struct {
	p          *reader
	each       func(*Line)
	masker     *Masker // may be nil
	calendar   stamp.Calendar
	time       model.Stamp // of the newest line that was passed on
	undated    []*Line     // wait for the calendar; nil for a line that is left out
	line       Line
	src        *source
	hasServer  bool
	bystanders map[string]bool // by writer
	number     int64           // of the newest line in src
	heading    string          // the node that the newest heading names
}

func (l *lineReader) readBlock(b *block) {
	p := l.p
	if b.src != l.src {
		l.release(true)
		l.src, l.number, l.heading = b.src, 0, ""
	}

	p.Clock.Written, p.Clock.DayOrder = b.src.written(), b.dayOrder
	for rest := b.data; len(rest) > 0; {
		text, n := lineAt(rest)
		rest = rest[n:]
		l.number++
		first := l.number
		if len(text) >= 9 && (mayContinue(text) || b.export) {
			whole, lines, taken := p.joinRecord(text, rest)
			text, rest, l.number = whole, rest[taken:], l.number+lines
		}
		if l.masker != nil && p.mapper != nil {
			record, taken, lines := joinContinuation(new([]byte), text, rest)
			if lines > 0 && l.masker.IsListed(string(record)) {
				text, rest, l.number = bytes.Join(bytes.Fields(record), []byte(" ")), rest[taken:], l.number+lines
			}
		}

		l.readLine(l.mask(text), first)
		for _, stray := range p.strayLines {
			l.readLine(l.mask(stray.text), first+stray.line)
		}
		p.strayLines = p.strayLines[:0]
	}
}

func (l *lineReader) mask(text []byte) []byte {
	if l.masker == nil {
		return text
	}
	return l.masker.maskIfListed(text)
}

func (l *lineReader) readLine(text []byte, number int64) {
	text = bytes.TrimRight(bytes.TrimPrefix(text, []byte("\ufeff")), " \r\x00")
	if len(text) == 0 {
		return
	}

	p, out := l.p, &l.line
	var it item.Item
	got, e := p.readLine(text, &it), &it.Event
	p.Extra, it.Style = p.Extra[:0], p.Clock.Style
	if it.Role == item.FileHead {
		l.release(true)
		l.calendar.Restart()
		l.heading, out.Writer = e.Writer, e.Writer
		return
	}

	if ascii.HasPrefix(text, "==== END logs for container ") {
		return
	}

	rec := p.openRecord(text)
	p.envelopes.Waiting = p.envelopes.Waiting[:0]
	if e.Time == model.NoStamp {
		e.Time, it.Guess = rec.Time, rec.Guess
	}

	var printed stamp.Line
	fillStampLine(&printed, &it)
	out.HasStamp = e.Time != model.NoStamp
	out.Pos = model.Position{Source: l.src.name, Line: l.src.originalLine(number)}
	isContinuation := !out.HasStamp && l.time != model.NoStamp && number != 1
	if named := cmp.Or(e.Writer, rec.Writer); named != "" || !isContinuation {
		out.Writer = cmp.Or(named, l.heading, l.src.label, l.src.writerName)
	}

	skipsUnknownWriters := l.src.hasBystanders && l.hasServer
	if isBystander, isKnown := l.bystanders[out.Writer]; isBystander || !isKnown && skipsUnknownWriters {
		l.date(nil, &printed)
		return
	}

	isRow := it.Role == item.ProgressRow || it.Role == item.MessageRow || it.Role == item.EntryRow
	if !isRow || e.Group != "" {
		out.Group = cmp.Or(e.Group, string(rec.Group))
	}

	isNoise := e.Symptom != nil && e.Symptom.Sign == model.NoiseLine
	out.IsKnown = got == item.Raft && isExact(it.Dialect) && !isNoise
	out.Level, out.Logger, out.Message, out.Fields = rec.Level, rec.Logger, rec.Msg, out.Fields[:0]
	if got == item.Raft && it.Dialect == dialect.Events {
		out.Message = []byte(e.String())
		if e.Node != 0 {
			out.Writer = "node " + e.Node.String()
		}
		l.date(out, &printed)
		return
	}

	if rec.Time == model.NoStamp && out.HasStamp { // no known envelope stripped the timestamp
		if m, ok := p.Clock.Find(rec.Msg, 0); ok {
			out.Message = append(bytes.Clone(rec.Msg[:m.From]), rec.Msg[m.To:]...)
		}
	}

	for _, f := range rec.Fields {
		out.Fields = append(out.Fields, LineField{f.Key, f.Value})
	}
	l.date(out, &printed)
}

// date gives a line the same time as its events, and emits it in order. line is nil if it is omitted.
func (l *lineReader) date(line *Line, printed *stamp.Line) {
	if t, ok := l.calendar.Pass(printed); ok {
		l.emit(line, t)
		return
	}

	if line != nil {
		line = new(*line)
		line.Logger, line.Message, line.Fields = bytes.Clone(line.Logger), bytes.Clone(line.Message), slices.Clone(line.Fields)
		for i, f := range line.Fields {
			line.Fields[i] = LineField{bytes.Clone(f.Key), bytes.Clone(f.Value)}
		}
	}

	l.undated = append(l.undated, line)
	l.release(false)
}

// release emits the waiting lines whose time is now known, or all of them if isEnd.
func (l *lineReader) release(isEnd bool) {
	for t, ok := l.calendar.Release(isEnd); ok; t, ok = l.calendar.Release(isEnd) {
		l.emit(l.undated[0], t)
		l.undated = l.undated[1:]
	}
}

func (l *lineReader) emit(line *Line, t model.Stamp) {
	l.time = cmp.Or(t, l.time)
	if line != nil {
		line.Time = l.time
		l.each(line)
	}
}
