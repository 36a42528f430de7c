package digest

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// burstKinds is how many kinds of lines must begin together for a burst, as at a start or a stop.
const burstKinds = 20

// findBursts returns, by node, the times at which many kinds of lines begin together.
func (p *page) findBursts() map[*node]runs {
	begins := map[*node][]int64{}
	for _, k := range p.kinds {
		for _, s := range k.series {
			if s.node.isDated && (s.group == "" || s.group == p.groups[0]) {
				for _, r := range s.runs.joined(p.scaleOf(s.node)) {
					begins[s.node] = append(begins[s.node], r.from)
				}
			}
		}
	}

	bursts := map[*node]runs{}
	for n, times := range begins {
		slices.Sort(times)
		for from, i := 0, 1; i <= len(times); i++ {
			if i < len(times) && times[i]-times[i-1] < second/2 && times[i]-times[from] < 5*second {
				continue
			}
			if i-from >= burstKinds {
				bursts[n] = append(bursts[n], run{times[from], times[i-1], int64(i - from)})
			}
			from = i
		}
	}
	return bursts
}

// isInBursts reports whether all lines of the series are within bursts of its node.
func (p *page) isInBursts(s *series) bool {
	return !slices.ContainsFunc(s.runs.joined(p.scaleOf(s.node)), func(r run) bool {
		return !slices.ContainsFunc(p.bursts[s.node], func(b run) bool { return r.from >= b.from && r.to <= b.to+second })
	})
}

// score rates the importance of a kind. hasNotes is set if its row reports steady lines that stop, or a stuck counter.
func (p *page) score(k *kind, hasNotes bool) float64 {
	var count int64
	isNew, isAtEnd, isRoutine := true, false, true
	nodes := map[*node]bool{}
	for _, s := range k.series {
		n, pause := s.node, p.scaleOf(s.node).always
		count, nodes[n] = count+s.runs.count(), true
		isNew = isNew && s.runs.first() > n.runs.first()+pause
		isAtEnd = isAtEnd || s.runs.last() > n.runs.last()-pause
		isRoutine = isRoutine && p.isInBursts(s)
	}

	score := float64(min(count, steadyCount))/steadyCount - float64(k.variant)/4
	for _, term := range []struct {
		holds  bool
		weight float64
	}{
		{k.level >= model.Warn, 2},
		{k.level >= model.Error, 1},
		{k.level >= model.Fatal, 6},
		{k.isKnown, 2},
		{isNew, 2},
		{isAtEnd, 2},
		{hasNotes, 3},
		{len(nodes) < len(p.nodes), 1},
		{isRoutine, -4},
		{k.example.node.relevance == parser.Secondary, -3},
		{k.example.node.relevance == parser.Unrelated, -12},
	} {
		if term.holds {
			score += term.weight
		}
	}
	return score
}

// chooseRows returns the rows with the highest scores that fit into room, in the order of time.
func chooseRows(rows []row, room int) []row {
	slices.SortStableFunc(rows, func(a, b row) int { return cmp.Compare(b.score, a.score) })
	var chosen []row
	for _, r := range rows {
		if len(r.text) <= room {
			chosen, room = append(chosen, r), room-len(r.text)
		}
	}

	slices.SortFunc(chosen, func(a, b row) int {
		x, y := &a.kind.example, &b.kind.example
		return cmp.Or(cmp.Compare(x.at, y.at), cmp.Compare(x.pos.Source, y.pos.Source), cmp.Compare(x.pos.Line, y.pos.Line))
	})
	return chosen
}
