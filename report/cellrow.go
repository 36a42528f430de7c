package report

import "github.com/charmbracelet/lipgloss"

// A cellRow is a line of a fixed width, in which later text covers earlier text.
type cellRow struct {
	p     *page
	cells []span // one for each column; a wide character leaves the next one empty
}

func newCellRow(p *page, width int) *cellRow {
	r := &cellRow{p, make([]span, width)}
	for i := range r.cells {
		r.cells[i].text = " "
	}
	return r
}

// put writes text from a column on. What lies outside of the row is dropped.
func (r *cellRow) put(column int, text string, t tone) {
	for _, c := range r.p.displayText(text) {
		width := lipgloss.Width(string(c))
		if column >= 0 && width > 0 && column+width <= len(r.cells) {
			clear(r.cells[column : column+width])
			r.cells[column] = styled(t, string(c))
		}
		column += width
	}
}

// spans joins the cells of one tone.
func (r *cellRow) spans() (runs []span) {
	for _, c := range r.cells {
		runs = appendRun(runs, c.tone, c.text)
	}
	return runs
}
