package logcheck

import (
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// mostNodeRows is the size of the usual large cluster.
const mostNodeRows = 5

// writeNodes writes the statements of each node, and reports whether it has added up or left out any.
func (r *Result) writeNodes(p *page, l layout) (isFolded bool) {
	nodes := r.Nodes
	if isFolded = len(nodes) > mostNodeRows && !l.isFull; isFolded {
		nodes = append(slices.Clone(nodes[:mostNodeRows-1]), sumNodes(nodes[mostNodeRows-1:]))
	}

	switch {
	case len(nodes) == 0 || !l.hasNodes:
		return len(nodes) > 0
	case l.isFull:
		for _, n := range nodes {
			p.wrap(strong, "  "+phrase.Node(n.Node)+"  ", n.list(), 4, 0)
		}
	default:
		writeTable(p, nodes)
	}

	if l.hasLegend {
		r.writeLegend(p, l)
	}
	return isFolded
}

func sumNodes(nodes []Node) Node {
	sum := Node{phrase.Count(len(nodes)) + " more", map[string]int64{}}
	for _, n := range nodes {
		for text, lines := range n.Statements {
			sum.Statements[text] += lines
		}
	}
	return sum
}

// list returns "sending message 412, committed 24".
func (n Node) list() string {
	var counts []string
	for _, s := range stage.All {
		if lines := n.Statements[s.Text]; lines > 0 {
			counts = append(counts, s.Text+" "+phrase.Count(lines))
		}
	}
	return strings.Join(counts, ", ")
}

// writeTable writes a column for each statement that decides H1 to H5, and one for the others.
func writeTable(p *page, nodes []Node) {
	const longName = 17
	rows := [][]string{{"NODE"}}
	for _, n := range nodes {
		rows = append(rows, []string{shortenName(p.show(n.Node), longName, p.show("…"))})
	}

	var counts []int
	addColumn := func(title string, isCounted func(*stage.Stage) bool) {
		counts = append(counts, len(rows[0]))
		rows[0] = append(rows[0], title)
		for i, n := range nodes {
			rows[i+1] = append(rows[i+1], n.count(isCounted))
		}
	}

	for _, s := range stage.All {
		if word, _, _ := strings.Cut(s.Text, " "); s.Level == stage.Where {
			addColumn(strings.ToUpper(word), func(other *stage.Stage) bool { return other == s })
		}
	}
	addColumn("OTHER", func(s *stage.Stage) bool { return s.Level != stage.Where })

	// A long name takes the place of the last column. A narrow terminal loses further ones.
	for termtext.Measure(rows).Total() > p.width {
		for i, row := range rows {
			rows[i] = row[:len(row)-1]
		}
	}

	lines := termtext.Table(rows, counts...)
	p.line(faint, lines[0])
	for _, line := range lines[1:] {
		p.line(plain, line)
	}
}

func (n Node) count(isCounted func(*stage.Stage) bool) string {
	var sum int64
	for _, s := range stage.All {
		if isCounted(s) {
			sum += n.Statements[s.Text]
		}
	}

	if sum == 0 {
		return "-"
	}
	return phrase.Count(sum)
}

// shortenName keeps both ends of a name, since pods differ at the start and addresses at the end.
func shortenName(name string, width int, ellipsis string) string {
	if ansi.StringWidth(name) <= width {
		return name
	}

	const tail = 5 // a port
	runes := []rune(name)
	end := ellipsis + string(runes[len(runes)-tail:])
	return ansi.Truncate(name, width-ansi.StringWidth(end), "") + end
}

// writeLegend names the statements of the table's last column, those that other lines stand in for, and those that no node logs.
func (r *Result) writeLegend(p *page, l layout) {
	var others, implied, unseen []string
	for _, s := range stage.All {
		var lines int64
		for _, n := range r.Nodes {
			lines += n.Statements[s.Text]
		}

		if n := r.Implied[s.Text]; n > 0 && n < lines {
			implied = append(implied, fmt.Sprintf("%s (%s of %s)", s.Text, phrase.Count(n), phrase.Count(lines)))
		}

		switch isLogged := lines > 0; {
		case isLogged && r.Implied[s.Text] == lines:
			implied = append(implied, s.Text)
		case !isLogged && s.Level == stage.OnLibrary: // most programs have no place for it
		case !isLogged && (l.isFull || s.Level != stage.Where):
			unseen = append(unseen, s.Text)
		case isLogged && !l.isFull && s.Level != stage.Where:
			others = append(others, s.Text)
		}
	}

	p.blank()
	if len(others) > 0 {
		p.wrap(faint, "  Other     ", strings.Join(others, ", "), 12, 0)
	}
	if len(implied) > 0 {
		p.wrap(faint, "  Implied   ", "by other lines, such as a library's: "+strings.Join(implied, ", "), 12, 0)
	}
	if len(unseen) > 0 {
		p.wrap(faint, "  Not seen  ", strings.Join(unseen, ", "), 12, 0)
	}
}
