package messages

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// hasSyslogHead reports whether s may begin with a syslog or journald header.
func hasSyslogHead(s []byte) bool {
	switch c := s[0]; {
	case len(s) < 8:
		return false
	case c == '<', ascii.IsDigit(c), c == '[' && (s[1] == ' ' || ascii.IsDigit(s[1])):
		return true
	case c >= 'A' && c <= 'W' && s[3] == ' ':
		return stamp.ReadMonth(s) != 0 || stamp.IsWeekday(s[:3])
	}
	return false
}

// readLoopLine strips one prefix after another until it reaches a Ready loop message or an event.
func (p *Reader) readLoopLine(s []byte, it *item.Item, depth int) item.Outcome {
	logged := false // a logger's timestamp or level has been stripped
	var head []byte // the text after the timestamp
	hasTimeKey := false
	for round := 0; round < 16; round++ {
		for len(s) > 0 && (ascii.IsBlank(s[0]) || s[0] == 0) {
			s = s[1:]
		}

		if len(s) < 8 {
			return item.NotRaft
		}

		c := s[0]
		switch {
		case ascii.IsDigit(c):
			if t, n := p.Clock.Read(s); n > 0 {
				it.Event.Time = t
				s = s[n:]
				logged, head = true, s
				if n := len(p.before); n > 0 && len(s) > n && string(s[:n]) == string(p.before) {
					if got := p.ReadLoopText(s[n:], it); got != item.NotRaft {
						it.Envelope = envelope.Tracing
						return got
					}
				}
				continue
			}

			// A line number from grep -n, without a file name.
			if n := envelope.ReadLineNumber(s); n > 0 {
				s = s[n:]
				continue
			}
		case c == '{':
			if logged { // logcli prints its labels after the time
				if n := p.envelopes.ReadLabels(s, &it.Event.Writer); n > 0 {
					s = s[n:]
					continue
				}
			}
			return p.readObject(s, it, depth)
		case c == 0x1b:
			if depth > 4 {
				return item.NotRaft
			}
			return p.readLoopLine(p.envelopes.WithoutColour(s, true), it, depth+1)
		case c == '[':
			switch {
			case len(s) > 2 && ascii.IsDigit(s[1]) && envelope.ColourAt(s[1:]) > 0:
				if depth > 4 {
					return item.NotRaft
				}
				return p.readLoopLine(p.envelopes.WithoutColour(s, false), it, depth+1)
			case ascii.IsDigit(s[1]):
				if t, n := p.Clock.Read(s[1:]); n > 0 {
					s = s[1+n:]
					if ascii.HasPrefix(s, " +") || ascii.HasPrefix(s, " -") { // [2024/05/06 10:11:12.123 +08:00]
						if offset, w := stamp.ReadOffset(s[1:]); w > 0 {
							t, s = t-model.Stamp(offset), s[1+w:]
						}
					}
					it.Event.Time = t
					s = bytes.TrimLeft(s, "]")
					logged = true
					continue
				}
			default:
				if n := p.envelopes.ReadBracketedPrefix(s, &it.Event.Writer, logged); n > 0 {
					s = s[n:]
					continue
				}
			}
		case ascii.IsQuote(c), c == '>', c == '*', c == '|', c == '\\':
			s = bytes.TrimRight(s[1:], "`\"\\")
			continue
		case c == '-' && s[1] == ' ':
			s = s[2:]
			continue
		case c >= 0x80:
			if ascii.HasPrefix(s, "\uFEFF") || ascii.HasPrefix(s, "•") || ascii.HasPrefix(s, "“") {
				s = s[3:]
				continue
			}
		case c == '=' && ascii.HasPrefix(s, "==> ") && ascii.HasSuffix(s, " <=="):
			it.Role = item.FileHead
			it.Event.Writer = p.Names.String(bytes.TrimSpace(s[4 : len(s)-4]))
			return item.Raft
		}

		if got := p.ReadLoopText(s, it); got != item.NotRaft {
			p.markLogged(it, logged)
			return got
		}

		if c >= 'A' && c <= 'Z' {
			if n := envelope.ReadLevel(s); n > 0 {
				if len(bytes.TrimLeft(head, " \t\x00")) != len(s) {
					head = nil // the level does not directly follow the timestamp
				}
				return p.readAfterLevel(s[n:], it, depth, head)
			}
			if ascii.HasPrefix(s, "LOG: ") {
				s = s[len("LOG: "):]
				continue
			}
		}

		// A logfmt record has its own time, which replaces a collector's: time=2024-05-06T10:11:12Z level=INFO msg="..."
		if c == 't' && !hasTimeKey {
			if n := readTimeKey(s); n > 0 {
				s, hasTimeKey = s[n:], true
				continue
			}
		}
		if c == 'l' && !hasTimeKey && ascii.HasPrefix(s, "level=") {
			return p.searchLoopText(s, it, false, depth) // its time may follow
		}

		if logged {
			if n := p.envelopes.ReadCollectorHead(s, &it.Event.Writer); n > 0 {
				s = s[n:]
				continue
			}
		}

		if n := p.envelopes.ReadWriterPrefix(s, &it.Event.Writer, logged); n > 0 {
			s = s[n:]
			continue
		}

		got := p.searchLoopText(s, it, logged, depth)
		if got == item.Raft && logged && !p.sought { // the time may be a collector's, before the header raft2024/05/06 10:11:12
			_, p.sought = p.Clock.Find(s[:min(len(s), ownTimeEnd)], 0)
		}
		return got
	}
	return item.NotRaft
}

