package hypotheses

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// judgeUncut returns the groups of a call trace that are unsafe at its very end, by name. Otherwise a cluster is judged only up to
// the failure or the teardown of its test, which must not hide a later safety violation.
func judgeUncut(o Options) map[string]model.Group {
	if o.Calls == nil {
		return nil
	}
	store := timeline.New()
	whole := o.Calls.Uncut(store.Open)
	if whole == nil {
		return nil
	}

	o.Calls = whole
	t := store.Finish(func(_, _, _ string) model.NodeID { return 0 }) // each event of a call names its node

	unsafe := map[string]model.Group{}
	for _, g := range Alone(t, o, len(t.Groups())) {
		if g.Verdict == model.Unsafe {
			unsafe[g.Group] = g
		}
	}
	return unsafe
}

// preferLaterViolation does the same for the trace of a hand-written Raft: it replaces g if only the rest of the trace is unsafe.
func preferLaterViolation(g *model.Group, t *timeline.Timelines, o Options) {
	if g.Verdict == model.Unsafe {
		return
	}
	t.VisitUncut(g.Group, func(lives []*timeline.Timeline) {
		if whole := judgeMessages(lives, o.forChecks()); whole.Verdict == model.Unsafe {
			*g = whole
		}
	})
}
