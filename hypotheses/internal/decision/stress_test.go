package decision

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

type staging struct {
	run   *raftdiag.StressRun
	group *raftdiag.Group
}

// newStaging returns a run that has stopped node 3, while nodes 1 and 2 run.
func newStaging(outcome raftdiag.StressOutcome) staging {
	g := &raftdiag.Group{Verdict: raftdiag.Fault}
	for _, name := range []string{"1", "2", "3"} {
		g.Members = append(g.Members, raftdiag.MemberState{Name: name, LastLine: &raftdiag.LineTime{Source: name + ".log"}})
	}
	return staging{&raftdiag.StressRun{Outcome: outcome, Summary: "The clients saw it.", Stopped: []string{"3.log"}}, g}
}

func TestStressVerdict(t *testing.T) {
	for _, c := range []struct {
		outcome, after raftdiag.StressOutcome
		violations     []raftdiag.Violation
		verdict        raftdiag.RunVerdict
	}{
		{raftdiag.StressPassed, raftdiag.StressPassed, nil, raftdiag.Healthy},
		{raftdiag.StressPassed, raftdiag.StressBreach, []raftdiag.Violation{{}}, raftdiag.Fault},
		{raftdiag.StressLost, raftdiag.StressLost, []raftdiag.Violation{{}}, raftdiag.Unsafe},
		{raftdiag.StressNoWrites, raftdiag.StressNoWrites, nil, raftdiag.Fault},
	} {
		s := newStaging(c.outcome)
		s.group.Violations, s.group.Answer = c.violations, &raftdiag.Answer{}
		s.group.Episodes = []raftdiag.Episode{{Impact: raftdiag.Blocked, FailurePoint: new(causes.NoLeader)}}
		r := &raftdiag.Report{Groups: []raftdiag.Group{*s.group, *newStaging(c.outcome).group}}

		AddStress(r, s.run)
		if *r.Verdict != c.verdict || s.run.Outcome != c.after || r.Groups[0].Answer != nil {
			t.Errorf("%s: got the verdict %s, the outcome %s and the answer %v", c.outcome, *r.Verdict, s.run.Outcome, r.Groups[0].Answer)
		}
	}
}

func TestClaimsOfServersUnderStress(t *testing.T) {
	for name, c := range map[string]struct {
		outcome raftdiag.StressOutcome
		cause   string
		kind    raftdiag.CauseKind
		until   *string
		want    int
	}{
		"stated":          {raftdiag.StressNoWrites, causes.DiskFull, raftdiag.StatedCause, nil, 1},
		"over":            {raftdiag.StressNoWrites, causes.DiskFull, raftdiag.StatedCause, new(""), 0},
		"can be staged":   {raftdiag.StressNoWrites, causes.NodeDown, raftdiag.StatedCause, nil, 0},
		"inferred":        {raftdiag.StressNoWrites, causes.SlowDisk, raftdiag.InferredCause, nil, 0},
		"another failure": {raftdiag.StressLost, causes.DiskFull, raftdiag.StatedCause, nil, 0},
	} {
		s := newStaging(c.outcome)
		j := &check.Journal{StressRun: s.run}
		claim := check.NewClaim(check.LogEnd, raftdiag.Answer{Cause: &c.cause, CauseKind: c.kind, Until: c.until})
		all := []raftdiag.Episode{{End: c.until, Causes: claim.Causes}, {}}

		claims := AdmitClaims(j, []*check.Result{claim})
		episodes := generic.Filter(all, func(e raftdiag.Episode) bool { return j.AdmitsStated(s.group, &e) })
		if len(claims) != c.want || len(episodes) != c.want {
			t.Errorf("%s: got %d claims and %d episodes, want %d of each", name, len(claims), len(episodes), c.want)
		}
	}
}

// A program that was written for 0.11 judges the logs first, and adds the run afterwards.
func TestAddStressKeepsWhatRunningNodesOwe(t *testing.T) {
	owedBy := func(node string) raftdiag.Episode {
		return raftdiag.Episode{Span: &raftdiag.AccountSpan{Nodes: []string{node}}}
	}
	ended, ofStoppedLeader, withCause := owedBy("2"), owedBy("2"), owedBy("3")
	ended.End, ofStoppedLeader.Leader, withCause.Causes = new(""), new("3"), []raftdiag.Cause{{Name: causes.Partition, Nodes: []string{"2"}}}
	stated := raftdiag.Episode{Causes: []raftdiag.Cause{{Name: causes.DiskFull, Kind: raftdiag.StatedCause}}}

	for name, c := range map[string]struct {
		outcome raftdiag.StressOutcome
		episode raftdiag.Episode
		want    int
	}{
		"a running node":            {raftdiag.StressBehind, owedBy("2"), 1},
		"a cause on a running node": {raftdiag.StressNoWrites, withCause, 1},
		"a stopped node":            {raftdiag.StressBehind, owedBy("3"), 0},
		"a stopped leader":          {raftdiag.StressNoWrites, ofStoppedLeader, 0},
		"an ended incident":         {raftdiag.StressNoWrites, ended, 0},
		"a run that passed":         {raftdiag.StressPassed, owedBy("2"), 0},
		"a server's errors":         {raftdiag.StressNoWrites, raftdiag.Episode{}, 0},
		"a server's stated cause":   {raftdiag.StressNoWrites, stated, 1},
	} {
		s := newStaging(c.outcome)
		s.group.Episodes = []raftdiag.Episode{c.episode}
		r := &raftdiag.Report{Groups: []raftdiag.Group{*s.group}}

		if AddStress(r, s.run); len(r.Groups[0].Episodes) != c.want {
			t.Errorf("%s: got %d episodes, want %d", name, len(r.Groups[0].Episodes), c.want)
		}
	}
}

