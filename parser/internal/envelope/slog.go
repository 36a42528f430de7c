package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readSlogRecord splits off the fields that Rust's slog appends to the message in unstructured output:
//
//	became leader at term 1, term: 1, raft_id: 1
func readSlogRecord(p *Reader, r *Record) bool {
	if len(r.Logger) == 0 { // raft.rs:1120: message
		head := r.Msg[:min(len(r.Msg), 64)]
		if i := bytes.IndexByte(head, ' '); i >= 0 {
			head = head[:i]
		}
		if i := bytes.Index(head, []byte(".rs:")); i > 0 {
			n := i + len(".rs:")
			if _, w := ascii.ReadUint(r.Msg[n:]); w > 0 && ascii.HasPrefix(r.Msg[n+w:], ": ") {
				r.Logger, r.Msg = r.Msg[:n+w], r.Msg[n+w+2:]
				return true
			}
		}
	}
	return bytes.Contains(r.Msg, []byte(", raft_id: ")) && r.SplitSlogFields()
}

// SplitSlogFields moves each ", key: value" of the message to the fields, and reports whether there was one.
func (r *Record) SplitSlogFields() bool {
	end := -1
	fields := r.Fields
	for s := r.Msg; len(s) > 0; {
		n := slogEnd(s)
		rest := s[n:]
		if end < 0 {
			end = n
			if end == 0 {
				return false
			}
		} else if key, value, ok := bytes.Cut(s[:n], []byte(": ")); ok && len(fields) < 64 {
			fields = append(fields, Field{key, value})
		}

		if len(rest) < 2 {
			break
		}
		s = rest[2:]
	}

	if end >= len(r.Msg) {
		return false
	}

	r.Msg, r.Fields = r.Msg[:end], fields
	return true
}

// slogEnd finds the next ", key: " of s outside of brackets and quotes.
func slogEnd(s []byte) int {
	depth, quoted := 0, false
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case quoted:
			if c == '\\' {
				i++
			} else if c == '"' {
				quoted = false
			}
		case c == '"':
			quoted = true
		case c == '(' || c == '[' || c == '{':
			depth++
		case c == ')' || c == ']' || c == '}':
			if depth > 0 { // slice[3,7) out of bound
				depth--
			}
		case c == ',' && depth == 0 && slogKey(s[i:]):
			return i
		}
	}
	return len(s)
}

var inSlogKey = ascii.NewSet(ascii.Alnum + "_ ")

// slogKey reports whether s begins with ", key: ".
func slogKey(s []byte) bool {
	if !ascii.HasPrefix(s, ", ") {
		return false
	}
	n := inSlogKey.Span(s[2:], 29)
	return n > 0 && s[2] != ' ' && ascii.HasPrefix(s[2+n:], ": ")
}

// readEnvLogger reads the bracketed header of Rust's env_logger: timestamp, level and target.
//
//	[2024-05-06T10:11:12.600Z INFO  raft::raft] became leader at term 1
func readEnvLogger(p *Reader, r *Record) bool {
	s := r.Msg
	if s[0] != '[' || len(s) < 30 || !ascii.IsDigit(s[1]) {
		return false
	}

	stamp, n := p.clock.Read(s[1:])
	if n == 0 || 2+n > len(s) || s[1+n] != ' ' {
		return false
	}

	rest := s[2+n:]
	w := ReadLevel(rest)
	if w == 0 {
		return false
	}

	end := bytes.IndexByte(rest, ']')
	if end < w || end > min(128, len(rest)-2) || hasSpace(bytes.TrimLeft(rest[w:end], " ")) {
		return false
	}

	r.setTime(stamp)
	r.Level = levelNamed(rest[:w])
	r.Logger = bytes.TrimSpace(rest[w:end])
	r.Msg = rest[end+1:]
	return true
}
