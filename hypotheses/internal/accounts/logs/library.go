package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/mistakes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// word fills in the library's terms. ownLoop, if given, replaces text for a library without a Ready loop.
func (in *input) word(text string, ownLoop ...string) string {
	library := in.shows.Library
	if in.shows.IsOwnRaft() {
		library = causes.OwnRaft
	}
	if len(ownLoop) > 0 && causes.RunsOwnLoop(library) {
		text = ownLoop[0]
	}
	return causes.Fill(text, library)
}

// isLibraryTrace reports whether all logs are traces of a program that may use a Raft library.
func (in *input) isLibraryTrace() bool {
	isPartial := func(l *timeline.Lane) bool { return l.Adrift || in.shows.Log(l).IsSelective }
	lanes := in.timeline.Lanes
	return shows.OriginOf(lanes) != shows.HandWritten && !slices.ContainsFunc(lanes, isPartial) && in.isInstrumented()
}

// newMistake returns the span for a mistake that blocks no write. name is a row of mistakes.Advice.
func (in *input) newMistake(name, causeName string, nodes []model.NodeID, at timeline.Proof, proof []model.Quote, says string) *span {
	library := in.shows.Library
	if library == model.UnknownSystem && at.Lane.IsRaftlog() {
		library = model.EtcdRaft
	}
	r := in.newDegraded(at, []cause{{causeName, nodes, says, proof}}, says)
	r.Mistake = name
	r.Remedy = mistakes.Advice(name, library)
	r.Causes[0].Remedy = r.Remedy
	return r
}

// lastTenure returns the newest leader's tenure, or nil if its log is missing.
func (in *input) lastTenure() *timeline.Tenure {
	if all := in.timeline.Tenures(); len(all) > 0 && all[len(all)-1].Term == in.lastLeaderTerm() {
		return all[len(all)-1]
	}
	return nil
}
