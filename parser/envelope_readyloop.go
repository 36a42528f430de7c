package parser

import (
	"bytes"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/status"
)

// A reader turns lines into items, one line at a time. It remembers only what
// makes it fast: nothing of one line changes what the next one means.
type reader struct {
	in         *interner
	clock      clock
	plain      []byte          // a line without its colours
	join       []byte          // a group's name being put together
	words      []byte          // the fields of a JSON log line
	inner      [4][]byte       // its text, for each depth
	cut        bool            // the line's end is missing
	noWords    bool            // the source is known to say nothing of Raft in words of its own
	understood bool            // rules know lines of the source
	noHints    map[string]bool // shapes of failures that do not speak of Raft
	shape      []byte          // of the newest failure
	target     []byte          // what stood between level and message
	before     []byte          // what stood between stamp and message: blanks, level, target
	groups     knownGroups     // their names
	ways       [64]ways        // by kind, how fields were spelt
	steps      int             // how many
	rec        record          // a line of another system
	deeper     record          // one that was found within it
	members    []member        // of the newest JSON object
	cutInText  bool            // the line that mend completed may have been cut within a string
	walked     []byte          // that object, if it is the line's own
	value      gjson.Result    // of a member that gjson reads: it would be allocated
	found      []int32
	ruled      line               // the record that a rule reads
	scratch    item               // for readers of prefixes
	asked      item               // what the rules of systems made of a line before others were asked
	captures   []template.Capture // of the holes of a rule
	tested     []template.Capture // of the holes of a condition
	markers    []int32            // the numbers of the systemMarkers of the block
	unescaped  []byte             // values of the newest line of a server
	others     otherLines
	fitted     bool        // a rule's text fitted the line, whatever became of it
	around     loopPrefix  // of the newest Ready-loop line in no known envelope
	wordsAt    []byte      // where seek found the words of the line
	sought     bool        // the words stood behind a head that was only searched
	joined     []byte      // a line put together
	asides     []strayLine // lines that stood between the parts of the newest one
	mended     []byte      // a line without its damage
	mending    bool        // it is being read
	waiting    []record    // of a line that holds several
	extra      []item      // what the line gave beside its first item

	packs  *packSet
	custom *Described // the envelopes and format files of the user; nil for none
	outer  record     // what envelopes that the user describes said of the line
	hit    *rule      // of the newest line of another system
	odd    []byte     // a word for a node that is none, for tests of formats

	own     ownText // a line that is read by its words
	lowered []byte  // such a line in lower case

	outputs status.Finder // of status commands, in the block
}

func newReader() *reader { return &reader{in: newInterner(), packs: builtinPacks()} }

// line reads one line, without its newline, into an item that is zero but for
// its place.
func (p *reader) line(s []byte, it *item) outcome {
	it.row = -1
	p.walked = nil
	for n := len(s); n > 0 && (s[n-1] == '\r' || s[n-1] == ' ' || s[n-1] == 0); n-- {
		s = s[:n-1]
	}
	if len(s) > 0 && (frameEnds[s[len(s)-1]] || s[0] == '>') && p.custom == nil {
		s = unframed(s)
	}
	if len(s) < 8 {
		if len(s) > 0 && (s[len(s)-1] == ']' || s[len(s)-1] == '-') {
			return p.shortPart(s, it)
		}
		if len(s) > 0 && (s[len(s)-1] == ',' || s[len(s)-1] == '}' || s[len(s)-1] == ')') {
			return p.shortField(s, it)
		}
		return notRaft
	}
	got := notRaft
	if p.custom != nil {
		got = p.described(s, it)
	} else if p.ownEvent(s, it) || p.sameHead(s, it) || p.samePrefix(s, it) || !p.cut && systemHead(s) && p.server(s, it) {
		got = raft
	} else {
		got = p.knownOrOther(s, it)
	}
	if got == raft && it.ev.Kind == raftdiag.Panicked {
		p.checks(it)
	}
	return got
}

