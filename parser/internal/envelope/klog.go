package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readKlogRecord reads klog's and glog's lines, with a year and without:
//
//	I0506 10:11:12.123456    1234 file.go:123] message
//	I0506 10:11:12.123456    1234 file.go:123] "message" key="value"
//	I20240506 10:11:12.971657 31337 raft_consensus.cc:1120] message
//	I0506 10:11:12.123456 31337 4294969344 src/braft/node.cpp:1120] message
func readKlogRecord(p *Reader, r *Record) bool {
	s := r.Msg
	if len(s) < 24 || !crdbLevel(s[0]) || !ascii.IsDigit(s[1]) {
		return false
	}

	n := 1
	for n < len(s) && ascii.IsDigit(s[n]) {
		n++
	}

	if n != 5 && n != 9 || s[n] != ' ' {
		return false
	}

	since, w := stamp.ReadTimeOfDay(s[n+1:])
	month, day := ascii.TwoDigits(s[n-4:]), ascii.TwoDigits(s[n-2:])
	if w == 0 || !stamp.IsMonthDay(month, day) {
		return false
	}

	rest := bytes.TrimLeft(s[n+1+w:], " ")
	_, t := ascii.ReadUint(rest)
	if t == 0 || t >= len(rest) || rest[t] != ' ' {
		return false
	}

	rest = bytes.TrimLeft(rest[t:], " ")
	if _, t = ascii.ReadUint(rest); t > 0 && ascii.HasPrefix(rest[t:], " ") { // brpc adds the ID of its own thread
		rest = rest[t+1:]
	}

	end := bytes.Index(rest, []byte("] "))
	if end < 3 || !isWord(rest[:end], 200) || bytes.LastIndexByte(rest[:end], ':') < 0 {
		return false
	}

	if n == 9 {
		r.setTime(stamp.FromDate(ascii.FourDigits(s[1:]), month, day, since))
	} else {
		r.setMonthDay(p, month, day, since)
	}

	r.Level = crdbLevels[s[0]]
	r.Logger = rest[:end]
	r.Msg = bytes.TrimLeft(rest[end+2:], " ")
	if len(r.Msg) > 1 && r.Msg[0] == '"' {
		r.klogFields()
	}
	return true
}

// klogFields splits a quoted message from the fields after it.
func (r *Record) klogFields() {
	end := quoteEnd(r.Msg)
	if end == 0 {
		return
	}

	rest := r.Msg[end:]
	r.Msg = unquoted(r.Msg[:end])
	for len(rest) > 0 && len(r.Fields) < 64 {
		var key, value []byte
		if key, value, rest = scan.CutPair(rest); len(key) == 0 {
			return
		}
		r.Fields = append(r.Fields, Field{key, unquoted(value)})
	}
}

// readSlogTerm reads slog-term's header: a timestamp without a year, and a four-letter level.
//
//	May 06 10:11:12.004 INFO became leader at term 1, term: 1, raft_id: 1
func readSlogTerm(p *Reader, r *Record) bool {
	s := r.Msg
	month := stamp.ReadMonth(s)
	if month == 0 || len(s) < 26 || !ascii.HasLayout(s[3:], " 00 ") {
		return false
	}

	since, w := stamp.ReadTimeOfDay(s[7:])
	if w == 0 || !ascii.HasPrefix(s[7+w:], " ") {
		return false
	}

	rest := s[8+w:]
	if len(rest) < 5 || rest[4] != ' ' {
		return false
	}

	level, ok := slogLevels[string(rest[:4])]
	if !ok {
		return false
	}

	r.setMonthDay(p, month, ascii.TwoDigits(s[4:]), since)
	r.Level, r.Msg, r.IsCompactSlog = level, rest[5:], true
	return true
}

var slogLevels = map[string]model.Level{"TRCE": model.Trace, "DEBG": model.Debug, "INFO": model.Info,
	"WARN": model.Warn, "ERRO": model.Error, "CRIT": model.Fatal}
