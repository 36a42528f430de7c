package payload

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// A Reading is what the parser takes from a statement. That may be more than its documented keys: their synonyms, a group under a
// key from a format file, or fields that a logger has put into a group.
type Reading struct {
	Fields []ReadField
	Writer string // what a collector calls the process

	IsGuessed bool // the line lacks a key of the statement, so any of its numbers may stand in for that
	IsEvent   bool // it is an event line, which a logger may give any text
}

// A ReadField is a value, or its start, with its dotted key.
type ReadField struct{ Path, Value string }

// A masker finds the secrets of one statement or mapped line.
type masker struct {
	line      string
	statement statement // zero for a mapped line
	secrets   []secret  // in the order of the line

	read    func() Reading // is called only for a field that shown.go does not list
	hasTime bool           // of the current record
	shown   int            // fields so far
	depth   int
}

// findSecrets returns all that a statement may not show, or nil for another line.
func findSecrets(line string, read func(line string) Reading) []secret {
	m := masker{line: line, statement: findStatement(line)}
	if m.statement.Stage == nil {
		return nil
	}

	var reading *Reading
	m.read = func() Reading {
		if reading == nil {
			reading = new(read(line))

			// The parser also fails on a quote that is cut or joined from several lines.
			reading.IsGuessed = reading.IsGuessed && !m.statement.isComplete(toLowerASCII(line))
		}
		return *reading
	}

	m.maskRecord(excerpt{s: line})
	if reading != nil && reading.IsEvent {
		return nil
	}
	return m.secrets
}

// readAlone is the reading of a line without a parser.
func readAlone(line string) Reading { return Reading{IsGuessed: !findStatement(line).HasMessage()} }

// hasTextIn reports whether the statement's text begins in x.s[from:to].
func (m *masker) hasTextIn(x excerpt, from, to int) bool {
	return m.statement.Stage != nil && x.origin(from) <= m.statement.at && m.statement.at < x.origin(to)
}

// maskRecord masks a line, or a string that has the statement's text.
func (m *masker) maskRecord(x excerpt) {
	hadTime := m.hasTime
	m.hasTime = false
	defer func() { m.hasTime = hadTime }()

	first := -1
	for f := range scanFields(x.s, 0, equalsOnly) {
		if first < 0 {
			first = f.at
		}

		// The words before the first field are a prefix.
		isOpenBracket := f.keyQuote == "" && f.to == len(x.s) && f.to > f.from && opensGroup(x.s[f.from:])
		if m.hasTextIn(x, f.from, f.to) && !isOpenBracket || textKeys[lastName(f.key)] && m.hasTextIn(x, f.from, f.end) {
			m.maskFields(x, first, inRecord)
			return
		}
	}

	at := 0
	for x.origin(at) < m.statement.at {
		at++
	}
	m.maskPrefix(x.upTo(at))
	m.hasTime = m.hasTime || timeOfDay.MatchString(x.s[:at])
	m.maskFields(x, at+len(m.statement.Text), inRecord)
}

// maskPrefix masks the fields before the text, as in a span. Its other words are the names of a thread and a logger.
func (m *masker) maskPrefix(x excerpt) {
	for at := 0; ; {
		f, ok := findField(x.s, at, equalsOnly)
		if !ok {
			return
		}

		if isBeforeText := strings.TrimSpace(x.s[f.end:]) == ""; isBeforeText {
			f.end = f.to
		}
		if at = f.to; f.key != "" {
			at = m.maskField(x, f, inRecord)
		}
	}
}

// maskFields masks the fields from an offset on, and the words between them.
func (m *masker) maskFields(x excerpt, at int, in scope) {
	for {
		f, ok := findField(x.s, at, equalsOrColons)
		if !ok {
			m.maskWords(x, at, len(x.s), in)
			return
		}

		m.maskWords(x, at, f.at, in)
		at = m.maskField(x, f, in)
	}
}

// maskField masks one field, and returns the offset up to which it has dealt with the text.
func (m *masker) maskField(x excerpt, f field, in scope) int {
	token, name := x.s[f.from:f.to], lastName(f.key)
	value := unquote(token)
	isGroup := token != "" && strings.ContainsAny(token[len(token)-1:], "]})>") || strings.IndexAny(token, "[{") == 0

	if m.hasTextIn(x, f.from, f.end) {
		return m.maskAroundText(x, f)
	}
	if f.key == "" && in == inRecord && m.statement.Stage != nil && findStatement(value).Stage != nil { // a batch of lines
		m.maskFields(x.open(f.from, f.to), 0, inRecord)
		return f.to
	}
	if blank.MatchString(value) && f.end == f.to {
		return f.to
	}

	// A dotted key stands for nested objects.
	for parent := range strings.SplitSeq(f.key[:max(strings.LastIndexByte(f.key, '.'), 0)], ".") {
		if parent != "" {
			in, _ = m.enter(in, spell(parent))
		}
	}

	switch isText := in == inRecord && (name == "error" || name == "err" || name == "group" || timeKeys[name] || isNodeList(name)); {
	case isText && m.isShown(in, name, unquote(x.s[f.from:f.end])):
		m.shown++
		return f.end
	case m.isShown(in, name, value):
		m.shown++
		return f.to
	case name == "entries" && (in == inRecord || in == inMessage) && m.maskEntryList(x.open(f.from, f.to), f.keyQuote):
		m.shown++
		return f.to
	case name == "raft" && in == inRecord && m.statement.HasMessage():
		m.maskInside(x.open(f.from, f.end), inMessage)
		return f.end
	case name == "snapshot" && in == inMessage && !isGroup && quoteOf(token) == "": // as raft.DescribeMessage prints it
		m.maskFields(x, f.from, inSnapshot)
		return len(x.s)
	case in == inSnapshot && name == "confstate" && !isGroup:
		return f.from
	}

	if inner, ok := m.enter(in, name); ok && (isGroup || inner == inOther && strings.HasPrefix(value, "{")) {
		secrets, shown := len(m.secrets), m.shown
		m.maskInside(x.open(f.from, f.to), inner)
		if m.shown > shown {
			return f.to
		}
		m.secrets = m.secrets[:secrets] // it is the program's own object after all, whose keys may be data too
	}
	if m.isRead(f.key, value, in) {
		m.shown++
		return f.to
	}

	m.secrets = append(m.secrets, x.secretValue(f.from, f.end, jsonQuoteOf(x, f)))
	return f.end
}

