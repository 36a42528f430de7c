package answer

import (
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// A journal, a test's output and the rules of a trace show faults that no message does.

// stateOfRun returns the state in which a run of raftdiag stress has found its cluster.
func stateOfRun(run *model.StressRun) model.AnswerState {
	switch run.Outcome {
	case model.StressPassed:
		return model.Fine
	case model.StressUnfinished, model.StressUnproven:
		return model.Open
	case model.StressNoWrites:
		return model.Down
	case model.StressExited:
		if running := len(run.Nodes) - len(run.Stopped) - max(len(run.Failing), 1); !majority.Reached(running, len(run.Nodes)) {
			return model.Down
		}
	}
	return model.Impaired
}

// StateAfterPanic returns the state of a test's cluster. If writes committed until the panic, that may be the test's own.
func StateAfterPanic(g *model.Group) model.AnswerState {
	switch {
	case g.Verdict != model.Healthy && g.Verdict != model.Degraded:
		return model.Down
	case len(g.Breaches()) > 0:
		return model.Impaired
	}
	return model.Open
}

// StateOfBrokenRule returns the state of a trace with a deviation, which is a fault even if writes commit.
func StateOfBrokenRule(g *model.Group, d *model.Deviation) model.AnswerState {
	r := deref(g.Replay)
	explainsTest := r.Contract == "" && d.Explains

	switch {
	case findOpenState(g) == model.Down, r.Contract != "" && (deref(r.Ending).IsHalted || d.StopsWrites):
		return model.Down
	case explainsTest && len(g.Episodes) == 0: // damage, or what stacks show
		return StateOfDeviation(d)
	case explainsTest && g.TestRun.Outcome.IsFinished() && g.Episodes[0].IsOngoing() && g.Episodes[0].Impact != model.NoImpact:
		return model.Down
	}
	return model.Impaired
}

// StateOfWait returns the state of a trace that leaves an obligation open for long.
func StateOfWait(g *model.Group) model.AnswerState {
	if g.Replay.Ending.IsHalted && g.Verdict != model.Degraded {
		return model.Down
	}
	return model.Impaired
}

// StateOfDeviation returns the state for a deviation that explains a failure without an episode.
func StateOfDeviation(d *model.Deviation) model.AnswerState {
	// The race detector fails a test whose cluster still commits.
	if d.Rule == testfail.DataRace.Name {
		return model.Impaired
	}
	return model.Down
}
