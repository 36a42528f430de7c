package report

import (
	"io"
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
)

// StuckWrite writes what became of a write, with its diagram beside the last one that committed, and where its time went. Without a
// diagram, it draws the write's lines. A nil entry writes nothing.
func StuckWrite(w io.Writer, e *chart.Entry, o Options) error {
	p := newPage(o)
	if e != nil {
		p.writeEntry(maskInput(e, o), false)
	}
	return p.flush(w, 0)
}

// Write is [StuckWrite], and always draws the write's lines.
func Write(w io.Writer, e *chart.Entry, o Options) error {
	p := newPage(o)
	p.writeEntry(maskInput(e, o), true)
	return p.flush(w, 0)
}

func (p *page) writeEntry(e *chart.Entry, hasLines bool) {
	p.wrap(nil, styled(toneOfEntry(e), e.Summary), keepTogether(normal, e.Origin), keepTogether(badStrong, e.Failure))
	if e.Diagram != nil {
		p.blank()
		p.writeDiagram(e.Diagram)
		if first := &e.Diagram.Writes[0]; first.Index != e.Index && first.Times != nil {
			p.wrap(indent, append([]span{styledf(faint, "Entry %d by step:", first.Index)}, listParts(faint, first.Times)...)...)
		}
	}
	if e.Scene != nil && (hasLines || e.Diagram == nil) {
		p.blank()
		p.writeSceneBody(e.Scene)
	}
	p.writeTimes(e.Times)
}

func toneOfEntry(e *chart.Entry) tone {
	switch {
	case e.IsDisputed, e.Outcome == chart.Replaced, e.Outcome == chart.Stuck && e.IsHeldUp:
		return badStrong
	case e.IsHeldUp, e.Outcome == chart.Absent:
		return warnStrong
	}
	return strong
}

// writeDiagram draws the writes side by side, or one below the other if their labels would have no room.
func (p *page) writeDiagram(d *chart.Diagram) {
	if !p.writeSideBySide(d.Writes) {
		for i := range d.Writes {
			p.separate()
			for k, rows := range p.drawWrite(&d.Writes[i], p.layOutScene(&d.Writes[i].Scene, p.width)) {
				if k == 0 || d.Writes[i].Steps[k-1].State != model.StepOmitted {
					p.b.WriteString(strings.Join(rows, "\n") + "\n")
				}
			}
		}
	}

	if d.Finding != "" {
		mark, t := "✗", badStrong
		if d.IsOpen {
			mark, t = "?", warnStrong
		}
		p.blank()
		p.wrap([]span{styled(t, "  "+mark+" ")}, styled(t, d.Finding))
	}
	p.writeNote(strings.Join(d.Notes, " "))
}

// drawWrite returns the rows of a write's heading, and then those of each step.
func (p *page) drawWrite(w *chart.Write, x *sceneLayout) (blocks [][]string) {
	t := goodStrong
	if w.IsStuck {
		t = badStrong
	}

	blocks = append(blocks, p.capture(func() {
		p.wrapToWidth(indent, x.width, 0, styled(t, w.Title), keepTogether(faint, "(leader "+w.Leader()+")"))
		x.writeNames()
	}))
	for i := range w.Steps {
		blocks = append(blocks, p.capture(func() { x.writeLabel(x.drawStep(&w.Steps[i]), &w.Steps[i]) }))
	}
	return blocks
}

// capture returns the rows that draw writes, and leaves the page as it was.
func (p *page) capture(draw func()) []string {
	before := p.b.String()
	p.b.Reset()
	draw()

	rows := strings.Split(strings.TrimSuffix(p.b.String(), "\n"), "\n")
	p.b.Reset()
	p.b.WriteString(before)
	return rows
}

// writeSideBySide draws two writes with their steps on the same rows. It reports false if there are not two, or they do not fit.
func (p *page) writeSideBySide(writes []chart.Write) bool {
	const leastBeside = 24 // columns for the labels of each
	if len(writes) != 2 {
		return false
	}

	half := p.layOutScene(&writes[0].Scene, p.width/2)
	left := p.drawWrite(&writes[0], half)
	width := lipgloss.Width(strings.Join(slices.Concat(left...), "\n")) + termtext.Gap

	other := p.layOutScene(&writes[1].Scene, p.width-width)
	if half.nodes == nil || other.nodes == nil || min(half.room(), other.room()) < leastBeside {
		return false
	}
	other.spacing = min(other.spacing, half.spacing)
	right := p.drawWrite(&writes[1], other)

	// Where one side has more rows, the other has only its lifelines.
	rowAt := func(x *sceneLayout, blocks [][]string, k, row int) string {
		if k < len(blocks) && row < len(blocks[k]) {
			return blocks[k][row]
		}
		return p.capture(func() { p.line(x.newRow("│").spans()...) })[0]
	}
	heightAt := func(blocks [][]string, k int) int {
		if k < len(blocks) {
			return len(blocks[k])
		}
		return 0
	}

	for k := range max(len(left), len(right)) {
		for row := range max(heightAt(left, k), heightAt(right, k)) {
			p.b.WriteString(termtext.Pad(rowAt(half, left, k, row), width) + rowAt(other, right, k, row) + "\n")
		}
	}
	return true
}
