package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// Text writes the full report for a terminal. It begins with the answer, of which Brief shows what fits on a screen.
func Text(w io.Writer, r *model.Report, o Options) error {
	r = redact.ShownReport(r)
	p := newPage(o)
	p.dir = commonDir(listLogs(r))
	p.names = screen.WithHexIDs(p.names, r)

	f := newFullReport(p, r)
	if s := f.screen(o.describeCommand()); s == nil {
		p.nothingRead(r)
	} else {
		p.head(s)
		f.writeAnswer(s, s.EvidenceTitle)
		if s.Further != "" {
			p.blank()
			p.writeRuns([]span{styled(strong, "More: "), styled(normal, p.displayText(s.Further))})
		}
	}
	f.writeDetails()

	if o.Version != "" {
		p.blank()
		p.line(styled(faint, "raftdiag "+o.Version))
	}
	_, err := io.WriteString(w, p.b.String())
	return err
}

// The rest of this file draws the parts of the first screen and of the full report on a page.

func labelTone(l screen.Label) tone {
	switch l {
	case screen.Down, screen.Unsafe:
		return badStrong
	case screen.OK, screen.Recovered:
		return goodStrong
	}
	return warnStrong
}

// headline writes the label and the headline, in at most limit rows unless that is 0.
func (p *page) headline(s *screen.Screen, limit int) {
	p.wrapToWidth([]span{styled(labelTone(s.Label), string(s.Label)), styled(normal, "  ")}, p.measure, limit,
		styled(strong, capText(s.Headline)))
}

func (p *page) subline(s *screen.Screen, text string, limit int) {
	p.wrapToWidth([]span{styled(normal, strings.Repeat(" ", len(s.Label)+2))}, p.measure, limit, styled(normal, capText(text)))
}

func (p *page) head(s *screen.Screen) {
	p.headline(s, 0)
	for _, line := range s.Lines {
		p.subline(s, line, 0)
	}
	if s.Rerun != "" && !p.hasOwnRerun {
		p.blank()
		p.writeRerun(s.Rerun)
	}

	if s.Code != nil {
		p.blank()
		p.code(s.Code)
		p.stacks(s.Code.Stacks)
	}

	if s.Hypotheses != nil || s.Members != nil {
		p.blank()
		p.writeCentre(s)
	}

	if s.Witness != nil {
		p.blank()
		p.witness(s.Witness)
	}
}

func (p *page) code(c *screen.Code) {
	p.wrap(indent, styled(strong, capText(c.Place)))
	if c.Source != "" {
		p.wrapToWidth([]span{styled(normal, "      ")}, p.measure, 2, styled(normal, capText(c.Source)))
	}
	for i := range c.Others {
		p.code(&c.Others[i])
	}
}

// stacks writes the goroutines of a hang or a data race.
func (p *page) stacks(all []model.Stack) {
	for _, s := range all {
		p.blank()
		p.wrap(indent, styled(strong, capText(fmt.Sprintf("%s [%s]: %s", countOf(s.Count, "goroutine"), s.State, s.Label))))
		for _, at := range s.Frames {
			p.wrap([]span{styled(normal, "    ")}, styled(place, capText(at.String())), styled(normal, capText(at.Function)))
		}
	}
}

// writeCentre writes the hypotheses or the member table.
func (p *page) writeCentre(s *screen.Screen) {
	p.writeRows(s.Hypotheses)
	if s.Hypotheses != nil && s.Members != nil {
		p.blank()
	}
	p.writeMembers(s)
}

// writeMarks writes the hypotheses in one line, without their counts.
func (p *page) writeMarks(rows []screen.Hypothesis) {
	if len(rows) == 0 {
		return
	}

	var line []span
	for _, h := range rows {
		glyph, text := markTones(h.Mark)
		line = append(line, styled(normal, "  "), styled(glyph, h.Mark.Glyph()), styled(text, " "+cmp.Or(h.ID, h.Name)))
	}
	p.line(line...)
}

func (p *page) writeRows(rows []screen.Hypothesis) {
	for _, h := range rows {
		glyph, text := markTones(h.Mark)
		name := termtext.Pad(h.ID, 3) + termtext.Pad(h.Name, 11)
		label := []span{styled(normal, "  "), styled(glyph, h.Mark.Glyph()), styled(normal, " "), styled(text, name)}
		p.wrap(label, styled(text, capText(h.Counts)))
	}
}

func (p *page) writeMembers(s *screen.Screen) {
	if t := s.Members; t != nil {
		p.table(t.Columns, memberRows(t))
		if t.Folded != "" {
			p.wrap(indent, styled(faint, t.Folded))
		}
	}
}

func markTones(m screen.Mark) (glyph, text tone) {
	switch m {
	case screen.Passed:
		return good, normal
	case screen.Failed:
		return badStrong, strong
	case screen.NotLogged:
		return warn, normal
	}
	return faint, faint
}

func memberRows(t *screen.Table) (rows [][]span) {
	for _, m := range t.Rows {
		var row []span
		for _, cell := range m.Cells {
			row = append(row, styled(normal, cell))
		}
		if m.Status.IsAbsent() {
			row[1].tone = bad
		}
		rows = append(rows, row)
	}
	return rows
}

var indent = []span{styled(normal, "  ")}

// positionColumn returns the width for the positions of some evidence, or 0 if they need rows of their own.
func (p *page) positionColumn(list []screen.Evidence) (width int) {
	for _, x := range list {
		width = max(width, lipgloss.Width(p.cellText(positionOf(x))))
	}
	if width > p.measure/3 {
		return 0
	}
	return width
}

