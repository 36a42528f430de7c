package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readRedisRecord reads the lines of Redis and of its modules:
//
//	12345:M 06 May 2024 10:11:12.123 . <raft> <raftlib> 1 --> 2, sent appendentries_req ...
func readRedisRecord(p *Reader, r *Record) bool {
	s := r.Msg
	_, n := ascii.ReadUint(s)
	hasPID := n > 0 && n+30 <= len(s)
	if !hasPID || !ascii.HasLayout(s[n:], ":? 00 ") || !ascii.IsLetter(s[n+1]) {
		return false
	}

	day, month, rest := ascii.TwoDigits(s[n+3:]), stamp.ReadMonth(s[n+6:]), s[n+9:]
	if month == 0 || !ascii.HasLayout(rest, " 0000 ") {
		return false
	}

	since, w := stamp.ReadTimeOfDay(rest[6:])
	if w == 0 || !ascii.HasLayout(rest[6+w:], " ? ?") {
		return false
	}

	level, ok := redisLevels[rest[7+w]]
	if !ok {
		return false
	}

	r.setTime(stamp.FromDate(ascii.FourDigits(rest[1:]), month, day, since))
	r.Level, r.Msg = level, rest[9+w:]
	for len(r.Msg) > 2 && r.Msg[0] == '<' {
		end := bytes.IndexByte(r.Msg, '>')
		if end < 0 || end > 48 {
			break
		}
		r.Logger = r.Msg[:end+1]
		if end+1 >= len(r.Msg) {
			break
		}
		r.Msg = bytes.TrimLeft(r.Msg[end+1:], " ")
	}
	return true
}

var redisLevels = map[byte]model.Level{'.': model.Debug, '-': model.Debug, '*': model.Info, '#': model.Warn}
