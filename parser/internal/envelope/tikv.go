package envelope

import (
	"bytes"
	"strconv"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readTiKVRecord reads the unified log format of TiKV, PD and TiDB: fields in
// brackets, quoted as in JSON where they must be.
//
//	[2024/05/06 10:11:12.123 +00:00] [INFO] [raft.rs:1120] ["became leader at term 6"] [term=6] [raft_id=12] [region_id=10]
func readTiKVRecord(p *Reader, r *Record) bool {
	s := r.Msg
	if len(s) <= 40 || !ascii.HasLayout(s, "[0000/00/00 00:") {
		return false
	}

	lineTime, n := p.clock.Read(s[1:])
	if n == 0 {
		return false
	}

	s = s[1+n:]
	if len(s) > 6 && s[0] == ' ' {
		offset, w := stamp.ReadOffset(s[1:])
		if w == 0 {
			return false
		}
		lineTime -= model.Stamp(offset)
		s = s[1+w:]
	}

	if !ascii.HasPrefix(s, "] [") {
		return false
	}

	s = s[len("] "):]
	word, s, ok := bracketWord(s, r.IsCut)
	if !ok {
		return false
	}

	level, ok := model.LevelByName(string(word))
	if !ok {
		return false
	}

	s = bytes.TrimLeft(s, " ")
	var msg []byte
	fields := r.Fields
	for part := 0; len(s) > 0 && s[0] == '['; part++ {
		switch word, rest, ok := bracketWord(s, r.IsCut); {
		case !ok:
			if part < 2 {
				return false
			}
			s = nil
		case part == 0: // file.rs:123
			s = rest
		case part == 1:
			msg, s = word, rest
		default:
			key, value := bracketPair(s[1 : len(s)-len(rest)])
			if len(key) > 0 && len(fields) < 64 {
				fields = append(fields, Field{key, value})
			}
			s = rest
		}
		s = bytes.TrimLeft(s, " ")
	}

	if msg == nil {
		return false
	}

	r.setTime(lineTime)
	r.Level, r.Msg, r.Fields = level, msg, fields
	return true
}

// bracketWord cuts [word] or ["quoted word"] from the start of s. If the line is cut, the closing bracket may be missing.
func bracketWord(s []byte, cut bool) (word, rest []byte, ok bool) {
	if len(s) < 2 || s[0] != '[' {
		return nil, s, false
	}

	end := indexUnquoted(s, 1, ']')
	if end < 0 {
		if !cut {
			return nil, s, false
		}
		return unquoted(s[1:]), nil, true
	}
	return unquoted(s[1:end]), s[end+1:], true
}

// indexUnquoted returns the index of the first want in s from i on that is outside quotes, or -1.
func indexUnquoted(s []byte, i int, want byte) int {
	quoted := false
	for ; i < len(s); i++ {
		switch c := s[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case c == want && !quoted:
			return i
		}
	}
	return -1
}

// bracketPair splits key=value, each quoted or not.
func bracketPair(s []byte) (key, value []byte) {
	s = bytes.TrimRight(s, " ]")
	if i := indexUnquoted(s, 0, '='); i >= 0 {
		return unquoted(s[:i]), unquoted(s[i+1:])
	}
	return nil, nil
}

// unquoted removes JSON quotes and escapes from s, if it is quoted.
func unquoted(s []byte) []byte {
	if len(s) < 2 || s[0] != '"' {
		return s
	}
	if s[len(s)-1] == '"' && bytes.IndexByte(s, '\\') < 0 {
		return s[1 : len(s)-1]
	}
	if text, err := strconv.Unquote(string(s)); err == nil {
		return []byte(text)
	}
	return bytes.Trim(s, `"`)
}
