package report

import (
	"cmp"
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
	maxKinds    = 12 // kinds of findings that are shown in full
	maxInputs   = 30
	maxEpisodes = 20
	maxQuotes   = 8 // of one cause or violation
	maxNotes    = 20
)

// Text writes the report for people at a terminal. It begins with the whole
// answer, of which Brief shows what fits on a screen.
func Text(w io.Writer, r *raftdiag.Report, o Options) error {
	p := newPage(o)
	groups := ranked(r)
	p.alone, p.dir = len(groups) == 1, commonDir(listLogs(r))
	switch {
	case r.Verdict == nil:
		p.nothingRead(r)
	case *r.Verdict == raftdiag.Healthy:
		p.head(r)
		p.healthy(groups)
	default:
		p.head(r)
		kinds := classes(groups)
		if len(groups) > 1 {
			p.overview(kinds, sum(groups))
		}
		shown := 0
		for _, k := range kinds {
			if k.verdict == raftdiag.Healthy {
				continue
			}
			if shown++; shown <= maxKinds {
				p.group(k.groups[0], k)
			}
		}
		if shown > maxKinds {
			p.blank()
			p.wrap(nil, sayf(warn, "%s more kinds of findings are not shown; see one with --group NAME, or all in the JSON report.", phrase.Count(shown-maxKinds)))
		}
	}
	if g := headOf(r).group; g != nil {
		p.history(g.History)
	}
	p.harmless(r.Harmless)
	p.inputs(r)
	if len(r.Notes) > 0 && r.Verdict != nil {
		p.title("Notes on the inputs")
		p.notes(r.Notes)
	}
	if o.Version != "" {
		p.blank()
		p.line(say(faint, "raftdiag "+o.Version))
	}
	_, err := io.WriteString(w, p.b.String())
	return err
}

func verdictTone(v raftdiag.RunVerdict) tone {
	switch v {
	case raftdiag.Unsafe, raftdiag.Fault:
		return badStrong
	case raftdiag.Healthy:
		return goodStrong
	}
	return warnStrong
}

// head writes the answer with all its steps, and the verdict. Harmless lines have
// a section of their own.
func (p *page) head(r *raftdiag.Report) {
	h := headOf(r)
	p.headline(h.answer, 0)
	before := ""
	for _, row := range h.rows() {
		if row.Label != answer.LabelHarmless || len(r.Harmless) == 0 {
			p.row(row, row.Label != before, 0)
		}
		before = row.Label
	}
	p.labelled("verdict", 0, say(verdictTone(*r.Verdict), string(*r.Verdict)), after(2, say(normal, findingOf(r))))
}

// findingOf names what the verdict rests on, for raftdiag explain and for searching.
func findingOf(r *raftdiag.Report) string {
	if g, _ := Worst(r); g != nil && g.Verdict != raftdiag.Healthy {
		return headline(g)
	}
	return ""
}

// unsafeFirst is the violation that a group is headed by, if one is. An episode with the
// same cause tells more: since when, and the commands that repair it.
func unsafeFirst(g *raftdiag.Group, e *raftdiag.Episode) *raftdiag.Violation {
	for i := range g.Violations {
		if g.Violations[i].Unsafe {
			return &g.Violations[i]
		}
	}
	if len(g.Violations) > 0 && (e == nil || e.FailurePoint == nil && !slices.ContainsFunc(e.Causes, func(c raftdiag.Cause) bool { return c.Name == g.Violations[0].Name })) {
		return &g.Violations[0]
	}
	return nil
}

// groupName names the group of a report that may be about one group only: logs
// of a system with a single group name none.
func (p *page) groupName(name string) string {
	if name == "" && p.alone {
		return "the cluster"
	}
	return groupName(name)
}

func groupName(name string) string {
	if name == "" {
		return "the group without a name"
	}
	return name
}

