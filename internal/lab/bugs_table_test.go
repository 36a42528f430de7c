package lab_test

import (
	"fmt"
	"strings"
	"text/tabwriter"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
)

// A bugScore counts the grades of some runs with a bug. An answer may also be false on a run without visible harm.
type bugScore struct {
	runs, visible int
	hidden        int // of the visible runs, those whose program lacks the statements that show the harm
	named         int // of the solved runs, those with the bug's own rule
	results       [ordinary.False + 1]int
}

// A bugTable has the score of each bug, and of all.
type bugTable map[paperraft.Rule]bugScore

const allBugs paperraft.Rule = "all"

func (table bugTable) add(run *ordinary.BugRun, isVisible bool, g ordinary.BugGrade) {
	for _, row := range []paperraft.Rule{run.Bug.Rule, allBugs} {
		s := table[row]
		s.runs++
		s.results[g.Result]++
		if isVisible {
			s.visible++
		}
		if isVisible && run.IsHarmHidden {
			s.hidden++
		}
		if g.Result == ordinary.Solved && g.NamesRule {
			s.named++
		}
		table[row] = s
	}
}

func (table bugTable) String() string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(w, "\tpart\truns\tvisible\tnot logged\tsolved\tby its rule\tnoticed\tmissed\tfalse\t")

	for _, bug := range append(paperraft.Bugs(), paperraft.Bug{Rule: allBugs}) {
		if s, ok := table[bug.Rule]; ok {
			fmt.Fprintf(w, "%s\t%s\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t%d\t\n", bug.Rule, bug.Part, s.runs, s.visible, s.hidden,
				s.results[ordinary.Solved], s.named, s.results[ordinary.Noticed], s.results[ordinary.Missed], s.results[ordinary.False])
		}
	}
	_ = w.Flush() // a Builder never fails
	return b.String()
}
