package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// raftdiag stress kills and pauses nodes on purpose, and its clients have seen whether the cluster recovered. The accounts take its
// journal as an input. This file has the rest: the claims about servers, and the answer if the logs show less than the clients have seen.

// SetStress gives a run to the worst group of its report.
func SetStress(r *model.Report, run *model.StressRun) {
	if len(r.Groups) == 0 {
		r.Groups = []model.Group{check.NewGroup("")}
	}

	g := answer.GroupOfVerdict(r)
	g.Stress = run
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

	SetVerdict(g)
	SetReportVerdict(r, 0)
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
		return r.Claim.Until == nil && j.Admits(generic.Deref(r.Claim.Cause), r.Claim.CauseKind)
	})
}

// showsWhyRunFailed reports whether the logs of a stress run have a breach, an incident or a broken call that fits its outcome.
func showsWhyRunFailed(g *model.Group) bool {
	isUnsafe := slices.ContainsFunc(g.Violations, func(v model.Violation) bool { return v.Unsafe })
	hasFittingBreach := answer.FailsAudit(g) && fitsBreach(g)
	hasIncident := len(g.Episodes) > 0 || generic.Deref(g.Answer).Cause != nil
	return isUnsafe || hasFittingBreach || hasIncident || g.Replay.IsExplained()
}

// saysLessThanJournal reports whether an answer is milder than what the clients have seen. The judge of a server's logs does not know
// the journal, and the verifier may withdraw what any logs seemed to show.
func saysLessThanJournal(a *model.Answer, run *model.StressRun) bool {
	hidesOutage := run.Outcome == model.StressNoWrites && a.State != model.Down

	// The journal has the exit status and the last line. Peers only see that the node is gone, as after a kill.
	hidesExit := run.Outcome == model.StressExited && generic.Deref(a.Cause) == causes.NodeDown && len(a.Deviations) == 0
	hidesFailure := hidesOutage || hidesExit || answer.IsUnsafeToClients(run)
	return !a.Unsafe && (a.State == model.Open || hidesFailure)
}

// fitsBreach reports whether the first breach can explain how the step failed. A commit index that falls removes no entry, and an
// entry that is applied again sets only its own key.
func fitsBreach(g *model.Group) bool {
	if breaches := g.Breaches(); g.Stress.Outcome == model.StressLost && len(breaches) > 0 {
		return !slices.Contains([]string{audit.CommitLowered.Rule.Name, audit.ApplyAgain.Rule.Name}, breaches[0].Rule)
	}
	return !check.Journal{StressRun: g.Stress}.EndsInStall()
}

// ofJournal returns the answer that has only what the clients have seen.
func (dc *Decider) ofJournal(g *model.Group) *model.Answer {
	a := answer.OfStress(g)
	if server := g.Answer; server != nil && server.CauseKind == model.StatedCause {
		takeCause(&a, server)
		a.Because, a.Proof, a.Steps = cmp.Or(server.Because, server.Headline), server.Proof, server.Steps
		return &a
	}

	// The audit may lack what would tell whether lost writes were acknowledged too early.
	for _, v := range generic.Deref(g.Audit).Untested {
		if g.Stress.Outcome == model.StressLost && v.Rule == audit.EarlyAnswer.Rule.Name && len(a.Deviations) == 0 {
			a.Steps[0].Says = "To name the bug, also log " + phrase.List(v.Needs) + ", and run it again."
		}
	}
	if len(a.Proof) > 0 && a.Proof[0].IsDecisive && g.Stress.Outcome == model.StressExited {
		blameCrash(&a, g.Stress)
	}

	// The rows of any other outcome would describe the last write, which may have met a staged fault.
	if isNoStall(&a, g) {
		dc.addRuling(&a, g)
	}
	return &a
}

// blameCrash makes the crash that the journal's evidence quotes the cause of a node's exit.
func blameCrash(a *model.Answer, run *model.StressRun) {
	crash, node := run.Evidence[0], journal.NodeOf(run.Evidence[0].Source)
	d := model.Deviation{Rule: rules.Panic.Name, Node: node, Nodes: []string{node}, Must: true, Count: 1, Explains: true,
		Certainty: model.Likely, Parts: []string{string(rules.PanicPart)}, Proof: run.Evidence, Location: run.Frame,
		Summary: "It crashed with the quoted error.", NextStep: rules.StepForCrash(crash.Text, run.Frame) + "."}

	a.Certainty, a.Because, a.CauseKind = d.Certainty, d.Summary, model.ProvenCause
	a.Deviations, a.Steps = []model.Deviation{d}, []model.AnswerStep{{Says: d.NextStep}}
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
