package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readErlang strips what follows the timestamp: the level and the process in RabbitMQ's log, or "level:" in OTP's.
//
//	[info] <0.812.0> granting vote
//	notice: granting vote
func readErlang(p *Reader, r *Record) bool {
	s := r.Msg
	if r.Time == model.NoStamp || len(s) < 8 {
		return false
	}

	if s[0] == '[' {
		end := bytes.IndexByte(s[:min(len(s), 12)], ']')
		if end < 0 || !ascii.HasPrefix(s[end:], "] <") {
			return false
		}
		level, ok := model.LevelByName(string(s[1:end]))
		pid := bytes.IndexByte(s[end:min(len(s), end+40)], '>')
		if !ok || pid < 0 {
			return false
		}
		r.Level, r.Msg = level, s[end+pid+1:]
		r.IsIndented = ascii.HasPrefix(r.Msg, "  ")
		return true
	}

	for _, name := range erlangLevels {
		if r.Level == model.UnknownLevel && ascii.HasPrefix(s, name) {
			r.Level, _ = model.LevelByName(name[:len(name)-2])
			r.Msg = s[len(name):]
			return true
		}
	}
	return false
}

var erlangLevels = [...]string{"debug: ", "info: ", "notice: ", "warning: ", "error: ", "critical: ", "alert: ", "emergency: "}