func positionOf(x screen.Evidence) span {
	sp := positionSpan(x.File, x.Line)
	sp.at.Source = x.Source
	return sp
}

// evidence writes a quoted line beside its position, in at most limit rows unless that is 0. It shortens the beginning of the text.
func (p *page) evidence(x screen.Evidence, column, limit int) {
	position := positionOf(x)
	runs, offset := appendLink(slices.Clone(indent), place, p.cellText(position), p.linkTarget(position)), column+4
	if column == 0 {
		p.writeRuns(runs)
		runs, offset = []span{styled(normal, "    ")}, 4
	} else {
		runs = appendRun(runs, normal, strings.Repeat(" ", column+2-lipgloss.Width(p.cellText(position))))
	}

	whole, width := p.displayText(capText(x.Text)), p.measure-offset
	spans := []span{styled(normal, whole)}
	if x.Note != "" {
		spans = append(spans, withLeadingSpaces(2, keepTogether(faint, "← "+capText(x.Note))))
	}
	if limit > 0 && len(p.breakLines(width, spans)) > limit && len(p.breakLines(width, spans[1:])) >= limit {
		spans = spans[:1]
	}

	for room := limit * width; room > 8 && len(p.breakLines(width, spans)) > limit; room -= 4 {
		spans[0].text = logtext.Shorten(whole, room, p.ellipsis())
	}
	p.wrapHanging(runs, offset, p.measure, limit, spans)
}

func (p *page) quotes(list []screen.Evidence) {
	column := p.positionColumn(list)
	for _, x := range list {
		p.evidence(x, column, 0)
	}
}

func (p *page) note(n screen.Note) {
	if n.Kind == screen.RepeatNote {
		p.writeRuns([]span{styled(strong, string(n.Kind)+": "), styled(normal, p.displayText(n.Text))})
		return
	}

	t := strong
	if n.IsWarning() || n.Kind == screen.SlowdownNote {
		t = warnStrong
	}
	p.wrapHanging(nil, 2, p.measure, 0, []span{styled(t, string(n.Kind)+":"), styled(normal, capText(n.Text))})
}

// noteWithLine writes a note, and its line in at most limit rows unless that is 0.
func (p *page) noteWithLine(n screen.Note, limit int) {
	p.note(n)
	if n.Line != nil {
		p.evidence(*n.Line, p.positionColumn([]screen.Evidence{*n.Line}), limit)
	}
}

func (p *page) notes(list []screen.Note) {
	for _, n := range list {
		p.noteWithLine(n, 0)
	}
}

// writeLabelled writes a sentence behind a label such as "Next step:".
func (p *page) writeLabelled(label, text string, more ...span) {
	p.wrap(nil, append([]span{styled(strong, label), styled(normal, answer.Uncapitalize(text, nil))}, more...)...)
}

// commands writes each command whole and alone on its line. A remark after it would be
// copied too, and zsh would run what a node's name in that remark holds.
func (p *page) commands(list []string, inset int) {
	for _, command := range list {
		for line := range strings.SplitSeq(command, "\n") {
			line = p.displayText(line)
			n := max(min(inset, p.width-lipgloss.Width(line)), 2) // a long one moves left
			p.writeRuns([]span{styled(normal, strings.Repeat(" ", n)), styled(good, line)})
		}
	}
}

func (p *page) numberedSteps(list []screen.Step) {
	digits := len(fmt.Sprint(len(list)))
	for i, s := range list {
		p.wrap([]span{styledf(normal, "  %*d. ", digits, i+1)}, styled(normal, s.Text))
		p.commands(s.Run, digits+6)
	}
}

func (p *page) procedure(label string, x screen.Procedure) {
	t := normal
	if x.IsDestructive {
		t = warn
	}

	p.wrap(nil, styled(strong, label+":"), styled(t, x.Title))
	for _, fact := range listRisks(x) {
		p.wrapHanging(slices.Clone(indent), 4, p.measure, 0, []span{styled(strong, fact[0]), styled(normal, fact[1])})
	}

	p.commands(x.Run, 2)
	p.numberedSteps(x.Steps)
	if x.Source != "" {
		p.line(styled(faint, "  See "), span{text: x.Source, tone: faint, whole: true})
	}
}

// title opens a section of the report.
func (p *page) title(text string) {
	p.blank()
	p.wrap(nil, styled(strong, text))
}

// section opens a section within a group.
func (p *page) section(name string) {
	p.blank()
	p.wrap(indent, styled(strong, name))
}

// rule opens a group: its name and verdict on a line across the page. v may be empty.
func (p *page) rule(name string, v model.RunVerdict) {
	verdict := ""
	if v != "" {
		verdict = " verdict " + string(v) + " "
	}
	name = p.truncate(p.displayText(name), p.measure-len(verdict)-8)
	fill := max(p.measure-lipgloss.Width(name)-len(verdict)-6, 1)

	p.blank()
	p.line(styled(faint, "── "), styled(strong, name), styled(faint, " "+strings.Repeat("─", fill)),
		styled(verdictTone(v), verdict), styled(faint, "──"))
}

func (p *page) directory(dir string) {
	if dir != "" {
		p.paragraph(styled(normal, "in"), span{text: dir, tone: place, literal: true, whole: true})
	}
}

func verdictTone(v model.RunVerdict) tone {
	switch v {
	case model.Unsafe, model.Fault:
		return badStrong
	case model.Healthy:
		return goodStrong
	}
	return warnStrong
}

func (p *page) paragraph(spans ...span) { p.wrap(indent, spans...) }

func (p *page) list(items [][]span) {
	for _, item := range items {
		p.wrap([]span{styled(faint, "  - ")}, item...)
	}
}
