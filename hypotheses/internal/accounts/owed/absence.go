package owed

import (
	"fmt"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// proveAfter decides whether it counts that a node logs none of count lines from a line of any node to the end of its log. The caller
// has found them overdue by then.
func (j *Judge) proveAfter(due timeline.Proof, l *timeline.Lane, kind model.Kind, count int) timeline.AbsenceProof {
	e := timeline.Expectation{Line: timeline.LineOf(kind), Count: count, Due: due, Log: l, From: j.placeAfter(l, due), To: j.endOf(l),
		IsOverdue: true}
	return j.t.ProveAbsence(e, j.patience)
}

// restOn returns d with the proof of the missing line that it rests on. what completes "no line shows".
//
// Without the proof, d only rules out an all-clear, unless a member's uncaught error is the finding in its place.
func (d *overdue) restOn(proof timeline.AbsenceProof, what string) *overdue {
	if proof.OK() {
		d.absence = proof
		return d
	}

	exit := proof.Interruption()
	if isOfMember := d.outcome == ""; isOfMember && exit.IsError {
		d.point, d.says, d.step = nil, "{node} logged an uncaught error, and no line shows "+what, ""
		return d
	}

	d.outcome, d.point, d.says = model.WriteNotShown, nil, "no line shows "+what
	if exit.OK() {
		d.says += fmt.Sprintf(", but %s first", exit)
		d.lines, d.step = append(d.lines, mark{exit.Proof, exit.String()}), "read the quoted line, and the lines after it"
	}
	return d
}
