package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/termenv"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/screen"
)

// Options control how text is rendered.
type Options struct {
	Width   int    // columns; 0 means 100, and the range is 40 to 200
	Color   bool   // terminal colours; without it the text has no escapes at all
	ASCII   bool   // for terminals that do not take UTF-8
	Version string // of the program, for the last line; may be empty

	hasOwnRerun bool // the caller writes the command for the failed test below the report

	// ShowCredentials turns off their masking in timelines, writes and exchanges. For a report, call [ShowPayloads].
	ShowCredentials bool

	// Names are shown in the place of hashed node IDs in transcripts. It may be nil.
	Names *model.NodeNames

	// Command is the command that produced the report, such as "raftdiag analyze". If it or Arguments is set, Brief ends
	// with a hint on how to see the full report.
	Command string
	// Arguments are what raftdiag analyze needs to read the same again, quoted for a shell: flags, then inputs.
	// Brief's last row is then a command that can be copied.
	Arguments string
	// PipeArguments take the place of Arguments if one of the inputs is standard input, and was not kept.
	PipeArguments string
	// Rows is the height of Brief on a display that cuts long lines; 0 means 22 rows that wrap.
	// A procedure with a command that is wider than Width is then shown as a pointer.
	Rows int
	// Links turns positions into hyperlinks, for terminals that support them (OSC 8).
	Links Linker
	// Files identifies the inputs that are files of the repository, for GitHub and SARIF. If it is nil, inputs with relative
	// paths count as such.
	Files Locator
	// SourceRoot is the directory that the locations of deviations are relative to; empty is the current one.
	SourceRoot string
	// StuckWrite is the write whose timeline PostMortem shows. It may be nil.
	StuckWrite *chart.Entry
	// Scenes are the findings that PostMortem draws. All but the headline's are folded. It may be nil.
	Scenes *[]model.Scene
	// Origin is the command that wrote the logs, which PostMortem shows in place of their names. It may be empty.
	Origin string
	// Unkept is set for PostMortem if the logs cannot be read again.
	Unkept *UnkeptInput
}

// A Linker provides the URLs of inputs.
type Linker interface {
	// Link returns the URL of a line, or "".
	Link(source string, line int64) string
}

const (
	minWidth, maxWidth = 40, 200
	maxMeasure         = 100 // columns beyond which prose does not read well
)

// A tone is the semantic style of a text, which determines its colour.
type tone uint8

const (
	normal tone = iota
	strong
	faint
	bad  // a fault, a broken state
	warn // undecided, degraded
	good // healthy, passed
	place
	badStrong
	warnStrong
	goodStrong
	numTones
)

// A span is text of one tone. A span marked whole is never broken, so that a position can be selected and opened; only such
// a span may exceed the line.
type span struct {
	text    string
	tone    tone
	whole   bool
	literal bool // whole, and with the directory that all inputs share
	keep    bool // in one piece if it fits in a line
	lead    int  // in prose: spaces before it, where it does not begin a line; 0 means one

	at  model.Where // what a position names
	url string      // where it leads
}

// withLeadingSpaces returns sp with n spaces before it.
func withLeadingSpaces(n int, sp span) span {
	sp.lead = n
	return sp
}

func styled(t tone, text string) span { return span{text: text, tone: t} }

func styledf(t tone, format string, args ...any) span {
	return span{text: fmt.Sprintf(format, args...), tone: t}
}

// positionSpan returns a source position as an unbreakable span.
func positionSpan(source string, line int64) span {
	text := Safe(source)
	if line > 0 {
		text = fmt.Sprintf("%s:%d", text, line)
	}
	return span{text: strings.ReplaceAll(text, " ", "\u00A0"), tone: place, whole: true, at: model.Where{Source: source, Line: line}}
}

// longDir is the length from which a shared directory is printed only once.
const longDir = 24

// commonDir returns the directory that all inputs share, with a trailing slash, if it is long. It is formatted as in
// positions.
func commonDir(inputs []model.Input) string {
	var dir string
	for i, in := range inputs {
		name := positionSpan(in.Source, 0).text
		here := name[:strings.LastIndexByte(name, '/')+1]
		if i == 0 {
			dir = here
		}
		for !strings.HasPrefix(here, dir) {
			dir = dir[:strings.LastIndexByte(strings.TrimSuffix(dir, "/"), '/')+1]
		}
	}

	if lipgloss.Width(dir) < longDir {
		return ""
	}
	return dir
}

// keepTogether returns a span that is broken only if it does not fit on a line.
func keepTogether(t tone, text string) span { return span{text: text, tone: t, keep: true} }

