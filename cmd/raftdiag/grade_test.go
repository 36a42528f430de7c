package main

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/lab"
)

// A seed always produces the same logs and grades, regardless of parallelism.
func TestGradeIsDeterministic(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	cases, err := parseCases([]string{"partition", "rejected"})
	if err != nil {
		t.Fatal(err)
	}
	var damages []lab.Damage
	for _, name := range []string{"none", "drop20", "clocks", "gzip"} {
		d, _ := lab.DamageByName(name)
		damages = append(damages, d)
	}
	var texts []string
	for _, parallel := range []int{1, 3} {
		e := grader{matrices: []matrix{{cases: cases, first: 3, last: 3, damages: damages}}, parallel: parallel}
		tally, err := e.run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, lab.Text(tally.Tables()))
	}
	if texts[0] != texts[1] {
		t.Errorf("the grades differ:\n%s\n%s", texts[0], texts[1])
	}
}
