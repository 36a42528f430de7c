package history

import (
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The election timeout is the printed one, else that of the campaigns, else the default.
func TestElectionTimeout(t *testing.T) {
	const week = 7 * 24 * time.Hour
	for _, c := range []struct {
		name      string
		system    model.System
		printed   time.Duration
		campaigns []time.Duration
		want      time.Duration
	}{
		{"printed", model.Consul, 300 * time.Millisecond, []time.Duration{0, 3 * time.Second}, 300 * time.Millisecond},
		{"measured", model.Consul, 0, []time.Duration{0, 3 * time.Second}, 2 * time.Second},
		{"campaigns of different elections", model.Consul, 0, []time.Duration{0, week}, 5 * time.Second},
		{"a distribution", model.Kubeadm, 0, nil, time.Second},
		{"a distribution with its own default", model.K3s, 0, nil, 5 * time.Second},
		{"an unknown system", model.UnknownSystem, 0, nil, time.Second},
	} {
		m := &Member{}
		e := &Evidence{Options: check.Options{System: c.system}, HasStamps: true}
		add := func(at time.Duration, y model.Symptom) {
			s := &timeline.Sighting{Event: model.Event{Symptom: &y}, Times: 1}
			e.Facts = append(e.Facts, &Fact{Sighting: s, By: m, Sign: y.Sign, At: model.Stamp(at), End: model.Stamp(at)})
		}
		add(0, model.Symptom{Sign: model.NamesItself, Election: c.printed})
		for _, at := range c.campaigns {
			add(at, model.Symptom{Sign: model.CampaignBegun})
		}
		e.measureTimeout()
		if time.Duration(e.Timeout) != c.want {
			t.Errorf("%s: %v, want %v", c.name, time.Duration(e.Timeout), c.want)
		}
	}
}
