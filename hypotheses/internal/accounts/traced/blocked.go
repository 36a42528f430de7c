package traced

import (
	"path"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// blameBlockedTimer adds a deviation to those from stacks, if nodes start no election because their timer's goroutine is blocked.
//
// Neither kind of evidence is enough. The trace does not show why a timer is silent. The stacks are of one instant, and do not say
// which node a goroutine belongs to: a stopped node often leaves one blocked.
func (result *Result) blameBlockedTimer(r *run, found []model.Deviation) []model.Deviation {
	hasCause := len(found) > 0 && found[0].Certainty != model.Possible // a held mutex or a panic explains more
	if hasCause || !result.IsExplained() || result.Deviations[0].Rule != rules.NoCampaign.Name || result.Deviations[0].Location == nil {
		return found
	}
	symptom := result.Deviations[0]

	var blocked []model.Stack
	blockedCount, otherCount := 0, 0
	for _, s := range testfail.Goroutines(r.options.Failure) {
		switch {
		case !slices.ContainsFunc(s.Frames, func(at model.Location) bool { return isSameFunction(at, *symptom.Location) }):
		case s.Label == testfail.BlockedLabel:
			blocked = append(blocked, s)
			blockedCount += s.Count
		default:
			otherCount += s.Count
		}
	}

	// If the timers that are not blocked suffice for the silent nodes too, the blocked ones may be leftovers.
	silent, running := len(symptom.Nodes), r.countRunning()
	if silent == 0 || blockedCount < silent || otherCount > running-silent {
		return found
	}

	s, rule := slices.MaxFunc(blocked, func(a, b model.Stack) int { return a.Count - b.Count }), testfail.BlocksTimer
	return slices.Insert(found, 0, model.Deviation{
		Rule: rule.Name, Parts: []string{string(rule.Part)}, Node: symptom.Node, Nodes: symptom.Nodes, Count: 1,
		Location: new(s.Frames[0]), Callers: slices.Clone(s.Frames[1:]), Stacks: blocked, Proof: symptom.Proof,
		Basis: model.ObservedBasis, Explains: true, Certainty: model.Likely, NextStep: rule.NextStep(model.UnknownSystem),
		Summary: "The goroutine of the election timer is blocked " + describeWait(s.State) + " in " + s.Frames[0].Function + ".",
	})
}

// isSameFunction ignores the directories, which a dump and a trace may give differently.
func isSameFunction(a, b model.Location) bool {
	return a.Function == b.Function && path.Base(a.File) == path.Base(b.File)
}

func describeWait(state string) string {
	switch state {
	case "chan send":
		return "on a channel send"
	case "sync.WaitGroup.Wait":
		return "on a WaitGroup"
	case "select (no cases)":
		return "on an empty select"
	}
	return "on a nil channel"
}
