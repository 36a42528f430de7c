package intake

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// A table is delimiter-separated text, such as CSV.
type table struct {
	comma  byte
	names  []string // of its columns; empty strings if there is no header row
	header int      // index of the header row, or -1
	column int      // index of the message column, judged by the first rows

	writers writerColumns
}

func (t *table) describe() string {
	kind := map[byte]string{',': "CSV", ';': "CSV with semicolons", '\t': "tab-separated table", '|': "pipe-separated table"}[t.comma]
	if t.column >= 0 && t.column < len(t.names) && strings.TrimSpace(t.names[t.column]) != "" {
		return fmt.Sprintf("%s, message in column %d (%s)", kind, t.column+1, strings.TrimSpace(t.names[t.column]))
	}
	return fmt.Sprintf("%s, message in column %d", kind, t.column+1)
}

// A row is the cells of one record.
type row struct {
	cells []string
	raw   []string // the cells with their original quoting
	line  int64    // where it begins
}

// A rowReader splits a table into rows. It treats misplaced quotes as literal text.
type rowReader struct {
	r     *bufio.Reader
	comma byte
	line  int64
	ahead []string // lines that were pushed back
	stray int      // count of unclosed quotes
}

// Limits on a cell whose quote is never closed.
const (
	maxRowBytes = 1 << 20
	maxRowLines = 2000
	maxStray    = 3 // after this many unclosed quotes, cells no longer span lines
)

func (r *rowReader) readLine() (string, error) {
	if len(r.ahead) > 0 {
		s := r.ahead[0]
		r.ahead = r.ahead[1:]
		r.line++
		return s, nil
	}

	var out []byte
	for {
		part, err := r.r.ReadSlice('\n')
		if len(out) < maxRowBytes {
			out = append(out, part...)
		}
		switch {
		case errors.Is(err, bufio.ErrBufferFull):
			continue
		case err != nil && len(out) == 0:
			return "", err
		}
		r.line++
		return string(bytes.TrimRight(out, "\r\n")), nil
	}
}

// next returns the next non-empty row.
func (r *rowReader) next() (row, error) {
	for {
		first, err := r.readLine()
		if err != nil {
			return row{}, err
		}
		if strings.Trim(first, " \t\"\x00"+string(r.comma)) == "" {
			continue
		}

		x := rowSplitter{comma: r.comma, text: first}
		out := row{line: r.line}
		var lines []string
		for !x.split() {
			more := ""
			if r.stray < maxStray {
				more, err = r.readLine()
			}

			isTooLong := len(x.text) > maxRowBytes || len(lines) > maxRowLines
			if err != nil || r.stray >= maxStray || isTooLong {
				// Treat the quote as a literal character.
				if err == nil && r.stray < maxStray {
					lines = append(lines, more)
				}
				r.stray++
				r.ahead = append(lines, r.ahead...)
				r.line -= int64(len(lines))
				out.cells = strings.Split(first, string(r.comma))
				out.raw = out.cells
				return out, nil
			}

			lines = append(lines, more)
			x.text += "\n" + more
		}

		out.cells, out.raw = x.cells, x.raw
		return out, nil
	}
}

// A rowSplitter splits a row into cells. If a quote is open at the end of the text, it resumes
// there when more text arrives.
type rowSplitter struct {
	comma      byte
	text       string
	cells, raw []string
	at         int // the cell begins here
	quoted     bool
	value      []byte // of a quoted cell, up to seen
	seen       int
}

// split splits the text and reports whether the row is complete.
func (c *rowSplitter) split() bool {
	for {
		if !c.quoted {
			at := c.at
			for at < len(c.text) && c.text[at] == ' ' {
				at++
			}
			if at < len(c.text) && c.text[at] == '"' {
				c.quoted, c.value, c.seen = true, nil, at+1
			}
		}

		end := len(c.text)
		if c.quoted {
			end = c.findClosingQuote()
			if end < 0 {
				return false
			}
			c.cells = append(c.cells, string(c.value))
			c.quoted = false
		} else {
			if i := strings.IndexByte(c.text[c.at:], c.comma); i >= 0 {
				end = c.at + i
			}
			c.cells = append(c.cells, c.text[c.at:end])
		}

		c.raw = append(c.raw, c.text[c.at:end])
		if end == len(c.text) {
			return true
		}
		c.at = end + 1
	}
}

