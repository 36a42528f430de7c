package status

import (
	"regexp"
	"strings"
)

// gap parts columns that are only set apart by blanks.
var gap = regexp.MustCompile(`\s{2,}|\t+`)

// takeColumns takes a table whose cells are parted by two blanks or more, with its head, up
// to an empty line or one that is no row. An empty cell vanishes between two others:
// where a row has fewer cells than the head, the places of the head tell.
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
		if strings.Trim(line, "- \t") == "" { // a line below the head
			p.next()
			continue
		}
		cells := splitAt(line)
		if len(cells) < 2 || len(cells) > len(t.head) {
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

type placed struct {
	text string
	at   int
}

// splitAt are the cells of a line with their places.
func splitAt(line string) []placed {
	var out []placed
	from := 0
	for _, g := range append(gap.FindAllStringIndex(line, -1), []int{len(line), len(line)}) {
		if text := strings.TrimSpace(line[from:g[0]]); text != "" {
			out = append(out, placed{text, from})
		}
		from = g[1]
	}
	return out
}
