package parser

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// Lines that no rule matches get their meaning from a sample of all logs. The work therefore proceeds in rounds:
//
//  1. A stream holds back its first blocks. If few of their lines mention Raft, it goes on at once.
//  2. Otherwise it takes a sample of them, and waits until the other streams wait too, or have ended.
//  3. meaning.Decide makes one reading of the samples, by which the held blocks are parsed again.
//
// A later message of a new statement starts another round at its line. Each input is read once.

const (
	sampleLines = 1 << 12 // of a log; some hundred exchanges, even among debug prints
	maxRounds   = 4       // of a stream

	// batchStreams are sampled together. It bounds the memory for samples, and the open files.
	batchStreams = 64
)

// sampling is the state of a stream in those rounds.
type sampling struct {
	reading *meaning.Reading
	sample  *meaning.Log       // its latest; may be nil
	mapped  *meaning.MappedLog // of the same lines, if there is a mapping
	rounds  int
	again   []*block // those that are parsed before the next one is read

	isSampling bool
	hasSample  bool // and no reading of it yet
	held       []*block
	heldLines  int64
	weight     int   // of the held lines that mention Raft
	spanned    int64 // lines of the last sample that are still to be resolved
}

// A noticedLine is a line of a block with a notice.
type noticedLine struct {
	line   int64
	offset int // in the block's data
	notice notice
}

// hold keeps a block for the sample, and reports whether that is complete.
func (f *streamJob) hold(b *block) bool {
	f.held, f.heldLines = append(f.held, b), f.heldLines+b.lines
	for _, n := range b.noticed {
		f.weight += n.weight()
	}
	return b.end || f.heldLines >= f.r.window || f.weight >= sampleLines
}

// weight returns for how many lines of a sample one counts. Some messages leave little to learn, so fewer are needed.
func (n noticedLine) weight() int {
	if n.notice&isSelfEvident != 0 {
		return 8
	}
	return 1
}

// takeSample ends the sampling, and reports whether the stream has a sample. p is a reader that is not in use.
func (f *streamJob) takeSample(p *reader, isListed bool) bool {
	f.isSampling = false
	f.rounds++
	log := &meaning.Log{Order: f.r.st.sources[0].order, Label: f.r.node, IsListed: isListed}
	log.NodeOf = f.r.nodeByName

	// The sample ends at a line, so that it does not depend on where blocks are cut.
	var seen notice
	var before int64
	notices, weight := 0, 0
	log.Total = min(f.heldLines, f.r.window)
	for _, b := range f.held {
		for _, n := range b.noticed {
			if before+n.line < log.Total {
				seen, notices = seen|n.notice, notices+1
				if weight += n.weight(); weight >= sampleLines {
					log.Total = before + n.line + 1
				}
			}
		}
		before += b.lines
	}

	f.spanned = log.Total
	if p.mapper != nil {
		f.surveyMapped(p, log.Total)
	}

	f.countExact(log)
	if f.mapped != nil {
		f.mapped.UsesLibrary = log.Exact.UsesLibrary
	}
	if f.mapped != nil && (f.mapped.IsMatched || f.reading.IsClosed()) {
		return true
	}

	isOfServer := notices <= log.Exact.Distinctive/meaning.LinesPerOwnLine ||
		log.Exact.UsesLibrary && seen&wantsSurvey == 0 && log.Exact.Described == 0
	needsNoSurvey := seen&isCertain == 0 && (notices == 0 || isOfServer && !f.reading.MapsTexts())
	if needsNoSurvey && !isListed && log.Exact.Named == nil {
		// The mapping may match in another log, and then closes this one too. Other logs also show whether a crash is a node's.
		mayBeOnlyCrash := log.Exact.Lines == 0 && slices.ContainsFunc(f.held, func(b *block) bool {
			return b.offset == 0 && hasCrashMark(b.data)
		})
		return f.mapped != nil || mayBeOnlyCrash
	}

	f.copyLines(p, log)
	f.sample = log
	return true
}

// countExact counts what the exact readers have found in the lines of a sample.
func (f *streamJob) countExact(log *meaning.Log) {
	var c census
	x := &log.Exact
	x.Nodes = map[model.NodeID]bool{}
	var before int64
	for _, b := range f.held {
		for i := range b.items {
			it, e := &b.items[i], &b.items[i].Event
			if before+it.Line >= log.Total || it.Shape != nil || it.Role.IsGuessed() {
				continue
			}

			c.addItem(it, before+it.Line+1)
			if it.IsDistinctive {
				x.Distinctive++
				x.KnowsTypeNumbers = x.KnowsTypeNumbers || it.Dialect == dialect.EtcdRaft || it.Dialect == dialect.RaftRs
			}
			if it.Part == item.MessagePart && it.Dialect == dialect.Describe {
				x.Described++
				x.Stages |= item.Sent | item.Received | item.Answered | item.Heard | item.Committed
			}
			if e.Kind == model.Proposing || e.Kind == model.Proposed || e.Type == model.MsgProp {
				x.Stages |= item.Proposed
			}
			if e.Kind == model.SymptomSeen {
				continue
			}

			if e.Trace.Names != nil {
				x.AddNames(*e.Trace.Names)
			}
			x.HasMessages = x.HasMessages || e.Kind == model.Sent || e.Kind == model.Received
			x.HasCommits = x.HasCommits || e.Kind != model.Booted && e.Has(model.HasCommit)
			x.Nodes[e.Node], x.Nodes[e.From], x.Nodes[e.To] = true, true, true
			if e.Config != nil {
				for _, n := range e.Config.Voters {
					x.Nodes[n] = true
				}
			}
		}
		before += b.lines
	}

	delete(x.Nodes, 0)
	x.Lines, x.UsesLibrary, x.IsOnLibrary = c.exact, c.usesLibrary, c.isOnLibrary
	if c.panicAt > 0 { // the stack trace after a final panic does not count
		log.Total = c.panicAt
	}
}

