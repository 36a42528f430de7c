package parser

import (
	"bytes"
	"slices"
	"unicode/utf8"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readServerLine is the fast path for lines exactly as etcd, Consul and NATS write them. It
// reports false for all others, which then take the general path.
func (p *reader) readServerLine(s []byte, it *item) bool {
	rec := &p.rec
	fields := rec.fields[:0]
	*rec = record{}
	rec.msg, rec.fields = s, fields
	text := s // in which damage would hide a rule's words
	switch s[0] {
	case '{':
		if !p.readZapRecord(rec) {
			return false
		}
		text = rec.msg
	case '[':
		if rec.env = natsLog; !readNATS(p, rec) {
			return false
		}
		if rec.level <= raftdiag.Warn && rec.time != raftdiag.NoStamp && isNATSClientLine(rec.msg) {
			return it.setOtherLine(rec.time, natsLog)
		}
	default:
		t, n := p.clock.Read(s)
		if n == 0 || !ascii.HasPrefix(s[n:], " [") {
			return false
		}
		if isConsulClientLine(s[n:]) {
			rec.level = raftdiag.Debug
			return it.setOtherLine(t, hclog)
		}
		if rec.time, rec.msg, rec.env = t, s[n+1:], hclog; !readHclog(p, rec) {
			return false
		}
	}
	if !rec.isKnownSystem() && !ascii.HasSuffix(rec.logger, ".raft") || rec.time == raftdiag.NoStamp || rec.level == raftdiag.UnknownLevel || len(rec.msg) == 0 ||
		rec.env != natsLog && !ascii.IsLetter(rec.msg[0]) && rec.msg[0] != '/' || rec.msg[len(rec.msg)-1] <= ' ' || bytes.IndexByte(text, 0x1b) >= 0 {
		return false
	}
	extra := len(p.extra)
	if p.recorded(rec, it) == raft && it.part == noPart && (it.dialect == anyDialect && rec.isKnownSystem() && p.repair(text) == nil || isFinal(it.dialect, s)) {
		return true
	}
	*it, p.extra = item{line: it.line, row: -1}, p.extra[:extra]
	return false
}

// setOtherLine makes a zero item that of a line that says nothing of Raft.
func (it *item) setOtherLine(t raftdiag.Stamp, env envelope) bool {
	it.ev.Kind, it.ev.Set, it.ev.Time, it.ev.Symptom = raftdiag.SymptomSeen, raftdiag.HasSymptom, t, &otherLine
	it.dialect, it.env = anyDialect, env
	return true
}

// isNATSClientLine reports whether a message is about a client's connection: "10.0.0.7:51234 - cid:5 - ...".
func isNATSClientLine(msg []byte) bool {
	i := spaceIn(msg, 0)
	if i < 0 && len(msg) > 0 && msg[0] == '[' { // a long address of IPv6
		i = bytes.IndexByte(msg, ' ')
	}
	return i > 0 && ascii.HasPrefix(msg[i:], " - cid:")
}

// isConsulClientLine reports whether s, after its stamp, is a debug line about requests, services or checks.
func isConsulClientLine(s []byte) bool {
	const head = " [DEBUG] agent"
	return ascii.HasPrefix(s, head) && (ascii.HasPrefix(s[len(head):], ": ") || ascii.HasPrefix(s[len(head):], ".http: ") || ascii.HasPrefix(s[len(head):], ".dns: "))
}

// readZapRecord reads an etcd server's object of level, ts, caller, msg and fields, without blanks.
func (p *reader) readZapRecord(r *record) bool {
	s, i := r.msg, 0
	p.unescaped = p.unescaped[:0]
	var head [4][]byte
	for k := range head {
		const level, stamp, caller, message = `{"level":"`, `","ts":"`, `","caller":"`, `","msg":"`
		from := i
		switch { // constants are compared without a call
		case k == 0 && ascii.HasPrefix(s[i:], level):
			from += len(level)
		case k == 1 && ascii.HasPrefix(s[i:], stamp):
			from += len(stamp)
		case k == 2 && ascii.HasPrefix(s[i:], caller):
			from += len(caller)
		case k == 3 && ascii.HasPrefix(s[i:], message):
			from += len(message)
		default:
			return false
		}
		i = plainEnd(s, from)
		head[k] = s[from:i]
	}
	if i == len(s) || s[i] != '"' || !isEtcdCaller(head[2]) {
		return false
	}
	for i++; ascii.HasPrefix(s[i:], `,"`); {
		end := plainEnd(s, i+2)
		key := s[i+2 : end]
		if !ascii.HasPrefix(s[end:], `":`) || keyPartOf(stringOf(key)) != fieldPart || len(r.fields) == maxFields {
			return false
		}
		var value []byte
		if value, i = p.jsonValue(s, end+2); i < 0 || len(value) >= 1<<14 {
			return false
		}
		r.fields = append(r.fields, field{key, value})
	}
	r.level, _ = raftdiag.LevelByName(stringOf(head[0]))
	r.time, _ = p.clock.Read(head[1])
	r.caller = head[2]
	r.msg, r.env, r.system, r.ofRaft = head[3], jsonLog, true, r.level >= raftdiag.Warn && isRaftCaller(head[2])
	return string(s[i:]) == "}"
}

// jsonValue returns the value at i without quotes and escapes, and the index after it, or -1.
// The value holds until the next line.
func (p *reader) jsonValue(s []byte, i int) ([]byte, int) {
	if i >= len(s) || s[i] != '"' {
		end := skipValue(s, i, 0)
		return s[i:max(i, end)], end
	}
	text, begin := p.unescaped, len(p.unescaped)
	for from, end := i+1, i+1; ; {
		switch end = plainEnd(s, end); {
		case end+1 >= len(s):
			return nil, -1 // the object's brace is missing
		case s[end] >= utf8.RuneSelf:
			end++
		case s[end] == '"' && from == i+1:
			return s[from:end], end + 1
		case s[end] == '"':
			p.unescaped = append(text, s[from:end]...)
			return slices.Clip(p.unescaped[begin:]), end + 1
		case s[end] == '\\' && escaped[s[end+1]] != 0:
			text = append(append(text, s[from:end]...), escaped[s[end+1]])
			end += 2
			from = end
		default: // a \u, or no JSON
			if end = skipString(s, i); end < 0 {
				return nil, end
			}
			return bytesOf(gjson.Parse(stringOf(s[i:end])).Str), end
		}
	}
}

// stringOf is a part of a line as a string, which must not be kept.
func stringOf(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }
