package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/logtext"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

const (
	maxMarkdown = 65536 // characters that a comment may have on GitHub; job summaries take more
	maxField    = 2000  // bytes of one text in a document
	openQuotes  = 3     // of a finding; more are folded
	openColumns = 300   // of their text
)

// Markdown writes the report as the draft of a post-mortem. All text that may
// come from logs is escaped or stands in code, and long lists of log lines are
// folded. The document has at most 65,536 characters, so that it fits into a
// comment, and says what was cut.
func Markdown(w io.Writer, r *raftdiag.Report) error {
	d := &document{}
	groups := ranked(r)
	d.summary(r)
	if r.Verdict != nil {
		kinds := classes(groups)
		if len(groups) > 1 {
			d.overview(kinds, sum(groups))
		}
		shown := 0
		for _, k := range kinds {
			if k.verdict == raftdiag.Healthy && (len(kinds) > 1 || len(k.groups) > 1) {
				continue
			}
			if shown++; shown <= maxKinds {
				d.group(k.groups[0], k, len(groups) > 1)
			}
		}
		if shown > maxKinds {
			d.block(fmt.Sprintf("%s more kinds of findings are not shown here; the JSON report has them all.", phrase.Count(shown-maxKinds)))
		}
	}
	d.inputs(r)
	if r.Verdict != nil && *r.Verdict != raftdiag.Healthy {
		d.block("## Still to write", "- [ ] what users saw, and from when to when\n- [ ] how it was noticed, and how long that took\n- [ ] what was changed, and what keeps it from happening again")
	}
	if d.cut > 0 {
		d.last(fmt.Sprintf("This document was cut to the %s characters that a comment may have: %s %s left out, from: %s. The JSON report has everything.",
			phrase.Count(maxMarkdown), phrase.Count(d.cut), plural(d.cut, "part is", "parts are"), strings.Join(d.cutFrom, "; ")))
	}
	_, err := io.WriteString(w, d.b.String())
	return err
}

// A document collects blocks of Markdown, up to its size.
type document struct {
	b       strings.Builder
	cut     int
	section string   // the newest heading
	cutFrom []string // headings of which something is missing, the first few
}

const room = 2 << 10 // kept for the last words

// block adds blocks with blank lines between them, or none of them.
func (d *document) block(parts ...string) {
	text := strings.Join(parts, "\n\n")
	if heading, ok := strings.CutPrefix(parts[0], "#"); ok {
		heading, _, _ = strings.Cut(heading, "\n")
		d.section = strings.TrimLeft(heading, "# ")
	}
	if d.b.Len()+len(text)+2 > maxMarkdown-room {
		d.leave()
		return
	}
	d.last(text)
}

// leave counts a part that is left out, and remembers from which section.
func (d *document) leave() {
	const most = 8
	if d.cut++; len(d.cutFrom) < most && len(d.section) < room/most/2 && !slices.Contains(d.cutFrom, d.section) {
		d.cutFrom = append(d.cutFrom, d.section)
	}
}

// full reports whether no long part has room any more.
func (d *document) full() bool { return d.b.Len() > maxMarkdown-2*room }

func (d *document) last(text string) {
	if d.b.Len() > 0 {
		d.b.WriteByte('\n')
	}
	for _, line := range strings.Split(strings.ReplaceAll(text, bar, "|"), "\n") {
		d.b.WriteString(logtext.Defuse(line))
		d.b.WriteByte('\n')
	}
}

// capped is safe text of a bounded length.
func capped(text string) string {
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

// prose is text for Markdown in which nothing formats, links, mentions or
// opens HTML. A zero-width space breaks what renderers look for in the
// finished text: mentions, references and addresses.
func prose(text string) string {
	text = capped(text)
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
		if breaks(text, i, c, next) {
			b.WriteString("&#8203;")
		}
	}
	return b.String()
}

// breaks reports whether a zero-width space belongs behind byte i.
func breaks(text string, i int, c, next byte) bool {
	word := next >= '0' && next <= '9' || next >= 'a' && next <= 'z' || next >= 'A' && next <= 'Z' || next == '_' || next >= 0x80
	switch c {
	case '@', '#', '!', '~', '%', '&', '$', '^':
		return word || next == '"'
	case ':':
		return next == '/'
	case '-':
		return i >= 2 && strings.EqualFold(text[i-2:i], "gh") && next >= '0' && next <= '9'
	case 'w', 'W':
		return next == '.' && i >= 2 && strings.EqualFold(text[i-2:i+1], "www")
	}
	return false
}

