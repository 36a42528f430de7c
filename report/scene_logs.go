package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/model"
)

// writeLogs writes the nodes' logs side by side, as figure 7 of the Raft paper does:
//
//	NODE  1-4  5    6-12  COMMIT  ROLE
//	1     [1]  [1]  [1]   12      leader, term 1
//	3     [1]   2    ·    4       leader, term 2
//	           ^^^
func (p *page) writeLogs(s *model.Scene) {
	columns := splitIndexes(slices.Concat(s.Before, s.Nodes))
	if len(columns) == 0 {
		return
	}

	// Logs differ at their ends, so the oldest entries give way.
	rows, all := tabulateLogs(s, columns), len(columns)
	for len(columns) > 1 && p.gridWidth(rows) > p.width {
		columns = columns[max(1, len(columns)-p.width/termtext.Gap):]
		rows = tabulateLogs(s, columns)
	}

	p.blank()
	p.wrap([]span{styled(normal, "  ")}, styled(strong, "Logs "+s.Moment+": the term of each entry, by index"))
	p.writeGrid(rows)

	notes := []string{"A log is what its node reports to have appended, sent or accepted."}
	if len(columns) < all {
		notes = append(notes, "Older entries are left out.")
	}
	p.writeSymbols(explainCells(rows, len(columns)), notes...)
}

// splitIndexes returns the ranges in which no node's term or commit state changes.
func splitIndexes(nodes []model.SceneNode) (columns []model.EntryRange) {
	first := uint64(1) // or 0, if the program has such an entry
	var starts []uint64
	for _, n := range nodes {
		if !n.IsCommitUnknown {
			starts = append(starts, n.Commit+1)
		}
		for _, r := range n.Log {
			first, starts = min(first, r.First), append(starts, r.Last+1)
		}
	}
	starts = append(starts, first)
	slices.Sort(starts)
	starts = slices.Compact(starts)

	for k := 1; k < len(starts); k++ {
		columns = append(columns, model.EntryRange{First: starts[k-1], Last: starts[k] - 1})
	}
	return columns
}

func findEntry(n *model.SceneNode, index uint64) *model.EntryRange {
	if k := slices.IndexFunc(n.Log, func(r model.EntryRange) bool { return r.First <= index && index <= r.Last }); k >= 0 {
		return &n.Log[k]
	}
	return nil
}

func haveOtherTerms(nodes []model.SceneNode, index uint64) bool {
	terms := map[uint64]bool{}
	for i := range nodes {
		if r := findEntry(&nodes[i], index); r != nil && r.Term != nil {
			terms[*r.Term] = true
		}
	}
	return len(terms) > 1
}

func tabulateLogs(s *model.Scene, columns []model.EntryRange) [][]span {
	head, marks := []span{styled(faint, "NODE")}, make([]span, 1+len(columns))
	for k, c := range columns {
		title := fmt.Sprint(c.First, "-", c.Last)
		if c.First == c.Last {
			title = fmt.Sprint(" ", c.First)
		}
		head = append(head, styled(faint, title))
		if haveOtherTerms(slices.Concat(s.Before, s.Nodes), c.First) {
			marks[1+k] = styled(badStrong, "^^^")
		}
	}

	rows := [][]span{append(head, styled(faint, "COMMIT"), styled(faint, "LAST SEEN AS"))}
	add := func(name span, n *model.SceneNode) {
		row := []span{name}
		for k, c := range columns {
			row = append(row, formatEntry(n, c.First, marks[1+k].text != ""))
		}

		role := n.Role
		if !n.IsTermUnknown {
			role = strings.TrimPrefix(fmt.Sprint(role, ", term ", n.Term), ", ")
		}
		rows = append(rows, append(row, styled(normal, formatKnown(n.Commit, n.IsCommitUnknown)), styled(normal, cmp.Or(role, "?"))))
	}

	for _, n := range s.Nodes {
		if k := slices.IndexFunc(s.Before, func(x model.SceneNode) bool { return x.Node == n.Node }); k >= 0 {
			add(styled(warn, n.Node+" before"), &s.Before[k])
		}
		add(styled(strong, n.Node), &n)
	}
	if slices.ContainsFunc(marks, func(m span) bool { return m.text != "" }) {
		rows = append(rows, marks)
	}
	return rows
}

func formatKnown(n uint64, isUnknown bool) string {
	if isUnknown {
		return "?"
	}
	return fmt.Sprint(n)
}

func formatEntry(n *model.SceneNode, index uint64, isConflict bool) span {
	var cell span
	switch r := findEntry(n, index); {
	case r == nil && n.IsEndUnknown:
		cell = styled(faint, "·")
	case r == nil:
		cell = styled(warnStrong, "-")
	case r.Term != nil && isConflict:
		cell = styled(badStrong, formatNumber(r.Term))
	default:
		cell = styled(normal, formatNumber(r.Term))
	}

	if !n.IsCommitUnknown && index <= n.Commit {
		return styled(cell.tone, "["+cell.text+"]")
	}
	return styled(cell.tone, " "+cell.text)
}

var cellMeanings = [][2]string{
	{"[", "[ ] committed"}, {"^", "^^^ terms differ"}, {"-", "- not in its log"}, {"?", "? term unknown"},
	{"·", "· no line shows that it has the entry"},
}

func explainCells(rows [][]span, columns int) (notes []string) {
	var cells strings.Builder
	for _, row := range rows[1:] {
		for _, cell := range row[1 : 1+columns] {
			cells.WriteString(cell.text)
		}
	}

	for _, m := range cellMeanings {
		if strings.Contains(cells.String(), m[0]) {
			notes = append(notes, m[1])
		}
	}
	return notes
}
