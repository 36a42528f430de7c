package report

import (
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/model"
)

// The terminal draws a scene with one lifeline for each node, and the labels at their right:
//
//	              1   2   3
//	09:00:07.100  │   ├──►│  RequestVote term=8 last=6/1
//	09:00:07.102  │   │◄──┤  RequestVoteReply term=8 granted=false
//	              │   │   │                          ^^^^^^^^^^^^^ should be granted
const (
	laneSpacing    = 4
	narrowestLabel = 40 // with less room, the lifelines move together and the times go
)

// A sceneLayout has the columns of a scene.
type sceneLayout struct {
	p       *page
	nodes   []string
	left    int // the column of the first lifeline
	spacing int
}

// writeScenes writes the title, the steps and the logs of each scene.
func (p *page) writeScenes(scenes []model.Scene) {
	for i, s := range scenes {
		p.separate()
		if s.Title != p.stated {
			p.wrap(nil, styled(strong, s.Title))
			p.blank()
		}
		p.writeSceneBody(&scenes[i])
	}
}

func (p *page) writeSceneBody(s *model.Scene) {
	x := p.layOutScene(s)
	x.writeNames()

	shown := ""
	for i := range s.Steps {
		step := &s.Steps[i]
		if step.FollowsGap {
			p.line(x.newRow("┆").spans()...)
		}

		r := x.drawStep(step)
		if step.Time != shown && x.left > termtext.Gap {
			r.put(termtext.Gap, step.Time, faint)
			shown = step.Time
		}
		x.writeLabel(r, step)
	}

	p.blank()
	p.writeSymbols(explainStrokes(s.Steps), s.Notes...)
	if slices.ContainsFunc(s.Nodes, func(n model.SceneNode) bool { return n.Log != nil }) {
		p.writeLogs(s)
	}
}

func (p *page) layOutScene(s *model.Scene) *sceneLayout {
	x := &sceneLayout{p: p, left: termtext.Gap, spacing: laneSpacing}
	for _, n := range s.Nodes {
		if len(s.Nodes) <= maxSequenceNodes { // of more, only those with a step are drawn
			x.nodes = append(x.nodes, n.Node)
		}
	}
	for _, step := range s.Steps {
		x.nodes = append(x.nodes, step.From, step.To)
		if step.Time != "" {
			x.left = max(x.left, len(step.Time)+2*termtext.Gap)
		}
	}
	slices.SortFunc(x.nodes, compareNames)
	x.nodes = slices.DeleteFunc(slices.Compact(x.nodes), func(n string) bool { return n == "" })

	if x.room() < narrowestLabel || len(x.nodes) >= maxSequenceNodes {
		x.spacing--
	}
	if x.room() < narrowestLabel {
		x.left = termtext.Gap
	}
	return x
}

func (x *sceneLayout) column(k int) int { return x.left + k*x.spacing }

// indent is the column of the labels.
func (x *sceneLayout) indent() int { return x.column(len(x.nodes)-1) + 1 + termtext.Gap }

func (x *sceneLayout) room() int { return x.p.width - x.indent() }

func (x *sceneLayout) newRow(lifeline string) *cellRow {
	r := newCellRow(x.p, x.indent())
	for k := range x.nodes {
		r.put(x.column(k), lifeline, faint)
	}
	return r
}

// writeNames puts short names above their lifelines, and gives each long one a row.
func (x *sceneLayout) writeNames() {
	if longestOf(x.nodes) < x.spacing {
		r := newCellRow(x.p, x.indent())
		if title := "node  "; x.left > len(title) {
			r.put(x.left-len(title), title, faint)
		}
		for k, name := range x.nodes {
			r.put(x.column(k), name, strong)
		}
		x.p.line(r.spans()...)
		return
	}

	for k, name := range x.nodes {
		r := x.newRow("│")
		r.put(x.column(k), "┌ ", faint)
		r.cells = r.cells[:x.column(k)+2]
		x.p.line(append(r.spans(), styled(strong, name))...)
	}
}

func toneOfStep(s *model.SceneStep) tone {
	switch {
	case s.IsOffending:
		return badStrong
	case s.IsEvidence:
		return strong
	case s.IsOfProcess, s.IsRejection, s.IsLost:
		return warn
	}
	return normal
}

func (x *sceneLayout) drawStep(s *model.SceneStep) *cellRow {
	r, t := x.newRow("│"), toneOfStep(s)
	from, to := x.column(slices.Index(x.nodes, s.From)), x.column(slices.Index(x.nodes, s.To))
	switch {
	case s.From == "":
		return r
	case s.IsOfProcess:
		r.put(from, "■", t)
		return r
	case s.To == "":
		r.put(from, "●", t)
		return r
	}

	stroke, tail, head, end := "─", "├", "►", to-1
	if to < from {
		tail, head, end = "┤", "◄", to+1
	}
	if s.IsLost {
		head = "✗"
	} else if s.IsUnconfirmed {
		stroke = "·"
	}

	r.put(min(from, end), strings.Repeat(stroke, max(from, end)-min(from, end)), t)
	r.put(from, tail, t)
	r.put(end, head, t)
	return r
}

