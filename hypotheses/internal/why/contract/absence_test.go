package contract_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A node that panics makes no further call, so the call that it still owed proves nothing.
func TestPanicLeavesMissingCallUnproven(t *testing.T) {
	const written = `1 ready number=1 entries=[[1,1,0,5,0]]; 1 advance_async number=1;`

	for ending, want := range map[string]string{
		`7x 1 tick`:                             "absent: Node 1 did not call on_persist_ready() for Ready 1.",
		`1 tick panic="overflow"; wait; 1 drop`: "inferred: No line shows the call of on_persist_ready() that was due on node 1.",
	} {
		got := ""
		for _, d := range judge(t, model.TestFailed, save(t, expand(written+ending))).Groups[0].Replay.Deviations {
			if d.Rule == "no-persist-notice" {
				got = fmt.Sprint(d.Basis, ": ", d.Summary)
			}
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", ending, got, want)
		}
	}
}

// The loop advances each Ready at once, and another goroutine applies its entries.
func TestHungApplierIsNotOK(t *testing.T) {
	const (
		commit = `1 propose Last=%[1]d; 1 ready number=%[1]d entries=[[%[1]d,1,0,5,0]] committed_entries=[[%[1]d,1,0,5,0]] Commit=%[1]d
			1 advance number=%[1]d Applied=%[1]d;`
		use = `1 followed commands=[%d] sites=["use~10~0~apply~kv.go:12"];`
	)

	for name, c := range map[string]struct {
		used    []int // of the commands 1 to 3
		pauses  int
		outcome model.TestOutcome
		want    model.AnswerState
	}{
		"it hangs":                     {[]int{1}, 2, model.NoTest, model.Open},
		"it is healthy":                {[]int{1, 2, 3}, 2, model.NoTest, model.Fine},
		"it is slow":                   {[]int{1}, 1, model.NoTest, model.Fine},
		"the probes miss one command":  {[]int{1, 2}, 2, model.NoTest, model.Fine},
		"a later command is used":      {[]int{1, 3}, 2, model.NoTest, model.Fine},
		"the probes never see its use": {nil, 2, model.NoTest, model.Fine},
		"the test passes":              {[]int{1}, 2, model.TestPassed, model.Fine},
	} {
		script := `etcd: 1 new conf=[[1],[],[]]; 1 followed; 1 tick Role="Leader" Term=1 Lead=1;`
		for i := 1; i <= 3; i++ {
			script += fmt.Sprintf(commit, i)
		}
		for _, i := range c.used {
			script += fmt.Sprintf(use, i)
		}

		r := judge(t, c.outcome, save(t, expand(script+strings.Repeat("wait; 1 tick;", c.pauses))))
		isDoubted := strings.HasPrefix(r.Answer.Headline, "No line shows that node 1 applied entry 2 or a later one")
		if r.Answer.State != c.want || isDoubted != (c.want == model.Open) || (*r.Verdict == model.Healthy) == isDoubted {
			t.Errorf("%s: %s, %s: %s", name, *r.Verdict, r.Answer.State, r.Answer.Headline)
		}
	}
}
