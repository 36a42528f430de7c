package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/logs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/traced"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// judgeCalls judges all lives of a group from a trace of calls.
func judgeCalls(lives []*timeline.Timeline, o check.Options, results *callResults) model.Group {
	calls := results.rules
	o.Trace = check.CallTrace
	o.LibraryOf = func(string) model.System { return model.System(calls.Library) }
	o.Complete = o.Complete && calls.Gap == nil

	isBystander := o.Test == model.TestFailed && (calls.IsFinished || calls.StartsAfterFailure())

	// The test was content with a cluster that it left behind, in whatever state.
	if calls.IsFinished && o.Test == model.TestFailed {
		o.Test = model.TestPassed
	}

	followed := results.findFollowed(lives, o)
	o.Probes = followed.Probes()

	ev := &decision.Evidence{Options: o, Calls: calls, Facts: calls.Describe(lives, o), Followed: followed}
	o.Staging = ev.StagingOfCalls()
	ev.Logs = logs.Judge(lives, o)

	g := decision.Combine(ev)
	if isBystander {
		g.Notes = append(g.Notes, model.Note{Name: answer.NotAtFailure, Evidence: []model.Quote{},
			Summary: "the test was not using this cluster at its first failure"})
	}
	return g
}

// judgeMessages judges all lives of a group by their messages and states.
func judgeMessages(lives []*timeline.Timeline, o check.Options) model.Group {
	profile := traced.ProfileOf(lives, o)
	profile.Apply(&o)

	ev := &decision.Evidence{Options: o}
	if o.Trace == check.PaperTrace && o.Test.IsFinished() {
		ev.Paper = traced.Judge(lives, o, nil)
		o.Staging = decision.StagingOfPaper(ev.Paper, o)
	}
	ev.Logs = logs.Judge(lives, o)

	// Without a failed test, only a stuck write says what there is to explain.
	if o.Trace == check.PaperTrace && ev.Paper == nil {
		_, e := answer.MainFinding(&model.Group{Episodes: ev.Logs.Episodes, Violations: ev.Logs.Violations, Ledgers: ev.Logs.Ledgers})
		if where.OngoingPoint(e) == nil {
			e = nil
		}
		ev.Paper = traced.Judge(lives, o, e)
	}

	g := decision.Combine(ev)
	if skipped := profile.DescribeSkipped(); skipped != "" {
		g.Notes = append(g.Notes, model.Note{Name: "skipped-rules", Summary: skipped, Evidence: []model.Quote{}})
	}
	return g
}
