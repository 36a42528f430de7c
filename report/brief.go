package report

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

const (
	screenRows     = 22 // leaves a 24-row terminal room for the command and the next prompt
	screenEvidence = 3
	screenNotes    = 8

	mostCommandRows = 3
)

// Brief writes the first screen of a report, in at most 22 rows: the headline, the five hypotheses, a member
// table, quoted evidence and one next step. A procedure is shown whole or as a pointer. Text writes everything.
func Brief(w io.Writer, r *model.Report, o Options) error {
	r = redact.ShownReport(r)
	p := newPage(o)

	a, g := answer.OfReport(r)
	if s := screen.New(r, a, g, o.describeCommand()); s == nil {
		p.nothingRead(r)
	} else {
		p.b.WriteString(newFitter(p, s, o).fit(cmp.Or(o.Rows, screenRows)))
	}

	_, err := io.WriteString(w, p.b.String())
	return err
}

// describeCommand returns what a screen needs to offer further commands.
func (o Options) describeCommand() screen.Options {
	how := screen.Options{Arguments: o.Arguments, HasFlags: strings.HasPrefix(cmp.Or(o.Arguments, o.PipeArguments), "--")}
	if program, ok := strings.CutSuffix(o.Command, " analyze"); ok {
		how.Program = program
	}
	return how
}

// A screenPart is a piece of the screen, which can be drawn in several forms.
type screenPart struct {
	section int    // parts of different sections are separated by a blank row
	text    string // the form that is shown; may be empty
	rows    int

	isIndependent bool // it may be shown without the parts before it
	isTitle       bool // it is shown only with another part of its section
}

// An upgrade is a fuller form of a part. Those of lower rank get the room first.
type upgrade struct {
	rank int
	part *screenPart
	form screenPart
}

// The ranks of upgrades.
const (
	rankHeadline = iota
	rankNextTitle
	rankCause
	rankMore
	rankFirstEvidence
	rankWarning
	rankTable
	rankLines
	rankLoss
	rankNextCommands
	rankWholeEvidence
	rankWholeErrors
	rankNextSteps
	rankPointer
	rankFirstNote
	rankSecondEvidence
	rankNotes
	rankRest
	rankUnabridged
)

// The sections of the screen.
const (
	headSection = iota
	codeSection
	tableSection
	witnessSection
	evidenceSection
	noteSection
	nextSection
	pointerSection
	repeatSection
	moreSection
)

// A fitter chooses the fullest screen that fits into some rows.
type fitter struct {
	page     *page
	widest   int // the most columns of any row, or 0 if the terminal wraps long ones
	parts    []*screenPart
	centre   *screenPart // the hypotheses and the table
	upgrades []upgrade
}

func newFitter(p *page, s *screen.Screen, o Options) *fitter {
	f := &fitter{page: p}
	if o.Rows > 0 {
		f.widest = cmp.Or(o.Width, p.width)
	}

	headline := f.add(headSection, func(p *page) { p.headline(s, 2) })
	f.offer(rankHeadline, headline, func(p *page) { p.headline(s, 5) })
	for i, line := range s.Lines {
		x, short := f.add(headSection, nil), s.Abridge(i)
		rank := min(rankCause+i*rankLines, rankLines)
		if s.NamesFailure(i) {
			rank = rankHeadline
		}
		f.offer(rank, x, func(p *page) { p.subline(s, short, 3) })
		f.offer(rankFirstNote, x, func(p *page) { p.subline(s, short, 0) })
		if short != line {
			f.offer(rankUnabridged, x, func(p *page) { p.subline(s, line, 0) })
		}
	}

	if s.Code != nil {
		code := f.add(codeSection, nil)
		f.offer(rankHeadline, code, func(p *page) { p.code(&screen.Code{Place: s.Code.Place, Source: s.Code.Source}) })
		f.offer(rankCause, code, func(p *page) { p.code(s.Code) })
	}

	f.addCentre(s)
	f.addWitness(s.Witness)
	f.addEvidence(s)
	f.addNotes(s.Notes)
	f.addSteps(s)

	if i := slices.IndexFunc(s.Notes, isRepeat); i >= 0 {
		f.offer(rankMore, f.add(repeatSection, nil), func(p *page) { p.note(s.Notes[i]) })
	}
	if s.Rerun != "" && !o.hasOwnRerun {
		f.offer(rankMore, f.add(repeatSection, nil), func(p *page) { p.writeRerun(s.Rerun) })
	}
	f.addMore(s, o)
	return f
}

