package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// accountForMembers returns the spans in which a member does not follow the leader, or has a fault of its own.
func (in *input) accountForMembers() []*span {
	// A library's trace shows the step at which a member is stuck, which says more than that it lags.
	var spans []*span
	if in.isLibraryTrace() {
		spans = asOwnFaults(slices.Concat(in.findFailedSnapshots(), eachLane(in, in.findStuckSnapshot), in.findMisaddedMembers()))
	}

	spans = append(spans, in.findSnapshotLoops()...)
	for _, n := range in.timeline.Nodes {
		spans = append(spans, in.accountForMember(n)...)
	}

	// A panic may be all that a log has, so that nothing names its node.
	return append(spans, asOwnFaults(eachLane(in, in.findFinalPanic))...)
}

// accountForMember returns the spans of one node. That it does not respond says least, and so comes last.
func (in *input) accountForMember(n model.NodeID) (spans []*span) {
	for _, find := range []func(model.NodeID) []*span{
		in.findDownNode, in.findReturnedNode, in.findUnknownVoter, in.findIgnoredNode, in.findLaggingVoter, in.findIsolatedNode,
	} {
		if spans = find(n); len(spans) > 0 {
			break
		}
	}

	if l := in.timeline.Lane(n); l != nil {
		own := asOwnFaults(slices.Concat(in.findStorageFault(l), in.findOverload(l), in.findRestartAfterPanic(l)))
		spans = slices.Concat(in.findLostHardState(l), spans, own, in.findPause(l))
	}

	spans = append(spans, in.findAbsentMember(n)...)
	for _, s := range spans {
		s.Nodes = []model.NodeID{n}
	}
	return spans
}

func asOwnFaults(spans []*span) []*span {
	for _, s := range spans {
		s.isOwnFault = true
	}
	return spans
}

// findUnloggedLeader returns the line from which what an earlier leader logged of a member is out of date, if there is one.
func (in *input) findUnloggedLeader(n model.NodeID) timeline.Proof {
	if in.owed == nil {
		return timeline.Proof{}
	}
	return in.owed.FindUnloggedLeader(n)
}
