package parser

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// A mapping takes part in the rounds of read_sample.go. All streams wait for the first one. If a rule fits a line of any sample, the
// reading is closed, and otherwise the mapping changes nothing.

// surveyMapped surveys the first lines of the held blocks.
func (f *streamJob) surveyMapped(p *reader, lines int64) {
	l := &meaning.MappedLog{Order: f.r.order()}
	f.mapped = l

	for _, b := range f.held {
		for i := range b.items {
			if b.items[i].Line < lines {
				l.Add(&b.items[i])
			}
		}

		p.eachFact(b, func(line int64, fact *mapped.Fact) {
			if line < lines {
				l.IsMatched = l.IsMatched || fact.IsStatement()
				l.Survey.Add(p.mapper.origin, fact)
			}
		})
		lines -= b.lines
	}
}

// eachRecord calls each with the records of a block as a mapping sees them, and the lines at which they begin, from 0. It returns the
// number of lines.
func (p *reader) eachRecord(b *block, each func(line int64, record []byte)) (lines int64) {
	p.Clock.Written, p.Clock.DayOrder, p.log = b.src.written(), b.dayOrder, b.log
	p.mapper.setSource(b.src)

	var buffer []byte
	for rest := b.data; len(rest) > 0; {
		first := lines
		line, n := lineAt(rest)
		line, rest, lines = bytes.TrimPrefix(line[:min(len(line), maxLine)], []byte("\ufeff")), rest[n:], lines+1
		if len(line) >= 9 && (mayContinue(line) || b.export) {
			whole, more, taken := p.joinRecord(line, rest)
			line, rest, lines = whole, rest[taken:], lines+more
		}

		record, taken, more := joinContinuation(&buffer, restoreColours(line), rest)
		rest, lines = rest[taken:], lines+more
		each(first, record)

		for _, stray := range p.strayLines {
			each(first+stray.line, stray.text)
		}
		p.strayLines = p.strayLines[:0]
	}
	return lines
}

func (p *reader) eachFact(b *block, each func(line int64, f *mapped.Fact)) {
	p.eachRecord(b, func(line int64, record []byte) {
		facts := p.matchRecord(record)
		for i := range facts {
			each(line, &facts[i])
		}
	})
}

// closeReading makes the reading of a batch if the mapping has matched, and reports whether it has.
func (p *workerPool) closeReading(batch []*streamJob) bool {
	var logs []*meaning.MappedLog
	for _, f := range batch {
		if f.mapped != nil {
			logs = append(logs, f.mapped)
		}
	}
	if !p.reading.IsClosed() && !slices.ContainsFunc(logs, func(l *meaning.MappedLog) bool { return l.IsMatched }) {
		return false
	}

	p.reading = meaning.Close(p.reading, p.formats.mappedRules(), logs)
	if c := p.reading.Cluster; c.LacksSenders {
		reader := p.formats.reader()
		for _, f := range batch {
			f.addLeaders(reader, c)
		}
	}
	return true
}

// addLeaders tells a cluster when the nodes of a stream have led. A file is read to its end for that, and a pipe as far as it is held.
func (f *streamJob) addLeaders(p *reader, c *mapped.Cluster) {
	var history mapped.History
	var at model.Stamp
	add := func(b *block) {
		p.eachFact(b, func(_ int64, fact *mapped.Fact) {
			at = cmp.Or(p.mapper.time, at)
			if fact.Rule == nil || fact.Meaning == stage.Ignore {
				return
			}
			c.Resolve(p.mapper.origin, fact)
			history.Complete(c, *fact.Clone(), p.mapper.origin.Writer, at, func(complete *mapped.Fact) { c.Leaders.Add(complete, at) })
		})
	}

	isHeld := f.fed && f.rounds == 1 && len(f.held) > 0
	if isHeld || slices.ContainsFunc(f.r.st.sources, func(s *source) bool { return s.pipe }) {
		for _, b := range f.held {
			add(b)
		}
		return
	}
	eachBlock(f.feed.ctx, f.feed.res, f.r.st, add)
}

// eachBlock reads a stream from its start.
func eachBlock(ctx context.Context, res *Result, st *stream, each func(*block)) {
	feed := &blockReader{ctx: ctx, st: st, o: &Options{}, total: &progress{}, size: defaultBlock, res: res}
	for b := (&block{}); feed.read(b); {
		each(b)
	}
}
