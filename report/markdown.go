package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/logtext"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/screen"
)

const (
	maxMarkdown = 65536 // characters that a comment may have on GitHub; job summaries take more
	maxField    = 2000  // bytes of one text in a document
	openQuotes  = 3     // of a finding; more are folded
)

// Markdown writes the report as the draft of a post-mortem. All text that may come from logs is escaped or formatted as
// code, and long lists of log lines are collapsed. The document has at most 65,536 characters, so that it fits into a GitHub
// comment, and lists the sections that were truncated.
func Markdown(w io.Writer, r *raftdiag.Report) error {
	d := &document{}
	writeFull(d, r)
	if r.Verdict != nil && *r.Verdict != raftdiag.Healthy {
		d.addBlocks("## To complete", "- [ ] impact on users, with start and end\n- [ ] how it was detected, and how long that took\n"+
			"- [ ] the fix, and what prevents a recurrence")
	}
	if d.cut > 0 {
		d.writeBlock(fmt.Sprintf("This document was cut to fit a comment (%s characters): %s omitted from: %s. The JSON report has everything.",
			phrase.Count(maxMarkdown), countOf(d.cut, "part"), strings.Join(d.cutFrom, "; ")))
	}

	_, err := io.WriteString(w, d.b.String())
	return err
}

// A document collects blocks of Markdown, up to its size.
type document struct {
	b       strings.Builder
	cut     int
	section string   // the newest heading
	cutFrom []string // the first few headings of truncated sections
}

const room = 2 << 10 // reserved for the truncation notice

// addBlocks adds all of the blocks, separated by blank lines, or none of them.
func (d *document) addBlocks(parts ...string) {
	text := strings.Join(parts, "\n\n")
	if heading, ok := strings.CutPrefix(parts[0], "#"); ok {
		heading, _, _ = strings.Cut(heading, "\n")
		d.section = strings.TrimLeft(heading, "# ")
	}
	if d.b.Len()+len(text)+2 > maxMarkdown-room {
		d.countOmitted()
		return
	}
	d.writeBlock(text)
}

// countOmitted counts an omitted part and records its section.
func (d *document) countOmitted() {
	const most = 8
	d.cut++
	if len(d.cutFrom) < most && len(d.section) < room/most/2 && !slices.Contains(d.cutFrom, d.section) {
		d.cutFrom = append(d.cutFrom, d.section)
	}
}

func (d *document) writeBlock(text string) {
	if d.b.Len() > 0 {
		d.b.WriteByte('\n')
	}
	for _, line := range strings.Split(strings.ReplaceAll(text, bar, "|"), "\n") {
		d.b.WriteString(logtext.Defuse(line))
		d.b.WriteByte('\n')
	}
}

// capText returns sanitised text of bounded length.
func capText(text string) string {
	text = Safe(text[:min(len(text), 16*maxField)])
	if len(text) <= maxField {
		return text
	}
	end := maxField
	for end > 0 && text[end]&0xC0 == 0x80 {
		end--
	}
	return text[:end] + "…"
}

// escapeMarkdown escapes text so that nothing in it formats, links, mentions or opens HTML. A
// zero-width space breaks the mentions, references and addresses that renderers look for in the
// finished text.
func escapeMarkdown(text string) string {
	text = capText(text)
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		c := text[i]
		next := byte(0)
		if i+1 < len(text) {
			next = text[i+1]
		}

		switch c {
		case '<':
			b.WriteString("&lt;")
		case '>':
			b.WriteString("&gt;")
		case '&':
			b.WriteString("&amp;")
		case '\\', '`', '*', '_', '[', ']', '{', '}', '|', '~', '#', '$', '^':
			b.WriteByte('\\')
			b.WriteByte(c)
		case '-', '+', '=':
			if i == 0 {
				b.WriteByte('\\')
			}
			b.WriteByte(c)
		case '.', ')':
			if i > 0 && strings.Trim(text[:i], "0123456789") == "" {
				b.WriteByte('\\')
			}
			b.WriteByte(c)
		default:
			b.WriteByte(c)
		}

		if needsZeroWidthSpace(text, i, c, next) {
			b.WriteString("&#8203;")
		}
	}
	return b.String()
}

