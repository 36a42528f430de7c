package intake

import (
	"bytes"
	"unicode/utf8"

	"github.com/tidwall/gjson"
)

// Mail clients and editors wrap lines between words.

const maxWordColumns = 200

// wordWrapOf detects word wrapping, or returns nil. In wrapped text, nearly every line either starts a record or starts with
// a word that did not fit on the previous line.
func wordWrapOf(lines [][]byte) *lineWrap {
	w := &lineWrap{atWords: true}
	records := 0
	for _, line := range lines {
		if beginsRecord(line) {
			records++
		}
		if bytes.IndexByte(bytes.TrimSpace(line), ' ') >= 0 { // a single word may be longer
			w.columns = max(w.columns, utf8.RuneCount(line))
		}
	}

	if records < 2 || w.columns < minColumns || w.columns > maxWordColumns {
		return nil
	}

	rests, others, widths := 0, 0, map[int]bool{}
	for i, line := range lines[1:] {
		switch {
		case w.continuesWords(lines[i], line):
			rests++
			widths[len(lines[i])] = true
		case mayContinue(line) && !isBanner(line):
			others++
		}
	}

	if len(widths) < 3 || rests < 4*others || rests*3 < records {
		return nil
	}
	return w
}

func beginsRecord(line []byte) bool {
	return bytes.HasPrefix(line, []byte(`{"`)) || recordHead.Match(line[:min(len(line), 48)])
}

// mayContinue reports whether a line is unindented text that does not start a record.
func mayContinue(line []byte) bool { return len(line) > 0 && line[0] > ' ' && !beginsRecord(line) }

// continuesWords reports whether a line is the rest of the one above.
func (w *lineWrap) continuesWords(above, line []byte) bool {
	if len(above) == 0 || !mayContinue(line) {
		return false
	}
	if above[0] == '{' && gjson.ValidBytes(above) { // the object is already complete
		return false
	}
	word, _, _ := bytes.Cut(line, []byte(" "))
	return utf8.RuneCount(bytes.TrimRight(above, " "))+1+utf8.RuneCount(word) > w.columns
}
