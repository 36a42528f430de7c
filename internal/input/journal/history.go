package journal

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/journal/linear"
	"github.com/raftdiag/raftdiag/model"
)

// A History has the puts of one key of --linearizable, and the gets that have shown its state.
type History struct {
	Key        string
	Origin     time.Time // of the times of its operations
	Operations []linear.Operation
	Nodes      []string // through which each operation went
}

// Add appends an operation through a node.
func (h *History) Add(node string, o linear.Operation) {
	h.Operations, h.Nodes = append(h.Operations, o), append(h.Nodes, node)
}

// FindViolation returns the failure for the first violation of the simplest kind, or nil if all histories are linearizable.
// They must have the same origin.
func FindViolation(histories []*History) *Record {
	var first *linear.Violation
	var in *History
	for _, h := range histories {
		v := linear.Check(h.Operations)
		if v == nil {
			continue
		}
		if first == nil || cmp.Or(cmp.Compare(v.Kind, first.Kind), cmp.Compare(h.Operations[v.Read].Ended, in.Operations[first.Read].Ended)) < 0 {
			first, in = v, h
		}
	}

	if first == nil {
		return nil
	}
	return in.describe(first)
}

func (h *History) describe(v *linear.Violation) *Record {
	node := h.Nodes[v.Read]
	summary := "Stale read through " + node + ": it returned a value that had been overwritten."
	switch {
	case v.Kind == linear.Unwritten:
		summary = "A read through " + node + " returned a value before that was written."
	case v.Kind == linear.Reordered:
		summary = "Reads are not linearizable: they show two writes of a key in both orders."
	case h.Operations[v.Read].Value == linear.Missing:
		summary = "Stale read through " + node + ": it found no value for a key that had one."
	}

	witness := &model.StressWitness{Key: h.Key}
	for _, i := range h.selectContext(v.Witness) {
		o := h.Operations[i]
		shown := model.StressOperation{Node: h.Nodes[i], IsPut: o.IsWrite, Value: o.Value, Began: formatTime(h.Origin.Add(o.Began)),
			IsWitness: slices.Contains(v.Witness, i), IsWrong: i == v.Read}
		if !o.IsOpen {
			shown.Ended = formatTime(h.Origin.Add(o.Ended))
		}
		witness.Operations = append(witness.Operations, shown)
	}
	return &Record{Outcome: model.StressNonlinearizable, Summary: summary, Nodes: []string{node}, Witness: witness}
}

// selectContext returns the indexes of a witness and of the operations around it, by their beginning.
func (h *History) selectContext(witness []int) []int {
	const margin, most = time.Second, 200 // enough for one picture

	all := h.Operations
	from, to := all[witness[0]].Began-margin, all[witness[len(witness)-1]].Began+margin
	var around []int
	for i, o := range all {
		if o.Began >= from && o.Began <= to && !slices.Contains(witness, i) {
			around = append(around, i)
		}
	}

	selected := slices.Concat(around[max(len(around)-most, 0):], witness)
	slices.SortStableFunc(selected, func(a, b int) int { return cmp.Compare(all[a].Began, all[b].Began) })
	return selected
}
