package decision

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// newStaging returns a run that has stopped node 3, while nodes 1 and 2 run. Node 4 has no log.
func newStaging(outcome raftdiag.StressOutcome) staging {
	g := &raftdiag.Group{Verdict: raftdiag.Fault}
	for _, name := range []string{"1", "2", "3"} {
		g.Members = append(g.Members, raftdiag.MemberState{Name: name, LastLine: &raftdiag.LineTime{Source: name + ".log"}})
	}
	return staging{&raftdiag.StressRun{Outcome: outcome, Summary: "The clients saw it.", Stopped: []string{"3.log"}}, g}
}

func (s staging) withCrash() staging {
	s.group.Accounts = &raftdiag.Accounts{Members: []raftdiag.MemberAccount{{Name: "1", Crash: "index out of range"}}}
	return s
}

func TestStagedFindings(t *testing.T) {
	stalled, exited, lost := newStaging(raftdiag.StressNoWrites), newStaging(raftdiag.StressExited), newStaging(raftdiag.StressLost)
	crashed, guessed := newStaging(raftdiag.StressExited).withCrash(), newStaging(raftdiag.StressNoWrites)
	guessed.group.BadGuess = "the counts disagree"

	cause := func(name string, nodes ...string) raftdiag.Cause { return raftdiag.Cause{Name: name, Nodes: nodes} }
	waitsFor := func(p raftdiag.Place) raftdiag.Episode { return raftdiag.Episode{Followers: []raftdiag.Place{p}} }
	misses := func(node string) raftdiag.Episode {
		return raftdiag.Episode{Impact: raftdiag.NoImpact, Causes: []raftdiag.Cause{cause(causes.NodeDown, node)}}
	}
	stated := func(name string, until *string) *raftdiag.Answer {
		return &raftdiag.Answer{Cause: &name, CauseKind: raftdiag.StatedCause, Until: until}
	}
	outage, index := raftdiag.Episode{Impact: raftdiag.Blocked}, new(uint64(7))

	for claim, holds := range map[string]bool{
		"the entry of a stopped leader is staged": stalled.isStagedStall(raftdiag.Episode{Index: index, Leader: new("3")}),
		"that of a running leader is not":         !stalled.isStagedStall(raftdiag.Episode{Index: index, Leader: new("1")}),
		"nor one of an unknown leader":            !stalled.isStagedStall(raftdiag.Episode{Index: index}),
		"nor the elections after its stop":        !stalled.isStagedStall(raftdiag.Episode{Leader: new("3")}),

		"a voter that is down and back was staged": stalled.isStagedStall(waitsFor(raftdiag.Place{Node: "2", Status: "down"})),
		"unless it has exited":                     !exited.isStagedStall(waitsFor(raftdiag.Place{Node: "2", Status: "down"})),
		"or hangs":                                 !stalled.isStagedStall(waitsFor(raftdiag.Place{Node: "2", Status: "down", IsSilent: true})),
		"a stall beside a stopped minority stays":  !stalled.isStagedStall(waitsFor(raftdiag.Place{Node: "3", Status: "down"})),
		"so does one at a running voter":           !stalled.isStagedStall(waitsFor(raftdiag.Place{Node: "2", Status: "blocked"})),

		"an outage explains failing writes": stalled.canExplain(outage),
		"but not once it is over":           !stalled.canExplain(raftdiag.Episode{Impact: raftdiag.Blocked, EndAt: &raftdiag.Where{}}),
		"or if it is a bad guess":           !guessed.canExplain(outage),
		"it explains no loss":               !lost.canExplain(outage),
		"and an exit only with a crash":     crashed.canExplain(outage) && !exited.canExplain(outage),
		"only a running node is missed":     stalled.canExplain(misses("2")) && !stalled.canExplain(misses("3")),
		"not one that was never started":    !stalled.canExplain(misses("4")),

		"a stopped node is no cause":        stalled.isStaged(cause(causes.LoopStalled, "3")),
		"nor is the link to it":             stalled.isStaged(cause(causes.Partition, "1", "3")),
		"nor an earlier kill":               stalled.isStaged(cause(causes.NodeRestart, "2")),
		"a crash is a cause":                !crashed.isStaged(cause(causes.NodeDown, "1")),
		"so is a link of running nodes":     !stalled.isStaged(cause(causes.Partition, "1", "2")),
		"and what no kill can cause":        !stalled.isStaged(cause(causes.WrongQuorum, "1", "3")),
		"also if it names no node":          !stalled.isStaged(cause(causes.WrongQuorum)),
		"a server's stated cause stays":     stalled.keepsAnswer(stated(causes.DiskFull, nil)),
		"unless it is over":                 !stalled.keepsAnswer(stated(causes.DiskFull, new(""))),
		"or can be staged":                  !stalled.keepsAnswer(stated(causes.NodeDown, nil)),
		"or does not fit the failure":       !lost.keepsAnswer(stated(causes.DiskFull, nil)),
		"a server's inferred cause is void": !stalled.keepsAnswer(&raftdiag.Answer{Cause: new(causes.SlowDisk)}),
	} {
		if !holds {
			t.Errorf("untrue: %s", claim)
		}
	}
}

