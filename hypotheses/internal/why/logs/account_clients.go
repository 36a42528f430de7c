package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/timeline"
)

// accountForClients returns the spans in which writes fail before they become entries, or must fail although no entry shows that.
func (in *input) accountForClients() []*span {
	unaccepted := slices.Concat(mergeAlike(eachLane(in, in.findRefusedProposals)), mergeAlike(eachLane(in, in.findLostForwards)),
		in.findUnappendedProposals())

	// The leader still commits what reaches it, unless the clients' results show that nothing does.
	results := in.listResults()
	outage := slices.IndexFunc(results, func(s *span) bool { return s.IsOngoing() && s.outcome.IsOutage() })
	for _, s := range unaccepted {
		switch {
		case s.Point() == nil:
		case outage >= 0 && s.IsOngoing():
			s.State, s.Overdue = check.Down, results[outage].Overdue
		case s.State == check.Down && in.isServedSince(s.At):
			s.isPartial, s.Served = true, lineOf(in.owed.FindService(in.inLife(s.At)))
		default:
			s.isPartial = s.Gate == timeline.Forwarded
		}
	}

	return slices.Concat(unaccepted, in.findEndlessRejections(), firstOf(in.findQuorumDown, in.findAbsentMajority))
}

// listResults returns the spans that the clients' results show, if the logs have those.
func (in *input) listResults() []*span {
	if in.owed == nil {
		return nil
	}
	return in.adopt(in.owed.Writes())
}

// listUnapplied returns the spans in which committed entries do not reach a state machine, or their clients.
func (in *input) listUnapplied() []*span {
	stalled := eachLane(in, func(l *timeline.Lane) []*span {
		if spans := in.findApplyStall(l); len(spans) > 0 {
			return spans
		}
		return in.findWaitingClient(l)
	})
	return slices.Concat(mergeAlike(stalled), in.findUnnotifiedClients(), eachLane(in, in.findApplyFailures), in.findCommitLags(stalled))
}

// mergeAlike returns one span for all nodes that still have the same fault. That of a node on which writes fail stands for the others.
func mergeAlike(spans []*span) (merged []*span) {
	for _, s := range spans {
		k := slices.IndexFunc(merged, func(o *span) bool { return o.IsOngoing() && s.IsOngoing() && o.fault() == s.fault() })
		if k < 0 || s.fault() == "" {
			merged = append(merged, s)
			continue
		}

		if merged[k].Point() == nil && s.Point() != nil {
			merged[k], s = s, merged[k]
		}
		all, to, from := merged[k], &merged[k].Causes[0], s.Causes[0]
		all.Nodes = append(all.Nodes, generic.Filter(s.Nodes, func(n raftdiag.NodeID) bool { return !slices.Contains(all.Nodes, n) })...)
		addNodes(to, s.Nodes...)
		if from.Summary != to.Summary {
			to.Summary += "; " + from.Summary
		}
		to.Evidence = check.AddQuotes(to.Evidence, from.Evidence[:min(len(from.Evidence), 1)]...)
	}
	return merged
}
