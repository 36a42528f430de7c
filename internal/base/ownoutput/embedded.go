package ownoutput

import "bytes"

// A screen may follow the lines of a real log, as in the output of a CI job. Its quotes are indented below a heading:
//
//	Evidence
//	  node2.log:35  sending message node=2 peer=1 type=AppendEntriesReply term=1 success=true
//	  node1.log:94  sending message node=1 peer=2 type=AppendEntries term=1 prev_log_index=6
//	                prev_log_term=1 entries=1 commit=6  ← the leader's append to node 2
//
// Only such paragraphs count, and the lines of standard error. Any other line may be the log's own.

// maxParagraph limits the lines below a heading, and so the search for it.
const maxParagraph = 500

var (
	paragraphHead = compileHeads(headline, timelineTitle, `(?:Evidence|Events)\n`, `Harmless: "`, `  +\S+\.(?:log|txt|gz|jsonl?):\d+  `)
	singleLine    = compileHeads(warningPrefix, annotation)
)

// withoutStamp removes the time with which GitHub Actions begins each line of a job's log.
func withoutStamp(line []byte) []byte {
	const size = len("2026-01-05T08:54:22.1234567Z ")
	if len(line) >= size && line[size-2] == 'Z' && line[size-1] == ' ' && line[10] == 'T' {
		return line[size:]
	}
	return line
}

// MayOpen reports whether [Measure] can be above 0 at a line. It is cheap enough for every line of a log.
func MayOpen(line []byte) bool {
	if len(line) == 0 || line[0] == '{' {
		return false
	}

	line = withoutStamp(line)
	if bytes.HasPrefix(line, []byte("\x1b[1")) { // bold
		line = line[bytes.IndexByte(line, 'm')+1:]
	}
	if len(line) < 4 {
		return false
	}

	switch string(line[:4]) {
	case "DOWN", "IMPA", "RECO", "OK  ", "OK\x1b[", "UNKN", "UNSA", "NOTH", "NO R", "LOGG", "MAPP", "FAIL",
		"Entr", "Evid", "Even", "Harm", "::er", "::wa", "::no":
		return true
	case "raft":
		return bytes.HasPrefix(line, []byte(warningPrefix))
	}
	return line[0] == ' ' && beginsWithPosition(line)
}

// beginsWithPosition reports whether an indented line begins with a word that ends with a digit, and then has two spaces.
func beginsWithPosition(line []byte) bool {
	word, rest, _ := bytes.Cut(bytes.TrimLeft(line, " "), []byte(" "))
	return len(rest) > 0 && rest[0] == ' ' && word[len(word)-1]-'0' <= 9
}

// isBelowHeading reports whether a line, with its end, is indented or empty.
func isBelowHeading(line []byte) bool {
	line = withoutStamp(line)
	return bytes.HasPrefix(line, []byte("  ")) || len(bytes.TrimRight(line, "\r\n")) == 0
}

// opensParagraph reports whether text begins with a heading.
func opensParagraph(text []byte) bool {
	var head []byte
	lines := 0
	for line := range bytes.Lines(text) {
		head = append(head, withoutStamp(line)...)

		// The second line shows that a headline is wrapped.
		lines++
		if lines == 2 {
			break
		}
	}
	return paragraphHead.Match(plain(head))
}

// Measure returns the size and the number of the lines at the start of text that raftdiag has printed, or 0.
func Measure(text []byte) (size, lines int) {
	isParagraph := opensParagraph(text)
	for line := range bytes.Lines(text) {
		isOwn := isParagraph && lines <= maxParagraph && isBelowHeading(line)
		if lines == 0 {
			isOwn = isParagraph || singleLine.Match(plain(withoutStamp(line)))
		}
		if !isOwn {
			break
		}
		size, lines = size+len(line), lines+1
	}
	return size, lines
}

// Unfinished returns the offset of a paragraph that may continue after text, or else the length of text, which ends with a newline.
func Unfinished(text []byte) int {
	offset := len(text)
	for end, lines := len(text), 0; end > 0 && lines <= maxParagraph; lines++ {
		start := bytes.LastIndexByte(text[:end-1], '\n') + 1
		line := text[start:end]

		// A wrapped headline is known only with its second line.
		isLastHeading := lines == 0 && !isBelowHeading(line)
		if MayOpen(line) && (isLastHeading || opensParagraph(text[start:])) {
			offset = start
		}
		if !isBelowHeading(line) {
			break
		}
		end = start
	}
	return offset
}
