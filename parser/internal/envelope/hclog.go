package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readHclog strips the bracketed level, the logger name and the fields from hclog's text format, and from lines of Go's log
// package with such levels:
//
//	[INFO]  agent.server.raft: election won: term=2 tally=2
//	[WARN] raft: Heartbeat timeout from "" reached, starting election
//
// Other readers handle the text before the level.
func readHclog(p *Reader, r *Record) bool {
	s := r.Msg
	level, n := hclogLevel(s)
	if n == 0 {
		// Under syslog the level is not part of the text.
		n := loggerAt(s)
		if n == 0 || r.Logger != nil || !bytes.HasSuffix(s[:n], []byte(".raft")) {
			return false
		}
		r.Logger = s[:n]
		r.Msg, r.Fields = SplitFields(s[n+2:], r.IsCut, r.Fields)
		return true
	}

	s = bytes.TrimLeft(s[n:], " ")
	if len(s) == 0 || s[0] == '[' {
		return false // TiKV's format, which brackets every part
	}
	if c := callerAt(s); c > 0 {
		s = s[c:]
	}

	logger := r.Logger
	if n := loggerAt(s); n > 0 {
		if rest := s[n+2:]; keyAt(rest) == 0 {
			logger, s = s[:n], rest
		}
	}

	s, inner := cutInnerLogger(s, repeatedLoggers)
	if len(logger) == 0 && inner != nil {
		logger = inner
	}

	r.Level, r.Logger, r.IsOfSystem = level, logger, isConsulLogger(logger)
	r.Msg, r.Fields = SplitFields(s, r.IsCut, r.Fields)
	return true
}

// repeatedLoggers are the logger names that appear a second time when the library writes through Go's log package.
var (
	repeatedLoggers = []string{"serf: ", "memberlist: ", "raft: ", "raft-net: ", "snapshot: "}
	gossipLoggers   = repeatedLoggers[:2] // in JSON, where "raft: " may begin a message of any library
)

// cutInnerLogger strips one of names from the start of s, and returns it without its colon.
func cutInnerLogger(s []byte, names []string) (rest, name []byte) {
	for _, name := range names {
		if ascii.HasPrefix(s, name) && len(s) > len(name) {
			return s[len(name):], s[:len(name)-2]
		}
	}
	return s, nil
}

// hclogLevel reads a level such as [INFO] and returns it with its length.
func hclogLevel(s []byte) (model.Level, int) {
	if len(s) < 6 || s[0] != '[' || !levelStart[s[1]] {
		return 0, 0
	}

	end := bytes.IndexByte(s[:min(len(s), 8)], ']')
	if end < 0 {
		return 0, 0
	}

	switch string(s[1:end]) {
	case "TRACE":
		return model.Trace, end + 1
	case "DEBUG":
		return model.Debug, end + 1
	case "INFO":
		return model.Info, end + 1
	case "WARN":
		return model.Warn, end + 1
	case "ERROR", "ERR":
		return model.Error, end + 1
	}
	return 0, 0
}

// loggerAt is the length of a logger's name at the start of s, with ": "
// after it.
func loggerAt(s []byte) int {
	n := ascii.WordLen(s, 80)
	if n == 0 || n+2 >= len(s) || !ascii.HasPrefix(s[n:], ": ") {
		return 0
	}
	return n
}

// callerAt is the length of "raft/api.go:605: " at the start of s, or 0.
func callerAt(s []byte) int {
	head := s[:min(len(s), 100)]
	if i := bytes.IndexByte(head, ' '); i >= 0 {
		head = head[:i]
	}
	if len(head) < len("a.go:1:") || !ascii.IsDigit(head[len(head)-2]) {
		return 0
	}

	i := bytes.Index(head, []byte(".go:"))
	if i < 1 {
		return 0
	}

	_, w := ascii.ReadUint(s[i+4:])
	if w == 0 || !ascii.HasPrefix(s[i+4+w:], ": ") {
		return 0
	}
	return i + 4 + w + 2
}

// SplitFields splits "message: key=value ..." and appends the pairs to fields. cut means that the line is truncated.
func SplitFields(s []byte, cut bool, fields []Field) ([]byte, []Field) {
	for i := 0; i < len(s); i++ {
		j := bytes.IndexByte(s[i:], ':')
		if j < 0 {
			break
		}
		i += j
		if i+1 < len(s) && s[i+1] != ' ' {
			continue
		}
		if all, ok := keyValues(s[i+1:], cut, fields); ok {
			return s[:i], all
		}
	}
	return bytes.TrimRight(s, ":"), fields
}