// needsZeroWidthSpace reports whether a zero-width space belongs after byte i.
func needsZeroWidthSpace(text string, i int, c, next byte) bool {
	isDigit := next >= '0' && next <= '9'
	isLetter := next|0x20 >= 'a' && next|0x20 <= 'z' || next >= 0x80
	word := isDigit || isLetter || next == '_'
	switch c {
	case '@', '#', '!', '~', '%', '&', '$', '^':
		return word || next == '"'
	case ':':
		return next == '/'
	case '-':
		return isDigit && i >= 2 && strings.EqualFold(text[i-2:i], "gh")
	case 'w', 'W':
		return next == '.' && i >= 2 && strings.EqualFold(text[i-2:i+1], "www")
	}
	return false
}

// codeSpan returns text as a Markdown code span.
func codeSpan(text string) string {
	text = capText(text)
	if strings.TrimSpace(text) == "" {
		return "(empty)"
	}
	ticks := strings.Repeat("`", longestRun(text, '`')+1)
	if len(ticks) > 1 || text[0] == ' ' || text[len(text)-1] == ' ' {
		text = " " + text + " "
	}
	return ticks + strings.ReplaceAll(text, "|", bar) + ticks
}

// bar is a placeholder for | in code until it is known whether the code is in a table, where it needs a backslash. Sanitised
// text has no NUL.
const bar = "\x00"

func longestRun(text string, c byte) int {
	longest, run := 0, 0
	for i := 0; i < len(text); i++ {
		if text[i] == c {
			run++
			longest = max(longest, run)
		} else {
			run = 0
		}
	}
	return longest
}

// codeBlock puts safe lines into a block that none of them can close.
func codeBlock(lines ...string) string {
	text := strings.Join(lines, "\n")
	edge := strings.Repeat("`", max(longestRun(text, '`'), 2)+1)
	return edge + "text\n" + text + "\n" + edge
}

// inlineMarkdown renders spans: positions as code, and strong text in bold.
func inlineMarkdown(spans []span) string {
	var parts []string
	for _, sp := range spans {
		switch text := escapeMarkdown(strings.TrimSpace(Safe(sp.text))); {
		case text == "":
		case sp.tone == place:
			parts = append(parts, codeSpan(strings.ReplaceAll(sp.text, "\u00A0", " ")))
		case sp.tone == strong || sp.tone == badStrong:
			parts = append(parts, "**"+text+"**")
		default:
			parts = append(parts, text)
		}
	}
	return strings.Join(parts, " ")
}

// The methods below make a document a medium of the full report.

func (d *document) head(s *screen.Screen) {
	d.addBlocks("# " + string(s.Label) + ": " + escapeMarkdown(s.Headline))
	for _, line := range s.Lines {
		d.paragraph(styled(normal, line))
	}

	if c := s.Code; c != nil {
		for _, c := range append([]screen.Code{*c}, c.Others...) {
			d.paragraph(styled(strong, c.Place))
			if c.Source != "" {
				d.addBlocks(codeBlock(Safe(c.Source)))
			}
		}
	}

	var rows [][]span
	for _, h := range s.Hypotheses {
		_, t := markTones(h.Mark)
		rows = append(rows, []span{styled(t, h.Mark.Glyph()), styled(t, h.ID+" "+h.Name), styled(t, h.Counts)})
	}

	if len(rows) > 0 {
		d.table([]string{"", "hypothesis", "counts"}, rows)
	}
	if t := s.Members; t != nil {
		d.table(t.Columns, memberRows(t))
		d.paragraph(styled(normal, t.Folded))
	}
}

