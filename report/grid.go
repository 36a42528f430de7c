package report

import "github.com/charmbracelet/lipgloss"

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

// fitColumns is measureColumns with the first column narrowed, down to a length that still identifies a node, if the grid
// would be wider than the page.
func (p *page) fitColumns(rows [][]span) []int {
	const shortestName = 8
	widths := p.measureColumns(rows)
	if excess := sumWidths(widths) - p.width; excess > 0 && widths[0] > shortestName {
		widths[0] = max(widths[0]-excess, shortestName)
	}
	return widths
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
			text = pad(truncate(text, widths[k], p.ellipsis()), widths[k])
		}
		line = append(line, styled(normal, pad("", gridGap)), styled(cell.tone, text))
	}
	p.line(line...)
}
