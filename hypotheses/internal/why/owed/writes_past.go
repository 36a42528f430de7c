package owed

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// listPastFailures returns the outages in which a leader failed each write, and that a success has ended. It leaves out those that
// another episode explains.
func (j *Judge) listPastFailures(known []raftdiag.Episode) (episodes []raftdiag.Episode) {
	if j.writes.Stage != raftdiag.ToResult || j.writes.Failed < repeated || j.options.Test != raftdiag.NoTest || !j.seesAllVoters() {
		return nil
	}

	var failed []timeline.Proof
	for _, r := range j.listResultsAfter(timeline.Proof{}) {
		switch {
		case r.outcome == raftdiag.WriteFailed && leadsAt(r.Proof):
			failed = append(failed, r.Proof)
			continue
		case r.outcome != raftdiag.WriteSucceeded:
			continue
		case j.isLasting(failed) && !j.isExplained(failed, known):
			d := &overdue{outcome: raftdiag.WriteFailed, owed: raftdiag.OwedSuccess, nodes: nodesOf(failed),
				says:  fmt.Sprintf("%d writes in a row failed on %s", len(failed), phrase.NodeIDs(nodesOf(failed))),
				lines: []mark{{failed[0], "the first failure"}, {r.Proof, "the next success"}}}
			e := j.describe(d)
			e.End, e.EndAt, e.Leader, e.Term = phrase.Stamp(r.Lane.StampNear(r.I)), locate(r.Proof), nil, nil
			episodes = append(episodes, e)
		}
		failed = nil
	}
	return episodes
}

// isExplained reports whether an episode that affects writes is concurrent with some failures, give or take a grace.
func (j *Judge) isExplained(failed []timeline.Proof, known []raftdiag.Episode) bool {
	from, to := raftdiag.Stamp(timeOf(failed[0])-j.grace), raftdiag.Stamp(timeOf(failed[len(failed)-1])+j.grace)
	return slices.ContainsFunc(known, func(e raftdiag.Episode) bool {
		return e.Impact != raftdiag.NoImpact && phrase.DecodeStamp(e.Start) <= to && (e.End == nil || phrase.DecodeStamp(e.End) >= from)
	})
}
