package decision

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Only an ongoing incident repeats the answer of its group, and only if that answer is about it.
func TestIncidentRepeatsAnswer(t *testing.T) {
	for name, c := range map[string]struct {
		isOver, repeats bool
		state           model.AnswerState
		episode         *int
	}{
		"ongoing":                 {state: model.Down, episode: new(0), repeats: true},
		"over":                    {state: model.Impaired, episode: new(0), isOver: true},
		"an all-clear":            {state: model.Recovered, episode: new(0)},
		"about another episode":   {state: model.Down, episode: new(1)},
		"about no episode at all": {state: model.Down},
	} {
		e := model.Episode{Start: new("2025-01-02T00:00:00Z"), StartAt: &model.Where{}, Impact: model.Blocked, Ongoing: !c.isOver}
		if c.isOver {
			e.End, e.EndAt = new("2025-01-02T00:00:09Z"), &model.Where{}
		}

		g := &model.Group{Episodes: []model.Episode{e, {}}, Ledgers: model.Ledgers{Pairs: []model.PairRow{{Type: "MsgApp"}}}}
		a := &model.Answer{State: c.state, Episode: c.episode, Headline: "The answer."}
		if list := New(&model.Report{}).listIncidents(g, a); len(list) != 1 || (list[0].Headline == a.Headline) != c.repeats {
			t.Errorf("%s: got %+v", name, list)
		}
	}
}

// An exit that leaves no quorum makes the ongoing incidents outages, although no line shows a blocked write.
func TestIncidentOfExit(t *testing.T) {
	for name, c := range map[string]struct {
		outcome      model.StressOutcome
		isOver       bool
		answer, want model.AnswerState
	}{
		"no quorum is left": {model.StressExited, false, model.Down, model.Down},
		"a quorum is left":  {model.StressExited, false, model.Impaired, model.Impaired},
		"an earlier one":    {model.StressExited, true, model.Down, model.Impaired},
		"no exit":           {model.StressNoWrites, false, model.Down, model.Impaired},
	} {
		e := model.Episode{Start: new("2025-01-02T00:00:00Z"), StartAt: &model.Where{}, Impact: model.NoImpact, Ongoing: !c.isOver}
		if c.isOver {
			e.End, e.EndAt = new("2025-01-02T00:00:09Z"), &model.Where{}
		}

		g := &model.Group{Episodes: []model.Episode{e}, Stress: &model.StressRun{Outcome: c.outcome},
			Ledgers: model.Ledgers{Pairs: []model.PairRow{{Type: "MsgApp"}}}}
		list := New(&model.Report{}).listIncidents(g, &model.Answer{State: c.answer})
		if len(list) != 1 || list[0].State != c.want {
			t.Errorf("%s: got %+v, want one that is %s", name, list, c.want)
		}
	}
}

// The count of the other incidents leaves out the main one, and those that last.
func TestOtherIncidentsAreCounted(t *testing.T) {
	g := &model.Group{Ledgers: model.Ledgers{Pairs: []model.PairRow{{Type: "MsgApp"}}}}
	for _, minute := range []string{"01", "02", "03"} {
		g.Episodes = append(g.Episodes, model.Episode{Impact: model.Blocked, StartAt: &model.Where{}, EndAt: &model.Where{},
			Start: new("2025-01-02T00:" + minute + ":00Z"), End: new("2025-01-02T00:" + minute + ":09Z")})
	}
	g.Episodes[2].End, g.Episodes[2].EndAt = nil, nil

	found := &model.Findings{Symptom: &model.StateFinding{Episode: new(1)}}
	if got := New(&model.Report{}).countEndedIncidents(g, found); len(got) != 1 || !strings.HasPrefix(got[0], "1 other incident") {
		t.Errorf("got %q", got)
	}
}
