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

	Rows []WitnessRow `json:"rows"` // of its table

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
	w := &Witness{Title: "Witness: key " + run.Witness.Key + ", with each value as its $N"}

	var others []WitnessRow
	for _, o := range run.Witness.Operations {
		row := WitnessRow{Node: o.Node, Says: journal.DescribeOperation(o), IsWitness: o.IsWitness, IsWrong: o.IsWrong}
		row.at = secondsInto(run, o.Began)
		row.Time = fmt.Sprintf("from %.3f s", row.at)
		if o.Ended != "" {
			row.Time = fmt.Sprintf("%.3f-%.3f s", row.at, secondsInto(run, o.Ended))
		}

		if o.IsWitness {
			w.Rows = append(w.Rows, row)
		} else if o.Ended != "" {
			others = append(others, row)
		}
	}

	// An old value may have outlived many faults and operations. The tables have the last ones.
	const mostChanges, mostOthers = 3, 12
	changes, _ := w.selectBetween(listChanges(run), mostChanges)
	others, w.Omitted = w.selectBetween(others, mostOthers)

	w.Rows = sortRows(slices.Concat(w.Rows, changes))
	w.Context = sortRows(slices.Concat(w.Rows, others))
	return w
}

// listChanges returns a row for each beginning and each end of a fault.
func listChanges(run *model.StressRun) (changes []WitnessRow) {
	for _, f := range journal.ListFaults(run, run.Witness.Operations[0].Began, run.End) {
		verb, state := phrase.Plural(len(f.Nodes), "is ", "are "), journal.DescribeState(f)
		changes = append(changes, newFaultRow(f, secondsInto(run, f.From), verb+state))
		if f.Until != "" {
			changes = append(changes, newFaultRow(f, secondsInto(run, f.Until), verb+"no longer "+state))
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

func newFaultRow(f model.StressFault, at float64, says string) WitnessRow {
	return WitnessRow{Time: fmt.Sprintf("%.3f s", at), Says: phrase.List(f.Nodes) + " " + says, IsFault: true, at: at}
}

func secondsInto(run *model.StressRun, at string) float64 {
	return phrase.ParseTime(&at).Sub(phrase.ParseTime(&run.Start)).Round(time.Millisecond).Seconds()
}
