package report_test

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/raftdiag/raftdiag/internal/dev/draws"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

func github(t fataler, r *model.Report) string {
	var b bytes.Buffer
	if err := report.GitHub(&b, r, report.Options{}); err != nil {
		t.Fatalf("%v", err)
	}
	return b.String()
}

var command = regexp.MustCompile(`^::(error|warning|notice) (file=[^:,]+,(line=\d+,)?)?title=[^:,]+::[^\r\n]+$`)

// Whatever the logs contain, the output is a few annotations and no other command, and each problem has one.
func TestHostileGitHub(t *testing.T) {
	draws.Sample(t)
	rapid.Check(t, func(t *rapid.T) {
		r := drawReport(t, hostile(false))
		out := github(t, r)
		lines := strings.Split(strings.TrimSuffix(out, "\n"), "\n")
		for _, line := range lines {
			if out != "" && !command.MatchString(line) {
				t.Fatalf("%q", line)
			}
		}
		if len(lines) > 6 {
			t.Fatalf("%d annotations", len(lines))
		}
		for i := range r.Groups {
			if (r.Verdict == nil || r.Groups[i].Verdict != model.Healthy) && out == "" {
				t.Fatalf("nothing tells of %+v", r.Groups[i])
			}
		}
	})
}

// The level follows the verdict.
func TestGitHubLevels(t *testing.T) {
	for _, s := range samples {
		r := decided(s.make())
		level, _, _ := strings.Cut(github(t, r), " ")
		want := "::error"
		if r.Verdict != nil {
			want = map[model.RunVerdict]string{model.Healthy: "", model.Degraded: "::notice", model.Undecided: "::warning"}[*r.Verdict]
			if *r.Verdict == model.Fault || *r.Verdict == model.Unsafe {
				want = "::error"
			}
		}
		if level != want {
			t.Errorf("%s: %s, want %s", s.name, level, want)
		}
	}
}

// A sarifLog has the fields of a log that platforms require.
type sarifLog struct {
	Version string
	Runs    []struct {
		Tool struct {
			Driver struct{ Rules []struct{ ID string } }
		}
		Invocations []struct{ ExecutionSuccessful bool }
		Results     []struct {
			RuleID    string
			RuleIndex int
			Level     string
			Message   struct{ Text string }
			Locations []struct {
				PhysicalLocation struct {
					ArtifactLocation struct{ URI string }
					Region           struct{ StartLine int64 }
				}
			}
		}
	}
}

func sarif(t fataler, r *model.Report, o report.Options) sarifLog {
	var b bytes.Buffer
	if err := report.SARIF(&b, r, o); err != nil {
		t.Fatalf("%v", err)
	}
	var log sarifLog
	if err := json.Unmarshal(b.Bytes(), &log); err != nil {
		t.Fatalf("%v", err)
	}
	return log
}

// Each result has a rule, a level and a text without links, and each unhealthy group has a result.
func TestHostileSARIF(t *testing.T) {
	draws.Sample(t)
	rapid.Check(t, func(t *rapid.T) {
		r := drawReport(t, hostile(false))
		log := sarif(t, r, report.Options{})
		run := log.Runs[0]
		if log.Version != "2.1.0" || run.Invocations[0].ExecutionSuccessful != (r.Verdict != nil) {
			t.Fatalf("%+v", log)
		}
		for _, x := range run.Results {
			if x.RuleIndex >= len(run.Tool.Driver.Rules) || run.Tool.Driver.Rules[x.RuleIndex].ID != x.RuleID {
				t.Fatalf("no rule %s", x.RuleID)
			}
			if x.Message.Text == "" || strings.Contains(x.Message.Text, "](") || x.Level != "error" && x.Level != "warning" && x.Level != "note" {
				t.Fatalf("%+v", x)
			}
			if len(x.Locations) != 1 { // GitHub would reject the whole log
				t.Fatalf("%+v", x)
			}
			for _, l := range x.Locations {
				if p := l.PhysicalLocation; p.ArtifactLocation.URI == "" || strings.HasPrefix(p.ArtifactLocation.URI, "/") || strings.HasPrefix(p.ArtifactLocation.URI, "..") || p.Region.StartLine < 1 {
					t.Fatalf("%+v", l)
				}
			}
		}
		for i := range r.Groups {
			if r.Verdict != nil && r.Groups[i].Verdict != model.Healthy && len(run.Results) == 0 {
				t.Fatalf("nothing tells of %+v", r.Groups[i])
			}
		}
	})
}

// inRepo has the logs of node 2 in a folder of the repository, and no others.
type inRepo struct{}

func (inRepo) Path(source string) string {
	if source == "node2.log" {
		return "test data/node2.log"
	}
	return ""
}

// Only files of the repository are locations.
func TestSARIFLocations(t *testing.T) {
	log := sarif(t, decided(lostAnswers()), report.Options{Files: inRepo{}})
	for _, x := range log.Runs[0].Results {
		for _, l := range x.Locations {
			if l.PhysicalLocation.ArtifactLocation.URI != "test%20data/node2.log" || l.PhysicalLocation.Region.StartLine == 0 {
				t.Errorf("%+v", l)
			}
		}
	}
	if len(log.Runs[0].Results[0].Locations) != 1 {
		t.Errorf("%+v", log.Runs[0].Results[0])
	}
}

// An undecided group is not green, although all of its hypotheses are skipped.
func TestJUnitUndecided(t *testing.T) {
	for _, v := range []model.RunVerdict{model.Undecided, model.Healthy, model.Fault} {
		var b bytes.Buffer
		if err := report.JUnit(&b, decided(run(v, "x", group("g", v, "x")))); err != nil {
			t.Fatal(err)
		}
		if got := strings.Contains(b.String(), `<error message="UNKNOWN  These logs do not show whether writes commit." type="undecided">`); got != (v == model.Undecided) {
			t.Errorf("%s:\n%s", v, b.String())
		}
	}
}
