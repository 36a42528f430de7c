package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readKeeperRecord reads ClickHouse's lines, as ClickHouse Keeper writes them
// around NuRaft.
//
//	2024.05.06 10:11:12.638046 [ 31337 ] {} <Information> RaftInstance: message
func readKeeperRecord(p *Reader, r *Record) bool {
	s := r.Msg
	if len(s) < 40 || !ascii.HasLayout(s, "0000.00.00 ") {
		return false
	}

	since, n := stamp.ReadTimeOfDay(s[11:])
	month, day := ascii.TwoDigits(s[5:]), ascii.TwoDigits(s[8:])
	if n == 0 || !stamp.IsMonthDay(month, day) {
		return false
	}

	rest := s[11+n:]
	open := bytes.IndexByte(rest, '<')
	if !ascii.HasPrefix(rest, " [ ") || open < 0 || open > 128 {
		return false
	}

	rest = rest[open+1:]
	shut := bytes.Index(rest, []byte("> "))
	if shut < 0 || shut > 16 {
		return false
	}

	level, ok := model.LevelByName(string(rest[:shut]))
	if !ok {
		return false
	}

	rest = rest[shut+2:]
	colon := bytes.Index(rest, []byte(": "))
	if colon <= 0 || colon > 96 {
		return false
	}

	r.setTime(stamp.FromDate(ascii.FourDigits(s), month, day, since))
	r.Level, r.Logger, r.Msg = level, rest[:colon], rest[colon+2:]
	r.Fields = append(r.Fields, Field{[]byte("keeper"), r.Logger})

	// Syslog writes a newline as #012.
	if i := bytes.Index(r.Msg, []byte("#012")); i > 0 {
		r.Msg = r.Msg[:i]
	}
	return true
}
