package screen_test

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func TestAsidesLeaveAFault(t *testing.T) {
	type (
		Answer = model.Answer
		Group  = model.Group
	)
	deviating := func(d model.Deviation) Answer {
		d.Rule, d.Summary = "sent-twice", "Node 2 sent twice."
		other := model.Finding{Role: model.OtherRole, Rule: d.Rule, Basis: model.ProvenBasis, Summary: d.Summary}
		return Answer{Deviations: []model.Deviation{{}, d}, Findings: []model.Finding{other}, Also: []string{d.Summary}}
	}
	lacking := func(kind model.UnknownKind, rows ...model.HypothesisRow) Answer {
		return Answer{Unknown: []string{"It is so."}, UnknownKinds: []model.UnknownKind{kind}, Hypotheses: rows}
	}

	for name, c := range map[string]struct {
		a     Answer
		g     Group
		stays bool
	}{
		"slowdown":          {g: Group{Latency: &model.Latency{Slowdown: &model.Slowdown{}}}},
		"several runs":      {a: lacking(model.UnknownRuns)},
		"other incident":    {a: Answer{Also: []string{"Node 2 crashed."}}, stays: true},
		"harmless":          {a: deviating(model.Deviation{})},
		"rule of safety":    {a: deviating(model.Deviation{Must: true}), stays: true},
		"invariant":         {a: deviating(model.Deviation{IsInvariant: true}), stays: true},
		"violation":         {a: deviating(model.Deviation{Unsafe: true}), stays: true},
		"other cause":       {a: deviating(model.Deviation{Explains: true}), stays: true},
		"suspect":           {a: deviating(model.Deviation{IsSuspect: true}), stays: true},
		"hang":              {a: deviating(model.Deviation{Stacks: []model.Stack{{}}}), stays: true},
		"stall, and no log": {a: lacking(model.UnknownLogs), stays: true},
		"crash, and no log": {a: lacking(model.UnknownLogs, model.HypothesisRow{IsInapplicable: true})},
	} {
		c.a.State = model.Down
		down := layOut(&c.a, &c.g)
		c.a.State = model.Open
		unknown := layOut(&c.a, &c.g)

		if (len(down.Notes) > 0) != c.stays || len(unknown.Notes) == 0 {
			t.Errorf("%s: got %v beside a fault, and %v without one", name, down.Notes, unknown.Notes)
		} else if !slices.Contains(slices.Concat(down.Notes, down.Details), unknown.Notes[0]) {
			t.Errorf("%s: the full report lacks %v", name, unknown.Notes[0])
		}
	}
}

func TestOnlyANoteThatLimitsTheAnswerIsShown(t *testing.T) {
	const routine, lost = "3 logs read, 2 other files skipped", "a.zip was not read in full: EOF"
	r := &model.Report{Notes: []string{routine, lost}, RoutineNotes: []string{routine}}

	s := screen.Of(answer.NewSource(r), r, &model.Answer{State: model.Down}, nil, screen.Options{})
	if !slices.Equal(textsOf(s.Notes), []string{lost}) || !slices.Equal(textsOf(s.Details), []string{routine}) {
		t.Errorf("got %v, and %v for the full report", s.Notes, s.Details)
	}
}

func TestUnreadLinesDoNotLimitAFact(t *testing.T) {
	unread := []string{"a.log: 38 lines are not recognised"}
	r := &model.Report{Notes: unread, UnreadNotes: unread}

	for _, c := range []struct {
		state   model.AnswerState
		basis   model.Basis
		isShown bool
	}{
		{model.Down, model.ObservedBasis, false},
		{model.Impaired, model.ProvenBasis, false},
		{model.Down, model.InferredBasis, true},
		{model.Fine, model.ProvenBasis, true},
		{model.Open, model.ObservedBasis, true},
	} {
		a := &model.Answer{State: c.state, Findings: []model.Finding{{Role: model.SymptomRole, Basis: c.basis}}}
		s := screen.Of(answer.NewSource(r), r, a, nil, screen.Options{})
		if len(s.Notes) == 1 != c.isShown || len(s.Notes)+len(s.Details) != 1 {
			t.Errorf("%s, %s: got %v, and %v for the full report", c.state, c.basis, s.Notes, s.Details)
		}
	}
}

func TestUnrecognisedErrorIsShownIfNothingElseIsKnown(t *testing.T) {
	for because, isShown := range map[string]bool{"": true, "Its disk is full.": false} {
		s := layOut(&model.Answer{State: model.Down, Because: because, Certainty: model.Proven,
			UnknownError: &model.ErrorLine{Last: model.Quote{Source: "a.log", Line: 3}, Message: "no luck"}}, nil)
		if len(s.Notes) == 1 != isShown || len(s.Notes)+len(s.Details) != 1 {
			t.Errorf("with the cause %q: got %v, and %v for the full report", because, s.Notes, s.Details)
		}
	}
}

func TestLatencyBesideAFault(t *testing.T) {
	g := &model.Group{Latency: &model.Latency{Slowdown: &model.Slowdown{}}}
	if notes := layOut(&model.Answer{State: model.Impaired}, g).Notes; len(notes) != 1 || notes[0].Kind != screen.SlowdownNote {
		t.Errorf("got %v, want only the slowdown", notes)
	}
	if notes := layOut(&model.Answer{State: model.Impaired, Unsafe: true}, g).Notes; len(notes) != 0 {
		t.Errorf("got %v beside a violation", notes)
	}
}

func textsOf(notes []screen.Note) (texts []string) {
	for _, n := range notes {
		texts = append(texts, n.Text)
	}
	return texts
}
