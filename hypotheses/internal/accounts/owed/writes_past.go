package owed

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// listPastFailures returns the outages in which a leader failed each write, and that a success has ended.
func (j *Judge) listPastFailures() (spans []Span) {
	if j.writes.Stage != model.ToResult || j.writes.Failed < repeated || j.options.Test != model.NoTest || !j.seesAllVoters() {
		return nil
	}

	var failed []timeline.Proof
	for _, r := range j.listResultsAfter(timeline.Proof{}) {
		switch {
		case r.outcome == model.WriteFailed && leadsAt(r.Proof):
			failed = append(failed, r.Proof)
			continue
		case r.outcome != model.WriteSucceeded:
			continue
		case j.isLasting(failed):
			d := &overdue{outcome: model.WriteFailed, owed: model.OwedSuccess, nodes: nodesOf(failed),
				says:  newClause("{} in a row failed on {}", sayWrites(failed), say.Nodes(j, nodesOf(failed))),
				lines: []mark{{failed[0], "the first failure"}, {r.Proof, "the next success"}}}
			s := j.describe(d)
			s.To, s.Leader, s.Term = check.Moment{Time: phrase.Stamp(r.Lane.StampNear(r.I)), Line: locate(r.Proof)}, nil, nil
			spans = append(spans, s)
		}
		failed = nil
	}
	return spans
}
