package parser

import (
	"bytes"
	"regexp"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A Damage is what copying took from many lines of a log, and repair cannot bring back.
type Damage uint8

// The damages.
const (
	NoDamage  Damage = iota
	CutEnds          // by a pager or a narrow window; the text of an error stands there
	CutStarts        // by a selection of columns; the time and the level stand there
)

const wholeLinesHint = "redirect the log into a file instead of copying it from a screen"

// Damage returns what the lines of a source have lost.
func (r *Result) Damage(source string) Damage {
	if s := r.sources[source]; s != nil && s.events > 0 {
		return s.damage
	}
	return NoDamage
}

// restOfHead matches a line that begins with the end of a stamp or of a level.
var restOfHead = regexp.MustCompile(`^(?:\d{1,6}Z? \[[A-Z]{3,5}|[A-Z]{0,5})\] `)

// findDamage looks at the first lines of a source. Damage is that of three lines and a tenth of
// all: who shortens a line by hand keeps what matters.
func findDamage(data []byte) Damage {
	const least, maxLines, maxWidth = 3, 400, 1000
	var lines, openEnds, openStarts, width int
	var widest [][]byte
	for line := range bytes.Lines(data) {
		if line = bytes.TrimRight(line, "\r\n"); len(line) == 0 {
			continue
		}
		if lines++; lines > maxLines {
			break
		}
		if n := utf8.RuneCount(line); n > width {
			width, widest = n, append(widest[:0], line)
		} else if n == width {
			widest = append(widest, line)
		}
		if restOfHead.Match(line[:min(len(line), 16)]) {
			openStarts++
		}
		if len(line) > maxWidth || !bytes.Contains(line, []byte(`":"`)) {
			continue
		}
		switch object := bytes.IndexByte(line, '{'); {
		case object < 0 && ascii.HasSuffix(line, `"}`) && bytes.Contains(line, []byte(`","`)):
			openStarts++
		case object >= 0 && ascii.HasPrefix(line[object:], `{"`) && bytes.Contains(line, []byte(`","`)) && !ascii.HasSuffix(bytes.TrimRight(line, " ,"), "}") && scan.ObjectLength(line[object:]) == 0:
			openEnds++
		}
	}
	isMany := func(n int) bool { return n >= least && n*10 >= lines }
	switch {
	case isMany(openEnds), width <= maxWidth && isMany(len(widest)) && countWordings(widest) >= least:
		return CutEnds
	case isMany(openStarts):
		return CutStarts
	}
	return NoDamage
}

// countWordings counts the different texts of stamped lines, without their numbers. Rows that end
// in a border or are filled with blanks do not count.
func countWordings(lines [][]byte) int {
	seen := map[string]bool{}
	for _, line := range lines {
		if findTimeOfDay(line) < 0 || bytes.IndexByte([]byte(" |\x82}"), line[len(line)-1]) >= 0 {
			continue
		}
		var text []byte
		for word := range bytes.FieldsSeq(line) {
			if !bytes.ContainsAny(word, ascii.Digits) {
				text = append(text, word...)
			}
		}
		seen[string(text)] = true
	}
	return len(seen)
}
