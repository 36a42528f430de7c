package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// ReadLineNumber returns the length of the "12:" or "12-" that grep -n puts before a log line, or 0.
func ReadLineNumber(s []byte) int {
	n := 0
	for n < len(s) && ascii.IsDigit(s[n]) {
		n++
	}

	if n == 0 || n > 9 || n+8 >= len(s) {
		return 0
	}
	if s[n] != ':' && s[n] != '-' {
		return 0
	}

	rest := s[n+1:]
	isDate := len(rest) > 10 && (ascii.HasLayout(rest, "0??0-") || ascii.HasLayout(rest, "0??0/"))
	isText := rest[0] >= 'A' && s[n] == ':'
	if isDate || isText || opensAfterLineNumber[rest[0]] {
		return n + 1
	}
	return 0
}

// The first bytes that are accepted for a log line after grep's prefixes.
var (
	opensAfterLineNumber = ascii.NewSet(loopInitials + "\x1b{ ")
	opensAfterFileName   = ascii.NewSet(loopInitials + "\x1b{ [<" + ascii.Digits)
)

// ReadBracketedPrefix reads [pod/raft-0/app] or [node1] before a line, or a level
// in brackets.
func (p *Reader) ReadBracketedPrefix(s []byte, writer *string, logged bool) int {
	end := bytes.IndexByte(s, ']')
	if end < 2 || end > 200 {
		return 0
	}

	name := s[1:end]
	for _, c := range name {
		if !ascii.IsWordByte(c) && c != ':' {
			return 0
		}
	}

	if !logged && *writer == "" && (ascii.HasPrefix(name, "pod/") || isNodeAndNumber(name)) {
		*writer = p.names.String(name)
	}
	return end + 1
}

// isNodeAndNumber reports whether name ends in one of NodeWords and a number, as node-1 does.
func isNodeAndNumber(name []byte) bool {
	n := len(name)
	for n > 0 && ascii.IsDigit(name[n-1]) {
		n--
	}

	if n == len(name) || len(name) > 64 {
		return false
	}

	word := bytes.TrimRight(name[:n], "-_.")
	for _, k := range NodeWords {
		if len(k) > 1 && ascii.HasSuffix(word, k) {
			return true
		}
	}
	return false
}

// ReadWriterPrefix stores a collector's prefix in *writer and returns its length. If logged is set, a timestamp or level
// came first, and only the first form is accepted:
//
//	node1  | line
//	node1.log:line       node1.log:12:line       node1.log-11-line
//	raft-0 app 2025-10-20T12:00:00Z line
func (p *Reader) ReadWriterPrefix(s []byte, writer *string, logged bool) int {
	n := ascii.WordLen(s, 200)
	if n == 0 || n+2 >= len(s) {
		return 0
	}

	name := s[:n]
	switch s[n] {
	case ' ', '|':
		i := n
		for i < len(s) && s[i] == ' ' {
			i++
		}

		if ascii.HasPrefix(s[i:], "| ") || ascii.HasPrefix(s[i:], "|\x1b") {
			if !logged || n > 1 { // after a timestamp, a single letter is a level
				p.setWriter(writer, name)
			}
			return i + 2
		}

		if logged {
			return 0
		}

		// stern prints the pod and the container before the line's own timestamp.
		m := i + ascii.WordLen(s[i:], len(s))
		if i == n+1 && m > i && m+20 < len(s) && ascii.HasLayout(s[m:], " 0") {
			if _, w := p.clock.Read(s[m+1:]); w > 0 && bytes.ContainsAny(name, "0123456789") {
				p.setWriter(writer, name)
				return m + 1
			}
		}
	}

	if logged {
		return 0
	}

	end := FileEnd(name)
	if end == 0 || end+2 >= len(s) {
		return 0
	}

	i := end + 1
	switch s[end] {
	case ':':
		if m := ReadLineNumber(s[i:]); m > 0 {
			i += m
		} else if !opensAfterFileName[s[i]] && !isPanicLine(s[i:]) && stamp.ReadMonth(s[i:]) == 0 {
			return 0
		}
	case '-':
		m := ReadLineNumber(s[i:])
		if m == 0 && s[i] != ' ' {
			return 0
		}
		i += m
	default:
		return 0
	}

	p.setWriter(writer, name[:end])
	return i
}

