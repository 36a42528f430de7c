package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/audit"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// raftdiag stress kills and pauses nodes on purpose, and its clients have seen whether the cluster recovered. So its journal decides
// whether there is a fault, and the logs keep only the findings that can explain that fault.

// AddStress removes what a run has staged from the findings of r, and gives the run to the worst group that remains.
func AddStress(r *raftdiag.Report, run *raftdiag.StressRun) {
	if len(r.Groups) == 0 {
		r.Groups = []raftdiag.Group{check.NewGroup("")}
	}
	for i := range r.Groups {
		if g := &r.Groups[i]; !g.Short() {
			staging{run, g}.dropStaged()
		}
	}

	g := answer.GroupOfVerdict(r)
	g.Stress = run
	if run.Outcome == raftdiag.StressPassed && answer.FailsAudit(g) { // in the lines after the last audit
		run.Outcome = raftdiag.StressBreach
	}
	if len(g.Episodes)+len(g.Violations) == 0 {
		g.Summary = answer.SayStress(run)
	}
	SetVerdict(g)
	SetReportVerdict(r, 0)
}

// A staging is a run with one of its groups.
type staging struct {
	run   *raftdiag.StressRun
	group *raftdiag.Group
}

// isStagedStall reports whether the ledger has followed an entry to a leader that the run has stopped, or to voters that were down
// when the stall began. That stall would hide what the running nodes owe now.
func (s staging) isStagedStall(e raftdiag.Episode) bool {
	if e.Index != nil && e.Leader != nil && s.isStopped(*e.Leader) {
		return true
	}

	isBack := func(f raftdiag.Place) bool { return f.Status == "down" && !f.IsSilent && !s.isStopped(f.Node) }
	return s.run.Outcome != raftdiag.StressExited && slices.ContainsFunc(e.Followers, isBack)
}

func (s staging) dropStaged() {
	g := s.group
	g.Episodes = generic.OrEmpty(generic.Filter(g.Episodes, s.canExplain))
	for i := range g.Episodes {
		s.dropStagedCauses(&g.Episodes[i])
	}

	s.markStopped()

	// The answer to a server's logs is weighed already, and may name a cause that no episode has.
	a, accounts := g.Answer, g.Accounts
	SumUpRest(g, 0)
	g.Accounts, g.BadGuess = accounts, ""
	g.History, g.Latency = nil, nil // they describe the staged faults
	if a != nil && s.keepsAnswer(a) {
		g.Answer, a.Episode = a, nil
	}

	if len(g.Episodes)+len(g.Violations) == 0 {
		g.Summary = "no fault apart from those that were staged"
		for i := range g.Hypotheses {
			if f := &g.Hypotheses[i]; f.Summary == outsideRange {
				f.Summary = "confirmed only while a fault was staged"
			}
		}
	}
}

// markStopped corrects the member table, in which a node that has only just stopped still runs.
func (s staging) markStopped() {
	for i := range s.group.Members {
		m := &s.group.Members[i]
		hasExited := slices.ContainsFunc(s.run.Evidence, func(q raftdiag.Quote) bool { return q.Source == generic.Deref(m.LastLine).Source })
		switch {
		case m.Status.IsAbsent():
		case hasExited:
			m.Status, m.Role = raftdiag.MemberDown, nil
		case s.isStopped(m.Name):
			m.Status, m.Role = raftdiag.MemberUnreachable, nil
		}
	}
}

// isStall reports whether the step failed in a way that the end of the logs can explain. Lost writes need a breach.
func (s staging) isStall() bool {
	return slices.Contains([]raftdiag.StressOutcome{raftdiag.StressNoWrites, raftdiag.StressExited, raftdiag.StressBehind,
		raftdiag.StressUnreadable}, s.run.Outcome)
}

func (s staging) keepsAnswer(a *raftdiag.Answer) bool {
	return s.isStall() && a.Until == nil && a.CauseKind == raftdiag.StatedCause && !causes.Has(generic.Deref(a.Cause), causes.IsInjectable)
}

// canExplain reports whether an episode can be why the step failed.
func (s staging) canExplain(e raftdiag.Episode) bool {
	switch {
	case !s.isStall(), !e.IsOngoing(), s.group.BadGuess != "":
		return false
	case s.run.Outcome == raftdiag.StressExited: // the run ends at once, perhaps during a staged outage
		return s.hasCrash()
	case e.Impact == raftdiag.NoImpact:
		return !s.areStopped(answer.InvolvedNodes(&e))
	}
	return true
}

