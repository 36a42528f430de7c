package hypotheses

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/messages"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/replay"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/timeline"
)

// judgeMessages judges all lives of a group by their messages and states.
func judgeMessages(lives []*timeline.Timeline, o check.Options) raftdiag.Group {
	profile := replay.ProfileOf(lives, o)
	g := judgeByProfile(lives, o, profile)
	if skipped := profile.DescribeSkipped(); skipped != "" {
		g.Notes = append(g.Notes, raftdiag.Note{Name: "skipped-rules", Summary: skipped, Evidence: []raftdiag.Quote{}})
	}
	return g
}

func judgeByProfile(lives []*timeline.Timeline, o check.Options, profile replay.Profile) raftdiag.Group {
	switch {
	case !profile.IsReplayable():
		return messages.Judge(lives, o, messages.AllChecks, func(*raftdiag.Group) {})
	case o.Test.IsFinished():
		return judgeTestTrace(lives, o)
	}
	// Outside a test, partitions and crashes are real. The five hypotheses find where writes stop, and replay finds why.
	return messages.Judge(lives, o, messages.BesideReplay, func(g *raftdiag.Group) {
		_, e := answer.MainFinding(g)
		result := replay.Judge(lives, o, findOngoingPoint(e))
		if addReplay(g, result); result.Stall != nil {
			e.Causes = check.PutFirst(e.Causes, result.Stall.Causes)
		}
	})
}

// findOngoingPoint returns where writes stop at the end of the logs, or nil. e may be nil.
func findOngoingPoint(e *raftdiag.Episode) *catalogue.Hypothesis {
	for _, h := range catalogue.Points {
		if e != nil && e.IsOngoing() && h.Name == cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint) {
			return h
		}
	}
	return nil
}

// judgeTestTrace judges a test, which injects faults on purpose. The checks that start from a stuck write would
// find those faults, so they run only if the test failed and no deviation explains that. Lost messages are then
// the answer if they still block a write, and the trace does not record them as the test's doing.
func judgeTestTrace(lives []*timeline.Timeline, o check.Options) raftdiag.Group {
	result, selection := replay.Judge(lives, o, nil), messages.BeyondReplay
	if o.Test == raftdiag.TestFailed && !result.IsExplained() {
		selection = messages.BesideReplay
	}
	g := messages.Judge(lives, o, selection, func(g *raftdiag.Group) {
		isBlocked := func(e raftdiag.Episode) bool { return e.IsOngoing() && e.Impact != raftdiag.NoImpact }
		isAnswer := func(e raftdiag.Episode) bool {
			return isOutsideRaft(e) || isBlocked(e) && isLoss(e) && !result.Ending.IsInjected(&e) && !result.Ending.NeedsElection(&e)
		}
		g.Episodes = slices.DeleteFunc(g.Episodes, func(e raftdiag.Episode) bool { return !isOutsideRaft(e) && result.Ending.HasHealed(&e) })
		if i := slices.IndexFunc(g.Episodes, isBlocked); i >= 0 && !isAnswer(g.Episodes[i]) {
			g.Verdict = raftdiag.Undecided
			g.Notes = append(g.Notes, raftdiag.Note{Name: answer.StalledAtEnd, Summary: g.Episodes[i].Summary, Evidence: []raftdiag.Quote{}})
		}
		g.Episodes = generic.OrEmpty(generic.Filter(g.Episodes, isAnswer))
		if addReplay(g, result); result.Stall != nil {
			g.Episodes = slices.Insert(g.Episodes, 0, check.NewEpisode(result.Stall))
		}
	})
	switch {
	case len(g.Episodes) > 0:
	case g.Replay.IsExplained():
		leaveUnchecked(&g, "a broken rule explains the failure: "+result.Deviations[0].Rule)
	case g.Verdict == raftdiag.Undecided:
		leaveUnchecked(&g, "the trace ends in a stall that the test may have injected")
	}
	return g
}

// leaveUnchecked keeps a group without episodes from ruling the hypotheses out.
func leaveUnchecked(g *raftdiag.Group, why string) {
	if len(g.Violations) == 0 {
		g.Summary = why
	}
	for i, h := range catalogue.Points {
		g.Hypotheses[i] = check.NewFinding(h, raftdiag.Unknown, "not checked, because "+why)
	}
}

// isLoss reports whether a leader's write is stuck because messages between running nodes are lost.
func isLoss(e raftdiag.Episode) bool {
	point := findOngoingPoint(&e)
	if point == nil || e.Leader == nil || len(e.Causes) == 0 {
		return point == catalogue.NoDelivery
	}
	return causes.Has(e.Causes[0].Name, causes.IsInjectable) && !causes.Has(e.Causes[0].Name, causes.EndsProcess)
}

// isOutsideRaft reports whether an episode has a cause that neither a rule of the paper nor an injected fault accounts for,
// such as an RPC that cannot be decoded.
func isOutsideRaft(e raftdiag.Episode) bool {
	if len(e.Causes) == 0 || !e.IsOngoing() || causes.Has(e.Causes[0].Name, causes.IsInjectable) {
		return false
	}
	cause := e.Causes[0].Name
	isOfApplication := causes.Has(cause, causes.IsOfIdentity|causes.StopsNode) || cause == "waiter-not-notified"
	return isOfApplication || findOngoingPoint(&e) == catalogue.NoDelivery
}

func addReplay(g *raftdiag.Group, result *replay.Result) {
	if slices.ContainsFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Name == "duplicate-id" }) {
		result.Stall = nil // the model has taken several processes for one node
		return
	}
	g.Replay, g.IsInstrumented = &result.Replay, true
	for i, n := range g.Nodes { // without role lines, the timeline takes a defeated candidate for one until the end
		if role, ok := result.Roles[n.Node]; ok {
			g.Nodes[i].Role = role.String()
			if m := g.Members.Find(n.Node); m != nil && m.Status == raftdiag.MemberRunning {
				m.Role = new(strings.ToLower(role.String()))
			}
		}
	}
	g.Violations = generic.OrEmpty(slices.Concat(result.Violations, g.Violations))
}
