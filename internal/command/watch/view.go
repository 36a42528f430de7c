package watch

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A tone is the semantic style of a text, which determines its colour.
type tone string

const (
	normal tone = ""
	strong tone = "1"
	faint  tone = "2"
	bad    tone = "1;31"
	warn   tone = "1;33"
	good   tone = "1;32"
)

func toneOf(v model.RunVerdict) tone {
	switch v {
	case model.Unsafe, model.Fault:
		return bad
	case model.Healthy:
		return good
	}
	return warn
}

// A view renders an update for a terminal of a given size.
type view struct {
	width, height int
	color, ascii  bool
	lines         []string
}

// styled formats sanitised text in the colour of t.
func (v *view) styled(t tone, format string, args ...any) string {
	text := report.Safe(fmt.Sprintf(format, args...))
	if !v.color || t == normal || text == "" {
		return text
	}
	return "\x1b[" + string(t) + "m" + text + "\x1b[0m"
}

// addLine adds a line, cut to the width.
func (v *view) addLine(parts ...string) {
	v.lines = append(v.lines, ansi.Truncate(strings.Join(parts, ""), v.width, v.ellipsis()))
}

func (v *view) ellipsis() string {
	if v.ascii {
		return "..."
	}
	return "…"
}

// rowsLeft returns the number of free rows above the last one.
func (v *view) rowsLeft() int { return v.height - 1 - len(v.lines) }

// renderScreen returns the lines of a screen: at most height.
func renderScreen(u Update, notes []string, now time.Time, width, height int, color bool) []string {
	v := &view{width: max(width, 1), height: max(height, 1), color: color, ascii: logtext.NeedsASCII(os.Getenv)}
	if u.diagnosis == nil || u.Report == nil || u.Report.Verdict == nil {
		v.addLine(v.styled(strong, "raftdiag watch"))
		if u.diagnosis == nil {
			v.addLine("Reading the logs")
		} else {
			v.addLine("No line recognised yet")
		}
		if u.diagnosis != nil && u.Err != nil && !errors.Is(u.Err, diagnose.ErrNothingRead) {
			v.addLine(v.styled(normal, "%v", u.Err))
		}
	} else {
		v.writeDiagnosis(u, now)
	}

	notes = slices.Concat(notes, u.Notes())
	if len(notes) > 0 && v.rowsLeft() > 1 {
		v.addLine()
		for _, n := range notes[:min(len(notes), v.rowsLeft())] {
			v.addLine(v.styled(faint, "%s", n))
		}
	}

	v.lines = v.lines[:min(len(v.lines), v.height-1)]
	keys := "Ctrl-C"
	if canReadKeys(u) {
		keys = "q or Ctrl-C"
	}

	v.addLine(v.styled(faint, "Press %s to quit. Full report: raftdiag analyze --full LOGS", keys))
	return v.lines[:min(len(v.lines), v.height)]
}

