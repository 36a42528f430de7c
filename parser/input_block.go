package parser

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/internal/input/payload"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/flat"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/status"
)

// maxLine is how much of a line is read; the rest is skipped and counted.
const maxLine = intake.MaxLine

func isTooLong(line []byte) bool { return len(line) >= maxLine && len(line) >= intake.LineLimit(line) }

// A block is a run of complete lines from one source, and the items parsed from them.
type block struct {
	src   *source
	log   int // the order of the first source of its stream
	data  []byte
	lines int64
	items []item.Item
	used  int  // high-water mark of items; the capacity beyond it is still zero
	cut   bool // the last line has no newline
	last  bool // last block of its source
	end   bool // last block of its stream

	offset    int64 // of its first byte in the source, unpacked
	capped    int64 // lines longer than maxLine
	lostToCap longLines
	dayOrder  stamp.DayOrder
	damage    Damage
	cutWidth  int
	export    bool  // the source is in journalctl's export format
	yearless  int64 // timestamps without a year
	firstLine int64 // the first line that is not empty, from 1; 0 if there is none

	markers       []int32     // IDs of the system markers found in it
	hasServerText bool        // see guess.Reader.IsServerText
	outputs       []lineRange // of status commands
	diagnostics   []lineRange // of the Rust compiler
	erased        []lineRange // raftdiag has printed them
	routine       lineSet     // see hasNoError

	reading    *meaning.Reading
	isSampling bool
	noticed    []noticedLine

	// onLine, if set, gets the records of each line, and its first item or nil.
	onLine func(line int64, records []meaning.Line, n notice, it *item.Item)

	mapped         mappedLines
	versions       rules.Versions
	errorTallies   []errorTally
	failureTallies []failureTally
	tests          []TestLine
	failedTest     int64 // the first line that reports a failed test, from 1; 0 for none
	ending         ending
	markedLines    []int64 // that may begin a crash, from 0; complete only if the reading is declared
}

// A blockReader reads the sources of a stream in order, cut into blocks at the ends
// of lines.
type blockReader struct {
	ctx   context.Context
	st    *stream
	o     *Options
	total *progress
	size  int
	next  int // index of the current source
	file  io.Closer
	r     io.Reader
	carry []byte
	taken int64 // bytes of the source, unpacked
	res   *Result
	skip  bool // discarding the rest of an overlong line

	own      ownoutput.Filter
	payloads payload.LineEraser
}

// read fills b with the next block and reports whether there was one.
func (f *blockReader) read(b *block) bool {
	if f.r == nil {
		if f.next >= len(f.st.sources) || f.ctx.Err() != nil && f.st.sources[f.next].in == nil {
			return false
		}
		if err := f.open(f.st.sources[f.next]); err != nil {
			f.st.sources[f.next].err = err
			f.next++
			// An empty block keeps the stream's end in order.
			*b = block{src: f.st.sources[f.next-1], data: b.data[:0], items: b.items[:0],
				used: b.used, last: true, end: f.next == len(f.st.sources)}
			return true
		}
	}

	src := f.st.sources[f.next]
	f.fill(b, src)
	b.src, b.log = src, f.st.sources[0].order
	if b.last {
		f.closeSource()
		f.next++
		b.end = f.next == len(f.st.sources)
	}
	return true
}