// since says when an episode began and ended.
func since(e *raftdiag.Episode) []span {
	var out []span
	if e.Start != nil {
		out = append(out, together(normal, clock(*e.Start)))
	}
	if e.StartAt != nil {
		out = append(out, after(1+len(out), at(e.StartAt.Source, e.StartAt.Line)))
	}
	if len(out) == 0 {
		out = append(out, say(normal, "the beginning of the log"))
	}
	switch took := between(e.Start, e.End); {
	case e.End == nil && e.EndAt == nil:
		out = append(out, after(2, together(normal, "to the end of the log")))
	case took != "":
		out = append(out, after(2, say(normal, "for "+took)))
	case e.EndAt != nil:
		out = append(out, after(2, say(normal, "until")), at(e.EndAt.Source, e.EndAt.Line))
	default:
		out = append(out, after(2, say(normal, "until "+clock(*e.End))))
	}
	return out
}

// title opens a section of the report.
func (p *page) title(text string) {
	p.blank()
	p.line(say(strong, text))
}

// rule opens a group: its name and verdict on a line across the page.
func (p *page) rule(name string, v raftdiag.RunVerdict) {
	verdict := string(v)
	name = cut(p.show(name), p.measure-len(verdict)-10, p.ellipsis())
	fill := max(p.measure-lipgloss.Width(name)-len(verdict)-8, 1)
	p.blank()
	p.line(say(faint, "── "), say(strong, name), say(faint, " "+strings.Repeat("─", fill)+" "), say(verdictTone(v), verdict), say(faint, " ──"))
}

// overview counts the groups by what is wrong with them.
func (p *page) overview(kinds []class, total int) {
	p.title(phrase.Count(total) + " groups")
	for i, k := range kinds {
		if i == 2*maxKinds {
			p.line(sayf(faint, "  and %s more kinds", phrase.Count(len(kinds)-i)))
			break
		}
		names := make([]string, 0, 5)
		for _, g := range k.groups {
			if len(names) == 5 {
				names = append(names, "...")
				break
			}
			names = append(names, cmp.Or(g.Group, "(no name)"))
		}
		if k.verdict == raftdiag.Healthy {
			p.wrap([]span{say(normal, "  "), say(good, pad("healthy", 11))}, sayf(normal, "%s %s", phrase.Count(k.size()), plural(k.size(), "group", "groups")))
			continue
		}
		p.wrap([]span{say(normal, "  "), say(verdictTone(k.verdict), pad(string(k.verdict), 11))},
			say(normal, k.title), after(3, together(strong, phrase.Count(k.size())+" "+plural(k.size(), "group", "groups"))), after(3, say(faint, strings.Join(names, ", "))))
	}
}

// group writes all about one group, which stands for its class.
func (p *page) group(g *raftdiag.Group, k class) {
	p.rule(p.groupName(g.Group), g.Verdict)
	if others := k.size() - 1; others > 0 {
		p.wrap([]span{say(normal, "  ")}, sayf(faint, "The same in %s more %s; see one with --group NAME.", phrase.Count(others), plural(others, "group", "groups")))
	}
	seen := map[raftdiag.Where]bool{}
	for _, v := range g.Violations {
		p.blank()
		p.line(say(badStrong, "  Impossible state"), say(strong, "  "+v.Name), say(faint, whom(v.Nodes)))
		p.wrap([]span{say(normal, "    ")}, say(normal, v.Summary))
		p.quotes(v.Evidence, seen, maxQuotes)
		p.paperRule(v.Rule)
		p.remedy(v.Remedy)
	}
	e := worst(g)
	if e != nil {
		p.episode(g, e, seen)
	}
	p.reigns(g)
	p.hypotheses(g, e)
	p.missing(g.Hypotheses)
	p.question(toDecide(g))
	p.episodes(g, e)
	if len(g.Notes) > 0 {
		p.section("Notes")
		for i, n := range g.Notes {
			if i == maxNotes {
				p.line(sayf(faint, "    and %s more", phrase.Count(len(g.Notes)-i)))
				break
			}
			p.wrap([]span{say(normal, "    ")}, say(strong, n.Name), after(2, say(normal, n.Summary)))
			p.quotes(n.Evidence, seen, 2)
		}
	}
	p.nodes(g)
}

func whom(ids []string) string {
	if len(ids) == 0 {
		return ""
	}
	return "  " + phrase.Nodes(ids)
}

func (p *page) section(name string) {
	p.blank()
	p.wrap([]span{say(normal, "  ")}, say(strong, name))
}

func (p *page) remedy(text string) {
	if text != "" {
		p.wrap([]span{say(good, "    do  ")}, say(normal, text))
	}
}

