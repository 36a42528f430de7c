package rules

import (
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

func TestCatalogue(t *testing.T) {
	for i, r := range InOrderOfCause {
		test, earlier := r.Check, InOrderOfCause[:i]
		switch {
		case test == nil || test.Find == nil || test.Explains == 0:
			t.Fatalf("%s has no test on logs, or explains no step", r.Name)
		case slices.ContainsFunc(earlier, func(o *Rule) bool { return o.Name == r.Name }):
			t.Errorf("%s is listed twice", r.Name)
		case r.Says+test.Says == "", r.Step+test.Step == "", r.Part == "":
			t.Errorf("%s lacks its sentence, its step or its part", r.Name)
		case test.IsOfWiring && test.OnLibrary == "":
			t.Errorf("%s is about a library, and has no step for one", r.Name)
		}

		// This also rules out a cycle.
		for _, required := range test.Requires {
			if !slices.Contains(earlier, required) {
				t.Errorf("%s requires %s, which is not listed before it", r.Name, required.Name)
			}
		}
	}
}

func TestOnlyLoggedAndCertainLinesAccuse(t *testing.T) {
	const unknown = int64(recent.Unknown)

	known, missing := say.Count(7), say.Index(timeline.Proof{}, 7)
	s := &Symptom{Log: &recent.Log{}, HasCrash: func(*Finding) bool { return false }}
	for name, c := range map[string]struct {
		Finding
		isAdmitted bool
	}{
		"logged":           {Finding{Values: say.Values{"got": known}, Lines: []Mark{expect(&recent.Line{}, "{}", known)}}, true},
		"missing":          {Finding{Values: say.Values{"got": missing}}, false},
		"in a caption":     {Finding{Lines: []Mark{expect(&recent.Line{}, "{}", missing)}}, false},
		"without a line":   {Finding{Lines: []Mark{mark(nil, "{}", missing)}}, true},
		"a compared field": {Finding{Lines: []Mark{mark(&recent.Line{Type: model.MsgApp, Index: unknown}, "")}}, false},
		"another field":    {Finding{Lines: []Mark{mark(&recent.Line{Type: model.MsgApp, Commit: unknown}, "")}}, true},
		"a guessed reply":  {Finding{Lines: []Mark{mark(&recent.Line{HasGuessedReply: true}, "")}}, false},
	} {
		if isAdmitted := s.admit(&Claim{Rule: SlowBackOff, Finding: &c.Finding}) != nil; isAdmitted != c.isAdmitted {
			t.Errorf("%s: admitted is %t", name, isAdmitted)
		}
	}
}

func TestCauseDoesNotFollowItsSymptom(t *testing.T) {
	s := &Symptom{Log: &recent.Log{}, Until: 5 * time.Second, HasCrash: func(*Finding) bool { return false }}
	for at, want := range map[time.Duration]bool{4 * time.Second: true, 6 * time.Second: false} {
		f := &Finding{Lines: []Mark{mark(&recent.Line{At: at}, "")}}
		if isAdmitted := s.admit(&Claim{Rule: SlowBackOff, Finding: f}) != nil; isAdmitted != want {
			t.Errorf("a line at %s: admitted is %t", at, isAdmitted)
		}
	}
}

func TestCausesOfOtherJudgesHavePremises(t *testing.T) {
	for _, c := range []struct {
		cause                           string
		hasCrash, isGuessed, isAdmitted bool
	}{
		{cause: causes.AnswerNotSent, isAdmitted: true},
		{cause: causes.AnswerNotSent, hasCrash: true},
		{cause: causes.AnswerNotSent, isGuessed: true},
		{cause: causes.WrongQuorum, isAdmitted: true},
		{cause: causes.ProgressUninitialised, hasCrash: true},
		{cause: causes.DiskFull, hasCrash: true, isGuessed: true, isAdmitted: true},
	} {
		s := &Symptom{Log: &recent.Log{}, HasCrash: func(*Finding) bool { return c.hasCrash }}
		quoted := &recent.Line{Type: model.MsgApp, Index: recent.Unknown, HasGuessedReply: c.isGuessed}
		if s.AdmitsCause(&Finding{Cause: c.cause, Lines: []Mark{{Line: quoted}}}) != c.isAdmitted {
			t.Errorf("got the opposite of %+v", c)
		}
	}
}
