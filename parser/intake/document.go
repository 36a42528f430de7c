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
	"unsafe"

	"github.com/tidwall/gjson"
)

// A document is JSON that is not one record a line: an array, an object that
// holds one, or records printed over several lines.
type document struct {
	titles   int  // lines above it: a command, a remark, a fence
	depth    int  // how many brackets are around a record
	manifest bool // Kubernetes objects, not a log

	writers writerColumns
}

// isJSONLines reports whether a text has one record per line, even if the first is damaged. In an array, by contrast, only the
// last element lacks a comma, and a bracket follows it.
func isJSONLines(s []byte) bool {
	whole := false // the line above is a record
	for line := range bytes.Lines(s) {
		line = bytes.TrimSpace(line)
		if len(line) == 0 {
			continue
		}
		if whole && bytes.IndexByte([]byte("]},"), line[0]) < 0 {
			return true
		}
		startsObject := len(line) > 2 && line[0] == '{'
		whole = startsObject && gjson.ValidBytes(line) && !wrapsRecords(line)
	}
	return whole && len(s) < headSize/2 // a longer text may continue beyond the head
}

// clusterDump matches the output of kubectl cluster-info dump, in which the logs of all pods
// follow the objects as plain text.
var clusterDump = regexp.MustCompile(`^\{\s+(?:"apiVersion": "v1",\s+)?"kind": "NodeList"`)

// documentOf detects a document from the start of a text, or returns nil.
func documentOf(head []byte) *document {
	if clusterDump.Match(head) {
		return nil
	}

	for titles := 0; titles < 6; titles++ {
		if s := bytes.TrimLeft(head, " \t\r"); len(s) > 0 && (s[0] == '{' || s[0] == '[') {
			d := jsonOf(s)
			if d != nil {
				d.titles = titles
				d.sampleWriters(s)
			}
			return d
		}

		nl := bytes.IndexByte(head, '\n')
		if nl < 0 || nl > 500 {
			return nil
		}
		if _, ok := findTimestamp(string(head[:nl])); ok {
			return nil
		}
		head = head[nl+1:]
	}
	return nil
}

// sampleWriters finds the keys that name the writers of the first records.
func (d *document) sampleWriters(head []byte) {
	_ = splitJSON(bufio.NewReader(bytes.NewReader(head)), d.depth, len(head), func(unit []byte, _ int64) error {
		for _, cells := range recordsOf(unit) {
			d.writers.sample(cells)
		}
		return nil
	})
}

// jsonOf is documentOf for a text that begins with a bracket.
func jsonOf(s []byte) *document {
	if len(s) < 2 || s[0] != '{' && s[0] != '[' {
		return nil
	}

	next := bytes.TrimLeft(s[1:], " \t\r\n")
	validNext := `"`
	if s[0] == '[' {
		validNext = `"{[`
	}
	if len(next) == 0 || !isOneOf(next[0], validNext) {
		return nil
	}

	line := s
	if nl := bytes.IndexByte(s, '\n'); nl >= 0 {
		line = bytes.TrimSpace(s[:nl])
	}

	if s[0] == '{' && gjson.ValidBytes(line) {
		if isStoreRecord(line) && slices.ContainsFunc(recordsOf(line), isLogRecord) {
			return &document{}
		}

		// This is JSON Lines, unless the line wraps several records. OpenTelemetry always has one message per line, however
		// many records it contains.
		if bytes.Contains(line[:min(len(line), 64)], []byte(`"resourceLogs"`)) || !wrapsRecords(line) {
			return nil
		}
	}

	if s[0] == '{' && isJSONLines(s) {
		return nil
	}

	manifest := bytes.Contains(s[:min(len(s), 4096)], []byte(`"apiVersion"`)) && bytes.Contains(s, []byte(`"kind"`))
	for depth := range 7 {
		found := 0
		err := splitJSON(bufio.NewReader(bytes.NewReader(s)), depth, len(s), func(unit []byte, _ int64) error {
			if depth == 0 && (unit[0] == '[' || wrapsRecords(unit)) {
				return io.EOF
			}
			if isTraceRecord(unit) {
				return errFound
			}

			for _, r := range recordsOf(unit) {
				found++
				if found >= 1 && isLogRecord(r) {
					return errFound
				}
			}

			if found > 20 {
				return io.EOF
			}
			return nil
		})

		if errors.Is(err, errFound) {
			return &document{depth: depth, manifest: manifest}
		}
	}

	// The first record may be longer than the head.
	for _, sign := range []string{`"values":[[`, `"rows":[[`} {
		if i := bytes.Index(stripSpace(s[:min(len(s), 1<<14)]), []byte(sign)); i >= 0 {
			depth := 0
			for _, c := range stripSpace(s)[:i] {
				switch c {
				case '{', '[':
					depth++
				case '}', ']':
					depth--
				}
			}
			return &document{depth: max(depth-1, 0), manifest: manifest}
		}
	}

	if manifest {
		return &document{manifest: true}
	}
	return nil
}