func isRepeat(n screen.Note) bool { return n.Kind == screen.RepeatNote }

// addNotes adds the notes, except the command that repeats a run, which belongs with the other commands.
func (f *fitter) addNotes(notes []screen.Note) {
	notes = slices.DeleteFunc(slices.Clone(notes), isRepeat)

	i := 0 // a slowdown and the notes that limit the answer are always shown, and do not take the first note's rank
	for _, n := range notes[:min(len(notes), screenNotes)] {
		rank := min(rankFirstNote+i*rankNotes, rankNotes)
		if n.IsWarning() || i == 0 && n.Kind == screen.OutputNote {
			rank = rankWarning
		}
		switch {
		case n.IsOfStress:
			rank = rankMore
		case n.LimitsAnswer(), n.Kind == screen.SlowdownNote:
			rank = rankWarning
		case n.Kind == screen.LatencyNote:
			rank = rankNotes
		default:
			i++
		}

		part := f.add(noteSection, nil)
		f.offer(rank, part, func(p *page) { p.note(n) })
		if n.Line != nil {
			f.offer(rankRest, part, func(p *page) { p.noteWithLine(n, 2) })
		}
	}
}

// addCentre adds the hypotheses and the table. The hypotheses are never dropped: without room, they become one line.
func (f *fitter) addCentre(s *screen.Screen) {
	rank := rankTable
	switch {
	case s.IsOfDeviation && !s.IsOfLogs, s.IsOfCall: // after the test's message
		rank = rankLines
	case s.Label == screen.Unsafe:
		rank = rankRest
	}

	centre := f.add(tableSection, nil)
	f.centre = centre
	f.offer(rankHeadline, centre, func(p *page) { p.writeMarks(s.Hypotheses) })
	if s.Members != nil {
		f.offer(rank, centre, func(p *page) {
			p.writeMarks(s.Hypotheses)
			p.writeMembers(s)
		})
	}
	if s.Members != nil {
		return
	}

	// If writes fail before H1, the five rows only repeat that they are not reached.
	if len(s.Hypotheses) > 0 && s.Hypotheses[0].ID == "" {
		f.offer(rank, centre, func(p *page) {
			p.writeRows(s.Hypotheses[:1])
			p.writeMarks(s.Hypotheses[1:])
		})
		return
	}

	isUniform := !slices.ContainsFunc(s.Hypotheses, func(h screen.Hypothesis) bool { return h.Mark != s.Hypotheses[0].Mark })
	switch {
	case s.IsOfRows && (!isUniform || s.Label == screen.OK):
		if rank == rankTable && s.Code == nil { // a source line or a broken rule says more than the counts
			f.offerFailedRow(rank, s.Hypotheses)
		}
	case isUniform && !s.IsOfRows && s.Label != screen.OK && s.Label != screen.Unknown: // the fault is not on the path of a write
		return
	case isUniform: // the counts decide nothing, so the evidence and the notes come first
		rank = rankRest
	case s.Label == screen.Unknown:
		rank = rankPointer
	default:
		rank = rankNotes
	}
	f.offer(rank, centre, func(p *page) { p.writeRows(s.Hypotheses) })
}

// offerFailedRow offers the marks with the counts of the step that fails, for a screen without room for all rows.
func (f *fitter) offerFailedRow(rank int, rows []screen.Hypothesis) {
	i := slices.IndexFunc(rows, func(h screen.Hypothesis) bool { return h.Mark == screen.Failed })
	if i < 0 {
		return
	}

	f.offer(rank, f.centre, func(p *page) {
		p.writeMarks(rows)
		p.writeRows(rows[i : i+1])
	})
}

