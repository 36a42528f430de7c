package status

import "strings"

// A table is rows of cells below a head.
type table struct {
	head []string // in upper case
	rows []row
}

// A row is one row of a table, with its line from 1.
type row struct {
	cells []string
	line  int
}

// isRuleLine reports whether a line only draws: +---+---+.
func isRuleLine(line string) bool {
	line = strings.TrimSpace(line)
	return line != "" && strings.Trim(line, "+-=─┌┬┐├┼┤└┴┘╭╮╰╯═╪╞╡ |│") == ""
}

// cellsOf are the cells of a row; nil if it has none.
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

// takeBoxTable takes a table that is drawn with lines. A row whose first cell is blank goes on
// with the one above; one with another number of cells is no data.
func (p *page) takeBoxTable() table {
	var t table
	for {
		line, ok := p.peek()
		if !ok {
			return t
		}
		if isRuleLine(line) {
			p.next()
			if after, ok := p.peek(); len(t.rows) > 0 && (!ok || isRuleLine(after) || cellsOf(after) == nil) {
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

func (t *table) column(name string) int {
	for i, h := range t.head {
		if h == name {
			return i
		}
	}
	return -1
}

// cell is a row's cell in a column, by the first of its names that the table has.
func (t *table) cell(r row, names ...string) string {
	for _, n := range names {
		if i := t.column(n); i >= 0 && i < len(r.cells) {
			return r.cells[i]
		}
	}
	return ""
}

// boxOutput are outputs in tables that are drawn with lines, whatever command prints
// them: the heads of the columns tell.
var boxOutput = format{name: "table", heads: []string{"+-", "|", "┌", "╭", "│", "\x1b(0"}, read: readBox}

// A boxed is an output in a table.
type boxed struct {
	name    string
	columns []string
	read    func(p *page, t *table) []*answer
	samples []sample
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
