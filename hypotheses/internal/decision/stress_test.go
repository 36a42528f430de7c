package decision

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

type staging struct {
	run   *model.StressRun
	group *model.Group
}

// newStaging returns a run that has stopped node 3, while nodes 1 and 2 run.
func newStaging(outcome model.StressOutcome) staging {
	g := &model.Group{Verdict: model.Fault}
	for _, name := range []string{"1", "2", "3"} {
		g.Members = append(g.Members, model.MemberState{Name: name, LastLine: &model.LineTime{Source: name + ".log"}})
	}
	return staging{&model.StressRun{Outcome: outcome, Summary: "The clients saw it.", Stopped: []string{"3.log"}}, g}
}

func TestStressVerdict(t *testing.T) {
	for _, c := range []struct {
		outcome, after model.StressOutcome
		violations     []model.Violation
		verdict        model.RunVerdict
	}{
		{model.StressPassed, model.StressPassed, nil, model.Healthy},
		{model.StressPassed, model.StressBreach, []model.Violation{{}}, model.Fault},
		{model.StressLost, model.StressLost, []model.Violation{{}}, model.Unsafe},
		{model.StressNoWrites, model.StressNoWrites, nil, model.Fault},
	} {
		s := newStaging(c.outcome)
		s.group.Violations = c.violations
		s.group.Episodes = []model.Episode{{Impact: model.Blocked, FailurePoint: new(causes.NoLeader)}}
		r := &model.Report{Groups: []model.Group{*s.group, *newStaging(c.outcome).group}}

		LeaveToJournal(r, s.run)
		if *r.Verdict != c.verdict || s.run.Outcome != c.after {
			t.Errorf("%s: got the verdict %s and the outcome %s", c.outcome, *r.Verdict, s.run.Outcome)
		}
	}
}

func TestClaimsOfServersUnderStress(t *testing.T) {
	for name, c := range map[string]struct {
		outcome model.StressOutcome
		cause   string
		kind    model.CauseKind
		until   *string
		want    int
	}{
		"stated":          {model.StressNoWrites, causes.DiskFull, model.StatedCause, nil, 1},
		"over":            {model.StressNoWrites, causes.DiskFull, model.StatedCause, new(""), 0},
		"can be staged":   {model.StressNoWrites, causes.NodeDown, model.StatedCause, nil, 0},
		"inferred":        {model.StressNoWrites, causes.SlowDisk, model.InferredCause, nil, 0},
		"another failure": {model.StressLost, causes.DiskFull, model.StatedCause, nil, 0},
	} {
		s := newStaging(c.outcome)
		j := &check.Journal{StressRun: s.run}
		claim := check.NewClaim(check.LogEnd, "", model.Findings{Symptom: &model.StateFinding{Until: c.until},
			Cause: check.NewCause(c.cause, c.kind.Basis(), "", nil, nil)})
		all := []model.Episode{{End: c.until, Causes: claim.Causes}, {}}

		claims := AdmitClaims(j, []*check.Result{claim})
		episodes := generic.Filter(all, func(e model.Episode) bool { return j.AdmitsStated(s.group, &e) })
		if len(claims) != c.want || len(episodes) != c.want {
			t.Errorf("%s: got %d claims and %d episodes, want %d of each", name, len(claims), len(episodes), c.want)
		}
	}
}

// The headline is what the runner observed. A finding of the logs follows it, and is its cause only if it can lead to that outcome, on
// the node that failed.
func TestStressHeadline(t *testing.T) {
	const shown = "The logs show it."
	const headline, cause, other, unlisted = model.SymptomRole, model.CauseRole, model.OtherRole, model.FindingRole("")

	spanOf := func(state model.AnswerState, impact model.Impact) []model.Episode {
		return []model.Episode{{Impact: impact, Summary: shown, Overdue: &model.Overdue{}, Span: &model.AccountSpan{State: state}}}
	}
	outage, lag := spanOf(model.Down, model.Blocked), spanOf(model.Impaired, model.NoImpact)
	risk := []model.Violation{{Name: causes.LogLost, Summary: shown, Mistake: "own", Evidence: []model.Quote{{Source: "n2.log"}}}}
	loss := []model.Violation{{Name: causes.LogLost, Summary: shown, Mistake: "own", Unsafe: true}}
	serverOf := func(state model.AnswerState, kind model.CauseKind) model.Group {
		found := facts.FindingsOf(&model.Answer{State: state, Headline: shown, Cause: new(causes.DiskFull), CauseKind: kind})
		return model.Group{Server: &model.ServerFindings{Findings: *found}}
	}

	for name, c := range map[string]struct {
		outcome model.StressOutcome
		lacking string
		group   model.Group
		want    model.FindingRole
	}{
		"an outage":                   {outcome: model.StressNoWrites, group: model.Group{Episodes: outage}, want: other},
		"a lag":                       {outcome: model.StressBehind, group: model.Group{Episodes: lag}, want: other},
		"a lag while writes fail":     {outcome: model.StressNoWrites, group: model.Group{Episodes: lag}, want: other},
		"a lag beside a loss":         {outcome: model.StressLost, group: model.Group{Episodes: lag}, want: other},
		"a lag in a pass":             {outcome: model.StressPassed, group: model.Group{Episodes: lag}, want: other},
		"a lag in an interrupted run": {outcome: model.StressUnfinished, group: model.Group{Episodes: lag}, want: headline},
		"a server's cause":            {outcome: model.StressNoWrites, group: serverOf(model.Impaired, model.StatedCause), want: cause},
		"a doubt":                     {outcome: model.StressBehind, group: serverOf(model.Open, model.InferredCause), want: unlisted},
		"no finding":                  {outcome: model.StressNoWrites, want: unlisted},
		"a proven loss":               {outcome: model.StressLost, group: model.Group{Violations: loss}, want: cause},
		"a loss after a risk":         {outcome: model.StressLost, lacking: "n2", group: model.Group{Violations: risk}, want: cause},
		"a loss on another node":      {outcome: model.StressLost, lacking: "n3", group: model.Group{Violations: risk}, want: other},
		"a risk beside a stall":       {outcome: model.StressBehind, group: model.Group{Violations: risk}, want: other},
		"a risk":                      {outcome: model.StressBreach, group: model.Group{Violations: risk}, want: headline},
	} {
		run := newStaging(c.outcome).run
		run.Lacking = c.lacking
		if c.lacking != "" {
			run.Failing = []string{c.lacking}
		}
		c.group.Stress, c.group.Verdict = run, c.outcome.Verdict()
		if c.outcome == model.StressPassed || c.outcome == model.StressUnfinished {
			c.group.Verdict = model.Degraded
		}
		a := New(&model.Report{}).decide(&c.group)

		got := unlisted
		if i := slices.IndexFunc(a.Findings, func(f model.Finding) bool { return f.Summary == shown }); i >= 0 {
			got = a.Findings[i].Role
		}
		fitsOutcome := a.Unsafe == (c.outcome == model.StressLost) && (a.State == model.Down) == (c.outcome == model.StressNoWrites)
		if got != c.want || !fitsOutcome || c.want != headline && a.Headline != answer.SayStress(run) {
			t.Errorf("%s: got %s, unsafe %t: %+v", name, a.State, a.Unsafe, a.Findings)
		}
	}
}