// known reads a line in a format that is built in. One that says nothing is tried
// again without the damage that its text shows.
func (p *reader) known(s []byte, it *item) outcome {
	before := len(p.extra)
	got := p.asWritten(s, it)
	if got == raft && it.dialect != anyDialect && it.dialect != ownRaft {
		return got
	}
	if got == unreadable && it.dialect == ownEvents && has(s, `{"`) && !has(s, `{""`) && bytes.IndexByte(s, '&') < 0 && ascii(s) {
		return got // an event that is cut: half a number would be another fact
	}
	if got == raft && len(p.walked) == len(s) && bytes.IndexByte(s, '\\') < 0 && bytes.IndexByte(s, '&') < 0 && ascii(s) {
		return got // a whole object, with no other record in it
	}
	mended := p.mend(s)
	if mended == nil {
		return got
	}
	other, extra := item{line: it.line, row: -1}, len(p.extra)
	p.mending = true
	again := p.asWritten(mended, &other)
	p.mending = false
	if again != raft || other.dialect == anyDialect || other.dialect == ownRaft && got == raft && it.dialect == ownRaft {
		p.extra = p.extra[:extra]
		return got
	}
	p.extra = append(p.extra[:before], p.extra[extra:]...)
	*it = other
	return raft
}

// asWritten reads a line as it stands.
func (p *reader) asWritten(s []byte, it *item) outcome {
	var got outcome
	p.sought, p.walked = false, nil
	other, asked := &p.asked, notRaft // what the rules of systems make of it
	if p.custom == nil && systemHead(s) {
		*other = *it
		more, guessed := len(p.extra), p.clock.guessed
		asked = p.readRecord(s, other)
		known := answersFirst(other.dialect, s) || other.dialect == anyDialect && p.rec.ofSystem()
		if asked == raft && known && other.part == noPart {
			*it = *other
			return raft
		}
		if len(p.extra) > more || other.dialect == ownRaft {
			p.extra, asked = p.extra[:more], notRaft // to be asked again
		}
		p.sought, p.walked, p.clock.guessed = false, nil, guessed
	}
	if s[0] == '{' {
		got = p.object(s, it, 0, decodeFresh)
	} else {
		got = p.peel(s, it, 0)
	}
	if got == unreadable && (bytes.Contains(s, []byte("{}")) || bytes.Contains(s, []byte("{:?}"))) {
		return notRaft // source code, or a text about logs
	}
	if got == raft && p.sought {
		p.readPrefix(s, it)
	}
	if got == raft && it.role == onlyGroup && it.ev.Group == "" {
		// Where many groups share a log, the group stands in the envelope.
		saved := *it
		*it = item{line: saved.line, row: -1}
		if p.readRecord(s, it) == raft && it.dialect != anyDialect && it.ev.Group != "" {
			return raft
		}
		*it = saved
		return raft
	}
	if got == notRaft && s[0] == '{' && oddlySpelt(s) {
		if got = p.object(s, it, 3, p.decodeOdd); got != notRaft {
			return got
		}
	}
	if got == notRaft && asked == raft {
		*it = *other
		return raft
	}
	if got == notRaft {
		writer, stamp := it.ev.Writer, it.ev.Time
		if got = p.readRecord(s, it); got == raft {
			return got
		}
		it.ev = raftdiag.Event{Time: stamp, Writer: writer}
	} else if (got == unreadable || it.ev.Kind == raftdiag.SendFailed) && bytes.Contains(s, arrowText) && bytes.Contains(s, msgText) {
		// A describer's words behind those of a Ready loop say more.
		other := item{line: it.line, row: -1}
		if p.readRecord(s, &other) == raft && other.part == messagePart {
			*it = other
			return raft
		}
		p.extra = p.extra[:0]
	}
	return got
}

// headed reports whether a line may begin with a head of syslog or journald.
func headed(s []byte) bool {
	switch c := s[0]; {
	case len(s) < 8:
		return false
	case c == '<', digit(c), c == '[' && (s[1] == ' ' || digit(s[1])):
		return true
	case c >= 'A' && c <= 'W' && s[3] == ' ':
		return monthNamed(s) != 0 || weekdays[string(s[:3])]
	}
	return false
}

