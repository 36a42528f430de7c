package latency

import (
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const ms = time.Millisecond

var start = time.Date(2025, 10, 20, 10, 0, 0, 0, time.UTC)

// measureLog returns the latency of a leader that logs n writes, one in each interval. commitOf returns when a write commits, given its
// number and its time.
func measureLog(n int, interval time.Duration, commitOf func(k int, at time.Duration) time.Duration) *model.Latency {
	store := timeline.New()
	add, line := store.Open("node1.log", 0), int64(0)
	log := func(at time.Duration, e model.Event) {
		line++
		e.Node, e.Pos, e.Time = 1, model.Position{Source: "node1.log", Line: line}, model.Stamp(start.Add(at+ms).UnixNano())
		add(&e)
	}

	log(0, model.Event{Kind: model.RoleChanged, Set: model.HasRole | model.HasTerm, Role: model.Leader,
		Message: model.Message{Term: 1}})
	log(0, model.Event{Kind: model.LogRow, Set: model.HasLast})

	timeOf := func(k int) time.Duration { return time.Duration(k) * interval }
	for proposed, committed := 0, 0; committed < n; {
		at := commitOf(committed, timeOf(committed))
		if proposed < n && timeOf(proposed) <= at {
			proposed++
			log(timeOf(proposed-1), model.Event{Kind: model.Proposed, Set: model.HasIndex,
				Message: model.Message{Index: model.Index(proposed)}})
			continue
		}

		for committed < proposed && commitOf(committed, timeOf(committed)) <= at {
			committed++
		}
		state := model.Message{Commit: model.Index(committed)}
		log(at, model.Event{Kind: model.Committed, Set: model.HasCommit, Message: state})
	}
	return Measure(store.Finish(nil).Build("")[0], nil, timeline.Filter{})
}

// takes returns commit times with one latency for the writes in [from, to), and another for the rest.
func takes(usual, slow time.Duration, from, to int) func(int, time.Duration) time.Duration {
	return func(k int, at time.Duration) time.Duration {
		if from <= k && k < to {
			return at + slow
		}
		return at + usual
	}
}

func TestSlowdown(t *testing.T) {
	const none = -1
	for _, c := range []struct {
		name     string
		writes   int
		interval time.Duration
		commitOf func(int, time.Duration) time.Duration
		first    int // the first slow write
	}{
		{"a lasting rise", 100, time.Second, takes(20*ms, 400*ms, 70, 100), 70},
		{"after a long calm, between two samples", 50000, time.Second, takes(20*ms, 400*ms, 49003, 50000), 49003},
		{"in the last ten of many writes", 50000, time.Second, takes(20*ms, 400*ms, 49990, 50000), 49990},
		{"a backlog that keeps growing", 200, 100 * ms, func(k int, at time.Duration) time.Duration {
			return at + 5*ms + time.Duration(max(k-99, 0))*100*ms
		}, 102},

		{"a rise that is over", 100, time.Second, takes(20*ms, 400*ms, 30, 90), none},
		{"slow from the start", 100, time.Second, takes(400*ms, 400*ms, 0, 0), none},
		{"only twice as slow", 100, time.Second, takes(200*ms, 400*ms, 70, 100), none},
		{"a rise of a few milliseconds", 100, time.Second, takes(ms, 8*ms, 70, 100), none},
		{"too few slow writes", 100, time.Second, takes(20*ms, 400*ms, 95, 100), none},
		{"too short a time", 1000, 10 * ms, takes(5*ms, 100*ms, 950, 1000), none},
		{"one stall that ends with the log", 100, time.Second, func(k int, at time.Duration) time.Duration {
			if k >= 70 {
				return 101 * time.Second
			}
			return at + 20*ms
		}, none},
		{"a stall whose backlog commits in batches", 100, time.Second, func(k int, at time.Duration) time.Duration {
			if k >= 70 {
				return 101*time.Second + time.Duration(k)*ms
			}
			return at + 20*ms
		}, none},
		{"two usual latencies, and the higher one at the end", 100, time.Second, func(k int, at time.Duration) time.Duration {
			if k%5 < 2 || k >= 92 {
				return at + 100*ms
			}
			return at + 5*ms
		}, none},
	} {
		got, want := "", ""
		if s := measureLog(c.writes, c.interval, c.commitOf).Slowdown; s != nil {
			got = s.Since
		}
		if c.first != none {
			want = start.Add(time.Duration(c.first)*c.interval + ms).Format(time.RFC3339Nano)
		}
		if got != want {
			t.Errorf("%s: the slowdown begins at %q, want %q", c.name, got, want)
		}
	}
}

func TestSampleIsBounded(t *testing.T) {
	l := measureLog(50000, time.Second, takes(20*ms, 400*ms, 0, 1000))
	if l.Writes != 50000 || l.Measured != sampleSize || l.Median != 20*ms || l.P99 != 400*ms {
		t.Errorf("got %+v", l)
	}
}

func TestFewWritesHaveNoLatency(t *testing.T) {
	if l := measureLog(fewestWrites-1, time.Second, takes(20*ms, 0, 0, 0)); l != nil {
		t.Errorf("got %+v", l)
	}
}
