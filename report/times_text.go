package report

import (
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/screen"
)

// writeTimes draws the steps of a write as a waterfall. t may be nil.
//
//	waiting on leader 1     0.4 ms  ·
//	network to 2 and back   2.4 ms  ·
//	follower 2              415 ms  ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━
//	committing on leader 1  0.1 ms                                         ·
func (p *page) writeTimes(t *chart.Times) {
	const longestBar, shortestBar = 40, 8
	if t == nil {
		return
	}

	var rows [][]span
	for _, part := range t.Parts {
		tone := normal
		if 2*part.Took > t.Total() {
			tone = strong
		}
		rows = append(rows, []span{styled(tone, part.Label), styled(tone, part.Text)})
	}

	p.blank()
	p.wrap(indent, styled(strong, t.Title))

	room := p.width - p.gridWidth(rows)
	if room < 0 {
		p.wrap(indent, listParts(normal, t)...)
		return
	}

	if width := min(room-termtext.Gap, longestBar); width >= shortestBar && t.Total() > 0 {
		var begin time.Duration
		for i, part := range t.Parts {
			rows[i] = append(rows[i], drawBar(begin, part.Took, t.Total(), width))
			begin += part.Took
		}
	}
	p.writeGrid(rows, 1)
}

// drawBar draws a part of a total that is width columns long. A part that is too short for a column is a dot.
func drawBar(begin, took, total time.Duration, width int) span {
	column := func(d time.Duration) int { return int(float64(d)/float64(total)*float64(width) + 0.5) }
	from, to := column(begin), column(begin+took)
	if from == to {
		return styled(faint, termtext.Pad("", min(from, width-1))+"·")
	}
	return styled(place, termtext.Pad("", from)+strings.Repeat("━", to-from))
}

// writeLatency writes the table of a group's latency, which may be nil.
func (f *fullReport) writeLatency(t *screen.LatencyTable) {
	if t == nil {
		return
	}

	var rows [][]span
	for _, cells := range t.Rows {
		var row []span
		for _, cell := range cells {
			row = append(row, styled(normal, cell))
		}
		rows = append(rows, row)
	}

	f.title(t.Title)
	f.table(t.Columns, rows)
	if t.Note != "" {
		f.paragraph(styled(faint, t.Note))
	}
}

// listParts returns the steps of a write as a sentence that breaks only between them.
func listParts(tone tone, t *chart.Times) (spans []span) {
	for _, part := range t.Parts {
		spans = append(spans, keepTogether(tone, part.Label+": "+part.Text+","))
	}

	last := &spans[len(spans)-1]
	last.text = strings.TrimSuffix(last.text, ",") + "."
	return spans
}
