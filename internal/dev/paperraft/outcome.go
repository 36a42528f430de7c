package paperraft

import (
	"cmp"
	"slices"
	"time"
)

// An Outcome is what became of the writes and the nodes of a run with a service.
type Outcome struct {
	Crashed  []NodeID  // by a panic
	Lost     []WriteID // they succeeded, and the leader at the end lacks them; without a leader, all nodes do
	Diverged []Index   // different entries were applied at each
	Writes   []Write   // in the order of their IDs
}

// A Write is a write that has reached a node, as its client saw it.
type Write struct {
	ID     WriteID
	Node   NodeID
	At     time.Duration
	Index  Index  // that the answer states, or 0
	Result string // Succeeded, noResult or an error
}

// The results of a write, besides the errors.
const (
	Succeeded = "succeeded"
	noResult  = "unanswered"
)

// Outcome follows each write of a run that has [Config.HasService] set.
func (run *Run) Outcome() *Outcome {
	o := &Outcome{Diverged: run.listDiverged()}
	for _, r := range run.Records {
		switch r.Kind {
		case Panicked:
			o.Crashed = append(o.Crashed, r.Node)
		case WriteArrived:
			o.Writes = append(o.Writes, Write{ID: r.Write, Node: r.Node, At: r.At, Result: noResult})
		case Answered:
			// A mutant may answer twice. The client has left with the first result.
			if w := &o.Writes[r.Write-1]; w.Result == noResult {
				w.Index, w.Result = r.Index, cmp.Or(r.Error, Succeeded)
			}
		}
	}

	for _, w := range o.Writes {
		if w.Result == Succeeded && !run.keeps(w.ID) {
			o.Lost = append(o.Lost, w.ID)
		}
	}
	return o
}

// keeps reports whether a write is in the log of the leader at the end, or without a leader in any log.
func (run *Run) keeps(write WriteID) bool {
	for id, log := range run.EndLogs {
		counts := run.EndLeader == 0 || run.EndLeader == id
		if counts && slices.ContainsFunc(log, func(e Entry) bool { return e.Write == write }) {
			return true
		}
	}
	return false
}

func (run *Run) listDiverged() (indexes []Index) {
	applied := map[Index]Entry{}
	for _, r := range run.Records {
		if r.Kind != Applied {
			continue
		}

		e := Entry{r.EntryTerm, r.Write}
		if other, ok := applied[r.Index]; ok && other != e {
			indexes = append(indexes, r.Index)
		}
		applied[r.Index] = e
	}

	slices.Sort(indexes)
	return slices.Compact(indexes)
}

// HasFailingShare reports whether at least a third of the writes that arrived in a period did not succeed, and at least two.
func (o *Outcome) HasFailingShare(from, until time.Duration) bool {
	var all, failed int
	for _, w := range o.Writes {
		if w.At < from || w.At >= until {
			continue
		}
		all++
		if w.Result != Succeeded {
			failed++
		}
	}
	return failed >= leastFailedWrites && 3*failed >= all
}
