package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
)

// readDqlite takes off what dqlite's tracer puts in front: process, stamp,
// thread, level, function, and the file, which tells what a message is.
//
//	LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  recvAppendEntries   src/raft/recv_append_entries.c:36 self: 1 ...
func readDqlite(p *reader, r *record) bool {
	s := r.msg
	if !has(s, "LIBDQLITE") && !has(s, "LIBRAFT") {
		return false
	}
	i := bytes.Index(s[:min(len(s), 300)], []byte(".c:"))
	if i < 0 {
		return false
	}
	_, w := uintAt(s[i+3:])
	end := i + 3 + w
	if w == 0 || end >= len(s) || s[end] != ' ' {
		return false
	}
	from := i
	for from > 0 && s[from-1] != ' ' && s[from-1] != '/' {
		from--
	}
	head := bytes.Fields(s[:from])
	level, stamp := raftdiag.UnknownLevel, raftdiag.NoStamp
	for _, word := range head {
		if t, n := p.clock.stamp(word); n > 0 {
			stamp = t
		} else if n, w := uintAt(word); w == len(word) && w >= 16 && stamp == raftdiag.NoStamp {
			stamp = epoch(float64(n))
		} else if l, ok := raftdiag.LevelByName(string(word)); ok && level == raftdiag.UnknownLevel && len(word) > 3 {
			level = l
		}
	}
	r.stamped(stamp)
	r.level, r.logger, r.msg = level, s[from:i+2], s[end+1:]
	return true
}
