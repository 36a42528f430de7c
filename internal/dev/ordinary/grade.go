package ordinary

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/model"
)

// A Grade is how a report compares with the truth. A report that is neither right nor false is undecided.
type Grade struct {
	Named   []string // the hypotheses that the answer confirms or leaves open
	IsRight bool
	False   string // its false statement, or ""
}

// Grade compares the state and the hypothesis of a report with the truth. A stall that the logs cannot decide may be left open,
// and must not get a wrong answer.
func (t *Truth) Grade(r *model.Report) Grade {
	a := t.OfLastRun(r.Answer)
	g := Grade{Named: paperraft.ListNamed(a)}

	g.False = t.checkState(a, g.Named)
	if rules := t.listFalseBreaches(r); len(rules) > 0 {
		g.False = fmt.Sprint("breach of ", rules)
	}

	// On etcd's raft, H5 may rest on the stated assumption that the leader counts what arrives. That is neither right nor false.
	assumesCount := slices.Equal(g.Named, []string{paperraft.H5}) && a.Episode != nil && r.Groups[0].Episodes[*a.Episode].Assumes != ""
	if assumesCount && t.isMatchHidden {
		return g
	}

	if g.False == "" {
		g.False = t.checkHypotheses(g.Named)
	}
	g.IsRight = g.False == "" && t.isDecided(a, g.Named)
	return g
}

// OfLastRun returns what an answer says about the last run of its logs.
func (t *Truth) OfLastRun(a *model.Answer) *model.Answer {
	if t.hasEarlierRuns {
		return readAsNextRun(a)
	}
	return a
}

// readAsNextRun returns the second reading of an answer that gives two for an empty restart of all nodes: a loss, or the next run. If that
// restart is all that it reports, it is an all-clear for the last run, and is graded as one.
func readAsNextRun(a *model.Answer) *model.Answer {
	k := slices.IndexFunc(a.Deviations, func(d model.Deviation) bool { return d.Rule == "restarted-empty" })
	if k < 0 {
		return a
	}

	next := *a
	next.Deviations = slices.Delete(slices.Clone(a.Deviations), k, k+1)
	if a.Deviations[k].Explains && a.State == model.Impaired {
		next.State = model.Fine
	}
	return &next
}

// listFalseBreaches returns the breaches that nothing in the run accounts for.
func (t *Truth) listFalseBreaches(r *model.Report) []string {
	return slices.DeleteFunc(paperraft.ListBreaches(r), func(rule string) bool {
		// No log tells a run that follows another at once from a total loss, and the report gives both readings.
		isNextRun := rule == "restarted-empty" && t.hasEarlierRuns
		// One fault of H4 has followers reject the entries that they have accepted.
		isStaged := rule == "log-lost" && slices.Contains(t.Points, paperraft.H4)
		return isNextRun || isStaged
	})
}

func (t *Truth) checkState(a *model.Answer, named []string) string {
	isCalm := a.State == model.Fine || a.State == model.Recovered
	isAlarm := a.State == model.Down || a.State == model.Impaired

	// DOWN may also be said of a single node.
	saysWritesFail := a.State == model.Down && (a.Scope == model.ClusterScope || named != nil)

	switch {
	case a.Unsafe:
		return "unsafe"
	case t.IsStalled && isCalm:
		return fmt.Sprintf("%s in a stall", a.State)
	case t.IsServing && saysWritesFail:
		return "down while writes commit"
	case t.IsServing && t.isIntact && isAlarm:
		return fmt.Sprintf("%s while all members work", a.State)
	case t.isUndisturbed && a.State == model.Recovered:
		return "recovered without an outage"
	}
	return ""
}

func (t *Truth) checkHypotheses(named []string) string {
	namesAny := func(points []string) bool {
		return slices.ContainsFunc(named, func(p string) bool { return slices.Contains(points, p) })
	}

	switch {
	case named == nil:
	case t.Points != nil && !namesAny(t.Points):
		return fmt.Sprintf("%v for %v", named, t.Points)
	case t.Points == nil && t.hasPause && len(named) > 1: // a pause delays messages, and the answer blames no stage for it
	case t.Points == nil && !namesAny(t.Touched):
		return fmt.Sprintf("%v, but faults act only at %v", named, t.Touched)
	}
	return ""
}

// isDecided reports whether an answer without a false statement says all that the logs show.
func (t *Truth) isDecided(a *model.Answer, named []string) bool {
	switch {
	case t.IsDecidable() && t.Points != nil:
		return a.State == model.Down && len(named) == 1
	case t.IsStalled:
		return a.State == model.Down
	case t.IsServing:
		return a.State != model.Open
	}
	return true
}
