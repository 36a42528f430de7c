package audit

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// sharedID is broken where two processes run under one ID at the same time:
//
//	node2.log  starting node node=2
//	node3.log  starting node node=2     and both logs go on
var sharedID = &invariant{
	Rule: &rule.Rule{
		Name: "shared-id", Part: rules.MembershipPart, Cause: causes.DuplicateID, IsMust: true,
		Title: "run one process for each node ID",
		Step:  giveOwnID,
	},
	Needs: stage.Starts, OnLibrary: giveOwnID,
	Says: "two processes run as {node} at the same time",
}

const giveOwnID = "Give each process its own node ID and storage, and check that the peers' addresses match those IDs"

// checkSharedID reports whether a lane mixes the lines of two processes, which then prove nothing else.
func (r *run) checkSharedID(l *timeline.Lane) bool {
	if l.Shows(model.Booted) < 2 || !r.IsOfProgram {
		return false
	}

	lo, hi := l.Bounds()
	starts := l.All(model.Booted, lo, hi)
	for k := 1; k < len(starts); k++ {
		a, b, end := starts[k-1], starts[k], hi
		if k+1 < len(starts) {
			end = starts[k+1].I
		}
		if a.Position().Source == b.Position().Source {
			continue
		}

		if last := findConcurrentLine(a, b, end); last.OK() {
			r.hasSharedID = true
			r.blame(sharedID, b, unknown, nil, mark(a, ""), mark(b, "the same ID"), mark(last, "the first process still runs"))
			return true
		}
	}
	return false
}

// findConcurrentLine returns the last line in the file of start a, if that file keeps alternating with that of the later start b. Two
// copies of one log, with the times of different collectors, alternate too, but have about as many lines.
func findConcurrentLine(a, b timeline.Proof, end int) (last timeline.Proof) {
	const leastTurns = 2 * repeated

	first, second := a.Position().Source, b.Position().Source
	lines, sends := map[string]int{}, map[string]bool{}
	turns, previous := 0, first
	var l line
	for i := a.I; i < end; i++ {
		l.read(a.Lane.Proof(i))
		source := l.Pos.Source
		lines[source]++
		sends[source] = sends[source] || l.Kind == model.Sent
		if source == first {
			last = l.at
		}
		if source != previous {
			turns, previous = turns+1, source
		}
	}

	// A program and its library may each have a file, of which only one has messages.
	mayBeCopies := isNearlyAll(min(lines[first], lines[second]), max(lines[first], lines[second]))
	if turns < leastTurns || mayBeCopies || !sends[first] || !sends[second] {
		return timeline.Proof{}
	}
	return last
}
