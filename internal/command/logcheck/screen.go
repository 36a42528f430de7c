package logcheck

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// screenRows leaves room for two prompts on a terminal of 24 rows.
const screenRows = 22

// A layout says how much of a result is shown.
type layout struct {
	isFull          bool
	mistakes, hints int // how many
	quoteRows       int // for one line of a log; 0 means all
	hasNodes        bool
	hasLegend       bool
	hasBugs         bool
	hasHintQuotes   bool
	hasMissing      bool
	isCompact       bool // without the blank rows that matter least
}

// Screen writes what fits on one screen. o.Command and o.Arguments, if set, are offered as the way to see the rest.
func (r *Result) Screen(w io.Writer, o report.Options) error {
	l := r.wholeLayout()
	l.quoteRows = 2

	// The author of a mapping needs a row for each rule, so those come on top.
	room := screenRows
	if r.Mapping != nil {
		table := newPage(o)
		r.Mapping.write(table, false)
		room += len(table.rows)
	}

	rows := r.render(l, o)
	for len(rows) > room && l.shorten() {
		rows = r.render(l, o)
	}

	// The last part that was dropped may have made room for the blank rows.
	l.isCompact = false
	if spaced := r.render(l, o); len(spaced) <= room {
		rows = spaced
	}
	return writeRows(w, rows)
}

// Text writes everything.
func (r *Result) Text(w io.Writer, o report.Options) error {
	l := r.wholeLayout()
	l.isFull = true
	return writeRows(w, r.render(l, o))
}

// Findings writes what it takes to revise a mapping: its rules, and all mistakes and hints.
func (r *Result) Findings(w io.Writer, o report.Options) error {
	findings := *r
	findings.Missing = nil

	l := r.wholeLayout()
	l.isCompact, l.hasBugs = true, false
	return writeRows(w, findings.render(l, o))
}

func (r *Result) wholeLayout() layout {
	hasNodes := r.Mapping == nil // the rules take their place
	return layout{mistakes: len(r.Mistakes), hints: len(r.Hints), hasNodes: hasNodes, hasLegend: true, hasHintQuotes: true, hasMissing: true,
		hasBugs: len(r.Mistakes) == 0}
}

func writeRows(w io.Writer, rows []string) error {
	_, err := io.WriteString(w, strings.Join(rows, "\n")+"\n")
	return err
}

// shorten drops the least useful part, and reports whether there was one.
func (l *layout) shorten() bool {
	switch {
	case l.hasLegend:
		l.hasLegend = false
	case l.hasHintQuotes:
		l.hasHintQuotes = false
	case !l.isCompact:
		l.isCompact = true
	case l.hasBugs:
		l.hasBugs = false
	case l.hints > 1, l.hints > 0 && l.mistakes > 0:
		l.hints--
	case l.hasMissing && l.mistakes > 0:
		l.hasMissing = false
	case l.quoteRows > 1:
		l.quoteRows--
	case l.hasNodes && l.mistakes > 1:
		l.hasNodes = false
	case l.mistakes > 1:
		l.mistakes--
	case l.hints > 0:
		l.hints--
	default:
		return false
	}
	return true
}

func (r *Result) render(l layout, o report.Options) []string {
	p := newPage(o)
	separate := func() {
		if !l.isCompact {
			p.blank()
		}
	}
	r.writeHeadline(p)

	p.blank()
	isFolded := false
	if r.Mapping != nil {
		r.Mapping.write(p, l.isFull)
	} else {
		isFolded = r.writeNodes(p, l)
	}
	if len(r.Nodes) > 0 {
		separate()
		r.writeHypotheses(p)
	}
	if l.hasBugs {
		r.writeBugClasses(p, l.isFull)
	}

	dir := r.sharedDir()
	for _, f := range r.Mistakes[:l.mistakes] {
		p.blank()
		f.write(p, bad, "Mistake: ", f.Evidence, dir, l)
	}
	for i, f := range r.Hints[:l.hints] {
		if i == 0 {
			p.blank()
		}
		separate()
		quotes := f.Evidence
		if !l.hasHintQuotes {
			quotes = nil
		}
		f.write(p, warn, "Hint: ", quotes, dir, l)
	}

	if r.Missing != nil && l.hasMissing {
		if l.hints == 0 {
			p.blank()
		}
		separate()
		r.Missing.write(p)
	}

	separate()
	r.writeMore(p, l, o, isFolded)
	if n := len(p.rows); p.rows[n-1] == "" {
		return p.rows[:n-1]
	}
	return p.rows
}

