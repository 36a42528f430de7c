package history

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// An index beyond the end of a log follows a loss of entries, but also a bug, or an ID that two processes have used.

// IsBeyondLog reports whether a line needs an entry after the last one of its node's log.
func (f *Fact) IsBeyondLog() bool {
	needsLaterEntry := f.Commit > f.Last || !f.Has(model.HasCommit) && f.Index > f.Last
	return f.Has(model.HasLast) && f.Trouble != model.Corrupted && needsLaterEntry
}

// IsLeaderCommitBeyondLog reports whether that entry is the commit index in a leader's message. A leader sends no commit index above
// what the recipient's ID has acknowledged.
func (f *Fact) IsLeaderCommitBeyondLog() bool {
	isFromLeader := strings.Contains(f.Text, "tocommit") || strings.Contains(f.Text, "to_commit") || strings.Contains(f.Text, "commitTo")
	return isFromLeader && f.Commit > f.Last
}

// IsSavedCommitBelowLog reports whether a starting node rejects the commit index of its HardState, although its log extends that far.
// The index is then below the start of the range, which is the index of the snapshot.
func (f *Fact) IsSavedCommitBelowLog() bool {
	isOfHardState := strings.Contains(f.Text, "hs.commit ") || strings.Contains(f.Text, "state.commit ")
	return isOfHardState && f.Has(model.HasCommit|model.HasLast) && f.Commit <= f.Last
}

// LacksAcknowledgedEntries reports whether the leader's commit index is beyond the log of a node, and another line shows that the
// node was in the cluster before its last start. It is then the node itself that has acknowledged those entries.
// h is nil for a single line.
func (h *History) LacksAcknowledgedEntries(f *Fact) bool {
	if h == nil || !f.IsLeaderCommitBeyondLog() {
		return false
	}

	runs := Between(h.Runs[f.By.Index], -Forever, f.At)
	isEarlier := func(o *Fact) bool { return len(runs) > 0 && o.Seq < runs[len(runs)-1].Seq }
	hadLeader := func(o *Fact) bool { return isEarlier(o) && o.ShowsLeader() }
	if slices.ContainsFunc(h.FactsBy[f.By.Index], func(o *Fact) bool { return hadLeader(o) && o.Pos.Source == f.Pos.Source }) {
		return true
	}

	// Other logs show only that some process had its ID.
	wasMember := slices.ContainsFunc(h.FactsBy[f.By.Index], hadLeader) || slices.ContainsFunc(h.Reached[f.By.Index], isEarlier)
	return wasMember && !h.mayBeOtherProcess(f, runs[len(runs)-1])
}

// mayBeOtherProcess reports whether the process that writes f, in the run that begins with start, may be a copy of the member: its
// address differs from the member's, or another log of the member goes on after f without a start.
func (h *History) mayBeOtherProcess(f, start *Fact) bool {
	hasMoved := slices.ContainsFunc(h.AddressChanges[f.By], func(o *Fact) bool {
		return start.At-h.Timeouts(Quiet) < o.At && o.At <= f.At
	})
	if hasMoved || f.Sign != model.Died {
		return hasMoved
	}

	for _, o := range Between(h.FactsBy[f.By.Index], f.At, Forever) {
		if o.BeginsRun {
			break
		}
		if o.Pos.Source != f.Pos.Source && showsActivity(o) && o.At-f.At > h.Timeouts(AtOnce) {
			return true
		}
	}
	return false
}
