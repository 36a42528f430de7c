package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// mistakeEffects lists the impossible states that a mistake leads to.
var mistakeEffects = map[string][]string{
	"all-bootstrap":       {causes.TwoLeaders, causes.CommittedConflict},
	"joiner-bootstraps":   {causes.TwoLeaders, causes.CommittedConflict},
	"restart-bootstraps":  {causes.TwoLeaders, causes.CommittedConflict, causes.LogLost, causes.TermRegressed},
	"snapshot-not-stored": {causes.LogLost},
	"wrong-member-id":     {causes.WrongPeerAddress},
}

// explainViolation returns a violation with the mistake that led to it, if the spans of its life or a bootstrap show one.
func (in *input) explainViolation(v *violation, spans []*span) *violation {
	if in.options.SkipsExplainers {
		return v
	}

	for _, m := range slices.Concat(spans, in.findExtraBootstraps()) {
		isOfNode := slices.ContainsFunc(formatIDs(in, m.Nodes), func(n string) bool { return slices.Contains(v.Nodes, n) })
		if !isOfNode || !slices.Contains(mistakeEffects[m.Mistake], v.Name) {
			continue
		}

		explained := *v
		explained.Mistake, explained.Summary, explained.Remedy = m.Mistake, m.Says, m.Remedy
		explained.Evidence = check.AddQuotes(slices.Clone(m.Causes[0].Evidence), v.Evidence...)
		if v.Unsafe { // that keeps its own words
			explained.Summary += ": " + v.Summary
		}
		return &explained
	}
	return v
}

// explainByBootstrap blames a node that bootstraps a cluster of its own, and is then added to another. That alone may do no harm.
func explainByBootstrap(x symptom) explanation {
	if !x.isOngoing {
		return explanation{}
	}

	for _, m := range x.in.life.findExtraBootstraps() {
		if slices.ContainsFunc(m.Nodes, func(n model.NodeID) bool { return slices.Contains(x.nodes, n) }) {
			return m.observe()
		}
	}
	return explanation{}
}

// explainByViolation blames the impossible states that block the writes of an incident.
func explainByViolation(x symptom) (found explanation) {
	if x.violation == nil {
		return found
	}

	found.causes = []model.Cause{x.violation.asCause()}
	for _, v := range x.in.violations {
		if v.isOfLeader(x.in, x.Stall) {
			found.causes = check.AppendNewCauses(found.causes, v.asCause())
		}
	}
	return found
}