// ownTimeEnd is how far into a logger's header its timestamp may end.
const ownTimeEnd = 32

func (p *Reader) markLogged(it *item.Item, logged bool) {
	if it.Envelope == envelope.Bare && logged {
		it.Envelope = envelope.Text
	}
}

// readAfterLevel reads what tracing prints after the level: thread, spans, target and message, separated by colons. head is
// the line after the timestamp, or nil if the level does not directly follow the timestamp.
func (p *Reader) readAfterLevel(s []byte, it *item.Item, depth int, head []byte) item.Outcome {
	for len(s) > 0 && (ascii.IsBlank(s[0]) || s[0] == ']') {
		s = s[1:]
	}

	if ascii.HasPrefix(s, "ThreadId(") {
		head = nil
		if n, w := ascii.ReadUint(s[len("ThreadId("):]); w > 0 {
			it.Thread = uint32(n)
			s = bytes.TrimLeft(s[len("ThreadId(")+w:], ") ")
		}
	}

	if len(s) > 0 && s[0] == '{' {
		return p.readObject(s, it, depth)
	}

	if n := len(p.target); n > 0 && len(s) > n && string(s[:n]) == string(p.target) {
		if got := p.ReadLoopText(s[n:], it); got != item.NotRaft {
			it.Envelope = envelope.Tracing
			if head != nil {
				p.before = append(p.before[:0], head[:len(head)-len(s)+n]...)
			}
			return got
		}
		return p.searchLoopText(s, it, true, depth)
	}

	if got := p.ReadLoopText(s, it); got != item.NotRaft {
		p.markLogged(it, true)
		return got
	}

	got := p.searchLoopText(s, it, true, depth)
	if got == item.Raft && it.Event.Node == 0 {
		it.Event.Node = nodeOfSpan(s)
		it.Thread = cmp.Or(it.Thread, uint32(it.Event.Node)) // keeps apart the lists that several nodes log at once
	}
	return got
}

// rememberTarget caches a target such as "chronik_raft::replica: ", since most lines share it. No Ready loop message begins
// like one.
func (p *Reader) rememberTarget(s []byte) {
	isOneWord := len(s) < 64 && bytes.IndexByte(s, ' ') == len(s)-1
	if isOneWord && bytes.Contains(s, []byte("::")) && bytes.IndexByte(s, '(') < 0 {
		p.target = append(p.target[:0], s...)
	}
}

// maxSearchBytes is how far into a line a message may begin, unless it follows one of the first colons.
const maxSearchBytes = 4096

// searchLoopText looks for a Ready loop message after each colon, and then after each byte in breaks.
func (p *Reader) searchLoopText(s []byte, it *item.Item, logged bool, depth int) item.Outcome {
	p.wordsAt = nil
	got := p.seekLoopText(s, it, logged, depth)
	if got == item.Raft && (!logged || hasSyslogHead(s)) {
		p.sought = true
	}
	return got
}

