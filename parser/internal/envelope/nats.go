package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readNATS strips the PID, timestamp, level and RAFT prefix from a NATS server's line:
//
//	[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - _meta_] Stepping down
func readNATS(p *Reader, r *Record) bool {
	s := r.Msg
	if len(s) < 8 || s[0] != '[' {
		return false
	}

	pid, stamp := false, model.NoStamp
	if ascii.IsDigit(s[1]) {
		_, w := ascii.ReadUint(s[1:])
		if w == 0 || !ascii.HasPrefix(s[1+w:], "] ") {
			return false
		}
		pid = true
		s = s[w+3:]
		if t, n := p.clock.Read(s); n > 0 {
			stamp = t
			s = bytes.TrimLeft(s[n:], " ")
		}
	}

	hasLevel := len(s) >= 5 && s[0] == '[' && s[4] == ']'
	if !hasLevel || len(s) > 5 && s[5] != ' ' {
		return false
	}

	level := natsLevel(s[1:4])
	if level == model.UnknownLevel {
		return false
	}

	s = bytes.TrimLeft(s[5:], " ")
	if !pid && (len(s) == 0 || loggerAt(s) > 0) {
		return false // Go's log with hclog's levels
	}

	r.Level = level
	r.setTime(stamp)
	if rest, ok := bytes.CutPrefix(s, []byte("STREAM: raft: ")); ok { // NATS Streaming, whose Raft is hashicorp's
		r.Logger, r.Msg = []byte("raft"), rest
		return true
	}

	if ascii.HasPrefix(s, "RAFT [") {
		if end := bytes.IndexByte(s, ']'); end > 0 {
			if id, group, ok := bytes.Cut(s[len("RAFT ["):end], []byte(" - ")); ok {
				r.Self, r.Group = id, bytes.TrimSpace(group)
				r.Logger = s[:len("RAFT")]
				s = bytes.TrimLeft(s[end+1:], " ")
			}
		}
	}

	r.Msg = s
	return true
}

// natsLevel looks a three-letter level up by its first letter, to avoid a branch per level.
func natsLevel(s []byte) model.Level {
	if l := &natsLevels[s[0]&31]; l.name == [3]byte(s) {
		return l.level
	}
	return model.UnknownLevel
}

var natsLevels = func() (by [32]struct {
	name  [3]byte
	level model.Level
}) {
	for _, name := range []string{"INF", "WRN", "ERR", "DBG", "TRC", "FTL"} {
		l := &by[name[0]&31]
		l.name = [3]byte([]byte(name))
		l.level, _ = model.LevelByName(name)
	}
	return by
}()
