package corpus

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// excuses are the phrases that say why a row is undecided.
var excuses = []string{"undecided", "not logged", "not recognised", "not traced"}

// CheckRows returns how an answer breaks two laws: the text of a row fits its mark, and a hypothesis that the answer or its
// episode confirms has the only broken row.
func CheckRows(a *model.Answer, g *model.Group) (breaches []string) {
	confirmed := a.FailurePoint
	if confirmed == nil && a.Episode != nil && a.State == model.Down {
		confirmed = g.Episodes[*a.Episode].FailurePoint
	}

	for _, r := range a.Hypotheses {
		hasExcuse := slices.ContainsFunc(excuses, func(phrase string) bool { return strings.Contains(r.Counts, phrase) })
		saysUnreached := strings.HasPrefix(r.Counts, "not reached")
		if r.Counts == "" || hasExcuse && r.Mark != model.MarkUndecided || saysUnreached != (r.Mark == model.MarkNotReached) {
			breaches = append(breaches, fmt.Sprintf("%s is %s, and says %q", r.Point, r.Mark, r.Counts))
		}

		if isConfirmed := confirmed != nil && *confirmed == r.Point; isConfirmed != (r.Mark == model.MarkBroken) {
			breaches = append(breaches, fmt.Sprintf("%s is %s, and confirmed: %t", r.Point, r.Mark, isConfirmed))
		}
	}
	return breaches
}

// DescribeAnswer returns an answer as the expected output of a text case. It leaves out the rows that only say "not reached".
func DescribeAnswer(a *model.Answer) string {
	var b strings.Builder
	fmt.Fprintf(&b, "answer %s, %s: %s\n", a.State, a.Certainty, a.Headline)
	for _, r := range a.Hypotheses {
		if r.Counts != "not reached" {
			fmt.Fprintf(&b, "  %s %s: %s\n", cmp.Or(r.ID, r.Step), r.Mark, r.Counts)
		}
	}
	return b.String()
}