func (p *page) episode(g *raftdiag.Group, e *raftdiag.Episode, seen map[raftdiag.Where]bool) {
	p.blank()
	if !slices.ContainsFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Summary == e.Summary }) {
		p.wrap([]span{say(normal, "  ")}, say(strong, e.Summary))
	}
	p.wrap([]span{say(normal, "  ")}, append([]span{say(faint, impact(e)+", since")}, since(e)...)...)
	if answer.FollowsEntry(e) {
		p.blank()
		pic := draw(e)
		p.picture(pic, 2)
		p.blank()
		p.legend(pic, 2)
	}
	if len(e.Causes) > 0 {
		p.section(plural(len(e.Causes), "Cause", "Causes, best first"))
		for i, c := range e.Causes {
			if i > 0 {
				p.blank()
			}
			name := []span{say(strong, c.Name), after(2, say(faint, strings.TrimSpace(whom(c.Nodes))))}
			if told(g.Violations, c) {
				p.wrap([]span{say(normal, "    ")}, append(name, after(2, say(normal, "the impossible state above")))...)
				continue
			}
			p.wrap([]span{say(normal, "    ")}, name...)
			if i > 0 || !repeats(e, c) {
				p.wrap([]span{say(normal, "    ")}, say(normal, c.Summary))
			}
			p.quotes(c.Evidence, seen, maxQuotes)
			p.paperRule(c.Rule)
			p.remedy(c.Remedy)
		}
	}
	if len(e.Causes) == 0 || e.Causes[0].Remedy != e.Remedy {
		if e.Remedy != "" && remedyOf(g.Violations) != e.Remedy {
			p.section("What to do")
			p.wrap([]span{say(normal, "    ")}, say(normal, e.Remedy))
		}
	}
	p.remedies(repairs(e))
	p.suspects(e)
	p.places(e, seen)
}

func (p *page) paperRule(rule string) {
	if rule != "" {
		p.wrap([]span{say(faint, "    Rule: ")}, say(normal, rule))
	}
}

// remedies writes ways to mend the causes, with their commands whole so that they
// can be copied.
func (p *page) remedies(list []raftdiag.Remedy) {
	if len(list) == 0 {
		return
	}
	p.section("How to repair it, the safest first")
	for i, m := range list {
		if i > 0 {
			p.blank()
		}
		title := []span{say(strong, m.Title)}
		if m.Cause != "" {
			title = append(title, after(2, say(faint, "("+m.Cause+")")))
		}
		p.wrap([]span{sayf(normal, "    %d. ", i+1)}, title...)
		for _, x := range []struct {
			name, text string
			tone       tone
		}{{"destroys", m.Destroys, bad}, {"not when", m.NotWhen, warn}, {"keep", m.Keep, normal}, {"versions", m.Versions, normal}, {"origin", originOf(&m), faint}} {
			if x.text != "" {
				p.wrap([]span{say(x.tone, "       "+pad(x.name, 10))}, say(normal, x.text))
			}
		}
		for _, s := range m.Steps {
			does := s.Does
			if s.Destroys != "" {
				does += "; destroys " + s.Destroys
			}
			if s.Run == "" {
				p.wrap([]span{say(normal, "       - ")}, say(normal, does))
				continue
			}
			for line := range strings.SplitSeq(s.Run, "\n") {
				p.line(say(normal, "       "), span{text: Safe(line), tone: good, whole: true})
			}
			p.wrap([]span{say(normal, "           ")}, say(normal, does))
		}
		if m.Source != "" {
			p.line(say(normal, "       "), span{text: "see " + Safe(m.Source), tone: faint, whole: true})
		}
	}
}

// harmless writes lines that look alarming and are not the cause.
func (p *page) harmless(list []raftdiag.Harmless) {
	if len(list) == 0 {
		return
	}
	p.title("Alarming lines that are not the cause")
	for i, h := range list {
		if i == maxNotes {
			p.line(sayf(faint, "  and %s more", phrase.Count(len(list)-i)))
			return
		}
		why := h.Why
		if h.Unless != "" {
			why += "; it counts if " + h.Unless
		}
		p.wrap([]span{say(faint, "  - ")}, say(strong, h.Kind), after(2, sayf(normal, "%s %s:", phrase.Count(h.Times), plural(int(h.Times), "time", "times"))),
			say(normal, why), after(2, at(h.First.Source, h.First.Line)))
	}
}

