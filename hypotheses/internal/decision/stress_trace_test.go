package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

func TestBrokenCallUnderStress(t *testing.T) {
	s := newStaging(model.StressLost)
	s.group.Stress = s.run
	if a := New(&model.Report{}).decide(s.group); a.Because != "" || !(&check.Journal{StressRun: s.run}).HasFailed() {
		t.Fatal("want a failure that nothing explains")
	}

	s.group.Replay = &model.Replay{Contract: "etcd-raft", Deviations: []model.Deviation{{Explains: true, Summary: "It skipped an entry."}}}
	if answer.FailsAudit(s.group) {
		t.Error("want a call that stops progress to explain a step, and not to fail one")
	}

	// The loss stays the headline.
	a := New(&model.Report{}).decide(s.group)
	if a.Headline != s.run.Summary || !a.Unsafe || a.Because != "It skipped an entry." || a.Certainty != model.Likely {
		t.Errorf("got %+v", a)
	}

	s.group.Replay.Deviations[0].Must = true
	if !answer.FailsAudit(s.group) {
		t.Error("a call that breaks safety passes")
	}
}

func TestEarlySuccessExplainsOnlyWhatItCanCause(t *testing.T) {
	for _, c := range []struct {
		run       model.StressRun
		isItsWork bool
	}{
		{model.StressRun{Outcome: model.StressLost, FirstLost: &model.StressLoss{}}, true},
		{model.StressRun{Outcome: model.StressLost, FirstLost: &model.StressLoss{WasFound: true}}, false},
		{model.StressRun{Outcome: model.StressNoMajority}, true},
		{model.StressRun{Outcome: model.StressNonlinearizable}, true},
		{model.StressRun{Outcome: model.StressBehind}, false},
	} {
		x := explainByEarlySuccess(&model.Deviation{Summary: "It was early."}, &check.Journal{StressRun: &c.run})
		a := New(&model.Report{}).decide(&model.Group{Stress: &c.run, Explanation: x})
		if (a.Because == "It was early.") != c.isItsWork {
			t.Errorf("%s: got %q", c.run.Outcome, a.Because)
		}
	}

	if explainByEarlySuccess(nil, &check.Journal{}) != nil || explainByEarlySuccess(&model.Deviation{}, nil) != nil {
		t.Error("want no explanation without a breach or a journal")
	}
}

// The journal has the exit status and the last line. Peers only see that the node is gone, as after a kill.
func TestExitSaysMoreThanThatNodeIsDown(t *testing.T) {
	for _, c := range []struct {
		outcome    model.StressOutcome
		cause      string
		deviations []model.Deviation
		isCause    bool
	}{
		{model.StressExited, causes.NodeDown, nil, false},
		{model.StressExited, causes.NodeDown, []model.Deviation{{Rule: "panic"}}, true},
		{model.StressExited, causes.DiskFull, nil, true},
		{model.StressBehind, causes.NodeDown, nil, true},
	} {
		found := facts.FindingsOf(&model.Answer{State: model.Impaired, Cause: &c.cause, CauseKind: model.StatedCause, Deviations: c.deviations})
		g := &model.Group{Stress: &model.StressRun{Outcome: c.outcome}, Server: &model.ServerFindings{Findings: *found}}
		if a := New(&model.Report{}).decide(g); (a.Cause != nil) != c.isCause {
			t.Errorf("%s beside %s: want %t", c.cause, c.outcome, c.isCause)
		}
	}
}

// The headline says who is in another term than the leader, so it cannot name the leader that breaks the rule.
func TestTermMismatchNamesMember(t *testing.T) {
	member := &model.Overdue{Nodes: []string{"3"}}
	for _, c := range []struct {
		cause   string
		episode model.Episode
		want    string
	}{
		{causes.TermMismatch, model.Episode{Impact: model.NoImpact, Overdue: member}, "3"},
		{causes.TermMismatch, model.Episode{Impact: model.NoImpact}, "1"},
		{causes.TermMismatch, model.Episode{Overdue: member}, "1"},
		{causes.Rejected, model.Episode{Impact: model.NoImpact, Overdue: member}, "1"},
	} {
		list, _ := listCauses(&model.Group{}, &c.episode, &model.Deviation{Cause: &c.cause, Nodes: []string{"1"}}, "", nil)
		if list[0].Nodes[0] != c.want {
			t.Errorf("%s of %+v: got node %s", c.cause, c.episode, list[0].Nodes)
		}
	}
}
