package decision

import (
	"reflect"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

var (
	early, late = new("2025-10-20T12:00:00Z"), new("2025-10-20T12:00:05Z")
	line        = []model.Quote{{Source: "m1.log", Line: 7, Text: "connection refused"}}
)

func reportOf(groups ...model.Group) *model.Report {
	r := &model.Report{Verdict: new(model.Healthy), Groups: groups}
	for i, g := range groups {
		groups[i].Hypotheses = []model.HypothesisResult{} // so that none is short
		if g.Verdict.Worse(*r.Verdict) {
			r.Verdict = new(g.Verdict)
		}
	}
	return r
}

func answerOf(t *testing.T, groups ...model.Group) *model.Answer {
	t.Helper()
	r := reportOf(groups...)
	New(r).Fill()
	first := *r.Answer
	New(r).Fill()
	if !reflect.DeepEqual(first, *r.Answer) {
		t.Errorf("a second Fill changes %+v to %+v", first, *r.Answer)
	}
	return r.Answer
}

// verifiedAnswerOf is answerOf for a group with the findings of a server's judge, which are written as an answer.
func verifiedAnswerOf(t *testing.T, g model.Group, given *model.Answer) *model.Answer {
	t.Helper()
	if found := facts.FindingsOf(given); fitsVerdict(found, g.Verdict) {
		g.Server = new(Verifier).verify(&g, *found, nil)
		g.Server.Advice = g.Server.Steps()
	}
	return answerOf(t, g)
}

func nodeDown(node string) model.Episode {
	return model.Episode{Start: early, Impact: model.NoImpact, Causes: []model.Cause{{Name: "node-down", Nodes: []string{node}, Proven: true, Evidence: line}}}
}

// An answer keeps only the claims that the report supports.
func TestChecks(t *testing.T) {
	wipe := []model.AnswerStep{{Says: "Move the data away.", Destroys: true}}
	for _, c := range []struct {
		name    string
		verdict model.RunVerdict
		given   model.Answer
		state   model.AnswerState
		steps   int
	}{
		{"down beside undecided stays", model.Undecided, model.Answer{State: model.Down}, model.Down, 1},
		{"down beside degraded", model.Degraded, model.Answer{State: model.Down}, model.Open, 1},
		{"impaired beside healthy", model.Healthy, model.Answer{State: model.Impaired}, model.Open, 1},
		{"unsafe beside fault", model.Fault, model.Answer{State: model.Down, Unsafe: true, Cause: new("two-leaders"),
			Certainty: model.Proven, Steps: wipe}, model.Open, 1},
		{"fine beside fault", model.Fault, model.Answer{State: model.Fine}, model.Open, 1},
		{"fine beside undecided", model.Undecided, model.Answer{State: model.Fine}, model.Open, 1},
		{"fine needs no step", model.Healthy, model.Answer{State: model.Fine}, model.Fine, 0},
		{"recovered with an end", model.Fault, model.Answer{State: model.Recovered, Since: early, Until: late}, model.Recovered, 0},
		{"recovered without times", model.Fault, model.Answer{State: model.Recovered, Proof: line}, model.Recovered, 0},
		{"recovered without an end", model.Fault, model.Answer{State: model.Recovered, Since: early, Proof: line}, model.Open, 1},
		{"a proven cause reads first where no other node leads", model.Fault, model.Answer{State: model.Down, Cause: new("log-lost"), Certainty: model.Proven, Steps: wipe}, model.Down, 2},
		{"a likely cause reads first", model.Fault, model.Answer{State: model.Down, Cause: new("log-lost"), Certainty: model.Likely, Steps: wipe}, model.Down, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := verifiedAnswerOf(t, model.Group{Verdict: c.verdict}, &c.given)
			if a.State != c.state || a.Unsafe || len(a.Steps) != c.steps || c.steps == 2 && a.Steps[0].Destroys {
				t.Errorf("%+v", *a)
			}
		})
	}
}

