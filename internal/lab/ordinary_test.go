package lab_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab"
)

// With -runs, no state or hypothesis is false under ordinary conditions, and 95 % of the decidable stalls are right. The seeds
// are fresh unless -seed is given. Without -runs, only the simulators are checked.
func TestOrdinary(t *testing.T) {
	sweep.OnlyFull(t)
	first := *firstSeed
	if !isFlagSet("seed") {
		first = 1e6 + rand.Uint64N(1e9) // above the seeds that tests name
	}

	for _, s := range ordinary.Simulators() {
		t.Run(s.Name, func(t *testing.T) {
			if isFlagSet("runs") {
				gradeOrdinary(t, s, first)
			} else {
				checkSimulator(t, s)
			}
		})
	}
}

func isFlagSet(name string) (isSet bool) {
	flag.Visit(func(f *flag.Flag) { isSet = isSet || f.Name == name })
	return isSet
}

func gradeOrdinary(t *testing.T, s ordinary.Simulator, first uint64) {
	table := scoreTable{}
	for seed := first; seed < first+*runs; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			run, err := s.Run(t.Context(), ordinary.Draw(seed))
			if err != nil {
				t.Fatal(err)
			}
			checkTruth(t, run, observe(run))

			var files []lab.File
			for _, f := range run.Files() {
				files = append(files, lab.File{Name: f.Name, Data: f.Data})
			}
			r := analyze(t, fmt.Sprint("ordinary-", s.Name, "-", seed), files)
			g := run.Truth.Grade(r)
			table.add(run, g)

			description := fmt.Sprintf("-seed %d -runs 1: want %v, got %s %v: %s\n%v\n%s",
				seed, run.Truth, r.Answer.State, g.Named, r.Answer.Headline, run.Conditions, run.Program)
			switch {
			case g.False != "":
				t.Errorf("false %q: %s", g.False, description)
			case !g.IsRight:
				t.Logf("undecided: %s", description)
			}
		})
	}

	t.Logf("-seed %d -runs %d\n%v", first, *runs, table)
	if all := table["all"]; 100*all.decided < 95*all.decidable {
		t.Error("fewer than 95 % of the decidable stalls are right")
	}
}

// A score counts the grades of some runs.
type score struct {
	runs, right, wrong int
	decidable, decided int // stalls, and those of them that are right
}

// A scoreTable has the score of each row. A run counts in several.
type scoreTable map[string]score

func (table scoreTable) add(run *ordinary.Run, g ordinary.Grade) {
	for _, row := range slices.Concat([]string{"all"}, listKinds(run), run.Labels()) {
		s := table[row]
		s.runs++
		if g.IsRight {
			s.right++
		}
		if g.False != "" {
			s.wrong++
		}

		if run.Truth.IsDecidable() {
			s.decidable++
			if g.IsRight {
				s.decided++
			}
		}
		table[row] = s
	}
}

// kinds are the rows for what became of a run.
var kinds = []string{
	"healthy", "fault, no stall", "no stuck entry", "no-broadcast", "no-response", "no-delivery", "no-quorum", "no-commit-advance",
}

func listKinds(run *ordinary.Run) []string {
	switch {
	case !run.HasFault():
		return []string{"healthy"}
	case !run.Truth.IsStalled:
		return []string{"fault, no stall"}
	case run.Truth.Points == nil:
		return []string{"no stuck entry"}
	}
	return run.Truth.Points
}

func (table scoreTable) String() string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(w, "\truns\tright\tundecided\tfalse\tdecidable stalls\tright\t")

	for _, row := range slices.Concat([]string{"all"}, kinds, ordinary.AllLabels()) {
		if s, ok := table[row]; ok {
			fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%d\t%d\t%d\t\n", row, s.runs, s.right, s.runs-s.right-s.wrong, s.wrong, s.decidable, s.decided)
		}
	}
	_ = w.Flush() // a Builder never fails
	return b.String()
}