// code is text in a code span.
func code(text string) string {
	text = capped(text)
	if strings.TrimSpace(text) == "" {
		return "(empty)"
	}
	ticks := strings.Repeat("`", longestRun(text, '`')+1)
	if len(ticks) > 1 || text[0] == ' ' || text[len(text)-1] == ' ' {
		text = " " + text + " "
	}
	return ticks + strings.ReplaceAll(text, "|", bar) + ticks
}

// bar stands for | in code until it is known whether the code is in a table,
// where it needs a backslash. Safe text has no NUL.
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

// fence quotes lines of evidence in a block that none of them can close, each with so
// many columns at most, or as many as it has for 0.
func fence(list []raftdiag.Quote, limit, columns int) string {
	var lines []string
	for i, q := range list {
		if i == limit {
			lines = append(lines, fmt.Sprintf("(%s more in the JSON report)", phrase.Count(len(list)-i)))
			break
		}
		line := fmt.Sprintf("%s:%d", capped(q.Source), q.Line)
		if q.Says != "" {
			line += "  (" + capped(q.Says) + ")"
		}
		if text := strings.TrimSpace(capped(q.Text)); text != "" {
			if columns > 0 && len(text) > columns {
				text = cut(logtext.Abridge(text, columns), columns, "…")
			}
			line += "\n    " + text
		}
		lines = append(lines, line)
	}
	return codeBlock(lines...)
}

// codeBlock puts safe lines into a block that none of them can close.
func codeBlock(lines ...string) string {
	text := strings.Join(lines, "\n")
	edge := strings.Repeat("`", max(longestRun(text, '`'), 2)+1)
	return edge + "text\n" + text + "\n" + edge
}

func row(cells ...string) string {
	for i := range cells {
		cells[i] = strings.ReplaceAll(cells[i], bar, `\|`)
	}
	return "| " + strings.Join(cells, " | ") + " |"
}

func table(head []string, rows []string) string {
	return row(head...) + "\n|" + strings.Repeat(" --- |", len(head)) + "\n" + strings.Join(rows, "\n")
}

func position(w *raftdiag.Where) string {
	if w == nil {
		return ""
	}
	return code(fmt.Sprintf("%s:%d", capped(w.Source), w.Line))
}

func (d *document) summary(r *raftdiag.Report) {
	if r.Verdict == nil {
		d.block("# Nothing read: no input yielded a Raft event",
			"Nothing can be said about the cluster. Give the logs of its nodes; `raftdiag explain` lists the formats that are read, and `raftdiag explain logging` shows what to add to an application.")
		for i, n := range r.Notes {
			if i < maxNotes {
				d.block("- " + prose(n))
			}
		}
		return
	}
	h := headOf(r)
	d.block("# " + answer.Word(h.answer) + ": " + prose(h.answer.Headline))
	var facts []string
	var steps []answer.Row
	for _, x := range h.rows() {
		if x.IsStep() {
			steps = append(steps, x)
		} else if x.Quote == nil {
			facts = append(facts, row(x.Label, prose(x.Text)))
		}
	}
	if len(r.Groups) == 1 && r.Groups[0].Group != "" && r.Groups[0].Alike < 2 { // else a row names it
		facts = append(facts, row("group", code(r.Groups[0].Group)))
	}
	facts = append(facts, row("verdict", strings.TrimSpace("**"+prose(string(*r.Verdict))+"** "+prose(findingOf(r)))))
	d.block(table([]string{"", ""}, facts))
	if len(h.answer.Proof) > 0 {
		d.block("## Proof")
		d.evidence(h.answer.Proof, "")
	}
	if len(steps) > 0 {
		d.block("## Steps")
	}
	for i, step := range steps {
		parts := []string{fmt.Sprintf("**%d.** %s", i+1, prose(step.Text))}
		for _, run := range step.Run {
			parts = append(parts, codeBlock(Safe(run)))
		}
		d.block(parts...)
	}
}

// entryOf says which entry an episode is about, and its gate.
func entryOf(e *raftdiag.Episode) string {
	var parts []string
	if e.Leader != nil {
		parts = append(parts, "leader "+*e.Leader)
	}
	if e.Term != nil {
		parts = append(parts, "term "+number(e.Term))
	}
	if e.Index != nil {
		parts = append(parts, "entry "+number(e.Index))
	}
	if e.Gate != nil {
		parts = append(parts, "gate "+*e.Gate)
	}
	return strings.Join(parts, ", ")
}

