package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// ReadLineNumber reads "12:" before a stamp, a head or a row, as grep -n puts it.
func ReadLineNumber(s []byte) int {
	n := 0
	for n < len(s) && ascii.IsDigit(s[n]) {
		n++
	}
	if n == 0 || n > 9 || n+8 >= len(s) || s[n] != ':' && s[n] != '-' {
		return 0
	}
	rest := s[n+1:]
	if ascii.IsDigit(rest[0]) && len(rest) > 10 && ascii.IsDigit(rest[3]) && (rest[4] == '-' || rest[4] == '/') ||
		rest[0] == 0x1b || rest[0] == '{' || rest[0] == ' ' || OpensLoopText[rest[0]] || rest[0] >= 'A' && s[n] == ':' {
		return n + 1
	}
	return 0
}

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
	if !logged && *writer == "" && (ascii.HasPrefix(name, "pod/") || ascii.IsDigit(name[len(name)-1]) && isNodeAndNumber(name)) {
		*writer = p.names.String(name)
	}
	return end + 1
}

// isNodeAndNumber reports whether a word is a word for a node and a number.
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

// ReadWriterPrefix reads what a collector puts before a line, and keeps it as the
// line's writer. After a stamp only the first form is one:
//
//	node1  | line
//	node1.log:line       node1.log:12:line       node1.log-11-line
//	raft-0 app 2025-10-20T12:00:00Z line
func (p *Reader) ReadWriterPrefix(s []byte, writer *string, logged bool) int {
	n := 0
	for n < len(s) && n < 200 && ascii.IsWordByte(s[n]) {
		n++
	}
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
		if i+1 < len(s) && s[i] == '|' && (s[i+1] == ' ' || s[i+1] == 0x1b) {
			if !logged || n > 1 { // after a stamp, a letter is a level
				p.setWriter(writer, name)
			}
			return i + 2
		}
		if logged {
			return 0
		}
		// stern: pod and container before the line's own stamp.
		m := i
		for m < len(s) && ascii.IsWordByte(s[m]) {
			m++
		}
		if i == n+1 && m > i && m+20 < len(s) && s[m] == ' ' && ascii.IsDigit(s[m+1]) {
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
		} else if !ascii.IsDigit(s[i]) && s[i] != 0x1b && s[i] != '{' && s[i] != ' ' && s[i] != '[' && s[i] != '<' && !OpensLoopText[s[i]] && !isPanicLine(s[i:]) && stamp.ReadMonth(s[i:]) == 0 {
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

// isPanicLine reports whether a dying process wrote the line: its lines have no logger.
func isPanicLine(s []byte) bool {
	return ascii.HasPrefix(s, "thread '") || ascii.HasPrefix(s, "panic: ") || ascii.HasPrefix(s, "tocommit(") || ascii.HasPrefix(s, "to_commit ")
}

// FileEnd is the length of a log's name at the start of a word, or 0.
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
			for j < len(word) && ascii.IsWordByte(word[j]) && word[j] != '.' && word[j] != '-' && word[j] != '/' {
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

// ReadCollectorHead reads what is after a collector's own stamp: "stdout F " of
// CRI, "host app[12]: " of journald.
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
	n := 0
	for n < len(s) && n < 100 && ascii.IsWordByte(s[n]) {
		n++
	}
	if n == 0 || n >= len(s) || s[n] != ' ' {
		return 0
	}
	i := n + 1
	for i < len(s) && i < n+100 && ascii.IsWordByte(s[i]) {
		i++
	}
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
var NodeWords = []string{"node", "raft", "server", "peer", "replica", "pod", "member", "broker", "instance", "host", "etcd", "voter", "id", "n", "r", "s"}

// OpensLoopText are the bytes that a dialect's words begin with.
var OpensLoopText = [256]bool{'r': true, 'R': true, 'P': true, 'O': true, 'M': true, 'C': true, 'S': true, 'F': true, 'A': true,
	'E': true, 'W': true, 'B': true, 'T': true, 'L': true, 'I': true, 'n': true}