// firstEvidence returns the lines that a first screen offers: the strongest few, and the last errors that follow them.
func firstEvidence(s *screen.Screen) []screen.Evidence {
	shown := min(len(s.Evidence), screenEvidence)
	if s.Label == screen.Unsafe && s.IsOfLogs { // two lines for the harm, and two for its cause
		shown = min(len(s.Evidence), screenEvidence+1)
	}
	for shown < len(s.Evidence) && s.Evidence[shown].IsLastError {
		shown++
	}
	return s.Evidence[:shown]
}

func (f *fitter) addEvidence(s *screen.Screen) {
	list := firstEvidence(s)
	column := f.page.positionColumn(list)
	hasDecisive := slices.ContainsFunc(list, func(x screen.Evidence) bool { return x.IsDecisive })
	switch {
	case hasDecisive && s.IsOfDeviation && !s.IsOfLogs: // in a trace, the lines of a broken rule say more than the counts of H1 to H5
		f.addProof(s.EvidenceTitle, list, column, rankFirstEvidence)
		return
	case hasDecisive && s.Label != screen.Unsafe:
		f.addProof(s.EvidenceTitle, list, column, rankSecondEvidence)
		return
	case hasDecisive && slices.ContainsFunc(s.Notes, func(n screen.Note) bool { return n.IsOfStress }): // which may leave little room
		f.addProof(s.EvidenceTitle, list, column, rankWarning)
		return
	}

	for i, x := range list {
		draw := func(rows int) func(*page) {
			return func(p *page) {
				if i == 0 {
					p.line(styled(strong, s.EvidenceTitle))
				}
				p.evidence(x, column, rows)
			}
		}

		part := f.add(evidenceSection, nil)
		switch {
		case s.IsOfCall && s.Label != screen.Unsafe:
			f.offer(rankSecondEvidence, part, draw(3))
		case i == 0 && s.Label == screen.Unknown: // the line is the answer
			f.offer(rankFirstEvidence, part, draw(4))
			f.offer(rankFirstEvidence, part, draw(0))
		case s.IsOfDeviation && i == 2 && (s.Label != screen.Unsafe || !s.IsOfLogs): // the table is more useful than a third line
			f.offer(rankWholeEvidence, part, draw(2))
		case s.Label == screen.Unsafe || s.IsOfDeviation: // only all lines together prove a violation
			f.offer(rankFirstEvidence, part, draw(2))
			f.offer(rankWholeEvidence, part, draw(4))
			f.offer(rankRest, part, draw(0))
		case x.IsLastError: // the reader would see it whole with tail
			if i == 0 {
				f.offer(rankFirstEvidence, part, draw(2))
				f.offer(rankTable, part, draw(3))
			} else {
				f.offer(rankLines, part, draw(2))
				f.offer(rankWholeEvidence, part, draw(3))
			}
			f.offer(rankWholeEvidence, part, draw(4))
			f.offer(rankWholeErrors, part, draw(0))
		case i == 0:
			f.offer(rankFirstEvidence, part, draw(2))
			f.offer(rankWholeEvidence, part, draw(3))
			f.offer(rankWholeEvidence, part, draw(5))
			f.offer(rankRest, part, draw(0))
		default:
			f.offer(min(rankSecondEvidence+(i-1)*rankRest, rankRest), part, draw(4))
		}
	}
}

// addProof adds lines that keep their order, of which the decisive ones get the room first.
func (f *fitter) addProof(title string, list []screen.Evidence, column, rankOfOthers int) {
	head := f.add(evidenceSection, nil)
	head.isTitle = true
	f.offer(rankFirstEvidence, head, func(p *page) { p.line(styled(strong, title)) })
	for _, x := range list {
		rank := rankOfOthers
		if x.IsDecisive {
			rank = rankFirstEvidence
		}

		part := f.add(evidenceSection, nil)
		part.isIndependent = x.IsDecisive
		f.offer(rank, part, func(p *page) { p.evidence(x, column, 2) })
		f.offer(max(rank, rankWholeEvidence), part, func(p *page) { p.evidence(x, column, 4) })
	}
}