// fill reads into b.data up to the end of a line.
func (f *blockReader) fill(b *block, src *source) {
	data := append(b.data[:0], f.carry...)
	*b = block{items: b.items[:0], used: b.used, offset: f.taken - int64(len(f.carry))}
	f.carry = f.carry[:0]
	var err error
	for {
		if cap(data)-len(data) < f.size {
			grown := make([]byte, len(data), 2*len(data)+f.size)
			copy(grown, data)
			data = grown
		}

		from := len(data)
		if !src.pipe && f.ctx.Err() != nil {
			err = io.EOF
		} else {
			var n int
			n, err = f.r.Read(data[from : from+f.size])
			data = data[:from+n]
			f.taken += int64(n)
		}

		if b.offset == 0 && len(data) > 0 && data[0] == 0 {
			data = data[:copy(data, intake.TrimZeros(data))]
		}
		if src.sniffed < 8192 {
			f.inspect(data[from:], src)
			src.export = src.export || b.offset == 0 && ascii.HasPrefix(data, exportHead)
		}

		if f.skip { // within a line that is too long
			nl := bytes.IndexByte(data[from:], '\n')
			if nl < 0 {
				data = data[:from]
			} else {
				f.skip = false
				data = append(data[:from], data[from+nl:]...)
			}
		}

		if err != nil {
			break
		}

		if nl := bytes.LastIndexByte(data[from:], '\n'); nl >= 0 && !f.skip {
			end := from + nl + 1
			end = lastRecordEnd(data[:end], src.export)
			if src.described.HasMapping() && !src.export { // indented lines may follow
				end = flat.LastRecord(data[:end], maxLine)
			}
			if end == 0 {
				continue // no record is complete yet
			}

			if whole := status.Whole(data[:end]); !src.export && whole < end {
				if whole == 0 && len(data) < maxOutputBytes {
					continue
				}
				end = cmp.Or(whole, end)
			}

			f.carry = append(f.carry, data[end:]...)
			data = data[:end]
			if len(data) < f.size && len(data) < 1<<12 && f.size > 1<<12 {
				// Pipes return short reads; collect more.
				data = append(data, f.carry...)
				f.carry = f.carry[:0]
				continue
			}
			break
		}

		if start := bytes.LastIndexByte(data, '\n') + 1; !f.skip && len(data)-start > maxLine {
			if data[start] == 0 { // a sparse region before the line
				data = append(data[:start], intake.TrimZeros(data[start:])...)
			}
			limit := intake.LineLimit(data[start:])
			f.skip = len(data)-start > limit
			if f.skip {
				data = data[:start+limit]
			}
		}
	}

	if err != nil && !errors.Is(err, io.EOF) {
		// The read failed, so drop the partial last line.
		data = data[:bytes.LastIndexByte(data, '\n')+1]
	}

	b.data, b.export = f.payloads.Erase(data), src.export
	f.eraseOwnLines(b)
	if b.offset == 0 {
		src.dayOrder = stamp.FindDayOrder(b.data)
		src.damage, src.cutWidth = findDamage(b.data)
	}

	b.dayOrder, b.damage, b.cutWidth = src.dayOrder, src.damage, src.cutWidth
	if err != nil {
		if src.sniffed == 0 { // nothing but zeros
			src.binary, src.sniffed = f.taken, f.taken
		}
		b.last = true
		b.cut = len(b.data) > 0 && b.data[len(b.data)-1] != '\n'
		if !errors.Is(err, io.EOF) {
			src.err = readError(src, err)
		}
	}
}

// inspect counts the control bytes at the start of a source, to detect binary files.
func (f *blockReader) inspect(s []byte, src *source) {
	for _, c := range s[:min(len(s), int(8192-src.sniffed))] {
		// A crash, or two writers, can leave zeros after lines of text. A binary header has other control bytes first.
		isGap := c == 0 && src.hasTextLine
		if c < ' ' && !isGap && !isOneOf(c, "\n\r\t\x1b") {
			src.binary++
		}
		src.hasTextLine = src.hasTextLine || c == '\n' && src.binary == 0
	}
	src.sniffed += int64(len(s))
}

// readError words the error of a source, and marks the source as damaged.
func readError(src *source, err error) error {
	src.isDamaged = true

	switch {
	case errors.Is(err, io.ErrUnexpectedEOF):
		return fmt.Errorf("read %s: the %s data is truncated; the readable part was used (hint: copy the file again)", src.name, src.kind)
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("read %s: the file no longer exists (hint: it was removed or rotated while being read)", src.name)
	case src.kind != intake.Unpacked:
		return fmt.Errorf("read %s: %w; the readable part was used", src.name, err)
	}
	return fmt.Errorf("read %s: %w", src.name, err)
}

// open opens a source, decompressing it if necessary.
func (f *blockReader) open(src *source) error {
	f.carry, f.taken, f.skip = f.carry[:0], 0, false
	f.own, f.payloads = ownoutput.Filter{}, payload.LineEraser{}
	if src.log != nil {
		file := src.log.Open()
		f.r, f.file = file, file
		return nil
	}

	var file io.ReadCloser
	if src.pipe && src.held == nil {
		file = src.in
	} else {
		fd, err := src.open()
		if err != nil {
			return readError(src, unwrapPath(err))
		}
		file = fd
	}

	counted := &countingReader{r: file, total: f.total}
	head := make([]byte, 512)
	n, err := io.ReadFull(counted, head)
	head = head[:n]
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		file.Close()
		return readError(src, unwrapPath(err))
	}
	if err := intake.Foreign(head); err != nil {
		file.Close()
		return fmt.Errorf("read %s: %w", src.name, err)
	}

	src.kind = intake.PackingOf(head)
	r, err := intake.Unpack(io.MultiReader(bytes.NewReader(head), counted), src.kind)
	if err != nil {
		file.Close()
		if errors.Is(err, io.EOF) {
			err = io.ErrUnexpectedEOF
		}
		return readError(src, err)
	}

	f.r, f.file = r, closerPair{r, file}
	f.size = cmp.Or(f.o.block, defaultBlock)
	if src.info != nil && src.kind == intake.Unpacked && opensWithOutput(head) {
		f.size = int(min(max(src.info.Size()+1, int64(f.size)), maxOutputBytes))
	}
	return nil
}