var errFound = errors.New("found")

// isLogRecord reports whether cells form a log record: they have a message, identified by its key
// or by a timestamp beside it, or else a time and a level.
func isLogRecord(cells []cell) bool {
	if eventRecord(cells) {
		return true
	}

	found := rolesOf(cells)
	m := found[messageRole]
	if m < 0 {
		return found.hasTimeAndLevel(cells)
	}
	if _, stamped := findTimestamp(cells[m].value); stamped {
		return true
	}

	isBareMessage := len(cells) == 1 && cells[m].name == "" && looksLikeMessage(cells[m].value)
	return isBareMessage || found[timeRole] >= 0 && rankColumnName(messageRole, cells[m].name) >= 40
}

// wrapsRecords reports whether an object is a wrapper around records.
func wrapsRecords(unit []byte) bool {
	many := false
	for depth := 1; depth < 7 && !many; depth++ {
		n := 0
		splitJSON(bufio.NewReader(bytes.NewReader(unit)), depth, len(unit), func(inner []byte, _ int64) error {
			n++
			if n > 20 {
				return io.EOF
			}
			if inner[0] != '{' && inner[0] != '[' {
				return nil
			}
			if isTraceRecord(inner) || slices.ContainsFunc(recordsOf(inner), isLogRecord) {
				many = true
				return io.EOF
			}
			return nil
		})
	}
	return many
}

func isJSONSpace(r rune) bool {
	switch r {
	case ' ', '\n', '\r', '\t':
		return true
	}
	return false
}

func stripSpace(s []byte) []byte {
	return bytes.Map(func(r rune) rune {
		if isJSONSpace(r) {
			return -1
		}
		return r
	}, s)
}

// splitJSON calls each for every JSON value that is nested depth brackets deep, the innermost being
// an array, with the line on which it starts. Memory use is bounded by the longest value, and
// values longer than most are skipped. Missing or extra commas are tolerated.
func splitJSON(r *bufio.Reader, depth, most int, each func(unit []byte, line int64) error) error {
	var (
		open    []byte // the brackets
		unit    []byte
		taking  bool // within a unit
		tooLong bool
		quoted  bool
		escaped bool
		line    = int64(1)
		begin   int64
	)

	end := func() error {
		taking = false
		if tooLong || len(unit) == 0 {
			return nil
		}
		return each(unit, begin)
	}

	for {
		c, err := r.ReadByte()
		if err != nil {
			if taking && len(open) == depth {
				if e := end(); e != nil {
					return e
				}
			}
			if errors.Is(err, io.EOF) {
				return nil
			}
			return err
		}

		here := len(open) == depth && (depth == 0 || open[depth-1] == '[')
		if here && !quoted {
			isSeparator := c == ',' || c == ']' || isJSONSpace(rune(c))
			if !taking && !isSeparator && c != '}' {
				taking, tooLong, begin, unit = true, false, line, unit[:0]
			} else if taking && isSeparator { // the end of a number or a literal
				if err := end(); err != nil {
					return err
				}
			}
		}

		if taking {
			if len(unit) < most {
				unit = append(unit, c)
			} else {
				tooLong = true
			}
		}

		switch {
		case c == '\n':
			line++
			quoted, escaped = false, false // strings cannot span lines
		case escaped:
			escaped = false
		case quoted && c == '\\':
			escaped = true
		case c == '"':
			quoted = !quoted
			if !quoted && taking && here {
				if err := end(); err != nil {
					return err
				}
			}
		case quoted:
		case c == '{' || c == '[':
			if len(open) > 1000 {
				return errors.New("the JSON is nested too deeply")
			}
			open = append(open, c)
		case c == '}' || c == ']':
			if len(open) > 0 {
				open = open[:len(open)-1]
			}
			if taking && len(open) == depth {
				if err := end(); err != nil {
					return err
				}
			} else if len(open) < depth && taking {
				taking = false
			}
		}
	}
}