func ended(e *raftdiag.Episode) string {
	if e.End == nil && e.EndAt == nil {
		return "the end of the log"
	}
	text := strings.TrimSpace(prose(clock(deref(e.End))) + " " + position(e.EndAt))
	if took := between(e.Start, e.End); took != "" {
		text += ", after " + took
	}
	return text
}

func (d *document) overview(kinds []class, total int) {
	var rows []string
	for i, k := range kinds {
		if i == 4*maxKinds {
			rows = append(rows, row("", "and "+phrase.Count(len(kinds)-i)+" more kinds", "", ""))
			break
		}
		var names []string
		for i, g := range k.groups {
			if i == 5 {
				names = append(names, "...")
				break
			}
			names = append(names, code(groupName(g.Group)))
		}
		rows = append(rows, row(prose(string(k.verdict)), prose(k.title), phrase.Count(k.size()), strings.Join(names, ", ")))
	}
	d.block(fmt.Sprintf("## %s groups", phrase.Count(total)), table([]string{"verdict", "finding", "groups", "names"}, rows))
}

func (d *document) group(g *raftdiag.Group, k class, named bool) {
	h := "##"
	if named {
		d.block(fmt.Sprintf("## Group %s: %s", code(groupName(g.Group)), prose(string(g.Verdict))))
		if others := k.size() - 1; others > 0 {
			d.block(fmt.Sprintf("The same in %s more %s.", phrase.Count(others), plural(others, "group", "groups")))
		}
		h = "###"
	}
	for _, v := range g.Violations {
		d.block(fmt.Sprintf("%s Impossible state: %s", h, prose(v.Name)), prose(v.Summary))
		d.evidence(v.Evidence, v.Remedy)
	}
	e := worst(g)
	d.timeline(g, h)
	if e != nil {
		d.episode(g, e, h)
	}
	d.reigns(g, h)
	d.hypotheses(g, h)
	d.missing(g, h)
	d.question(toDecide(g), h)
	if len(g.Notes) > 0 {
		d.block(h + " Notes")
		for i, n := range g.Notes {
			if i == maxNotes {
				d.block(fmt.Sprintf("And %s more.", phrase.Count(len(g.Notes)-i)))
				break
			}
			d.block(fmt.Sprintf("**%s**: %s", prose(n.Name), prose(n.Summary)))
			d.evidence(n.Evidence, "")
		}
	}
	d.nodes(g, h)
}

func (d *document) evidence(list []raftdiag.Quote, remedy string) {
	if d.full() {
		d.leave()
		return
	}
	if open := list[:min(len(list), openQuotes)]; len(open) > 0 {
		d.block(fence(open, openQuotes, openColumns))
	}
	if n := len(list) - openQuotes; n > 0 {
		d.block(fmt.Sprintf("<details><summary>%s more log %s</summary>", phrase.Count(n), plural(n, "line", "lines")), fence(list[openQuotes:], 12, 0), "</details>")
	}
	if remedy != "" {
		d.block("**What to do:** " + prose(remedy))
	}
}

func (d *document) timeline(g *raftdiag.Group, h string) {
	if len(g.Episodes) == 0 {
		return
	}
	var rows []string
	older := max(len(g.Episodes)-4*maxEpisodes, 0)
	if older > 0 {
		rows = append(rows, row("", phrase.Count(older)+" earlier ones", "", "", "", ""))
	}
	for i := older; i < len(g.Episodes); i++ {
		e := &g.Episodes[i]
		rows = append(rows, row(fmt.Sprint(i+1), strings.TrimSpace(prose(clock(deref(e.Start)))+" "+position(e.StartAt)), ended(e),
			prose(episodeTitle(e)), prose(entryOf(e)), prose(impact(e))))
	}
	d.block(h+" Timeline", table([]string{"", "from", "to", "finding", "place", "impact"}, rows))
}

