package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Rust's {:#?} and Node's console.log print each field on a line of its own. A collector may put one prefix before each.
//
//	kv1  | [node 2] recv from 1: AppendEntries {
//	kv1  |     term: 4,
//	kv1  | }

// prefixEnd returns the length of the prefix that Compose gives a line, or 0.
func prefixEnd(line []byte) int {
	const longestPrefix = 64
	name, _, ok := bytes.Cut(line[:min(len(line), longestPrefix)], []byte(" | "))
	if !ok || bytes.ContainsRune(bytes.TrimRight(name, " "), ' ') {
		return 0
	}
	return len(name) + len(" | ")
}

func opensFields(line []byte) bool {
	n := len(line)
	for n > 0 && (line[n-1] == '\r' || line[n-1] == '\n') {
		n--
	}
	return n > 1 && ascii.IsOpenBracket(line[n-1])
}

// joinPrintedFields appends the indented lines below one that ends with a bracket, up to the line that closes it.
func (p *reader) joinPrintedFields(line, rest []byte) (whole []byte, lines int64, taken int) {
	if !opensFields(line) {
		return line, 0, 0
	}

	prefix := line[:prefixEnd(line)]
	joined := bytes.Clone(bytes.TrimRight(line, "\r"))
	for len(joined) < maxLine && taken < len(rest) {
		next, n := lineAt(rest[taken:])
		text, hasPrefix := bytes.CutPrefix(next, prefix)
		isEnd := ascii.IsCloseBracket(ascii.At(text, 0))
		if !hasPrefix || !isEnd && !ascii.HasPrefix(text, "  ") {
			break
		}

		joined = append(append(joined, ' '), bytes.TrimSpace(text)...)
		lines, taken = lines+1, taken+n
		if isEnd && !opensFields(text) {
			break
		}
	}
	return ascii.WithSpareCapacity(joined), lines, taken
}

// openPrintedFields returns the offset of the line whose fields may go on after data, or len(data).
func openPrintedFields(data []byte) int {
	for end := len(data); end > 0 && len(data)-end < maxLine; {
		start := bytes.LastIndexByte(data[:end-1], '\n') + 1
		line := data[start:end]
		if !ascii.HasPrefix(line[prefixEnd(line):], "  ") {
			if opensFields(line) {
				return start
			}
			break
		}
		end = start
	}
	return len(data)
}