// copyLines parses the held blocks again, and keeps the records of the lines that no exact reader takes.
func (f *streamJob) copyLines(p *reader, log *meaning.Log) {
	const linesOfText = 256 // that a text without a word of Raft may contribute
	texts := map[string]int{}
	heading := ""
	var before, records int64 // a record may have several lines
	defer func() { log.Total = records }()

	for _, held := range f.held {
		if before >= log.Total {
			break
		}

		b := held.reset()
		b.onLine = func(line int64, lines []meaning.Line, n notice, it *item.Item) {
			if it != nil && it.Role == item.FileHead {
				heading = it.Event.Writer
			}
			if before+line < log.Total {
				records++
			}

			isExact := it != nil && it.Shape == nil && !item.IsUnrecognised(it) && !it.Role.IsGuessed()
			for _, l := range lines {
				if n == 0 {
					texts[string(l.Words)]++
				}
				if !isExact && before+line < log.Total && (n != 0 || texts[string(l.Words)] <= linesOfText && len(log.Lines) < 2*sampleLines) {
					l.Writer = cmp.Or(l.Writer, heading)
					log.Lines = append(log.Lines, l)
				}
			}
		}
		b.parse(p)
		before += b.lines
	}
}

// fresh returns an unparsed block with the same lines.
func (b *block) fresh() *block {
	return &block{src: b.src, log: b.log, data: b.data, cut: b.cut, last: b.last, end: b.end, offset: b.offset, dayOrder: b.dayOrder,
		damage: b.damage, cutWidth: b.cutWidth, export: b.export, reading: b.reading, isSampling: b.isSampling, erased: b.erased}
}

// reset discards what was parsed of a block, and keeps the room for its items.
func (b *block) reset() *block {
	items, used := b.items[:0], b.used
	*b = *b.fresh()
	b.items, b.used = items, used
	return b
}

// splitAtNews returns the two parts of a block around its first line that wants another round, or nil. head may be nil too.
func (f *streamJob) splitAtNews(b *block) (head, tail *block) {
	i := slices.IndexFunc(b.noticed, func(n noticedLine) bool { return n.notice&wantsSurvey != 0 && n.line >= f.spanned })
	f.spanned = max(f.spanned-b.lines, 0)
	if i < 0 || f.rounds >= maxRounds {
		return nil, nil
	}

	at := b.noticed[i].offset
	tail = b.fresh()
	tail.data, tail.offset = slices.Clone(b.data[at:]), b.offset+int64(at)
	if at > 0 {
		head = b.fresh()
		head.data, head.cut, head.last, head.end = b.data[:at], false, false, false
	}
	return head, tail
}

// admit passes a parsed block on to resolve, or holds it for a sample. It returns the blocks that can be reused, and whether the
// stream has to wait for a reading. p is the caller's reader.
func (f *streamJob) admit(p *reader, b *block) (free []*block, waits bool) {
	if f.hasSample {
		f.held = append(f.held, b)
		return nil, true
	}
	if b.reading != f.reading || f.isSampling && !b.isSampling { // it was read ahead
		b = f.parseAgain(p, b.reset())
	}

	if !f.isSampling {
		head, tail := f.splitAtNews(b)
		if tail == nil {
			return f.resolve(p, b), false
		}
		if head != nil {
			free = f.resolve(p, f.parseAgain(p, head))
		}
		f.isSampling, f.heldLines, f.weight = true, 0, 0
		b = f.parseAgain(p, tail)
	}

	if f.hold(b) {
		free = append(free, f.endSampling(p)...)
	}
	return free, f.hasSample
}

func (f *streamJob) parseAgain(p *reader, b *block) *block {
	b.reading, b.isSampling = f.reading, f.isSampling
	b.parse(p)
	return b
}

// endSampling takes the sample, or else resolves the held blocks.
func (f *streamJob) endSampling(p *reader) (free []*block) {
	if f.hasSample = f.takeSample(p, f.feed.o.listsAll); f.hasSample {
		return nil
	}

	held := f.held
	f.held = nil
	for _, b := range held {
		done, _ := f.admit(p, b)
		free = append(free, done...)
	}
	return free
}

// decide makes the reading for the streams that wait, and queues their held blocks. It reports whether any did wait.
func (p *workerPool) decide(batch []*streamJob) bool {
	var samples []*meaning.Log
	for _, f := range batch {
		if f.sample != nil {
			samples = append(samples, f.sample)
		}
	}

	p.jobs = slices.DeleteFunc(slices.Clone(batch), func(f *streamJob) bool { return !f.hasSample })
	if len(p.jobs) > 0 && !p.closeReading(batch) && len(samples) > 0 {
		p.reading = meaning.Decide(p.reading, samples)
	}

	for _, f := range p.jobs {
		f.reading, f.r.reading = p.reading, p.reading
	}
	chooseCrashLogs(p.jobs)
	alignStarts(p.jobs)

	for _, f := range p.jobs {
		var again []*block
		for _, b := range f.held {
			again = append(again, b.reset())
		}
		f.again, f.held, f.hasSample, f.waits = append(again, f.again...), nil, false, false
		for _, s := range f.r.st.sources {
			s.hasOwnRaft, s.isOnLibrary = p.reading.HasOwnRaft(f.r.order()), p.reading.IsOnLibrary
		}
	}
	return len(p.jobs) > 0
}
