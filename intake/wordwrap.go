package intake

import (
	"bytes"
	"unicode/utf8"

	"github.com/tidwall/gjson"
)

// Mail programs and editors break a line before the word that would not fit any more.

const mostWordColumns = 200

// wordWrapOf tells by some lines whether they were broken between words: nearly all that
// begin no record begin with a word that had no room in the line above. It answers nil for others.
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
	if records < 2 || w.columns < leastColumns || w.columns > mostWordColumns {
		return nil
	}
	rests, others, widths := 0, 0, map[int]bool{}
	for i, line := range lines[1:] {
		switch {
		case w.continuesWords(lines[i], line):
			rests++
			widths[len(lines[i])] = true
		case len(line) > 0 && line[0] > ' ' && !beginsRecord(line) && !isBanner(line):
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

// continuesWords reports whether a line is the rest of the one above.
func (w *lineWrap) continuesWords(above, line []byte) bool {
	if len(above) == 0 || len(line) == 0 || line[0] <= ' ' || beginsRecord(line) {
		return false
	}
	if above[0] == '{' && gjson.ValidBytes(above) { // a whole object has no rest
		return false
	}
	word, _, _ := bytes.Cut(line, []byte(" "))
	return utf8.RuneCount(bytes.TrimRight(above, " "))+1+utf8.RuneCount(word) > w.columns
}