// writeLabel writes the row of a step with its label. A line of evidence gets its position, and its caption below the wrong value.
func (x *sceneLayout) writeLabel(r *cellRow, s *model.SceneStep) {
	t := toneOfStep(s)
	label, caption := []span{styled(t, s.Label), styled(t, s.Text)}, []span{styled(t, s.Caption)}
	if s.Count > 1 {
		label = append(label, styled(strong, "×"+phrase.Count(s.Count)))
	}

	lines := x.p.breakLines(x.room(), label)
	if position := withLeadingSpaces(2, positionSpan(s.At.Source, s.At.Line)); s.IsEvidence {
		if longer := x.p.breakLines(x.room(), append(label, position)); len(longer) == len(lines) {
			lines = longer
		} else {
			caption = append(caption, position)
		}
	}

	marked, column, mark := len(lines)-1, 0, styled(t, "└")
	if s.IsOffending {
		mark.text = "^^^"
	}
	for i, words := range slices.Backward(lines) {
		if k := slices.IndexFunc(words, func(w span) bool { return w.text == s.Wrong }); k >= 0 {
			marked, column, mark.text = i, lineWidth(words[:k+1])-len(s.Wrong), strings.Repeat("^", len(s.Wrong))
		}
	}

	hasMark := s.IsOffending || s.Caption != "" || len(caption) > 1
	for i, words := range lines {
		x.writeWords(r, 0, words)
		r = x.newRow("│")
		if i == marked && hasMark {
			x.writeMark(column, mark, caption)
		}
	}
}

// writeMark writes a mark at a column of the labels. Its caption is at its right or its left if it fits there, and otherwise below.
func (x *sceneLayout) writeMark(column int, mark span, caption []span) {
	write := func(column int, words []span) { x.writeWords(x.newRow("│"), column, words) }
	mark.lead = 1
	after := column + lipgloss.Width(mark.text) + 1
	text := slices.Concat(x.p.breakLines(x.room(), caption[:1])...)

	rest := caption
	switch {
	case column == 0 || after+lineWidth(text) <= x.room():
		lines := append(x.p.breakLines(x.room()-after, caption), nil)
		if len(lines[0]) > 0 {
			lines[0][0].lead = 1
		}
		write(column, slices.Insert(lines[0], 0, mark))
		column, rest = after, slices.Concat(lines[1:]...)
	case lineWidth(text) < column:
		column, rest = column-1-lineWidth(text), caption[1:]
		write(column, append(text, mark))
	default:
		write(column, []span{mark})
	}

	for _, words := range x.p.breakLines(x.room(), rest) {
		write(max(0, min(column, x.room()-lineWidth(words))), words)
	}
}

// writeWords writes a row, and a line of breakLines from a column of the labels on.
func (x *sceneLayout) writeWords(r *cellRow, column int, words []span) {
	runs := appendRun(r.spans(), normal, termtext.Pad("", column))
	for k, w := range words {
		if k > 0 {
			runs = appendRun(runs, words[k-1].tone, termtext.Pad("", w.lead))
		}
		runs = appendLink(runs, w.tone, x.p.displayText(w.text), w.url)
	}
	x.p.writeRuns(runs)
}

func explainStrokes(steps []model.SceneStep) (notes []string) {
	add := func(text string, applies func(model.SceneStep) bool) {
		if slices.ContainsFunc(steps, applies) {
			notes = append(notes, text)
		}
	}

	add("─✗ not received", func(s model.SceneStep) bool { return s.IsLost })
	add("··► delivery unknown", func(s model.SceneStep) bool { return s.IsUnconfirmed })
	add("┆ lines skipped", func(s model.SceneStep) bool { return s.FollowsGap })
	return notes
}

// scene writes a scene as a block of text. Mermaid can neither mark a value nor draw the logs.
func (d *document) scene(s *model.Scene) {
	p := newPage(Options{Width: blockWidth, Names: &d.names})
	p.dir = positionSpan(d.dir, 0).text
	p.writeSceneBody(s)
	d.drawing(escapeMarkdown(s.Title), p.b.String())
}

// writeSymbols writes remarks below a drawing, and breaks none that explains a symbol.
func (p *page) writeSymbols(symbols []string, remarks ...string) {
	var spans []span
	for _, text := range symbols {
		spans = append(spans, withLeadingSpaces(3, keepTogether(faint, text)))
	}
	if len(spans) > 0 {
		p.wrap([]span{styled(normal, "  ")}, spans...)
	}
	p.writeNote(strings.Join(remarks, " "))
}