// told reports whether a cause is an impossible state that stands above it.
func told(states []raftdiag.Violation, c raftdiag.Cause) bool {
	return slices.ContainsFunc(states, func(v raftdiag.Violation) bool { return v.Name == c.Name && v.Summary == c.Summary })
}

func remedyOf(states []raftdiag.Violation) string {
	if len(states) > 0 {
		return states[0].Remedy
	}
	return ""
}

// suspects writes the scores of an open question.
func (p *page) suspects(e *raftdiag.Episode) {
	if e.FailurePoint != nil || len(e.Suspects) == 0 {
		return
	}
	p.section("Suspects, best first")
	for _, x := range e.Suspects {
		bar := strings.Repeat("━", int(min(max(x.Score, 0), 1)*20+0.5))
		p.line(say(normal, "    "), sayf(normal, "%-20s", answer.WithID(x.Name)), sayf(normal, "  %.2f  ", x.Score), say(warn, bar))
	}
}

// places tells how far the entry came with each voter.
func (p *page) places(e *raftdiag.Episode, seen map[raftdiag.Where]bool) {
	if len(e.Followers) == 0 {
		return
	}
	p.section("How far it came with each node")
	for _, f := range sortedPlaces(e.Followers) {
		name := phrase.Node(f.Node)
		if f.Leader {
			name = "leader " + f.Node
		}
		m := unknown
		status := f.Status
		switch f.Status {
		case "passed":
			m, status = passed, "holds it"
		case "blocked":
			m, status = blocked, "stopped before "+f.Gate
		case "down":
			m, status = down, "down, stopped before "+f.Gate
		case "late":
			m, status = late, "late at "+f.Gate
		case "unknown":
			status = "not known from " + f.Gate + " on"
		}
		line := []span{say(strong, name), after(2, say(m.tone(), status+mid(f.Summary)))}
		if f.Summary != "" {
			line = append(line, say(normal, f.Summary))
		}
		var cited []raftdiag.Quote
		for _, q := range f.Evidence {
			if seen[raftdiag.Where{Source: q.Source, Line: q.Line}] {
				cited = append(cited, q)
			}
		}
		if !f.Logged && f.Status != "unknown" { // where it is unknown, the summary says why
			line = append(line, say(faint, "(its own log is not among the inputs)"))
		}
		if m == passed && len(cited) == 0 {
			cited = f.Evidence[:min(len(f.Evidence), 1)]
		}
		for i, q := range cited {
			line = append(line, after(2-min(i, 1), at(q.Source, q.Line)))
		}
		p.wrap([]span{say(normal, "    "), say(strongly(m), m.glyph()), say(normal, " ")}, line...)
		if m != passed {
			p.quotes(f.Evidence, seen, 4)
		}
	}
}

func mid(next string) string {
	if next == "" {
		return ""
	}
	return ":"
}

// quotes writes lines of evidence that were not written yet, at most limit.
func (p *page) quotes(list []raftdiag.Quote, seen map[raftdiag.Where]bool, limit int) {
	var fresh []raftdiag.Quote
	for _, q := range list {
		if w := (raftdiag.Where{Source: q.Source, Line: q.Line}); !seen[w] {
			fresh = append(fresh, q)
			seen[w] = true
		}
	}
	for i, q := range fresh {
		if i == limit {
			n := len(fresh) - i
			p.line(sayf(faint, "      and %s more %s in the JSON report", phrase.Count(n), plural(n, "line", "lines")))
			return
		}
		p.wrap([]span{say(normal, "      ")}, at(q.Source, q.Line), after(2, say(faint, q.Says)))
		if text := strings.TrimSpace(Safe(q.Text)); text != "" {
			p.quoted(text)
		}
	}
}

