package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/traced"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// "Paper" stands for a hand-written Raft, whose trace package traced checks against the rules of the Raft paper. Two judges read
// such a trace: ev.Logs has the stalls that its messages show, and ev.Paper the rules that were broken.

// combinePaper is [Combine] for the trace of a hand-written Raft outside a test. Its partitions and crashes are real: the five
// hypotheses say where writes stop, and a broken rule says why.
func combinePaper(ev *Evidence) model.Group {
	g := ev.newGroup(ev.Logs)
	_, e := answer.MainFinding(&g)
	if stall := ev.addTrace(&g); stall != nil {
		e.Causes = check.PutFirst(e.Causes, stall.Causes)
	}

	ev.sumUp(&g)
	return g
}

// combinePaperTest is [Combine] for the test of a hand-written Raft, which injects faults on purpose.
//
// A stall counts only if the test failed and no deviation explains that. Lost messages are then the answer if they still block
// a write, and the trace does not record them as injected. For example, a test fails while leader 1's appends do not reach
// nodes 2 and 3:
//
//	the trace also has                         result
//	a broken rule that explains the failure    that rule; the stall is dropped
//	the test's calls that disconnect 2 and 3   no fault, since the stall was injected
//	neither                                    H3 no delivery
func combinePaperTest(ev *Evidence) model.Group {
	g := ev.newGroup(ev.Logs)
	if !ev.Paper.IsExplained() {
		noteStagedStall(&g, ev.Logs.StagedStalls, ev.Paper.Ending)
	}
	if stall := ev.addTrace(&g); stall != nil {
		e := check.NewEpisode(stall)
		e.Basis = ev.Paper.StallBasis
		g.Episodes = slices.Insert(g.Episodes, 0, e)
	}
	ev.sumUp(&g)

	// Without an episode H1 to H5 would read as ruled out, although a stall may only have been dropped.
	switch {
	case len(g.Episodes) > 0:
	case g.Replay.IsExplained():
		leaveUnchecked(&g, "a broken rule explains the failure: "+g.Replay.Deviations[0].Rule)
	case g.Verdict == model.Undecided:
		leaveUnchecked(&g, "the trace ends in a stall that the test may have injected")
	}
	return g
}

// A testEnding relates a stall to the state in which a test left its cluster, as traced.Ending does.
type testEnding interface {
	IsInjected(*model.Episode) bool
	NeedsElection(*model.Episode) bool
	HasHealed(*model.Episode) bool
}

// A paperStaging is what the trace of a hand-written Raft's test has staged.
type paperStaging struct {
	ending       testEnding
	isExplained  bool // a broken rule explains the failure, and has its own stall
	hasHeldLock  bool // a node that waits for it looks unreachable
	hidesCommits bool
}

// StagingOfPaper returns what a test has staged, by its trace.
func StagingOfPaper(paper *traced.Result, o check.Options) check.Staging {
	return paperStaging{paper.Ending, paper.IsExplained(), paper.HasHeldLock, o.Hidden.Has(stage.Commits)}
}

func (s paperStaging) Expects(e *model.Episode, origin check.Origin) bool {
	switch {
	case s.isExplained, !e.IsOngoing():
		return true
	case origin == check.OwnError, isOutsideRaft(*e):
		return false
	case s.hasHeldLock && isLoss(*e):
		return true
	case e.Impact == model.NoImpact, s.ending.HasHealed(e), s.ending.IsInjected(e), s.ending.NeedsElection(e):
		return true
	}

	// No injected fault keeps a leader from committing what it knows a majority to have.
	isLeadersFault := where.OngoingPoint(e) == catalogue.NoCommitAdvance && !s.hidesCommits
	return !isLoss(*e) && !isLeadersFault
}

// noteStagedStall rules out a healthy verdict for a trace that ends in a stall, even if the test may have caused that.
func noteStagedStall(g *model.Group, stalls []model.Episode, ending testEnding) {
	if i := slices.IndexFunc(stalls, func(e model.Episode) bool { return !ending.HasHealed(&e) }); i >= 0 && len(g.Episodes) == 0 {
		g.Verdict = model.Undecided
		stall := &stalls[i]
		g.Notes = append(g.Notes, model.Note{Name: answer.StalledAtEnd, Summary: stall.Summary, Evidence: []model.Quote{}, Basis: stall.Basis})
	}
}

// addTrace adds the deviations and violations of the trace to g. It returns the stall that the first deviation causes, or nil.
func (ev *Evidence) addTrace(g *model.Group) *check.Result {
	if !ev.trustsTrace() {
		return nil
	}

	g.Replay = &ev.Paper.Replay
	g.IsInstrumented = true
	g.Violations = generic.OrEmpty(slices.Concat(ev.Paper.Violations, g.Violations))
	return ev.Paper.Stall
}

// trustsTrace reports whether the rules have checked a trace, and have not taken several processes for one node.
func (ev *Evidence) trustsTrace() bool {
	return ev.Paper != nil &&
		!slices.ContainsFunc(ev.Logs.Violations, func(v model.Violation) bool { return v.Name == causes.DuplicateID })
}

// isLoss reports whether a leader's write is stuck because messages between running nodes are lost.
func isLoss(e model.Episode) bool {
	point := where.OngoingPoint(&e)
	if point == nil || e.Leader == nil || len(e.Causes) == 0 {
		return point == catalogue.NoDelivery
	}
	return causes.Has(e.Causes[0].Name, causes.IsInjectable) && !causes.Has(e.Causes[0].Name, causes.EndsProcess)
}

// isOutsideRaft reports whether an episode has a cause that neither a rule of the paper nor an injected fault accounts for,
// such as an RPC that cannot be decoded.
func isOutsideRaft(e model.Episode) bool {
	if len(e.Causes) == 0 || !e.IsOngoing() || causes.Has(e.Causes[0].Name, causes.IsInjectable) {
		return false
	}
	cause := e.Causes[0].Name
	isOfApplication := causes.Has(cause, causes.IsOfIdentity|causes.StopsNode) || cause == causes.WaiterNotNotified
	return isOfApplication || where.OngoingPoint(&e) == catalogue.NoDelivery
}
