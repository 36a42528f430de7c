package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/model"
)

// A failLevel is a value of --fail-on: the least severe verdict that fails, or the least severe state.
// A verdict covers the whole log; a state is that of the cluster where the logs end.
type failLevel string

const failNever failLevel = "never"

// failAfterSteps is the level of stress, and no value of --fail-on. Its clients settle what the logs leave undecided, unless the screen
// still says DOWN or UNKNOWN.
const failAfterSteps failLevel = "steps"

// failLevels are the values of --fail-on: the verdicts, then the states, each worst first.
var failLevels = []string{
	string(failNever), string(model.Unsafe), string(model.Fault), string(model.Undecided), string(model.Degraded),
	string(model.Down), string(model.Impaired),
}

// failOnFlag adds --fail-on with its completion.
func failOnFlag(cmd *cobra.Command, name *string) {
	cmd.Flags().StringVar(name, "fail-on", string(model.Undecided),
		"least severe `LEVEL` that exits non-zero: "+strings.Join(failLevels, ", "))
	complete(cmd, "fail-on", failLevels)
}

// parseFailLevel ignores case, since the screen prints the states in capitals.
func parseFailLevel(name string) (failLevel, error) {
	level := strings.ToLower(name)
	if !slices.Contains(failLevels, level) {
		return "", exit.Usagef("--fail-on %s: unknown level (hint: %s)", name, strings.Join(failLevels, ", "))
	}
	return failLevel(level), nil
}

// exitCode returns the exit code for a report that has a verdict.
func (l failLevel) exitCode(r *model.Report) int {
	verdict, state := *r.Verdict, model.AnswerState(l)
	switch {
	case l == failNever:
		return exit.Healthy
	case verdict == model.Unsafe:
		return exit.Unsafe
	case l == failAfterSteps:
		isSettled := r.Answer != nil && r.Answer.State != model.Down && r.Answer.State != model.Open
		if verdict == model.Undecided && isSettled {
			return exit.Healthy
		}
	case state == model.Down || state == model.Impaired:
		if r.Answer != nil && (r.Answer.State == state || r.Answer.State == model.Down) {
			return exit.Fault
		}
		return exit.Healthy
	case model.RunVerdict(l).Worse(verdict):
		return exit.Healthy
	case verdict == model.Degraded:
		return exit.Fault
	}
	return verdictCode(&verdict)
}
