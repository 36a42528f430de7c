package status

import (
	"slices"
	"strings"
)

// A table is a header and rows of cells.
type table struct {
	head []string // in upper case
	rows []row
}

// A row is one row of a table, with its line from 1.
type row struct {
	cells []string
	line  int
}

// isRuleLine reports whether a line is only a border: +---+---+.
func isRuleLine(line string) bool {
	line = strings.TrimSpace(line)
	return line != "" && strings.Trim(line, "+-=─┌┬┐├┼┤└┴┘╭╮╰╯═╪╞╡ |│") == ""
}

// cellsOf returns the cells of a row, or nil if the line is not a row.
func cellsOf(line string) []string {
	line = strings.TrimSpace(strings.ReplaceAll(line, "│", "|"))
	if !strings.HasPrefix(line, "|") {
		return nil
	}
	cells := strings.Split(strings.TrimSuffix(line[1:], "|"), "|")
	for i, c := range cells {
		cells[i] = strings.TrimSpace(c)
	}
	return cells
}

// takeBoxTable consumes a table with borders. A row whose first cell is blank continues the previous one; a row with the
// wrong number of cells is skipped.
func (p *page) takeBoxTable() table {
	var t table
	for {
		line, ok := p.peek()
		if !ok {
			return t
		}

		if isRuleLine(line) {
			p.next()
			after, _ := p.peek()
			if len(t.rows) > 0 && (isRuleLine(after) || cellsOf(after) == nil) {
				return t // the next table may follow at once
			}
			continue
		}

		cells := cellsOf(line)
		if cells == nil {
			return t
		}

		p.next()
		switch {
		case t.head == nil:
			for _, c := range cells {
				t.head = append(t.head, strings.ToUpper(c))
			}
		case len(cells) != len(t.head):
		case cells[0] == "" && len(t.rows) > 0:
			above := t.rows[len(t.rows)-1].cells
			for i, c := range cells {
				if c != "" {
					above[i] = strings.TrimSpace(above[i] + " " + c)
				}
			}
		default:
			t.rows = append(t.rows, row{cells, p.lines})
		}
	}
}

// hasColumns reports whether the table has all these columns.
func (t *table) hasColumns(names ...string) bool {
	for _, n := range names {
		if t.column(n) < 0 {
			return false
		}
	}
	return true
}

func (t *table) column(name string) int { return slices.Index(t.head, name) }

// cell returns a row's value in the first of the named columns that exists.
func (t *table) cell(r row, names ...string) string {
	for _, n := range names {
		if i := t.column(n); i >= 0 && i < len(r.cells) {
			return r.cells[i]
		}
	}
	return ""
}

// boxOutput covers all tables with borders. Their column names identify the command.
var boxOutput = format{name: "table", heads: []string{"+-", "|", "┌", "╭", "│", "\x1b(0"}, read: readBox}

// A boxed is the format of one such table.
type boxed struct {
	name    string
	columns []string
	read    func(p *page, t *table) []*answer
}

var boxes = []*boxed{&endpointTable, &memberTable, &healthTable, &natsMeta, &replicas, &lxdMembers}

func readBox(p *page) []*answer {
	t := p.takeBoxTable()
	for _, b := range boxes {
		if !t.hasColumns(b.columns...) {
			continue
		}
		list := b.read(p, &t)
		for _, a := range list {
			a.Format = b.name
		}
		return list
	}
	return nil
}