func (r *Result) writeHeadline(p *page) {
	read := fmt.Sprintf("%s of %s", countLines(r.Lines), phrase.CountOf(len(r.Nodes), "node"))
	if r.Groups > 1 {
		read += fmt.Sprintf(" in %s groups", phrase.Count(r.Groups))
	}
	if r.Seconds > 0 && len(r.Mistakes) == 0 { // the row has no room for both
		read += ", over " + phrase.Duration(time.Duration(r.Seconds*float64(time.Second)))
	}

	subject := "logging"
	if r.Mapping != nil {
		subject = "mapping"
	}

	// A bare OK would read as the state of the cluster, as it is on the screen of analyze.
	t, label, text := good, strings.ToUpper(subject)+" OK", "No mistakes in "+read+"."
	switch n := len(r.Mistakes); {
	case n > 0:
		t, label, text = bad, "FAIL", phrase.CountOf(n, "mistake")+" in the "+subject
		if slices.ContainsFunc(r.Mistakes, mayBeOfProgram) {
			text += " or in the program"
		}
		if r.Lines > 0 {
			text += " (" + read + ")"
		}
		text += "."
	case r.Lines == 0:
		t, label, text = warn, "UNKNOWN", "These logs have none of the statements."
	case len(r.WithoutStatements) > 0, slices.Contains(r.Guessed, stage.Sending.Text) || slices.Contains(r.Guessed, stage.Received.Text):
		t, label, text = warn, "UNKNOWN", "No logging mistakes found in "+read+"."
	}

	indent := len(label) + 2
	p.wrap(t, label+"  ", text, indent, 0)
	note := func(text string) { p.wrap(plain, strings.Repeat(" ", indent), text, indent, 0) }

	if n := len(r.WithoutStatements); n > 0 {
		const mostNames = 3
		names := slices.Clone(r.WithoutStatements[:min(n, mostNames)])
		if n > mostNames {
			names = append(names, phrase.CountOf(n-mostNames, "other log"))
		}
		note("No statement was read in " + phrase.List(names) + ".")
	}
	if len(r.Guessed) > 0 {
		note("Guessed from other words, not read as documented statements: " + strings.Join(r.Guessed, ", ") + ".")
	}

	mayHideFault := r.Missing != nil && r.Lines > 0 && (r.Run == nil || r.Run.State != model.Fine)
	if fault := r.Run.describeFault(); fault != "" {
		note(fault)
	} else if mayHideFault || slices.ContainsFunc(slices.Concat(r.Mistakes, r.Hints), mayBeOfProgram) {
		note("check wants a healthy run: a fault can look like bad logging.")
	}
}

func mayBeOfProgram(f Finding) bool { return f.Otherwise != "" }

// writeHypotheses writes one row for the hypotheses that can be decided, one for those that a mistake affects, and one for the rest.
func (r *Result) writeHypotheses(p *page) {
	var decided, affected, open, needs []string
	for _, h := range r.Hypotheses {
		if h.IsDecidable {
			decided = append(decided, h.ID+" "+h.Step)
			continue
		}

		if len(h.AffectedBy) > 0 {
			affected = append(affected, h.ID)
			continue
		}

		open = append(open, h.ID)
		for _, need := range h.Needs {
			if !slices.Contains(needs, need) {
				needs = append(needs, need)
			}
		}
	}

	if len(decided) > 0 {
		p.wrap(good, "  ✓ ", "Can decide "+phrase.List(decided)+".", 4, 0)
	}
	if len(affected) > 0 {
		until := phrase.Plural(len(r.Mistakes), "the mistake is", "the mistakes are")
		p.wrap(bad, "  ✗ ", fmt.Sprintf("Do not rely on %s until %s fixed.", phrase.Or(affected), until), 4, 0)
	}
	if len(open) > 0 {
		p.wrap(warn, "  ? ", fmt.Sprintf("%s may stay undecided without %s.", phrase.List(open), phrase.List(needs)), 4, 0)
	}
}

