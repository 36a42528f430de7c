// Package finding holds the only result of a judge of programs.
//
// Invariant: a Finding never changes, and none is made from another. A judge that knows more states a new one from its lines.
package finding

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Finding is a claim with what supports it.
type Finding struct {
	claim Claim
	basis model.Basis
	lines []Line
}

// A Line is a line of a log, with what it shows in a few words.
type Line struct {
	timeline.Proof
	Shows string
}

// Stated returns a claim that a line states, such as an error or a crash.
func Stated(c Claim, by Line) Finding { return Finding{c.clone(), model.ObservedBasis, []Line{by}} }

// Proven returns a claim that follows from the values in some lines.
func Proven(c Claim, first Line, others ...Line) Finding {
	return Finding{c.clone(), model.ProvenBasis, slices.Concat([]Line{first}, others)}
}

// Absent returns a claim that rests on a missing line. due made that line due.
func Absent(c Claim, proof timeline.AbsenceProof, due Line, others ...Line) Finding {
	return Finding{c.clone(), proof.Basis(), slices.Concat([]Line{due}, others)}
}

// Claim returns a copy of what is claimed.
func (f Finding) Claim() Claim { return f.claim.clone() }

// Basis returns how the lines support the claim.
func (f Finding) Basis() model.Basis { return f.basis }

// Lines returns a copy of the lines, the strongest first. There is at least one.
func (f Finding) Lines() []Line { return slices.Clone(f.lines) }