func TestStoppedNodeIsNotBlamed(t *testing.T) {
	for node, isKept := range map[string]bool{"2": true, "3": false} {
		e := raftdiag.Episode{Causes: []raftdiag.Cause{{Name: causes.LoopStalled, Nodes: []string{node}}},
			Remedies:    []raftdiag.Remedy{{Cause: causes.LoopStalled}},
			Explanation: &raftdiag.Explanation{Deviation: &raftdiag.Deviation{Nodes: []string{node}}}}
		newStaging(raftdiag.StressNoWrites).dropStagedCauses(&e)
		if (e.Explanation != nil) != isKept || (len(e.Causes)+len(e.Remedies) > 0) != isKept {
			t.Errorf("node %s: got %+v", node, e)
		}
	}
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

func TestStressHeadline(t *testing.T) {
	episodes, violations := []raftdiag.Episode{{}}, []raftdiag.Violation{{}}
	for name, c := range map[string]struct {
		outcome  raftdiag.StressOutcome
		answer   raftdiag.Answer
		group    raftdiag.Group
		isOfLogs bool
	}{
		"an outage":             {raftdiag.StressNoWrites, raftdiag.Answer{State: raftdiag.Down}, raftdiag.Group{Episodes: episodes}, true},
		"a server's cause":      {raftdiag.StressBehind, raftdiag.Answer{State: raftdiag.Impaired, Cause: new("")}, raftdiag.Group{}, true},
		"a doubt":               {raftdiag.StressNoWrites, raftdiag.Answer{State: raftdiag.Open}, raftdiag.Group{Episodes: episodes}, false},
		"only the accounts":     {raftdiag.StressNoWrites, raftdiag.Answer{State: raftdiag.Down}, raftdiag.Group{}, false},
		"a proven loss":         {raftdiag.StressLost, raftdiag.Answer{Unsafe: true}, raftdiag.Group{Violations: violations}, true},
		"a loss after a risk":   {raftdiag.StressLost, raftdiag.Answer{}, raftdiag.Group{Violations: violations}, false},
		"a loss without lines":  {raftdiag.StressLost, raftdiag.Answer{Unsafe: true}, raftdiag.Group{}, false},
		"a risk beside a stall": {raftdiag.StressNoWrites, raftdiag.Answer{}, raftdiag.Group{Violations: violations}, false},
		"no breach":             {raftdiag.StressNoMajority, raftdiag.Answer{}, raftdiag.Group{}, false},
		"a risk":                {raftdiag.StressBreach, raftdiag.Answer{}, raftdiag.Group{Violations: violations}, true},
	} {
		c.group.Stress, c.answer.Headline = newStaging(c.outcome).run, "The logs show it."
		reportStress(&c.answer, &c.group)
		if (c.answer.Headline == "The logs show it.") != c.isOfLogs || c.answer.Unsafe != (c.outcome == raftdiag.StressLost) {
			t.Errorf("%s: got %+v", name, c.answer)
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
	s.markStopped()
	if m := s.group.Members; m[0].Status != raftdiag.MemberDown || m[1].Status.IsAbsent() || m[2].Status != raftdiag.MemberUnreachable {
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
		g := &raftdiag.Group{Stress: newStaging(c.outcome).run, Audit: &raftdiag.Audit{Breaches: []raftdiag.Deviation{{Rule: c.breach}},
			Untested: []raftdiag.UntestedInvariant{{Rule: c.untested, Needs: []string{"an index"}}}}}
		a := &raftdiag.Answer{Steps: []raftdiag.AnswerStep{{}}}
		if isReplaced := reportStress(a, g); isReplaced == c.isExplained || strings.Contains(a.Steps[0].Says, "an index") != c.asks {
			t.Errorf("%+v: got %+v", c, a)
		}
	}
}

func TestBreachIsFixedBeforeACrash(t *testing.T) {
	breaches := []raftdiag.Deviation{{NextStep: "Reject it.", Explains: true}, {NextStep: "Later."}}
	for outcome, want := range map[raftdiag.StressOutcome]string{raftdiag.StressExited: "Reject it.", raftdiag.StressNoWrites: "Its own."} {
		g := &raftdiag.Group{Stress: newStaging(outcome).run, Audit: &raftdiag.Audit{Breaches: breaches}, Episodes: []raftdiag.Episode{{}}}
		a := &raftdiag.Answer{State: raftdiag.Down, Steps: []raftdiag.AnswerStep{{Says: "Its own."}}}
		reportStress(a, g)
		if !strings.HasSuffix(a.Steps[0].Says, want) {
			t.Errorf("%s: got %+v", outcome, a.Steps)
		}
	}
}
