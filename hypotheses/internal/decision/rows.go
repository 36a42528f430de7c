package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// withRows returns a, or a copy with its rows if it is from a release whose answers had none.
func (dc *Decider) withRows(a *raftdiag.Answer, g *raftdiag.Group) *raftdiag.Answer {
	if a.Hypotheses != nil {
		return a
	}
	completed := *a
	completed.Hypotheses = dc.listRows(a, g)
	return &completed
}

// listRows returns the rows H1 to H5 of an answer, or nil where the logs have no Raft messages or it is not about replication.
func (dc *Decider) listRows(a *raftdiag.Answer, g *raftdiag.Group) []raftdiag.HypothesisRow {
	stop := &where.Stop{Group: g, Episode: answer.FindIncident(a, g), Point: generic.Deref(a.FailurePoint), Nodes: a.Nodes,
		IsSplit: generic.Deref(a.Cause) == "one-node-groups", IsHeuristic: dc.IsAllHeuristic()}

	var d *raftdiag.Deviation
	if len(a.Deviations) > 0 {
		d = answer.MainDeviation(&raftdiag.Group{Answer: a, Replay: g.Replay})
	}
	isOfPaper := g.Replay != nil && g.Replay.Contract == ""
	switch {
	case !isOfPaper && (d != nil || hasSuspectCall(a)):
		if a.FailurePoint == nil {
			return nil
		}
	case d != nil && (g.TestRun.Outcome.IsFinished() || !d.Explains):
		if a.FailurePoint != nil && stop.Episode != nil && stop.Episode.Leader != nil {
			return stop.ReplayedRows()
		}
		return nil
	case g.Replay != nil && g.TestRun.Outcome == raftdiag.TestFailed && a.State == raftdiag.Open:
		return nil
	}

	if e := stop.Episode; e != nil && stop.Point != generic.Deref(e.FailurePoint) && stop.Point != e.MemberPoint {
		stop.Episode = nil
	}
	e, point := stop.Episode, stop.Point
	isOfMistake := e != nil && e.Mistake != "" && !answer.FollowsEntry(e)
	if v, _ := answer.MainFinding(g); isOfMistake || v != nil && v.Mistake != "" {
		return nil // the member table shows who is behind or has no vote
	}
	if a.Unsafe && point == "" {
		return nil
	}
	isStall := e != nil && (point != "" || answer.FollowsEntry(e))
	isUnexplained := a.State == raftdiag.Open && a.Cause == nil
	commitsNormally := a.State == raftdiag.Fine && answer.SeesCommits(g)
	isAboutWrites := isStall || isUnexplained || commitsNormally
	hasMessages := slices.ContainsFunc(g.Ledgers.Pairs, func(p raftdiag.PairRow) bool {
		bearsOnElection := point == "no-leader" && p.Type != "any" && !answer.IsProduct(dc.report.System)
		return p.Type == "MsgApp" || p.Type == "MsgAppResp" || bearsOnElection
	})
	showsLibraryFollowers := e != nil && len(e.Followers) > 0 && !answer.IsProduct(cmp.Or(e.System, dc.report.System))
	isForAuthor := showsLibraryFollowers || g.IsInstrumented && point != ""
	if !isAboutWrites || !hasMessages && !isForAuthor {
		return nil
	}

	stop.IsMiscounted = hasViolationAsCause(g, e)
	rows := stop.Rows()
	isDecided := func(r raftdiag.HypothesisRow) bool {
		return r.Mark == raftdiag.MarkShown || r.Mark == raftdiag.MarkBroken
	}
	if !hasMessages && !g.IsInstrumented && !slices.ContainsFunc(rows, isDecided) {
		return nil // a status output shows a stuck entry, and none of its steps
	}
	return rows
}

// hasViolationAsCause reports whether an impossible state is the first cause of an episode, which may be nil.
func hasViolationAsCause(g *raftdiag.Group, e *raftdiag.Episode) bool {
	return e != nil && len(e.Causes) > 0 && slices.ContainsFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Name == e.Causes[0].Name })
}
