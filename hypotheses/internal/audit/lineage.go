package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A lineage gives the term of each entry of a log from its last one. Only the leader of a term creates entries of that term, and by the
// Log Matching Property each log that has one of those shares that leader's log up to it. So it is enough to know where each leader began.
//
// A program that breaks that property has other logs than the lineage says, but only after the step that breaks it.
type lineage map[int64]*branch

// A branch is the entries that the leader of one term creates.
type branch struct {
	base entry // the last one before them; its line is missing if that is unknown
	last entry // the end of that leader's log when its tenure ends
}

// findLineage returns nil unless the logs are a trace that shows where each log ends.
func (r *run) findLineage() lineage {
	if !r.options.Traced.Has(stage.LogEnds) {
		return nil
	}

	all := lineage{}
	for _, ten := range r.timeline.Tenures() {
		term := int64(ten.Term)
		if ten.Lane == nil {
			continue
		}

		// A leader may append before any line shows that it has won.
		base := r.findLastEntry(ten.Lane, ten.Begin)
		for base.at.OK() && base.term >= term && base.at.Kind() != model.Booted {
			base = r.findLastEntry(ten.Lane, base.at.I)
		}

		if all[term] != nil || base.term >= term { // with two leaders, the entries of a term differ
			base = entry{}
		}
		all[term] = &branch{base, r.findLastEntry(ten.Lane, ten.End)}
	}
	return all
}

// findLastEntry returns the end of a node's log before position i. Its line is missing if none shows that.
func (r *Result) findLastEntry(lane *timeline.Lane, i int) entry {
	start, _ := lane.Last(model.Booted, i)
	shown, _ := lane.Last(r.logEndKind, i)
	if !shown.OK() || shown.I < start.I {
		shown = start
	}

	if !shown.OK() {
		return entry{}
	}
	if last := lastEntryAt(shown); last.index != unknown {
		return last
	}
	return entry{}
}

// lastEntryAt returns the end of a log by a line. After a start, the term of that entry is on a line of its own.
func lastEntryAt(p timeline.Proof) entry {
	last := new(lineAt(p)).lastEntry()
	if p.Kind() != model.Booted || p.I == p.Lane.End().I {
		return last
	}

	if next := lineAt(p.Lane.Proof(p.I + 1)); next.Kind == model.Appended && next.last() == last.index {
		last.term = next.lastEntry().term
	}
	return last
}

// termAt returns the term at an index of the log that ends with an entry, or unknown.
func (all lineage) termAt(last entry, index int64) int64 {
	if index == 0 {
		return 0
	}

	for index < last.index {
		b := all[last.term]
		switch {
		case b == nil || !b.base.at.OK():
			return unknown
		case index > b.base.index:
			return last.term
		}
		last = b.base
	}

	if index > last.index {
		return unknown
	}
	return last.term
}

// termOnLeader returns the term that the leader of a term has at an index, or will have there. It may be unknown.
func (all lineage) termOnLeader(term, index int64) int64 {
	return all.termAt(entry{term: term, index: unbounded}, index)
}

func mayEqual(a, b int64) bool { return a == b || a == unknown || b == unknown }

// lastEntry returns the end of the node's log if a trace shows exactly that. Otherwise its line is missing.
func (n *node) lastEntry() entry {
	if n.lineage == nil || n.hasUnsaved {
		return entry{}
	}
	return n.stored
}

// ListEntries returns the terms of a node's log before position i, or nil if the logs do not show where it ends.
func (r *Result) ListEntries(lane *timeline.Lane, i int) []model.EntryRange {
	last := r.findLastEntry(lane, i)
	if r.lineage == nil || !last.at.OK() {
		return nil
	}

	ranges := []model.EntryRange{}
	add := func(first, last, term int64) {
		entries := model.EntryRange{First: uint64(lane.Logged(model.Index(first))), Last: uint64(lane.Logged(model.Index(last)))}
		if term != unknown {
			entries.Term = new(uint64(term))
		}
		ranges = slices.Insert(ranges, 0, entries)
	}

	for last.index > 0 {
		b := r.lineage[last.term]
		if b == nil || !b.base.at.OK() || b.base.index >= last.index {
			add(last.index, last.index, last.term)
			if last.index > 1 {
				add(1, last.index-1, unknown)
			}
			break
		}

		add(b.base.index+1, last.index, last.term)
		last = b.base
	}
	return ranges
}
