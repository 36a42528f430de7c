package screen

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// mostFindings is how many findings follow the symptom on the first screen. Its cause is one of them.
const mostFindings = 3

// addOtherFindings adds the problems that the cause does not explain.
func (b *builder) addOtherFindings(s *Screen) {
	a := b.answer
	for _, f := range b.listFirstOthers(s) {
		s.Notes = append(s.Notes, Note{Kind: AlsoNote, Text: f.Summary, Line: b.quoteFinding(s, f)})
	}

	// A report of an older release does not say which of these are facts.
	s.addNote(len(a.Findings) == 0, AlsoNote, a.Also...)

	deviations, kind := b.otherDeviations()
	for _, d := range deviations {
		s.addNote(false, kind, answer.SayDeviation(&d))
	}
}

// listFirstOthers returns the findings of the first screen that are neither the symptom nor its cause. An inference is none of them.
func (b *builder) listFirstOthers(s *Screen) (others []model.Finding) {
	room := mostFindings
	for _, f := range b.answer.Findings {
		isFact := f.Basis != model.InferredBasis && f.Summary != ""
		switch {
		case f.Role == model.CauseRole, b.locatesRun(f):
			room--
		case f.Role == model.OtherRole && isFact && !b.isAside(s, f):
			others = append(others, f)
		}
	}
	return others[:min(len(others), max(room, 0))]
}

// locatesRun reports whether a finding is the hypothesis at which the writes of a stress run stop. It follows the headline.
func (b *builder) locatesRun(f model.Finding) bool {
	return b.group.Stress != nil && f.Role == model.OtherRole && f.Rule != "" && f.Rule == deref(b.answer.FailurePoint)
}

// isAside reports whether a finding would only distract from a fault: the line on the step has it, or its deviation neither risks safety
// nor may have caused a failure.
func (b *builder) isAside(s *Screen, f model.Finding) bool {
	isOfRunner := f.Rule == "" && f.Basis == model.ObservedBasis
	if isOfRunner && b.showsStep() {
		return !isOfRun(b.answer, b.group.Stress)
	}

	d := answer.FindDeviation(b.answer.Deviations, f)
	if d == nil || !s.Label.isFault() {
		return false
	}

	isBreach := d.Must || d.IsInvariant || d.Unsafe
	mayBeFault := d.Explains || d.IsSuspect || len(d.Stacks) > 0
	return !isBreach && !mayBeFault
}

// quoteFinding returns the line that shows a finding best. It returns nil if there is none, or if the evidence has it.
func (b *builder) quoteFinding(s *Screen, f model.Finding) *Evidence {
	if len(f.Lines) == 0 {
		return nil
	}

	q := f.Lines[max(0, slices.IndexFunc(f.Lines, func(q model.Quote) bool { return q.IsDecisive }))]
	if slices.ContainsFunc(s.Evidence, func(x Evidence) bool { return x.Source == q.Source && x.Line == q.Line }) {
		return nil
	}
	return new(QuoteIn(b.group, q, SharedDir(b.report.Inputs)))
}

// otherDeviations returns the deviations other than the main one. Without a main one or a failure they are only hints.
func (b *builder) otherDeviations() ([]model.Deviation, NoteKind) {
	all := b.answer.Deviations
	hasFailed := b.group.TestRun.Outcome == model.TestFailed && !b.isOfCalls()

	switch {
	case b.suspect() != nil:
		return all[1:], HintNote
	case b.deviation != nil:
		return all[1:], AlsoNote
	case hasFailed, len(b.group.Breaches()) > 0:
		return all, AlsoNote
	}
	return all, HintNote
}
