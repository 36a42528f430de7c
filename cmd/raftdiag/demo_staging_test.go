package main

import (
	"io"
	"path/filepath"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// Each fault gives the answer under which --list-faults has it, and not only one of its alternatives.
func TestDemoGivesListedAnswer(t *testing.T) {
	for _, info := range sweep.Every(6, cluster.Faults()) {
		t.Run(info.Name, func(t *testing.T) {
			t.Parallel()

			d := demo{info: info, text: info.Name}
			d.stage()
			r := diagnoseVirtually(t, d.config.Duration, d.text)
			if differs := difference(r, d.info); differs != nil {
				t.Error(differs, r.Answer.Headline)
			}

			point := r.Answer.FailurePoint
			if info.Hypothesis == "" && *r.Verdict != info.Verdict {
				t.Errorf("verdict %s, listed as %s: %s", *r.Verdict, info.Verdict, r.Answer.Headline)
			} else if info.Hypothesis != "" && (point == nil || *point != info.Hypothesis) {
				t.Errorf("listed under %s: %s", info.Hypothesis, r.Answer.Headline)
			}
		})
	}
}

// diagnoseVirtually runs the reference cluster with some faults on the virtual clock, and diagnoses its logs.
func diagnoseVirtually(t *testing.T, duration time.Duration, faults ...string) *model.Report {
	t.Helper()
	config := cluster.Config{Duration: duration, Virtual: &cluster.Virtual{Seed: 1}}
	for _, text := range faults {
		fault, err := parseFault(text)
		if err != nil {
			t.Fatal(err)
		}
		config.Faults = append(config.Faults, fault)

		// As over TCP, a cut of one direction must not hold up the sends in the other.
		config.Virtual.Streams = config.Virtual.Streams || fault.Name == "one-way-partition"
	}

	dir := t.TempDir()
	if err := runCluster(t.Context(), config, dir, io.Discard); err != nil {
		t.Fatal(err)
	}

	r, err := diagnose.Files(t.Context(), filepath.Join(dir, "node*.log"))
	if err != nil {
		t.Fatal(err)
	}
	return r
}
