package paperraft

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Grade is how a report compares with the truth. A report that is neither right nor false is undecided.
type Grade struct {
	Named   []string // the hypotheses that the answer confirms or leaves open
	IsRight bool     // as far as the logs can show it, and without a false statement
	False   []string // its false statements
}

// Grade compares the state, the hypothesis, the rows and their counts with what the simulator recorded.
func (t *Truth) Grade(r *model.Report) Grade {
	a := r.Answer
	g := Grade{Named: ListNamed(a)}
	g.False = slices.Concat(t.checkState(a, g.Named), t.checkHypotheses(g.Named), t.checkRows(r))
	g.IsRight = g.False == nil && t.isDecided(a, g.Named)
	return g
}

// ListNamed returns those of H1 to H5 that an answer confirms or leaves open, in that order.
func ListNamed(a *model.Answer) (named []string) {
	for _, point := range []string{H1, H2, H3, H4, H5} {
		if slices.Contains(a.OpenPoints, point) || a.FailurePoint != nil && *a.FailurePoint == point {
			named = append(named, point)
		}
	}
	return named
}

// isDecided reports whether an answer without a false statement says all that the logs show.
func (t *Truth) isDecided(a *model.Answer, named []string) bool {
	switch {
	case t.Points != nil:
		isOpenRightly := t.Open != nil && slices.Equal(named, t.Open)
		return a.State == model.Down && (len(named) == 1 || isOpenRightly)
	case t.IsStalled:
		return a.State == model.Down
	case t.IsServing:
		return a.State != model.Open
	}
	return true
}

func (t *Truth) checkState(a *model.Answer, named []string) []string {
	isCalm := a.State == model.Fine || a.State == model.Recovered
	isAlarm := a.State == model.Down || a.State == model.Impaired
	isBroken := slices.ContainsFunc(t.run.Faults, func(f Fault) bool { return f.Effect != CampaignEarly })

	// DOWN may also be said of a single node.
	saysWritesFail := a.State == model.Down && (a.Scope == model.ClusterScope || named != nil)

	switch {
	case a.Unsafe:
		return []string{"state: unsafe"}
	case FindBreach(a) != "":
		return []string{"breach: " + FindBreach(a)}
	case t.IsStalled && isCalm:
		return []string{fmt.Sprintf("state: %s in a stall", a.State)}
	case t.IsServing && saysWritesFail:
		return []string{"state: down while writes commit"}
	case !isBroken && isAlarm, len(t.run.Faults) == 0 && a.State == model.Recovered:
		return []string{fmt.Sprintf("state: %s without a fault", a.State)}
	}
	return nil
}

func (t *Truth) checkHypotheses(named []string) []string {
	namesAny := func(points []string) bool {
		return slices.ContainsFunc(named, func(p string) bool { return slices.Contains(points, p) })
	}

	switch {
	case named == nil:
	case t.Points != nil && !namesAny(t.Points):
		return []string{fmt.Sprintf("hypothesis: %v", named)}
	case t.Points == nil && !namesAny(t.Touched):
		return []string{fmt.Sprintf("hypothesis: %v, but faults act only at %v", named, t.Touched)}
	}
	return nil
}

// ListBreaches returns the rules of the invariants that a report calls broken, in order and each once.
func ListBreaches(r *model.Report) (rules []string) {
	for i := range r.Groups {
		for _, d := range r.Groups[i].Breaches() {
			rules = append(rules, d.Rule)
		}
	}
	slices.Sort(rules)
	return slices.Compact(rules)
}

// FindBreach returns the rule of a broken invariant in an answer, or "". One that is only at risk does not make the answer unsafe.
func FindBreach(a *model.Answer) string {
	for _, d := range a.Deviations {
		if d.IsInvariant {
			return d.Rule
		}
	}
	return ""
}
