package waits

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// listMembers returns, for each member, the first thing for which it waits under the last leader.
func listMembers(r run.Run) (waits []Wait) {
	ten := r.LastTenure()
	if ten == nil {
		return nil
	}

	voters := r.VotersOf(ten.Lane, ten.End)
	for _, node := range append(voters.All(), voters.Learners...) {
		for _, find := range []func(run.Run, *timeline.Tenure, model.NodeID) *Wait{findSilent, findBehind, findUncommitted, findUnapplied} {
			if w := find(r, ten, node); w != nil {
				waits = append(waits, *w)
				break
			}
		}
	}
	return waits
}

// roundsOfMember is how many times the patience a member may take. A restart is routine, and writes do not wait for it.
const roundsOfMember = 3

func isMemberOverdue(r run.Run, w *Wait) bool {
	return w != nil && w.From.Lane.Passed(r.Patience, roundsOfMember, w.From.I, w.Until)
}

// findSilent returns the wait for a reply to the leader's last requests.
func findSilent(r run.Run, ten *timeline.Tenure, node model.NodeID) *Wait {
	if node == ten.Leader || !ten.Lane.ShowsIn() {
		return nil
	}

	var open *Wait
	fold(ten.Lane, ten.Begin, ten.End, func(line timeline.Proof, e *model.Event) {
		switch {
		case isReplyToLeader(e) && e.From == node:
			open = nil
		case isRequestOfLeader(e) && e.To == node:
			if open == nil {
				open = begin(finding.Member, Silent, node, line)
				open.Until = ten.End
			}
			open.Count++
		}
	})

	if !isMemberOverdue(r, open) {
		return nil
	}
	return open
}

func isRequestOfLeader(e *model.Event) bool {
	switch e.Type {
	case model.MsgApp, model.MsgHeartbeat, model.MsgSnap:
		return e.Kind == model.Sent
	}
	return false
}

// findBehind returns the wait of a member whose match index stays below the commit index.
func findBehind(r run.Run, ten *timeline.Tenure, node model.NodeID) *Wait {
	if node == ten.Leader {
		return nil
	}

	s, isBehind := ten.Behind(node, r.Patience)
	if !isBehind {
		return nil
	}

	w := begin(finding.Member, Behind, node, ten.Lane.Proof(s.From))
	w.Until, w.Entry = ten.End, s.Index
	if !isMemberOverdue(r, w) {
		return nil
	}
	return w
}

// findUncommitted returns the wait of a follower that has committed entries, is told so, and does not commit them.
func findUncommitted(r run.Run, ten *timeline.Tenure, node model.NodeID) *Wait {
	l := r.Lane(node)
	if l == nil || node == ten.Leader || l.Shows(model.Committed) == 0 {
		return nil
	}

	return findLag(r, l, Uncommitted, func(e *model.Event) (due, done model.Index) {
		switch e.Kind {
		case model.Received:
			return min(e.Commit, e.LastIndex()), 0
		case model.Committed:
			return 0, max(e.Commit, e.Last)
		}
		return 0, 0
	})
}

// findUnapplied returns the wait of a node that does not apply what it has committed.
func findUnapplied(r run.Run, _ *timeline.Tenure, node model.NodeID) *Wait {
	l := r.Lane(node)
	if l == nil || !r.Logs(model.Applied) {
		return nil
	}

	return findLag(r, l, Unapplied, func(e *model.Event) (due, done model.Index) {
		switch e.Kind {
		case model.Committed:
			return max(e.Commit, e.Last), 0
		case model.Applied:
			return 0, e.Index
		}
		return 0, 0
	})
}

// entriesWithoutLine is how many may go without a line: a leader's empty entry, or a change of members, reaches no state machine.
const entriesWithoutLine = 2

// findLag returns the wait of a node on which one index stands still below another. read returns those that an event shows.
func findLag(r run.Run, l *timeline.Lane, stage Stage, read func(*model.Event) (due, done model.Index)) *Wait {
	var open *Wait
	var reached model.Index

	last := l.Incarnations[len(l.Incarnations)-1]
	fold(l, last.Begin, last.End, func(line timeline.Proof, e *model.Event) {
		switch due, done := read(e); {
		case done > reached:
			open, reached = nil, done
		case open == nil && due > reached+entriesWithoutLine:
			open = begin(finding.Member, stage, l.Node, line)
			open.Entry = reached + 1
		}
	})

	if !isMemberOverdue(r, open) {
		return nil
	}
	return open
}
