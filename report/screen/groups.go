package screen

import (
	"fmt"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// describeGroup names the group, if the report has others. Those with the same finding are part of the symptom.
func (b *builder) describeGroup() string {
	g := b.group
	switch {
	case b.Groups <= 1:
		return ""
	case b.isOfSeveralRuns():
		return b.describeTestRuns()
	case b.isOfNoGroup():
		return ""
	case b.Unhealthy == 0 || b.answer.State == model.Fine:
		return fmt.Sprintf("None of %s groups shows a fault.", phrase.Count(b.Groups))
	}

	name := "Group " + g.Group
	if g.Group == "" {
		name = "The unnamed group"
	}
	if g.Alike > 1 {
		name += fmt.Sprintf(" and %s more like it", phrase.Count(g.Alike-1))
	}
	return name + "."
}

// countGroups says how many groups have a problem. It is empty if describeGroup leaves none to count.
func (b *builder) countGroups() string {
	hasOthers := b.Groups > max(b.group.Alike, 1)
	hasProblem := b.Unhealthy > 0 && b.answer.State != model.Fine
	if !hasOthers || !hasProblem || b.isOfSeveralRuns() || b.isOfNoGroup() {
		return ""
	}

	verb := phrase.Plural(b.Unhealthy, "has", "have")
	if b.answer.State == model.Open {
		verb = "may have"
	}
	return fmt.Sprintf("%s of %s groups %s a problem.", phrase.Count(b.Unhealthy), phrase.Count(b.Groups), verb)
}

func (b *builder) isOfSeveralRuns() bool {
	return b.group.TestRun.Outcome != model.NoTest && len(b.testRuns()) > 1
}

// isOfNoGroup reports whether the answer rests on a stack or on what the clients of a stress run saw. Neither names a group.
func (b *builder) isOfNoGroup() bool {
	a, run := b.answer, b.group.Stress
	if b.deviation != nil && testfail.IsFromStacks(*b.deviation) && !a.Unsafe {
		return true
	}

	isShownByLogs := a.Episode != nil || a.Cause != nil || len(a.Deviations) > 0
	return run != nil && run.Outcome != model.StressPassed && !isShownByLogs
}
