package ordinary

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
)

// harmLogs are the statements of a run, beside the harm that they should show.
type harmLogs struct {
	*Conditions
	run    *paperraft.Run
	harm   *paperraft.Harm
	placed simapp.Placements
	logs   simapp.Logs
}

// hidesHarm reports whether writes fail or a member is stalled, and no reader could tell that from the statements.
func (h *harmLogs) hidesHarm() bool {
	writesFail, hasStall := h.harm.WritesFail, h.harm.Stalled != nil
	isShown := writesFail && h.showsFailingWrites() || hasStall && h.showsStall()
	return (writesFail || hasStall) && !isShown
}

// showsFailingWrites reports whether recent writes are seen to fail, to be refused or to get no answer.
func (h *harmLogs) showsFailingWrites() bool {
	recently := h.harm.Since - h.steadyInterval()
	if !h.has(recently, isOf(stage.Proposing, stage.Proposed, stage.ProposalFailed)) {
		return false
	}

	// An answer is owed if the program has logged one before. One that it logs at the append says nothing of the client.
	areUnanswered := h.has(0, isOf(stage.ProposalDone)) && !h.placed.Has(simapp.DoneBeforeCommit)
	areRefused := h.Hidden != stage.Proposed && !h.has(recently, isOf(stage.Proposed))
	return areUnanswered || areRefused || !h.harm.IsCommitting || h.has(recently, isLeadersFailure)
}

// showsStall reports whether a stalled member is seen to lack entries, or to apply fewer than others.
func (h *harmLogs) showsStall() bool {
	switch {
	case h.harm.LacksEntries:
		return true
	case h.harm.WritesFail && h.placed.Has(simapp.AppliedAtHandOver): // the lines go on although the applier has stopped
		return false
	}
	return h.has(0, isOf(stage.Applied))
}

// has reports whether any node logs such a line after a time of the run.
func (h *harmLogs) has(after time.Duration, is func(*simapp.Line) bool) bool {
	return slices.ContainsFunc(h.logs, func(log simapp.Log) bool {
		since := h.run.Clock(paperraft.NodeID(log.Node), after)
		return slices.ContainsFunc(log.Lines, func(l *simapp.Line) bool { return l.Time.After(since) && is(l) })
	})
}

func isOf(stages ...*stage.Stage) func(*simapp.Line) bool {
	return func(l *simapp.Line) bool { return slices.Contains(stages, l.Stage) }
}

// isLeadersFailure reports whether l is the failure of a write that a leader has taken.
func isLeadersFailure(l *simapp.Line) bool {
	return l.Stage == stage.ProposalFailed && l.Fields[stage.Error] != paperraft.NotLeader
}