// peel takes one wrapping after another off the line until the words of a
// dialect stand first.
func (p *reader) peel(s []byte, it *item, depth int) outcome {
	logged := false // stamp or level of a logger was taken off
	var head []byte // what stands behind the stamp
	for round := 0; round < 16; round++ {
		for len(s) > 0 && (s[0] == ' ' || s[0] == '\t' || s[0] == 0) {
			s = s[1:]
		}
		if len(s) < 8 {
			return notRaft
		}
		c := s[0]
		switch {
		case digit(c):
			if t, n := p.clock.stamp(s); n > 0 {
				it.ev.Time = t
				s = s[n:]
				logged, head = true, s
				if n := len(p.before); n > 0 && len(s) > n && string(s[:n]) == string(p.before) {
					if got := p.readyloop(s[n:], it); got != notRaft {
						it.env = tracing
						return got
					}
				}
				continue
			}
			// grep -n in front of a line, and nothing else.
			if n := numbered(s); n > 0 {
				s = s[n:]
				continue
			}
		case c == '{':
			return p.object(s, it, depth, decodeEvent)
		case c == 0x1b:
			if depth > 4 {
				return notRaft
			}
			return p.peel(p.withoutColour(s, true), it, depth+1)
		case c == '[':
			switch {
			case len(s) > 2 && digit(s[1]) && colourAt(s[1:]) > 0:
				if depth > 4 {
					return notRaft
				}
				return p.peel(p.withoutColour(s, false), it, depth+1)
			case digit(s[1]):
				if t, n := p.clock.stamp(s[1:]); n > 0 {
					s = s[1+n:]
					if has(s, " +") || has(s, " -") { // [2024/05/06 10:11:12.123 +08:00]
						if offset, w := zoneAt(s[1:]); w > 0 {
							t, s = t-raftdiag.Stamp(offset), s[1+w:]
						}
					}
					it.ev.Time = t
					s = bytes.TrimLeft(s, "]")
					logged = true
					continue
				}
			default:
				if n := p.bracketed(s, it, logged); n > 0 {
					s = s[n:]
					continue
				}
			}
		case c == '"' || c == '`' || c == '\'' || c == '>' || c == '*' || c == '|' || c == '\\':
			s = bytes.TrimRight(s[1:], "`\"\\")
			continue
		case c == '-' && s[1] == ' ':
			s = s[2:]
			continue
		case c >= 0x80:
			if has(s, "\uFEFF") || has(s, "•") || has(s, "“") {
				s = s[3:]
				continue
			}
		case c == '=' && has(s, "==> ") && hasEnd(s, " <=="):
			it.role = fileHead
			it.ev.Writer = p.in.string(bytes.TrimSpace(s[4 : len(s)-4]))
			return raft
		}
		if got := p.readyloop(s, it); got != notRaft {
			p.wrapped(it, logged)
			return got
		}
		if c >= 'A' && c <= 'Z' {
			if n := level(s); n > 0 {
				if len(bytes.TrimLeft(head, " \t\x00")) != len(s) {
					head = nil // something else stands between
				}
				return p.logged(s[n:], it, depth, head)
			}
			if has(s, "LOG: ") {
				s = s[len("LOG: "):]
				continue
			}
		}
		if c == 't' && !logged {
			if n := keyed(s); n > 0 { // time=2024-05-06T10:11:12Z level=INFO msg="..."
				s = s[n:]
				continue
			}
		}
		if logged {
			if n := p.collector(s, it); n > 0 {
				s = s[n:]
				continue
			}
		}
		if n := p.prefix(s, it, logged); n > 0 {
			s = s[n:]
			continue
		}
		return p.search(s, it, logged, depth)
	}
	return notRaft
}

func (p *reader) wrapped(it *item, logged bool) {
	if it.env == bare && logged {
		it.env = textLog
	}
}

