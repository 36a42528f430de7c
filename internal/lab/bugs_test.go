package lab_test

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// The answer on a plain run of each bug names its rule.
func TestBugsPlain(t *testing.T) {
	for _, bug := range sweep.Every(8, paperraft.Bugs()) {
		t.Run(string(bug.Rule), func(t *testing.T) { checkPlainBug(t, bug) })
	}
}

// No answer on a bug is false under ordinary conditions, apart from the known ones, and no rule is blamed in a correct program.
func TestBugs(t *testing.T) {
	sweep.OnlyFull(t)
	seeds := seedRange{full: 1, nightly: 6}.list()

	g := &bugGrader{table: bugTable{}, controls: map[string]*paperraft.Harm{}}
	for _, bug := range paperraft.Bugs() {
		forSeeds(t, string(bug.Rule), seeds, func(t *testing.T, seed uint64) { g.gradeSeed(t, bug, seed) })
	}
	for _, s := range ordinary.Simulators() {
		forSeeds(t, "healthy-"+s.Name, seeds, func(t *testing.T, seed uint64) { g.gradeHealthy(t, s, seed) })
	}
	t.Logf("\n%v\n%d correct runs, %d of them with a false answer", g.table, g.correct, g.blamed)
}

// Each of these seeds once blamed a wrong part.
func TestBugRegressions(t *testing.T) {
	seeds := map[paperraft.Rule]uint64{
		"vote-refused": 101, // the leader pauses while a burst of appends is in flight
		"log-lost":     101, // the restart is older than the lines that the rules read
	}

	for _, bug := range paperraft.Bugs() {
		if seed, ok := seeds[bug.Rule]; ok {
			run := simulateBug(t, bug, true, seed)
			if a := answerOn(t, fmt.Sprint("bug-", bug.Rule, "-", seed), run.Files()); run.Grade(a).False != "" {
				t.Errorf("%s: %s", bug.Rule, describeBugRun(run, a))
			}
		}
	}
}

func checkPlainBug(t *testing.T, bug paperraft.Bug) {
	if control := ordinary.RunPlain(bug, false).Harm; control.IsVisible() || !control.IsServing {
		t.Errorf("%v without the bug: %v", bug.Scenario, control)
	}

	run := ordinary.RunPlain(bug, true)
	if !run.Harm.IsVisible() {
		t.Fatalf("%s, but %v", bug.Mistake, run.Harm)
	}

	a := answerOn(t, fmt.Sprint("bug-", bug.Rule, "-plain"), run.Files())
	if grade := run.Grade(a); grade.False != "" {
		t.Errorf("false %q: %s", grade.False, describeBugRun(run, a))
	} else if grade.Result != ordinary.Solved || !grade.NamesRule {
		t.Errorf("want %s in %s: %s", bug.Rule, bug.Part, describeBugRun(run, a))
	}
}

// A bugGrader grades runs with bugs, and their controls: the same runs without the bug.
type bugGrader struct {
	table           bugTable
	controls        map[string]*paperraft.Harm // by name; several bugs share one
	correct, blamed int
}

func (g *bugGrader) gradeSeed(t *testing.T, bug paperraft.Bug, seed uint64) {
	control := g.gradeControl(t, bug, seed)

	run := simulateBug(t, bug, true, seed)
	a := answerOn(t, fmt.Sprint("bug-", bug.Rule, "-", seed), run.Files())
	grade := run.Grade(a)

	// Harm that the conditions do anyway is not the bug's.
	if control.IsVisible() && grade.Result != ordinary.False {
		grade.Result = ordinary.Harmless
	}
	g.table.add(run, run.Harm.IsVisible() && !control.IsVisible(), grade)

	description := fmt.Sprintf("-seed %d -runs 1: %s\n%s", seed, describeBugRun(run, a), run.Story)
	checkKnown(t, t.Name(), grade.False, description)
	switch grade.Result {
	case ordinary.Noticed:
		t.Logf("noticed: %s", description)
	case ordinary.Missed:
		t.Logf("missed: %s", description)
	}
}

// gradeControl grades the run of a bug's scenario without the bug, unless another bug has had the same, and returns its harm.
func (g *bugGrader) gradeControl(t *testing.T, bug paperraft.Bug, seed uint64) *paperraft.Harm {
	name := fmt.Sprint("correct-", bug.Setting(), "-", seed)
	if harm, ok := g.controls[name]; ok {
		return harm
	}

	run := simulateBug(t, bug, false, seed)
	g.controls[name] = run.Harm
	if run.Harm.Violation != "" {
		t.Errorf("%s: the simulator is unsafe: %v", name, run.Harm)
	}

	g.correct++
	a := answerOn(t, name, run.Files())
	grade := run.Grade(a)
	if grade.False != "" {
		g.blamed++
	}
	checkKnown(t, "TestBugs/"+name, grade.False, describeBugRun(run, a)+"\n"+run.Story)
	return run.Harm
}

// gradeHealthy grades an ordinary run without a fault. TestOrdinary checks its state.
func (g *bugGrader) gradeHealthy(t *testing.T, s ordinary.Simulator, seed uint64) {
	run, err := s.Run(t.Context(), ordinary.DrawHealthy(seed))
	if err != nil {
		t.Fatal(err)
	}

	g.correct++
	a := answerOn(t, fmt.Sprint("correct-healthy-", s.Name, "-", seed), run.Files())
	blame := ordinary.FindBlame(run.Truth.OfLastRun(a))
	if blame != "" {
		g.blamed++
	}
	checkKnown(t, t.Name(), blame, fmt.Sprintf("got %s: %s\n%v\n%s", a.State, a.Headline, run.Conditions, run.Program))
}

func simulateBug(t *testing.T, bug paperraft.Bug, isOn bool, seed uint64) *ordinary.BugRun {
	run, err := ordinary.RunBug(t.Context(), bug, isOn, seed)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func answerOn(t *testing.T, name string, logs []simlog.File) *model.Answer {
	return analyze(t, name, logs).Answer
}

func describeBugRun(run *ordinary.BugRun, a *model.Answer) string {
	deviation := "no deviation"
	if len(a.Deviations) > 0 {
		d := a.Deviations[0]
		deviation = fmt.Sprintf("%s in %v (explains: %t)", d.Rule, d.Parts, d.Explains)
	}
	return fmt.Sprintf("%v; got %s with %s: %s", run.Harm, a.State, deviation, a.Headline)
}
