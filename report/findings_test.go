package report_test

import (
	"io"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
)

// reportOtherFinding returns a report in which only a finding has a name, a password and a payload.
func reportOtherFinding() *model.Report {
	other := model.Finding{Role: model.OtherRole, Basis: model.ObservedBasis, Nodes: []string{"zanzibar"},
		Summary: "Node zanzibar cannot reach https://bob:hunter2@n2/raft.",
		Lines:   []model.Quote{{Source: "a.log", Line: 7, Text: `proposal failed node=zanzibar token=hunter2 command="tangerine"`}}}
	a := &model.Answer{State: model.Down, Headline: "Writes fail.", Also: []string{other.Summary},
		Findings: []model.Finding{{Role: model.SymptomRole, Basis: model.ObservedBasis, Summary: "Writes fail."}, other}}
	return &model.Report{Verdict: new(model.Fault), Answer: a, Groups: []model.Group{{Verdict: model.Fault, Answer: a}}}
}

func TestFindingsAreShownWithoutSecrets(t *testing.T) {
	for name, write := range map[string]func(io.Writer, *model.Report, report.Options) error{
		"screen": report.Brief, "full": report.Text, "markdown": report.PostMortem, "github": report.GitHub,
		"json": func(w io.Writer, r *model.Report, _ report.Options) error { return report.JSON(w, r) },
	} {
		render := func(r *model.Report) string {
			var b strings.Builder
			if err := write(&b, r, report.Options{}); err != nil {
				t.Fatal(err)
			}
			return b.String()
		}

		masked := render(reportOtherFinding())
		isShown := strings.Contains(masked, "cannot reach") && strings.Contains(masked, "proposal failed")
		if !isShown || strings.Contains(masked, "hunter2") || strings.Contains(masked, "tangerine") {
			t.Errorf("%s lacks the finding or its line, or has a secret:\n%s", name, masked)
		}

		r, redactor := reportOtherFinding(), redact.New("key")
		redactor.LearnReport(r)
		if redacted := render(redact.Copy(redactor, r)); strings.Contains(redacted, "zanzibar") {
			t.Errorf("%s has the node's name:\n%s", name, redacted)
		}
	}
}
