package envelope

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// A prefix holds the metadata that was recognised heuristically in the text before a message.
type prefix struct {
	Stamp    stamp.Match // the last one
	Time     model.Stamp
	Guess    stamp.Guess
	Level    model.Level
	Writer   string
	WriterAt int
}

// ParsePrefix extracts the time, level and writer from a prefix of unknown format. isDated says that a timestamp
// has been removed before it.
func (p *Reader) ParsePrefix(s []byte, isDated bool) prefix {
	var a prefix
	if len(s) > 400 {
		s = s[:400]
	}

	var writer []byte
	isInThread := false
	words := func(t []byte) {
		for len(t) > 0 {
			for len(t) > 0 && !ascii.IsWordByte(t[0]) {
				t = t[1:]
			}

			n := 0
			for ascii.IsWordByte(ascii.At(t, n)) || ascii.At(t, n) == ':' && ascii.IsWordByte(ascii.At(t, n+1)) {
				n++
			}

			if n == 0 {
				return
			}

			w := t[:n]
			t = t[n:]
			if n > 2 && a.Level == model.UnknownLevel {
				if l, ok := model.LevelByName(string(w)); ok {
					a.Level = l
					continue
				}
			}

			// What follows a thread's name may be a part of it, as in ElectionTimer-<group/10.0.0.1:8081>0.
			isInThread = isInThread || (isDated || a.Stamp.To > 0) && isJavaThread(w)
			if writer == nil && !isInThread && isNodeName(w) {
				writer, a.WriterAt = w, cap(s)-cap(w)
			}
		}
	}

	rest := 0
	for range 4 {
		f, ok := p.clock.Find(s, rest)
		if !ok {
			break
		}
		words(s[rest:max(rest, f.From)])
		if (a.Time == model.NoStamp || f.Guess == stamp.Exact) && !stamp.EndsInProse(s[rest:max(rest, f.From)]) {
			a.Time, a.Guess = f.Time, f.Guess
		}
		a.Stamp = f
		rest = f.To
	}

	words(s[rest:])
	if f := a.Stamp; f.Guess != stamp.Exact && f.Time == a.Time {
		p.clock.Yearless++
	}
	if writer != nil {
		a.Writer = p.names.String(writer)
	}
	return a
}

// isNodeName reports whether w may identify a process or host: an address, or a name with a digit that is not a thread, a
// source file or a version.
func isNodeName(w []byte) bool {
	if i := bytes.IndexByte(w, ':'); i >= 0 {
		w = w[:i]
	}

	w = bytes.Trim(w, "-./@")
	if len(w) < 2 || len(w) > 100 {
		return false
	}

	dots, digits, letters, hex := 0, 0, 0, true
	for _, c := range w {
		switch {
		case c == '.':
			dots++
		case ascii.IsDigit(c):
			digits++
		case ascii.IsLetter(c):
			letters++
		}
		hex = hex && template.Hex.Takes(c)
	}

	if letters == 0 {
		return dots == 3 && digits+3 == len(w)
	}

	isNumberedName := digits > 0 && !hex && ascii.IsLetter(w[0])
	isVersion := w[0]|0x20 == 'v' && ascii.IsDigit(w[1])
	if isVersion || !isNumberedName {
		return false
	}

	low := bytes.ToLower(w)
	for _, k := range threadWords {
		if bytes.Contains(low, k) {
			return false
		}
	}

	i := bytes.LastIndexByte(w, '.')
	return i < 0 || !sourceExtensions[string(low[i+1:])]
}

