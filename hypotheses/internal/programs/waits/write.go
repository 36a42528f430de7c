package waits

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// listWrites returns the periods in which writes arrived on a leader, and none succeeded. Other nodes may refuse theirs.
func listWrites(r run.Run) (waits []Wait) {
	logsResults := logsSuccess(r)
	for _, ten := range r.Tenures() {
		c := &clients{run: r, tenure: ten, logsResults: logsResults}
		fold(ten.Lane, ten.Begin, ten.End, c.step)

		waits = append(waits, c.closed...)
		if ten == r.LastTenure() && c.isOverdue(ten.End) {
			c.open.Until = ten.End
			waits = append(waits, *c.open)
		}
	}
	return waits
}

// clients is the state of the writes on one leader.
type clients struct {
	run         run.Run
	tenure      *timeline.Tenure
	logsResults bool // otherwise a commit stands for a success

	commit   model.Index
	open     *Wait // since the first write after the last success
	failures int   // within it
	closed   []Wait
}

func (c *clients) step(line timeline.Proof, e *model.Event) {
	commit, _ := line.Lane.CommitAt(line.I + 1)
	hasCommitted := commit > c.commit
	c.commit = commit

	switch {
	case e.Kind == model.Proposing:
		if c.open == nil {
			c.open = begin(finding.Write, Unanswered, c.tenure.Leader, line)
		}
		c.open.Count++

	case c.open == nil:

	case isFailure(e):
		c.open.Stage = Failed
		c.failures++

	case e.Kind == model.Replied, hasCommitted && !c.logsResults:
		if c.failures >= c.run.Patience.Rounds && c.isOverdue(line.I) {
			c.closed = append(c.closed, c.open.closedAt(line))
		}
		c.open, c.failures = nil, 0
	}
}

// isOverdue reports whether several writes have waited for too long. A single one may be a client that has given up.
func (c *clients) isOverdue(until int) bool {
	if c.open == nil || c.open.Count < c.run.Patience.Rounds {
		return false
	}

	wouldShowSuccess := c.logsResults || c.run.Logs(model.Committed) || run.ShowsCommit(c.tenure)
	return (wouldShowSuccess || c.failures > 0) && c.run.IsOverdue(c.open.From, until)
}

// isFailure reports whether a client gets an error that is not about its own request.
func isFailure(e *model.Event) bool {
	switch e.Kind {
	case model.ProposalDropped, model.ProposalTimedOut:
		return true
	case model.Replied:
		return e.Has(model.HasText) && !errclass.IsFaultOfRequest(e.Text)
	}
	return false
}

// logsSuccess reports whether any client's success is logged.
func logsSuccess(r run.Run) bool {
	for _, l := range r.Lanes {
		for _, line := range l.All(model.Replied, 0, run.End(l)) {
			if e := line.Event(); !isFailure(&e) {
				return true
			}
		}
	}
	return false
}
