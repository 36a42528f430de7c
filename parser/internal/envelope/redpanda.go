package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readRedpandaRecord reads Seastar's lines as Redpanda prints them; the group
// is a partition.
//
//	INFO  2024-05-06 10:11:12,513 [shard 1:raft] raft - [group_id:42, {kafka/orders/3}] consensus.cc:931 - message
func readRedpandaRecord(p *Reader, r *Record) bool {
	s := r.Msg
	n := ReadLevel(s)
	if n == 0 {
		return false
	}

	rest := bytes.TrimLeft(s[n:], " ")
	stamp, w := p.clock.Read(rest)
	if w == 0 {
		return false
	}

	rest = rest[w:]
	if !ascii.HasPrefix(rest, " [shard ") {
		return false
	}

	end := bytes.IndexByte(rest, ']')
	if end < 0 || end+2 >= len(rest) {
		return false
	}

	shard := rest[len(" [shard "):end]
	rest = bytes.TrimLeft(rest[end+1:], " ")
	dash := bytes.Index(rest, []byte(" - "))
	if dash <= 0 || dash > 64 {
		return false
	}

	r.setTime(stamp)
	r.Level, r.Logger = levelNamed(s[:n]), rest[:dash]
	r.Fields = append(r.Fields, Field{[]byte("shard"), shard})
	rest = rest[dash+3:]
	if ascii.HasPrefix(rest, "[follower: ") {
		if _, more, ok := bytes.Cut(rest, []byte("}] ")); ok {
			rest = more
		}
	}

	if ascii.HasPrefix(rest, "[group_id:") {
		if end := bytes.Index(rest, []byte("}] ")); end > 0 {
			if open := bytes.IndexByte(rest[:end], '{'); open > 0 {
				r.Group = rest[open+1 : end]
			}
			rest = rest[end+3:]
		} else if end := bytes.Index(rest, []byte("] ")); end > 0 {
			r.Group = append([]byte("group-"), rest[len("[group_id:"):end]...)
			rest = rest[end+2:]
		}
	}

	rest = bytes.TrimPrefix(rest, []byte("- "))
	if file, msg, ok := bytes.Cut(rest, []byte(" - ")); ok && isWord(file, 63) && bytes.IndexByte(file, ':') > 0 { // consensus.cc:931
		rest = msg
	}

	r.Msg = rest
	return true
}
