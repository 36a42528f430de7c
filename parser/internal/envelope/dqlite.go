package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readDqlite strips the prefix of dqlite's tracer: process, timestamp, thread, level, function and file. The file becomes
// the logger, because it identifies the kind of message.
//
//	LIBDQLITE[pid6] 2024-05-06T10:11:12.912050507 tid6 DEBUG  recvAppendEntries   src/raft/recv_append_entries.c:36 self: 1 ...
func readDqlite(p *Reader, r *Record) bool {
	s := r.Msg
	if !ascii.HasPrefix(s, "LIBDQLITE") && !ascii.HasPrefix(s, "LIBRAFT") {
		return false
	}

	i := bytes.Index(s[:min(len(s), 300)], []byte(".c:"))
	if i < 0 {
		return false
	}

	_, w := ascii.ReadUint(s[i+3:])
	end := i + 3 + w
	if w == 0 || end >= len(s) || s[end] != ' ' {
		return false
	}

	from := bytes.LastIndexAny(s[:i], " /") + 1
	head := bytes.Fields(s[:from])
	level, lineTime := model.UnknownLevel, model.NoStamp
	for _, word := range head {
		if t, n := p.clock.Read(word); n > 0 {
			lineTime = t
		} else if n, w := ascii.ReadUint(word); w == len(word) && w >= 16 && lineTime == model.NoStamp {
			lineTime = stamp.FromUnixFloat(float64(n))
		} else if l, ok := model.LevelByName(string(word)); ok && level == model.UnknownLevel && len(word) > 3 {
			level = l
		}
	}

	r.setTime(lineTime)
	r.Level, r.Logger, r.Msg = level, s[from:i+2], s[end+1:]
	return true
}

// readServerID strips the ID that servers on dqlite's Raft library print before a failed call, and makes it the writer. Before
// any other text, such a number is taken for a line number.
//
//	2: raft_start(): ...
func readServerID(p *Reader, r *Record) {
	if len(r.Msg) < 2 || r.Msg[1] != ':' || !ascii.HasLayout(r.Msg, "0: raft_") {
		return
	}
	if call := r.Msg[len("0: "):]; ascii.HasPrefix(call[ascii.WordLen(call, len(call)):], "(): ") {
		r.setWriter(p.names.String(r.Msg[:1]))
		r.Msg = call
	}
}
