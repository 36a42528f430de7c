package main

import (
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// diagnoseUntil diagnoses a recording as if all its servers had been killed at a time.
func diagnoseUntil(t *testing.T, name string, end time.Time) *model.Report {
	t.Helper()
	cut := func(_ string, _ int, next func(*model.Event)) func(*model.Event) {
		isOver := false
		return func(e *model.Event) {
			if isOver = isOver || e.Time.Time().After(end); !isOver {
				next(e)
			}
		}
	}
	report, err := diagnose.Read(t.Context(), []string{filepath.Join("testdata", name, "*.log.zst")}, diagnose.Options{Tap: cut})
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// A faulty recording is not OK wherever it is cut after its fault shows, and a healthy one stays OK with writes in flight.
func TestCutRecordings(t *testing.T) {
	const (
		cuts  = 4
		shows = time.Second // after the first line of the incident
	)
	rng := rand.New(rand.NewPCG(1, 0))
	for _, r := range runs {
		isHealthy := strings.HasSuffix(r.name, "-healthy")
		if strings.HasPrefix(r.name, "own-") || strings.Contains(r.name, "-healthy-") {
			continue
		}
		whole := diagnoseUntil(t, r.name, time.Unix(1<<33, 0))
		var end time.Time
		for _, in := range whole.Inputs {
			if last, _ := time.Parse(time.RFC3339, *in.Last); last.After(end) {
				end = last
			}
		}
		from := end.Add(-tail)
		if since := whole.Answer.Since; since != nil && !whole.Answer.Unsafe { // a violation starts with a line that is still correct
			began, _ := time.Parse(time.RFC3339, *since)
			from = began.Add(shows)
		}
		for i := range cuts {
			share := (float64(i) + rng.Float64()) / cuts
			at := from.Add(time.Duration(share * share * float64(end.Sub(from)))) // early cuts are the hard ones
			if a := diagnoseUntil(t, r.name, at).Answer; (a.State == model.Fine) != isHealthy {
				t.Errorf("%s, cut %v after its fault shows: %s: %s", r.name, at.Sub(from), a.State, a.Headline)
			}
		}
	}
}
