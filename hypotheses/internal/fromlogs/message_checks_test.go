package fromlogs

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/logs"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/timeline"
)

// Every check has a unique name and a description, and fires on a script, a fixture or a case.
// With -v the test lists the checks, and how often each fires.
func TestEveryMessageCheckFires(t *testing.T) {
	sweep.OnlyFull(t)
	checks, fired := logs.ListChecks(), map[string]int{}
	count := func(lines *timeline.Timelines, o check.Options) {
		for _, group := range lines.Groups() {
			lines.Visit(group, func(lives []*timeline.Timeline) {
				for _, life := range lives {
					in := logs.NewInput(life, o)
					for _, c := range checks {
						fired[c.Name] += len(c.Run(in))
					}
				}
			})
		}
	}
	datadriven.Walk(t, "../../testdata", func(t *testing.T, path string) {
		if strings.Contains(path, "fuzz") {
			return
		}
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			o := check.Options{Complete: d.HasArg("complete"), ByWords: func(string) bool { return d.HasArg("words") }}
			d.MaybeScanArgs(t, "test", (*string)(&o.Test))
			count(corpus.RunScript(t, d.Input), o)
			return d.Expected // TestJudge checks the report
		})
	})
	for name, paths := range corpus.ListLogs(t, "../../..") {
		read, err := diagnose.Open(t.Context(), paths, diagnose.Options{Workers: 1})
		if err != nil {
			t.Logf("%s: %v", name, err) // some cases test that input is rejected
			continue
		}
		count(read.Timelines, check.Options{ByWords: read.ByWords, EndOf: read.EndOf})
		read.Close()
	}
	seen := map[string]bool{}
	for _, c := range checks {
		t.Logf("%-22s %4d  %s", c.Name, fired[c.Name], c.Doc)
		if seen[c.Name] || !strings.HasSuffix(c.Doc, ".") {
			t.Errorf("%s: a check needs a unique name and a description", c.Name)
		}
		seen[c.Name] = true
		if fired[c.Name] == 0 {
			t.Errorf("%s finds nothing in any input", c.Name)
		}
	}
}