// quoted writes a log line behind a gutter, over two lines at most, or three
// where the page is narrow: what a line says comes after its prefix.
func (p *page) quoted(text string) {
	const gutter = "      │ "
	most := 2
	if p.width < 100 {
		most = 3
	}
	width := p.width - lipgloss.Width(gutter)
	if whole := text; len(whole) > width {
		for room := most * width; room > width/2; room -= max(width/8, 1) { // words end before the edge
			if text = logtext.Abridge(whole, room); len(text) > 4*most*width || len(p.lay(width, []span{say(normal, text)})) <= most {
				break
			}
		}
	}
	if room := p.width - len(gutter) + 2; len(text) > 4*room {
		text = prefix(p.show(text), 4*room)
	}
	lines := p.lay(width, []span{say(normal, text)})
	for i, l := range lines {
		if i == most-1 && len(lines) > most {
			l = p.cutWords(l, width)
		}
		words := make([]string, len(l))
		for k, w := range l {
			words[k] = w.text
		}
		p.line(say(faint, gutter), say(normal, strings.Join(words, " ")))
		if i == most-1 {
			return
		}
	}
}

// reigns tells who led in which term, where no entry can be followed.
func (p *page) reigns(g *raftdiag.Group) {
	list, left := reigns(g)
	if len(list) == 0 {
		return
	}
	p.section("Who led")
	terms, names := 0, 0
	for _, t := range list {
		terms, names = max(terms, len(t.term)), max(names, lipgloss.Width(p.show(t.who)))
	}
	names = min(names, p.width/3)
	for i, t := range list {
		if i == reignsFirst && left > 0 {
			p.line(sayf(faint, "    and %s more terms", phrase.Count(left)))
		}
		who := []span{say(strong, t.who)}
		label := []span{sayf(normal, "    term %*s  ", terms, t.term)}
		if w := lipgloss.Width(p.show(t.who)); w <= names {
			label, who = append(label, say(strong, pad(p.show(t.who), names+2))), nil
		}
		if t.Ended != "" {
			who = append(who, after(2, say(normal, t.Ended)))
		}
		if t.At != nil && p.width >= 72 {
			who = append(who, after(2, at(t.At.Source, t.At.Line)))
		}
		p.wrap(label, who...)
		if t.At != nil && p.width < 72 {
			p.wrap([]span{say(normal, "      ")}, at(t.At.Source, t.At.Line))
		}
	}
}

// hypotheses writes the table of all hypotheses.
func (p *page) hypotheses(g *raftdiag.Group, e *raftdiag.Episode) {
	if len(g.Hypotheses) == 0 {
		return
	}
	p.section("Hypotheses")
	before := ""
	alike, why := alikeUnknown(g.Hypotheses)
	for _, f := range g.Hypotheses {
		if why != "" && f.Verdict == raftdiag.Unknown && f.Summary == why {
			continue
		}
		word, t, m := verdictWords(g, e, &f), faint, "·"
		switch f.Verdict {
		case raftdiag.Confirmed:
			t, m = badStrong, "✗"
		case raftdiag.Unknown:
			t, m = warn, "?"
		}
		reason := f.Summary
		if e != nil && f.Verdict == raftdiag.Confirmed && reason == e.Summary {
			reason = "see the summary"
		}
		line := []span{say(normal, reason)}
		switch {
		case reason == before && reason != "" && f.Verdict != raftdiag.Confirmed:
			line[0].text = "the same"
		default:
			before = reason
		}
		if f.Verdict == raftdiag.RuledOut {
			line[0].tone = faint
			if len(f.Evidence) > 0 {
				line = append(line, after(2, at(f.Evidence[0].Source, f.Evidence[0].Line)))
			}
		}
		id := deref(f.ID)
		label := []span{say(normal, "    "), say(t, m+" "+pad(word, 12)), say(normal, pad(id, 3)), say(strong, pad(f.Name, 18))}
		if f.Verdict == raftdiag.RuledOut {
			label[3].tone = normal
		}
		if p.width < 72 {
			p.line(label...)
			p.wrap([]span{say(normal, "      ")}, line...)
			continue
		}
		p.wrap(label, line...)
	}
	if why != "" {
		p.wrap([]span{say(normal, "    "), say(warn, "? "+pad("unknown", 12))}, append(listed(alike, ":"), say(normal, why))...)
	}
}

// listed are names that stay in one piece each, with an end behind the last.
func listed(names []string, end string) []span {
	var out []span
	for i, n := range names {
		if i < len(names)-1 {
			n += ","
		} else {
			n += end
		}
		out = append(out, together(normal, n))
	}
	return out
}