// isPanicLine reports whether s begins like a panic message, which has no log header.
func isPanicLine(s []byte) bool {
	return ascii.HasAnyPrefix(s, "thread '", "panic: ", "tocommit(", "to_commit ")
}

// FileEnd returns the length of the log file name at the start of word, or 0.
func FileEnd(word []byte) int {
	if bytes.IndexByte(word, '.') < 0 && !bytes.Contains(word, []byte("messages")) {
		return 0
	}

	for _, ending := range [...]string{".log", ".txt", ".out", ".err", ".jsonl", ".ndjson", ".json", "messages"} {
		i := bytes.Index(word, []byte(ending))
		if i < 0 {
			continue
		}

		i += len(ending)
		for i < len(word) && word[i] == '.' { // node1.log.2.gz
			j := i + 1
			for j < len(word) && (ascii.InIdentifier[word[j]] || word[j] == '@') {
				j++
			}
			i = j
		}

		if i == len(word) || word[i] == '-' {
			return i
		}
	}
	return 0
}

func (p *Reader) setWriter(writer *string, name []byte) {
	if *writer == "" {
		*writer = p.names.String(name)
	}
}

// ReadCollectorHead returns the length of the text after a collector's timestamp: CRI's "stdout F " or journald's "host
// app[12]: ".
func (p *Reader) ReadCollectorHead(s []byte, writer *string) int {
	if ascii.HasPrefix(s, "stdout ") || ascii.HasPrefix(s, "stderr ") {
		if len(s) > 9 && (s[7] == 'F' || s[7] == 'P') {
			switch s[8] {
			case ' ':
				return 9
			case ':': // more tags: F:a:b
				if n := bytes.IndexByte(s[8:], ' '); n > 0 {
					return 9 + n
				}
			}
		}
		return 0
	}

	n := ascii.WordLen(s, 100)
	if n == 0 || n >= len(s) || s[n] != ' ' {
		return 0
	}

	i := n + 1 + ascii.WordLen(s[n+1:], 99)
	if i == n+1 || i >= len(s) || s[i] != '[' {
		return 0
	}

	_, w := ascii.ReadUint(s[i+1:])
	if w == 0 || !ascii.HasPrefix(s[i+1+w:], "]: ") {
		return 0
	}

	p.setWriter(writer, s[:n])
	return i + 1 + w + len("]: ")
}

// NodeWords are what people call a node in names of files and processes.
var NodeWords = []string{"node", "raft", "server", "peer", "replica", "pod", "member", "broker", "instance", "host", "etcd", "voter",
	"id", "n", "r", "s"}

const loopInitials = "rRPOMCSFAEWBTLIn"

// OpensLoopText marks the bytes at which a search for a Ready loop's message is worthwhile.
var OpensLoopText = ascii.NewSet(loopInitials)

func hasSpace(s []byte) bool { return bytes.IndexByte(s, ' ') >= 0 }

// isWord reports whether s has at most limit bytes and no space.
func isWord(s []byte, limit int) bool { return len(s) <= limit && !hasSpace(s) }

// qualifiedNameLen is set.Span for names with inner colons, such as raft::core or NodeImpl:2342.
func qualifiedNameLen(s []byte, set *ascii.Set, limit int) int {
	n := set.Span(s, limit)
	for n < min(len(s)-1, limit) && s[n] == ':' && s[n+1] != ' ' {
		n += 1 + set.Span(s[n+1:], limit-n-1)
	}
	return n
}
