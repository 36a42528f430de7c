package report

import (
	"slices"

	"github.com/charmbracelet/lipgloss"
)

// gridGap is the number of spaces before each column of a grid.
const gridGap = 2

// measureColumns returns the width of each column as the page shows it.
func (p *page) measureColumns(rows [][]span) (widths []int) {
	for _, row := range rows {
		for k, cell := range row {
			if k == len(widths) {
				widths = append(widths, 0)
			}
			widths[k] = max(widths[k], lipgloss.Width(p.displayText(cell.text)))
		}
	}
	return widths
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

	keepStart := func(name string) string { return truncate(p.displayText(name), width, p.ellipsis()) }
	keepEnd := func(name string) string {
		shown := []rune(p.displayText(name))
		if len(shown) <= width {
			return string(shown)
		}
		return p.ellipsis() + string(shown[len(shown)-width+lipgloss.Width(p.ellipsis()):])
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

// sumWidths returns the width of a grid with the given columns.
func sumWidths(widths []int) (sum int) {
	for _, w := range widths {
		sum += gridGap + w
	}
	return sum
}

// writeGrid writes rows in aligned columns.
func (p *page) writeGrid(rows [][]span) {
	widths := p.measureColumns(rows)
	for _, row := range rows {
		p.writeRow(row, widths)
	}
}

// writeRow writes one row of a grid. Its last cell may be wider than its column.
func (p *page) writeRow(row []span, widths []int) {
	var line []span
	for k, cell := range row {
		text := p.displayText(cell.text)
		if k < len(row)-1 {
			text = pad(text, widths[k])
		}
		line = append(line, styled(normal, pad("", gridGap)), styled(cell.tone, text))
	}
	p.line(line...)
}