func (v *view) writeDiagnosis(u Update, now time.Time) {
	r, end := redact.ShownReport(u.Report), newestLineTime(u.Report)
	list := u.incidents
	if list == nil {
		list = listIncidents(r)
	}

	var open, over []incident
	for _, x := range list {
		if x.Open || x.State {
			open = append(open, x)
		} else {
			over = append(over, x)
		}
	}

	slices.SortStableFunc(open, func(a, b incident) int {
		switch {
		case a.Verdict.Worse(b.Verdict):
			return -1
		case b.Verdict.Worse(a.Verdict):
			return 1
		}
		return 0
	})

	a, g := answer.OfReport(r)
	v.writeStatus(u, end, now)
	if label, text := u.warning(now); label != "" {
		for i, part := range v.wrap(text, 2) {
			v.addLine(v.styled(warn, "%-*s", fieldIndent, []screen.Label{label, ""}[i]), v.styled(strong, "%s", part))
		}
	}
	if u.Silent != nil {
		v.addLine(v.styled(faint, "Last known state:"))
	}

	if nodes := campaigningNodes(r); len(nodes) > 0 && a.State != model.Down {
		v.addLine(v.styled(warn, "No leader is known to %s.", screen.WithHexIDs(nil, r).Replace(strings.Join(nodes, ", "))))
	}

	v.writeAnswer(u, a, g, now)

	open = slices.DeleteFunc(open, func(x incident) bool { return x.isMain && slices.Contains(x.Groups, a.Group) })
	if len(open) > 0 && v.rowsLeft() > 2 {
		v.addLine()
		v.addLine(v.styled(strong, "Other open incidents"))
		for _, x := range open {
			v.writeIncident(&x, end)
		}
	}

	if len(over) > 0 && v.rowsLeft() > 2 {
		v.addLine()
		v.addLine(v.styled(strong, "Past incidents"), v.styled(faint, "  (newest first)"))
		for _, x := range slices.Backward(over) {
			if v.rowsLeft() < 1 {
				return
			}
			v.addLine(v.styled(normal, "%s", formatTimeOfDay(x.Start, end)), "  ",
				v.styled(toneOf(x.Verdict), "%-9s", x.formatLabel()),
				v.styled(normal, "  %s%s%s", formatIncidentDuration(&x), x.formatGroups(), x.What))
		}
	}
}

// writeAnswer writes the first screen and one table of the members. An answer that may be outdated gives way to the reason for that.
func (v *view) writeAnswer(u Update, a *model.Answer, g *model.Group, now time.Time) {
	r, quiet := u.Report, now.Sub(u.Newest)
	if !u.Newest.IsZero() && screen.IsOutdated(r, a, quiet) {
		v.writeGroups(u, g)
		return
	}

	isStale := quiet > minSilence || !u.Settled
	v.writeFirstScreen(r, v.color && !(isStale && answer.IsAllClear(a))) // an all-clear that may be outdated is not green
	if u.lacksStart {
		v.addLine(v.styled(normal, "It began at %s, before the lines that are kept.", phrase.Moment(phrase.ParseTime(a.Since))))
	}
	if g != nil && screen.New(r, a, g, screen.Options{}).Members == nil {
		v.writeGroups(u, g)
	}
}

// writeStatus writes how many logs are read, and how new they are.
func (v *view) writeStatus(u Update, end, now time.Time) {
	text := "raftdiag watch: " + phrase.CountOf(answer.NewSource(u.Report).Extent().Logs, "log")
	if !end.IsZero() {
		text += ", up to " + phrase.Moment(end)
	}
	if quiet := now.Sub(u.Newest); !u.Newest.IsZero() && quiet > 5*time.Second {
		text += ", no new line for " + phrase.Duration(quiet)
	} else if u.preview != nil && newestLineTime(u.preview).After(end) {
		text += ", same state at " + formatTimeOfDay(newestLineTime(u.preview), end)
	}
	v.addLine(v.styled(faint, "%s", text))
}

// writeFirstScreen writes the first screen of raftdiag analyze into the rows that are left.
func (v *view) writeFirstScreen(r *model.Report, color bool) {
	var b strings.Builder
	_ = report.Brief(&b, r, report.Options{Width: v.width, Rows: max(v.rowsLeft(), 1), Color: color, ASCII: v.ascii}) // cannot fail
	for line := range strings.Lines(b.String()) {
		v.addLine(strings.TrimSuffix(line, "\n"))
	}
}

// writeCommand writes a command if it fits on a line: one that is broken or cut must not be copied.
func (v *view) writeCommand(name, run string) {
	if len(run) > v.width-fieldIndent {
		run = "(too long for this screen; see raftdiag analyze)"
	}
	v.writeField(name, run)
}

// wrap breaks a text into at most n lines for the column of texts.
func (v *view) wrap(text string, n int) []string {
	width := max(v.width-fieldIndent, 10)
	lines := termtext.Wrap(termtext.SplitLongWords(report.Safe(text), width), width, width)
	return termtext.Clip(lines, n, width, v.ellipsis())
}

