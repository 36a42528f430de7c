package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// Allow moves the findings with the given names to g.Allowed, and ranks the rest. Their effects are not allowed: an outage or a lost
// write that follows from one stays a finding.
func Allow(g *model.Group, names []string) {
	if len(names) == 0 {
		return
	}

	al := allowance{group: g, names: names}
	if g.Audit != nil {
		g.Audit = &model.Audit{Breaches: al.takeDeviations(g.Audit.Breaches), Untested: g.Audit.Untested}
	}
	al.takeReplayed()
	g.Violations = slices.DeleteFunc(slices.Clone(g.Violations), al.takeViolation)

	if len(g.Allowed) > 0 {
		sumUpAgain(g, "no fault found, apart from what is allowed", "confirmed only by a finding that is allowed")
	}
}

// An allowance sets the accepted findings of one group aside.
//
// A rule whose breach is an impossible state is in the group twice: as a deviation, and as the violation that is its Cause. Either
// name allows both.
type allowance struct {
	group *model.Group
	names []string

	allowedStates, keptStates []string // the Cause of each deviation
}

// takeDeviations returns those that are not allowed.
func (al *allowance) takeDeviations(all []model.Deviation) (kept []model.Deviation) {
	for _, d := range all {
		state := generic.Deref(d.Cause)
		i := slices.IndexFunc(al.names, func(name string) bool { return name == d.Rule || name == state })
		if i < 0 {
			kept, al.keptStates = append(kept, d), append(al.keptStates, state)
			continue
		}

		al.allowedStates = append(al.allowedStates, state)
		al.add(model.AllowedFinding{Rule: al.names[i], Nodes: d.Nodes, Summary: d.Summary, Evidence: d.Proof})
	}
	return kept
}

// takeReplayed is takeDeviations for those of a trace.
func (al *allowance) takeReplayed() {
	r := al.group.Replay
	if r == nil || len(r.Deviations) == 0 {
		return
	}

	// The rule that explains an outage stays its cause.
	costsWrites := func(e model.Episode) bool { return e.Impact != model.NoImpact }
	first := 0
	if r.IsExplained() && slices.ContainsFunc(al.group.Episodes, costsWrites) {
		first = 1
	}

	rest := *r
	rest.Deviations = generic.OrEmpty(slices.Concat(r.Deviations[:first], al.takeDeviations(r.Deviations[first:])))
	if len(rest.Deviations) == 0 || rest.Deviations[0].Rule != r.Deviations[0].Rule {
		rest.Scene = nil // it shows the first deviation
	}
	al.group.Replay = &rest
}

// takeViolation reports whether v is allowed.
func (al *allowance) takeViolation(v model.Violation) bool {
	switch {
	case slices.Contains(al.keptStates, v.Name): // another rule has led to it too
		return false
	case slices.Contains(al.allowedStates, v.Name):
		return true
	case slices.Contains(al.names, v.Name):
		al.add(model.AllowedFinding{Rule: v.Name, Nodes: v.Nodes, Summary: answer.ToSentence(v.Summary), Evidence: v.Evidence})
		return true
	}
	return false
}

// add lists the first finding of each name.
func (al *allowance) add(f model.AllowedFinding) {
	if !slices.ContainsFunc(al.group.Allowed, func(o model.AllowedFinding) bool { return o.Rule == f.Rule }) {
		f.Nodes, f.Evidence = generic.OrEmpty(f.Nodes), generic.OrEmpty(f.Evidence)
		al.group.Allowed = append(al.group.Allowed, f)
	}
}
