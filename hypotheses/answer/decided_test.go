package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestAnswerOfGroup(t *testing.T) {
	source := NewSource(&model.Report{Inputs: []model.Input{{Lines: 7, Events: 7}}})

	for name, c := range map[string]struct {
		group    model.Group
		state    model.AnswerState
		headline string
	}{
		"decided":   {model.Group{Answer: &model.Answer{State: model.Down, Headline: "No leader."}}, model.Down, "No leader."},
		"shortened": {model.Group{Verdict: model.Healthy}, model.Fine, "No fault found in these 7 lines."},
		"undecided": {model.Group{Verdict: model.Fault}, model.Open, "This report has no answer."},
	} {
		if a := source.OfGroup(&c.group); a.State != c.state || a.Headline != c.headline {
			t.Errorf("%s: got %s: %s", name, a.State, a.Headline)
		}
	}
}
