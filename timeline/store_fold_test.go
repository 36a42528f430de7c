package timeline

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Endlessly alternating kinds of slow requests are all counted, and do not evict the earlier election.
func TestRoutineSymptomsDisplaceNothing(t *testing.T) {
	const lines = 2 * maxSeen
	s := New()
	add := s.Open("etcd.log", 0)
	emit := func(i int, sign model.Sign) {
		add(&model.Event{Kind: model.SymptomSeen, Time: model.Stamp(i+1) * 1e9, Symptom: &model.Symptom{Sign: sign}})
	}
	emit(0, model.CampaignBegun)
	for i := range lines {
		emit(1+i, []model.Sign{model.ReadSlow, model.RequestSlow}[i%2])
	}
	proc, n := s.Finish(nil).Speakers()[0], 0
	for _, seen := range proc.Seen[1:] {
		n += seen.Times
	}
	if proc.Seen[0].Symptom.Sign != model.CampaignBegun || n != lines {
		t.Errorf("first %v, %d of %d lines counted", proc.Seen[0].Symptom.Sign, n, lines)
	}
}

// In a long log, repeats are aggregated as they arrive. A recovery starts a new run, and the last line gets its own
// sighting.
func TestLongLogKeepsChanges(t *testing.T) {
	s := New()
	add, at := s.Open("etcd.log", 0), model.Stamp(0)
	emit := func(sign model.Sign, times int) {
		for range times {
			at += 4e9
			add(&model.Event{Kind: model.SymptomSeen, Time: at, Symptom: &model.Symptom{Sign: sign, Peer: []string{"m3"}}})
		}
	}
	emit(model.LinkDown, 3*manySeen)
	emit(model.LinkUp, 1)
	emit(model.LinkDown, 7)
	seen := s.Finish(nil).Speakers()[0].Seen
	if len(seen) != 4 || seen[0].Times != 3*manySeen || seen[1].Symptom.Sign != model.LinkUp || seen[2].Times != 6 || seen[3].Times != 1 || seen[3].Time != at {
		t.Errorf("%d runs, the first ones: %+v", len(seen), seen[:min(len(seen), 3)])
	}
}

// A node without a quorum cycles through a few messages, with or without rising terms.
func TestLastingFaultStaysSmall(t *testing.T) {
	const rounds = 30_000
	for _, step := range []int{0, 1} {
		l := newLongLog()
		for i := range rounds {
			term := model.Message{Term: model.Term(2 + i*step)}
			for _, e := range []model.Event{
				{Message: term, Symptom: &model.Symptom{Sign: model.CampaignBegun}},
				{Message: term, Role: model.Candidate, Symptom: &model.Symptom{Sign: model.RoleTaken}},
				{Symptom: &model.Symptom{Sign: model.LinkDown, Peer: []string{"b"}, What: "stream"}},
				{Symptom: &model.Symptom{Sign: model.LinkDown, Peer: []string{"b"}, What: "probe", Trouble: []model.Trouble{model.Refused, model.Closed}[i%2]}},
			} {
				l.write(float64(i)*1.5, e)
			}
		}
		proc, campaigns, newest := l.process(t), 0, model.Term(0)
		for _, s := range proc.Seen {
			if s.Symptom.Sign == model.CampaignBegun {
				campaigns, newest = campaigns+s.Times, s.Term
			}
		}
		if end := proc.Seen[len(proc.Seen)-1]; end.Times != 1 || end.Pos.Line <= 4*(rounds-1) {
			t.Errorf("terms rise by %d: the last sighting is %d lines from line %d on", step, end.Times, end.Pos.Line)
		}
		if n, last := proc.times("b"); len(proc.Seen) > manySeen || n != 2*rounds || last != 4*rounds || campaigns != rounds || int(newest) != 2+(rounds-1)*step {
			t.Errorf("terms rise by %d: %d sightings, %d lines about b up to line %d, %d campaigns up to term %d", step, len(proc.Seen), n, last, campaigns, newest)
		}
	}
}
