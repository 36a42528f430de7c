package owed

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// proveAfter decides whether it counts that a node logs none of count lines from a line of any node to the end of its log. Where several
// kinds of line would show the same step, the first that the log has decides.
func (j *Judge) proveAfter(due timeline.Proof, l *timeline.Lane, count int, kinds ...model.Kind) (proof timeline.AbsenceProof) {
	e := timeline.Expectation{Count: count, Due: due, Log: l, From: due.I, To: j.endOf(l)}
	if due.Lane != l {
		e.From = j.placeAfter(l, due)
	}

	for _, kind := range kinds {
		e.Line = timeline.LineOf(kind)
		proof = j.t.ProveAbsence(e, j.patience)
		if proof.Doubt() != timeline.NoStatement {
			break
		}
	}
	return proof
}

// proveOnAny is proveAfter for a step that each of some logs would show, so that one proof is enough.
func (j *Judge) proveOnAny(due timeline.Proof, lanes []*timeline.Lane, count int, kinds ...model.Kind) (proof timeline.AbsenceProof) {
	for _, l := range lanes {
		proof = j.proveAfter(due, l, count, kinds...)
		if proof.OK() {
			break
		}
	}
	return proof
}

// restOn returns d with the proof of the missing line that it rests on. what completes "no line shows".
//
// Without the proof, d only rules out an all-clear, unless a member's own uncaught error is the finding in its place.
func (d *overdue) restOn(proof timeline.AbsenceProof, what clause) *overdue {
	if proof.OK() {
		d.absence = proof
		return d
	}

	exit := proof.Interruption()
	if isOwnStep := d.owed == model.OwedFollowerCommit || d.owed == model.OwedApply; isOwnStep && exit.IsError {
		d.point, d.says, d.step = nil, newClause("{node} logged an uncaught error, and no line shows ").followedBy(what), ""
		return d
	}

	d.outcome, d.point, d.says = model.WriteNotShown, nil, newClause("no line shows ").followedBy(what)
	if exit.OK() {
		d.says, d.exited = d.says.followedBy(newClause(", but {} first", say.Interruption(exit))), exit.Lane
		d.lines = append(d.lines, mark{exit.Proof, say.Format("{}", say.Interruption(exit))})
		d.step = "read the quoted line, and the lines after it"
	}
	return d
}

// saysSameAs reports whether two members have the same fault, so that they share one finding.
func (d *overdue) saysSameAs(other *overdue) bool {
	return d.says.template == other.says.template && d.exited == other.exited
}
