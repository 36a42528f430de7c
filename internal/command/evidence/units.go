package evidence

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// A unit is a range of lines in one source that is kept or removed as a whole.
type unit struct {
	src      int
	from, to int32 // lines, both included
	class    class
	pinned   bool
}

// A class is a type of event.
type class struct {
	kind model.Kind
	mt   model.MessageType
	sign model.Sign
}

func classOf(e *model.Event) class {
	c := class{kind: e.Kind}
	if e.Has(model.HasType) {
		c.mt = e.Type
	}
	if e.Symptom != nil {
		c.sign = e.Symptom.Sign
	}
	return c
}

// isContext reports whether events of the class belong in the initial slice: membership, names, roles, starts and stops.
func (c class) isContext() bool {
	switch c.sign {
	case model.StartedUp, model.ShuttingDown, model.Died, model.NamesItself,
		model.NamesPeer, model.RoleTaken, model.QuorumLost,
		model.CampaignBegun, model.Membership, model.MemberAdded, model.MemberRemoved, model.MemberPromoted, model.SelfRemoved:
		return true
	}

	switch c.kind {
	case model.Booted, model.Stopped, model.Panicked, model.RoleChanged, model.ConfigChanged, model.Misconfigured,
		model.StorageFailed, model.ApplyFailed, model.ProposalDropped:
		return true
	}
	return false
}

// isRow reports whether lines of the kind may be rows below a header line.
func isRow(k model.Kind) bool {
	return k == model.ProgressRow || k == model.Sent || k == model.EntryCommitted
}

// maxEvents is how many events are considered individually. Beyond it, only cited lines and context events are.
const maxEvents = 2 << 20

// maxBytes is how much text is kept for the search.
const maxBytes = 256 << 20

// start chooses the initial slice: the cited lines with their context, or else all lines of the group, or else all lines.
func (c *cutter) start(rep *model.Report) ([]unit, error) {
	cited, pinned := c.cited(rep)
	var all, frame []unit
	seen := 0
	collect := make([][]unit, len(c.out.sources))
	inputs := c.logs.Again(c.Inputs)

	for i, in := range inputs {
		if in != c.Inputs[i] { // a copy of piped input
			c.by[in[strings.IndexByte(in, '=')+1:]] = c.by["-"]
		}
	}

	open := func(source string, _ int) func(*model.Event) {
		src, ok := c.by[source]
		return func(e *model.Event) {
			isOtherGroup := e.Group != "" && e.Group != c.want.group && len(rep.Groups) > 1
			if !ok || isOtherGroup {
				return
			}
			seen++
			if seen > maxEvents && !classOf(e).isContext() {
				return
			}
			collect[src] = append(collect[src], unit{src: src, from: int32(e.Pos.Line), to: int32(e.Pos.Line), class: classOf(e)})
		}
	}

	res, err := parser.Read(c.ctx, inputs, parser.Options{Workers: 1, Formats: c.Options.Formats, Held: c.Held, Open: open})
	if err != nil {
		return nil, err
	}

	res.Close()
	for src, list := range collect {
		at := map[int32]bool{}
		for i, u := range list {
			key := position{src, u.from}
			if !cited[key] && !u.class.isContext() {
				continue
			}

			at[u.from] = true
			if !isRow(u.class.kind) {
				continue
			}

			// Keep the rows above it, and the header that identifies their node.
			from := u.from
			for k := i; k > 0 && list[k-1].class.kind == u.class.kind && list[k-1].from >= from-1; k-- {
				from = list[k-1].from
			}

			for l := from; l < u.from; l++ {
				at[l] = true
			}

			if from > 1 {
				at[from-1] = true
			}
		}

		for key := range cited {
			if key.src == src {
				at[key.line] = true
			}
		}

		for _, l := range slices.Sorted(maps.Keys(at)) {
			u := unit{src: src, from: l, to: l, pinned: pinned[position{src, l}]}
			if i, ok := slices.BinarySearchFunc(list, l, func(u unit, l int32) int { return cmp.Compare(u.from, l) }); ok {
				u.class = list[i].class
			}
			frame = append(frame, u)
		}

		if seen > maxEvents {
			continue
		}

		// Rows may follow a header that has no event of its own.
		for i, u := range list {
			if i > 0 && u.from == list[i-1].from {
				continue
			}
			followsGap := i == 0 || list[i-1].from < u.from-1
			if isRow(u.class.kind) && u.from > 1 && followsGap {
				all = append(all, unit{src: src, from: u.from - 1, to: u.from - 1, class: class{kind: model.NoKind},
					pinned: pinned[position{src, u.from - 1}]})
			}
			u.pinned = pinned[position{src, u.from}]
			all = append(all, u)
		}
	}

	sizes := [][]unit{frame, all, c.everything(rep, pinned)}
	for labels := range 2 {
		c.out.labels = labels == 1
		for _, units := range sizes {
			if len(units) == 0 {
				continue
			}
			if err := c.load(units); err != nil {
				return nil, err
			}
			if c.reproduces(units) {
				return units, nil
			}
			if c.err != nil {
				return nil, c.err
			}
		}
	}
	return nil, errNoSubset
}

