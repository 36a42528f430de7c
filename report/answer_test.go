package report_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/report"
)

// A failed run has one failure, however many groups it has and whatever their verdicts are.
func TestJUnitFailsEachRunOnce(t *testing.T) {
	for _, c := range []struct {
		verdicts []raftdiag.RunVerdict
		failures int
	}{
		{[]raftdiag.RunVerdict{raftdiag.Healthy}, 1},
		{[]raftdiag.RunVerdict{raftdiag.Undecided, raftdiag.Undecided, raftdiag.Healthy}, 1},
		{[]raftdiag.RunVerdict{raftdiag.Undecided, raftdiag.Fault}, 1},
		{[]raftdiag.RunVerdict{raftdiag.Fault, raftdiag.Fault}, 2},
	} {
		r := run(c.verdicts[0], "x")
		for i, v := range c.verdicts {
			g := group(strings.Repeat("g", i+1), v, "x")
			g.TestRun = raftdiag.TestRun{Outcome: raftdiag.TestFailed, Name: "TestA"}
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

// The rule of a result says no more than its answer, and has what GitHub asks for.
func TestSARIFRules(t *testing.T) {
	guess := raftdiag.Answer{State: raftdiag.Open, Cause: ptr("partition"), Certainty: raftdiag.Possible}
	located := raftdiag.Answer{State: raftdiag.Down, Cause: ptr("partition"), Certainty: raftdiag.Possible, FailurePoint: ptr("no-delivery")}
	for want, a := range map[string]raftdiag.Answer{
		"disk-full":            {State: raftdiag.Down, Cause: ptr("disk-full"), Certainty: raftdiag.Proven},
		"no-delivery":          located,
		"unclear":              {State: raftdiag.Down, OpenPoints: []string{"no-response", "no-delivery"}},
		"unexplained-incident": {State: raftdiag.Impaired},
		"unknown-state":        guess,
	} {
		a.Headline, a.Proof = "A headline.", []raftdiag.Quote{quote("m2.log", 8, "", "a line")}
		g := group("", raftdiag.Fault, "x")
		g.Answer = &a
		r := run(raftdiag.Fault, "x", g)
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
	outage := episode(raftdiag.Blocked, "writes were blocked")
	outage.Causes = []raftdiag.Cause{{Name: "disk-full", Summary: "the volume of node 2 was full"}}

	g := group("", raftdiag.Fault, "x")
	g.Episodes = []raftdiag.Episode{outage, episode(raftdiag.NoImpact, "a member is down")}
	g.Answer = &raftdiag.Answer{State: raftdiag.Impaired, Headline: "A member is down.", Episode: new(1)}
	r := run(raftdiag.Fault, "x", g)
	r.Answer = g.Answer

	if out := text(t, r, report.Options{}); !strings.Contains(out, outage.Causes[0].Summary) {
		t.Errorf("the outage's cause is missing:\n%s", out)
	}
}
