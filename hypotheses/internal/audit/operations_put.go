package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// FollowPut returns the lines on writes that the receiving node logs while a client's put runs, and the indexes among which its entry
// should be. isCertain says that there is one, and that none of the other operations can own it.
func FollowPut(t *timeline.Timeline, j *check.Journal, put journal.Operation, all []journal.Operation) (
	lines []timeline.Proof, entries []model.Index, isCertain bool) {
	w := &clientWrite{runLogs: runLogs{t, j}, began: put.Began, ended: put.Ended}
	if w.lane = w.findLane(put.Node); w.lane == nil {
		return nil, nil, false
	}

	indexed := w.listEntries()
	for _, p := range indexed {
		entries = append(entries, p.Event().Index)
	}
	entries = slices.Compact(entries)

	lines = slices.Concat(indexed, w.list(model.Proposing), w.list(model.Proposed), w.list(model.Replied),
		w.list(model.ProposalTimedOut), w.list(model.ProposalDropped))
	slices.SortFunc(lines, func(a, b timeline.Proof) int { return a.I - b.I })
	lines = slices.Compact(lines)

	// A node applies the entries of all clients, and a read may have an entry too.
	overlaps := func(o journal.Operation) bool { return o.At != put.At && o.Began <= put.Ended && put.Began <= o.Ended }
	isOwn := len(entries) == 1 && indexed[0].Event().Kind != model.Applied

	// The result of an earlier write can arrive at any time, so an arrival or a proposal has to show that this one reached Raft.
	hasArrived := len(w.list(model.Proposing)) == 1 || len(w.list(model.Proposed)) == 1
	isOnlyEntry := !slices.ContainsFunc(w.list(model.Proposed), func(p timeline.Proof) bool { return isOwn && p.Event().Index != entries[0] })
	return lines, entries, isOwn && hasArrived && isOnlyEntry && !slices.ContainsFunc(all, overlaps)
}
