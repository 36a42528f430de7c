package report

import (
	"cmp"
	"io"
	"maps"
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
	leastLabel     = 18 // with less, each label names its nodes instead
	mostIdleLanes  = 5  // of more nodes, only those with a step are drawn
	namesEvery     = 60 // steps between two headings
)

// A sceneLayout has the columns of a scene.
type sceneLayout struct {
	p       *page
	nodes   []string // that have a lifeline
	left    int      // the column of the first lifeline
	spacing int
	width   int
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
	_ = p.streamScene(nil, s) // only a writer can fail
}

// streamScene writes the steps, the notes and the logs of a scene. Unless w is nil, it moves a long text there as it goes.
func (p *page) streamScene(w io.Writer, s *model.Scene) error {
	x, shown := p.layOutScene(s, p.width), ""
	for i := range s.Steps {
		step := &s.Steps[i]
		if i%namesEvery == 0 {
			x.writeNames()
		}
		if step.FollowsGap {
			p.line(x.newRow("┆").spans()...)
		}

		r := x.drawStep(step)
		if step.Time != shown && x.left > termtext.Gap {
			r.put(termtext.Gap, step.Time, faint)
			shown = step.Time
		}
		x.writeLabel(r, step)

		if w == nil {
			continue
		}
		if err := p.flush(w, flushSize); err != nil {
			return err
		}
	}

	if symbols := explainStrokes(s.Steps); len(symbols)+len(s.Notes) > 0 {
		p.separate()
		p.writeSymbols(symbols, s.Notes...)
	}
	if slices.ContainsFunc(s.Nodes, func(n model.SceneNode) bool { return n.Log != nil }) {
		p.writeLogs(s)
	}
	return nil
}

// listLanes returns the nodes of a scene that get a lifeline.
func listLanes(s *model.Scene) []string {
	isDrawn := map[string]bool{}
	for _, n := range s.Nodes {
		isDrawn[n.Node] = len(s.Nodes) <= mostIdleLanes
	}
	for _, step := range s.Steps {
		isDrawn[step.From], isDrawn[step.To] = true, true
	}
	maps.DeleteFunc(isDrawn, func(node string, isDrawn bool) bool { return !isDrawn || node == "" })
	return slices.SortedFunc(maps.Keys(isDrawn), compareNames)
}

