package report

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
)

// paintCells returns the cells of rows as the page shows them, in their colours.
func (p *page) paintCells(rows [][]span) [][]string {
	cells := make([][]string, len(rows))
	for i, row := range rows {
		for _, cell := range row {
			cells[i] = append(cells[i], p.paint(cell.tone, strings.TrimRight(p.cellText(cell), " ")))
		}
	}
	return cells
}

func (p *page) cellText(sp span) string {
	if sp.whole {
		return strings.TrimPrefix(p.displayText(sp.text), p.displayText(p.dir))
	}

	// A mark without a base character would join the space before its cell, and so change that width.
	text := p.displayText(capText(sp.text))
	if first, _ := utf8.DecodeRuneInString(text); unicode.IsMark(first) {
		return "◌" + text
	}
	return text
}

// gridWidth returns the width that writeGrid needs for rows.
func (p *page) gridWidth(rows [][]span) int { return termtext.Measure(p.paintCells(rows)).Total() }

// writeGrid writes rows in aligned columns, and cuts them to the page's width.
func (p *page) writeGrid(rows [][]span, rightAligned ...int) {
	for _, line := range termtext.Table(p.paintCells(rows), rightAligned...) {
		p.writeRow(line)
	}
}

// writeRow writes a line of termtext.Table, cut to the page's width.
func (p *page) writeRow(line string) { p.writeRuns([]span{{text: p.truncate(line, p.width)}}) }

// table writes a table whose last column wraps. Where the others leave it no room, each row is written as prose.
func (p *page) table(head []string, rows [][]span) {
	var titles []span
	for _, title := range head {
		titles = append(titles, styled(faint, strings.ToUpper(title)))
	}

	p.tableBody(slices.Insert(slices.Clone(rows), 0, titles))
}

// tableBody writes a table without a head. It must have a row.
func (p *page) tableBody(rows [][]span) {
	const leastText, leastName = 20, 12
	cells := p.paintCells(rows)
	widths := termtext.Measure(cells)
	last := len(widths) - 1
	room := min(widths[last], leastText)

	// Long names give way first.
	if over := widths[:last].Total() + termtext.Gap + room - p.measure; over > 0 && widths[0] > leastName {
		widths[0] = max(widths[0]-over, leastName)
	}

	offset := widths[:last].Total() + termtext.Gap
	if offset+max(room, 8) > p.measure {
		p.writeRowsAsProse(rows)
		return
	}

	for i, row := range cells {
		row[0] = p.truncate(row[0], widths[0])
		cells[i] = row[:last]
	}
	for i, line := range termtext.Table(cells) {
		p.wrapHanging([]span{{text: termtext.Pad(line, offset)}}, offset, p.measure, 0, rows[i][last:])
	}
}

func (p *page) writeRowsAsProse(rows [][]span) {
	for _, row := range rows {
		var cells []span
		for _, cell := range row {
			cells = append(cells, withLeadingSpaces(termtext.Gap, cell))
		}
		p.wrap(indent, cells...)
	}
}

// shortenNames returns a function that cuts the names of nodes by up to excess columns. It keeps their beginnings or their ends,
// whichever tells them apart, and leaves them whole if neither does.
func (p *page) shortenNames(names []string, excess int) func(string) string {
	const shortest = 8
	names = slices.Compact(slices.Sorted(slices.Values(names)))

	longest := 0
	for _, name := range names {
		longest = max(longest, lipgloss.Width(p.displayText(name)))
	}
	width := max(longest-excess, shortest)

	keepStart := func(name string) string { return p.truncate(p.displayText(name), width) }
	keepEnd := func(name string) string {
		shown := p.displayText(name)
		if lipgloss.Width(shown) <= width {
			return shown
		}
		return ansi.TruncateLeft(shown, lipgloss.Width(p.ellipsis()+shown)-width, p.ellipsis())
	}

	for _, shorten := range []func(string) string{keepStart, keepEnd} {
		distinct := map[string]bool{}
		for _, name := range names {
			distinct[shorten(name)] = true
		}
		if len(distinct) == len(names) {
			return shorten
		}
	}
	return p.displayText
}
