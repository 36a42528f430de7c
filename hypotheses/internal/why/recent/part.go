package recent

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Among returns the lines of some nodes up to the failure of a test, which runs them all until then. A node that has long been silent
// gets the stop line of the test's teardown as a last line without a kind, so that it is seen to run.
func (log *Log) Among(nodes []model.NodeID, failure time.Duration) *Log {
	part := *log
	part.End, part.whole = failure, log
	part.All = log.All.Until(failure).Where(func(l *Line) bool { return slices.Contains(nodes, l.Node) })

	part.Tenures = nil
	for _, r := range log.Tenures {
		if r.Lines = r.Lines.Until(failure); len(r.Lines) > 0 && slices.Contains(nodes, r.Leader) {
			part.Tenures = append(part.Tenures, r)
		}
	}

	part.lines = map[model.NodeID]Lines{}
	for _, n := range nodes {
		lines := log.lines[n].Until(failure)
		part.lines[n] = lines
		if len(lines) == 0 || part.Runs(n) {
			continue
		}

		if stop, ok := lines[0].Proof.Lane.FinalStop(); ok && stop.I > lines.Last().Proof.I {
			sign := newLine(&model.Event{Node: n})
			sign.Proof, sign.At = stop, failure
			part.lines[n] = append(slices.Clip(lines), &sign)
		}
	}
	return &part
}

// Whole returns the log of all nodes, of which this one may be a part.
func (log *Log) Whole() *Log { return cmp.Or(log.whole, log) }
