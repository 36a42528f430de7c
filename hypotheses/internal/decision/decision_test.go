package decision

import (
	"reflect"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
)

var (
	early, late = new("2025-10-20T12:00:00Z"), new("2025-10-20T12:00:05Z")
	line        = []raftdiag.Quote{{Source: "m1.log", Line: 7, Text: "connection refused"}}
)

func reportOf(groups ...raftdiag.Group) *raftdiag.Report {
	r := &raftdiag.Report{Verdict: new(raftdiag.Healthy), Groups: groups}
	for i, g := range groups {
		groups[i].Hypotheses = []raftdiag.Finding{} // so that none is short
		if g.Verdict.Worse(*r.Verdict) {
			r.Verdict = new(g.Verdict)
		}
	}
	return r
}

func answerOf(t *testing.T, groups ...raftdiag.Group) *raftdiag.Answer {
	t.Helper()
	r := reportOf(groups...)
	New(r, false).Fill()
	first := *r.Answer
	New(r, false).Fill()
	if !reflect.DeepEqual(first, *r.Answer) {
		t.Errorf("a second Fill changes %+v to %+v", first, *r.Answer)
	}
	return r.Answer
}

func nodeDown(node string) raftdiag.Episode {
	return raftdiag.Episode{Start: early, Impact: raftdiag.NoImpact, Causes: []raftdiag.Cause{{Name: "node-down", Nodes: []string{node}, Proven: true, Evidence: line}}}
}

// An existing answer keeps only the claims that the report supports.
func TestChecks(t *testing.T) {
	wipe := []raftdiag.AnswerStep{{Says: "Move the data away.", Destroys: true}}
	for _, c := range []struct {
		name    string
		verdict raftdiag.RunVerdict
		given   raftdiag.Answer
		state   raftdiag.AnswerState
		steps   int
	}{
		{"down beside undecided stays", raftdiag.Undecided, raftdiag.Answer{State: raftdiag.Down}, raftdiag.Down, 1},
		{"down beside degraded", raftdiag.Degraded, raftdiag.Answer{State: raftdiag.Down}, raftdiag.Impaired, 1},
		{"impaired beside healthy", raftdiag.Healthy, raftdiag.Answer{State: raftdiag.Impaired}, raftdiag.Open, 1},
		{"unsafe beside fault", raftdiag.Fault, raftdiag.Answer{State: raftdiag.Down, Unsafe: true, Cause: new("two-leaders"), Certainty: raftdiag.Proven, Steps: wipe}, raftdiag.Down, 2},
		{"fine beside fault", raftdiag.Fault, raftdiag.Answer{State: raftdiag.Fine}, raftdiag.Open, 1},
		{"fine needs no step", raftdiag.Undecided, raftdiag.Answer{State: raftdiag.Fine}, raftdiag.Fine, 0},
		{"recovered with an end", raftdiag.Fault, raftdiag.Answer{State: raftdiag.Recovered, Since: early, Until: late}, raftdiag.Recovered, 0},
		{"recovered without times", raftdiag.Fault, raftdiag.Answer{State: raftdiag.Recovered, Proof: line}, raftdiag.Recovered, 0},
		{"recovered without an end", raftdiag.Fault, raftdiag.Answer{State: raftdiag.Recovered, Since: early, Proof: line}, raftdiag.Open, 1},
		{"a proven cause reads first where no other node leads", raftdiag.Fault, raftdiag.Answer{State: raftdiag.Down, Cause: new("log-lost"), Certainty: raftdiag.Proven, Steps: wipe}, raftdiag.Down, 2},
		{"a likely cause reads first", raftdiag.Fault, raftdiag.Answer{State: raftdiag.Down, Cause: new("log-lost"), Certainty: raftdiag.Likely, Steps: wipe}, raftdiag.Down, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := answerOf(t, raftdiag.Group{Verdict: c.verdict, Answer: &c.given})
			if a.State != c.state || a.Unsafe || len(a.Steps) != c.steps || c.steps == 2 && a.Steps[0].Destroys {
				t.Errorf("%+v", *a)
			}
		})
	}
}