// isJavaThread reports whether a word that follows the timestamp is written like the name of a thread or a class, as in
// JRaft-FSMCaller-Disruptor-0 and nioEventLoopGroup-3-1. Host names have one case, and RaftNode1 numbers a node.
func isJavaThread(w []byte) bool {
	name := bytes.ToLower(bytes.TrimRight(w, "0123456789-_"))
	if ascii.HasSuffix(name, "node") || ascii.HasSuffix(name, "server") || ascii.HasSuffix(name, "peer") {
		return false
	}

	isUpper := func(c byte) bool { return 'A' <= c && c <= 'Z' }
	for i := 1; i+1 < len(w); i++ {
		if isUpper(w[i]) && ascii.IsLetter(w[i+1]) && !isUpper(w[i+1]) {
			return true
		}
	}
	return false
}

// threadWords are in the names of threads, and not of machines.
var threadWords = bytes.Fields([]byte("thread worker exec pool task conn queue shard processor appender http ipc timer utf"))

// sourceExtensions are the extensions of source files.
var sourceExtensions = ascii.WordSet("go rs java c cc cpp cxx h hpp py erl kt scala cs")

// HeadStart returns the start of the word that contains the timestamp at offset at, or of a PID before it: [7] 2024/05/06
// 10:11:12.
func HeadStart(s []byte, at int) int {
	for at > 0 && s[at-1] > ' ' && strings.IndexByte("|)]>", s[at-1]) < 0 {
		at--
	}

	if at > 4 && s[at-1] == ' ' && s[at-2] == ']' {
		i := at - 2
		for i > 0 && ascii.IsDigit(s[i-1]) {
			i--
		}
		if i < at-2 && i > 0 && s[i-1] == '[' {
			return i - 1
		}
	}
	return at
}

// CanStartMessage reports whether a message may begin after before: either punctuation separates the two, or before is only
// a header.
func CanStartMessage(before []byte, a prefix) bool {
	t := bytes.TrimRight(before, " \t")
	if len(t) == 0 {
		return true
	}
	if endsInSourceFile(before) {
		return false
	}
	if len(before)-len(t) > 1 || before[len(before)-1] == '\t' || bytes.IndexByte([]byte(":|]>)}-=\"'"), t[len(t)-1]) >= 0 {
		return a.Time != model.NoStamp || a.Level != model.UnknownLevel || bytes.Count(t, []byte(" ")) < 8
	}
	return a.Stamp.To >= len(t) || bytes.Count(t, []byte(" ")) < 2 && !negations[string(bytes.ToLower(t[bytes.LastIndexByte(t, ' ')+1:]))]
}

// endsInSourceFile reports whether s ends like "raft.rs:", so that the next number is a line number and not a node ID.
func endsInSourceFile(s []byte) bool {
	switch string(s[max(bytes.LastIndexByte(s, '.'), 0):]) {
	case ".rs:", ".go:", ".c:", ".cc:", ".cpp:", ".cxx:", ".h:", ".java:", ".py:":
		return true
	}
	return false
}

// negations invert the meaning of what follows: "failed to send", "not elected".
var negations = ascii.WordSet("to not no never cannot can't couldn't failed")

// LoggerBefore returns the name if s, the text before a message, ends in "name:".
func LoggerBefore(s []byte) []byte {
	s = bytes.TrimRight(s, " ")
	if len(s) < 2 || s[len(s)-1] != ':' {
		return nil
	}

	s = s[:len(s)-1]
	i := len(s)
	for i > 0 && ascii.IsWordByte(s[i-1]) {
		i--
	}

	if i == len(s) || ascii.IsDigit(s[len(s)-1]) {
		return nil
	}
	return s[i:]
}

// FindRecordStamp searches for the timestamp of a record without a recognised envelope.
func (p *Reader) FindRecordStamp(r *Record) bool {
	if r.IsNested {
		return false
	}

	f, ok := p.clock.Find(r.Msg[:min(len(r.Msg), 100)], 0)
	if !ok || stamp.IsDateInText(r.Msg[:f.From], r.Msg[f.To:]) {
		return false
	}
	if f.Guess != stamp.Exact {
		p.clock.Yearless++
	}

	r.Time, r.Guess = f.Time, f.Guess
	return true
}