// unwrapPath strips "open NAME:" from an error, since callers add the name themselves.
func unwrapPath(err error) error {
	var pe *fs.PathError
	if errors.As(err, &pe) {
		return pe.Err
	}
	return err
}

func (f *blockReader) closeSource() {
	f.file.Close()
	f.r, f.file = nil, nil
}

// closerPair closes a decompressor and its file.
type closerPair [2]io.Closer

func (b closerPair) Close() error { return errors.Join(b[0].Close(), b[1].Close()) }

type countingReader struct {
	r     io.Reader
	total *progress
}

func (c *countingReader) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	c.total.add(int64(n))
	return n, err
}

// parse converts the block's lines to items.
func (b *block) parse(p *reader) {
	p.Clock.Written, p.Clock.Yearless, p.Clock.DayOrder = b.src.written(), 0, b.dayOrder
	p.rules.Versions, b.errorTallies, b.failureTallies = nil, nil, nil
	b.versions, b.routine = nil, nil
	defer func() { b.yearless, b.markers = p.Clock.Yearless, p.rules.Markers }()

	b.findMarkers(p)
	b.failedTest = findTestFailure(b.data)
	reading := cmp.Or(b.reading, p.reading)
	p.setting = setting{dayOrder: b.dayOrder, isAtStart: b.offset < markedFrom, isSampling: b.isSampling}
	p.setReading(reading, b.log)
	p.hasRuleLines = b.src != nil && b.src.hasRuleLines.Load()
	p.mapper.setSource(b.src)
	b.mapped = mappedLines{}

	var records []meaning.Line
	if b.onLine != nil {
		p.sampled = &records
		defer func() { p.sampled = nil }()
	}

	p.outputs = status.Finder{}
	hasColours := hasPrintedColours(b.data)
	rest, harmless := b.data, int64(0)
	for len(rest) > 0 {
		var line []byte
		offset := len(b.data) - len(rest)
		if nl := bytes.IndexByte(rest, '\n'); nl >= 0 {
			line, rest = rest[:nl], rest[nl+1:]
		} else {
			line, rest = rest, nil
			p.IsCut = b.cut
		}

		b.lines++
		if !mayStartCrash(line) {
			harmless++
		}
		if len(line) > 0 && (line[0] == 0xef || line[0] == 0) { // each of several concatenated files may start with a BOM or zeros
			line = bytes.TrimPrefix(bytes.TrimLeft(line, "\x00"), []byte("\ufeff"))
		}

		if b.firstLine == 0 && len(line) > 0 {
			b.firstLine = b.lines
			if b.offset == 0 && !b.export {
				line = append(findLostHead(line, rest), line...)
			}
		}

		if status.Opens(line) && b.readStatusOutput(p, len(b.data)-len(rest), &rest) {
			continue
		}
		if mayBeOfCargo(line) && (isRustcHead(line) && b.skipRustcDiagnostic(&rest) || isOfLibtest(line)) {
			continue
		}
		if b.damage != NoDamage || ascii.HasSuffix(line, "…") {
			line = dropFragments(line, b.damage, b.cutWidth)
		}
		isCapped := isTooLong(line)
		if isCapped {
			line, p.IsCut = line[:maxLine], true
			b.capped++
		}

		n := len(b.items)
		it := b.add()
		it.Line = b.lines - 1
		first := it.Line
		if len(line) >= 9 && (mayContinue(line) || b.export) {
			whole, lines, taken := p.joinRecord(line, rest)
			if taken > 0 && isJavaHead(line) {
				it.Line++ // the message is on the second line
			}
			line, rest = whole, rest[taken:]
			b.lines += lines
			if taken > 0 && len(rest) == 0 {
				p.IsCut = b.cut
			}
		}

		if hasColours {
			line = restoreColours(line)
		}

		isMapped := p.mapper != nil && b.readMappedRecord(p, line, &rest, it)
		if !isMapped && (p.use.IsOfProgram() || b.onLine != nil) {
			whole, lines, taken := p.joinPrintedFields(line, rest)
			line, rest, b.lines = whole, rest[taken:], b.lines+lines
		}

		s := p.trimLine(line)
		var v verdict
		records = records[:0]
		if isMapped {
			v.notice, v.hasCrashMark = p.noticeOfMapped(), !isDeclared(it) && hasCrashMark(line)
			b.keepItems(p, item.Raft, line, it, n)
		} else if b.readTestLine(s, len(rest) == 0) {
			b.items = b.items[:n]
		} else if p.readMessageLine(s, it) {
			it.Style, v.hasCrashMark = p.Clock.Style, it.Role == item.PanicPart
			if hasNoError(it) {
				b.routine.add(first)
			}
			b.keepItems(p, item.Raft, line, it, n)
		} else {
			p.rules.HasFitted = false
			v = p.readFiltered(s, it)
			p.rememberRecord(s, it, v)
			if v.isUnknownError {
				b.errorTallies = addTally(b.errorTallies, errorTally{env: v.env, lines: 1, last: it.Line + 1})
			}
			if v.isFailure {
				b.failureTallies = addFailures(b.failureTallies, failureTally{env: v.env, lines: 1, newest: []int64{it.Line + 1}}, 0)
			}
			b.keepItems(p, p.dateByMapping(v.outcome, it), line, it, n)
		}

		if isCapped && (len(b.items) == n || !isDeclared(&b.items[n])) {
			b.lostToCap = longLines{b.lostToCap.Lines + 1, b.lines}
		}
		if v.hasCrashMark {
			b.markedLines = append(b.markedLines, first)
		}
		if v.notice&wantsSurvey != 0 || v.notice != 0 && b.isSampling {
			b.noticed = append(b.noticed, noticedLine{first, offset, v.notice})
		}
		if b.onLine != nil {
			it = nil
			if n < len(b.items) {
				it = &b.items[n]
			}
			b.onLine(first, records, v.notice, it)
		}

		p.IsCut = false
		if len(p.strayLines) > 0 {
			for _, a := range p.strayLines {
				n, it := len(b.items), b.add()
				it.Line = first + a.line
				b.keepItems(p, p.readLine(a.text, it), a.text, it, n)
			}
			p.strayLines = p.strayLines[:0]
		}
	}

	if harmless < b.lines {
		b.ending = findEnding(b.data)
	}
	b.ending.HasExit = b.ending.HasExit || endsFatally(b.data)
}

