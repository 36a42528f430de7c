package lab_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// With every explainer switched off, the states, the incidents and their times are the same.
func TestExplainingChangesNothing(t *testing.T) {
	sweep.OnlyFull(t)
	seeds := seedRange{quick: 2, full: 30, nightly: 200}.list()

	for _, s := range ordinary.Simulators() {
		forSeeds(t, s.Name, seeds, func(t *testing.T, seed uint64) {
			run, err := s.Run(t.Context(), ordinary.Draw(seed))
			if err != nil {
				t.Fatal(err)
			}
			compareUnexplained(t, saveRun(t, run.Files()), model.TestRun{})
		})
	}

	forSeeds(t, "bug", seeds, func(t *testing.T, seed uint64) {
		inputs := saveRun(t, ordinary.RunPlain(drawBug(seed), true).Files())
		compareUnexplained(t, inputs, model.TestRun{})
		compareUnexplained(t, inputs, failedWith("gave up"))
	})

	forSeeds(t, "stress", seeds, func(t *testing.T, seed uint64) {
		run, err := ordinary.RunJournaled(ordinary.Flaw{Bug: drawBug(seed)}, seed)
		if err != nil {
			t.Fatal(err)
		}
		compareUnexplained(t, saveRun(t, run.Files), model.TestRun{})

		// Without the journal, the staged faults are a history of incidents.
		logs := slices.DeleteFunc(run.Files, func(f simlog.File) bool { return !strings.HasSuffix(f.Name, ".log") })
		t.Run("logs", func(t *testing.T) { compareUnexplained(t, saveRun(t, logs), model.TestRun{}) })
	})

	// The simulators write no guessed lines, Ready loops or traces.
	stored := corpus.ListLogs(t, "../..")
	for _, name := range sweep.Every(40, slices.Sorted(maps.Keys(stored))) {
		t.Run(strings.TrimPrefix(name, "../../"), func(t *testing.T) { compareUnexplained(t, stored[name], model.TestRun{}) })
	}
}

func drawBug(seed uint64) paperraft.Bug {
	return pickOne(rand.New(rand.NewPCG(seed, 1)), paperraft.Bugs())
}

// Node 3 panics while the step has node 2 killed, so only node 1 runs.
func TestExitDuringStagedFault(t *testing.T) {
	const seed = 79
	o := analyzeJournaled(t, ordinary.Flaw{Bug: drawBug(seed)}, seed)

	a := o.report.Answer
	isOfExit := strings.HasPrefix(a.Headline, "The process node3 exited") && slices.Equal(a.CauseNodes, []string{"3"})
	if a.State != model.Down || !isOfExit || strings.Contains(a.Detail, "quorum") {
		t.Errorf("got %s: %s %s %v", a.State, a.Headline, a.Detail, a.CauseNodes)
	}
	compareUnexplained(t, saveRun(t, o.Files), model.TestRun{})
}

// Otherwise the law would hold for a switch that does nothing.
func TestSkippedExplainersFindNoCause(t *testing.T) {
	for _, fixture := range corpus.Glob(t, "../../fixtures/a*s-lost/expect.json") {
		inputs := corpus.Glob(t, strings.TrimSuffix(fixture, "expect.json")+"*.log*")
		for _, skips := range []bool{false, true} {
			r, err := diagnose.Read(t.Context(), inputs, diagnose.Options{SkipsExplainers: skips})
			if err != nil {
				t.Fatal(err)
			}
			if hasCause := r.Answer.Cause != nil; hasCause == skips {
				t.Errorf("%s, skipping the explainers: %t, has a cause: %t", fixture, skips, hasCause)
			}
		}
	}
}

func saveRun(t *testing.T, files []simlog.File) (inputs []string) {
	return []string{writeLogs(t, strings.ReplaceAll(t.Name(), "/", "-"), files)}
}

func compareUnexplained(t *testing.T, inputs []string, test model.TestRun) {
	t.Helper()
	explained := listDetected(t, inputs, diagnose.Options{Test: test})
	if bare := listDetected(t, inputs, diagnose.Options{Test: test, SkipsExplainers: true}); bare != explained {
		t.Errorf("with the explainers:\n%s\nwithout them:\n%s", explained, bare)
	}
}

// listDetected returns the state of each group, and the states and times of its incidents and episodes.
func listDetected(t *testing.T, inputs []string, o diagnose.Options) string {
	r, err := diagnose.Read(t.Context(), inputs, o)
	if err != nil { // some cases test that input is rejected
		return err.Error()
	}

	var b strings.Builder
	during := func(start, end *string) string { return *cmp.Or(start, new("?")) + " to " + *cmp.Or(end, new("?")) }
	for _, g := range r.Groups {
		if a := g.Answer; a != nil {
			fmt.Fprintf(&b, "group %q is %s, unsafe: %t\n", g.Group, a.State, a.Unsafe)
		}
		for _, x := range g.Incidents {
			fmt.Fprintf(&b, "  incident, %s from %s\n", x.State, during(x.Start, x.End))
		}
		for _, e := range g.Episodes {
			fmt.Fprintf(&b, "  episode, %s from %s\n", e.Impact, during(e.Start, e.End))
		}
	}
	return b.String()
}

func TestFailedStorageExplainsExit(t *testing.T) {
	for _, want := range []string{"disk-full", "log-corrupt"} {
		r, err := diagnose.Files(t.Context(), corpus.Glob(t, "../../fixtures/causes/"+want+"/*.log*")...)
		if err != nil {
			t.Fatal(err)
		}
		if got := *cmp.Or(r.Answer.Cause, new("none")); got != want {
			t.Errorf("got the cause %s, want %s", got, want)
		}
	}
}
