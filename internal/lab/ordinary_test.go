package lab_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
)

// No state or hypothesis is false under ordinary conditions, apart from the known ones, and few are left undecided.
func TestOrdinary(t *testing.T) {
	seeds := seedRange{quick: 1, full: 100, nightly: 500}.list()
	for _, s := range ordinary.Simulators() {
		t.Run(s.Name, func(t *testing.T) { gradeOrdinary(t, s, seeds) })
	}
}

func gradeOrdinary(t *testing.T, s ordinary.Simulator, seeds []uint64) {
	table := scoreTable{}
	for _, seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			run, err := s.Run(t.Context(), ordinary.Draw(seed))
			if err != nil {
				t.Fatal(err)
			}
			checkTruth(t, run, observe(run))

			r := analyze(t, fmt.Sprint("ordinary-", s.Name, "-", seed), run.Files())
			g := run.Truth.Grade(r)
			table.add(run, g)

			description := fmt.Sprintf("-seed %d -runs 1: want %v, got %s %v: %s\n%v\n%s",
				seed, run.Truth, r.Answer.State, g.Named, r.Answer.Headline, run.Conditions, run.Program)
			checkKnown(t, t.Name(), g.False, description)
			if g.False == "" && !g.IsRight {
				t.Logf("undecided: %s", description)
			}
		})
	}

	t.Logf("\n%v", table)
	all := table["all"]
	if isFlagSet("runs") && 100*all.decided < 95*all.decidable {
		t.Error("fewer than 95 % of the decidable stalls are right")
	}

	// An answer that decides nothing is never false. One run is allowed for the sake of small samples.
	if undecided := all.runs - all.right - all.wrong; undecided > 1+all.runs*mostUndecidedPercent/100 {
		t.Errorf("%d of %d runs are undecided, which is more than %d %%", undecided, all.runs, mostUndecidedPercent)
	}
}

// mostUndecidedPercent is the top of the measured shares, which are 2 to 4 % in ranges of 500 seeds or more.
const mostUndecidedPercent = 4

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