// A safety violation outranks an ongoing incident, which outranks a past one.
func TestReportTakesTheWorstAnswer(t *testing.T) {
	over := model.Group{Group: "over", Verdict: model.Fault, Episodes: []model.Episode{{Start: early, End: late, Impact: model.Blocked, FailurePoint: new("no-leader")}}}
	lasts := model.Group{Group: "lasts", Verdict: model.Degraded, Episodes: []model.Episode{nodeDown("m2")}}
	unsafe := model.Group{Group: "unsafe", Verdict: model.Unsafe, Violations: []model.Violation{{Name: "two-leaders", Unsafe: true}}}
	if a := answerOf(t, over); a.State != model.Recovered {
		t.Errorf("%+v", *a)
	}
	if a := answerOf(t, over, lasts); a.Group != "lasts" || a.State != model.Impaired {
		t.Errorf("%+v", *a)
	}
	if a := answerOf(t, over, lasts, unsafe); a.Group != "unsafe" || !a.Unsafe {
		t.Errorf("%+v", *a)
	}
}

// An entry of a deposed leader has recovered only if a later commit covers it on every node.
func TestRecoveredNeedsACommit(t *testing.T) {
	for want, commits := range map[model.AnswerState][2]uint64{model.Open: {5, 5}, model.Impaired: {5, 9}, model.Recovered: {9, 9}} {
		a := answerOf(t, model.Group{Verdict: model.Fault, Voters: []string{"1", "2"},
			Nodes:    []model.NodeState{{Node: "1", Logged: true, Commit: &commits[0]}, {Node: "2", Logged: true, Commit: &commits[1]}},
			Episodes: []model.Episode{{Start: early, End: late, Index: new(uint64(6)), Impact: model.Blocked, FailurePoint: new("no-delivery")}}})
		if a.State != want {
			t.Errorf("commits %v: %+v", commits, *a)
		}
	}
}

// An author gets the hypothesis and its rule. An operator gets neither.
func TestAdviceFitsTheReader(t *testing.T) {
	for system, isAuthor := range map[model.System]bool{model.RaftRs: true, model.UnknownSystem: true, model.Consul: false} {
		a := answerOf(t, model.Group{Verdict: model.Fault, Episodes: []model.Episode{{System: system, Start: early, Leader: new("1"), Index: new(uint64(6)),
			Impact: model.Blocked, FailurePoint: new("no-broadcast")}}})
		if (a.Headline == "H1 no broadcast: leader 1 accepts proposals but sends no MsgApp.") != isAuthor || (a.Rule != "") != isAuthor || a.State != model.Down {
			t.Errorf("%q: %+v", system, *a)
		}
	}
}

// A node that a failed test stops is not the answer, and gets no restart step.
func TestFailedTest(t *testing.T) {
	e := nodeDown("2")
	e.Remedies = []model.Remedy{{Cause: "node-down", Title: "Start it",
		Steps: []model.RemedyStep{{Run: "systemctl start app"}}}}
	a := answerOf(t, model.Group{Test: "TestElection", Verdict: model.Degraded, Episodes: []model.Episode{e}})
	if a.State != model.Open || a.Cause != nil || len(a.Steps) != 1 || answer.FirstCommand(a) != "" || len(a.Also) != 1 {
		t.Errorf("%+v", *a)
	}
}

func TestFileNameIsNoNodeName(t *testing.T) {
	e := nodeDown("journal")
	e.Causes[0].Evidence = []model.Quote{{Source: "logs/journal.txt", Line: 1}}
	a := answerOf(t, model.Group{Verdict: model.Degraded, Episodes: []model.Episode{e},
		Nodes: []model.NodeState{{Node: "journal", Logged: true, Sources: []string{"logs/journal.txt"}}}})
	if !strings.HasPrefix(a.Headline, "This node ") {
		t.Errorf("%+v", *a)
	}
}
