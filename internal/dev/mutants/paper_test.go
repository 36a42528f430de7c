package main

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/model"
)

// Neither the records nor the designed bugs are mutated.
func TestPaperMutants(t *testing.T) {
	dir := t.TempDir()
	err := os.WriteFile(filepath.Join(dir, "node.go"), []byte(`package paperraft
func (n *node) commitTo(index Index) {
	if n.has(noCommit) {
		index--
	}
	n.commit = index
	n.record(Record{Index: index})
	n.startApplier()
}
func (n *node) stop() { n.isUp = false }
`), 0o666)
	if err != nil {
		t.Fatal(err)
	}

	_, all, err := readPaper(dir)
	var got []string
	for _, m := range all {
		got = append(got, m.String())
	}
	want := []string{
		"node.go:6 in commitTo [commit]: omit n.commit = index",
		"node.go:8 in commitTo [apply commit]: omit n.startApplier()",
		"node.go:6 in commitTo [commit]: add 1 to index",
		"node.go:6 in commitTo [commit]: take 1 from index",
		"node.go:6 in commitTo [commit]: 0 for index",
		"node.go:6 in commitTo [commit]: n.commit for index",
		"node.go:6 in commitTo [commit]: n.last() for index",
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("error %v, mutants:\n%s", err, strings.Join(got, "\n"))
	}
}

func TestPaperPartsHaveMutants(t *testing.T) {
	_, all, err := readPaper("../paperraft")
	if err != nil {
		t.Fatal(err)
	}
	for part, methods := range paperParts {
		for name := range strings.FieldsSeq(methods) {
			if !slices.ContainsFunc(all, func(m *mutant) bool { return m.function == name }) {
				t.Errorf("%s: the method %s is gone, or has no mutant", part, name)
			}
		}
	}
}

func TestPaperErrors(t *testing.T) {
	kept := t.TempDir()
	if err := (&paperRun{}).save(filepath.Join(kept, "tick-1")); err != nil {
		t.Fatal(err)
	}

	o := options{program: filepath.Join(kept, "missing"), keep: kept, jobs: 1, sample: 1}
	for want, err := range map[string]error{
		"no answer":        gradeRuns(o, kept, io.Discard),
		"no runs":          gradeRuns(o, t.TempDir(), io.Discard),
		"has runs already": measurePaper(o, io.Discard),
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestPaperGate(t *testing.T) {
	stalled := &paperRun{StressTruth: &ordinary.StressTruth{
		IsVisible: true, Harm: &paperraft.Harm{IsServing: true, Stalled: []paperraft.NodeID{2}}, Outcome: &paperraft.Outcome{},
	}}

	for _, c := range []struct {
		state  model.AnswerState
		runs   int // of 100; the others are IMPAIRED
		passes bool
	}{
		{model.Fine, 1, true},
		{model.Fine, 2, false},
		{model.Recovered, 2, false},
		{model.Open, 5, true},
		{model.Open, 6, false},
		{model.Down, 6, false},
	} {
		s := paperScore{}
		for i := range 100 {
			a := &model.Answer{State: model.Impaired, Scope: model.ClusterScope}
			if i < c.runs {
				a.State = c.state
			}
			s.add(stalled, a)
		}
		if err := s.check(95); (err == nil) != c.passes {
			t.Errorf("%d runs are %s: got %v", c.runs, c.state, err)
		}
	}
}

func TestGradePart(t *testing.T) {
	r := paperRun{Parts: []string{"send"}}
	for want, parts := range map[string][]string{ownPart: {"progress", "send"}, otherPart: {"vote"}, noPart: {"panic"}} {
		if got := r.gradePart(&model.Answer{Deviations: []model.Deviation{{Parts: parts}}}); got != want {
			t.Errorf("%v: got %s, want %s", parts, got, want)
		}
	}
}
