package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

var inGoLogPrefix = ascii.NewSet(ascii.UpperLetters + ascii.LowerLetters + "-_:")

// readGoLog strips the header of Go's log package: an optional prefix, the timestamp, and an optional file and line.
//
//	[raft] 2024/05/06 10:11:12 msg
//	raft2024/03/02 12:49:05 INFO: msg
//	2024/05/06 10:11:12 store.go:120: msg
func readGoLog(p *Reader, r *Record) bool {
	s := r.Msg
	if r.Time != model.NoStamp {
		if n := callerAt(s); n > 0 && s[0] != '[' {
			r.Msg = s[n:]
			return true
		}

		// Before a level, the time is a collector's. A job's log has the time at which a test ended on all its lines.
		if r.Level != model.UnknownLevel {
			return false
		}
	}

	var name []byte
	at := 0
	if s[0] == '[' {
		end := bytes.IndexByte(s[:min(len(s), 80)], ']')
		if end < 2 || isNodeAndNumber(s[1:end]) || bytes.IndexByte(s[1:end], '/') >= 0 {
			return false
		}
		for _, c := range s[1:end] {
			if !ascii.IsWordByte(c) || c == '@' {
				return false
			}
		}
		name, at = s[1:end], end+1
	} else {
		at = inGoLogPrefix.Span(s, 40)
		if at == 0 {
			return false
		}
		name = bytes.TrimRight(s[:at], ":-_")
	}

	for at < len(s) && s[at] == ' ' {
		at++
	}

	if len(name) == 0 || ascii.IsDigit(name[0]) || !ascii.HasLayout(s[at:], "0000/00/00 ") {
		return false
	}

	t, n := p.clock.Read(s[at:])
	if n == 0 {
		return false
	}

	if l, ok := model.LevelByName(string(name)); ok {
		r.Level = l
	} else {
		r.Logger = name
	}

	r.setTime(t)
	r.Msg = s[at+n:]
	return true
}

// readBridgedLevel strips the level that etcd's raft puts before its text, if another logger has wrapped that text in a
// record. Such a bridge logs everything at one level, so the inner one is the true one.
//
//	{"time":"2024-05-06T10:11:12Z","level":"INFO","msg":"WARN: 1 stepped down to follower since quorum is not active"}
func readBridgedLevel(p *Reader, r *Record) bool {
	// A bridge logs at info or debug. RabbitMQ logs "ERROR: node with name ..." as an error, and that word is part of its text.
	if r.Level != model.Info && r.Level != model.Debug {
		return false
	}

	n := ReadLevel(r.Msg)
	if n == 0 || !ascii.HasPrefix(r.Msg[n-1:], ": ") {
		return false
	}

	// In any other text, the word may belong to the message, as in "ERROR: 0".
	text := r.Msg[n+1:]
	if !p.hasRuleText(text) {
		return false
	}

	r.Level = levelNamed(r.Msg[:n])
	r.Msg = text
	return true
}