func (d *document) episode(g *raftdiag.Group, e *raftdiag.Episode, h string) {
	if !answer.FollowsEntry(e) {
		d.block(h+" What happened", prose(e.Summary))
	} else {
		pic := draw(e)
		var rows []string
		for i, l := range pic.lanes {
			if i == 30 {
				break
			}
			cells := []string{prose(l.label)}
			for _, m := range l.marks {
				cells = append(cells, symbol(m))
			}
			rows = append(rows, row(cells...))
		}
		d.block(h+" Where the entry stopped", prose(e.Summary), table(append([]string{""}, pic.gates...), rows))
		var list []string
		for i, f := range sortedPlaces(e.Followers) {
			if i == 30 {
				list = append(list, fmt.Sprintf("- and %s more", phrase.Count(len(e.Followers)-i)))
				break
			}
			line := fmt.Sprintf("- %s, %s at %s", prose(phrase.Node(f.Node)), prose(f.Status), prose(f.Gate))
			if f.Summary != "" {
				line += ": " + prose(f.Summary)
			}
			for k, q := range f.Evidence {
				if k == 6 {
					break
				}
				line += fmt.Sprintf(" %s", position(&raftdiag.Where{Source: q.Source, Line: q.Line}))
			}
			list = append(list, line)
		}
		if len(list) > 0 {
			d.block(strings.Join(list, "\n"))
		}
	}
	if len(e.Causes) > 0 {
		d.block(h + " " + plural(len(e.Causes), "Cause", "Causes, best first"))
	}
	for i, c := range e.Causes {
		title := "**" + prose(c.Name) + "**"
		if len(c.Nodes) > 0 {
			title += " (" + prose(phrase.Nodes(c.Nodes)) + ")"
		}
		if told(g.Violations, c) {
			d.block(title + ": the impossible state above.")
			continue
		}
		if i == 0 && repeats(e, c) {
			d.block(title)
		} else {
			d.block(title + ": " + prose(c.Summary))
		}
		d.evidence(c.Evidence, c.Remedy)
	}
	if e.Remedy != "" && (len(e.Causes) == 0 || e.Causes[0].Remedy != e.Remedy) {
		d.block(h+" What to do", prose(e.Remedy))
	}
	d.remedies(repairs(e), h)
	if e.FailurePoint == nil && len(e.Suspects) > 0 {
		var rows []string
		for _, s := range e.Suspects {
			rows = append(rows, row(prose(answer.WithID(s.Name)), fmt.Sprintf("%.2f", s.Score)))
		}
		d.block(h+" Suspects, best first", table([]string{"hypothesis", "score"}, rows))
	}
}

// remedies writes ways to mend the causes. Each command has a block of its own, which
// holds nothing else: a block is copied whole.
func (d *document) remedies(list []raftdiag.Remedy, h string) {
	if len(list) == 0 {
		return
	}
	d.block(h + " How to repair it, the safest first")
	for i, m := range list {
		text := fmt.Sprintf("**%d. %s**", i+1, prose(m.Title))
		for _, x := range [][2]string{{"destroys", m.Destroys}, {"not when", m.NotWhen}, {"keep", m.Keep}, {"versions", m.Versions}, {"origin", originOf(&m)}, {"see", m.Source}} {
			if x[1] != "" {
				text += "\n- " + x[0] + ": " + prose(x[1])
			}
		}
		parts := []string{text}
		for k, s := range m.Steps {
			does := s.Does
			if s.Destroys != "" {
				does += "; destroys " + s.Destroys
			}
			parts = append(parts, fmt.Sprintf("Step %d: %s", k+1, prose(does)))
			if s.Run != "" {
				lines := strings.Split(s.Run, "\n")
				for i := range lines {
					lines[i] = Safe(lines[i])
				}
				parts = append(parts, codeBlock(lines...))
			}
		}
		d.block(parts...)
	}
}

// symbol is a mark in a table.
func symbol(m mark) string {
	switch m {
	case passed:
		return "✓"
	case blocked:
		return "**✗**"
	case down:
		return "**down**"
	case late:
		return "late"
	case unknown:
		return "?"
	}
	return ""
}

// reigns tells who led in which term, where no entry can be followed.
func (d *document) reigns(g *raftdiag.Group, h string) {
	list, left := reigns(g)
	if len(list) == 0 || len(g.Episodes) == 0 {
		return
	}
	var rows []string
	for i, t := range list {
		if i == reignsFirst && left > 0 {
			rows = append(rows, row("...", phrase.Count(left)+" more terms", "", ""))
		}
		rows = append(rows, row(t.term, prose(t.who), prose(t.Ended), position(t.At)))
	}
	d.block(h+" Who led", table([]string{"term", "leader", "how it ended", ""}, rows))
}

