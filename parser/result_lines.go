package parser

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/logpath"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Line is one line of a log without its envelopes, whether or not a rule knows it.
type Line struct {
	Pos    raftdiag.Position
	Log    string // the name that the rotated files of one log share
	Writer string // what a prefix, a label or the path calls the process; may be empty
	Group  string // as a rule read it; may be empty

	// Time is that of the line before if HasStamp is false, and NoStamp if the log prints no times.
	Time     raftdiag.Stamp
	HasStamp bool

	Level   raftdiag.Level
	Logger  []byte
	Message []byte
	Fields  []LineField
	IsKnown bool // a rule reads a fact about Raft from it
}

// A LineField is a key and its value beside a message.
type LineField struct{ Key, Value []byte }

// End returns the latest time that any line prints, or NoStamp.
func (r *Result) End() raftdiag.Stamp {
	var end raftdiag.Stamp
	for _, s := range r.all {
		end = max(end, s.last, s.lastOther)
	}
	return end
}

// Lines reads the logs again and calls each for every line that is not empty: log after log,
// rotated files oldest first. The line is valid until each returns. It ends early with ctx.
// Beside a server, other containers are left out.
func (r *Result) Lines(ctx context.Context, each func(*Line)) {
	for _, st := range streams(slices.DeleteFunc(slices.Clone(r.all), (*source).isBinary)) {
		for _, s := range st.sources {
			if s.copy != nil {
				in := s.copy.open()
				s.in = &spooled{bufio.NewReader(in), in}
			}
		}
		l := lineReader{p: r.formats.reader(), line: Line{Log: st.name}, each: each, bystanders: map[string]bool{}, hasServer: r.hasServer}
		if res := r.streams[st.sources[0]]; res != nil {
			l.calendar = res.calendar
			l.calendar.Rewind()
			for name, w := range res.writers {
				_, container := logpath.Container(st.name, name)
				l.bystanders[name] = r.hasServer && w.isBystander && (container != "" || !res.hasOnlyBystanders())
			}
		}
		feed := &blockReader{ctx: ctx, st: st, o: &Options{}, total: &progress{}, size: defaultBlock, res: r}
		for b := (&block{}); feed.read(b); {
			l.readBlock(b)
		}
	}
}

// A lineReader makes the Lines of one stream.
type lineReader struct {
	p          *reader
	each       func(*Line)
	calendar   stamp.Calendar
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
		l.src, l.number, l.heading = b.src, 0, ""
	}
	p.clock.Written, p.clock.DayOrder, p.skipsFreeform = b.src.written(), b.dayOrder, true
	if l.line.Time == raftdiag.NoStamp { // lines before the first stamp get its time
		for text := range bytes.Lines(b.data) {
			var it item
			if p.readLine(bytes.TrimSuffix(text, []byte("\n")), &it); it.ev.Time != raftdiag.NoStamp {
				l.line.Time = l.calendar.Complete(it.ev.Time, it.guess, it.zone, true)
				break
			}
		}
	}
	for rest := b.data; len(rest) > 0; {
		text, n := lineAt(rest)
		rest = rest[n:]
		l.number++
		first := l.number
		if len(text) >= 9 && (mayContinue(text) || b.export) {
			whole, lines, taken := p.joinRecord(text, rest)
			text, rest, l.number = whole, rest[taken:], l.number+lines
		}
		l.readLine(text, first)
		for _, stray := range p.strayLines {
			l.readLine(stray.text, first+stray.line)
		}
		p.strayLines = p.strayLines[:0]
	}
}

func (l *lineReader) readLine(text []byte, number int64) {
	if text = bytes.TrimRight(bytes.TrimPrefix(text, []byte("\ufeff")), " \r\x00"); len(text) == 0 {
		return
	}
	p, out := l.p, &l.line
	var it item
	got, e := p.readLine(text, &it), &it.ev
	p.extra = p.extra[:0]
	if it.role == fileHead {
		l.heading, out.Writer = e.Writer, e.Writer
		return
	}
	if ascii.HasPrefix(text, "==== END logs for container ") {
		return
	}
	rec := p.openRecord(text)
	p.waiting = p.waiting[:0]
	t, guess := e.Time, it.guess
	if t == raftdiag.NoStamp {
		t, guess = rec.time, rec.guess
	}
	if out.HasStamp = t != raftdiag.NoStamp; out.HasStamp {
		out.Time = l.calendar.Complete(t, guess, it.zone, e.Symptom == &otherLine)
	}
	out.Pos = raftdiag.Position{Source: l.src.name, Line: l.src.place(number)}
	if named := cmp.Or(e.Writer, rec.writer); named != "" || out.HasStamp || out.Time == raftdiag.NoStamp || number == 1 {
		out.Writer = cmp.Or(named, l.heading, l.src.label, l.src.writerName)
	}
	if isBystander, isKnown := l.bystanders[out.Writer]; isBystander || !isKnown && l.src.hasBystanders && l.hasServer {
		return
	}
	if isRow := it.role == progressRow || it.role == messageRow || it.role == entryRow; !isRow || e.Group != "" {
		out.Group = cmp.Or(e.Group, string(rec.group))
	}
	out.IsKnown = got == raft && it.dialect != anyDialect && it.dialect != freeformDialect && (e.Symptom == nil || e.Symptom.Sign != raftdiag.NoiseLine)
	out.Level, out.Logger, out.Message, out.Fields = rec.level, rec.logger, rec.msg, out.Fields[:0]
	if got == raft && it.dialect == ownEvents {
		if out.Message = []byte(e.String()); e.Node != 0 {
			out.Writer = "node " + e.Node.String()
		}
		l.each(out)
		return
	}
	if rec.time == raftdiag.NoStamp && out.HasStamp { // no known envelope took the stamp off
		if m, ok := p.clock.Find(rec.msg, 0); ok {
			out.Message = append(bytes.Clone(rec.msg[:m.From]), rec.msg[m.To:]...)
		}
	}
	for _, f := range rec.fields {
		out.Fields = append(out.Fields, LineField{f.key, f.value})
	}
	l.each(out)
}