func (d *document) nothingRead(*raftdiag.Report) {
	d.addBlocks("# NOTHING READ: "+nothingReadHeadline, "**Next step:** "+nothingReadStep, codeBlock("raftdiag explain logging"))
}

func (d *document) rule(group string, v raftdiag.RunVerdict) {
	d.addBlocks("## " + escapeMarkdown(group) + ": " + escapeMarkdown(string(v)))
}

func (d *document) title(text string) { d.addBlocks("### " + escapeMarkdown(text)) }

func (d *document) blank() {}

func (d *document) paragraph(spans ...span) {
	if text := inlineMarkdown(spans); text != "" {
		d.addBlocks(text)
	}
}

func (d *document) list(items [][]span) {
	var lines []string
	for _, item := range items {
		lines = append(lines, "- "+inlineMarkdown(item))
	}
	if len(lines) > 0 {
		d.addBlocks(strings.Join(lines, "\n"))
	}
}

func (d *document) notes(list []screen.Note) {
	var items [][]span
	for _, n := range list {
		items = append(items, []span{styled(strong, string(n.Kind)+":"), styled(normal, n.Text)})
	}
	d.list(items)
}

func (d *document) table(head []string, rows [][]span) {
	var titles []span
	for _, title := range head {
		titles = append(titles, styled(normal, strings.ToLower(title)))
	}
	lines := []string{tableRow(titles), "|" + strings.Repeat(" --- |", len(head))}
	for _, row := range rows {
		lines = append(lines, tableRow(row))
	}
	d.addBlocks(strings.Join(lines, "\n"))
}

func tableRow(cells []span) string {
	text := "|"
	for i := range cells {
		text += " " + strings.ReplaceAll(inlineMarkdown(cells[i:i+1]), bar, `\|`) + " |"
	}
	return text
}

// quotes writes the first lines of evidence, and folds the rest.
func (d *document) quotes(list []screen.Evidence) {
	var lines []string
	for _, x := range list {
		line := fmt.Sprintf("%s:%d  %s", capText(x.File), x.Line, capText(x.Text))
		if x.Note != "" {
			line += "  <- " + capText(x.Note)
		}
		lines = append(lines, line)
	}

	d.addBlocks(codeBlock(lines[:min(len(lines), openQuotes)]...))
	if n := len(lines) - openQuotes; n > 0 {
		d.addBlocks("<details><summary>"+countOf(n, "more log line")+"</summary>", codeBlock(lines[openQuotes:]...), "</details>")
	}
}

// procedure writes a procedure whole, or not at all. Each command has a block that holds nothing else: a block is copied whole.
func (d *document) procedure(p screen.Procedure) {
	parts := []string{fmt.Sprintf("### Procedure %d", p.Number), escapeMarkdown(p.Title)}
	var risks []string
	for _, fact := range listRisks(p) {
		risks = append(risks, "- **"+fact[0]+"** "+escapeMarkdown(fact[1]))
	}

	if p.Source != "" {
		risks = append(risks, "- **See:** "+codeSpan(p.Source))
	}
	if len(risks) > 0 {
		parts = append(parts, strings.Join(risks, "\n"))
	}

	addCommands := func(commands []string) {
		for _, command := range commands {
			parts = append(parts, codeBlock(Safe(command)))
		}
	}

	addCommands(p.Run)
	for i, s := range p.Steps {
		parts = append(parts, fmt.Sprintf("**%d.** %s", i+1, escapeMarkdown(s.Text)))
		addCommands(s.Run)
	}
	d.addBlocks(parts...)
}

func (d *document) gates(pic picture) {
	var rows [][]span
	for _, l := range pic.lanes[:min(len(pic.lanes), maxInputs)] {
		row := []span{styled(normal, l.label)}
		for _, m := range l.marks {
			row = append(row, styled(emphasisTone(m), map[gateMark]string{passed: "✓", blocked: "✗", down: "down", late: "late", unknown: "?"}[m]))
		}
		rows = append(rows, row)
	}
	d.table(append([]string{""}, pic.gates...), rows)
}
