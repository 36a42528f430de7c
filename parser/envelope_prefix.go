package parser

import (
	"bytes"
)

// numbered reads "12:" in front of a stamp, a head or a row, as grep -n puts it.
func numbered(s []byte) int {
	n := 0
	for n < len(s) && digit(s[n]) {
		n++
	}
	if n == 0 || n > 9 || n+8 >= len(s) || s[n] != ':' && s[n] != '-' {
		return 0
	}
	rest := s[n+1:]
	if digit(rest[0]) && len(rest) > 10 && digit(rest[3]) && (rest[4] == '-' || rest[4] == '/') ||
		rest[0] == 0x1b || rest[0] == '{' || rest[0] == ' ' || opener[rest[0]] || rest[0] >= 'A' && s[n] == ':' {
		return n + 1
	}
	return 0
}

func wordByte(c byte) bool { return inWord[c] }

var inWord = func() (is [256]bool) {
	for _, c := range []byte(wordBytes) {
		is[c] = true
	}
	return is
}()

// bracketed reads [pod/raft-0/app] or [node1] in front of a line, or a level
// in brackets.
func (p *reader) bracketed(s []byte, it *item, logged bool) int {
	end := bytes.IndexByte(s, ']')
	if end < 2 || end > 200 {
		return 0
	}
	name := s[1:end]
	for _, c := range name {
		if !wordByte(c) && c != ':' {
			return 0
		}
	}
	if !logged && it.ev.Writer == "" && (has(name, "pod/") || digit(name[len(name)-1]) && nodeName(name)) {
		it.ev.Writer = p.in.string(name)
	}
	return end + 1
}

// nodeName reports whether a word is a word for a node and a number.
func nodeName(name []byte) bool {
	n := len(name)
	for n > 0 && digit(name[n-1]) {
		n--
	}
	if n == len(name) || len(name) > 64 {
		return false
	}
	word := bytes.TrimRight(name[:n], "-_.")
	for _, k := range nodeWords {
		if len(k) > 1 && hasEnd(word, k) {
			return true
		}
	}
	return false
}

// prefix reads what a collector puts in front of a line, and keeps it as the
// line's writer. Behind a stamp only the first form is one:
//
//	node1  | line
//	node1.log:line       node1.log:12:line       node1.log-11-line
//	raft-0 app 2025-10-20T12:00:00Z line
func (p *reader) prefix(s []byte, it *item, logged bool) int {
	n := 0
	for n < len(s) && n < 200 && wordByte(s[n]) {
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
			if !logged || n > 1 { // behind a stamp, a letter is a level
				p.writer(it, name)
			}
			return i + 2
		}
		if logged {
			return 0
		}
		// stern: pod and container before the line's own stamp.
		m := i
		for m < len(s) && wordByte(s[m]) {
			m++
		}
		if i == n+1 && m > i && m+20 < len(s) && s[m] == ' ' && digit(s[m+1]) {
			if _, w := p.clock.stamp(s[m+1:]); w > 0 && bytes.ContainsAny(name, "0123456789") {
				p.writer(it, name)
				return m + 1
			}
		}
	}
	if logged {
		return 0
	}
	end := fileEnd(name)
	if end == 0 || end+2 >= len(s) {
		return 0
	}
	i := end + 1
	switch s[end] {
	case ':':
		if m := numbered(s[i:]); m > 0 {
			i += m
		} else if !digit(s[i]) && s[i] != 0x1b && s[i] != '{' && s[i] != ' ' && s[i] != '[' && s[i] != '<' && !opener[s[i]] && !lastWords(s[i:]) && monthNamed(s[i:]) == 0 {
			return 0
		}
	case '-':
		m := numbered(s[i:])
		if m == 0 && s[i] != ' ' {
			return 0
		}
		i += m
	default:
		return 0
	}
	p.writer(it, name[:end])
	return i
}

// lastWords reports whether a dying process speaks: its lines have no logger.
func lastWords(s []byte) bool {
	return has(s, "thread '") || has(s, "panic: ") || has(s, "tocommit(") || has(s, "to_commit ")
}

// fileEnd is the length of a log's name at the start of a word, or 0.
func fileEnd(word []byte) int {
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
			for j < len(word) && wordByte(word[j]) && word[j] != '.' && word[j] != '-' && word[j] != '/' {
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

func (p *reader) writer(it *item, name []byte) {
	if it.ev.Writer == "" {
		it.ev.Writer = p.in.string(name)
	}
}

// collector reads what stands behind a collector's own stamp: "stdout F " of
// CRI, "host app[12]: " of journald.
func (p *reader) collector(s []byte, it *item) int {
	if has(s, "stdout ") || has(s, "stderr ") {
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
	for n < len(s) && n < 100 && wordByte(s[n]) {
		n++
	}
	if n == 0 || n >= len(s) || s[n] != ' ' {
		return 0
	}
	i := n + 1
	for i < len(s) && i < n+100 && wordByte(s[i]) {
		i++
	}
	if i == n+1 || i >= len(s) || s[i] != '[' {
		return 0
	}
	_, w := uintAt(s[i+1:])
	if w == 0 || !has(s[i+1+w:], "]: ") {
		return 0
	}
	p.writer(it, s[:n])
	return i + 1 + w + len("]: ")
}