func (p *Reader) seekLoopText(s []byte, it *item.Item, logged bool, depth int) item.Outcome {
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
		if it.Thread == 0 && i > 10 {
			it.Thread = threadIn(s[:len(s)-len(rest)])
		}

		text := rest
		for len(text) > 0 && text[0] == ' ' {
			text = text[1:]
		}

		switch got := p.ReadLoopText(text, it); {
		case got == item.Raft, got == item.Unreadable && logged:
			p.wordsAt = text
			if it.Envelope == envelope.Bare {
				it.Envelope = envelope.Text
				if logged {
					it.Envelope = envelope.Tracing
					p.rememberTarget(s[:len(s)-len(rest)+1])
				}
			}
			return got
		case got == item.Unreadable:
			p.reset(it)
		case ascii.HasPrefix(text, `"`) || ascii.HasPrefix(text, "`"):
			if got := p.ReadLoopText(bytes.TrimRight(text[1:], "`\""), it); got == item.Raft {
				p.markLogged(it, true)
				return item.Raft
			}
			p.reset(it)
		}
	}

	for i := 0; i+12 < len(s) && i < maxSearchBytes; i++ {
		for !breaks[s[i]] && i+1 < len(s) {
			i++
		}

		if i+12 >= len(s) || i >= maxSearchBytes {
			break
		}

		for i+2 < len(s) && s[i+1] == ' ' {
			i++
		}

		next := s[i+1]
		if !envelope.OpensLoopText[next] {
			if next == '{' && ascii.IsBlank(s[i]) && depth < 3 && looksLikeEvent(s[i+1:]) {
				return p.readObject(s[i+1:], it, depth+1)
			}
			continue
		}

		got := p.ReadLoopText(s[i+1:], it)
		mayEndSentence := it.Role == item.PanicPart || it.Role == item.Groupless && !endsHeader(s[:i+1])
		if got == item.Raft && !mayEndSentence {
			p.wordsAt = s[i+1:]
			p.markLogged(it, true)
			return item.Raft
		}
		p.reset(it)
	}

	if events.MayBeText(s[:min(len(s), maxSearchBytes)]) {
		if got := p.events.ReadText(s, it); got != item.NotRaft {
			return got
		}
	}

	if head := s[:min(len(s), maxSearchBytes)]; bytes.IndexByte(head, 'f') >= 0 && bytes.Contains(head, []byte("onf")) {
		if got := p.readConfigChange(s, it); got == item.Raft {
			p.markLogged(it, logged)
			return item.Raft
		}
	}
	return item.NotRaft
}

// endsHeader reports whether s ends with a Rust module, as env_logger, flexi_logger, log4rs and pretty_env_logger print it.
func endsHeader(s []byte) bool {
	s = bytes.TrimRight(s, " ")
	module := bytes.TrimRight(s, "]-> ")
	if len(module) == len(s) {
		return false
	}

	// The root of a crate has no "::". It directly follows the level, which has been stripped.
	start := bytes.LastIndexByte(module, ' ') + 1
	return bytes.Contains(module[start:], []byte("::")) || start == 0 && ascii.IsLower(ascii.At(module, 0))
}

// reset discards the partial result of a failed match.
func (p *Reader) reset(it *item.Item) {
	e := &it.Event
	*e = model.Event{Time: e.Time, Writer: e.Writer, Node: e.Node}
	it.Role, it.Row = item.Plain, -1
}

// breaks are the bytes that may precede a message.
var breaks = [256]bool{' ': true, '\t': true, '"': true, '`': true, ']': true, '|': true}

func looksLikeEvent(s []byte) bool {
	keys := []string{`"kind":"`, `"kind": "`, `"message":"`, `"msg":"`}
	return slices.ContainsFunc(keys, func(key string) bool { return bytes.Contains(s, ascii.Bytes(key)) })
}

// readTimeKey returns the length of a key such as time= before a timestamp, or 0.
func readTimeKey(s []byte) int {
	for _, k := range [...]string{"time=", "ts=", "timestamp=", `time="`, `ts="`, `timestamp="`} {
		if ascii.HasPrefix(s, k) && len(s) > len(k) && ascii.IsDigit(s[len(k)]) {
			return len(k)
		}
	}
	return 0
}

// threadIn finds ThreadId(2) in a log header.
func threadIn(s []byte) uint32 {
	if i := bytes.Index(s, []byte("ThreadId(")); i >= 0 {
		n, _ := ascii.ReadUint(s[i+len("ThreadId("):])
		return uint32(n)
	}
	return 0
}
