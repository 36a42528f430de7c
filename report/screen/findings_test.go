package screen_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func TestAtMostThreeFindingsFollowTheSymptom(t *testing.T) {
	a := &model.Answer{State: model.Down, Headline: "No leader.", Because: "Node 1 crashed.", Findings: []model.Finding{
		{Role: model.SymptomRole, Basis: model.AbsentBasis, Summary: "No leader."},
		{Role: model.CauseRole, Basis: model.ObservedBasis, Summary: "Node 1 crashed."},
		{Role: model.OtherRole, Basis: model.InferredBasis, Summary: "A guess."},
		{Role: model.OtherRole, Basis: model.ProvenBasis, Summary: "A breach.",
			Lines: []model.Quote{{Source: "a.log", Line: 1}, {Source: "a.log", Line: 2, IsDecisive: true}}},
		{Role: model.OtherRole, Basis: model.ObservedBasis, Summary: "An error."},
		{Role: model.OtherRole, Basis: model.ObservedBasis, Summary: "A fourth."},
	}, Also: []string{"A guess.", "A breach.", "An error.", "A fourth.", "2 other incidents."}}

	s := layOut(a, nil)
	if !slices.Equal(textsOf(s.Notes), []string{"A breach.", "An error."}) || s.Notes[0].Line.Line != 2 {
		t.Errorf("got %+v", s.Notes)
	}
	if !slices.Equal(textsOf(s.Details), []string{"A guess.", "A fourth.", "2 other incidents."}) {
		t.Errorf("got %+v for the full report", s.Details)
	}

	a.Findings = nil
	if notes := layOut(a, nil).Notes; !slices.Equal(textsOf(notes), a.Also) {
		t.Errorf("got %+v for a report without findings", notes)
	}
}

func TestLabelOfACause(t *testing.T) {
	inferred := []model.Finding{{Role: model.SymptomRole}, {Role: model.CauseRole, Basis: model.InferredBasis}}
	rows, point := []model.HypothesisRow{{ID: "H3"}}, new("no-delivery")

	for name, c := range map[string]struct {
		a    model.Answer
		want string
	}{
		"proven":      {model.Answer{Certainty: model.Proven}, "Cause: it hangs."},
		"likely":      {model.Answer{Certainty: model.Likely}, "Likely cause: it hangs."},
		"possible":    {model.Answer{Certainty: model.Possible}, "Possible cause: it hangs."},
		"observation": {model.Answer{Certainty: model.Proven, PossibleCauses: []string{"a lock"}}, "It hangs. Possible cause: a lock."},
		"likely rule": {model.Answer{Certainty: model.Proven, Deviations: []model.Deviation{{Explains: true, Certainty: model.Likely}}},
			"Likely cause: it hangs."},

		"inferred for a server":  {model.Answer{Certainty: model.Likely, Findings: inferred}, "Likely cause: it hangs."},
		"inferred for a program": {model.Answer{Certainty: model.Likely, Findings: inferred, Hypotheses: rows}, ""},
		"inferred at a point": {model.Answer{Certainty: model.Likely, Findings: inferred, Hypotheses: rows, FailurePoint: point},
			"Possible cause: it hangs."},
	} {
		c.a.State, c.a.Because = model.Down, "It hangs."
		s := layOut(&c.a, nil)
		if got := strings.Join(s.Lines, " "); got != c.want || screen.Summary(&c.a) != c.want {
			t.Errorf("%s: got %q and the summary %q, want %q", name, got, screen.Summary(&c.a), c.want)
		}
		if c.want == "" && !slices.Contains(textsOf(s.Details), "Possible cause: it hangs.") {
			t.Errorf("%s: the full report lacks the cause: %v", name, s.Details)
		}
	}
}

func TestBreachHasTheTimeOfItsLine(t *testing.T) {
	const early, late = "2026-04-03T08:00:00Z", "2026-04-03T08:00:07Z"
	s := layOut(&model.Answer{State: model.Impaired, Since: new(early), Deviations: []model.Deviation{{IsInvariant: true}},
		Hypotheses: []model.HypothesisRow{{ID: "H1", IsInapplicable: true}},
		Proof:      []model.Quote{{Source: "a.log", Line: 1, Time: early}, {Source: "a.log", Line: 9, Time: late, IsDecisive: true}}}, nil)

	if len(s.Lines) > 0 || s.Hypotheses != nil || s.EvidenceTitle != "Evidence (a.log:9 at 2026-04-03 08:00:07 UTC)" {
		t.Errorf("got %+v", s)
	}
}

func TestCrashHasNoUndecidedHypotheses(t *testing.T) {
	for mark, want := range map[model.Mark]int{model.MarkUndecided: 0, model.MarkBroken: 1} {
		a := &model.Answer{State: model.Down, Cause: new("node-down"), Hypotheses: []model.HypothesisRow{{ID: "H4", Mark: mark}}}
		if got := layOut(a, nil).Hypotheses; len(got) != want {
			t.Errorf("%s: got %+v", mark, got)
		}
	}
}