// formatIncidentDuration returns the duration of a finished incident with a comma, or "".
func formatIncidentDuration(x *incident) string {
	if x.Start.IsZero() || !x.End.After(x.Start) {
		return ""
	}
	return "for " + phrase.Duration(x.End.Sub(x.Start)) + ": "
}

// writeIncident writes an open incident with its next step and evidence.
func (v *view) writeIncident(x *incident, end time.Time) {
	if v.rowsLeft() < 1 {
		return
	}

	since := formatTimeOfDay(x.Start, end)
	if !x.State && end.After(x.Start) && !x.Start.IsZero() {
		since += ", " + phrase.Duration(end.Sub(x.Start))
	}

	v.addLine(v.styled(toneOf(x.Verdict), "%-9s", x.formatLabel()), v.styled(normal, "  since %s", since))
	v.writeField("finding", x.formatGroups()+x.What)
	v.writeCommand("next step", x.Do)
	v.writeField("evidence", x.formatEvidence())
}

// fieldIndent is the width of the column with the names of fields.
const fieldIndent = 10

// writeField writes a text with its name, on up to five lines.
func (v *view) writeField(name, text string) {
	if text == "" {
		return
	}
	for _, part := range v.wrap(text, 5) {
		if v.rowsLeft() < 1 {
			return
		}
		v.addLine(v.styled(faint, "%-10s", name), v.styled(normal, "%s", part))
		name = ""
	}
}

// writeGroups writes the nodes of the answer's group, and counts the others.
func (v *view) writeGroups(u Update, g *model.Group) {
	r := u.Report
	if g == nil || v.rowsLeft() < 4 {
		return
	}

	v.addLine()
	if g.Group != "" || len(r.Groups) > 1 {
		title := "Group " + cmp.Or(g.Group, "(no name)")
		if n := len(r.Groups); n > 1 {
			title += fmt.Sprintf(", of %d", n)
		}
		v.addLine(v.styled(strong, "%s", title))
	}

	if renewed := withProgress(g, u.preview); renewed != nil {
		r, g = u.preview, renewed
	}
	v.writeNodeTable(r, g, newestLineTime(r))
}

// A column is a heading and its cells. On a narrow terminal, the columns with the highest cost are dropped first.
type column struct {
	head  string
	cells []string
	cost  int
	right bool
}

// writeNodeTable writes a row for each node.
func (v *view) writeNodeTable(r *model.Report, g *model.Group, end time.Time) {
	columns := []column{{head: "node"}, {head: "role"}, {head: "term", cost: 2, right: true}, {head: "commit", cost: 3, right: true},
		{head: "lag", cost: 1, right: true}, {head: "applied", cost: 5, right: true}, {head: "last line", cost: 4}, {head: "state", cost: 6}}
	first, known := uint64(0), 0
	for _, n := range g.Nodes {
		if n.Commit != nil {
			first = max(first, *n.Commit)
			known++
		}
	}

	last, down := lastLines(r), downNodes(g)
	for _, n := range g.Nodes {
		lag, silent, role := "", "", n.Role
		if n.Commit != nil && known > 1 {
			lag = strconv.FormatUint(first-*n.Commit, 10)
		}

		if t := last[n.Node]; !t.IsZero() {
			silent = phrase.FormatTime(t, time.TimeOnly)
			if end.Sub(t) >= 10*time.Second {
				silent = phrase.Duration(end.Sub(t)) + " ago"
			}
		}

		switch {
		case slices.Contains(down, n.Node):
			role = "down"
		case !n.Logged || role == model.UnknownRole.String():
			role = "?"
		}

		name := screen.HexIDs(g).Replace(n.Node)
		for i, cell := range []string{name, role, formatNumber(n.Term), formatNumber(n.Commit), lag, formatNumber(n.Applied), silent,
			n.Summary} {
			columns[i].cells = append(columns[i].cells, report.Safe(cell))
		}
	}

	// An applied index of 0 on every node is that of its start.
	columns = slices.DeleteFunc(columns, func(c column) bool {
		return !slices.ContainsFunc(c.cells, func(s string) bool { return s != "" && (s != "0" || c.head != "applied") })
	})
	for i := range columns { // a long name must not displace the other columns
		for k, s := range columns[i].cells {
			if columns[i].cost < 6 {
				columns[i].cells[k] = ansi.Truncate(s, 24, v.ellipsis())
			}
		}
	}

	tableWidth := func(columns []column) int { return termtext.Measure(v.tabulate(columns, len(g.Nodes))).Total() }
	for tableWidth(columns) > v.width && len(columns) > 2 {
		dearest := 0
		for i, c := range columns {
			if c.cost > columns[dearest].cost {
				dearest = i
			}
		}
		if c := columns[dearest]; c.cost == 6 && tableWidth(slices.Delete(slices.Clone(columns), dearest, dearest+1))+12 <= v.width {
			break // it is the last one, and may be cut
		}
		columns = slices.Delete(columns, dearest, dearest+1)
	}

	var numbers []int
	for i, c := range columns {
		if c.right {
			numbers = append(numbers, i)
		}
	}

	lines := termtext.Table(v.tabulate(columns, len(g.Nodes)), numbers...)
	for i, line := range lines[:min(len(lines), max(v.rowsLeft(), 0))] {
		if left := len(lines) - i; v.rowsLeft() == 1 && left > 1 {
			line = v.styled(faint, "and %d more nodes", left)
		}
		v.addLine(line)
	}
}

