package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// The clients of raftdiag stress have seen what the cluster did, and its logs can only say why. So the headline is what the runner
// observed, and a finding of the logs is its cause only if it can lead to that outcome, and concerns the node that failed.

// joinWithRun returns the findings of a run's answer, from what the runner observed and what the logs show.
func joinWithRun(g *model.Group, run, logs *model.Findings) model.Findings {
	outcome := g.Stress.Outcome
	isFault := logs.IsFailing() || logs.Symptom.IsUnsafe || len(g.Violations) > 0 || deref(logs.Cause).Basis == model.ObservedBasis

	switch {
	case !isFault, outcome == model.StressExited && onlyMissesNode(logs):
		return *run
	case outcome == model.StressBreach, outcome == model.StressUnfinished: // the runner has observed nothing of its own
		return *logs
	case logs.Symptom.IsUnsafe && !run.Symptom.IsUnsafe: // the label UNSAFE needs its reason in the headline
		return model.Findings{Symptom: logs.Symptom, Cause: logs.Cause, Limits: logs.Limits, Deviations: logs.Deviations,
			Support: logs.Support, Others: slices.Concat([]model.Finding{run.Symptom.Finding}, logs.Others)}
	}

	// The runner's own cause is a crash that the journal quotes, or the history of a lost write.
	cause := findCauseOfRun(g, logs)
	if cause == nil {
		return model.Findings{Symptom: run.Symptom, Cause: run.Cause, Limits: logs.Limits,
			Others:     slices.Concat(listApart(logs, run.Cause), logs.Others),
			Deviations: slices.Concat(run.Deviations, withoutBlame(logs.Deviations, run.Deviations))}
	}

	deviations := slices.Clone(logs.Deviations)
	if cause.Deviation != nil && len(deviations) > 0 {
		deviations[0].Certainty = cause.Certainty
	}

	// A crash without a failure point is the exit that the runner has seen.
	others := logs.Others
	if isSameExit := outcome == model.StressExited && logs.Symptom.Point == "" && cause.Basis == model.ObservedBasis; !isSameExit {
		others = slices.Concat(listApart(logs, cause), others)
	}
	return model.Findings{Symptom: run.Symptom, Cause: cause, Others: others, Limits: logs.Limits, Deviations: deviations}
}

// onlyMissesNode reports whether all that some logs show is that a node is gone, as after a kill. The journal has its exit status
// and its last line.
func onlyMissesNode(logs *model.Findings) bool {
	return logs.CauseName() == causes.NodeDown && len(logs.Deviations) == 0
}

// ShowsStallOfRun reports whether the symptom of some logs is the stall that has made the clients of a run fail.
func ShowsStallOfRun(g *model.Group, logs *model.Findings) bool {
	isStall := logs.Symptom.Episode != nil && logs.IsFailing()
	return isStall && EndsInStall(g.Stress) && concernsFailedNode(g, logs) && !onlyMissesNode(logs)
}

// EndsInStall reports whether a run failed in a way that the end of its logs can explain. Lost writes and wrong reads need a breach.
func EndsInStall(run *model.StressRun) bool {
	stalls := []model.StressOutcome{model.StressNoWrites, model.StressExited, model.StressBehind, model.StressUnreadable}
	return slices.Contains(stalls, run.Outcome)
}

// findCauseOfRun returns the cause that the logs give for the outcome of a run, or nil.
func findCauseOfRun(g *model.Group, logs *model.Findings) *model.CauseFinding {
	c := logs.Cause
	if c == nil || !leadsToOutcome(g, logs) || !concernsFailedNode(g, logs) {
		return nil
	}

	// The logs prove their finding, but not that it is what the clients have seen.
	certainty := logs.Certainty()
	if certainty == model.Proven && c.Basis != model.ObservedBasis {
		certainty = model.Likely
	}

	says, lines := c.Summary, logs.Lines()
	if says == "" && len(c.Possible) == 0 {
		says = logs.Symptom.Summary
	}
	return &model.CauseFinding{Certainty: certainty, Possible: c.Possible, Requirement: c.Requirement, Steps: logs.Steps(),
		Deviation: c.Deviation, Finding: model.Finding{Rule: c.Rule, Basis: c.Basis, Nodes: c.Nodes, Summary: says, Lines: lines}}
}

