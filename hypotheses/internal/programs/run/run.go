// Package run holds what the judges of programs may read.
package run

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Run is one life of one group. Judges only read it.
type Run struct {
	*timeline.Timeline
	Patience timeline.Patience
}

// Logs reports whether any node logs a kind of event. All nodes run the same program, so each of them then would.
func (r Run) Logs(k model.Kind) bool {
	for _, l := range r.Lanes {
		if l.Shows(k) > 0 {
			return true
		}
	}
	return false
}

// IsOverdue reports whether more than the patience passes from a line to a position of its log.
func (r Run) IsOverdue(since timeline.Proof, until int) bool {
	return since.OK() && since.Lane.Passed(r.Patience, 1, since.I, until)
}

// LastTenure returns the leadership with the highest term, or nil.
func (r Run) LastTenure() *timeline.Tenure {
	all := r.Tenures()
	if len(all) == 0 {
		return nil
	}
	return all[len(all)-1]
}

// Name returns "node 2", or "nodes 2 and 3".
func (r Run) Name(nodes ...model.NodeID) string { return phrase.NodeIDs(r.ListNames(nodes)) }

// ListNames returns what a report calls each node.
func (r Run) ListNames(nodes []model.NodeID) []string {
	names := []string{}
	for _, n := range nodes {
		names = append(names, r.NodeName(n))
	}
	return names
}

// Spell returns the program's name for a type of message.
func (r Run) Spell(t model.MessageType) string { return r.Patience.Names.Of(t) }

// End returns the position after the last event of a lane.
func End(l *timeline.Lane) int {
	_, end := l.Bounds()
	return end
}

// Elapsed returns the time between two lines of one log, or 0 if either has none.
func Elapsed(from, to timeline.Proof) time.Duration {
	if from.Time() == model.NoStamp || to.Time() == model.NoStamp {
		return 0
	}
	return time.Duration(to.Time() - from.Time())
}

// ShowsCommit reports whether the lines of a leader show its commit index rise.
func ShowsCommit(ten *timeline.Tenure) bool {
	_, isLogged := ten.Lane.CommitAt(ten.End)
	return isLogged && ten.RaisedCommit()
}
