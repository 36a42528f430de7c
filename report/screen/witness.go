package screen

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// A Witness has the operations that no order explains, among the others on their key and the staged faults. Its times are seconds
// since the start of the run.
type Witness struct {
	Title string `json:"title"`

	// IsAnswer is set unless the headline is a breach in the logs, which may be why the reads are wrong.
	IsAnswer bool `json:"-"`

	Rows   []WitnessRow  `json:"rows"` // of its table
	Nodes  []string      `json:"nodes"`
	Calls  []WitnessSpan `json:"calls"`
	Faults []WitnessSpan `json:"faults"`

	// Context is Rows with the other operations between them, apart from some that are Omitted.
	Context []WitnessRow `json:"-"`
	Omitted int          `json:"-"`
}

// WitnessColumns are those of the table.
var WitnessColumns = []string{"Time", "Node", "Event"}

// A WitnessRow is an operation, or the beginning or the end of a fault.
type WitnessRow struct {
	Time      string `json:"time"`
	Node      string `json:"node"`
	Says      string `json:"says"`
	IsWitness bool   `json:"-"`
	IsFault   bool   `json:"fault,omitempty"`
	IsWrong   bool   `json:"wrong,omitempty"`

	at float64
}

// A WitnessSpan is an operation or a fault on one node.
type WitnessSpan struct {
	Node  string   `json:"node"`
	From  float64  `json:"from"`
	To    *float64 `json:"to"` // nil if it has no end
	Says  string   `json:"says"`
	Label string   `json:"label,omitempty"` // of an operation of the witness

	IsPut   bool `json:"put,omitempty"`
	IsWrong bool `json:"wrong,omitempty"`
}

// hasWitness also tests the marks, since a journal may have been edited.
func hasWitness(run *model.StressRun) bool {
	return deref(run).Witness != nil && run.Witness.WrongRead().IsWitness
}

// IsOfWitness reports whether an answer is that the reads of a run are not linearizable. Both may be nil.
func IsOfWitness(a *model.Answer, run *model.StressRun) bool {
	return hasWitness(run) && a != nil && isOfRun(a, run)
}

// WitnessOf lays out the witness of a run. It returns nil if there is no run, or no witness.
func WitnessOf(run *model.StressRun) *Witness {
	if !hasWitness(run) {
		return nil
	}
	w := &Witness{Title: "Witness: key " + run.Witness.Key + ", with each value as its $N", Nodes: run.Nodes, Faults: []WitnessSpan{}}

	var others []WitnessRow
	for _, o := range run.Witness.Operations {
		call := newSpan(run, o.Began, o.Ended, journal.DescribeOperation(o))
		call.Node, call.IsPut, call.IsWrong = o.Node, o.IsPut, o.IsWrong
		row := WitnessRow{Time: formatSpan(call), Node: o.Node, Says: call.Says, IsWitness: o.IsWitness, IsWrong: o.IsWrong, at: call.From}

		if o.IsWitness {
			call.Label, w.Rows = labelOperation(o), append(w.Rows, row)
		} else if o.Ended != "" {
			others = append(others, row)
		}
		w.Calls = append(w.Calls, call)
	}

	// An old value may have outlived many faults and operations. The tables have the last ones.
	const mostChanges, mostOthers = 3, 12
	changes, _ := w.selectBetween(w.addFaults(run), mostChanges)
	others, w.Omitted = w.selectBetween(others, mostOthers)

	w.Rows = sortRows(slices.Concat(w.Rows, changes))
	w.Context = sortRows(slices.Concat(w.Rows, others))
	return w
}

// addFaults sets w.Faults, and returns a row for each beginning and each end.
func (w *Witness) addFaults(run *model.StressRun) (changes []WitnessRow) {
	for _, f := range journal.ListFaults(run, run.Witness.Operations[0].Began, run.End) {
		span := newSpan(run, f.From, f.Until, journal.DescribeState(f))
		for _, span.Node = range f.Nodes {
			w.Faults = append(w.Faults, span)
		}

		verb := phrase.Plural(len(f.Nodes), "is ", "are ")
		changes = append(changes, newFaultRow(f, span.From, verb+span.Says))
		if span.To != nil {
			changes = append(changes, newFaultRow(f, *span.To, verb+"no longer "+span.Says))
		}
	}
	return sortRows(changes)
}

// selectBetween returns the last of some sorted rows that lie between the first row of w and its last, and how many it leaves out.
func (w *Witness) selectBetween(rows []WitnessRow, most int) (selected []WitnessRow, omitted int) {
	rows = slices.DeleteFunc(rows, func(r WitnessRow) bool { return r.at < w.Rows[0].at || r.at > w.Rows[len(w.Rows)-1].at })
	omitted = max(len(rows)-most, 0)
	return rows[omitted:], omitted
}

func sortRows(rows []WitnessRow) []WitnessRow {
	slices.SortStableFunc(rows, func(a, b WitnessRow) int { return cmp.Compare(a.at, b.at) })
	return rows
}

// newSpan takes two times of a run, of which the second may be empty.
func newSpan(run *model.StressRun, from, to, says string) WitnessSpan {
	seconds := func(at string) float64 {
		return phrase.ParseTime(&at).Sub(phrase.ParseTime(&run.Start)).Round(time.Millisecond).Seconds()
	}

	span := WitnessSpan{From: seconds(from), Says: says}
	if to != "" {
		span.To = new(seconds(to))
	}
	return span
}

func newFaultRow(f model.StressFault, at float64, says string) WitnessRow {
	return WitnessRow{Time: fmt.Sprintf("%.3f s", at), Says: phrase.List(f.Nodes) + " " + says, IsFault: true, at: at}
}

func labelOperation(o model.StressOperation) string {
	switch {
	case o.IsPut:
		return fmt.Sprint("put ", o.Value)
	case o.Value == 0:
		return "get: none"
	}
	return fmt.Sprint("get: ", o.Value)
}

func formatSpan(s WitnessSpan) string {
	if s.To == nil {
		return fmt.Sprintf("from %.3f s", s.From)
	}
	return fmt.Sprintf("%.3f-%.3f s", s.From, *s.To)
}
