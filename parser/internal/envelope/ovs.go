package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readOVS strips Open vSwitch's header: timestamp, sequence number, module and level. Another reader may have stripped the
// timestamp already.
//
//	2025-02-11T08:14:02.551Z|00015|raft|INFO|message
func readOVS(p *Reader, r *Record) bool {
	s := r.Msg
	stamp, n := model.NoStamp, 0
	if s[0] != '|' {
		if stamp, n = p.clock.Read(s); n == 0 {
			return false
		}
	}

	s = s[n:]
	if len(s) < 10 || s[0] != '|' || !ascii.IsDigit(s[1]) {
		return false
	}

	_, w := ascii.ReadUint(s[1:])
	rest := s[1+w:]
	if len(rest) == 0 || rest[0] != '|' {
		return false
	}

	module, rest, ok := bytes.Cut(rest[1:], []byte("|"))
	if !ok || len(module) == 0 || !isWord(module, 60) {
		return false
	}

	word, rest, ok := bytes.Cut(rest, []byte("|"))
	if !ok || len(word) > 6 {
		return false
	}

	level, ok := model.LevelByName(string(word))
	if !ok {
		return false
	}

	r.setTime(stamp)
	r.Level, r.Logger, r.Msg = level, module, rest
	return true
}
