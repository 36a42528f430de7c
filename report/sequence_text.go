package report

import (
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/report/sequence"
)

// The terminal puts the leader at the left edge, and the followers close together at the right, which leaves the arrows room for
// their labels:
//
//	leader 1                     2   3
//	├─ MsgApp #5 ×27 ~2.5 ms ───►│   │
//	│ ✗─ MsgAppResp #5 ×27 lost ─────┤
const (
	maxSequenceNodes = 5  // beyond this, a table is easier to read
	minPanelWidth    = 37 // two fit into 80 columns
	maxPanelWidth    = 52
	panelGap         = 4
	arrowEnds        = 7 // the columns of an arrow that are not its label
)

// canDraw reports whether the terminal shows a diagram, which may be nil.
func canDraw(d *sequence.Diagram) bool {
	return d != nil && !slices.ContainsFunc(d.Writes, func(w sequence.Write) bool { return len(w.Nodes) > maxSequenceNodes })
}

// writeSequence draws the writes side by side, or one below the other if their labels would not fit.
func (p *page) writeSequence(d *sequence.Diagram) {
	room := p.width - termtext.Gap
	panels := p.layOutPanels(d, min((room-panelGap)/2, maxPanelWidth))
	if len(panels) == 2 && panels[0].width >= minPanelWidth && panels[0].fits(false) && panels[1].fits(false) {
		p.writePanels(panels)
	} else {
		for i, x := range p.layOutPanels(d, min(room, maxPanelWidth)) {
			if i > 0 {
				p.blank()
			}
			p.writePanels([]*panel{x})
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

func (p *page) writePanels(panels []*panel) {
	// The rows of both writes must correspond, so they agree on where the names of the messages go.
	isInline := !slices.ContainsFunc(panels, func(x *panel) bool { return !x.fits(true) })

	var drawn [][][]span
	height := 0
	for _, x := range panels {
		drawn = append(drawn, x.draw(isInline, len(panels) > 1))
		height = max(height, len(drawn[len(drawn)-1]))
	}

	for row := range height {
		line := []span{styled(normal, termtext.Pad("", termtext.Gap))}
		for i, rows := range drawn {
			cells := panels[i].newRow(len(panels[i].lanes)).spans()
			if row < len(rows) {
				cells = rows[row]
			}
			if i > 0 {
				line = append(line, styled(normal, termtext.Pad("", panelGap)))
			}
			line = append(line, cells...)
		}
		p.line(line...)
	}
}

// A panel is the layout of one write.
type panel struct {
	*sequence.Write
	p         *page
	width     int
	names     []string // as displayed
	lanes     []int    // the column of each node
	isStacked bool     // the followers' names are too long for one row
}

func (p *page) layOutPanels(d *sequence.Diagram, width int) (panels []*panel) {
	const widestInRow = 13 // the columns that the followers' names may take from the labels

	isStacked := false
	for i := range d.Writes {
		x := &panel{Write: &d.Writes[i], p: p, width: width}
		shorten := p.shortenNames(x.Nodes, longestOf(x.Nodes)-(width-widestInRow)/2)
		for _, n := range x.Nodes {
			x.names = append(x.names, shorten(n))
		}

		isStacked = isStacked || (len(x.names)-1)*(longestOf(x.names[1:])+2) > widestInRow
		panels = append(panels, x)
	}

	for _, x := range panels {
		spacing, last := longestOf(x.names[1:])+2, width-longestOf(x.names[1:])
		if len(x.names) == maxSequenceNodes {
			spacing--
		}
		if x.isStacked = isStacked; isStacked {
			spacing, last = 2, width-1
		}

		x.lanes = []int{0}
		for k := len(x.names) - 2; k >= 0; k-- {
			x.lanes = append(x.lanes, last-k*spacing)
		}
	}
	return panels
}

func longestOf(texts []string) (longest int) {
	for _, text := range texts {
		longest = max(longest, lipgloss.Width(text))
	}
	return longest
}

// fits reports whether each arrow has room for its label, with or without the name of its message.
func (x *panel) fits(withNames bool) bool {
	return !slices.ContainsFunc(x.Steps, func(s sequence.Step) bool {
		label := s.Detail
		if withNames {
			label = s.Label()
		}
		return s.IsMessage() && isDrawn(s) && lipgloss.Width(x.p.displayText(label)) > x.roomOf(&s)
	})
}

func (x *panel) roomOf(s *sequence.Step) int {
	room := x.lanes[max(s.From, s.To)] + 1 - arrowEnds
	if s.State == sequence.Lost {
		room-- // it ends before the lifeline
	}
	return room
}

// draw returns the rows of the panel, each of its whole width. Only beside another panel do omitted steps keep their rows.
func (x *panel) draw(isInline, isBeside bool) [][]span {
	title := x.newRow(0)
	if x.IsStuck {
		title.put(0, x.Title, badStrong)
	} else {
		title.put(0, x.Title, goodStrong)
	}
	rows := append([]*cellRow{title}, x.drawNames()...)

	followers := len(x.Nodes) - 1
	for i := range x.Steps {
		if !isInline && (i == 0 || i == followers) {
			if group := x.Steps[i : i+followers]; isBeside || slices.ContainsFunc(group, isDrawn) {
				rows = append(rows, x.drawHeading(group))
			}
		}
		if isBeside || isDrawn(x.Steps[i]) {
			rows = append(rows, x.drawStep(&x.Steps[i], isInline))
		}
	}

	var lines [][]span
	for _, r := range rows {
		lines = append(lines, r.spans())
	}
	return lines
}

func isDrawn(s sequence.Step) bool { return s.State != sequence.Omitted }

// newRow returns a row with the lifelines of the first n nodes.
func (x *panel) newRow(n int) *cellRow {
	r := newCellRow(x.p, x.width)
	for _, column := range x.lanes[:n] {
		r.put(column, "│", faint)
	}
	return r
}

func (x *panel) drawNames() (rows []*cellRow) {
	head := x.newRow(0)
	head.put(0, "leader "+x.names[0], strong)
	if !x.isStacked {
		for k := 1; k < len(x.names); k++ {
			head.put(x.lanes[k], x.names[k], strong)
		}
		return []*cellRow{head}
	}

	// Each name gets a row, from the outermost lifeline inwards.
	for k := len(x.names) - 1; k > 0; k-- {
		r := head
		if k < len(x.names)-1 {
			r = x.newRow(1)
		}
		for _, column := range x.lanes[k+1:] {
			r.put(column, "│", faint)
		}
		r.put(x.lanes[k]-1-lipgloss.Width(x.names[k]), x.names[k], strong)
		r.put(x.lanes[k], "┐", faint)
		rows = append(rows, r)
	}
	return rows
}

// drawHeading names the messages of the arrows below it.
func (x *panel) drawHeading(steps []sequence.Step) *cellRow {
	var names []string
	for _, s := range steps {
		if isDrawn(s) && !slices.Contains(names, s.Name) {
			names = append(names, s.Name)
		}
	}

	r := x.newRow(len(x.lanes))
	r.put(2, strings.Join(names, ", "), normal)
	return r
}

func stateTone(s sequence.State) tone {
	switch {
	case s.IsFault():
		return badStrong
	case s == sequence.Done:
		return normal
	}
	return faint
}

func (x *panel) drawStep(s *sequence.Step, isInline bool) *cellRow {
	r := x.newRow(len(x.lanes))
	switch {
	case s.State == sequence.Omitted:
	case !s.IsMessage():
		x.drawAction(r, s)
	case isInline:
		x.drawArrow(r, s, s.Label())
	default:
		x.drawArrow(r, s, s.Detail)
	}
	return r
}

func (x *panel) drawAction(r *cellRow, s *sequence.Step) {
	mark, t := "·", stateTone(s.State)
	switch {
	case s.State.IsFault():
		mark = "✗"
	case s.State == sequence.Done:
		mark, t = "●", good
	case s.State == sequence.NotLogged:
		mark = "?"
	}

	r.put(x.lanes[s.From], mark, t)
	if s.From == 0 {
		r.put(2, s.Label(), t)
	} else {
		r.put(x.lanes[1]-1-lipgloss.Width(s.Label()), s.Label(), t)
	}
}

// drawArrow draws a solid line for a message that exists, and a dotted one otherwise. A cross marks the place where it ends.
func (x *panel) drawArrow(r *cellRow, s *sequence.Step, label string) {
	from, to, t := x.lanes[s.From], x.lanes[s.To], stateTone(s.State)
	direction, tail, head := 1, "├", "►"
	if to < from {
		direction, tail, head = -1, "┤", "◄"
	}

	stroke, end := "─", to-direction
	switch s.State {
	case sequence.Blocked:
		stroke, tail, head = "·", "✗", "·"
	case sequence.NotLogged, sequence.Expected:
		stroke, tail = "·", "│"
	case sequence.Lost:
		head, end = "✗", to-2*direction
	case sequence.Unavailable:
		stroke, tail = "·", "│"
		r.put(to, "✗", t)
	case sequence.Rejected:
		tail = "✗"
	}

	r.put(min(from, end), strings.Repeat(stroke, max(from, end)-min(from, end)), t)
	r.put(from, tail, t)
	r.put(end, head, t)
	if label != "" {
		start := 2
		if direction < 0 {
			start = end + 1
		}
		if x.roomOf(s) > lipgloss.Width(label) && direction < 0 {
			start++
		}
		r.put(start, " "+x.p.truncate(x.p.displayText(label), x.roomOf(s))+" ", t)
	}
}
