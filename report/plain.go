package report

import (
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

const (
	maxPlain = 16 << 10 // bytes of a screen in JUnit or SARIF

	// evidenceShare is the reciprocal of the share of a plain screen that one quoted line may take, so that three leave
	// room for the rest.
	evidenceShare = 8
)

// Plain writes the first screen for a display that wraps lines itself: without colours, a width or a limit on rows.
// Its first line is the label, two spaces and the headline.
func Plain(w io.Writer, r *model.Report) error {
	r = redact.ShownReport(r)
	_, err := io.WriteString(w, headOf(r).plain(maxPlain)+"\n")
	return err
}

// newUnwrappedPage returns a page that is wider than any text.
func newUnwrappedPage() *page {
	const width = 1 << 20
	return &page{width: width, measure: width}
}

// plain returns the first screen in at most limit bytes. The terminal's code draws it, so every format has the same words.
func (h head) plain(limit int) string {
	p := newUnwrappedPage()
	if h.answer == nil {
		p.nothingRead(h.report)
		return firstLines(p.b.String(), limit)
	}

	s := screen.Of(h.source, h.report, h.answer, h.group, screen.Options{})
	s.Evidence = slices.Clone(s.Evidence)
	for i, x := range s.Evidence {
		s.Evidence[i].Text = logtext.Shorten(capText(x.Text), limit/evidenceShare, "…")
	}

	// Unlike a terminal, it has room for the counts of the hypotheses beside a table.
	f := newFitter(p, s, Options{})
	f.offer(rankUnabridged, f.centre, func(p *page) { p.writeCentre(s) })

	return strings.TrimSuffix(f.fitUnless(func() bool { return f.size() > limit }), "\n")
}

// firstLines returns the whole lines of text that fit into limit bytes, without the last line break.
func firstLines(text string, limit int) string {
	text = text[:min(len(text), limit)]
	return text[:max(strings.LastIndexByte(text, '\n'), 0)]
}

// summary is the label, the headline and the cause of the first screen in one line, for a list of failures.
func (h head) summary() string {
	if h.answer == nil {
		label, headline := NothingRead(h.report)
		return label + "  " + capText(headline)
	}
	return screen.Of(h.source, h.report, h.answer, h.group, screen.Options{}).Summary()
}