// findClosingQuote returns the end of a quoted cell, or -1.
func (c *rowSplitter) findClosingQuote() int {
	for {
		q := strings.IndexByte(c.text[c.seen:], '"')
		if q < 0 {
			c.value = append(c.value, c.text[c.seen:]...)
			c.seen = len(c.text)
			return -1
		}

		c.value = append(c.value, c.text[c.seen:c.seen+q]...)
		c.seen += q + 1
		if c.seen < len(c.text) && c.text[c.seen] == '"' {
			c.value = append(c.value, '"')
			c.seen++
			continue
		}

		end := c.seen
		for end < len(c.text) && c.text[end] == ' ' {
			end++
		}

		if end == len(c.text) || c.text[end] == c.comma {
			return end
		}
		c.value = append(c.value, '"') // an unescaped quote inside the cell
	}
}

// tableOf detects a table from the first rows of a text, or returns nil.
func tableOf(head []byte) *table {
	if isKibanaCopy(head) {
		return &table{comma: '\t', names: []string{"time", "message", "host"}, header: -1, column: 1}
	}

	start, _, _ := strings.Cut(strings.TrimLeft(string(head[:min(len(head), 1<<10)]), " \t\r\n"), "\n")
	if _, ok := findTimestamp(start); ok && !strings.HasPrefix(start, `"`) || strings.HasPrefix(start, "{") {
		return nil // a line of a log
	}

	var best *table
	most := 0
	for _, comma := range []byte(",;\t|") {
		if bytes.IndexByte(head, comma) < 0 && comma != ',' {
			continue
		}

		r := &rowReader{r: bufio.NewReader(bytes.NewReader(head)), comma: comma}
		var rows []row
		for len(rows) < 60 {
			x, err := r.next()
			if err != nil {
				break
			}
			rows = append(rows, x)
		}

		if t := findHeaderRow(rows, comma); t != nil && len(t.names) > most {
			best, most = t, len(t.names)
		} else if t := findHeaderlessTable(rows, comma); best == nil && t != nil {
			best = t
		}

		if best != nil && best.comma == comma {
			for _, r := range rows[best.header+1:] {
				best.writers.sample(best.namedCells(r))
			}
		}
	}
	return best
}

// kibanaRow matches a row that was copied from Kibana: the time, the message, and a word with a number, which it captures.
var kibanaRow = regexp.MustCompile(`^[A-Z][a-z]{2} \d\d?, \d{4} @ [\d:.]+\t[^\t]+ [^\t]+\t([A-Za-z][\w.()-]*\d[\w.()-]*)\s*$`)

// isKibanaCopy reports whether a text consists of such rows, without a header, and their last column names hosts. Unlike
// request IDs, those are few and repeat.
func isKibanaCopy(head []byte) bool {
	const mostHosts = 7
	rows, hosts := 0, map[string]bool{}
	for line := range bytes.Lines(head) {
		if m := kibanaRow.FindSubmatch(line); m != nil {
			rows, hosts[string(m[1])] = rows+1, true
		} else if bytes.HasSuffix(line, []byte("\n")) && len(bytes.TrimSpace(line)) > 0 { // the last line may be cut
			return false
		}
	}
	return len(hosts) > 1 && len(hosts) <= min(mostHosts, rows/2)
}

// findHeaderRow finds the header row, skipping titles. A row with known column names wins over one
// inferred from the cells below it, which could be a title.
func findHeaderRow(rows []row, comma byte) *table {
	if t := headedBy(rows, comma, true); t != nil {
		return t
	}
	return headedBy(rows, comma, false)
}

func headedBy(rows []row, comma byte, known bool) *table {
	for h := 0; h < len(rows)-1 && h < 20; h++ {
		names := rows[h].cells
		message, others, short := 0, 0, true
		for _, n := range names {
			short = short && len(n) < 80 && !strings.ContainsAny(n, "{}\n")
			message = max(message, rankColumnName(messageRole, n))
			for r := timeRole; r < numRoles; r++ {
				if rankColumnName(r, n) >= 45 {
					others++
					break
				}
			}
			_, isTime := parseTimeCell(n)
			isNumber := !known && numeral.MatchString(n)
			if isTime || clockIn.MatchString(n) || isNumber {
				short = false
			}
		}

		if !short || len(names) > 500 {
			return nil // a data row, with no header above it
		}

		below := rows[h+1:]
		same, quotes := 0, 0
		for _, r := range below {
			if len(r.cells) == len(names) || len(r.cells) > len(names) && len(names) > 1 {
				same++
			}
			if strings.HasPrefix(strings.TrimSpace(r.raw[0]), `"`) {
				quotes++
			}
		}

		t := &table{comma: comma, names: names, header: h}
		switch {
		case same*10 < len(below)*8 && same < len(below)-1: // allow for a final code fence or total
			continue
		case len(names) == 1:
			if comma != ',' || message < 70 || quotes*10 < len(below)*8 {
				continue
			}
		case message >= 70 && others > 0:
		case message >= 40 && others > 1: // structlog calls its message event
		case len(names) < 3 && comma == ',' && quotes == 0:
			continue
		default: // unknown names, perhaps in another language: judge by the cells
			if known || !hasTimeAndMessage(t, below) {
				continue
			}
		}

		t.column = t.messageColumn(below)
		if t.column >= 0 {
			return t
		}
	}
	return nil
}

