package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A lineClass is what OpenServerLine has found.
type lineClass uint8

const (
	unusualLine lineClass = iota // it must be opened with Open
	ServerLine
	ClientLine // about a client of the server; only the record's time and envelope are certain
)

// OpenServerLine is the fast path of Open for lines exactly as etcd, Consul and NATS write them. text is the part of the
// line in which corruption could prevent a rule from matching.
func (p *Reader) OpenServerLine(s []byte, rec *Record) (text []byte, class lineClass) {
	fields := rec.Fields[:0]
	*rec = Record{}
	rec.Msg, rec.Fields = s, fields
	text = s
	switch s[0] {
	case '{':
		if !p.readZapRecord(rec) {
			return nil, unusualLine
		}
		text = rec.Msg
	case '[':
		rec.Envelope = NATS
		if !readNATS(p, rec) {
			return nil, unusualLine
		}
		if rec.Level <= model.Warn && rec.Time != model.NoStamp && isNATSClientLine(rec.Msg) {
			return nil, ClientLine
		}
	default:
		t, n := p.clock.Read(s)
		if n == 0 || !ascii.HasPrefix(s[n:], " [") {
			return nil, unusualLine
		}
		if isConsulClientLine(s[n:]) {
			rec.Time, rec.Level, rec.Envelope = t, model.Debug, Hclog
			return nil, ClientLine
		}
		rec.Time, rec.Msg, rec.Envelope = t, s[n+1:], Hclog
		if !readHclog(p, rec) {
			return nil, unusualLine
		}
	}

	isOfServer := rec.IsKnownSystem() || ascii.HasSuffix(rec.Logger, ".raft")
	if !isOfServer || !rec.isFullyOpened() || bytes.IndexByte(text, 0x1b) >= 0 {
		return nil, unusualLine
	}
	return text, ServerLine
}

// isFullyOpened reports whether a server's record has a complete header, and a message with nothing left to strip.
func (r *Record) isFullyOpened() bool {
	if !r.hasTimeAndLevel() || len(r.Msg) == 0 || r.Msg[len(r.Msg)-1] <= ' ' {
		return false
	}
	return r.Envelope == NATS || ascii.IsLetter(r.Msg[0]) || r.Msg[0] == '/'
}

// isNATSClientLine reports whether a message is about a client's connection: "10.0.0.7:51234 - cid:5 - ...".
func isNATSClientLine(msg []byte) bool {
	i := ascii.IndexSpace(msg, 0)
	if i < 0 && len(msg) > 0 && msg[0] == '[' { // a long IPv6 address
		i = bytes.IndexByte(msg, ' ')
	}
	return i > 0 && ascii.HasPrefix(msg[i:], " - cid:")
}

// isConsulClientLine reports whether s, the text after the timestamp, is a debug line about requests, services or checks.
func isConsulClientLine(s []byte) bool {
	const head = " [DEBUG] agent"
	if !ascii.HasPrefix(s, head) {
		return false
	}
	s = s[len(head):]
	return ascii.HasPrefix(s, ": ") || ascii.HasPrefix(s, ".http: ") || ascii.HasPrefix(s, ".dns: ")
}
