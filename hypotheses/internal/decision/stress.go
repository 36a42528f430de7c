package decision

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// raftdiag stress kills and pauses nodes on purpose, and its clients have seen whether the cluster recovered. The accounts take its
// journal as an input. This file has the rest: the claims about servers, and the findings of the runner itself.

// SetStress gives a run to the worst group of its report.
func SetStress(r *model.Report, run *model.StressRun) {
	if len(r.Groups) == 0 {
		r.Groups = []model.Group{check.NewGroup("")}
	}

	g := answer.GroupOfVerdict(r)
	g.Stress = run
	withdrawNoMajority(g)
	if !run.Outcome.IsFailure() && answer.FailsAudit(g) { // in the lines after the last audit
		run.Outcome = model.StressBreach
	}
	if len(g.Episodes)+len(g.Violations) == 0 {
		g.Summary = answer.SayStress(run)
		if run.Outcome.IsFailure() { // the groups whose logs are alike may hold none of the clients' writes
			g.Alike = 0
			g.Notes = slices.DeleteFunc(g.Notes, func(n model.Note) bool { return n.Name == "alike" })
		}
	}

	// If every step has passed, only a broken invariant fails the run.
	SetVerdict(g)
	for i := range r.Groups {
		if other := &r.Groups[i]; run.Outcome == model.StressPassed && !passes(other.Verdict) {
			other.Verdict = model.Degraded
		}
	}
	SetReportVerdict(r, 0)
}

// withdrawNoMajority leaves a run unfinished if its writes have succeeded with a majority of the voters in its logs. A journal counts
// only the members of the Procfile.
func withdrawNoMajority(g *model.Group) {
	run := g.Stress
	if run.Outcome != model.StressNoMajority || len(run.StoppedMajority) == 0 {
		return
	}

	if leaves, _ := answer.LeavesMajority(g, slices.Concat(run.Nodes, run.Others), run.StoppedMajority); leaves {
		run.Outcome, run.Output = model.StressUnfinished, ""
		run.Summary = fmt.Sprintf("Writes could succeed while %s were stopped: those are no majority of the %d voters in the logs.",
			phrase.List(run.StoppedMajority), g.Members.CountVoters())
	}
}

// LeaveToJournal gives a run to a report whose groups are all unjudged. The outcome replaces their doubts.
func LeaveToJournal(r *model.Report, run *model.StressRun) {
	for i := range r.Groups {
		g := &r.Groups[i]
		g.Verdict, g.Summary = model.Healthy, "no fault apart from those that were staged"
		g.Episodes, g.BadGuess = []model.Episode{}, ""
	}
	SetStress(r, run)
}

// AdmitClaims returns those claims about the end of servers' logs that can be why a run failed.
func AdmitClaims(j *check.Journal, claims []*check.Result) []*check.Result {
	return generic.Filter(claims, func(r *check.Result) bool {
		return generic.Deref(r.Claim.Symptom).Until == nil && j.Admits(r.Claim.CauseName(), generic.Deref(r.Claim.Cause).Basis.Kind())
	})
}

// findInRun returns what the runner observed. logs are the findings of the nodes' logs, which may locate that.
func findInRun(g *model.Group, logs *model.Findings) model.Findings {
	var stall *model.StateFinding
	var steps []model.AnswerStep
	switch {
	case answer.ShowsStallOfRun(g, logs):
		stall, steps = logs.Symptom, logs.Symptom.Steps
	case g.Stress.Outcome == model.StressLost:
		steps = askToAudit(g)
	}

	run := answer.FindInRun(g, stall, steps)
	crash := findCrashOfRun(g.Stress)
	if crash == nil {
		return run
	}
	return model.Findings{Symptom: run.Symptom, Cause: answer.CauseOfDeviation(crash, crash.Certainty), Deviations: []model.Deviation{*crash}}
}

// askToAudit returns the step that asks for what would tell whether lost writes were acknowledged too early, if the audit lacks that.
func askToAudit(g *model.Group) []model.AnswerStep {
	for _, v := range generic.Deref(g.Audit).Untested {
		if v.Rule == audit.EarlyAnswer.Rule.Name {
			return []model.AnswerStep{{Says: "To name the bug, also log " + phrase.List(v.Needs) + ", and run it again."}}
		}
	}
	return nil
}

// findCrashOfRun returns the crash that the journal's evidence quotes for a node's exit, or nil.
func findCrashOfRun(run *model.StressRun) *model.Deviation {
	if run.Outcome != model.StressExited || len(run.Evidence) == 0 || !run.Evidence[0].IsDecisive {
		return nil
	}

	crash, node := run.Evidence[0], journal.NodeOf(run.Evidence[0].Source)
	return &model.Deviation{Rule: rules.Panic.Name, Basis: model.ObservedBasis, Node: node, Nodes: []string{node}, Must: true, Count: 1,
		Explains: true, Certainty: model.Likely, Parts: []string{string(rules.PanicPart)}, Proof: run.Evidence, Location: run.Frame,
		Summary: "It crashed with the quoted error.", NextStep: rules.StepForCrash(crash.Text, run.Frame) + "."}
}

// explainByEarlySuccess returns a success without an entry as the likely cause of a run's outcome, if it can be that. Either may be nil.
// A write that a read has found did commit.
func explainByEarlySuccess(breach *model.Deviation, j *check.Journal) *model.Explanation {
	if breach == nil || j == nil {
		return nil
	}

	isNeverFound := j.FirstLost != nil && !j.FirstLost.WasFound
	if !isNeverFound && j.Outcome != model.StressNoMajority && j.Outcome != model.StressNonlinearizable {
		return nil
	}

	d := *breach
	d.Explains, d.Certainty = true, model.Likely
	return &model.Explanation{Deviation: &d}
}