// Values that cannot be column names.
var (
	clockIn = regexp.MustCompile(`[0-9]:[0-9]{2}:[0-9]{2}`)
	numeral = regexp.MustCompile(`^ *[0-9]+ *$`)
)

// findHeaderlessTable detects a table without a header row. Its cells must be quoted; otherwise any
// log with commas would match.
func findHeaderlessTable(rows []row, comma byte) *table {
	quoted := 0
	for _, r := range rows {
		if len(r.cells) != len(rows[0].cells) {
			return nil
		}
		for _, c := range r.raw {
			if strings.HasPrefix(c, `"`) {
				quoted++
				break
			}
		}
	}

	if len(rows) == 0 || len(rows[0].cells) < 2 || quoted < len(rows) {
		return nil
	}

	t := &table{comma: comma, names: make([]string, len(rows[0].cells)), header: -1}
	if !hasTimeAndMessage(t, rows) {
		return nil
	}

	t.column = t.messageColumn(rows)
	if t.column < 0 {
		return nil
	}
	return t
}

// hasTimeAndMessage reports whether rows have a column of timestamps and a column of messages.
func hasTimeAndMessage(t *table, rows []row) bool {
	times, words := make([]int, len(t.names)), make([]int, len(t.names))
	for _, r := range rows {
		for i, c := range r.cells[:min(len(r.cells), len(t.names))] {
			if _, ok := parseTimeCell(c); ok {
				times[i]++
			} else if looksLikeMessage(c) {
				words[i]++
			}
		}
	}

	timed, worded := false, false
	for i := range t.names {
		timed = timed || times[i]*10 >= len(rows)*8
		worded = worded || words[i]*10 >= len(rows)*5
	}
	return timed && worded
}

// messageColumn returns the column that holds the message in most rows, or -1.
func (t *table) messageColumn(rows []row) int {
	votes := map[int]int{}
	best := -1
	for _, r := range rows {
		cells := t.namedCells(r)
		if m := rolesOf(cells)[messageRole]; m >= 0 && m < len(t.names) {
			votes[m]++
			if best < 0 || votes[m] > votes[best] {
				best = m
			}
		}
	}
	return best
}

// namedCells returns the cells of a row with their column names. A JSON object in a cell, such as
// labels, is flattened.
func (t *table) namedCells(r row) []cell {
	values := r.cells
	if extra := len(values) - len(t.names); extra > 0 && len(t.names) > 1 {
		// The message has unquoted delimiters.
		at := len(t.names) - 1
		for i, n := range t.names {
			if rankColumnName(messageRole, n) >= 70 {
				at = i
				break
			}
		}
		joined := strings.Join(r.raw[at:at+extra+1], string(t.comma))
		values = append(append(append([]string{}, values[:at]...), joined), values[at+extra+1:]...)
	}

	out := make([]cell, 0, len(t.names))
	for i, v := range values {
		name := ""
		if i < len(t.names) {
			name = t.names[i]
		}
		out = append(out, cell{name: name, value: v})
	}
	if slices.ContainsFunc(out, isOfKibana) {
		undoKibanaFormats(out)
	}

	for i, v := range values {
		if i >= len(t.names) || t.names[i] == "" || !strings.HasPrefix(v, "{") || len(v) >= 1<<14 {
			continue
		}
		if rankColumnName(messageRole, t.names[i]) == 0 && gjson.Valid(v) {
			out = flattenObject(out, t.names[i], t.names[i], gjson.Parse(v), v, 0)
		}
	}
	return out
}

// readTable writes the records of a table to s.
func (d *Desk) readTable(s *logWriter, t *table, r *bufio.Reader) error {
	in := &rowReader{r: r, comma: t.comma}
	for n := 0; ; n++ {
		x, err := in.next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return explainTruncation(err)
		case n <= t.header:
			continue
		}

		cells := t.namedCells(x)
		if eventRecord(cells) {
			if err := s.writeEvent(cells, x.line); err != nil {
				return err
			}
			continue
		}

		found := rolesOf(cells)
		if t.column < len(cells) && strings.TrimSpace(cells[t.column].value) != "" {
			found[messageRole] = t.column
		}
		t.writers.assign(cells, &found)
		if err := s.writeRecord(gjson.Result{}, cells, found, x.line); err != nil {
			return err
		}
	}
}
