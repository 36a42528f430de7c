package termtext

import (
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/lipgloss/table"
)

// Gap is the number of spaces before each column of a table, including the first.
const Gap = 2

// Table returns one line for each row, with its cells in aligned columns and no spaces at its end. A cell is one line, and may be
// coloured. The columns with the given indexes are aligned to the right.
func Table(rows [][]string, rightAligned ...int) []string {
	if len(rows) == 0 {
		return nil
	}

	left := lipgloss.NewStyle().PaddingLeft(Gap)
	style := func(_, column int) lipgloss.Style {
		if slices.Contains(rightAligned, column) {
			return left.Align(lipgloss.Right)
		}
		return left
	}

	// BorderHeader stays on: it draws nothing without headers, and the library drops the last row if it is off.
	t := table.New().Rows(rows...).StyleFunc(style).Wrap(false).
		BorderTop(false).BorderBottom(false).BorderLeft(false).BorderRight(false).BorderColumn(false)

	lines := strings.Split(t.Render(), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight(line, " ")
	}
	return lines
}

// Widths are those of the columns of a table, without the gaps.
type Widths []int

// Measure returns the widths that Table gives to the columns, for callers that decide what fits.
func Measure(rows [][]string) (widths Widths) {
	for _, row := range rows {
		for i, cell := range row {
			if i == len(widths) {
				widths = append(widths, 0)
			}
			widths[i] = max(widths[i], lipgloss.Width(cell))
		}
	}
	return widths
}

// Total returns the width of the columns with their gaps.
func (widths Widths) Total() (total int) {
	for _, width := range widths {
		total += Gap + width
	}
	return total
}

// Pad fills text with spaces to width columns.
func Pad(text string, width int) string { return lipgloss.PlaceHorizontal(width, lipgloss.Left, text) }