// logged reads what tracing prints behind the level: thread, spans, target and
// the message, with colons between. head is all that
// stands behind the stamp, nil where it holds more than that and the level.
func (p *reader) logged(s []byte, it *item, depth int, head []byte) outcome {
	for len(s) > 0 && (s[0] == ' ' || s[0] == '\t' || s[0] == ']') {
		s = s[1:]
	}
	if has(s, "ThreadId(") {
		head = nil
		if n, w := uintAt(s[len("ThreadId("):]); w > 0 {
			it.thread = uint32(n)
			s = bytes.TrimLeft(s[len("ThreadId(")+w:], ") ")
		}
	}
	if len(s) > 0 && s[0] == '{' {
		return p.object(s, it, depth, decodeEvent)
	}
	if n := len(p.target); n > 0 && len(s) > n && string(s[:n]) == string(p.target) {
		if got := p.readyloop(s[n:], it); got != notRaft {
			it.env = tracing
			if head != nil {
				p.before = append(p.before[:0], head[:len(head)-len(s)+n]...)
			}
			return got
		}
		return p.search(s, it, true, depth)
	}
	if got := p.readyloop(s, it); got != notRaft {
		p.wrapped(it, true)
		return got
	}
	return p.search(s, it, true, depth)
}

// aim remembers a target (chronik_raft::replica: ), since most lines have the
// same. No dialect's words begin like one.
func (p *reader) aim(s []byte) {
	if len(s) < 64 && bytes.Contains(s, []byte("::")) && bytes.IndexByte(s, '(') < 0 && bytes.IndexByte(s, ' ') == len(s)-1 {
		p.target = append(p.target[:0], s...)
	}
}

// searched is how far into a line the words of a dialect may begin, unless
// they stand behind one of the first colons.
const searched = 4096

// search looks for the words of a dialect behind each colon, and then behind
// each mark that may stand in front of a message.
func (p *reader) search(s []byte, it *item, logged bool, depth int) outcome {
	p.wordsAt = nil
	got := p.seek(s, it, logged, depth)
	p.sought = p.sought || got == raft && (!logged || headed(s))
	return got
}

func (p *reader) seek(s []byte, it *item, logged bool, depth int) outcome {
	rest := s
	for tries := 0; tries < 12; tries++ {
		i := bytes.IndexByte(rest, ':')
		if i < 0 || i+1 >= len(rest) {
			break
		}
		rest = rest[i+1:]
		if rest[0] != ' ' {
			continue
		}
		if it.thread == 0 && i > 10 {
			it.thread = threadIn(s[:len(s)-len(rest)])
		}
		text := rest
		for len(text) > 0 && text[0] == ' ' {
			text = text[1:]
		}
		switch got := p.readyloop(text, it); {
		case got == raft, got == unreadable && logged:
			p.wordsAt = text
			if it.env == bare {
				it.env = textLog
				if logged {
					it.env = tracing
					p.aim(s[:len(s)-len(rest)+1])
				}
			}
			return got
		case got == unreadable:
			p.reset(it)
		case has(text, `"`) || has(text, "`"):
			if got := p.readyloop(bytes.TrimRight(text[1:], "`\""), it); got == raft {
				p.wrapped(it, true)
				return raft
			}
			p.reset(it)
		}
	}
	for i := 0; i+12 < len(s) && i < searched; i++ {
		for !breaks[s[i]] && i+1 < len(s) {
			i++
		}
		if i+12 >= len(s) || i >= searched {
			break
		}
		for i+2 < len(s) && s[i+1] == ' ' {
			i++
		}
		next := s[i+1]
		if !opener[next] {
			if next == '{' && depth < 3 && (s[i] == ' ' || s[i] == '\t') && eventLike(s[i+1:]) {
				return p.object(s[i+1:], it, depth+1, decodeEvent)
			}
			continue
		}
		got := p.readyloop(s[i+1:], it)
		if got == raft && it.role != groupless && it.role != panicPart {
			p.wordsAt = s[i+1:]
			p.wrapped(it, true)
			return raft
		}
		p.reset(it)
	}
	if hasKind(s[:min(len(s), searched)]) {
		if got := p.eventText(s, it); got != notRaft {
			return got
		}
	}
	if head := s[:min(len(s), searched)]; bytes.IndexByte(head, 'f') >= 0 && bytes.Contains(head, []byte("onf")) {
		if got := p.configured(s, it); got == raft {
			p.wrapped(it, logged)
			return raft
		}
	}
	return notRaft
}

