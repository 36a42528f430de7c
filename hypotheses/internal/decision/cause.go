package decision

import (
	"cmp"

	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// The cause of an answer is spread over several fields, which these functions keep consistent.

// dropCause removes the cause with its sentences. The certainty is then that of the state, which the caller must set.
func dropCause(a *model.Answer) {
	a.Cause = nil
	a.CauseNodes = []string{}
	a.CauseKind = ""
	a.PossibleCauses = nil
	a.Because = ""
	a.Rule = ""
}

// takeCause gives a the cause of another answer, without its sentence.
func takeCause(a, from *model.Answer) {
	a.Cause = from.Cause
	a.CauseNodes = from.CauseNodes
	a.CauseKind = from.CauseKind
	a.Certainty = from.Certainty
}

// blameDeviation makes d the cause of a, with its evidence and its step.
func blameDeviation(a *model.Answer, d *model.Deviation, certainty model.Certainty) {
	a.Cause = d.Cause
	a.CauseNodes = d.Nodes
	a.CauseKind = kindOfDeviation(d)
	a.Certainty = cmp.Or(certainty, model.Proven)
	a.Proof = d.Proof
	a.Steps = []model.AnswerStep{{Says: d.NextStep}}
}

// kindOfDeviation returns how a deviation that is offered as the cause is known.
func kindOfDeviation(d *model.Deviation) model.CauseKind {
	switch {
	case d.Rule == "panic", d.Rule == testfail.DataRace.Name: // the runtime reports these itself
		return model.StatedCause
	case d.IsSuspect && !d.Explains:
		return model.InferredCause
	}
	return model.ProvenCause
}