func (d *document) hypotheses(g *raftdiag.Group, h string) {
	if len(g.Hypotheses) == 0 {
		return
	}
	var rows []string
	for _, f := range g.Hypotheses {
		verdict := prose(verdictWords(g, worst(g), &f))
		if f.Verdict == raftdiag.Confirmed {
			verdict = "**confirmed**"
		}
		reason := prose(f.Summary)
		for i, q := range f.Evidence {
			if i == 2 {
				break
			}
			reason += " " + position(&raftdiag.Where{Source: q.Source, Line: q.Line})
		}
		rows = append(rows, row(prose(deref(f.ID)), prose(f.Name), verdict, reason))
	}
	d.block(h+" Hypotheses", table([]string{"", "hypothesis", "verdict", "why"}, rows))
}

func (d *document) missing(g *raftdiag.Group, h string) {
	var list []string
	for _, w := range wants(g.Hypotheses) {
		list = append(list, fmt.Sprintf("- %s (for %s)", prose(w.text), prose(w.whose)))
	}
	for _, a := range asks(g.Hypotheses) {
		list = append(list, "- to do: "+prose(a))
	}
	if g.Verdict == raftdiag.Healthy {
		for _, what := range append(unshown(g), unstated(g)...) {
			list = append(list, "- "+prose(what))
		}
	}
	if len(list) > maxNotes {
		list = append(list[:maxNotes], fmt.Sprintf("- and %s more", phrase.Count(len(list)-maxNotes)))
	}
	if len(list) > 0 {
		d.block(h+" What was missing", strings.Join(list, "\n"))
	}
}

func (d *document) nodes(g *raftdiag.Group, h string) {
	if len(g.Nodes) == 0 {
		return
	}
	columns := stands(g)
	head := []string{"node", "role"}
	for _, c := range columns {
		head = append(head, strings.Replace(c.name, "last", "last index", 1))
	}
	head = append(head, "")
	var rows []string
	for i := range g.Nodes {
		n := &g.Nodes[i]
		cells := make([]string, len(head))
		switch {
		case i == maxInputs:
			cells[0] = "and " + phrase.Count(len(g.Nodes)-i) + " more"
		case !n.Logged:
			cells[0], cells[1], cells[len(head)-1] = prose(n.Node), "no log", prose(alsoCalled(n))
		default:
			cells[0], cells[1], cells[len(head)-1] = prose(n.Node), prose(n.Role), prose(standing(n))
			for k, c := range columns {
				cells[2+k] = number(c.of(n))
			}
		}
		rows = append(rows, row(cells...))
		if i == maxInputs {
			break
		}
	}
	d.block(h+" Where each node stood at the end of its log", table(head, rows))
}

func (d *document) inputs(r *raftdiag.Report) {
	if list := listLogs(r); len(list) > 0 {
		if len(list) > maxInputs {
			slices.SortStableFunc(list, func(a, b raftdiag.Input) int { return cmp.Compare(trouble(b), trouble(a)) })
		}
		var rows []string
		for i, in := range list {
			if i == maxInputs {
				rows = append(rows, row("and "+phrase.Count(len(list)-i)+" more", "", "", "", "", "", "", ""))
				break
			}
			times := ""
			if in.First != nil && in.Last != nil {
				times = prose(clock(*in.First)) + " to " + prose(until(*in.First, *in.Last))
			}
			remarks := []string{}
			if in.Garbled > 0 {
				remarks = append(remarks, phrase.Count(in.Garbled)+" garbled")
			}
			if in.Unknown > 0 {
				remarks = append(remarks, phrase.Count(in.Unknown)+" of no known node")
			}
			if in.Error != nil {
				remarks = append(remarks, prose("error: "+*in.Error))
			}
			rows = append(rows, row(code(in.Source), prose(deref(in.Node)), prose(cmp.Or(in.Format, "not recognised")), phrase.Count(in.Lines), phrase.Count(in.Events),
				phrase.Count(in.Incarnation), times, strings.Join(remarks, ", ")))
		}
		d.block("## Inputs", table([]string{"source", "node", "format", "lines", "events", "runs", "times", "remarks"}, rows))
	}
	if r.Verdict == nil {
		return
	}
	var list []string
	for i, n := range r.Notes {
		if i == maxNotes {
			list = append(list, fmt.Sprintf("- and %s more", phrase.Count(len(r.Notes)-i)))
			break
		}
		list = append(list, "- "+prose(n))
	}
	if len(list) > 0 {
		d.block(strings.Join(list, "\n"))
	}
}

// trouble is how much is wrong with an input.
func trouble(in raftdiag.Input) int {
	switch {
	case in.Error != nil:
		return 2
	case in.Garbled > 0 || in.Unknown > 0:
		return 1
	}
	return 0
}
