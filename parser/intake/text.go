package intake

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
)

// A textFormat is the format detected from the start of a text.
type textFormat struct {
	textEncoding
	table    *table
	document *document
	wrap     *lineWrap
	newest   bool // sorted newest first
}

// A textEncoding says how a text differs from UTF-8 with \n line ends.
type textEncoding struct {
	isUTF16   bool  // with a byte-order mark
	hasCREnds bool  // lines end with a carriage return alone
	err       error // why the text cannot be read
}

// needsConversion reports whether the text cannot be parsed as it is.
func (s textFormat) needsConversion() bool { return s != textFormat{} }

func (s textFormat) isExport() bool { return s.document != nil || s.table != nil }

// decodeHead returns the start of a text in UTF-8 with \n line ends, and the encoding that it had.
func decodeHead(head []byte) ([]byte, textEncoding) {
	text, err := DecodeText(head)
	e := textEncoding{isUTF16: HasUTF16Mark(head), hasCREnds: hasCRLineEnds(text), err: err}
	if e.hasCREnds {
		text = bytes.ReplaceAll(text, []byte{'\r'}, []byte{'\n'})
	}
	return text, e
}

// detectFormat detects the format of a text from its start. whole means that head is the entire text.
func detectFormat(head []byte, whole bool) (s textFormat) {
	head, s.textEncoding = decodeHead(head)
	if !isText(head) {
		return s
	}

	if !whole { // the last line may be cut; a very long one may be a document below its title
		if n := bytes.LastIndexByte(head, '\n'); n > len(head)/16 {
			head = head[:n+1]
		}
	}

	s.wrap = wrapOf(head)
	if s.wrap != nil {
		var whole []byte
		_ = s.wrap.eachUnwrappedLine(bufio.NewReader(bytes.NewReader(head)), func(line []byte, _ int64) error {
			whole = append(append(whole, line...), '\n')
			return nil
		})
		s.newest = newestFirst(whole)
		return s
	}

	s.document = documentOf(head)
	if s.document != nil {
		return s
	}

	s.table = tableOf(head)
	if s.table != nil {
		return s
	}

	s.newest = newestFirst(head)
	return s
}

// detectFormat is like the function of that name, but respects d.Plain.
func (d *Desk) detectFormat(head []byte, whole bool) textFormat {
	s := detectFormat(head, whole)
	if d.Plain == nil || !s.isExport() && !s.newest {
		return s
	}
	if text, _ := decodeHead(head); d.Plain(text) {
		return textFormat{textEncoding: s.textEncoding}
	}
	return s
}

// A logWriter writes the lines of a converted log.
type logWriter struct {
	log     *Log
	order   recordOrder
	records int64
}

// numberByRecord switches positions from lines to records if most records share one line.
func (s *logWriter) numberByRecord() {
	l := s.log
	if s.records < 2 || l.positions.countPositions()*2 > s.records {
		return
	}

	l.Counted = true
	var p lineMap
	n := int64(0)
	for i := range l.lines {
		if !l.joined.has(i) {
			n++
		}
		p.add(n)
	}
	l.positions, l.last = p, n
}

// writeLine writes a line with its original position. If more is set, it continues the previous
// line.
func (s *logWriter) writeLine(text []byte, pos int64, more bool) error {
	if more {
		s.log.joined.set(s.log.lines)
	}
	s.log.lines++
	s.log.positions.add(pos)
	if _, err := s.log.text.Write(text); err != nil {
		return err
	}
	_, err := s.log.text.Write([]byte{'\n'})
	return err
}

// errOnlyMark is what PowerShell leaves if it redirects a command that prints nothing.
var errOnlyMark error = &Refusal{"it has no text after its byte-order mark", "check that it is the right file and that it was flushed"}

// readText converts a text stream into a log. It returns true if the stream is a top-level input of
// plain text.
func (d *Desk) readText(ctx context.Context, f *Found, p streamOrigin, in *bufio.Reader, whole bool) (plain bool, err error) {
	head, _ := in.Peek(headSize)
	shape := d.detectFormat(head, whole)
	if shape.err != nil {
		return false, refuseEncoding(head)
	}
	if !shape.isUTF16 && !isText(head) {
		return p.depth == 0, errNotLog
	}
	if !shape.newest && !shape.isExport() {
		shape.newest = d.isNewestFirstAhead(ctx, p, in, Unpacked, head, whole)
	}
	if p.depth == 0 && p.packed == 0 && !shape.needsConversion() {
		return true, nil
	}
	if p.depth > 0 && shape.document != nil && shape.document.manifest {
		return false, errNotLog
	}

	decoded := NewTextReader(contextReader{ctx, in})
	if shape.hasCREnds {
		decoded = crToLFReader{decoded}
	}

	log := &Log{Name: p.name, Written: p.written, text: &storedText{in: &d.kept}}
	s := &logWriter{log: log}
	file := &lineCountingReader{r: decoded}
	r, release := borrowReader(&lineReaders, file, MaxLine)
	defer release()

	forms := []string{}
	switch {
	case shape.document != nil:
		form := ""
		form, err = d.readDocument(s, shape.document, r)
		forms = append(forms, form)
	case shape.table != nil:
		err = d.readTable(s, shape.table, r)
		forms = append(forms, shape.table.describe())
	case shape.wrap != nil:
		err = shape.wrap.eachUnwrappedLine(r, func(line []byte, n int64) error { return s.writeLine(line, n, false) })
		forms = append(forms, fmt.Sprintf("lines wrapped at %d columns", shape.wrap.columns))
	case shape.newest:
		err = plainLines(s, r)
	default:
		text := &lineCountingReader{r: r}
		_, err = io.CopyBuffer(log.text, text, make([]byte, min(len(head)+1, 32<<10)))
		log.lines, err = text.lines(), explainTruncation(err)
	}

	if !log.Counted {
		log.last = file.lines()
	}
	err = cmp.Or(err, log.text.finish())

	if log.lines == 0 {
		if shape.isUTF16 && log.last == 0 {
			err = cmp.Or(err, errOnlyMark)
		}
		return false, cmp.Or(err, errNotLog)
	}

	if shape.newest || shape.isExport() && s.order.isNewestFirst(2) {
		if e := d.reverseRecords(log); e != nil && err == nil {
			err = e
		}
		forms = append(forms, "newest first")
	}

	if shape.isUTF16 {
		forms = append(forms, "UTF-16")
	}
	if shape.hasCREnds {
		forms = append(forms, "lines that end with CR")
	}

	log.Form = strings.Join(forms, ", ")
	f.Logs = append(f.Logs, log)
	return false, err
}

// journalctl's export format has one field on each line.
const (
	journalCursor = "__CURSOR=" // begins an entry
	journalTime   = "__REALTIME_TIMESTAMP="
)

// plainLines copies lines unchanged. If the first line has a timestamp, lines without one are marked as continuations. So are the
// fields of a journal's entry.
func plainLines(s *logWriter, r *bufio.Reader) error {
	n := int64(0)
	stamped, isJournal := false, false
	for {
		line, err := r.ReadSlice('\n')
		if len(line) > 0 {
			n++
			_, ok := findTimestamp(string(line))
			isCursor := hasPrefix(line, journalCursor)
			if n == 1 {
				stamped, isJournal = ok, isCursor
			}
			if e := s.writeLine(bytes.TrimRight(line, "\r\n"), n, stamped && !ok || isJournal && !isCursor); e != nil {
				return e
			}

			for err == bufio.ErrBufferFull { // the rest of a line that is too long
				_, err = r.ReadSlice('\n')
			}
		}

		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return explainTruncation(err)
		}
	}
}
