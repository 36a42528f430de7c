package hypotheses

import (
	"testing"
	"time"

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

// A process logs nothing while it is down, which does not end the incident.
func TestSinceIsTheExitBeforeARestart(t *testing.T) {
	const exitAt = 1

	for _, downtime := range []float64{5, 60, 500} {
		logs := newLogBuilder()
		start := func(at float64) {
			logs.put("n1.log", at, model.Event{Symptom: &model.Symptom{Sign: model.StartedUp, Self: []string{"n1"}, Election: time.Second}})
			logs.put("n1.log", at+0.5, model.Event{Symptom: &model.Symptom{Sign: model.RoleTaken}, Role: model.Leader})
		}

		start(0)
		logs.put("n1.log", exitAt, model.Event{Symptom: &model.Symptom{Sign: model.Died, Trouble: model.PortInUse}})
		start(exitAt + downtime)
		logs.say("n1.log", downtime+30, model.Serving)

		r := logs.judge()
		Decide(r)
		want := logStart + model.Stamp(exitAt*time.Second)
		if since := generic.Deref(r.Answer.Since); since != want.String() {
			t.Errorf("down for %v s: %s: since %s, want %s", downtime, r.Answer.Headline, since, want)
		}
	}
}

// A client that is served may have used another server than the one that it could not dial.
func TestSinceOfFailedDialsAtAClientsStart(t *testing.T) {
	for name, c := range map[string]struct {
		trouble model.Trouble
		later   []float64 // the failures after it is served
	}{
		"the refusals go on": {model.Refused, []float64{9, 20}},
		"the dials time out": {model.TimedOut, nil},
	} {
		logs := newLogBuilder()
		fail := func(times ...float64) {
			for _, at := range times {
				dial := &model.Symptom{Sign: model.LinkDown, Trouble: c.trouble, What: model.ClientLink, Peer: []string{"10.0.0.3:2379"}}
				logs.put("client.log", at, model.Event{Symptom: dial})
			}
		}

		fail(0, 3)
		logs.put("client.log", 8, model.Event{Symptom: &model.Symptom{Sign: model.NoiseLine, What: model.ClientServed}})
		fail(c.later...)

		r := logs.judge()
		Decide(r)
		if since := generic.Deref(r.Answer.Since); since != logStart.String() {
			t.Errorf("%s: %s: since %q, want %s", name, r.Answer.Headline, since, logStart)
		}
	}
}
