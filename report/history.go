package report

import (
	"maps"
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// historyDays is how many days the table of the history has.
const historyDays = 6

// history writes how often each kind of incident or event happened on the last days on which
// anything did. The logs of one day have no such table.
func (p *page) history(list []raftdiag.HistoryRow) {
	seen := map[string]bool{}
	for _, h := range list {
		for _, d := range h.Days {
			seen[d.Day] = true
		}
	}
	if len(seen) < 2 {
		return
	}
	days := slices.Sorted(maps.Keys(seen))
	days = days[max(len(days)-historyDays, 0):]
	rows := [][]string{{"", "all"}}
	for _, day := range days {
		rows[0] = append(rows[0], day[max(len(day)-len("01-02"), 0):])
	}
	for _, h := range list {
		row := append([]string{answer.NameHistoryRow(&h), phrase.Count(h.Count)}, slices.Repeat([]string{"-"}, len(days))...)
		for _, d := range h.Days {
			if i := slices.Index(days, d.Day); i >= 0 {
				row[2+i] = phrase.Count(d.Count)
			}
		}
		rows = append(rows, row)
	}
	p.title("History, by the last days with events (UTC)")
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i := range row {
			row[i] = cut(p.show(row[i]), 32, p.ellipsis())
			widths[i] = max(widths[i], lipgloss.Width(row[i]))
		}
	}
	for k, row := range rows {
		line := "  " + pad(row[0], widths[0])
		for i, cell := range row[1:] {
			line += strings.Repeat(" ", 1+widths[i+1]-lipgloss.Width(cell)) + cell
		}
		if k == 0 || list[k-1].IsRoutine {
			p.line(say(faint, line))
		} else {
			p.line(say(normal, line))
		}
	}
}
