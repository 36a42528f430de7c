package hypotheses

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

// Causes that a library's own lines merely suggest are not added to the findings of an instrumented program.
func TestSymptomsOfInstrumentedGroup(t *testing.T) {
	for _, cause := range []string{"process-paused", "one-way-partition"} {
		for isInstrumented, want := range map[bool]int{false: 1, true: 0} {
			g := raftdiag.Group{IsInstrumented: isInstrumented, Verdict: raftdiag.Fault}
			e := raftdiag.Episode{FailurePoint: new("no-leader"), Causes: []raftdiag.Cause{{Name: cause}}}
			if addSymptoms(&g, &raftdiag.Group{Episodes: []raftdiag.Episode{e}}); len(g.Episodes) != want {
				t.Errorf("%s, instrumented %t: %d episodes, want %d", cause, isInstrumented, len(g.Episodes), want)
			}
		}
	}
}
