package timeline

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

// Slow requests of several kinds take turns without end. They are all counted, and the
// election before them stays.
func TestRoutineSymptomsDisplaceNothing(t *testing.T) {
	const lines = 2 * mostSeen
	s := New()
	add := s.Open("etcd.log", 0)
	say := func(i int, sign raftdiag.Sign) {
		add(&raftdiag.Event{Kind: raftdiag.SymptomSeen, Time: raftdiag.Stamp(i+1) * 1e9, Symptom: &raftdiag.Symptom{Sign: sign}})
	}
	say(0, raftdiag.CampaignBegun)
	for i := range lines {
		say(1+i, []raftdiag.Sign{raftdiag.ReadSlow, raftdiag.RequestSlow}[i%2])
	}
	sp, n := s.Finish(nil).Speakers()[0], 0
	for _, seen := range sp.Seen[1:] {
		n += seen.Times
	}
	if sp.Seen[0].Symptom.Sign != raftdiag.CampaignBegun || n != lines {
		t.Errorf("first %v, %d of %d lines counted", sp.Seen[0].Symptom.Sign, n, lines)
	}
}

// Once a log is long, repeats are counted as they come. A link that recovers in between
// begins a new run.
func TestLongLogKeepsChanges(t *testing.T) {
	s := New()
	add, at := s.Open("etcd.log", 0), raftdiag.Stamp(0)
	say := func(sign raftdiag.Sign, times int) {
		for range times {
			at += 4e9
			add(&raftdiag.Event{Kind: raftdiag.SymptomSeen, Time: at, Symptom: &raftdiag.Symptom{Sign: sign, Peer: []string{"m3"}}})
		}
	}
	say(raftdiag.LinkDown, 3*manySeen)
	say(raftdiag.LinkUp, 1)
	say(raftdiag.LinkDown, 7)
	seen := s.Finish(nil).Speakers()[0].Seen
	if len(seen) != 3 || seen[0].Times != 3*manySeen || seen[1].Symptom.Sign != raftdiag.LinkUp || seen[2].Times != 7 || seen[2].Until != at {
		t.Errorf("%d runs, the first ones: %+v", len(seen), seen[:min(len(seen), 3)])
	}
}
