package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/logtext"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

const (
	screenLines   = 24 // of the first screen
	screenProofs  = 3
	screenEarlier = 3  // kinds of earlier trouble that count more than harmless lines
	firstSteps    = 5  // whose commands count more than a second line of proof
	labelWidth    = 10 // columns of the row names
	commandInset  = 4  // columns by which a command stands to the right of the text
)

// Brief writes the first screen of a report, in at most 24 lines: whether the cluster is
// down, why, the lines that prove it and what to do. Text writes everything.
func Brief(w io.Writer, r *raftdiag.Report, o Options) error {
	p := newPage(o)
	p.width = max(p.width, 60) // narrower rows would take more lines than a screen has
	p.measure = min(p.width, maxMeasure)
	p.dir = commonDir(listLogs(r))
	if h := headOf(r); h.answer == nil {
		p.unread(r)
	} else {
		p.firstScreen(h, r.Notes, o.Command)
	}
	_, err := io.WriteString(w, p.b.String())
	return err
}

// A head is the answer with which every output begins.
type head struct {
	source *answer.Source
	answer *raftdiag.Answer // nil if nothing was read
	group  *raftdiag.Group  // nil if the report has none
	system raftdiag.System
}

func headOf(r *raftdiag.Report) head {
	h := head{source: answer.NewSource(r), system: r.System}
	h.answer, h.group = h.source.OfReport()
	return h
}

// of returns the head of one group of the same report.
func (h head) of(g *raftdiag.Group) head {
	if g == h.group {
		return h
	}
	return head{h.source, h.source.OfGroup(g), g, h.system}
}

func (h head) rows() []answer.Row { return h.source.Rows(h.answer, h.group) }

// A block is a row as it would stand on the screen.
type block struct {
	answer.Row
	nth     int // among the rows of its kind, from 0; all steps are of one kind
	text    string
	height  int
	isShown bool

	leadsToCommand bool // it is one of the first steps, and it or a later one of these has a command
}

// priority says which rows get the room first: the lowest.
func (b *block) priority() int {
	switch {
	case b.IsStep() && b.nth == 0:
		return 0
	case b.IsStep() && b.leadsToCommand:
		return 3
	case b.IsStep():
		return 7
	case b.Label == answer.LabelProof:
		return []int{1, 4, 6}[b.nth]
	case b.Label == answer.LabelData, b.Label == answer.LabelKeep:
		return 2
	case b.Label == answer.LabelEarlier && b.nth < screenEarlier:
		return 4 + 2*b.nth
	case b.nth > 0:
		return 9
	case b.Label == answer.LabelUnknown, b.Label == answer.LabelGroup:
		return 2
	case b.Label == answer.LabelRule, b.Label == answer.LabelAlso, b.Label == answer.LabelMeans, b.Label == answer.LabelNoRule:
		return 5
	case b.Label == answer.LabelHarmless, b.Label == answer.LabelRoutine, b.Label == labelNote:
		return 8
	}
	return 1
}

const labelNote = "note"

// firstScreen writes the rows of an answer that fit. It skips no step: a later one may be
// safe only after it. command is Options.Command.
func (p *page) firstScreen(h head, notes []string, command string) {
	p.headline(h.answer, 3)
	rows := h.rows()
	for _, n := range notes {
		rows = append(rows, answer.Row{Label: labelNote, Text: n})
	}
	blocks := p.layOut(rows)
	const lastLines = 2
	room := screenLines - lastLines - strings.Count(p.b.String(), "\n")
	shown := map[string]int{} // by kind
	for _, b := range slices.SortedStableFunc(slices.Values(blocks), func(a, b *block) int { return a.priority() - b.priority() }) {
		if b.nth == shown[kindOf(b.Row)] && (b.height <= room || b.priority() == 0) {
			b.isShown, room = true, room-b.height
			shown[kindOf(b.Row)]++
		}
	}
	for _, b := range blocks {
		if b.isShown {
			p.b.WriteString(b.text)
		}
	}
	p.more(h, len(h.answer.Steps)-shown[answer.LabelThen], command)
}

