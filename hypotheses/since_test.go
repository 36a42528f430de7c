package hypotheses

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// A connection that lasts for a moment does not interrupt a series of errors.
func TestSinceIsTheFirstErrorOfASeries(t *testing.T) {
	logs := newLogBuilder()
	for second := range 30 {
		refusal := &model.Symptom{Sign: model.PeerRefused, Trouble: model.PeerMismatch, Self: []string{"n1"}, Peer: []string{"n2"}}
		logs.put("n1.log", float64(second), model.Event{Symptom: refusal})
		if second == 10 {
			logs.say("n1.log", 10.5, model.LinkUp, "n2")
		}
	}

	r := logs.judge()
	Decide(r)
	if since := r.Answer.Since; since == nil || *since != logStart.String() {
		t.Errorf("%s: since %v, want %s", r.Answer.Headline, generic.Deref(since), logStart)
	}
}
