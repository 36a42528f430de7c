package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/causes"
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

// listRows returns the rows H1 to H5 of an answer, or nil if the logs have nothing to fill them with.
func (dc *Decider) listRows(a *raftdiag.Answer, g *raftdiag.Group) []raftdiag.HypothesisRow {
	point := generic.Deref(a.FailurePoint)
	e := answer.FindStall(a, g)
	followsEntry := e != nil && len(e.Followers) > 0

	isProduct := answer.IsProduct(dc.report.System)
	hasVotes := slices.ContainsFunc(g.Ledgers.Pairs, func(p raftdiag.PairRow) bool { return p.Type != "any" })
	hasMessages := hasAppends(g) || hasVotes && (g.Replay != nil || point == "no-leader" && !isProduct)
	isOfLibrary := followsEntry && !answer.IsProduct(cmp.Or(e.System, dc.report.System))
	if !hasMessages && !isOfLibrary && (!g.IsInstrumented || point == "") {
		return nil
	}

	// On a trace, an answer without a stall of its own shows where the last write stands. "Writes commit" counts all of them.
	commitsNormally := a.State == raftdiag.Fine && answer.ShowsCommit(g)
	if g.LastWrite != nil && point == "" && !followsEntry && !commitsNormally {
		return withoutOtherStalls(withoutFalseQuorum(g.LastWrite, a), g)
	}

	stop := newStop(g, e, point)
	stop.Nodes = a.Nodes
	stop.IsDown = a.State == raftdiag.Down
	stop.IsUnsafe = a.Unsafe
	stop.IsSplit = generic.Deref(a.Cause) == "one-node-groups"
	stop.IsUnsent = generic.Deref(a.Cause) == "dropped-before-send"
	stop.IsHeuristic = dc.IsAllHeuristic()
	rows := listStopRows(stop)
	if causes.Get(point).ID == "" {
		rows = withoutOtherStalls(rows, g)
	}

	isDecided := func(r raftdiag.HypothesisRow) bool {
		return r.Mark == raftdiag.MarkShown || r.Mark == raftdiag.MarkBroken
	}
	if !hasMessages && !g.IsInstrumented && !slices.ContainsFunc(rows, isDecided) {
		return nil // a status output shows a stuck entry, and none of its steps
	}
	return rows
}

// withoutFalseQuorum leaves H4 undecided below the answer that a node commits wrongly: the last write says nothing of that entry.
func withoutFalseQuorum(rows []raftdiag.HypothesisRow, a *raftdiag.Answer) []raftdiag.HypothesisRow {
	isOfCommit := len(a.Deviations) > 0 && a.Deviations[0].Unsafe && slices.Contains(a.Deviations[0].Parts, "commit")
	i := slices.IndexFunc(rows, func(r raftdiag.HypothesisRow) bool { return r.ID == "H4" && r.Mark == raftdiag.MarkShown })
	if !isOfCommit || i < 0 {
		return rows
	}

	rows = slices.Clone(rows)
	rows[i].Mark = raftdiag.MarkUndecided
	rows[i].Counts = "undecided: " + rows[i].Counts
	return rows
}

// withoutOtherStalls takes the tick from a step at which another episode still stops writes. That one is often a consequence of
// the answer, as when a loop that is blocked in applying no longer sends.
func withoutOtherStalls(rows []raftdiag.HypothesisRow, g *raftdiag.Group) []raftdiag.HypothesisRow {
	rows = slices.Clone(rows)
	for i := range rows {
		r := &rows[i]
		stopsHere := func(e raftdiag.Episode) bool { return e.IsOngoing() && answer.StopPoint(&e) == r.Point }
		if r.Mark == raftdiag.MarkShown && slices.ContainsFunc(g.Episodes, stopsHere) {
			r.Mark = raftdiag.MarkUndecided
			r.Counts = r.Counts + ", but a later write stops here"
		}
	}
	return rows
}

// newStop returns where the writes of g stop. e may be nil, and point empty.
func newStop(g *raftdiag.Group, e *raftdiag.Episode, point string) *where.Stop {
	isOfViolation := e != nil && len(e.Causes) > 0 &&
		slices.ContainsFunc(g.Violations, func(v raftdiag.Violation) bool { return v.Name == e.Causes[0].Name })
	return &where.Stop{Group: g, Episode: e, Point: point, IsMiscounted: isOfViolation && !answer.LacksRunningQuorum(g, e)}
}

// listStopRows returns the rows of a stop. The replay of a test has counted the steps before its stall, which is the first episode.
func listStopRows(s *where.Stop) []raftdiag.HypothesisRow {
	g, e := s.Group, s.Episode
	isOfReplay := answer.IsHandWritten(g) && g.Replay.Scene != nil && g.TestRun.Outcome.IsFinished()
	isFirstEpisode := e != nil && len(g.Episodes) > 0 && e == &g.Episodes[0]
	if isOfReplay && s.Point != "" && isFirstEpisode && e.Leader != nil && !answer.FollowsEntry(e) {
		return s.ReplayedRows()
	}
	return s.Rows()
}

// hasAppends reports whether the logs of g show the messages that replicate entries.
func hasAppends(g *raftdiag.Group) bool {
	return slices.ContainsFunc(g.Ledgers.Pairs, func(p raftdiag.PairRow) bool { return p.Type == "MsgApp" || p.Type == "MsgAppResp" })
}
