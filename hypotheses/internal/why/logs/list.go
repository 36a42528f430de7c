package logs

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// ListChecks returns all checks in the order in which they run.
func ListChecks() (list []*messageCheck) {
	for _, step := range gateSteps {
		for _, c := range step.checks {
			list = append(list, c.messageCheck)
		}
	}
	return list
}

// NewInput returns the input of the checks.
func NewInput(t *timeline.Timeline, o check.Options) *input {
	in := newInput(t, o)
	new(auditor).run(in)
	return in
}
