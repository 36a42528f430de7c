package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A shortened group has no answer of its own, and is OK only if the inputs allow that.
func TestShortGroupKeepsDoubt(t *testing.T) {
	for unattributed, want := range map[int64]model.AnswerState{0: model.Fine, 9: model.Open} {
		r := &model.Report{Inputs: []model.Input{{Events: 10, Unknown: unattributed}}, Groups: []model.Group{{Verdict: model.Healthy}}}
		if got := NewSource(r).OfGroup(&r.Groups[0]).State; got != want {
			t.Errorf("%d of 10 events name no node: got %s, want %s", unattributed, got, want)
		}
	}
}
