package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

var inRustPath = ascii.NewSet(ascii.WordBytes + "<>")

// readTracingRecord reads what Rust's tracing-subscriber puts between level and
// message: a thread, spans with their fields, and the target.
//
//	RaftCore{id=1 cluster=foo}:handle_api_msg{state=Follower}: openraft::core: message
func readTracingRecord(p *Reader, r *Record) bool {
	if r.Level == model.UnknownLevel || len(r.Logger) > 0 {
		return false
	}

	s := r.Msg
	if ascii.HasPrefix(s, "ThreadId(") {
		if end := bytes.IndexByte(s, ' '); end > 0 {
			s = bytes.TrimLeft(s[end:], " ")
		}
	}

	fields, spans := r.Fields, 0
	for range 16 {
		n := qualifiedNameLen(s, &inRustPath, 128)
		if n == 0 || n >= len(s) {
			return false
		}

		switch s[n] {
		case '{': // a span
			end := spanEnd(s[n:])
			if end < 0 {
				return false
			}

			for inside := s[n+1 : n+end]; len(inside) > 0 && len(fields) < 64; {
				var key, value []byte
				if key, value, inside = scan.CutPair(inside); len(key) == 0 {
					break
				}
				fields = append(fields, Field{key, scan.BareValue(value)})
			}

			s = s[n+end+1:]
			if !ascii.HasPrefix(s, ":") {
				return false
			}

			s = bytes.TrimLeft(s[1:], " ")
			spans++
			continue
		case ':': // the target, or spans without fields
			isPath := bytes.Index(s[:n], []byte("::")) > 0
			if rest := bytes.TrimLeft(s[n+1:], " "); !isPath && ascii.HasPrefix(rest, "openraft::") {
				s = rest
				continue
			}
			if spans == 0 && !isPath {
				return false
			}
			r.Logger, r.Fields = s[:n], fields
			r.Msg = bytes.TrimLeft(s[n+1:], " ")
			return true
		}

		if spans == 0 {
			return false
		}

		r.Fields, r.Msg = fields, s // spans and no target
		return true
	}
	return false
}

// IsOfRustLibrary reports whether openraft or raft-rs wrote the record. Hand-written Rafts also have a module raft::raft,
// so that target needs raft-rs's field.
func (r *Record) IsOfRustLibrary() bool {
	if ascii.HasAnyPrefix(r.Logger, "openraft::", "raft::raw_node", "raft::raft_log", "raft::log_unstable") {
		return true
	}
	return ascii.HasPrefix(r.Logger, "raft::") && (r.Get("raft_id") != nil || bytes.Contains(r.Msg, []byte("raft_id")))
}

// spanEnd finds the } that ends the fields of a span.
func spanEnd(s []byte) int {
	depth, quoted := 0, false
	for i := 0; i < len(s) && i < 4096; i++ {
		switch c := s[i]; {
		case quoted:
			if c == '\\' {
				i++
			} else if c == '"' {
				quoted = false
			}
		case c == '"':
			quoted = true
		case c == '{':
			depth++
		case c == '}':
			depth--
			if depth == 0 {
				return i
			}
		}
	}
	return -1
}
