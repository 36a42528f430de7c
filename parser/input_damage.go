package parser

import (
	"bytes"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A Damage is an irreparable truncation of many lines of a log, caused by copying.
type Damage uint8

// The kinds of damage.
const (
	NoDamage  Damage = iota
	CutEnds          // by a pager or a narrow window; loses the error text
	CutStarts        // by a column selection; loses the time and level
)

const wholeLinesHint = "redirect the log into a file instead of copying it from a screen"

// Damage reports how the lines of a source were truncated.
func (r *Result) Damage(source string) Damage {
	if s := r.sources[source]; s != nil && s.events > 0 {
		return s.damage
	}
	return NoDamage
}

// restOfHead matches a line that begins with the end of a timestamp or of a bracketed field.
var restOfHead = regexp.MustCompile(`^(?:\d{1,6}Z? \[[A-Z]{3,5}\] |[\w-]{0,12}\] |(?:\d{0,3}-)?\d?\d?-?\d\dT\d\d:|(?:T\d\d|):\d\d[:.]|\.\d{3,9}Z? )`)

// findDamage inspects the first lines of a source. At least three lines and a tenth of all must be affected, since someone
// who shortens a single line by hand keeps what matters. cutWidth is the column at which lines were truncated, or 0 if it
// varies.
func findDamage(data []byte) (d Damage, cutWidth int) {
	const least, maxLines, maxWidth = 3, 400, 1000
	var lines, openEnds, openStarts, width int
	var widest, undated [][]byte
	for line := range bytes.Lines(data) {
		line = bytes.TrimRight(line, "\r\n")
		if len(line) == 0 {
			continue
		}

		lines++
		if lines > maxLines {
			break
		}

		if n := utf8.RuneCount(line); n > width {
			width, widest = n, append(widest[:0], line)
		} else if n == width {
			widest = append(widest, line)
		}

		if line[0] != '{' && line[0] != '[' && restOfHead.Match(line[:min(len(line), 20)]) {
			openStarts++
		}
		if len(line) > maxWidth {
			continue
		}

		if !bytes.Contains(line, []byte(`":"`)) {
			if findTimeOfDay(line) < 0 {
				undated = append(undated, line)
			}
			continue
		}

		switch object := bytes.IndexByte(line, '{'); {
		case object < 0 && ascii.HasSuffix(line, `"}`) && bytes.Contains(line, []byte(`","`)):
			openStarts++
		case object >= 0 && ascii.HasPrefix(line[object:], `{"`) && bytes.Contains(line, []byte(`","`)):
			if !ascii.HasSuffix(bytes.TrimRight(line, " ,"), "}") && scan.ObjectLength(line[object:]) == 0 {
				openEnds++
			}
		}
	}

	isMany := func(n int) bool { return n >= least && n*10 >= lines }
	hasCutStarts := isMany(openStarts) || len(undated)*10 >= lines*9 && startWithinWords(undated)
	if width <= maxWidth && isMany(len(widest)) && countWordings(widest, hasCutStarts) >= least {
		cutWidth = width
	}

	switch {
	case isMany(openEnds), cutWidth > 0 && !hasCutStarts:
		return CutEnds, cutWidth
	case hasCutStarts:
		return CutStarts, cutWidth
	}
	return NoDamage, 0
}

// startWithinWords reports whether a quarter of the lines start with a word fragment, and there are at least three distinct
// ones. A fragment is the suffix of some word in the lines that never occurs as a whole word. It also detects a cut between
// two fields, which leaves one space before nearly every line.
func startWithinWords(lines [][]byte) bool {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) }
	starts, words, indented := map[string]int{}, map[string]bool{}, 0
	for _, line := range lines {
		if len(line) > 1 && line[0] == ' ' && line[1] != ' ' {
			indented++
		}
		end := bytes.IndexFunc(line, isSeparator)
		if end > 0 {
			starts[string(line[:end])]++
		}
		for word := range bytes.FieldsFuncSeq(line[max(end, 0):], isSeparator) {
			words[string(word)] = true
		}
	}

	fragments, count := 0, 0
	for start, n := range starts {
		if words[start] {
			continue
		}
		for word := range words {
			if strings.HasSuffix(word, start) {
				fragments, count = fragments+1, count+n
				break
			}
		}
	}

	isCutBetweenFields := len(lines) >= 20 && indented*10 >= len(lines)*9
	return fragments >= 3 && count*4 >= len(lines) || isCutBetweenFields
}

// dropFragments removes the partial words at the truncated ends of a line. The rest of a name or
// an address would be taken for another node. JSON is left to repair, which does the same.
func dropFragments(line []byte, d Damage, cutWidth int) []byte {
	if bytes.Contains(line, []byte(`":"`)) {
		return line
	}

	text := bytes.TrimSuffix(line, []byte("\r"))
	first, last := bytes.IndexByte(text, ' '), bytes.LastIndexByte(text, ' ')
	if last < 0 {
		return line
	}

	endsInCutName := bytes.ContainsAny(text[last:], ascii.Digits) && ascii.HasSuffix(text, "…")
	if cutWidth > 0 && utf8.RuneCount(text) == cutWidth || endsInCutName {
		line = text[:last]
	}
	if d == CutStarts && first < len(line) && findTimeOfDay(line) < 0 {
		line = line[first+1:]
	}
	return line
}

// countWordings counts the different texts of lines with a timestamp, ignoring numbers. Rows that end
// in a border or are filled with blanks do not count. Lines that end with the same key count once: a cut would hit various keys.
func countWordings(lines [][]byte, mayBeUndated bool) int {
	seen := map[string]bool{}
	for _, line := range lines {
		if !mayBeUndated && findTimeOfDay(line) < 0 || bytes.IndexByte([]byte(" |\x82}"), line[len(line)-1]) >= 0 {
			continue
		}
		if key, _, isPair := bytes.Cut(line[bytes.LastIndexByte(line, ' ')+1:], []byte("=")); isPair {
			seen[string(key)+"="] = true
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