func kindOf(row answer.Row) string {
	if row.IsStep() {
		return answer.LabelThen
	}
	return row.Label
}

// layOut draws each row on a page of its own, and counts the lines that a terminal needs for it.
func (p *page) layOut(rows []answer.Row) []*block {
	var blocks []*block
	counts := map[string]int{}
	for _, row := range rows {
		b := &block{Row: row, nth: counts[kindOf(row)]}
		if counts[kindOf(row)]++; b.nth >= screenLines || row.Label == answer.LabelProof && b.nth >= screenProofs {
			continue
		}
		own := &page{width: p.width, measure: p.measure, ascii: p.ascii, dir: p.dir, styles: p.styles, links: p.links}
		limit := 4
		if row.IsStep() || row.IsWhole {
			limit = 0 // its last sentence may be a warning
		}
		own.row(row, b.nth == 0, limit)
		b.text = own.b.String()
		for line := range strings.Lines(b.text) {
			b.height += max(lipgloss.Width(strings.TrimSuffix(line, "\n"))-1, 0)/p.width + 1
		}
		blocks = append(blocks, b)
		if len(row.Run) > 0 && b.nth < firstSteps {
			for _, earlier := range blocks {
				earlier.leadsToCommand = earlier.IsStep()
			}
		}
	}
	return blocks
}

// headline writes the state and its sentence, in at most limit lines unless that is 0.
func (p *page) headline(a *raftdiag.Answer, limit int) {
	t := warnStrong
	switch {
	case a.Unsafe, a.State == raftdiag.Down:
		t = badStrong
	case a.State == raftdiag.Fine, a.State == raftdiag.Recovered:
		t = goodStrong
	}
	p.flow([]span{say(t, pad(answer.Word(a), labelWidth))}, p.measure, limit, say(strong, a.Headline))
}

// row writes one row of an answer. Only a step and the first row of its kind have a label.
func (p *page) row(row answer.Row, isFirst bool, limit int) {
	label := ""
	if isFirst || row.IsStep() {
		label = row.Label
	}
	t := normal
	switch {
	case row.Quote != nil:
		p.proofRow(label, row.Quote, row.IsWhole)
		return
	case row.Destroys && len(row.Run) == 0:
		t = warn
	case row.Label == answer.LabelFirst:
		t = strong
	}
	p.labelled(label, limit, say(t, row.Text))
	for _, run := range row.Run {
		p.command(run)
	}
}

func (p *page) labelled(label string, limit int, spans ...span) {
	p.flow([]span{say(strong, pad(label, labelWidth))}, p.measure, limit, spans...)
}

// command writes a command whole and alone on its line. A remark after it would be
// copied too, and zsh would run what a node's name in that remark holds.
func (p *page) command(run string) {
	for line := range strings.SplitSeq(run, "\n") {
		line = p.show(line)
		indent := max(min(labelWidth+commandInset, p.width-lipgloss.Width(line)), 2) // a long one moves left
		p.emit([]span{say(normal, strings.Repeat(" ", indent)), say(good, line)})
	}
}

// proofRow writes where a line stands, what it shows, and its telling part.
func (p *page) proofRow(label string, q *raftdiag.Quote, isWhole bool) {
	width := p.measure - labelWidth - 2
	text := p.show(logtext.Essence(q.Text))
	position := at(q.Source, q.Line)
	if q.Says != "" && !strings.Contains(text, q.Says) && lipgloss.Width(q.Says) <= width {
		p.labelled(label, 2, position, after(2, say(normal, q.Says)))
	} else {
		p.labelled(label, 1, position)
	}
	most := 2
	if isWhole {
		most = 8
	}
	lines := p.lay(width, []span{say(normal, logtext.Shorten(text, most*width, p.ellipsis()))})
	for room := most*width - 4; len(lines) > most && room > 8; room -= 4 { // words end before the edge
		lines = p.lay(width, []span{say(normal, logtext.Shorten(text, room, p.ellipsis()))})
	}
	for _, l := range lines {
		words := make([]string, len(l))
		for i, w := range l {
			words[i] = w.text
		}
		p.line(say(normal, strings.Repeat(" ", labelWidth)), say(faint, "│ "), say(normal, strings.Join(words, " ")))
	}
}

