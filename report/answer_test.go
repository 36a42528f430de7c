package report_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// A failed run has one failure, however many groups it has and whatever their verdicts are.
func TestJUnitFailsEachRunOnce(t *testing.T) {
	for _, c := range []struct {
		verdicts []model.RunVerdict
		failures int
	}{
		{[]model.RunVerdict{model.Healthy}, 1},
		{[]model.RunVerdict{model.Undecided, model.Undecided, model.Healthy}, 1},
		{[]model.RunVerdict{model.Undecided, model.Fault}, 1},
		{[]model.RunVerdict{model.Fault, model.Fault}, 2},
	} {
		r := run(c.verdicts[0], "x")
		for i, v := range c.verdicts {
			g := group(strings.Repeat("g", i+1), v, "x")
			g.TestRun = model.TestRun{Outcome: model.TestFailed, Name: "TestA"}
			r.Groups = append(r.Groups, g)
		}

		var b bytes.Buffer
		if err := report.JUnit(&b, r); err != nil {
			t.Fatal(err)
		}
		if out := b.String(); strings.Count(out, "<failure ") != c.failures || strings.Contains(out, "<error ") {
			t.Errorf("%v: want %d failures in\n%s", c.verdicts, c.failures, out)
		}
	}
}

func TestSARIFStatesTheBrokenRule(t *testing.T) {
	rule := hypotheses.Rules()[0]
	g := group("", model.Fault, "x")
	g.Replay = &model.Replay{Deviations: []model.Deviation{{Rule: rule.Name, Explains: true, Summary: "Node 1 broke it."}}}

	var b bytes.Buffer
	if err := report.SARIF(&b, decided(run(model.Fault, "x", g)), report.Options{}); err != nil {
		t.Fatal(err)
	}
	if want := "A program must meet this requirement: " + rule.Title; !strings.Contains(b.String(), want) {
		t.Errorf("no %q in\n%s", want, &b)
	}
}

// The rule of a result says no more than its answer, and has what GitHub asks for.
func TestSARIFRules(t *testing.T) {
	guess := model.Answer{State: model.Open, Cause: ptr("partition"), Certainty: model.Possible}
	located := model.Answer{State: model.Down, Cause: ptr("partition"), Certainty: model.Possible, FailurePoint: ptr("no-delivery")}
	for want, a := range map[string]model.Answer{
		"disk-full":            {State: model.Down, Cause: ptr("disk-full"), Certainty: model.Proven},
		"no-delivery":          located,
		"unclear":              {State: model.Down, OpenPoints: []string{"no-response", "no-delivery"}},
		"unexplained-incident": {State: model.Impaired},
		"unknown-state":        guess,
	} {
		a.Headline, a.Proof = "A headline.", []model.Quote{quote("m2.log", 8, "", "a line")}
		g := group("", model.Fault, "x")
		g.Answer = &a
		r := run(model.Fault, "x", g)
		r.Answer = &a

		var b bytes.Buffer
		if err := report.SARIF(&b, r, report.Options{}); err != nil {
			t.Fatal(err)
		}
		var log struct {
			Runs [1]struct {
				Tool struct {
					Driver struct {
						Rules [1]struct {
							ID              string
							FullDescription struct{ Text string }
						}
					}
				}
				Results [1]struct{ PartialFingerprints map[string]string }
			}
		}
		if err := json.Unmarshal(b.Bytes(), &log); err != nil {
			t.Fatal(err)
		}

		rule, result := log.Runs[0].Tool.Driver.Rules[0], log.Runs[0].Results[0]
		if rule.ID != want || len(rule.FullDescription.Text) < 20 || result.PartialFingerprints["primaryLocationLineHash"] == "" {
			t.Errorf("want the rule %s in\n%s", want, &b)
		}
	}
}

// For servers' logs, the answer's episode can be a bare summary of their end. The full report must still have the incident's causes.
func TestFullReportDescribesWorstEpisode(t *testing.T) {
	outage := episode(model.Blocked, "writes were blocked")
	outage.Causes = []model.Cause{{Name: "disk-full", Summary: "the volume of node 2 was full"}}

	g := group("", model.Fault, "x")
	g.Episodes = []model.Episode{outage, episode(model.NoImpact, "a member is down")}
	g.Answer = &model.Answer{State: model.Impaired, Headline: "A member is down.", Episode: new(1)}
	r := run(model.Fault, "x", g)
	r.Answer = g.Answer

	if out := text(t, r, report.Options{}); !strings.Contains(out, outage.Causes[0].Summary) {
		t.Errorf("the outage's cause is missing:\n%s", out)
	}
}