func isNodeList(name string) bool {
	key, ok := documentedKeys[name]
	return ok && key.Form() == stage.NodeList
}

// jsonQuoteOf returns the quote of a key of JSON or of Python, and "" for one before an equals sign.
func jsonQuoteOf(x excerpt, f field) string {
	if byteAt(x.s, f.from-1) == '=' {
		return ""
	}
	return f.keyQuote
}

// maskAroundText masks the value that has the statement's text: the text alone, a whole line, or an object with one of those.
func (m *masker) maskAroundText(x excerpt, f field) int {
	inner := x.open(f.from, f.end)
	if opensGroup(x.s[f.from:]) {
		m.maskInside(inner, inRecord)
	} else {
		m.maskRecord(inner)
	}
	return f.end
}

// maskInside masks the fields of an object.
func (m *masker) maskInside(x excerpt, in scope) {
	m.depth++
	defer func() { m.depth-- }()

	if m.depth > maxDepth {
		m.secrets = append(m.secrets, secret{from: x.origin(0), to: x.origin(len(x.s))})
		return
	}
	if strings.HasPrefix(x.s, "<") && strings.HasSuffix(x.s, ">") { // the last value would include the bracket
		x = x.upTo(len(x.s) - 1)
	}
	m.maskFields(x, 0, in)
}

// enter returns the scope of the object under a key, and whether that may have a field that is shown.
func (m *masker) enter(in scope, name string) (scope, bool) {
	if inner, ok := objects[in][name]; ok {
		return inner, true
	}

	return inOther, slices.ContainsFunc(m.read().Fields, func(f ReadField) bool {
		parents := strings.Split(spell(f.Path), ".")
		return slices.Contains(parents[:len(parents)-1], name)
	})
}

// isRead reports whether the parser needs a field that is not documented.
func (m *masker) isRead(key, value string, in scope) bool {
	read := m.read()

	// In a line about a proposal, a number may be a part of the write.
	if read.IsGuessed && isNumber(value) && !strings.HasPrefix(m.statement.Text, "propos") {
		return true
	}
	if value == read.Writer {
		return true
	}

	isToken := oneWord.MatchString(value) || nodeList.MatchString(value) && opensGroup(value) || in == inRecord
	return isToken && slices.ContainsFunc(read.Fields, func(f ReadField) bool {
		return f.Value == value && strings.HasSuffix("."+f.Path, "."+key)
	})
}

// libraryWord matches the words without a key in a printed message: its ends, its type, and the names of structs.
var libraryWord = regexp.MustCompile(`^(?:[[:xdigit:]]+->[[:xdigit:]]+|\w*->\w*(?:Thread|None)|Msg[A-Z]\w+|Rejected|Message|Entry|Some|` +
	`entries|snapshot|metadata|conf_state|Snapshot\w*|ConfState|raftpb\.\w+)$`)

// maskWords masks the words between fields. Those after a value with quotes that were not escaped are a part of it.
func (m *masker) maskWords(x excerpt, from, to int, in scope) {
	isOfLibrary := in == inMessage || in == inSnapshot || in == inEntry
	m.maskRuns(x, from, to, func(at, end int) bool {
		word := x.s[at:end]
		return sourceFile.MatchString(word) || isOfLibrary && libraryWord.MatchString(word)
	})
}

// maskRuns masks the words of x.s[from:to] that are not shown. Those that only spaces and commas separate get one mask.
func (m *masker) maskRuns(x excerpt, from, to int, isShown func(at, end int) bool) {
	lastEnd := -1 // of the previous word, if that was masked
	for at := from; at < to; {
		end := at
		for end < to && x.s[end] > ' ' && strings.IndexByte(`"'[]{}(),;|`, x.s[end]) < 0 {
			end++
		}

		switch word := x.s[at:end]; {
		case word == "…" || !strings.ContainsFunc(word, func(c rune) bool { return c > '~' || isInWord(byte(c)) }):
		case isShown(at, end):
			lastEnd = -1
		case lastEnd >= 0 && strings.Trim(x.s[lastEnd:at], " ,") == "":
			m.secrets[len(m.secrets)-1].to, lastEnd = x.origin(end), end
		default:
			m.secrets, lastEnd = append(m.secrets, secret{from: x.origin(at), to: x.origin(end)}), end
		}
		at = end + 1
	}
}