// more says where the rest is.
func (p *page) more(h head, stepsLeft int, command string) {
	a := h.answer
	label, steps := "more", fmt.Sprintf("%d more %s", stepsLeft, plural(stepsLeft, "step", "steps"))
	text := ""
	switch {
	case stepsLeft > 0 && command != "":
		text = command + " --full shows " + steps + "."
	case stepsLeft > 0:
		text = "The full report has " + steps + "."
	case command != "":
		text = command + " --full shows all. To share: --redact -o html=FILE"
	}
	if text != "" {
		p.labelled(label, 1, say(normal, text))
		label = ""
	}
	var last []span
	if name := cmp.Or(deref(a.Cause), deref(a.FailurePoint)); name != "" {
		if isBuiltin := slices.Contains(raftdiag.Systems(), h.system.Info()); a.Cause != nil && a.State != raftdiag.Open && isBuiltin && !h.system.IsLibrary() {
			name += " --system " + string(h.system)
		}
		last = append(last, together(normal, "raftdiag explain "+name))
	}
	switch {
	case a.State == raftdiag.Open && len(last) > 0:
		last = append(last, after(3, together(normal, "raftdiag digest LOGS")))
	case a.State == raftdiag.Open:
		last = append(last, together(normal, "raftdiag digest LOGS"), say(normal, "folds all their lines into one page."))
	}
	if len(last) > 0 {
		p.labelled(label, 1, last...)
	}
}

// unread is the answer where no line of Raft was found.
func (p *page) unread(r *raftdiag.Report) {
	if i := slices.IndexFunc(r.Inputs, func(in raftdiag.Input) bool { return in.WithoutRaft != nil }); i >= 0 && isOfOneProgram(r.Inputs, r.Inputs[i].WithoutRaft) {
		p.flow([]span{say(warnStrong, pad("NO RAFT", labelWidth))}, p.measure, 0, say(strong, r.Inputs[i].WithoutRaft.Says))
		p.labelled("instead", 0, say(normal, r.Inputs[i].WithoutRaft.Hint))
		return
	}
	p.flow([]span{say(badStrong, "NOTHING READ"), say(normal, "   ")}, p.measure, 2, say(strong, "these inputs have no line about Raft that is understood"))
	for i, in := range r.Inputs {
		if i == 4 && len(r.Inputs) > 5 {
			p.labelled("", 1, sayf(normal, "and %s more", phrase.Count(len(r.Inputs)-i)))
			break
		}
		name := ""
		if i == 0 {
			name = "inputs"
		}
		why := phrase.Count(in.Lines) + plural(int(in.Lines), " line", " lines")
		if in.Error != nil {
			why = *in.Error
		}
		p.labelled(name, 2, say(normal, why))
	}
	p.labelled("do", 2, say(normal, "Give the logs of the cluster's nodes, at level info or more detailed."))
	p.labelled("own", 2, say(normal, "For a program of your own:"), together(normal, "raftdiag formats learn FILE"), say(normal, "drafts a description of its log."))
	p.labelled("more", 2, together(normal, "raftdiag explain"), say(normal, "(the formats)"), after(3, together(normal, "raftdiag explain logging")), after(3, together(normal, "raftdiag formats FILE")))
}

// isOfOneProgram reports whether that program is all that the inputs show: none is empty, unreadable, about Raft or of another.
func isOfOneProgram(inputs []raftdiag.Input, program *raftdiag.WithoutRaft) bool {
	return !slices.ContainsFunc(inputs, func(in raftdiag.Input) bool {
		return in.WithoutRaft == nil && (in.Lines == 0 || in.Missed > 0) || in.WithoutRaft != nil && *in.WithoutRaft != *program
	})
}
