package history

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// This file drops lines that only repeat what a node has stored.

// rememberedLeader marks a return to the last known leader after a failed pre-vote, whether or not that leader is alive.
const rememberedLeader = "remembered leader"

// dropRememberedLeaders drops such a return if the node soon campaigns again or fails to reach that leader. After that, it
// also drops one that the logs end too early to judge. The facts must still be in log order.
func (e *Evidence) dropRememberedLeaders() {
	const soon = model.Stamp(5 * time.Second) // KRaft campaigns again after 2 s
	end := model.NoStamp
	for _, f := range e.Facts {
		end = max(end, f.End)
	}

	pending, dropped, refutedAt := map[*Member]*Fact{}, map[*Fact]bool{}, map[*Member]model.Stamp{}
	for _, f := range e.Facts {
		switch last := pending[f.By]; {
		case f.What() == rememberedLeader:
			isTooLate := f.At-refutedAt[f.By] < soon && end-f.End < soon/2
			pending[f.By], dropped[f] = f, isTooLate || f.Times > 1 // a folded run of returns has campaigns in between
		case last == nil:
		case f.ShowsLeader(), f.Sign == model.VoteDenied: // a majority rejects a pre-vote while it has a leader
			pending[f.By], refutedAt[f.By] = nil, 0
		case f.At-last.End < soon && (f.View == Leaderless || IsLink[f.Sign] && f.About == last.About):
			dropped[last], refutedAt[f.By] = true, f.End
		}
	}
	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool { return dropped[f] })
}

// ReplayedRecord marks a committed record with which a new process of a peer registers.
const ReplayedRecord = "replayed record"

// dropReplayedRecords drops the lines about committed records that a node applies while it catches up after a start. Only later
// ones show the present. Without a line that it has caught up, it keeps none.
func (e *Evidence) dropReplayedRecords() {
	const lag = model.Stamp(time.Second) // another thread applies them
	marks := map[*Member][]*Fact{}
	for _, f := range e.Facts {
		if f.Sign == model.StartedUp || f.IsReady() {
			marks[f.By] = append(marks[f.By], f)
		}
	}

	e.Facts = slices.DeleteFunc(e.Facts, func(f *Fact) bool {
		if f.What() != ReplayedRecord {
			return false
		}
		last := Latest(generic.Filter(marks[f.By], func(mark *Fact) bool { return mark.At <= f.At }))
		return last == nil || !last.IsReady() || f.At-last.At < lag
	})
}
