package digest

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
)

const second = int64(time.Second)

// A page renders the contents of an aggregator.
type page struct {
	*aggregator
	from, to int64  // of the logs with times; 0 if there are none
	layout   string // of a time
	dir      string // the common directory of the logs
	bursts   map[*node]runs

	redactor *redact.Redactor // nil while the rows are chosen; see redact.go
	learned  map[string]bool
}

func newPage(f *aggregator) *page {
	slices.SortStableFunc(f.nodes, compareRelevance)
	p := &page{aggregator: f, dir: f.nodes[0].last.pos.Source, learned: map[string]bool{}}
	for _, n := range f.nodes {
		if n.isDated {
			p.from, p.to = min(cmp.Or(p.from, n.runs.first()), n.runs.first()), max(p.to, n.runs.last())
		}
		isInDir := func() bool {
			return strings.HasPrefix(n.last.pos.Source, p.dir) && strings.ContainsAny(p.dir[len(p.dir)-1:], `/\`)
		}
		for n.relevance != parser.Unrelated && p.dir != "" && !isInDir() {
			p.dir = p.dir[:len(p.dir)-1]
		}
	}

	switch span := time.Duration(p.to - p.from); {
	case span < 10*time.Minute:
		p.layout = "15:04:05.0"
	case span < 24*time.Hour:
		p.layout = time.TimeOnly
	case span < 365*24*time.Hour:
		p.layout = "01-02T15:04:05"
	default:
		p.layout = "2006-01-02T15:04:05"
	}

	p.nameNodes()
	p.bursts = p.findBursts()
	return p
}

// compareRelevance puts the logs of other programs last.
func compareRelevance(a, b *node) int { return cmp.Compare(a.relevance, b.relevance) }

// nameNodes names each node after its prefix or its file, or both if one is ambiguous.
func (p *page) nameNodes() {
	uses := map[string]int{}
	for _, n := range p.nodes {
		file := strings.TrimSuffix(p.redactPath(strings.TrimPrefix(n.log, p.dir)), ".log")
		n.name = cmp.Or(p.quote(n.writer), file)
		if n.writer == "" && n.log == "-" {
			n.name = "stdin"
		}
		if namespace, _ := logpath.Container("", n.writer); namespace != "" {
			n.name = p.redactText(strings.Split(n.writer, "/")[1]) // the pod
		}
		uses[n.name]++
	}

	for _, n := range p.nodes {
		if uses[n.name] > 1 && n.writer != "" {
			n.name = p.quote(n.writer) + ":" + p.redactPath(strings.TrimPrefix(n.log, p.dir))
		}
		n.name = shorten(n.name, 2*maxValueShown)
	}
}

// scaleOf returns a node's pause thresholds. A sixteenth of the logs is always a pause; a minute is one for lines that are
// much more frequent.
func (p *page) scaleOf(n *node) scale {
	if !n.isDated {
		lines := max((n.runs.last()-n.runs.first())/16, steadyCount)
		return scale{lines, lines}
	}
	always := max((p.to-p.from)/16, second)
	return scale{min(always, 60*second), always}
}

// write returns the page, of at most budget bytes. The nodes get up to a third of them.
func (p *page) write(budget int, unread []error) string {
	rows := make([]row, len(p.kinds))
	for i, k := range p.kinds {
		rows[i] = p.makeRow(k)
	}

	if p.aggregator.redactor != nil {
		p.redactor, rows = p.aggregator.redactor, chooseRows(rows, budget)
		p.learnNames(rows)
		p.nameNodes()
		for i := range rows {
			rows[i] = p.makeRow(rows[i].kind)
		}
	}

	var b strings.Builder
	p.writeTitle(&b)
	p.writeNodes(&b, max(budget/3, minBudget/2))
	b.WriteString("\nKINDS OF LINES, each with its first line, the values that differ (a|b, " +
		"or first..last), and each node's counts and times\n")
	chosen := chooseRows(rows, budget-b.Len()-len(p.describeRest(0, unread))-len(phrase.Count(len(p.kinds))))

	for _, r := range chosen {
		b.WriteString(r.text)
	}

	b.WriteString(p.describeRest(len(chosen), unread))
	return b.String()
}

// writeNodes describes the nodes until b has room bytes. The logs of other programs are only counted.
func (p *page) writeNodes(b *strings.Builder, room int) {
	nodes := slices.DeleteFunc(slices.Clone(p.nodes), func(n *node) bool { return n.relevance != parser.Primary })
	slices.SortStableFunc(nodes, func(a, b *node) int { return cmp.Compare(b.raftShare(), a.raftShare()) })
	for i, n := range nodes {
		text := p.describeNode(n)
		if i > 0 && b.Len()+len(text) > room {
			fmt.Fprintf(b, "and %s\n", phrase.CountOf(len(nodes)-i, "more node"))
			break
		}
		b.WriteString(text)
	}

	others := map[string]bool{}
	for _, n := range p.nodes[len(nodes):] {
		others[n.log] = true
	}

	if len(others) > 0 {
		fmt.Fprintf(b, "Also read: %s of other programs, whose lines have a lower priority.\n", phrase.CountOf(len(others), "log"))
	}
}

func (p *page) writeTitle(b *strings.Builder) {
	var lines int64
	for _, n := range p.nodes {
		lines += n.runs.count()
	}

	fmt.Fprintf(b, "DIGEST of %s %s", phrase.Count(lines), phrase.Plural(int(min(lines, 2)), "line", "lines"))
	if p.to != 0 {
		from, to := time.Unix(0, p.from), time.Unix(0, p.to)
		fmt.Fprintf(b, ", from %s to %s (%s)", phrase.Moment(from), phrase.Moment(to), phrase.Duration(to.Sub(from)))
	}

	b.WriteString(". It makes no diagnosis.\n")
	if len(p.hasOwn) > 1 {
		fmt.Fprintf(b, "%s groups, first %s\n", phrase.Count(len(p.hasOwn)), shorten(p.quote(strings.Join(p.groups, ", ")), 160))
	}
	b.WriteString("\nNODES\n")
}

// describeNode gives a node's span, its longest silences, its bursts and its last line.
func (p *page) describeNode(n *node) string {
	text := fmt.Sprintf("%s: %s, %s", n.name, phrase.CountOf(int(n.runs.count()), "line"), p.formatRange(n, n.runs.first(), n.runs.last()))
	if !n.isDated {
		return fmt.Sprintf("%s, no timestamps\n  last: %s\n", text, shorten(p.quote(n.last.text), 200))
	}

	sc := p.scaleOf(n)
	if early := p.to - n.runs.last(); early > sc.shortest {
		text += ", ends " + phrase.Duration(time.Duration(early)) + " before the last log"
	}

	var silences runs
	for all, i := n.runs.joined(sc), 1; i < len(all); i++ {
		silences = append(silences, run{from: all[i-1].to, to: all[i].from})
	}

	slices.SortStableFunc(silences, func(a, b run) int { return cmp.Compare(a.to-a.from, b.to-b.from) })
	text += p.listLastThree(n, "silent", silences) + p.listLastThree(n, "many new kinds of lines start at", p.bursts[n])
	return fmt.Sprintf("%s\n  last: %s\n", text, shorten(p.quote(n.last.text), 200))
}

// listLastThree writes the last three of some ranges, in the order of time, on a line of their own.
func (p *page) listLastThree(n *node, title string, all runs) string {
	if len(all) == 0 {
		return ""
	}

	var words []string
	for _, r := range slices.SortedFunc(slices.Values(all[max(len(all)-3, 0):]), func(a, b run) int { return cmp.Compare(a.from, b.from) }) {
		words = append(words, p.formatRange(n, r.from, r.to))
	}

	if len(all) > len(words) {
		words = append(words, "and at other times")
	}
	return "\n  " + title + " " + strings.Join(words, ", ")
}

// describeRest lists what the page omits.
func (p *page) describeRest(shown int, unread []error) string {
	text := fmt.Sprintf("\nShown: %s of %s.", phrase.Count(shown), phrase.CountOf(len(p.kinds), "kind"))
	if shown < len(p.kinds) {
		text += " Use a larger budget or a shorter time range to see more."
	}

	for _, left := range []struct {
		lines int64
		why   string
	}{{p.outsideWindow, "outside the time range"}, {p.outsideGroup, "from other groups"}, {p.beyond, "of other kinds"}} {
		if left.lines > 0 {
			text += fmt.Sprintf(" Omitted: %s %s.", phrase.CountOf(int(left.lines), "line"), left.why)
		}
	}

	if len(unread) > 0 {
		text += fmt.Sprintf("\nNot read in full: %s; %s", phrase.CountOf(len(unread), "input"), shorten(p.redactText(unread[0].Error()), 200))
	}
	return text + "\n"
}

// formatPlace writes the time of a line, and its file or node with the line's number.
func (p *page) formatPlace(e *example) string {
	where := p.redactPath(strings.TrimPrefix(e.pos.Source, p.dir))
	if e.node.writer != "" {
		where = e.node.name + " " + filepath.Base(where)
	}
	where = fmt.Sprintf("%s:%d", shorten(where, 3*maxValueShown), e.pos.Line)
	if !e.node.isDated {
		return "at " + where
	}
	return p.formatTime(e.node, e.at) + " " + where
}

func (p *page) formatTime(n *node, at int64) string {
	if !n.isDated {
		return fmt.Sprintf("line %d", at)
	}
	return phrase.FormatTime(time.Unix(0, at).UTC(), p.layout)
}

func (p *page) formatRange(n *node, from, to int64) string {
	a, b := p.formatTime(n, from), p.formatTime(n, to)
	if a == b {
		return a
	}
	if day := strings.IndexAny(a, "T ") + 1; strings.HasPrefix(b, a[:day]) {
		b = b[day:]
	}
	return a + "-" + b
}

// shorten makes text from a log safe, and cuts the middle out of one that is longer than most bytes.
func shorten(text string, most int) string {
	text = report.Safe(text)
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most*2/3], "") + "…" + strings.ToValidUTF8(text[len(text)-most/3+len("…"):], "")
}
