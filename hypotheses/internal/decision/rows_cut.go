package decision

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// limitRowsToCut makes the rows of a trace that is cut say that they cover only its start.
//
// A step that worked before the cut may fail after it, so it loses its tick. The ticks stay if writes stop before the cut,
// because they are what locates that failure.
func limitRowsToCut(a *raftdiag.Answer, g *raftdiag.Group) {
	if g.Replay == nil || g.Replay.Cut == nil {
		return
	}

	isBroken := func(r raftdiag.HypothesisRow) bool { return r.Mark == raftdiag.MarkBroken }
	isLocated := len(a.OpenPoints) > 0 || slices.ContainsFunc(a.Hypotheses, isBroken)

	a.Hypotheses = slices.Clone(a.Hypotheses)
	for i := range a.Hypotheses {
		r := &a.Hypotheses[i]
		if r.Mark == raftdiag.MarkBroken || r.Mark == raftdiag.MarkNotReached {
			continue
		}

		r.Counts = "before the cut: " + strings.TrimPrefix(r.Counts, "undecided: ")
		if !isLocated {
			r.Mark = raftdiag.MarkUndecided
		}
	}
}
