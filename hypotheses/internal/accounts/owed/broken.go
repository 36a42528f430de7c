package owed

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// A BrokenRule is a rule that explains a symptom.
type BrokenRule struct {
	rules.Claim
	Deviation *model.Deviation
	Clause    string // the summary of that deviation, for use inside a sentence
}

// SymptomOf returns the symptom of an ongoing episode.
func (j *Judge) SymptomOf(e *model.Episode) *rules.Symptom { return j.newSymptom(e, nil) }

// SymptomOfWait returns the symptom of a failed test that has waited for some time. It has the connected nodes, and no steps.
func (j *Judge) SymptomOfWait(wait time.Duration) *rules.Symptom {
	s := j.newBlankSymptom()
	s.Since = max(findFailure(s.Log)-wait, s.All[0].At)
	j.failure.narrow(s)
	s.Followers = j.voters
	return s
}

// ListBroken returns the rules that are broken at the steps of a symptom, causes before their effects.
func (j *Judge) ListBroken(s *rules.Symptom) (list []BrokenRule) {
	for _, r := range rules.InOrderOfCause {
		if r.Check.Explains&s.Steps == 0 || !s.CanTest(r) {
			continue
		}

		c := s.Test(r)
		if c == nil || slices.ContainsFunc(list, func(b BrokenRule) bool { return b.Rule == c.Rule }) {
			continue
		}

		d, clause := j.report(c.Rule, c.Finding, s)
		list = append(list, BrokenRule{*c, d, clause})
	}
	return list
}
