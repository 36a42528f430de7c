package picture

import (
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// maxEntries is how many proposals the page can follow: those of the incident and some
// before it, else the last ones.
const maxEntries = 5000

// entries lists the gates that each proposal passed.
func (b *builder) entries() {
	if b.Proposals == nil {
		return
	}

	begin := int64(math.MaxInt64)
	if b.main != nil {
		if t, ok := parse(b.main.Start); ok {
			begin = b.at(t)
		}
	}

	var before, since []model.ProposalPath // relative to the start of the incident
	for p := range b.Proposals {
		if len(since) > 0 || b.startOf(&p) >= begin || p.Fate != "committed" {
			if len(since) < maxEntries {
				since = append(since, p)
			}
			continue
		}

		before = append(before, p)
		if len(before) >= 2*maxEntries {
			before = append(before[:0], before[maxEntries:]...)
		}
	}

	room := maxEntries - len(since)
	if len(since) > 0 {
		room = max(room, maxEntries/4)
	}

	for _, p := range slices.Concat(before[max(len(before)-room, 0):], since) {
		leader := b.laneOf(p.Leader.String())
		e := Entry{Index: uint64(p.Index), Leader: leader, Fate: p.Fate, Steps: []Step{}}
		if p.Term != nil {
			e.Term = *p.Term
		}
		e.Steps = b.steps(e.Steps, leader, p.Steps)
		for _, q := range p.Peers {
			if i := b.laneOf(q.Node.String()); i >= 0 {
				e.Steps = b.steps(e.Steps, i, q.Steps)
			}
		}
		b.m.Entries = append(b.m.Entries, e)
	}
}

// startOf returns the time of an entry's first gate, or the earliest possible time if no gate has one.
func (b *builder) startOf(p *model.ProposalPath) int64 {
	for _, s := range p.Steps {
		if s.At != nil && s.At.Time != model.NoStamp {
			return b.at(s.At.Time)
		}
	}
	return math.MinInt64
}

func (b *builder) steps(out []Step, node int, list []model.Step) []Step {
	for _, s := range list {
		if s.At != nil && s.At.Time != model.NoStamp {
			out = append(out, Step{node, s.Gate, b.at(s.At.Time)})
		}
	}
	return out
}