// A page collects lines of text.
type page struct {
	b       strings.Builder
	width   int
	measure int
	ascii   bool
	dir     string                    // the result of commonDir, which positions omit
	styles  *[numTones]lipgloss.Style // nil without colour
	links   Linker
	names   model.NodeNames
	short   screen.ShortIDs
	stated  string // the headline at its top, which no title repeats

	resolution  time.Duration // of the timestamps; 0 shows milliseconds
	hasOwnRerun bool          // see Options
	omitsQuotes bool          // scenes have only the positions of their evidence
}

func newPage(o Options) *page {
	w := cmp.Or(o.Width, 100)
	p := &page{width: min(max(w, minWidth), maxWidth), ascii: o.ASCII, links: o.Links, hasOwnRerun: o.hasOwnRerun}
	if o.Names != nil {
		p.names = *o.Names
	}

	p.measure = min(p.width, maxMeasure)
	if !o.Color {
		return p
	}

	r := lipgloss.NewRenderer(io.Discard)
	r.SetColorProfile(termenv.ANSI) // sixteen colours, so that the terminal's theme decides; yellow is left out: it cannot be read on white
	st := func(color string) lipgloss.Style {
		st := r.NewStyle().TabWidth(lipgloss.NoTabConversion)
		if color != "" {
			st = st.Foreground(lipgloss.Color(color))
		}
		return st
	}

	p.styles = &[numTones]lipgloss.Style{
		normal: st(""), strong: st("").Bold(true), faint: st("").Faint(true),
		bad: st("1"), warn: st("5"), good: st("2"), place: st("6"),
		badStrong: st("1").Bold(true), warnStrong: st("5").Bold(true), goodStrong: st("2").Bold(true),
	}
	return p
}

// asciiGlyphs replaces raftdiag's own glyphs on terminals without UTF-8.
var asciiGlyphs = strings.NewReplacer(
	"●", "o", "✓", "+", "✗", "X", "◆", "*", "◐", "~", "·", ".", "─", "-", "━", "=", "│", "|", "…", "...", "→", "->", "×", "x", "←", "<-",
	"├", "+", "┤", "+", "┌", "+", "└", "`", "┆", ":", "■", "#", "►", ">", "◄", "<", "–", "-", "\u00A0", " ")

// displayText converts text to what this page can display.
func (p *page) displayText(text string) string {
	text = Safe(p.short.Replace(p.names.Replace(text)))
	if !p.ascii {
		return strings.ReplaceAll(text, "\u00A0", " ")
	}

	text = asciiGlyphs.Replace(text)
	for i := 0; i < len(text); i++ {
		if text[i] >= 0x80 {
			return toASCII(text)
		}
	}
	return text
}

func toASCII(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r < 0x80 {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "<U+%04X>", r)
		}
	}
	return b.String()
}

func (p *page) ellipsis() string {
	if p.ascii {
		return "..."
	}
	return "…"
}

// paint gives shown text its colour.
func (p *page) paint(t tone, shown string) string {
	if p.styles == nil || t == normal || shown == "" {
		return shown
	}
	return p.styles[t].Render(shown)
}

func (p *page) blank() { p.b.WriteByte('\n') }

// writeRuns writes runs of shown text as one line, without spaces at its end.
func (p *page) writeRuns(runs []span) {
	for n := len(runs); n > 0; n-- {
		runs[n-1].text = strings.TrimRight(runs[n-1].text, " ")
		if runs[n-1].text != "" {
			break
		}
	}

	var bare strings.Builder
	for _, r := range runs {
		bare.WriteString(r.text)
	}

	// The row of a table is one run, with its colours in it.
	visible := bare.String()
	if p.styles != nil {
		visible = ansi.Strip(visible)
	}

	command := logtext.Defuse(visible) != visible
	for _, r := range runs {
		if k := strings.IndexByte(r.text, ':'); command && k >= 0 {
			r.text = r.text[:k+1] + " " + r.text[k+1:]
			command = false
		}
		shown := p.paint(r.tone, r.text)
		if r.url != "" && shown != "" {
			shown = "\x1b]8;;" + r.url + "\x1b\\" + shown + "\x1b]8;;\x1b\\"
		}
		p.b.WriteString(shown)
	}
	p.b.WriteByte('\n')
}

// appendRun appends shown text to runs, to the last one if it has the same tone.
func appendRun(runs []span, t tone, text string) []span {
	if n := len(runs); n > 0 && runs[n-1].tone == t && runs[n-1].url == "" {
		runs[n-1].text += text
		return runs
	}
	return append(runs, span{text: text, tone: t})
}

// appendLink appends display text that links to url.
func appendLink(runs []span, t tone, text, url string) []span {
	if url == "" {
		return appendRun(runs, t, text)
	}
	return append(runs, span{text: text, tone: t, url: url})
}