// A position is a line of a source.
type position struct {
	src  int
	line int32
}

// cited returns the lines of the group that the report quotes. The pinned ones, which prove the first cause or were
// requested by the caller, are in every slice.
func (c *cutter) cited(rep *model.Report) (cited, pinned map[position]bool) {
	cited, pinned = map[position]bool{}, map[position]bool{}
	add := func(source string, line int64) {
		if src, ok := c.by[source]; ok && line > 0 {
			cited[position{src, int32(line)}] = true
		}
	}

	quotes := func(list []model.Quote) {
		for _, q := range list {
			add(q.Source, q.Line)
		}
	}

	where := func(w *model.Where) {
		if w != nil {
			add(w.Source, w.Line)
		}
	}

	findings := func(list []model.HypothesisResult) {
		for _, f := range list {
			quotes(f.Evidence)
		}
	}

	g := answer.GroupOfVerdict(rep)
	if g == nil {
		return cited, pinned
	}
	worst := g.WorstEpisode()
	if g.Answer != nil {
		quotes(g.Answer.Proof)
	}

	if a := rep.Answer; a != nil {
		for _, bug := range a.Bugs {
			quotes([]model.Quote{bug.Shown})
		}
		if a.UnknownError != nil {
			quotes([]model.Quote{a.UnknownError.Last})
		}
	}

	findings(g.Hypotheses)
	for _, d := range g.Breaches() {
		quotes(d.Proof)
	}
	for _, v := range g.Violations {
		quotes(v.Evidence)
		quotes(slices.Concat(v.Explanation.Quotes()...))
	}

	for _, n := range g.Notes {
		quotes(n.Evidence)
	}

	for i := range g.Episodes {
		e := &g.Episodes[i]
		where(e.StartAt)
		where(e.EndAt)
		findings(e.Hypotheses)
		quotes(slices.Concat(e.Explanation.Quotes()...))
		if e.Overdue != nil {
			quotes(e.Overdue.Evidence)
		}
		for _, x := range e.Causes {
			quotes(x.Evidence)
		}
		for _, f := range e.Followers {
			quotes(f.Evidence)
		}
	}

	for _, row := range g.Ledgers.Leadership {
		where(row.At)
	}

	for _, row := range g.Ledgers.Membership {
		where(row.At)
	}

	for _, row := range g.Ledgers.Pairs {
		where(row.First)
		where(row.Last)
	}

	if worst != nil && len(worst.Causes) > 0 {
		for _, q := range worst.Causes[0].Evidence {
			if src, ok := c.by[q.Source]; ok {
				pinned[position{src, int32(q.Line)}] = true
			}
		}
	}
	return cited, pinned
}

// everything returns all lines, in units large enough to keep their number small.
func (c *cutter) everything(rep *model.Report, pinned map[position]bool) (units []unit) {
	const most = 1 << 13
	size := int32(max(1, c.out.Of/most))
	for _, in := range rep.Inputs {
		src, ok := c.by[in.Source]
		if !ok {
			continue
		}

		var before int64
		if i := slices.IndexFunc(c.Held, func(h parser.Held) bool { return h.Name == in.Source }); i >= 0 {
			before = c.Held[i].Before
		}

		for from, last := int32(before+1), before+in.Lines; int64(from) <= last; from += size {
			u := unit{src: src, from: from, to: int32(min(int64(from+size-1), last))}
			for l := u.from; l <= u.to; l++ {
				u.pinned = u.pinned || pinned[position{src, l}]
			}
			units = append(units, u)
		}
	}
	return units
}

// load keeps the bytes of the lines.
func (c *cutter) load(units []unit) error {
	total := 0
	for src, s := range c.out.sources {
		list := slices.DeleteFunc(slices.Clone(units), func(u unit) bool { return u.src != src })
		if len(list) == 0 {
			continue
		}

		slices.SortFunc(list, func(a, b unit) int { return cmp.Compare(a.from, b.from) })
		k := 0
		err := c.logs.Raw(s.name, func(line int64, raw []byte) bool {
			for k < len(list) && int64(list[k].to) < line {
				k++
			}
			if k == len(list) {
				return false
			}
			if n := int32(line); int64(list[k].from) <= line && s.raw[n] == nil {
				s.raw[n] = bytes.Clone(raw)
				total += len(raw)
			}
			return total <= maxBytes
		})

		if err != nil {
			return err
		}
	}

	if total > maxBytes {
		return fmt.Errorf("more than %d MiB would have to be searched (hint: use --group, or pass fewer inputs)", maxBytes>>20)
	}
	return nil
}