// reset takes back what a reader left of a text that was none of its own.
func (p *reader) reset(it *item) {
	e := &it.ev
	*e = raftdiag.Event{Time: e.Time, Writer: e.Writer, Node: e.Node}
	it.role, it.row = plain, -1
}

// breaks are the bytes that may stand in front of a dialect's words.
var breaks = [256]bool{' ': true, '\t': true, '"': true, '`': true, ']': true, '|': true}

// opener are the bytes that a dialect's words begin with.
var opener = [256]bool{'r': true, 'R': true, 'P': true, 'O': true, 'M': true, 'C': true, 'S': true, 'F': true, 'A': true,
	'E': true, 'W': true, 'B': true, 'T': true, 'L': true, 'I': true, 'n': true}

func eventLike(s []byte) bool {
	return bytes.Contains(s, []byte(`"kind":"`)) || bytes.Contains(s, []byte(`"kind": "`)) || bytes.Contains(s, []byte(`"message":"`)) || bytes.Contains(s, []byte(`"msg":"`))
}

// keyed reads the key in front of a stamp.
func keyed(s []byte) int {
	for _, k := range [...]string{"time=", "ts=", "timestamp=", `time="`, `ts="`, `timestamp="`} {
		if has(s, k) && len(s) > len(k) && digit(s[len(k)]) {
			return len(k)
		}
	}
	return 0
}

// level reads a log level at the start of s, with the signs behind it.
func level(s []byte) int {
	n := 0
	switch {
	case has(s, "INFO"), has(s, "WARN"):
		n = 4
		if has(s, "WARNING") {
			n = 7
		}
	case has(s, "ERROR"), has(s, "DEBUG"), has(s, "TRACE"), has(s, "FATAL"), has(s, "PANIC"):
		n = 5
	case has(s, "CRITICAL"):
		n = 8
	default:
		return 0
	}
	if n < len(s) && (s[n] == ' ' || s[n] == ':' || s[n] == '\t' || s[n] == ']') {
		return n + 1
	}
	return 0
}

// threadIn finds ThreadId(2) in a logger's head.
func threadIn(s []byte) uint32 {
	if i := bytes.Index(s, []byte("ThreadId(")); i >= 0 {
		n, _ := uintAt(s[i+len("ThreadId("):])
		return uint32(n)
	}
	return 0
}

// colourAt reads the rest of a colour code, as in 32m, 0m and 1;31m.
func colourAt(s []byte) int {
	n := 0
	for n < len(s) && n < 16 && (digit(s[n]) || s[n] == ';') {
		n++
	}
	if n < len(s) && n < 12 && s[n] == 'm' {
		return n + 1
	}
	return 0
}

// withoutColour takes colour codes out: ESC[32m, and [32m if only the ESC byte
// was lost in a copy.
func (p *reader) withoutColour(s []byte, esc bool) []byte {
	out := p.plain[:0]
	for i := 0; i < len(s); {
		c := s[i]
		switch {
		case c == 0x1b && i+1 < len(s) && s[i+1] == '[':
			i += 2
			for i < len(s) && s[i] < '@' {
				i++
			}
			i++
		case c == 0x1b:
			i++
		case c == '[' && !esc && colourAt(s[i+1:]) > 0:
			i += 1 + colourAt(s[i+1:])
		default:
			out = append(out, c)
			i++
		}
	}
	p.plain = roomy(out)
	return p.plain
}