// linkTarget returns the URL that a span links to.
func (p *page) linkTarget(sp span) string {
	if p.links == nil || sp.at.Source == "" {
		return ""
	}
	return p.links.Link(sp.at.Source, sp.at.Line)
}

// line writes spans unchanged on one line, truncated to the width.
func (p *page) line(spans ...span) {
	var runs []span
	room := p.width
	for _, sp := range spans {
		text := p.displayText(sp.text)
		if sp.whole {
			text = strings.TrimPrefix(text, p.displayText(p.dir))
		} else {
			text = p.truncate(text, room)
		}
		room -= lipgloss.Width(text)
		runs = appendLink(runs, sp.tone, text, p.linkTarget(sp))
		if room <= 0 {
			break
		}
	}
	p.writeRuns(runs)
}

// wrap writes spans as prose after the label, separated by spaces. Continuation lines are indented by the label's width.
func (p *page) wrap(label []span, spans ...span) { p.wrapToWidth(label, p.measure, 0, spans...) }

// wrapToWidth is wrap with a given width. It writes at most limit lines unless limit is 0, and ends
// truncated text with an ellipsis.
func (p *page) wrapToWidth(label []span, width, limit int, spans ...span) int {
	var runs []span
	indent := 0
	for _, sp := range label {
		text := p.truncate(p.displayText(sp.text), min(p.width/2, width-indent))
		indent += lipgloss.Width(text)
		runs = appendRun(runs, sp.tone, text)
	}

	if indent > width*2/3 {
		p.writeRuns(runs) // the label takes a line of its own
		indent = min(8, len(label[0].text)+2)
		runs = appendRun(nil, normal, strings.Repeat(" ", indent))
	}
	return p.wrapHanging(runs, indent, width, limit, spans)
}

// wrapHanging is wrapToWidth with a hanging indent: it continues after runs that take indent
// columns.
func (p *page) wrapHanging(runs []span, indent, width, limit int, spans []span) int {
	lines := p.breakLines(width-indent, spans)
	cutOff := limit > 0 && len(lines) > limit
	if cutOff {
		lines = lines[:limit]
	}

	for i, l := range lines {
		if i > 0 {
			runs = appendRun(nil, normal, strings.Repeat(" ", indent))
		}
		if cutOff && i == len(lines)-1 {
			l = p.cutWords(l, width-indent)
		}

		for k, w := range l {
			if k > 0 && (w.tone != l[k-1].tone || w.url != "") {
				runs = appendRun(runs, normal, strings.Repeat(" ", w.lead))
			} else if k > 0 {
				w.text = strings.Repeat(" ", w.lead) + w.text
			}
			runs = appendLink(runs, w.tone, w.text, w.url)
		}
		p.writeRuns(runs)
	}

	if len(lines) == 0 {
		p.writeRuns(runs)
		return 1
	}
	return len(lines)
}

// cutWords makes room for an ellipsis at the end of a line.
func (p *page) cutWords(l []span, width int) []span {
	e := p.ellipsis()
	for len(l) > 1 && lineWidth(l)+lipgloss.Width(e) > width {
		l = l[:len(l)-1]
	}

	l = slices.Clone(l)
	last := &l[len(l)-1]
	last.text = p.truncate(last.text+e, width)
	return l
}

func lineWidth(l []span) int {
	n := 0
	for i, w := range l {
		if i > 0 {
			n += w.lead
		}
		n += lipgloss.Width(w.text)
	}
	return n
}

// breakLines breaks spans into lines of words. A word that does not fit in a line is broken, unless it is whole.
func (p *page) breakLines(width int, spans []span) [][]span {
	width = max(width, 8)

	var words []span
	for _, sp := range spans {
		lead, url := max(sp.lead, 1), p.linkTarget(sp)
		for _, text := range p.splitWords(sp, width) {
			words = append(words, span{text: text, tone: sp.tone, lead: lead, url: url})
			lead = 1
		}
	}
	return termtext.Fill(words, width, func(w span) (string, int) { return w.text, w.lead })
}

// splitWords returns the shown pieces of a span, between which a line of width columns may end.
func (p *page) splitWords(sp span, width int) []string {
	text := p.displayText(sp.text)
	if sp.whole && !sp.literal {
		text = strings.TrimPrefix(text, p.displayText(p.dir))
	}

	if staysTogether := sp.whole || sp.keep && lipgloss.Width(text) <= width; staysTogether && text != "" {
		return []string{text}
	}
	return strings.Fields(termtext.SplitLongWords(termtext.Squeeze(text), width))
}

// truncate shortens shown text to width columns, with an ellipsis where it was longer.
func (p *page) truncate(text string, width int) string {
	return ansi.Truncate(text, width, p.ellipsis())
}
