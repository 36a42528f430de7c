package main

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/diff"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/model"
)

// staged runs a case of the lab and returns the directory with its logs.
func staged(t *testing.T, name string, seed uint64) string {
	t.Helper()
	run, err := lab.Stage(t.Context(), name, seed)
	if err != nil {
		t.Fatal(err)
	}
	d, _ := lab.DamageByName("none")
	dir := filepath.Join(t.TempDir(), fmt.Sprintf("%s-%d", name, seed))
	if err := store(dir, run.Logs(d), run); err != nil {
		t.Fatal(err)
	}
	return dir
}

func differ(t *testing.T, good, bad string) *diff.Result {
	t.Helper()
	r, err := compare(t.Context(), analysis.Query{}, good, bad, slowerBy, io.Discard, true)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// Healthy clusters compare as equal despite different sizes, names, latencies and durations.
func TestDiffOfHealthyRuns(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	before := staged(t, "healthy", 1)
	for seed := uint64(2); seed <= 14; seed++ {
		next := staged(t, "healthy", seed)
		if r := differ(t, before, next); !r.Same || len(r.Groups) > 0 {
			t.Errorf("seeds %d and %d: %+v", seed-1, seed, r.Groups)
		}
		before = next
	}
}

// A fault of each of the five hypotheses diverges at the gate at which it stops
// the entry, and every gate before it is passed.
func TestDiffFindsTheGate(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	for _, c := range []struct{ fault, point, gate string }{
		{"dropped-before-send", "no-broadcast", "sent"},
		{"answer-not-sent", "no-response", "answered"},
		{"drop-requests", "no-delivery", "received"},
		{"drop-responses", "no-delivery", "heard"},
		{"stale-answer", "no-quorum", "matched"},
		{"leader-unmatched", "no-commit-advance", "committed"},
	} {
		for seed := uint64(3); seed <= 5; seed++ {
			r := differ(t, staged(t, "healthy", seed), staged(t, c.fault, seed))
			i := slices.IndexFunc(r.Groups, func(g diff.Group) bool { return g.First != nil && g.First.Gate != nil })
			if r.Same || i < 0 {
				t.Errorf("%s, seed %d: no divergence with a gate: %+v", c.fault, seed, r)
				continue
			}
			d := r.Groups[i].First
			if *d.Gate != c.gate || d.FailurePoint == nil || *d.FailurePoint != c.point || d.Index == nil || d.Term == nil || d.At == nil || d.Good == "" {
				t.Errorf("%s, seed %d: diverges at %+v, not at %s", c.fault, seed, d, c.gate)
			}
			for _, f := range d.Followers {
				if f.Gate == c.gate {
					break
				}
				if f.Passed == 0 {
					t.Errorf("%s, seed %d: no follower passed %s", c.fault, seed, f.Gate)
				}
			}
		}
	}
}

func TestDiffFindsTheSlowStage(t *testing.T) {
	sweep.OnlyFull(t)
	for _, c := range []struct{ fault, from, to string }{
		{"slow-disk", "committed", "applied"}, // the leader stores in the same loop
		{"slow-network", "sent", "heard"},
	} {
		r := differ(t, staged(t, "healthy", 3), staged(t, c.fault, 3))
		if !slices.ContainsFunc(r.Groups, func(g diff.Group) bool {
			return slices.ContainsFunc(g.Slower, func(s diff.Stage) bool {
				return s.From == c.from && s.To == c.to && s.Bad.Most > s.Good.Most+slowerBy
			})
		}) {
			t.Errorf("%s: no slower stage from %s to %s: %+v", c.fault, c.from, c.to, r.Groups)
		}
	}
}

// The logs of etcd do not show messages: verdicts and leaderships are compared.
func TestDiffWithoutMessages(t *testing.T) {
	real := filepath.Join("..", "..", "fixtures", "real")
	healthy := filepath.Join(real, "etcd-healthy-plain")
	if r := differ(t, healthy, filepath.Join(real, "etcd-healthy-five-nodes")); !r.Same {
		t.Errorf("two healthy clusters differ: %+v", r.Groups)
	}
	r := differ(t, healthy, filepath.Join(real, "etcd-two-killed"))
	if r.Bad.Verdict != model.Fault || len(r.Groups) != 1 || r.Groups[0].First == nil || r.Groups[0].First.Good != "the leader of term 2 served until the end of the logs" ||
		!slices.Contains(r.Groups[0].Verdicts, diff.Change{Name: "no-quorum", Bad: "found"}) {
		t.Errorf("%+v", r)
	}
	if len(r.Notes) == 0 {
		t.Error("it does not say that the stages were not compared")
	}
}
