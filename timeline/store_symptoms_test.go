package timeline

import (
	"fmt"
	"slices"
	"testing"

	sampling "github.com/raftdiag/raftdiag/internal/dev/sweep" // this package has a sweep of its own
	"github.com/raftdiag/raftdiag/model"
)

// A longLog writes a log of symptoms into a store of its own.
type longLog struct {
	store *Store
	add   func(*model.Event)
	lines int64
}

func newLongLog() *longLog {
	store := New()
	return &longLog{store: store, add: store.Open("n1.log", 0)}
}

func (l *longLog) write(at float64, e model.Event) {
	l.lines++
	e.Kind, e.Time = model.SymptomSeen, model.Stamp(1_700_000_000e9+int64(at*1e9))
	e.Pos = model.Position{Source: "n1.log", Line: l.lines}
	l.add(&e)
}

func (l *longLog) process(t *testing.T) *Speaker {
	t.Helper()
	processes := l.store.Finish(nil).Speakers()
	if len(processes) != 1 {
		t.Fatalf("%d speakers, want one", len(processes))
	}
	return processes[0]
}

// times counts the lines that mention peer, and returns the last line number.
func (proc *Speaker) times(peer string) (times int, last int64) {
	for _, s := range proc.Seen {
		if slices.Contains(s.Symptom.Peer, peer) {
			times += s.Times
			last = max(last, s.LastPos.Line)
		}
	}
	return times, last
}

// Repeats beyond the limit are counted rather than dropped, and a new symptom after a million others is still kept.
func TestManySightings(t *testing.T) {
	sampling.OnlyFull(t)
	const lines, peers = 1 << 20, 1 << 10
	l := newLongLog()
	down := func(at float64, peer string) {
		l.write(at, model.Event{Symptom: &model.Symptom{Sign: model.LinkDown, Trouble: model.Closed, Peer: []string{peer}}})
	}
	for i := range lines {
		down(float64(i)/100, fmt.Sprintf("a%d", i%peers))
	}
	down(lines/100+1, "late")
	down(lines/100+2, "late")
	proc := l.process(t)
	if len(proc.Seen) > maxSeen || proc.Dropped != 0 {
		t.Errorf("%d sightings are kept and %d dropped", len(proc.Seen), proc.Dropped)
	}
	if n, last := proc.times("a7"); n != lines/peers || last != lines-peers+8 {
		t.Errorf("peer a7 has %d lines, the last is %d", n, last)
	}
	if n, last := proc.times("late"); n != 2 || last != lines+2 {
		t.Errorf("the last peer has %d lines, the last is %d; want 2 and %d", n, last, lines+2)
	}
}

// A flapping link is aggregated. Every failure is counted, and a long outage in between keeps its
// first line and the line that ends it.
func TestFlappingLinkIsAggregated(t *testing.T) {
	const rounds, outageRound, outage = 3 * manySeen, manySeen, 3600
	l, at, outageLine := newLongLog(), 0.0, int64(0)
	for i := range rounds {
		l.write(at, model.Event{Symptom: &model.Symptom{Sign: model.LinkDown, Peer: []string{"b"}}})
		if i == outageRound {
			at, outageLine = at+outage, l.lines
		}
		l.write(at+5, model.Event{Symptom: &model.Symptom{Sign: model.LinkUp, Peer: []string{"b"}}})
		at += 10
	}
	proc, failures, outages := l.process(t), 0, 0
	for i, s := range proc.Seen {
		if s.Symptom.Sign == model.LinkUp {
			continue
		}
		failures += 1 + s.Recurrences
		next := proc.Seen[i+1]
		if next.Symptom.Sign != model.LinkUp {
			t.Errorf("no recovery follows the failure at line %d", s.Pos.Line)
		} else if next.Time-s.Time > flapPeriod {
			outages++
			if s.Pos.Line != outageLine || next.Pos.Line != outageLine+1 {
				t.Errorf("an outage from line %d to %d, want line %d to the next", s.Pos.Line, next.Pos.Line, outageLine)
			}
		}
	}
	if n, last := proc.times("b"); len(proc.Seen) > manySeen || proc.Dropped != 0 || n != 2*rounds || last != 2*rounds {
		t.Errorf("%d sightings stand for %d lines up to line %d, and %d were dropped", len(proc.Seen), n, last, proc.Dropped)
	}
	if failures != rounds || outages != 1 {
		t.Errorf("%d failures and %d long outages, want %d and 1", failures, outages, rounds)
	}
}

// A log without repeats drops its oldest sightings, never its newest.
func TestManySightingsKeepTheEnd(t *testing.T) {
	sampling.OnlyFull(t)
	const lines = maxSeen * 5 / 4
	l := newLongLog()
	for i := range lines {
		l.write(float64(i), model.Event{Symptom: &model.Symptom{Sign: model.LinkDown, Peer: []string{fmt.Sprint("p", i)}}})
	}
	proc := l.process(t)
	if last := proc.Seen[len(proc.Seen)-1]; last.Pos.Line != lines || len(proc.Seen)+proc.Dropped != lines || len(proc.Seen) > maxSeen {
		t.Errorf("%d sightings up to line %d are kept and %d dropped, want all of %d up to the last", len(proc.Seen), last.Pos.Line, proc.Dropped, lines)
	}
}