// compareNames orders the names of nodes, node9 before node10.
func compareNames(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

func (p *page) layOutScene(s *model.Scene, width int) *sceneLayout {
	x := &sceneLayout{p: p, nodes: listLanes(s), left: termtext.Gap, spacing: laneSpacing, width: width}
	for _, step := range s.Steps {
		if step.Time != "" {
			x.left = max(x.left, len(step.Time)+2*termtext.Gap)
		}
	}

	timed := x.left
	if x.room() < narrowestLabel || len(x.nodes) >= mostIdleLanes {
		x.spacing--
	}
	if x.room() < narrowestLabel {
		x.left = termtext.Gap
	}
	if x.room() < leastLabel {
		x.nodes, x.left = nil, timed
	}
	return x
}

func (x *sceneLayout) column(k int) int { return x.left + k*x.spacing }

// indent is the column of the labels.
func (x *sceneLayout) indent() int { return x.column(len(x.nodes)-1) + 1 + termtext.Gap }

func (x *sceneLayout) room() int { return x.width - x.indent() }

func (x *sceneLayout) newRow(lifeline string) *cellRow {
	r := newCellRow(x.p, x.indent())
	for k := range x.nodes {
		r.put(x.column(k), lifeline, faint)
	}
	return r
}

// writeNames puts short names above their lifelines, and gives each long one a row.
func (x *sceneLayout) writeNames() {
	isLong := func(name string) bool { return lipgloss.Width(x.p.displayText(name)) >= x.spacing }
	if len(x.nodes) > 0 && !slices.ContainsFunc(x.nodes, isLong) {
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
	case s.IsOffending, s.State.IsFault():
		return badStrong
	case s.IsEvidence:
		return strong
	case s.IsOfProcess, s.IsRejection, s.IsLost:
		return warn
	case s.State != "" && s.State != model.StepDone:
		return faint
	}
	return normal
}

func (x *sceneLayout) drawStep(s *model.SceneStep) *cellRow {
	r, t := x.newRow("│"), toneOfStep(s)
	from, to := x.column(slices.Index(x.nodes, s.From)), x.column(slices.Index(x.nodes, s.To))
	switch {
	case s.From == "", s.State == model.StepOmitted, x.nodes == nil:
		return r
	case s.To == "":
		r.put(from, markOfAction(s), t)
		return r
	}

	// A line is solid for a message that is known to exist. A cross marks the place where it ends.
	stroke, tail, head, end := "─", "├", "►", to-1
	if to < from {
		tail, head, end = "┤", "◄", to+1
	}
	switch {
	case s.IsLost, s.State == model.StepLost:
		head = "✗"
	case s.State == model.StepBlocked:
		stroke, tail, head = "·", "✗", "·"
	case s.State == model.StepUnavailable:
		stroke = "·"
		r.put(to, "✗", t)
	case s.State == model.StepRejected:
		tail = "✗"
	case s.State == model.StepNotLogged, s.State == model.StepExpected:
		stroke, tail = "·", "│"
	case s.IsUnconfirmed:
		stroke = "·"
	}

	r.put(min(from, end), strings.Repeat(stroke, max(from, end)-min(from, end)), t)
	r.put(from, tail, t)
	r.put(end, head, t)
	return r
}

func markOfAction(s *model.SceneStep) string {
	switch {
	case s.IsOfProcess:
		return "■"
	case s.IsOfClient:
		return "◆"
	case s.State.IsFault():
		return "✗"
	case s.State == model.StepNotLogged:
		return "?"
	case s.State == model.StepExpected:
		return "·"
	}
	return "●"
}

// listWords returns the label of a step. It names the nodes if they have no lifelines.
func (x *sceneLayout) listWords(s *model.SceneStep) (label []span) {
	if s.State == model.StepOmitted {
		return nil
	}

	t := toneOfStep(s)
	if x.nodes == nil && s.From != "" {
		label = append(label, styled(strong, strings.TrimSuffix(s.From+"->"+s.To, "->")))
	}
	label = append(label, styled(t, s.Label), styled(t, s.Text))
	if x.nodes == nil && s.IsLost {
		label = append(label, styled(t, "(not received)"))
	}
	if s.Count > 1 {
		label = append(label, styled(strong, "×"+phrase.Count(s.Count)))
	}
	return label
}

// listSources returns the positions that follow the label of a step, and its quoted line.
func (x *sceneLayout) listSources(s *model.SceneStep) (positions, quote []span) {
	lines := s.Lines
	switch {
	case s.State != "": // the diagram of a write has no room for them
		return nil, nil
	case len(lines) == 1 && lines[0].Text != "" && !x.p.omitsQuotes:
		return nil, []span{positionSpan(lines[0].Source, lines[0].Line), withLeadingSpaces(2, styled(faint, lines[0].Text))}
	case len(lines) == 0 && s.IsEvidence:
		lines = []model.Quote{{Source: s.At.Source, Line: s.At.Line}}
	}

	for _, q := range lines {
		positions = append(positions, withLeadingSpaces(2, positionSpan(q.Source, q.Line)))
	}
	return positions, nil
}

// writeLabel writes the row of a step with its label. A line of evidence gets its caption below the wrong value, and then its text.
func (x *sceneLayout) writeLabel(r *cellRow, s *model.SceneStep) {
	t := toneOfStep(s)
	label, caption := x.listWords(s), []span{styled(t, s.Caption)}
	positions, quote := x.listSources(s)

	lines := x.p.breakLines(x.room(), label)
	if longer := x.p.breakLines(x.room(), append(label, positions...)); len(longer) == len(lines) {
		lines = longer
	} else {
		caption = append(caption, positions...)
	}
	if len(lines) == 0 {
		lines = [][]span{nil}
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

	for _, words := range x.p.breakLines(x.room()-termtext.Gap, quote) {
		x.writeWords(x.newRow("│"), termtext.Gap, words)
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

// scene writes a scene as a block of text, since Mermaid can neither mark a value nor draw the logs. The evidence is quoted above it.
func (d *document) scene(s *model.Scene) {
	p := newPage(Options{Width: blockWidth, Names: &d.names})
	p.dir = positionSpan(d.dir, 0).text
	p.omitsQuotes = true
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

// writeNote writes a remark below a drawing or a table, unless it is empty.
func (p *page) writeNote(text string) {
	if text != "" {
		p.wrap([]span{styled(normal, "  ")}, styled(faint, text))
	}
}
