package intake

import "strings"

// A writerColumns finds the column or key that names the writer of each record. Programs log fields such as node, server, host and
// path about other things, but only in some records, whereas a collector names the writer in all.
type writerColumns struct {
	records int
	filled  map[string]int // by name
}

// sample counts one of the first records.
func (w *writerColumns) sample(cells []cell) {
	if w.filled == nil {
		w.filled = map[string]int{}
	}

	w.records++
	for _, c := range cells {
		if !c.isEmpty() && rankColumnName(nodeRole, c.name) > 0 {
			w.filled[strings.Clone(c.name)]++ // the record's buffer is reused
		}
	}
}

// assign corrects the node of a record whose fields are cells of their own.
func (w *writerColumns) assign(cells []cell, roles *columnRoles) {
	const podRank = 90 // an export may mix the lines of pods and hosts
	if roles[nodeRole] < 0 || isWholeLine(roles.value(cells, messageRole)) {
		return
	}

	isOfLogger := roles[messageRole] < 0 || cells[roles[messageRole]].isOfLogger() // then node and source are its own fields
	best := 0
	roles[nodeRole] = -1
	for i, c := range cells {
		rank := rankColumnName(nodeRole, c.name)
		if rank <= best || isOfLogger && !namesProcess(c.name) || c.isEmpty() || !fitsRole(nodeRole, c.value) {
			continue
		}
		if rank >= podRank || 10*w.filled[c.name] >= 8*w.records {
			best, roles[nodeRole] = rank, i
		}
	}
}

// namesProcess reports whether a column is a collector's name for the writer. Under a weaker name, such as node, a program logs its ID.
func namesProcess(name string) bool {
	const hostRank = 60
	return rankColumnName(nodeRole, name) >= hostRank
}
