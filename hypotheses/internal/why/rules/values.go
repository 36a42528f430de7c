package rules

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The values of a finding, from its lines. Each is missing if its line is nil, or lacks it.

func field(l *recent.Line, f model.Field) say.Value {
	if l == nil {
		return say.Value{}
	}
	if f == model.HasCommit && l.Proof.Kind() == model.EntryCommitted {
		f = model.HasIndex
	}
	return say.Field(l.Proof, f)
}

// indexAt returns an index that follows from a line.
func indexAt(l *recent.Line, index int64) say.Value {
	if l == nil {
		return say.Value{}
	}
	return say.Index(l.Proof, index)
}

// termAt returns a term that follows from a line.
func termAt(l *recent.Line, term int64) say.Value { return say.Term(l.Proof, term) }

func termOf(l *recent.Line) say.Value  { return field(l, model.HasTerm) }
func indexOf(l *recent.Line) say.Value { return indexAt(l, l.Index) }
func endOf(l *recent.Line) say.Value   { return indexAt(l, l.End()) }

func between(from, to *recent.Line) say.Value {
	return say.Elapsed(from.Proof, to.Proof, to.At-from.At)
}

// sayEnd returns the predicate for a log whose last entry a line shows.
func sayEnd(last *recent.Line) say.Value {
	switch {
	case last.Index == 0:
		return say.Words("is empty")
	case last.LogTerm == recent.Unknown:
		return say.Clause("ends at index {}", indexOf(last))
	}
	return say.Clause("ends at index {} with term {}", indexOf(last), termAt(last, last.LogTerm))
}

// elapsed returns the time between two lines as the end of a sentence.
func elapsed(from, to *recent.Line) say.Value { return say.Clause(" for {}", between(from, to)) }

func (s *Symptom) sayVoters() say.Value { return say.Voters(s.VotersAt, len(s.Voters)) }

// Evidence returns the lines of a finding, and then any other that a value of its sentence comes from.
func (f *Finding) Evidence(s *Symptom, sentence string) []Mark {
	lines := slices.DeleteFunc(slices.Clone(f.Lines), func(m Mark) bool { return m.Line == nil })
	for _, at := range f.Values.Lines(sentence) {
		if !slices.ContainsFunc(lines, func(m Mark) bool { return m.Line.Proof == at }) {
			lines = append(lines, Mark{Line: s.LineAt(at)})
		}
	}
	return lines
}

// supportedBy returns f with the proof of the missing line that it rests on. Without that proof, its lines only fit it.
func (f *Finding) supportedBy(absence timeline.AbsenceProof) *Finding {
	f.Basis, f.Absence = model.InferredBasis, absence
	return f
}

// FindBasis returns how the lines of a finding support it.
func (f *Finding) FindBasis() model.Basis {
	if f.Absence.OK() {
		return f.Absence.Basis()
	}
	return cmp.Or(f.Basis, model.ProvenBasis)
}