// A safety violation outranks an ongoing incident, which outranks a past one.
func TestReportTakesTheWorstAnswer(t *testing.T) {
	over := raftdiag.Group{Group: "over", Verdict: raftdiag.Fault, Episodes: []raftdiag.Episode{{Start: early, End: late, Impact: raftdiag.Blocked, FailurePoint: new("no-leader")}}}
	lasts := raftdiag.Group{Group: "lasts", Verdict: raftdiag.Degraded, Episodes: []raftdiag.Episode{nodeDown("m2")}}
	unsafe := raftdiag.Group{Group: "unsafe", Verdict: raftdiag.Unsafe, Violations: []raftdiag.Violation{{Name: "two-leaders", Unsafe: true}}, Answer: &raftdiag.Answer{State: raftdiag.Fine}}
	if a := answerOf(t, over); a.State != raftdiag.Recovered {
		t.Errorf("%+v", *a)
	}
	if a := answerOf(t, over, lasts); a.Group != "lasts" || a.State != raftdiag.Impaired {
		t.Errorf("%+v", *a)
	}
	if a := answerOf(t, over, lasts, unsafe); a.Group != "unsafe" || !a.Unsafe {
		t.Errorf("%+v", *a)
	}
}

// An entry of a deposed leader has recovered only if a later commit covers it on every node.
func TestRecoveredNeedsACommit(t *testing.T) {
	for want, commits := range map[raftdiag.AnswerState][2]uint64{raftdiag.Open: {5, 5}, raftdiag.Impaired: {5, 9}, raftdiag.Recovered: {9, 9}} {
		a := answerOf(t, raftdiag.Group{Verdict: raftdiag.Fault, Voters: []string{"1", "2"},
			Nodes:    []raftdiag.NodeState{{Node: "1", Logged: true, Commit: &commits[0]}, {Node: "2", Logged: true, Commit: &commits[1]}},
			Episodes: []raftdiag.Episode{{Start: early, End: late, Index: new(uint64(6)), Impact: raftdiag.Blocked, FailurePoint: new("no-delivery")}}})
		if a.State != want {
			t.Errorf("commits %v: %+v", commits, *a)
		}
	}
}

// An author gets the hypothesis and its rule. An operator gets neither.
func TestAdviceFitsTheReader(t *testing.T) {
	for system, isAuthor := range map[raftdiag.System]bool{raftdiag.RaftRs: true, raftdiag.UnknownSystem: true, raftdiag.Consul: false} {
		a := answerOf(t, raftdiag.Group{Verdict: raftdiag.Fault, Episodes: []raftdiag.Episode{{System: system, Start: early, Leader: new("1"), Index: new(uint64(6)),
			Impact: raftdiag.Blocked, FailurePoint: new("no-broadcast")}}})
		if (a.Headline == "H1 no broadcast: leader 1 accepts proposals but sends no MsgApp.") != isAuthor || (a.Rule != "") != isAuthor || a.State != raftdiag.Down {
			t.Errorf("%q: %+v", system, *a)
		}
	}
}

// A node that a failed test stops is not the answer, and gets no restart step.
func TestFailedTest(t *testing.T) {
	e := nodeDown("2")
	e.Remedies = []raftdiag.Remedy{{Cause: "node-down", Title: "Start it",
		Steps: []raftdiag.RemedyStep{{Run: "systemctl start app"}}}}
	a := answerOf(t, raftdiag.Group{Test: "TestElection", Verdict: raftdiag.Degraded, Episodes: []raftdiag.Episode{e}})
	if a.State != raftdiag.Open || a.Cause != nil || len(a.Steps) != 1 || answer.FirstCommand(a) != "" || len(a.Also) != 1 {
		t.Errorf("%+v", *a)
	}
}

func TestFileNameIsNoNodeName(t *testing.T) {
	e := nodeDown("journal")
	e.Causes[0].Evidence = []raftdiag.Quote{{Source: "logs/journal.txt", Line: 1, Says: "journal's process ends"}}
	a := answerOf(t, raftdiag.Group{Verdict: raftdiag.Degraded, Episodes: []raftdiag.Episode{e},
		Nodes: []raftdiag.NodeState{{Node: "journal", Logged: true, Sources: []string{"logs/journal.txt"}}}})
	if !strings.HasPrefix(a.Headline, "This node ") || a.Proof[0].Says != "this node's process ends" {
		t.Errorf("%+v", *a)
	}
}
