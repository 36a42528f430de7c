package where

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// ListOpen returns the hypotheses between which the rows of a stall do not decide: the undecided steps on the path to the one
// at which it is seen to stop, and then that one. It is nil if the whole path is shown, which confirms that step.
func (s *Stop) ListOpen(rows []raftdiag.HypothesisRow) (open []string) {
	last := slices.IndexFunc(steps, func(st step) bool { return st.point == s.Point && st.id != "" })
	if last < 0 || s.Point == "no-quorum" && answer.LacksRunningQuorum(s.Group, s.Episode) { // that needs no messages
		return nil
	}

	for _, st := range steps {
		isUndecided := func(r raftdiag.HypothesisRow) bool { return r.Point == st.point && r.Mark == raftdiag.MarkUndecided }
		if st.point != s.Point && s.isBeforeStop(st) && slices.ContainsFunc(rows, isUndecided) {
			open = append(open, st.point)
		}
	}
	if open == nil {
		return nil
	}
	return append(open, s.Point)
}

// isBeforeStop reports whether a write passes a step on its way to the failure point.
func (s *Stop) isBeforeStop(st step) bool {
	i := slices.IndexFunc(steps, func(o step) bool { return o.point == s.Point })
	if i < 0 || st.id == "" {
		return false
	}

	// H3 has two gates: the append's, before H2, and the response's, after it.
	gate := steps[i].gate
	if s.Point == "no-delivery" && s.Episode != nil && stopGateOf(s.Episode) == "heard" {
		gate = "heard"
	}
	return slices.Index(answer.Gates, st.gate) < slices.Index(answer.Gates, gate)
}
