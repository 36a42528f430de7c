package check

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// RespondsSince reports whether peer n is responsive at the end of a tenure, and since which position in the leader's lane.
func RespondsSince(ten *timeline.Tenure, n model.NodeID, p timeline.Patience) (int, bool) {
	first, ok := ten.FirstResponse(n)
	if list := ten.Absences(n, p); len(list) > 0 {
		first = list[len(list)-1].Back
	}

	l := ten.Lane
	// around returns the nearest responses at or before position i and after it, within the tenure.
	around := func(i int) (before, after int) {
		before, after = ten.Begin, ten.End-1
		for _, kind := range []model.MessageType{model.MsgAppResp, model.MsgHeartbeatResp} {
			responses := l.Receives(timeline.Channel{From: n, To: l.Node, Type: kind})
			k, _ := slices.BinarySearch(responses, int32(i+1))
			if k > 0 {
				before = max(before, int(responses[k-1]))
			}
			if k < len(responses) {
				after = min(after, int(responses[k]))
			}
		}
		return before, after
	}

	for _, failure := range slices.Backward(l.Failures(n, first.I, ten.End)) {
		if e := failure.Event(); e.Has(model.HasType) && e.Type != model.MsgSnap {
			_, first.I = around(failure.I)
			break
		}
	}

	last, _ := around(ten.End)
	hasFallenSilent := l.Passed(p, 2, last, ten.End) || !l.HasRounds() && l.Overdue(p, last, ten.End-1)
	return first.I, ok && first.OK() && !hasFallenSilent
}