// keepsEntries are the invariants whose breach loses no write: a commit index that falls removes no entry, and an entry that is applied
// again sets only its own key.
var keepsEntries = []string{"commit-lowered", "apply-again"}

// leadsToOutcome reports whether the finding of some logs is of a kind that can make a step fail as it did.
func leadsToOutcome(g *model.Group, logs *model.Findings) bool {
	d := deref(logs.Cause.Deviation)
	isStall := logs.Symptom.Episode != nil && logs.IsFailing()
	isBrokenCall := g.Replay.IsExplained()

	switch outcome := g.Stress.Outcome; {
	case outcome == model.StressPassed:
		return false
	case EndsInStall(g.Stress):
		return isStall || isBrokenCall || logs.Cause.Basis == model.ObservedBasis
	case outcome == model.StressLost:
		return !isStall && !slices.Contains(keepsEntries, d.Rule) && d.Certainty != model.Possible
	}
	return !isStall && d.Certainty != model.Possible
}

// concernsFailedNode reports whether the finding of some logs names a node on which a run failed, or quotes its log. An outcome without
// such a node is the whole cluster's.
func concernsFailedNode(g *model.Group, logs *model.Findings) bool {
	run := g.Stress
	isLostEverywhere := run.Outcome == model.StressLost && run.Lacking == "" // the reads only began with those nodes
	if len(run.Failing) == 0 || run.Outcome == model.StressNoWrites || isLostEverywhere {
		return true
	}

	// The node that acknowledged a write may be the one that has lost it.
	failed := run.Failing
	if sentTo := deref(run.FirstLost).SentTo; sentTo != "" {
		failed = append(slices.Clip(failed), journal.NodeOf(sentTo))
	}

	// The logs call a node by its ID, and the journal by its process.
	isFailed := func(source string) bool { return slices.Contains(failed, journal.NodeOf(source)) }
	named := slices.Concat(logs.Symptom.Nodes, deref(logs.Cause).Nodes)
	isNamed := slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
		return slices.Contains(named, n.Node) && slices.ContainsFunc(n.Sources, isFailed)
	})
	isNamedInTrace := slices.ContainsFunc(g.Members, func(m model.MemberState) bool {
		return slices.Contains(named, m.Name) && (slices.Contains(failed, m.Name) || isFailed(deref(m.LastLine).Source))
	})
	return isNamed || isNamedInTrace || slices.ContainsFunc(logs.Lines(), func(q model.Quote) bool { return isFailed(q.Source) })
}

// listApart returns the symptom of some logs and its cause, as far as the cause of the run, which may be nil, does not say the same.
func listApart(logs *model.Findings, cause *model.CauseFinding) (apart []model.Finding) {
	add := func(f model.Finding, d *model.Deviation) {
		switch {
		case f.Summary == "", f.Summary == deref(cause).Summary:
		case d != nil: // beside the headline, it needs its own line of code
			apart = append(apart, FindingOfDeviation(d))
		default:
			apart = append(apart, f)
		}
	}

	add(logs.Symptom.Finding, FindDeviation(logs.Deviations, logs.Symptom.Finding))
	add(deref(logs.Cause).Finding, deref(logs.Cause).Deviation)
	return apart
}

// withoutBlame returns the deviations that are not listed yet, as findings that explain nothing.
func withoutBlame(deviations, listed []model.Deviation) (rest []model.Deviation) {
	for _, d := range deviations {
		if !slices.ContainsFunc(listed, func(o model.Deviation) bool { return o.Rule == d.Rule }) {
			d.Explains = false
			rest = append(rest, d)
		}
	}
	return rest
}
