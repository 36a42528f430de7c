package intake

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"regexp"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A lineWrap describes how a terminal hard-wrapped the lines of a log at a fixed number of columns.
type lineWrap struct {
	columns int
	atWords bool    // between words; see wordwrap.go
	start   [8]byte // how records begin, see startOf
}

// startOf returns the character classes of a line's first bytes, which records share even though their digits vary.
func startOf(line []byte) (s [8]byte) {
	for i := range s {
		switch {
		case i >= len(line):
		case line[i] == ' ' || ascii.IsDigit(line[i]):
			s[i] = '0'
		case ascii.IsLetter(line[i]):
			s[i] = 'a'
		default:
			s[i] = line[i]
		}
	}
	return s
}

// beginningOf returns enough of a line to tell one print statement from the middle of a record.
func beginningOf(line []byte) string { return string(line[:min(len(line), 16)]) }

// stampFirst matches a line that begins with a date and a time: a record of a second logger,
// and not the rest of the line above.
var stampFirst = regexp.MustCompile(`^\D{0,8}[\d/-]{4,10}[T ]\d\d:\d\d:\d\d`)

// recordHead matches the timestamp at the start of a record, optionally after a process ID.
var recordHead = regexp.MustCompile(`^ {0,4}(?:\[\d+\] )?[\[A-Z]?(?:[\d/-]{4,10}[T ]|[A-Z][a-z]{2} [ \d]\d )\d\d:\d\d:\d\d`)

// Widths at which terminals break lines.
const (
	minColumns = 40
	maxColumns = 1000
)

// wrapOf detects wrapped lines from the start of a text, or returns nil. In hard-wrapped text, the longest lines are
// followed by the middle of a record, and shorter ones by a new record.
func wrapOf(head []byte) *lineWrap {
	lines := bytes.Split(bytes.TrimRight(head, "\r\n"), []byte{'\n'})
	if len(lines) < 5 {
		return nil
	}

	for i, line := range lines {
		lines[i] = bytes.TrimRight(line, "\r")
		if len(line) > 4*maxColumns {
			return nil
		}
	}

	if areMetrics(lines) {
		return nil
	}
	if w := wordWrapOf(lines); w != nil {
		return w
	}

	w := &lineWrap{}
	for _, line := range lines {
		w.columns = max(w.columns, utf8.RuneCount(line))
	}

	if w.columns < minColumns || w.columns > maxColumns {
		return nil
	}

	starts, short, full := map[[8]byte]int{}, 0, 0
	ownLines := map[string]bool{} // the beginnings of lines that continue none
	for i, line := range lines[1:] {
		if w.fillsRow(lines[i]) || isBanner(line) {
			continue
		}
		short++
		ownLines[beginningOf(line)] = true
		s := startOf(line)
		starts[s]++
		if starts[s] > starts[w.start] {
			w.start = s
		}
	}

	if starts[w.start]*10 < short*8 || short < 3 {
		return nil
	}

	rest, indented, records := 0, 0, 0
	for i, line := range lines[1:] {
		if !w.fillsRow(lines[i]) {
			continue
		}
		full++
		if startOf(lines[i]) == w.start {
			records++
		}
		if startOf(line) != w.start && !stampFirst.Match(line) && !ownLines[beginningOf(line)] {
			rest++
			if len(line) > 0 && (line[0] == ' ' || line[0] == '\t') {
				indented++
			}
		}
	}

	// If no full-width line starts like a record, they are something else, such as a repeated command.
	areMostlyContinued := rest >= 3 && rest*10 >= full*8
	if records == 0 || !areMostlyContinued || indented*2 > rest {
		return nil
	}
	return w
}

// metricSample matches a line of Prometheus' text format.
var metricSample = regexp.MustCompile(`^(?:# (?:HELP|TYPE) |[a-z]+_\w+(?:\{.*\})? [-+.\w]+$)`)

// areMetrics reports whether most lines are metrics. Those of a histogram are about equally long, as wrapped lines are.
func areMetrics(lines [][]byte) bool {
	lines = lines[:min(len(lines), 32)]
	n := 0
	for _, line := range lines {
		if metricSample.Match(line) {
			n++
		}
	}
	return 2*n > len(lines)
}

// isBanner reports whether a line is like those that programs print before their log begins.
func isBanner(line []byte) bool {
	return len(line) == 0 || bytes.HasPrefix(line, []byte("==> ")) || bytes.HasPrefix(line, []byte("     "))
}

// fillsRow reports whether line reaches the last column. A line that ends inside quotes may be a
// tenth shorter, to allow for names that were replaced afterwards.
func (w *lineWrap) fillsRow(line []byte) bool {
	if len(line)*10 < w.columns*9 || line[0] == '{' && json.Valid(line) { // a complete object is not continued
		return false
	}
	quotes := bytes.Count(line, []byte(`"`)) - bytes.Count(line, []byte(`\"`))
	endsInString := quotes%2 == 1 && !bytes.HasSuffix(line, []byte(`"`)) && !bytes.HasSuffix(line, []byte("}"))
	return endsInString || utf8.RuneCount(line) == w.columns
}

// continues reports whether line is the rest of the one above, and whether a space was lost between them: terminals drop
// trailing spaces.
func (w *lineWrap) continues(above, line []byte) (more, blank bool) {
	if w.atWords {
		more = w.continuesWords(above, line)
		return more, more && !bytes.HasSuffix(above, []byte(" "))
	}
	if startOf(line) == w.start {
		return false, false
	}
	if w.fillsRow(above) {
		return true, false
	}

	blank = utf8.RuneCount(above) == w.columns-1
	return blank, blank
}

// eachUnwrappedLine calls each with every rejoined line and the number of its first row.
func (w *lineWrap) eachUnwrappedLine(r *bufio.Reader, each func(line []byte, n int64) error) error {
	var record, above []byte
	n, first := int64(0), int64(0)
	for {
		line, err := r.ReadSlice('\n')
		if len(line) > 0 {
			n++
			line = bytes.TrimRight(line, "\r\n")
			more, blank := w.continues(above, line)
			if more && first > 0 && len(record) < MaxLine {
				if blank {
					record = append(record, ' ')
				}
			} else {
				if first > 0 {
					if e := each(record, first); e != nil {
						return e
					}
				}
				record, first = record[:0], n
			}

			record = append(record, line...)
			above = append(above[:0], line...)
			for err == bufio.ErrBufferFull { // the rest of a line that is too long
				_, err = r.ReadSlice('\n')
			}
		}

		if err != nil {
			if first > 0 {
				if e := each(record, first); e != nil {
					return e
				}
			}
			if errors.Is(err, io.EOF) {
				err = nil
			}
			return explainTruncation(err)
		}
	}
}
