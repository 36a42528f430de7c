package watch

import (
	"strings"
	"testing"
	"time"
)

// It is announced when busy logs all stop, and when they resume. Sparse logs may be silent for a long time.
func TestSilence(t *testing.T) {
	for _, c := range []struct {
		name  string
		every time.Duration
		quiet time.Duration
		want  string
	}{
		{"busy logs that stop", time.Second, 2 * time.Minute, "begins ended"},
		{"busy logs that pause", time.Second, 50 * time.Second, ""},
		{"logs that say little", time.Minute, 9 * time.Minute, ""},
		{"logs that say little and stop", time.Minute, 11 * time.Minute, "begins ended"},
	} {
		var p silenceDetector
		var got []string
		now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
		look := func() {
			for _, n := range p.check(now, now) {
				got = append(got, string(n.News))
			}
		}
		healthySince := now
		for range 50 {
			now = now.Add(c.every)
			look()
			p.noteArrival(now, healthySince)
		}
		for range int(c.quiet / time.Second) {
			now = now.Add(time.Second)
			look()
		}
		p.noteArrival(now, healthySince)
		look()
		if s := strings.Join(got, " "); s != c.want {
			t.Errorf("%s: %q, want %q", c.name, s, c.want)
		}
	}
}

// The lines of an outage, and a short burst in a quiet log, are not its usual rate.
func TestUsualRate(t *testing.T) {
	start := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	for name, healthySince := range map[string]time.Time{"an outage": {}, "a burst": start} {
		var p silenceDetector
		now := start.Add(time.Hour)
		for range 100 {
			now = now.Add(time.Second)
			p.noteArrival(now, healthySince)
		}

		if news := p.check(now.Add(time.Hour), now); len(news) > 0 {
			t.Errorf("after %s: %s", name, news[0])
		}
	}
}
