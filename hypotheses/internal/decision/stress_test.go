package decision

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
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
		claim := check.NewClaim(check.LogEnd, model.Findings{Symptom: &model.StateFinding{Until: c.until},
			Cause: check.NewCause(c.cause, c.kind.Basis(), "", nil, nil)})
		all := []model.Episode{{End: c.until, Causes: claim.Causes}, {}}

		claims := AdmitClaims(j, []*check.Result{claim})
		episodes := generic.Filter(all, func(e model.Episode) bool { return j.AdmitsStated(s.group, &e) })
		if len(claims) != c.want || len(episodes) != c.want {
			t.Errorf("%s: got %d claims and %d episodes, want %d of each", name, len(claims), len(episodes), c.want)
		}
	}
}

func TestStressHeadline(t *testing.T) {
	const shown = "The logs show it."
	spanOf := func(state model.AnswerState, impact model.Impact) []model.Episode {
		return []model.Episode{{Impact: impact, Summary: shown, Overdue: &model.Overdue{}, Span: &model.AccountSpan{State: state}}}
	}
	outage, lag := spanOf(model.Down, model.Blocked), spanOf(model.Impaired, model.NoImpact)
	risk := []model.Violation{{Name: causes.LogLost, Summary: shown, Mistake: "own"}}
	loss := []model.Violation{{Name: causes.LogLost, Summary: shown, Mistake: "own", Unsafe: true}}
	stated := &model.Answer{State: model.Impaired, Headline: shown, Cause: new(causes.DiskFull)}
	doubt := &model.Answer{State: model.Open, Headline: shown, Cause: new(causes.DiskFull)}

	for name, c := range map[string]struct {
		outcome  model.StressOutcome
		group    model.Group
		isOfLogs bool
	}{
		"an outage":                          {model.StressNoWrites, model.Group{Episodes: outage}, true},
		"a lag":                              {model.StressBehind, model.Group{Episodes: lag}, true},
		"a lag while writes fail":            {model.StressNoWrites, model.Group{Episodes: lag}, false},
		"a server's cause":                   {model.StressBehind, model.Group{Answer: stated}, true},
		"a server's cause while writes fail": {model.StressNoWrites, model.Group{Answer: stated}, false},
		"a doubt":                            {model.StressBehind, model.Group{Answer: doubt}, false},
		"no finding":                         {model.StressNoWrites, model.Group{}, false},
		"a proven loss":                      {model.StressLost, model.Group{Violations: loss}, true},
		"a loss after a risk":                {model.StressLost, model.Group{Violations: risk}, false},
		"a loss without lines":               {model.StressLost, model.Group{}, false},
		"a risk beside a stall":              {model.StressBehind, model.Group{Violations: risk}, false},
		"no breach":                          {model.StressNoMajority, model.Group{}, false},
		"a risk":                             {model.StressBreach, model.Group{Violations: risk}, true},
	} {
		c.group.Stress, c.group.Verdict = newStaging(c.outcome).run, c.outcome.Verdict()
		a := New(&model.Report{}).decide(&c.group)

		fitsOutcome := a.Unsafe == (c.outcome == model.StressLost) && (a.State == model.Down) == (c.outcome == model.StressNoWrites)
		if (a.Headline == shown) != c.isOfLogs || !fitsOutcome {
			t.Errorf("%s: got %s, unsafe %t: %s", name, a.State, a.Unsafe, a.Headline)
		}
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
		g := &model.Group{Stress: newStaging(c.outcome).run, Audit: &model.Audit{
			Breaches: []model.Deviation{{Rule: c.breach, IsInvariant: true}},
			Untested: []model.UntestedInvariant{{Rule: c.untested, Needs: []string{"an index"}}}}}
		a := New(&model.Report{}).decide(g)
		if showsWhyRunFailed(g) != c.isExplained || strings.Contains(a.Steps[0].Says, "an index") != c.asks {
			t.Errorf("%+v: got %+v", c, a)
		}
	}
}