// addSteps adds the next step, whole or as a pointer, and the pointers to other procedures.
func (f *fitter) addSteps(s *screen.Screen) {
	const label = "Next step:"
	pointers := s.Pointers
	first, rank := screen.Pointer{}, rankNextTitle
	switch {
	case s.Next != nil:
		first = s.Next.Pointer()
	case len(pointers) > 0:
		first, pointers = pointers[0], pointers[1:]
	default:
		return
	}

	next := f.add(nextSection, func(p *page) { p.writeLabelled(label, first.Reference()) })
	if n := s.Next; n == nil || len(n.Run)+len(n.Steps) > 0 {
		f.offer(rank, next, func(p *page) { p.writeLabelled(label, first.Text, styled(faint, first.Reference())) })
		rank = rankNextCommands
	}

	if n := s.Next; n != nil {
		if commands := n.Commands(); commands != nil {
			f.offer(rank, next, func(p *page) {
				p.writeLabelled(label, n.Title, styled(normal, n.Caution()))
				p.commands(commands, 2)
			})
			rank = rankNextSteps
		}
		f.offer(rank, next, func(p *page) {
			p.writeLabelled(label, n.Title, styled(normal, n.Caution()))
			p.commands(n.Run, 2)
			p.numberedSteps(n.Steps)
		})
	}

	for i, x := range pointers {
		part, rank, t := f.add(pointerSection, nil), rankPointer, normal
		if x.IsDestructive {
			rank, t = rankLoss, warn
		}
		if i == len(pointers)-1 {
			f.offer(rankLines, part, func(p *page) {
				p.line(styledf(faint, "The full report has %s.", countOf(len(s.Procedures), "procedure")))
			})
		}
		f.offer(rank, part, func(p *page) { p.wrap(nil, styled(t, x.Text), styled(faint, x.Reference())) })
	}
}

// addMore adds the last rows, which say how to get the full report, or to narrow the answer.
func (f *fitter) addMore(s *screen.Screen, o Options) {
	if len(s.More) == 0 && o.Command == "" {
		return
	}

	more := f.add(moreSection, func(p *page) { p.line(styled(strong, "More: "), styled(normal, "run the same command with --full")) })
	if s.Narrow != "" {
		f.offerNarrow(more, s, o)
		return
	}

	for i := range slices.Backward(s.More) {
		limit := f.page.width
		if i == len(s.More)-1 { // only the command for the full report may wrap
			limit *= mostCommandRows
		}
		if lipgloss.Width("More: "+s.More[i]) > limit { // a long list of files
			return
		}

		f.offer(min(rankMore+(len(s.More)-1-i)*rankNotes, rankNotes), more, func(p *page) {
			label := "More: "
			for _, command := range s.More[i:] {
				p.writeRuns([]span{styled(strong, label), styled(normal, p.displayText(command))})
				label = "      "
			}
		})
	}
}

// offerNarrow offers the forms of the last rows for an answer without a cause. Each also says how to get the full report.
func (f *fitter) offerNarrow(more *screenPart, s *screen.Screen, o Options) {
	// A second row must not displace a warning, or a note that limits the answer. Those have been offered already.
	offer := func(full, narrow string) {
		f.offer(rankWarning, more, func(p *page) {
			p.line(styled(strong, "More: "), styled(normal, full))
			p.writeRuns([]span{styled(normal, p.displayText("      "+narrow))})
		})
	}

	if program, ok := strings.CutSuffix(o.Command, " analyze"); ok {
		command := program + " " + s.Narrow
		f.offer(rankMore, more, func(p *page) { p.writeLabelled("More:", "add --full, or pass the same logs to "+command) })
		if o.PipeArguments != "" {
			offer("add --full or --keep-input FILE, or pipe the same lines into", command+" "+o.PipeArguments)
		}
	}
	if len(s.More) == 0 {
		return
	}

	// A long list of files is printed once at most.
	switch full, narrow := s.More[0], s.More[1]; {
	case lipgloss.Width("More: "+full) <= f.page.width:
		offer(full, narrow)
	case lipgloss.Width("More: "+narrow) <= mostCommandRows*f.page.width:
		offer("run the same command with --full, or", narrow)
	}
}

