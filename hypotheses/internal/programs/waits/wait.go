// Package waits finds what has waited for longer than the patience. Waits alone give the state of a cluster and its incidents.
//
// A first election, a leader that hands over and a node that is catching up are no waits.
package waits

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Wait is a period in which something was due on one node, and did not happen.
type Wait struct {
	finding.Period
	Subject finding.Subject
	Stage   Stage
	Node    model.NodeID // the candidate, the leader, the node with the client, or the member

	// Until is the position in the log of From at which nothing more was due there, as at the end of a leadership.
	Until int

	Entry model.Index // the oldest that waits, if one does
	Count int         // campaigns, leaders, entries, writes or requests
}

// A Stage tells the waits of one subject apart.
type Stage uint8

// The stages.
const (
	NoStage Stage = iota

	Deposed // each leader loses its term before any node replies to it

	Unanswered // a write has no result
	Failed     // it ends with an error

	Silent      // a member does not reply to the leader
	Behind      // it replies, and lacks committed entries
	Uncommitted // it has them, and does not commit them
	Unapplied   // it has committed them, and does not apply them
)

// List returns the waits of a run.
func List(r run.Run) []Wait {
	return slices.Concat(listElections(r), listEntries(r), listDeposed(r), listWrites(r), listMembers(r))
}

// fold passes each event of a part of a lane to step, in order.
func fold(l *timeline.Lane, from, to int, step func(line timeline.Proof, e *model.Event)) {
	var e model.Event
	for i := from; i < to; i++ {
		l.ReadEvent(i, &e)
		step(l.Proof(i), &e)
	}
}

// foldAll is fold for a whole lane.
func foldAll(l *timeline.Lane, step func(line timeline.Proof, e *model.Event)) {
	from, to := l.Bounds()
	fold(l, from, to, step)
}

// begin returns a wait from a line on.
func begin(subject finding.Subject, stage Stage, node model.NodeID, from timeline.Proof) *Wait {
	role, _ := from.Lane.RoleAt(from.I + 1)
	return &Wait{Period: finding.Period{From: from, Term: role.Term}, Subject: subject, Stage: stage, Node: node, Until: run.End(from.Lane)}
}

// closedAt returns w, ended by a line of its own log.
func (w Wait) closedAt(line timeline.Proof) Wait {
	w.To, w.Until = line, line.I
	return w
}
