package chart

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Put is a client's write, with what the judge ties to it in the logs.
type Put struct {
	journal.Operation
	Lines []timeline.Proof // that the receiving node logged on writes while it ran

	// Entries are the indexes among which its entry should be, the lowest first.
	Entries   []model.Index
	IsCertain bool // there is one, and no other write can own it
}

// mostPutLines is how many lines of each put are drawn. Dozens of clients may run at once.
const mostPutLines = 6

// OfKey draws some puts of one key with their entries, and its reads. in.Operations are those reads.
func OfKey(in Input, puts []Put) *model.Scene {
	b, s := newBuilder(in), &model.Scene{Nodes: []model.SceneNode{}}
	for _, p := range puts {
		s.Title = join(s.Title, b.describePut(p))

		sent := b.newOperationRow(p.Operation)
		sent.Text = ""
		began := b.newJournalRow(model.Event{Pos: p.At, Time: p.Began}, p.Node)
		began.Label, began.IsOfClient = fmt.Sprintf("client: put %d begins", p.Value), true
		b.insert(began)
		b.insert(sent)

		for _, line := range p.Lines[:min(len(p.Lines), mostPutLines)] {
			b.addWithPosition(line)
		}
		if p.IsCertain {
			b.addApplies(p)
		}
	}
	b.addReads()

	if b.sharesClock() && slices.ContainsFunc(b.rows, func(r *row) bool { return r.at.OK() }) {
		b.addProcesses()
	} else {
		for _, r := range b.rows {
			r.at = timeline.Proof{} // the journal alone orders them
		}
	}
	b.sortRows()

	s.Notes = []string{"Drawn: the operations on this key, and the lines on writes while its puts ran. Only times tie a line to a put."}
	return b.finish(s)
}

func (b *builder) describePut(p Put) string {
	put := fmt.Sprintf("Put %d through %s", p.Value, p.Node)
	if len(p.Entries) == 0 {
		return put + ": its entry is unknown, since no line ties an index to it."
	}

	t := b.lifeOf[p.Lines[0].Lane]
	first, last := t.Logged(p.Entries[0]), t.Logged(p.Entries[len(p.Entries)-1])
	switch {
	case p.IsCertain:
		return fmt.Sprintf("%s became entry %d.", put, first)
	case first == last:
		return fmt.Sprintf("%s: its entry is uncertain. It may be %d, or that may belong to another write.", put, first)
	}

	candidates := fmt.Sprintf("entries from %d to %d", first, last)
	if len(p.Entries) == 2 {
		candidates = "entries " + phrase.List([]string{strconv.FormatInt(first, 10), strconv.FormatInt(last, 10)})
	}
	return fmt.Sprintf("%s: its entry is uncertain. That node logged %s while it ran.", put, candidates)
}

// addApplies adds where each node first applies the index of a put. Their terms show whether that is still the same entry.
func (b *builder) addApplies(p Put) {
	for _, n := range b.lifeOf[p.Lines[0].Lane].Entry(p.Entries[0]).Nodes {
		if m := n.Applied; m != nil && m.At != nil && m.At.Index == p.Entries[0] {
			b.addWithPosition(b.findLine(m.At.Pos))
		}
	}
}

// addReads adds the reads. One row stands for those through one node that follow each other with the same result.
func (b *builder) addReads() {
	newest := map[string]*row{}
	for _, o := range b.Operations {
		r, before := b.newOperationRow(o), newest[o.Node]
		if before != nil && before.Label == r.Label && !o.IsMarked {
			before.Count = max(before.Count, 1) + 1
			continue
		}
		b.insert(r)
		newest[o.Node] = r
	}
}