// missing writes what would settle the open questions.
func (p *page) missing(findings []raftdiag.Finding) {
	list, do := wants(findings), asks(findings)
	if len(list)+len(do) == 0 {
		return
	}
	p.section("What was missing")
	for i, w := range list {
		if i == maxNotes {
			p.line(sayf(faint, "    and %s more", phrase.Count(len(list)-i)))
			break
		}
		p.wrap([]span{say(warn, "    ? ")}, say(normal, w.text), after(2, sayf(faint, "for %s", w.forWhom())))
	}
	for i, d := range do {
		if i == maxNotes {
			break
		}
		p.wrap([]span{say(good, "    do  ")}, say(normal, d))
	}
}

// episodes writes the other episodes in brief, the newest first.
func (p *page) episodes(g *raftdiag.Group, shown *raftdiag.Episode) {
	if len(g.Episodes) < 2 {
		return
	}
	p.section(phrase.Count(len(g.Episodes)-1) + plural(len(g.Episodes)-1, " other episode", " other episodes"))
	n := 0
	for i := range slices.Backward(g.Episodes) {
		e := &g.Episodes[i]
		if e == shown {
			continue
		}
		if n++; n > maxEpisodes {
			p.line(sayf(faint, "    and %s more in the JSON report", phrase.Count(len(g.Episodes)-1-maxEpisodes)))
			break
		}
		t := warn
		if e.FailurePoint != nil {
			t = bad
		}
		line := []span{say(t, episodeTitle(e)+",")}
		if e.Leader != nil {
			line = append(line, sayf(normal, "leader %s,", *e.Leader))
		}
		if e.Term != nil {
			line = append(line, sayf(normal, "term %s,", number(e.Term)))
		}
		if e.Index != nil {
			line = append(line, sayf(normal, "entry %s,", number(e.Index)))
		}
		line = append(line, say(normal, impact(e)+", since"))
		line = append(line, since(e)...)
		p.wrap([]span{say(faint, "    - ")}, line...)
	}
}

// nodes tells where each node stood at the end of its log.
func (p *page) nodes(g *raftdiag.Group) {
	if len(g.Nodes) == 0 {
		return
	}
	p.section("Where each node stood at the end of its log")
	columns := stands(g)
	rows := [][]string{{"node", "role"}}
	for _, c := range columns {
		rows[0] = append(rows[0], c.name)
	}
	for i := range g.Nodes {
		n := &g.Nodes[i]
		r := make([]string, len(rows[0]))
		if r[0], r[1] = n.Node, "no log"; n.Logged {
			r[1] = n.Role
			for k, c := range columns {
				r[2+k] = number(c.of(n))
			}
		}
		rows = append(rows, r)
	}
	widths := make([]int, len(rows[0]))
	for _, r := range rows {
		for i := range r {
			r[i] = cut(p.show(r[i]), 22, p.ellipsis())
			widths[i] = max(widths[i], lipgloss.Width(r[i]))
		}
	}
	for k, r := range rows {
		line := "    "
		for i, c := range r {
			if i < 2 {
				line += pad(c, widths[i]) + "  "
			} else {
				line += strings.Repeat(" ", widths[i]-lipgloss.Width(c)) + c + "  "
			}
		}
		t, more := normal, ""
		if k == 0 {
			t = faint
		} else if n := &g.Nodes[k-1]; n.Logged || p.width >= 80 {
			more = standing(n)
		}
		if lipgloss.Width(line) > p.width {
			p.wrap([]span{say(normal, "    ")}, say(t, strings.Join(r, " ")), say(faint, more))
			continue
		}
		if p.width-lipgloss.Width(line) < 24 || lipgloss.Width(line) > p.width/2 {
			p.line(say(t, line), say(faint, more))
			continue
		}
		p.flow([]span{say(t, line)}, p.width, 0, say(faint, more))
	}
}

func (p *page) notes(list []string) {
	for i, n := range list {
		if i == maxNotes {
			p.line(sayf(faint, "  and %s more", phrase.Count(len(list)-i)))
			return
		}
		p.wrap([]span{say(faint, "  - ")}, say(normal, n))
	}
}

// originOf says whether a drill has run a remedy. Advice that is no procedure has no origin.
func originOf(m *raftdiag.Remedy) string {
	if m.Tried == "" && m.Source == "" && m.Destroys == "" {
		return ""
	}
	return m.Origin()
}
