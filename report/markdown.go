package report

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

const (
	maxMarkdown = 65536 // characters that a comment may have on GitHub; job summaries take more
	maxField    = 2000  // bytes of one text in a document

	// blockWidth is how many columns of a code block GitHub shows in a comment. It scrolls a longer line, whose reason is at its end.
	blockWidth = 88

	codeContext = 2 // lines of source on each side of the one at fault
)

// A document collects blocks of Markdown, up to its size.
type document struct {
	hasAnswer bool // the report's own is written

	b       strings.Builder
	dir     string          // that positions leave out
	names   model.NodeNames // see Options
	cut     int
	section string   // the newest heading
	cutFrom []string // the first few headings of truncated sections
}

const room = 2 << 10 // reserved for the end of the fold and the truncation notice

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
		d.b.WriteString(logtext.Defuse(d.names.Replace(line)))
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

// quotedCode matches a command that a sentence of a procedure puts into backticks. The group is the command.
var quotedCode = regexp.MustCompile(" `([^`]+)`(?:[ .,;:)]|$)")

// instruction escapes a sentence of a procedure, and formats the commands in it as code.
func instruction(text string) (markdown string) {
	text = capText(text)
	for {
		at := quotedCode.FindStringSubmatchIndex(text)
		if at == nil {
			return markdown + escapeMarkdown(text)
		}
		markdown += escapeMarkdown(text[:at[0]]) + " " + codeSpan(text[at[2]:at[3]])
		text = text[at[3]+1:]
	}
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

// inline renders spans: positions as code, and strong text in bold.
func (d *document) inline(spans []span) string {
	var parts []string
	source := "" // of the latest position, which the text after it may repeat
	for _, sp := range spans {
		if sp.tone == place {
			source = sp.at.Source
			sp.text = positionSpan(d.relative(source), sp.at.Line).text
		} else if source != "" && source != "-" {
			sp.text = strings.ReplaceAll(sp.text, source, d.relative(source))
		}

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

// relative returns the path of a file from the directory of the inputs. Of another absolute path, such as that of a test's
// output beside its trace, it returns the last element.
func (d *document) relative(source string) string {
	if source == "-" {
		return "stdin"
	}
	if rest, ok := strings.CutPrefix(source, d.dir); ok && d.dir != "" {
		return rest
	}
	if path.IsAbs(source) {
		return path.Base(source)
	}
	return source
}

// The methods below make a document a medium of the full report.

func (d *document) head(s *screen.Screen) {
	// Only the report's own answer is a heading. That of another group follows the group's.
	headline := string(s.Label) + " · " + escapeMarkdown(s.Headline)
	if !d.hasAnswer {
		d.hasAnswer = true
		d.addBlocks("## " + headline)
	} else {
		d.addBlocks("**" + strings.TrimSpace(headline) + "**")
	}

	var lines []string
	for _, line := range s.Lines {
		lines = append(lines, d.inline([]span{styled(normal, line)}))
	}
	if s.Rerun != "" && len(lines) > 0 { // one of them names the test, and a job's summary has no row to spare
		lines[len(lines)-1] += " · Rerun: " + codeSpan(s.Rerun)
	}
	if len(lines) > 0 {
		d.addBlocks(strings.Join(lines, "  \n")) // two spaces break the line
	}

	d.excerpts(s.Code)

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

	if w := s.Witness; w != nil {
		d.paragraph(styled(strong, w.Title))
		d.table(screen.WitnessColumns, witnessRows(w.Rows))
	}
}

// excerpts writes the code of a screen, which may be nil.
func (d *document) excerpts(c *screen.Code) {
	if c == nil {
		return
	}

	d.code(c, codeContext)
	for i := range c.Others {
		d.code(&c.Others[i], 0)
	}
}

// code writes a location with its line of source, and with so many lines on each side if they are known.
func (d *document) code(c *screen.Code, context int) {
	title := d.inline([]span{styled(strong, c.Place)})
	switch {
	case c.Source == "":
		d.addBlocks(title)
	case context == 0 || len(c.Around) == 0:
		d.addBlocks(title + "\n" + codeBlock(capText(c.Source)))
	default:
		d.addBlocks(title + "\n" + codeBlock(excerpt(c, context)...))
	}
}

// excerpt returns the numbered lines around that of c, without the indentation that they share.
func excerpt(c *screen.Code, context int) (lines []string) {
	marked := c.Line - c.First
	from := max(marked-context, 0)
	shown := c.Around[from:min(marked+context+1, len(c.Around))]

	shared := maxField
	for _, line := range shown {
		if text := strings.TrimLeft(line, " "); text != "" {
			shared = min(shared, len(line)-len(text))
		}
	}

	digits := len(fmt.Sprint(c.First + from + len(shown) - 1))
	for i, line := range shown {
		mark := " "
		if from+i == marked {
			mark = ">"
		}
		line = fmt.Sprintf("%s %*d | %s", mark, digits, c.First+from+i, capText(line[min(shared, len(line)):]))
		lines = append(lines, strings.TrimRight(line, " "))
	}
	return lines
}

// stacks writes the goroutines of a hang or a data race.
func (d *document) stacks(all []model.Stack) {
	p := newUnwrappedPage()
	p.stacks(all)
	d.drawing("Goroutines", p.b.String())
}

// drawing writes the text of a page, which may be empty, as a titled block of code.
func (d *document) drawing(title, text string) {
	text = strings.Trim(text, "\n")
	if text != "" {
		d.addBlocks("**" + title + "**\n" + codeBlock(text))
	}
}

func (d *document) nothingRead(r *model.Report) {
	label, headline := NothingRead(r)
	d.addBlocks("## " + label + " · " + escapeMarkdown(headline))

	shown := *r
	shown.Inputs = slices.Clone(r.Inputs)
	for i := range shown.Inputs {
		in := &shown.Inputs[i]
		if in.Error != nil {
			in.Error = new(strings.ReplaceAll(*in.Error, in.Source, d.relative(in.Source)))
		}
		in.Source = d.relative(in.Source)
	}

	p := newPage(Options{Width: blockWidth})
	p.nothingRead(&shown)
	_, belowHeadline, _ := strings.Cut(p.b.String(), "\n\n")
	d.addBlocks(codeBlock(strings.Trim(belowHeadline, "\n")))
}

func (d *document) rule(group string, v model.RunVerdict) {
	if v != "" {
		group += ": verdict " + string(v)
	}
	d.addBlocks("### " + escapeMarkdown(group))
}

func (d *document) title(text string) { d.addBlocks("#### " + escapeMarkdown(text)) }

// directory writes nothing: a path on the machine that ran the test is of no use to the reader.
func (d *document) directory(string) {}

func (d *document) blank() {}

func (d *document) paragraph(spans ...span) {
	if text := d.inline(spans); text != "" {
		d.addBlocks(text)
	}
}

func (d *document) list(items [][]span) {
	var lines []string
	for _, item := range items {
		lines = append(lines, "- "+d.inline(item))
	}
	if len(lines) > 0 {
		d.addBlocks(strings.Join(lines, "\n"))
	}
}

func (d *document) notes(list []screen.Note) {
	var items [][]span
	for _, n := range list {
		if n.Kind == screen.RepeatNote {
			d.list(items)
			d.command(string(n.Kind)+":", n.Text)
			items = nil
			continue
		}
		items = append(items, []span{styled(strong, string(n.Kind)+":"), styled(normal, n.Text)})
		if n.Line != nil {
			d.list(items)
			d.quotes([]screen.Evidence{*n.Line})
			items = nil
		}
	}
	d.list(items)
}

func (d *document) table(head []string, rows [][]span) {
	var titles []span
	for _, title := range head {
		titles = append(titles, styled(normal, strings.ToLower(title)))
	}
	lines := []string{d.tableRow(titles), "|" + strings.Repeat(" --- |", len(head))}
	for _, row := range rows {
		lines = append(lines, d.tableRow(row))
	}
	d.addBlocks(strings.Join(lines, "\n"))
}

func (d *document) tableRow(cells []span) string {
	text := "|"
	for i := range cells {
		text += " " + strings.ReplaceAll(d.inline(cells[i:i+1]), bar, `\|`) + " |"
	}
	return text
}

func (d *document) quotes(list []screen.Evidence) { d.addBlocks(d.formatQuotes(list)) }

// formatQuotes returns a block of evidence.
func (d *document) formatQuotes(list []screen.Evidence) string {
	list = slices.Clone(list)
	for i, x := range list {
		list[i].File = capText(d.relative(x.Source))
	}

	p := newPage(Options{Width: blockWidth})
	p.quotes(list)
	return codeBlock(strings.TrimSuffix(p.b.String(), "\n"))
}

// procedure writes a procedure whole, or not at all.
func (d *document) procedure(label string, p screen.Procedure) {
	d.addBlocks("#### "+label, formatProcedure(instruction(p.Title), p))
}

// formatProcedure returns a procedure below its title, which is Markdown. Each command has a block that holds nothing else:
// a block is copied whole.
func formatProcedure(title string, p screen.Procedure) string {
	parts := []string{title}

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
		parts = append(parts, fmt.Sprintf("**%d.** %s", i+1, instruction(s.Text)))
		addCommands(s.Run)
	}
	return strings.Join(parts, "\n\n")
}