func (f Finding) write(p *page, t tone, label string, quotes []Quote, dir string, l layout) {
	text := f.Text
	if f.Group != "" {
		text = strings.TrimSuffix(text, ".") + " (group " + f.Group + ")."
	}
	p.wrap(t, label, text, 2, 0)

	var places []string
	width := 0
	for _, q := range quotes {
		places = append(places, fmt.Sprintf("%s:%d", strings.TrimPrefix(q.Source, dir), q.Line))
		width = max(width, ansi.StringWidth(p.show(places[len(places)-1])))
	}
	for i, q := range quotes {
		text := q.Text
		if !q.isFlat {
			text = stripPrefix(text)
		}

		// A long file name gets a row of its own, since it would leave too little room for the line.
		if indent := width + 4; 5*indent <= 2*p.width {
			p.wrap(place, termtext.Pad("  "+p.show(places[i]), indent), text, indent, l.quoteRows)
		} else {
			p.line(place, "  "+places[i])
			p.wrap(plain, "    ", text, 4, l.quoteRows)
		}
	}

	remedy := f.Remedy
	if f.Otherwise != "" {
		remedy += " If the lines are right, " + f.Otherwise + "."
	}
	p.wrap(strong, "  Fix: ", remedy, 7, 0)
}

// stripPrefix returns a line as its text and its fields, without the time, the level and the name of the logger.
func stripPrefix(line string) string {
	text := logtext.Essence(line)
	for _, s := range stage.All {
		before, after, ok := strings.Cut(text, s.Text+" ")
		if isPrefix := !strings.ContainsAny(before, "={"); ok && isPrefix {
			return s.Text + " " + flatten(after)
		}
	}
	return text
}

// member matches a key of a JSON object with what surrounds it, and a value that needs no quotes.
var member = regexp.MustCompile(`(^\{|, ?)?"(\w+)": ?(?:"([^"\\ ]*)")?`)

// flatten prints the JSON object behind a text as key=value, which can be wrapped. Other fields are returned as they are.
func flatten(fields string) string {
	if !strings.HasPrefix(fields, `{"`) {
		return fields
	}

	flat := member.ReplaceAllString(strings.TrimSuffix(fields, "}"), " $2=$3")
	return strings.ReplaceAll(strings.TrimSpace(flat), "{ ", "{")
}

// sharedDir returns the directory of all quoted files, with its separator.
func (r *Result) sharedDir() string {
	parent := func(name string) string { return name[:strings.LastIndexAny(name, `/\`)+1] }

	dir := ""
	for i, q := range r.quotes() {
		if i == 0 {
			dir = parent(q.Source)
		}
		for !strings.HasPrefix(q.Source, dir) {
			dir = parent(dir[:len(dir)-1])
		}
	}

	// A short one stays, since it may be all that tells the nodes apart, as in node1/raft.log.
	const longDir = 24
	if len(dir) < longDir {
		return ""
	}
	return parent(dir[:len(dir)-1])
}

func (m *Missing) write(p *page) {
	name := `"` + m.Statement + `"`
	if m.Type != "" {
		name += " for " + m.Type
	}

	p.wrap(strong, "Next step: ", fmt.Sprintf("if the program lacks it, log %s %s. It shows %s.", name, m.Where, m.Adds), 2, 0)
	for line := range strings.SplitSeq(m.Code, "\n") {
		p.line(plain, "    "+strings.ReplaceAll(line, "\t", "    "))
	}
}

// writeMore writes the commands that show what the screen omits.
func (r *Result) writeMore(p *page, l layout, o report.Options, areNodesFolded bool) {
	var omitted []string
	if n := len(r.Mistakes) - l.mistakes; n > 0 {
		omitted = append(omitted, phrase.CountOf(n, "more mistake"))
	}
	if n := len(r.Hints) - l.hints; n > 0 {
		omitted = append(omitted, phrase.CountOf(n, phrase.Plural(min(l.hints, 1), "more hint", "hint")))
	}
	if r.Missing != nil && !l.hasMissing {
		omitted = append(omitted, "a missing statement")
	}
	if areNodesFolded {
		omitted = append(omitted, "each node")
	}
	if r.Mapping != nil && !l.isFull && o.Command != "" {
		omitted = append(omitted, "each rule's line")
	}

	if r.Missing != nil && l.hasMissing {
		p.wrap(strong, "All statements: ", "raftdiag explain logging "+r.Missing.Guide, 2, 0)
	}
	if len(omitted) > 0 {
		label, command := "For "+phrase.List(omitted)+":", strings.TrimSpace(cmp.Or(o.Command, "raftdiag check")+" --full "+o.Arguments)
		if len(label)+1+len(command) <= p.width {
			p.wrap(strong, label+" ", command, 2, 0)
		} else { // the command stays in one piece, so that it can be copied
			p.wrap(plain, "", label, 2, 0)
			p.line(plain, "  "+command)
		}
	}
}