func TestStressHeadline(t *testing.T) {
	const shown = "The logs show it."
	spanOf := func(state raftdiag.AnswerState, impact raftdiag.Impact) []raftdiag.Episode {
		return []raftdiag.Episode{{Impact: impact, Summary: shown, Overdue: &raftdiag.Overdue{}, Span: &raftdiag.AccountSpan{State: state}}}
	}
	outage, lag := spanOf(raftdiag.Down, raftdiag.Blocked), spanOf(raftdiag.Impaired, raftdiag.NoImpact)
	risk := []raftdiag.Violation{{Name: causes.LogLost, Summary: shown, Mistake: "own"}}
	loss := []raftdiag.Violation{{Name: causes.LogLost, Summary: shown, Mistake: "own", Unsafe: true}}
	stated := &raftdiag.Answer{State: raftdiag.Impaired, Headline: shown, Cause: new(causes.DiskFull)}
	doubt := &raftdiag.Answer{State: raftdiag.Open, Headline: shown, Cause: new(causes.DiskFull)}

	for name, c := range map[string]struct {
		outcome  raftdiag.StressOutcome
		group    raftdiag.Group
		isOfLogs bool
	}{
		"an outage":                          {raftdiag.StressNoWrites, raftdiag.Group{Episodes: outage}, true},
		"a lag":                              {raftdiag.StressBehind, raftdiag.Group{Episodes: lag}, true},
		"a lag while writes fail":            {raftdiag.StressNoWrites, raftdiag.Group{Episodes: lag}, false},
		"a server's cause":                   {raftdiag.StressBehind, raftdiag.Group{Answer: stated}, true},
		"a server's cause while writes fail": {raftdiag.StressNoWrites, raftdiag.Group{Answer: stated}, false},
		"a doubt":                            {raftdiag.StressBehind, raftdiag.Group{Answer: doubt}, false},
		"no finding":                         {raftdiag.StressNoWrites, raftdiag.Group{}, false},
		"a proven loss":                      {raftdiag.StressLost, raftdiag.Group{Violations: loss}, true},
		"a loss after a risk":                {raftdiag.StressLost, raftdiag.Group{Violations: risk}, false},
		"a loss without lines":               {raftdiag.StressLost, raftdiag.Group{}, false},
		"a risk beside a stall":              {raftdiag.StressBehind, raftdiag.Group{Violations: risk}, false},
		"no breach":                          {raftdiag.StressNoMajority, raftdiag.Group{}, false},
		"a risk":                             {raftdiag.StressBreach, raftdiag.Group{Violations: risk}, true},
	} {
		c.group.Stress, c.group.Verdict = newStaging(c.outcome).run, c.outcome.Verdict()
		a := New(&raftdiag.Report{}, true).decide(&c.group)

		fitsOutcome := a.Unsafe == (c.outcome == raftdiag.StressLost) && (a.State == raftdiag.Down) == (c.outcome == raftdiag.StressNoWrites)
		if (a.Headline == shown) != c.isOfLogs || !fitsOutcome {
			t.Errorf("%s: got %s, unsafe %t: %s", name, a.State, a.Unsafe, a.Headline)
		}
	}
}

// Rows would describe the last write, which may have met a staged fault.
func TestStressAnswerGetsNoRowsLater(t *testing.T) {
	s, a := newStaging(raftdiag.StressPassed), &raftdiag.Answer{}
	s.group.Stress, s.group.Summary = s.run, "it passed"
	if New(&raftdiag.Report{}, true).withRows(a, s.group) != a || groupHeadline(s.group) != "it passed" {
		t.Error("the answer or the headline is derived from the logs again")
	}
}

func TestStoppedMembersDoNotRun(t *testing.T) {
	s := newStaging(raftdiag.StressExited)
	s.run.Evidence = []raftdiag.Quote{{Source: "1.log"}}
	if m := (check.Journal{StressRun: s.run}).Correct(s.group.Members); m[0].Status != raftdiag.MemberDown || m[1].Status.IsAbsent() || m[2].Status != raftdiag.MemberUnreachable {
		t.Errorf("got %+v", m)
	}
}

func TestLossIsExplainedOnlyByWhatCanLoseWrites(t *testing.T) {
	for _, c := range []struct {
		outcome           raftdiag.StressOutcome
		breach, untested  string
		isExplained, asks bool
	}{
		{raftdiag.StressLost, "accept-retracted", "", true, false},
		{raftdiag.StressBreach, "commit-lowered", "", true, false},
		{raftdiag.StressLost, "commit-lowered", "answered-before-commit", false, true},
		{raftdiag.StressLost, "apply-again", "commands-differ", false, false},
		{raftdiag.StressNoWrites, "apply-again", "answered-before-commit", false, false},
	} {
		g := &raftdiag.Group{Stress: newStaging(c.outcome).run, Audit: &raftdiag.Audit{
			Breaches: []raftdiag.Deviation{{Rule: c.breach, IsInvariant: true}},
			Untested: []raftdiag.UntestedInvariant{{Rule: c.untested, Needs: []string{"an index"}}}}}
		a := New(&raftdiag.Report{}, true).decide(g)
		if showsWhyRunFailed(g) != c.isExplained || strings.Contains(a.Steps[0].Says, "an index") != c.asks {
			t.Errorf("%+v: got %+v", c, a)
		}
	}
}
