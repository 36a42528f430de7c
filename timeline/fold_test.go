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
