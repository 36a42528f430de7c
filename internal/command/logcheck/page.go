package logcheck

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/report"
)

// A tone is the parameters of a terminal's style. The colours are those of package report.
type tone string

const (
	plain  tone = ""
	strong tone = "1"
	faint  tone = "2"
	bad    tone = "1;31"
	good   tone = "1;32"
	warn   tone = "1;35"
	place  tone = "36"
)

// A page collects the rows of a screen. It sanitises all text.
type page struct {
	rows         []string
	width        int
	color, ascii bool
}

func newPage(o report.Options) *page {
	const minWidth, usualWidth, maxWidth = 40, 80, 120
	return &page{width: min(max(cmp.Or(o.Width, usualWidth), minWidth), maxWidth), color: o.Color, ascii: o.ASCII}
}

var asciiGlyphs = strings.NewReplacer("✓", "+", "✗", "x", "…", "...")

// show returns text as the terminal can display it.
func (p *page) show(text string) string {
	text = report.Safe(text)
	if !p.ascii {
		return text
	}

	var b strings.Builder
	for _, r := range asciiGlyphs.Replace(text) {
		if r < 0x80 {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "<U+%04X>", r)
		}
	}
	return b.String()
}

func (p *page) paint(t tone, shown string) string {
	text := strings.TrimSpace(shown)
	if !p.color || t == plain || text == "" {
		return shown
	}
	return strings.Replace(shown, text, "\x1b["+string(t)+"m"+text+"\x1b[0m", 1)
}

// blank ends a paragraph.
func (p *page) blank() {
	if n := len(p.rows); n > 0 && p.rows[n-1] != "" {
		p.rows = append(p.rows, "")
	}
}

// line adds a row that is not wrapped.
func (p *page) line(t tone, text string) {
	p.rows = append(p.rows, p.paint(t, logtext.Defuse(p.show(text))))
}

// wrap adds a label and a text, whose further rows are indented. With a limit above 0, it cuts the text after that many rows.
func (p *page) wrap(t tone, label, text string, indent, limit int) {
	label = logtext.Defuse(p.show(label))
	first, rest := p.width-ansi.StringWidth(label), p.width-indent
	rows := termtext.Wrap(termtext.SplitLongWords(termtext.Squeeze(p.show(text)), rest), first, rest)

	last := rest
	if limit == 1 {
		last = first
	}

	head := p.paint(t, label)
	for _, row := range termtext.Clip(rows, limit, last, p.show("…")) {
		p.rows = append(p.rows, strings.TrimRight(head+logtext.Defuse(row), " "))
		head = strings.Repeat(" ", indent)
	}
}
