// Package choose decides what a report is about. It is the only package that takes findings and returns findings.
package choose

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
)

// A Choice is the findings of a run, by their part in the answer.
type Choice struct {
	Symptom finding.Finding
	Cause   *finding.Finding  // nil if none stands at the end of the symptom's path
	Others  []finding.Finding // the open waits that the symptom does not explain
	Past    []finding.Finding // the waits that have ended
}

// A kind is a row of the table by which findings are ordered.
type kind struct {
	subject finding.Subject
	isOpen  bool
}

// order puts the earliest wait first. An entry that waits precedes the elections that it causes, and both delay writes and members.
// Only a cause that no wait has, a crash, can be a symptom.
var order = []kind{
	{finding.Entry, true}, {finding.Election, true}, {finding.Write, true}, {finding.Member, true}, {finding.Crash, true},
	{finding.Silence, true},
	{finding.Entry, false}, {finding.Write, false}, {finding.Election, false},
	{finding.Progress, true},
	{finding.Error, true}, {finding.Values, true},
}

func rank(f finding.Finding) int {
	c := f.Claim()
	return slices.Index(order, kind{c.Subject, c.Period.IsOpen()})
}

// Choose returns the choice among some findings, if there are any. It leaves out those of the rules that the user allows.
func Choose(all []finding.Finding, allowed []string) (Choice, bool) {
	all = slices.DeleteFunc(slices.Clone(all), func(f finding.Finding) bool {
		return slices.ContainsFunc(f.Claim().Rules, func(rule string) bool { return slices.Contains(allowed, rule) })
	})
	if len(all) == 0 {
		return Choice{}, false
	}

	slices.SortStableFunc(all, func(a, b finding.Finding) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Claim().Period.Term, b.Claim().Period.Term))
	})

	choice := Choice{Symptom: all[0]}
	symptom := choice.Symptom.Claim()
	for _, f := range all[1:] {
		switch c := f.Claim(); {
		case !c.Period.IsOpen():
			choice.Past = append(choice.Past, f)
		case choice.Cause == nil && explains(c, symptom):
			choice.Cause = &f
		case c.Subject == finding.Member && symptom.Subject == finding.Member:
			choice.Others = append(choice.Others, f)
		}
	}
	return choice, true
}

// explains reports whether a claim is a cause that stands where the path of a wait ends.
func explains(cause, wait finding.Claim) bool {
	switch cause.Subject {
	case finding.Crash, finding.Error, finding.Values:
		return wait.Subject.IsWait() && slices.ContainsFunc(wait.Places, cause.Places[0].Covers)
	}
	return false
}
