package diagnose_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
)

// files is the report on the logs in testdata.
func files(t *testing.T) *model.Report {
	t.Helper()
	r, err := diagnose.Files(t.Context(), "testdata/*.log")
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// Inputs have the names of the nodes, and quotes their writers and times.
func TestNames(t *testing.T) {
	r := files(t)
	for i, want := range []string{"m1", "m2", "m3"} {
		if in := r.Inputs[i]; in.Node == nil || *in.Node != want {
			t.Errorf("%s was written by %v, want %s", in.Source, in.Node, want)
		}
	}
	quotes := 0
	for _, e := range r.Groups[0].Episodes {
		for _, c := range e.Causes {
			if c.Title == "" {
				t.Errorf("%s has no title", c.Name)
			}
			for _, q := range c.Evidence {
				quotes++
				if q.Node == "" || !strings.Contains(q.Text, strings.TrimSuffix(q.Time, "Z")) || q.Time == "" {
					t.Errorf("%s:%d was logged by %q at %q: %s", q.Source, q.Line, q.Node, q.Time, q.Text)
				}
			}
		}
	}
	if quotes == 0 {
		t.Error("nothing is quoted")
	}
}

// A panic, here of the caller's own function, is an error.
func TestPanicIsAnError(t *testing.T) {
	_, err := diagnose.Read(t.Context(), []string{"testdata/*.log"}, diagnose.Options{Progress: func(int64, int64) { panic("enough") }})
	broken := (*diagnose.InternalError)(nil)
	if !errors.As(err, &broken) || len(broken.Stack) == 0 || !strings.Contains(err.Error(), "enough") {
		t.Errorf("%v", err)
	}
}

// Findings outside the time range are removed.
func TestBetween(t *testing.T) {
	at := func(s string) model.Stamp {
		stamp, err := time.Parse(time.RFC3339Nano, s)
		if err != nil {
			t.Fatal(err)
		}
		return model.Stamp(stamp.UnixNano())
	}
	r := files(t)
	hypotheses.Between(r, at(*r.Groups[0].Episodes[0].Start), model.NoStamp)
	if *r.Verdict != model.Fault || !r.Ongoing {
		t.Errorf("since its beginning: %s, %s", *r.Verdict, r.Headline)
	}

	// The log of m1 ends at 16:00:34, and that of m3 at 16:00:44.
	r = files(t)
	hypotheses.Between(r, model.NoStamp, at("2026-11-25T16:00:40Z"))
	if *r.Verdict != model.Undecided || !slices.Equal(r.Answer.Nodes, []string{"m1"}) || len(r.Groups[0].Episodes) != 0 {
		t.Errorf("until one member is down: %s, %s", *r.Verdict, r.Headline)
	}

	r = files(t)
	hypotheses.Between(r, model.NoStamp, at("2026-11-25T16:00:30Z"))
	if *r.Verdict != model.Healthy || r.Answer.State != model.Fine || r.Ongoing || len(r.Groups[0].Episodes) != 0 {
		t.Errorf("until before it: %s, %s", *r.Verdict, r.Headline)
	}
	for _, f := range r.Groups[0].Hypotheses {
		if f.Verdict == model.Confirmed {
			t.Errorf("%s is still confirmed", f.Name)
		}
	}
}

// A group of more nodes than any cluster has would take hours.
func TestTooManyNodes(t *testing.T) {
	var log strings.Builder
	for node := 1; node <= 501; node++ {
		fmt.Fprintf(&log, `{"time":"2025-01-01T00:00:00Z","node":%d,"kind":"sent","type":"MsgApp","from":%[1]d,"to":1,"term":2}`+"\n", node)
	}
	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(log.String())})
	if err != nil {
		t.Fatal(err)
	}
	if *r.Verdict != model.Undecided || !strings.Contains(r.Summary, "501 nodes") {
		t.Errorf("%s: %s", *r.Verdict, r.Summary)
	}
}
