package status

import (
	"regexp"
	"strings"
)

// gap matches the white space between columns.
var gap = regexp.MustCompile(`\s{2,}|\t+`)

// takeColumns consumes a table whose cells are separated by tabs or at least two spaces, from its header to the first line
// that is not a row. Empty cells leave no trace, so a short row is aligned by the offsets of the header's cells.
func (p *page) takeColumns() table {
	var t table
	line, ok := p.next()
	if !ok {
		return t
	}

	var at []int
	for _, h := range splitAt(line) {
		t.head, at = append(t.head, strings.ToUpper(h.text)), append(at, h.at)
	}

	for {
		line, ok := p.peek()
		if !ok || strings.TrimSpace(line) == "" || strings.HasPrefix(line, "```") {
			return t
		}
		if strings.Trim(line, "- \t") == "" { // the header's underline
			p.next()
			continue
		}

		cells := splitAt(line)
		if len(cells) < 2 || len(cells) > len(t.head) || strings.HasSuffix(cells[0].text, ":") { // or the next output's "key:  value"
			return t
		}

		p.next()
		r := row{cells: make([]string, len(t.head)), line: p.lines}
		for i, c := range cells {
			k := i
			if len(cells) < len(t.head) {
				k = 0
				for k+1 < len(at) && at[k+1] <= c.at {
					k++
				}
			}
			r.cells[k] = c.text
		}
		t.rows = append(t.rows, r)
	}
}

type offsetCell struct {
	text string
	at   int
}

// splitAt returns the cells of a line with their offsets.
func splitAt(line string) []offsetCell {
	var out []offsetCell
	from := 0
	for _, g := range append(gap.FindAllStringIndex(line, -1), []int{len(line), len(line)}) {
		if text := strings.TrimSpace(line[from:g[0]]); text != "" {
			out = append(out, offsetCell{text, from})
		}
		from = g[1]
	}
	return out
}
