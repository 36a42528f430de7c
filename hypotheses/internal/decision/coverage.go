package decision

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// askOfTrace is what is left to ask where a trace has every line that a log could have.
const askOfTrace = "check that a leader is elected and that each proposal returns no error, and keep tracing for a few seconds after the write"

// askNoMoreOfTrace replaces the requests for more logging in a group whose trace has every kind of line: one of calls, or the whole
// trace of a test.
func askNoMoreOfTrace(g *model.Group) {
	r := g.Replay
	isWhole := r != nil && g.TestRun.Outcome.IsFinished() && !r.IsIncomplete
	if !hasCalls(g) && !isWhole || len(answer.NodesWithoutLog(g)) > 0 {
		return
	}

	replace := func(q *model.Question, findings []model.HypothesisResult) {
		if q != nil {
			q.Logs = answer.ToSentence(askOfTrace)
		}
		for i := range findings {
			if f := &findings[i]; f.Verdict == model.Unknown && f.Ask != "" {
				f.Ask = askOfTrace
				f.Missing = []string{}
			}
		}
	}

	replace(g.ToDecide, g.Hypotheses)
	for i := range g.Episodes {
		e := &g.Episodes[i]
		if isUnlocated := e.FailurePoint == nil && e.Mistake == ""; isUnlocated && e.ToDecide != nil {
			e.Remedy = askOfTrace
		}
		replace(e.ToDecide, e.Hypotheses)
	}
}