// The label UNSAFE has its reason in the headline, and what the runner observed follows.
func TestViolationLeadsAnOutage(t *testing.T) {
	g := &model.Group{Stress: newStaging(model.StressNoWrites).run, Verdict: model.Unsafe,
		Violations: []model.Violation{{Name: causes.LogLost, Summary: "It is lost.", Mistake: "own", Unsafe: true}}}
	if a := New(&model.Report{}).decide(g); !a.Unsafe || a.Headline != "It is lost." || !slices.Equal(a.Also, []string{g.Stress.Summary}) {
		t.Errorf("got %+v", a)
	}
}

// If every step has passed, only a broken invariant fails the run.
func TestPassHasNoFailingVerdict(t *testing.T) {
	r := &model.Report{Groups: []model.Group{{Episodes: []model.Episode{{Impact: model.Blocked, FailurePoint: new(causes.NoLeader)}}}}}
	SetStress(r, &model.StressRun{Outcome: model.StressPassed})
	New(r).Fill()
	if r.Answer.State != model.Fine || r.Verdict.Worse(model.Degraded) {
		t.Errorf("got the verdict %s and %+v", *r.Verdict, r.Answer)
	}
}

func TestStressGroupHeadlineIsItsSummary(t *testing.T) {
	s := newStaging(model.StressPassed)
	s.group.Stress, s.group.Summary = s.run, "it passed"
	if got := groupHeadline(s.group); got != "it passed" {
		t.Errorf("got %q", got)
	}
}

func TestStoppedMembersDoNotRun(t *testing.T) {
	s := newStaging(model.StressExited)
	s.run.Evidence = []model.Quote{{Source: "1.log"}}
	if m := (check.Journal{StressRun: s.run}).Correct(s.group.Members); m[0].Status != model.MemberDown || m[1].Status.IsAbsent() || m[2].Status != model.MemberUnreachable {
		t.Errorf("got %+v", m)
	}
}

func TestLossIsExplainedOnlyByWhatCanLoseWrites(t *testing.T) {
	for _, c := range []struct {
		outcome           model.StressOutcome
		breach, untested  string
		isExplained, asks bool
	}{
		{model.StressLost, "accept-retracted", "", true, false},
		{model.StressBreach, "commit-lowered", "", true, false},
		{model.StressLost, "commit-lowered", "answered-before-commit", false, true},
		{model.StressLost, "apply-again", "commands-differ", false, false},
		{model.StressNoWrites, "apply-again", "answered-before-commit", false, false},
	} {
		g := &model.Group{Stress: newStaging(c.outcome).run, Verdict: model.Fault, Audit: &model.Audit{
			Breaches: []model.Deviation{{Rule: c.breach, IsInvariant: true}},
			Untested: []model.UntestedInvariant{{Rule: c.untested, Needs: []string{"an index"}}}}}
		a := New(&model.Report{}).decide(g)
		if a.Deviations[0].Explains != c.isExplained || strings.Contains(a.Steps[0].Says, "an index") != c.asks {
			t.Errorf("%+v: got %+v", c, a)
		}
	}
}

func TestPassedRunHasNoUndecidedGroup(t *testing.T) {
	r := &model.Report{Groups: []model.Group{{Group: "a", Verdict: model.Undecided}, {Group: "b", Verdict: model.Undecided}}}
	SetStress(r, &model.StressRun{Outcome: model.StressPassed})
	if !passes(*r.Verdict) {
		t.Errorf("got the verdict %s", *r.Verdict)
	}
}
