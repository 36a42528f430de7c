package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// combineCalls is [Combine] for a trace of calls. The five hypotheses say where writes stop, and the contract says why.
func combineCalls(ev *Evidence) model.Group {
	g := ev.newGroup(ev.Logs)
	calls := ev.Calls
	test := ev.Options.Test

	run := tracedRun{Test: test, IsCut: calls.Gap != nil, IsLeaderless: calls.IsLeaderless, HasSilentStall: calls.HasSilentStall()}
	hasFailed := run.hasFailed(g.Episodes) || ev.Options.Journal.HasFailed()
	if ev.Facts == nil {
		ev.sumUp(&g)
		return g
	}

	// An entry that merely waits at the failure is no incident, but shows which deviations concern the failed write.
	waiting := g
	waiting.Episodes = slices.Concat(g.Episodes, generic.Filter(ev.Logs.StagedStalls, func(e model.Episode) bool { return e.IsTentative }))
	g.Replay = rankCalls(ev.Facts, &waiting, test, hasFailed)
	g.IsInstrumented = true

	// The calls of one node prove a shrunk log, so that does not rest on a guessed cluster.
	own := generic.Filter(g.Violations, func(v model.Violation) bool { return v.Name == causes.LogRegressed })
	g.Violations = append(listViolations(g.Replay, ev.Facts.Leads), own...)

	if calls.Library == string(model.EtcdRaft) {
		for i := range g.Episodes {
			leaveTransportOpen(&g.Episodes[i])
		}
	}
	addFollowed(ev.Calls, &g, ev.Followed, test)

	noteEarlyEnds(ev.Calls, &g, calls.Instances)
	ev.sumUp(&g)
	if len(g.Episodes) == 0 {
		run.doubtHealth(&g)
	}

	// The outcome of a test or of a stress run says whether the state machine and the clients were served.
	if test == model.NoTest && ev.Options.Journal == nil {
		addDoubt(&g, ev.Followed.Doubt)
	}
	return g
}

// endsEarly is the name of the note on a node that went on after its trace ends.
const endsEarly = "trace-ends-early"

func noteEarlyEnds(namer model.Namer, g *model.Group, instances []*calltrace.Instance) {
	for _, n := range instances {
		if n.EndsEarly {
			summary, _ := say.Clause("the trace of {} ends {} early, so its later messages were not judged",
				say.Node(namer, n.ID), say.Shortfall(n)).Text()
			g.Notes = append(g.Notes, model.Note{Name: endsEarly, Summary: summary, Evidence: []model.Quote{}})
		}
	}
}

// A callStaging is what a trace of calls knows of its run.
type callStaging struct {
	test           model.TestOutcome
	isCut          bool
	hidesTransport bool // and no probe has seen a loss, so an entry that is not yet overdue shows nothing
	stopped        []string
	followed       follow.Findings
}

// StagingOfCalls returns what the run of a trace of calls has staged, or nil if that is unknown. It does not need ev.Logs.
func (ev *Evidence) StagingOfCalls() check.Staging {
	if ev.Facts == nil {
		return nil
	}
	hidesTransport := ev.Calls.Library == string(model.EtcdRaft) && len(ev.Followed.Losses) == 0
	return callStaging{ev.Options.Test, ev.Calls.Gap != nil, hidesTransport, ev.Facts.Stopped, ev.Followed}
}

func (s callStaging) Expects(e *model.Episode, origin check.Origin) bool {
	switch {
	case s.test == model.TestPassed, s.isCut: // the test injected it, or its end is missing
		return true
	case isOfStoppedMember(e, s.stopped): // no message to a stopped node is lost
		return true
	}

	// A test cuts off a minority on purpose, and a busy machine slows any node. That holds unless a probe has seen the program lose messages.
	isOfMinority := e.Impact == model.NoImpact && origin == check.MayBeStaged && len(s.followed.Losses) == 0
	isMerelyWaiting := isInFlight(e, s.followed) || e.IsTentative && s.hidesTransport
	return s.test == model.TestFailed && (!e.IsOngoing() || isOfMinority || isMerelyWaiting)
}

// isOfStoppedMember reports whether e is only about replication to one of the stopped nodes.
func isOfStoppedMember(e *model.Episode, stopped []string) bool {
	return e.MemberPoint != "" && len(e.Followers) == 1 && slices.Contains(stopped, e.Followers[0].Node)
}

// A tracedRun is what decides which episodes of a trace of calls count.
type tracedRun struct {
	Test           model.TestOutcome
	IsCut          bool
	IsLeaderless   bool // no node ever knew a leader
	HasSilentStall bool // a hint can stop writes without any stuck entry
}

// isSilentlyStalled reports whether such a hint counts. In a test, the outcome says whether writes have stopped.
func (run tracedRun) isSilentlyStalled() bool {
	return run.Test == model.NoTest && run.HasSilentStall
}

// hasFailed reports whether the test failed, or writes have stopped.
func (run tracedRun) hasFailed(episodes []model.Episode) bool {
	isStalled := slices.ContainsFunc(episodes, func(e model.Episode) bool { return e.IsOngoing() })
	return run.Test == model.TestFailed || isStalled || run.isSilentlyStalled()
}

// doubtHealth keeps a group without episodes from ruling the hypotheses out, where the calls show a reason for doubt.
func (run tracedRun) doubtHealth(g *model.Group) {
	var why string
	switch {
	case g.Replay.IsExplained():
		leaveUnchecked(g, "the program broke the rule "+g.Replay.Deviations[0].Rule)
		return
	case run.IsCut:
		why = "the trace is cut"
	case g.Verdict != model.Healthy:
		return
	case run.IsLeaderless: // the entries of a bootstrap count as committed
		why = "the trace ends before any node has a leader"
	case findLongWait(g.Replay) != nil:
		why = "work is overdue, but no entry is stuck on its way to a quorum"
	case run.isSilentlyStalled():
		why = "the program may have broken the rule " + g.Replay.Deviations[0].Rule
	default:
		return
	}

	g.Verdict = model.Undecided
	leaveUnchecked(g, why)
}

// listViolations returns the violations that the calls prove. Those that the messages suggest may rest on a guessed cluster.
func listViolations(r *model.Replay, leads []check.Lead) []model.Violation {
	i := slices.IndexFunc(r.Deviations, func(d model.Deviation) bool { return d.Unsafe })
	if i < 0 {
		return []model.Violation{}
	}

	d := &r.Deviations[i]
	isItsLead := func(l check.Lead) bool { return l.Unsafe && l.Rule == d.Rule && l.Location == d.Location }
	return []model.Violation{{Name: *d.Cause, Nodes: d.Nodes, Evidence: d.Proof, Unsafe: true, Remedy: d.NextStep,
		Summary: leads[slices.IndexFunc(leads, isItsLead)].Clause}}
}