// keepItems keeps or drops a line's item, b.items[n], according to the outcome, and appends the line's extra items.
func (b *block) keepItems(p *reader, got item.Outcome, line []byte, it *item.Item, n int) {
	if p.rules.Versions != nil {
		b.takeVersion(p, it)
	}

	first := it.Line
	switch got {
	case item.NotRaft:
		b.items = b.items[:n]
	case item.Unreadable:
		*it = item.Item{Event: model.Event{Kind: model.Garbled, Time: it.Event.Time, Writer: it.Event.Writer, Node: it.Event.Node},
			Line: it.Line, Envelope: it.Envelope, Dialect: it.Dialect, Flaw: it.Flaw, Row: -1}
		p.SetText(&it.Event, bytes.TrimRight(bytes.ToValidUTF8(line[:min(len(line), 160)], []byte("?")), " \t"))
	}

	if len(p.Extra) > 0 {
		for i := range p.Extra {
			p.Extra[i].Line = first
		}
		b.items = append(b.items, p.Extra...)
		b.used = max(b.used, len(b.items))
		p.Extra = p.Extra[:0]
	}
}

// add appends a zero item. It does not clear fresh memory: reading a page before writing it costs two page faults.
func (b *block) add() *item.Item {
	n := len(b.items)
	if cap(b.items) == 0 {
		lines := bytes.Count(b.data, []byte{'\n'}) + 1
		b.items = make([]item.Item, 0, lines+lines/8) // some lines have several
	}

	if n == cap(b.items) {
		b.items = append(b.items, item.Item{})
	} else {
		b.items = b.items[:n+1]
	}

	it := &b.items[n]
	if n < b.used {
		*it = item.Item{}
	} else {
		b.used = n + 1
	}
	return it
}