// readDocument writes the records of a JSON document to s.
func (d *Desk) readDocument(s *logWriter, doc *document, r *bufio.Reader) (form string, err error) {
	names := map[string]int{}
	above := int64(doc.titles)
	for range doc.titles {
		for {
			if _, err := r.ReadSlice('\n'); !errors.Is(err, bufio.ErrBufferFull) {
				break
			}
		}
	}

	err = splitJSON(r, doc.depth, d.limits.Record, func(unit []byte, line int64) error {
		text := unsafe.String(unsafe.SliceData(unit), len(unit))
		if unit[0] == '{' && !gjson.Valid(text) { // the parser repairs it or counts it as garbled
			s.records++
			return s.writeLine(bytes.Join(bytes.Fields(unit), []byte{' '}), line+above, false)
		}
		if isTraceRecord(unit) {
			return s.writeTraceRecord(unit, line+above)
		}

		lines := &lineCounter{text: text, line: line + above}
		for _, cells := range recordsOf(unit) {
			found := rolesOf(cells)
			m, event := found[messageRole], eventRecord(cells)
			if event {
				m = 0
			}
			hasMessage := m >= 0 && !event
			if m < 0 && found.hasTimeAndLevel(cells) {
				m = found[timeRole]
			}
			if m < 0 {
				continue
			}

			doc.writers.assign(cells, &found)
			pos := lines.lineAt(cells[m].at)
			if hasMessage {
				names[strings.Clone(cells[m].name)]++ // unit's buffer is reused
			}

			if (event || hasMessage && isLoggerRecord(cells, found)) && gjson.Valid(text) {
				if t, ok := parseTimeCell(cells[max(found[timeRole], 0)].value); ok && found[timeRole] >= 0 {
					s.order.outer.add("", t)
				}
				s.records++
				if err := s.writeLine([]byte(gjson.Get(text, "@ugly").Raw), pos, false); err != nil {
					return err
				}
				continue
			}

			var whole gjson.Result
			if cells[m].whole {
				whole = gjson.Parse(text)
			}
			if err := s.writeRecord(whole, cells, found, pos); err != nil {
				return err
			}
		}
		return nil
	})

	best := ""
	for name, n := range names {
		if n > names[best] || n == names[best] && name < best {
			best = name
		}
	}

	s.numberByRecord()
	if best == "" {
		return "JSON document", explainTruncation(err)
	}
	return fmt.Sprintf("JSON document, message in %s", best), explainTruncation(err)
}

// eventRecord reports whether a record is a raftdiag event, which has one cell per field and needs no message.
func eventRecord(cells []cell) bool {
	var kind, node, source, line bool
	for _, c := range cells {
		switch plainName(c.name) {
		case "kind":
			kind = !strings.ContainsAny(strings.TrimSpace(c.value), " {")
		case "node", "group":
			node = true
		case "source":
			source = true
		case "line":
			line = strings.TrimLeft(c.value, "0123456789.,eE+ \u00a0") == ""
		}
	}

	hasPosition := source && line
	return kind && node && hasPosition
}

// isLoggerRecord reports whether a record is a logger's JSON object with keys that the parser knows, and so needs no conversion.
func isLoggerRecord(cells []cell, found columnRoles) bool {
	m, t, n := found[messageRole], found[timeRole], found[nodeRole]
	if !cells[m].whole {
		return false
	}

	if slices.ContainsFunc(cells, func(c cell) bool { return c.name == "agent.type" }) {
		return false // Filebeat has added its keys
	}

	for _, c := range cells {
		if c.name == "kind" && cells[m].name == "msg" {
			return true // an event of raftdiag's own
		}
	}

	in := func(i int, names string) bool {
		return i < 0 || cells[i].parent == "" && strings.Contains(names, " "+cells[i].name+" ")
	}
	return in(m, " msg message @message MESSAGE log ") &&
		in(t, " ts time timestamp @timestamp __REALTIME_TIMESTAMP _SOURCE_REALTIME_TIMESTAMP ") &&
		in(n, " pod pod_name container_name CONTAINER_NAME _HOSTNAME host hostname ")
}

