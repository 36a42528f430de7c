package timeline

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// seqOf returns the number of a row within its node's incarnation, or 0 if no tracer has numbered it.
func (s *Store) seqOf(r *record) uint64 {
	switch {
	case r.isWide():
		return s.wide.rests[s.wide.rows[r.a].rest].Trace.Seq
	case r.isExtended():
		// Each row is asked several times, so this decodes no more than it must. The number follows the text.
		b := s.encodedExtension(r)
		_, size := binary.Uvarint(b)
		seq, _ := binary.Uvarint(b[size:])
		return seq
	}
	return 0
}

// isNumbered reports whether a tracer has numbered every row of a column.
func (s *Store) isNumbered(col *column) bool {
	for i := range col.n {
		if s.seqOf(col.at(i)) == 0 {
			return false
		}
	}
	return col.n > 0
}

// dropRepeatedNumbers is dedupe for a numbered column. Two equal messages may have one timestamp, so a row is a copy only
// if its number repeats as well.
func (s *Store) dropRepeatedNumbers(col *column) {
	var (
		kept    map[record]int // the latest row with each content; nil until a row may be a copy
		n       int            // rows kept
		begin   int            // of the incarnation
		highest uint64         // number in the incarnation
		newest  int64
	)

	for i := range col.n {
		r := col.at(i)
		seq := s.seqOf(r)

		// On a simulated clock a node can restart at the instant of its previous start, and write the same rows again.
		isRestart := seq == 1 && r.time >= newest && n-begin > 1
		mayBeCopy := !isRestart && (seq <= highest || r.time < newest)
		if mayBeCopy {
			if kept == nil {
				kept = s.indexContents(col, n)
			}
			if k, ok := kept[r.contentKey(s)]; ok && (k >= begin || r.time < newest) {
				continue
			}
		}

		if seq == 1 {
			begin, highest = n, 0
		}
		highest, newest = max(highest, seq), max(newest, r.time)
		if kept != nil {
			kept[r.contentKey(s)] = n
		}
		*col.at(n) = *r
		n++
	}
	col.truncate(n)
}

// indexContents maps the content of the first n rows to the last row that has it.
func (s *Store) indexContents(col *column, n int) map[record]int {
	index := make(map[record]int, n)
	for i := range n {
		index[col.at(i).contentKey(s)] = i
	}
	return index
}

// restoreNumberedOrder sorts each incarnation of a numbered column by its numbers, which undoes the reordering of a
// collector.
func (s *Store) restoreNumberedOrder(col *column) {
	compare := func(a, b record) int { return cmp.Compare(s.seqOf(&a), s.seqOf(&b)) }

	for rest := col.all(); len(rest) > 0; {
		n := 1
		for n < len(rest) && s.seqOf(&rest[n]) != 1 {
			n++
		}
		rows := rest[:n]
		rest = rest[n:]
		if s.isGapless(rows) {
			continue
		}

		// If numbers still repeat or are missing, two processes may have written the rows, and the lines' order stands.
		sorted := slices.SortedFunc(slices.Values(rows), compare)
		if s.isGapless(sorted) {
			copy(rows, sorted)
		}
	}
}

// isGapless reports whether there are numbered rows, and each follows its predecessor or begins an incarnation.
// Other rows are the library's own lines beside its trace.
func (s *Store) isGapless(rows []record) bool {
	var previous uint64
	for i := range rows {
		seq := s.seqOf(&rows[i])
		if seq == 0 {
			continue
		}
		if previous != 0 && seq != 1 && seq != previous+1 {
			return false
		}
		previous = seq
	}
	return previous != 0
}

// listUntraced returns the parts of Raft that a tracer has withdrawn.
func (s *Store) listUntraced(col *column) (parts []string) {
	for i := range col.n {
		if r := col.at(i); r.kind == model.Untraced && !r.isWide() {
			parts = append(parts, s.texts.list[s.textOf(r)])
		}
	}
	return parts
}
