package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/replay"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/mistakes"
	"github.com/raftdiag/raftdiag/timeline"
)

// library returns the Raft library that the tracer or the library's own lines show, or UnknownSystem.
func (in *input) library() raftdiag.System {
	for _, l := range in.timeline.Lanes {
		switch {
		case l.Tracer() == "hashicorptrace":
			return raftdiag.HashicorpRaft
		case l.Tracer() == "etcdtrace":
			return raftdiag.EtcdRaft
		case in.options.LibraryOf != nil && in.options.LibraryOf(l.End().Position().Source) != raftdiag.UnknownSystem:
			return in.options.LibraryOf(l.End().Position().Source)
		}
	}
	return raftdiag.UnknownSystem
}

// word fills in the library's terms. ownLoop, if given, replaces text for a library without a Ready loop.
func (in *input) word(text string, ownLoop ...string) string {
	library := in.library()
	if len(ownLoop) > 0 && causes.RunsOwnLoop(library) {
		text = ownLoop[0]
	}
	return causes.Fill(text, library)
}

// isLibraryTrace reports whether all logs are traces of a program that may use a Raft library.
func (in *input) isLibraryTrace() bool {
	isPartial := func(l *timeline.Lane) bool { return l.Adrift || logsSelectively(l, &in.options) }
	lanes := in.timeline.Lanes
	return replay.OriginOf(lanes) != replay.HandWritten && !slices.ContainsFunc(lanes, isPartial) && in.isInstrumented()
}

// newMistake returns the result for a mistake that blocks no write. name is a row of mistakes.Advice.
func (in *input) newMistake(name, causeName string, nodes []raftdiag.NodeID, at timeline.Proof, proof []raftdiag.Quote,
	says string, args ...any) *result {
	says = fmt.Sprintf(says, args...)
	library := in.library()
	if library == raftdiag.UnknownSystem && at.Lane.IsRaftlog() {
		library = raftdiag.EtcdRaft
	}
	r := in.newDegraded(at, []cause{{causeName, nodes, says, proof}}, says)
	r.Mistake = name
	r.Remedy = mistakes.Advice(name, library)
	r.Causes[0].Remedy = r.Remedy
	return r
}

// ofLibraries restricts a check to the traces of programs on a library.
func ofLibraries(find func(*input) []*result) func(*input) []*result {
	return func(in *input) []*result {
		if !in.isLibraryTrace() {
			return nil
		}
		return find(in)
	}
}

// lastTenure returns the newest leader's tenure, or nil if its log is missing.
func (in *input) lastTenure() *timeline.Tenure {
	if all := in.timeline.Tenures(); len(all) > 0 && all[len(all)-1].Term == in.lastLeaderTerm() {
		return all[len(all)-1]
	}
	return nil
}