// recordsOf returns the cells of each record in a JSON value.
func recordsOf(unit []byte) [][]cell {
	text := unsafe.String(unsafe.SliceData(unit), len(unit))
	if !gjson.Valid(text) {
		return nil
	}

	v := gjson.Parse(text)
	switch {
	case v.Type == gjson.String:
		return [][]cell{{{value: v.Str}}}
	case v.IsArray():
		return [][]cell{arrayCells(v, text)}
	case !v.IsObject():
		return nil
	}

	if values := v.Get("values"); values.IsArray() && values.Get("0").IsArray() { // Loki's streams
		var labels []cell
		for _, key := range [...]string{"stream", "labels", "metric"} {
			labels = flattenObject(labels, key, key, v.Get(key), text, 1)
		}

		var out [][]cell
		values.ForEach(func(_, x gjson.Result) bool {
			cells := arrayCells(x, text)
			for i, name := range [...]string{"time", "line"} {
				if i < len(cells) {
					cells[i].name = name
				}
			}
			out = append(out, append(cells, labels...))
			return true
		})
		return out
	}

	if rows, columns := v.Get("rows"), v.Get("columns"); rows.Get("0").IsArray() && columns.IsArray() { // Azure Monitor's tables
		var names []string
		columns.ForEach(func(_, x gjson.Result) bool {
			name := x.Get("name").String()
			if x.Type == gjson.String {
				name = x.Str
			}
			names = append(names, name)
			return true
		})

		var out [][]cell
		rows.ForEach(func(_, x gjson.Result) bool {
			var cells []cell
			x.ForEach(func(_, value gjson.Result) bool {
				if len(cells) < len(names) {
					cells = append(cells, cell{name: names[len(cells)], value: value.String(), at: offsetIn(value.Raw, text)})
				}
				return true
			})
			out = append(out, cells)
			return true
		})
		return out
	}

	cells := flattenObject(nil, "", "", v, text, 0)
	for i := range cells {
		cells[i].whole = true
	}
	return [][]cell{cells}
}

// arrayCells returns the cells of an array of name/value objects or of unnamed values.
func arrayCells(v gjson.Result, text string) []cell {
	var cells []cell
	v.ForEach(func(_, x gjson.Result) bool {
		if len(cells) >= maxCells {
			return false
		}

		if x.IsObject() {
			for _, key := range [...]string{"field", "name", "key"} {
				if name, value := x.Get(key), x.Get("value"); name.Exists() && value.Exists() {
					cells = append(cells, cell{name: name.String(), value: value.String(), at: offsetIn(value.Raw, text)})
					break
				}
			}
			return true
		}

		cells = append(cells, cell{value: x.String(), at: offsetIn(x.Raw, text)})
		return true
	})
	return cells
}

// maxCells limits the cells of one record.
const maxCells = 400

// flattenObject appends the values of an object to cells. Keys of nested objects get their parent's
// key as a prefix.
func flattenObject(cells []cell, prefix, parent string, v gjson.Result, text string, depth int) []cell {
	v.ForEach(func(k, x gjson.Result) bool {
		if len(cells) >= maxCells {
			return false
		}

		name := k.String()
		if prefix != "" {
			name = prefix + "." + name
		}

		if x.IsArray() { // Elasticsearch's fields have arrays of one
			if one := x.Get("#").Int(); one != 1 {
				return true
			}
			x = x.Get("0")
		}

		switch {
		case x.IsObject():
			if depth < 6 {
				cells = flattenObject(cells, name, name, x, text, depth+1)
			}
		case x.Type != gjson.Null:
			cells = append(cells, cell{name: name, value: x.String(), parent: parent, at: offsetIn(x.Raw, text)})
		}
		return true
	})
	return cells
}

// offsetIn returns the offset of part within text, or 0.
func offsetIn(part, text string) int64 {
	at := int64(uintptr(unsafe.Pointer(unsafe.StringData(part)))) - int64(uintptr(unsafe.Pointer(unsafe.StringData(text))))
	if part == "" || at < 0 || at > int64(len(text)) {
		return 0
	}
	return at
}

// A lineCounter converts increasing byte offsets in a text to line numbers.
type lineCounter struct {
	text string
	done int64
	line int64
}

func (l *lineCounter) lineAt(to int64) int64 {
	if to > l.done {
		l.line += int64(strings.Count(l.text[l.done:to], "\n"))
		l.done = to
	}
	return l.line
}