// tabulate returns the headings and the rows of some nodes, in their colours.
func (v *view) tabulate(columns []column, nodes int) [][]string {
	roleTones := map[string]tone{model.Leader.String(): good, "down": bad}

	rows := make([][]string, 1+nodes)
	for _, c := range columns {
		rows[0] = append(rows[0], v.styled(faint, "%s", strings.ToUpper(c.head)))
		for i, cell := range c.cells {
			if c.head == "role" {
				cell = v.styled(roleTones[cell], "%s", cell)
			}
			rows[i+1] = append(rows[i+1], cell)
		}
	}
	return rows
}

// downNodes returns the nodes that the logs show as not running. The first screen shows no status for an untested server, so nor does this.
func downNodes(g *model.Group) []string {
	if g.IsStatusInferred {
		return nil
	}

	var out []string
	for _, e := range g.Episodes {
		if e.Ongoing && len(e.Causes) > 0 && causes.Has(e.Causes[0].Name, causes.NodeIsDown) {
			out = append(out, e.Causes[0].Nodes...)
		}
	}
	return out
}

func formatNumber(n *uint64) string {
	if n == nil {
		return ""
	}
	return strconv.FormatUint(*n, 10)
}

// lastLines are the times of the newest line of each node.
func lastLines(r *model.Report) map[string]time.Time {
	out := map[string]time.Time{}
	for _, in := range r.Inputs {
		if in.Node != nil {
			if t := phrase.ParseTime(in.Last); t.After(out[*in.Node]) {
				out[*in.Node] = t
			}
		}
	}
	return out
}

// newestLineTime returns the time of the newest line.
func newestLineTime(r *model.Report) time.Time {
	var last time.Time
	for _, in := range r.Inputs {
		if t := phrase.ParseTime(in.Last); t.After(last) {
			last = t
		}
	}
	return last
}

// oldestLineTime returns the time of the first line.
func oldestLineTime(r *model.Report) time.Time {
	var first time.Time
	for _, in := range r.Inputs {
		if t := phrase.ParseTime(in.First); !t.IsZero() && (first.IsZero() || t.Before(first)) {
			first = t
		}
	}
	return first
}

// formatTimeOfDay formats t as a time of day, with the date if it differs from that of end.
func formatTimeOfDay(t, end time.Time) string {
	switch {
	case t.IsZero():
		return "?"
	case t.Format(time.DateOnly) == end.Format(time.DateOnly):
		return phrase.FormatTime(t, time.TimeOnly)
	}
	return phrase.FormatTime(t, time.DateTime)
}