func (s staging) hasCrash() bool {
	return slices.ContainsFunc(generic.Deref(s.group.Accounts).Members, func(m raftdiag.MemberAccount) bool { return m.Crash != "" })
}

// dropStagedCauses leaves an episode no cause that only restates a kill or a pause.
func (s staging) dropStagedCauses(e *raftdiag.Episode) {
	if d := generic.Deref(e.Explanation).Deviation; d != nil && s.areStopped(d.Nodes) {
		e.Explanation = nil
	}

	kept := generic.Filter(e.Causes, func(c raftdiag.Cause) bool { return !s.isStaged(c) })
	if len(kept) == len(e.Causes) {
		return
	}

	e.Causes, e.Remedy = generic.OrEmpty(kept), answer.AdviseOnStress(s.run)
	e.Remedies = slices.DeleteFunc(e.Remedies, func(r raftdiag.Remedy) bool {
		return !slices.ContainsFunc(kept, func(c raftdiag.Cause) bool { return c.Name == r.Cause })
	})
}

func (s staging) isStaged(c raftdiag.Cause) bool {
	switch {
	case s.areStopped(c.Nodes):
		return true
	case !causes.Has(c.Name, causes.IsInjectable):
		return false
	case causes.Has(c.Name, causes.EndsProcess): // the run notices any other end of a process
		return !s.hasCrash()
	}
	return slices.ContainsFunc(c.Nodes, s.isStopped)
}

func (s staging) areStopped(nodes []string) bool {
	return len(nodes) > 0 && len(generic.Filter(nodes, s.isStopped)) == len(nodes)
}

// isStopped reports whether the run had stopped a member by its end. One without a log has not been started.
func (s staging) isStopped(node string) bool {
	if last := generic.Deref(s.group.Members.Find(node)).LastLine; last != nil {
		return slices.Contains(s.run.Stopped, last.Source)
	}
	return len(s.run.Stopped) > 0
}

// reportStress makes the outcome of a run the answer, where the logs show less. It reports whether nothing of a is left.
func reportStress(a *raftdiag.Answer, g *raftdiag.Group) bool {
	run := g.Stress
	if run == nil {
		return false
	}

	isFault := a.State == raftdiag.Down || a.State == raftdiag.Impaired
	hasFinding := len(g.Episodes) > 0 || a.Cause != nil
	switch {
	case a.Unsafe && len(g.Violations) > 0:
	case answer.FailsAudit(g) && staging{run, g}.fitsBreach():
		if run.Outcome == raftdiag.StressLost {
			answer.LeadWithLoss(a, run)
		}
	case isFault && hasFinding:
		staging{run, g}.putBreachFirst(a)
	default:
		*a = answer.OfStress(g)
		staging{run, g}.askForResults(a)
		return true
	}
	return false
}

// fitsBreach reports whether the first breach can explain how the step failed. A commit index that falls removes no entry, and an
// entry that is applied again sets only its own key.
func (s staging) fitsBreach() bool {
	if breaches := s.group.Breaches(); s.run.Outcome == raftdiag.StressLost && len(breaches) > 0 {
		return !slices.Contains([]string{audit.CommitLowered.Rule.Name, audit.ApplyAgain.Rule.Name}, breaches[0].Rule)
	}
	return !s.isStall()
}

// askForResults adds what the audit lacks to tell whether lost writes were acknowledged too early.
func (s staging) askForResults(a *raftdiag.Answer) {
	for _, v := range generic.Deref(s.group.Audit).Untested {
		if s.run.Outcome == raftdiag.StressLost && v.Rule == audit.EarlyAnswer.Rule.Name {
			a.Steps[0].Says += " To name the bug, also log " + phrase.List(v.Needs) + "."
		}
	}
}

// putBreachFirst replaces the next step after a crash, since a broken invariant can make correct code crash. The earlier steps have
// passed the audit, so the breach is recent.
func (s staging) putBreachFirst(a *raftdiag.Answer) {
	for _, d := range s.group.Breaches() {
		if s.run.Outcome == raftdiag.StressExited && d.Explains {
			a.Also = generic.Filter(a.Also, func(text string) bool { return text != answer.SayDeviation(&d) })
			a.Steps = []raftdiag.AnswerStep{{Says: "First fix what may have led to the crash. " + d.Summary + " " + d.NextStep}}
		}
	}
}
