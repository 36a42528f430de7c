package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// prove decides whether a missing line counts. Where several statements would show the same step, the first that the log has decides.
func (in *input) prove(e timeline.Expectation, alternatives ...timeline.Statement) timeline.AbsenceProof {
	proof := in.timeline.ProveAbsence(e, in.patience)
	for _, e.Line = range alternatives {
		if proof.Doubt() == timeline.NoStatement {
			proof = in.timeline.ProveAbsence(e, in.patience)
		}
	}
	return proof
}

// expectIn returns count lines that due has made due, and that are overdue at the end of the positions [from, to) of a log.
func expectIn(log *timeline.Lane, from, to int, due timeline.Proof, line timeline.Statement, count int) timeline.Expectation {
	return timeline.Expectation{Line: line, Count: count, Due: due, Log: log, From: from, To: to}
}

// expectUntil is expectIn for the log that has the due line, from there to position end.
func expectUntil(due timeline.Proof, end int, line timeline.Statement, count int) timeline.Expectation {
	return expectIn(due.Lane, due.I, end, due, line, count)
}

// expectAfter is expectUntil the end of that log.
func expectAfter(due timeline.Proof, line timeline.Statement, count int) timeline.Expectation {
	_, hi := due.Lane.Bounds()
	return expectUntil(due, hi, line, count)
}

// restOn returns a span that rests on a missing line, with the proof. what completes "no line shows".
//
// Without the proof, the span decides no state. One that is still open becomes a doubt, which only rules out an all-clear, unless a
// member's uncaught error is the finding in its place.
func (in *input) restOn(r *span, proof timeline.AbsenceProof, what string) []*span {
	if proof.OK() {
		r.Absence, r.Assumes = proof, cmp.Or(r.Assumes, proof.Assumes())
		return one(r)
	}
	if !r.IsOngoing() {
		return nil
	}

	if exit := proof.Interruption(); exit.IsError && r.State == check.Impaired {
		failed := in.newDegraded(r.At, nil, say.Format("{}, and no line shows {}", say.Part(exit.String()), say.Part(what)))
		failed.Nodes, failed.isOfError = []model.NodeID{exit.Lane.Node}, true
		if r.MemberPoint != "" {
			failed.Suspects = []model.Suspect{{Name: r.MemberPoint}}
		}
		return one(failed)
	}

	suspects := catalogue.Points
	if h := r.Point(); h != nil {
		suspects = []*catalogue.Hypothesis{h}
	}
	return one(in.newUnproven(r.At, proof, what, suspects))
}

// newUnproven returns the doubt for a line that is missing from at on, and whose absence is not proven.
func (in *input) newUnproven(at timeline.Proof, proof timeline.AbsenceProof, what string, suspects []*catalogue.Hypothesis) *span {
	says, ask := "no line shows "+what, "log more (raftdiag explain logging)"
	lines := in.quote(at, "the expected line was not found after it")

	switch exit := proof.Interruption(); {
	case exit.OK():
		says += say.Format(", but {} first", say.Part(exit.String()))
		ask, lines = "read the quoted line, and the lines after it", append(in.cite(exit.Proof, exit.String()), lines...)
	case proof.Doubt() == timeline.LacksLines:
		says += ", but some lines after the quoted one are missing or were not read"
		ask = "check how each kind of line was read (raftdiag formats LOG...), and whether the logger drops lines"
	}

	r := in.newSpan(check.Open, at, termAt(at), says)
	r.SuspectAny(suspects, lines, ask)
	return r
}

// findBasis returns how the lines of a span support its symptom and its hypothesis.
func (s *span) findBasis() model.Basis {
	switch {
	case s.isDoubt():
		return model.InferredBasis
	case s.violation != nil, s.isBreach:
		return model.ProvenBasis
	case s.Absence.OK():
		return s.Absence.Basis()
	case len(s.entries) > 0:
		return s.entries[0].findBasis()
	case s.outcome == model.WriteFailed, s.outcome == model.WriteRefused, s.outcome == model.WriteDegraded, s.isStated():
		return model.ObservedBasis
	case s.isOfValues:
		return model.ProvenBasis
	}
	return model.InferredBasis
}

// statingKinds are the lines that state a fault themselves.
var statingKinds = []model.Kind{model.Panicked, model.Stopped, model.SendFailed, model.StorageFailed, model.ApplyFailed,
	model.ProposalDropped, model.ProposalTimedOut, model.Slow}

// isStated reports whether the line that opens a span is an exit, an error or a client's failure.
func (s *span) isStated() bool {
	return s.isOfError || s.At.OK() && slices.Contains(statingKinds, s.At.Kind())
}

// findBasis returns how the ledger supports its ruling: by the weakest of the breaks that cost the quorum.
func (c *stalledEntry) findBasis() model.Basis {
	switch {
	case c.point == nil:
		return model.InferredBasis
	case c.lacksVoters() && c.LacksQuorumWithout(c.DownVoters()):
		return model.ObservedBasis
	case c.lacksVoters(): // their logs may have been cut
		return model.InferredBasis
	case c.point == catalogue.NoCommitAdvance:
		if proof, _ := c.ProveUncommitted(); proof.OK() {
			return proof.Basis()
		}
		return model.ProvenBasis
	}

	found := model.ObservedBasis
	for _, p := range c.blocked {
		switch m := p.Marks[p.Stop]; {
		case m.Absence.OK():
			return m.Absence.Basis()
		case !m.Proof.OK() || !slices.Contains(statingKinds, m.Proof.Kind()):
			found = model.ProvenBasis
		}
	}
	return found
}
