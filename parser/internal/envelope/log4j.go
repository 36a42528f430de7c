package envelope

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

var inClassName = ascii.NewSet(ascii.WordBytes + "$")

// readLog4jRecord reads the thread, level and class that follow the timestamp in the layouts of log4j, logback and Spring:
//
//	[s1@group-1BB0-LeaderElection5] INFO org.apache.ratis.server.RaftServer$Division: message
//	[JRaft-Closure-1] WARN NodeImpl:2342 - message
//	1234 --- [main] c.a.s.jraft.core.NodeImpl : message
func readLog4jRecord(p *Reader, r *Record) bool {
	s := r.Msg
	lineTime := model.NoStamp
	if r.Time == model.NoStamp { // logback's default has no date
		since, n := stamp.ReadTimeOfDay(s)
		if n < 12 || !ascii.HasPrefix(s[n:], " [") {
			return false
		}
		lineTime = p.clock.FromTimeOfDay(since)
		s = s[n+1:]
	}

	found := r.Level
	if _, n := ascii.ReadUint(s); n > 0 && ascii.HasPrefix(s[n:], " --- ") {
		s = s[n+len(" --- "):]
	}

	for s[0] == '[' { // a thread, or an application and a thread
		end := bytes.Index(s, []byte("] "))
		if end < 1 || end > 200 {
			return false
		}
		s = bytes.TrimLeft(s[end+1:], " ")
		if len(s) == 0 {
			return false
		}
	}

	if found == model.UnknownLevel {
		n := ReadLevel(s)
		if n == 0 {
			return false
		}
		found = levelNamed(s[:n])
		s = bytes.TrimLeft(s[n:], " ")
	}

	n := qualifiedNameLen(s, &inClassName, 160)
	if n == 0 || !ascii.IsLetter(s[0]) {
		return false
	}

	dots := slices.ContainsFunc(s[:n], func(c byte) bool { return c == '.' || c == ':' || c == '$' })
	if !dots && len(s) == len(r.Msg) {
		return false
	}

	rest := s[n:]
	for ascii.HasPrefix(rest, "  ") { // Spring pads the class to a width
		rest = rest[1:]
	}

	switch {
	case ascii.HasPrefix(rest, " - "):
		rest = rest[3:]
	case ascii.HasPrefix(rest, " : "):
		rest = rest[3:]
	case ascii.HasPrefix(rest, ": ") && dots && len(s) != len(r.Msg):
		rest = rest[2:]
	default:
		return false
	}

	if lineTime != model.NoStamp {
		r.Time, r.Guess = lineTime, stamp.DayGuessed
		p.clock.Yearless++
	}

	r.Level, r.Logger, r.Msg = found, s[:n], rest
	return true
}