// add appends a part in its smallest form. draw may be nil.
func (f *fitter) add(section int, draw func(*page)) *screenPart {
	x := &screenPart{section: section}
	if draw != nil {
		*x, _ = f.draw(section, draw)
	}
	f.parts = append(f.parts, x)
	return x
}

func (f *fitter) offer(rank int, x *screenPart, draw func(*page)) {
	if form, isCut := f.draw(x.section, draw); !isCut || x.section < nextSection {
		f.upgrades = append(f.upgrades, upgrade{rank, x, form})
	}
}

// draw renders a form, and counts the rows that a terminal needs for it. isCut is set if the output would truncate a row.
func (f *fitter) draw(section int, draw func(*page)) (form screenPart, isCut bool) {
	p := &page{width: f.page.width, measure: f.page.measure, ascii: f.page.ascii, styles: f.page.styles, links: f.page.links}
	draw(p)
	form = screenPart{section: section, text: p.b.String()}
	for line := range strings.Lines(form.text) {
		n := lipgloss.Width(strings.TrimSuffix(line, "\n"))
		form.rows += max(n-1, 0)/p.width + 1
		isCut = isCut || f.widest > 0 && n > f.widest
	}
	return form, isCut
}

// fit returns the fullest screen that has at most so many rows.
func (f *fitter) fit(rows int) string {
	return f.fitUnless(func() bool { return f.compose(nil) > rows })
}

// size is an upper bound on the bytes of the screen.
func (f *fitter) size() (bytes int) {
	for _, x := range f.parts {
		bytes += len(x.text) + len("\n")
	}
	return bytes
}

// fitUnless applies the upgrades by rank, except those that make the screen too large, and returns it.
func (f *fitter) fitUnless(isTooLarge func() bool) string {
	slices.SortStableFunc(f.upgrades, func(a, b upgrade) int { return a.rank - b.rank })
	for _, u := range f.upgrades {
		before := *u.part
		if u.part.section == evidenceSection && !u.part.isIndependent && !f.arePredecessorsShown(u.part) {
			continue
		}
		u.part.text, u.part.rows = u.form.text, u.form.rows
		if isTooLarge() {
			*u.part = before
		}
	}

	var b strings.Builder
	f.compose(&b)
	return b.String()
}

// arePredecessorsShown reports whether the parts before x in its section are shown.
func (f *fitter) arePredecessorsShown(x *screenPart) bool {
	before := f.parts[:slices.Index(f.parts, x)]
	return !slices.ContainsFunc(before, func(o *screenPart) bool { return o.section == x.section && o.text == "" })
}

// continues reports whether a section follows another without a blank row. The command that repeats a failure completes the next
// step, and a pointer leads to the command for the full report.
func continues(section, before int) bool {
	switch section {
	case repeatSection:
		return before == nextSection || before == pointerSection
	case moreSection:
		return before == pointerSection || before == repeatSection
	}
	return false
}

// compose counts the rows of the screen, and writes it to b unless that is nil.
func (f *fitter) compose(b *strings.Builder) (rows int) {
	section := headSection
	for _, x := range f.parts {
		hasContent := func(o *screenPart) bool { return o.section == x.section && o != x && o.text != "" }
		if x.text == "" || x.isTitle && !slices.ContainsFunc(f.parts, hasContent) {
			continue
		}
		gap := ""
		if x.section != section && !continues(x.section, section) {
			gap = "\n"
		}
		section, rows = x.section, rows+len(gap)+x.rows
		if b != nil {
			b.WriteString(gap + x.text)
		}
	}
	return rows
}
