package main

import (
	"bytes"
	"context"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/pipestatus"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
)

func TestFormatStatus(t *testing.T) {
	down := &model.Answer{State: model.Down, Headline: "No quorum: 2 of 3 voters are down."}
	for _, c := range []struct {
		status pipestatus.Status
		width  int
		want   string
	}{
		{pipestatus.Status{}, 77, "reading standard input: 0 bytes  Ctrl-C reports"},
		{pipestatus.Status{Answer: down}, 77, "DOWN  No quorum: 2 of 3 voters are down.  Ctrl-C reports"},
		{pipestatus.Status{Answer: down, Quiet: 12 * time.Second}, 40, "DOWN  No quorum: ... (no input for 12 s)"},
		{pipestatus.Status{Answer: down, Age: 20 * time.Second, IsPartial: true}, 70, "DOWN  No quorum: 2 of 3 voters are down. (20 s ago, last 16 MB)"},
	} {
		if got := formatStatus(c.status, c.width); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}

	// A line that wraps or moves the cursor could not be erased.
	hostile := pipestatus.Status{Answer: &model.Answer{Headline: "節點\n\x1b[2J節點\rdown"}, Quiet: time.Hour}
	for width := -3; width < 70; width++ {
		if got := formatStatus(hostile, width); ansi.StringWidth(got) > max(width, 0) || strings.ContainsAny(got, "\n\r\x1b") {
			t.Errorf("at %d columns: %q", width, got)
		}
	}
}

func TestStatusLine(t *testing.T) {
	show := func(dir string, quiet time.Duration) string {
		r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{dir}})
		if err != nil {
			t.Fatal(err)
		}

		var b strings.Builder
		line := &statusLine{w: &b, report: r}
		line.announcer.Observe(r, false, time.Now().Add(-time.Minute))
		line.Show(pipestatus.Status{Answer: r.Answer, Quiet: quiet})
		return b.String()
	}

	for _, c := range []struct {
		dir   string
		quiet time.Duration
		want  string
	}{
		{"all-well", 0, `^\rOK `},
		{"all-well", 4 * time.Second, `^\rUNKNOWN  No new line for 4 s`},
		{"answers-lost", time.Minute, `(?s)DOWN +begins: .*H3 .*\n\rDOWN  H3 `},
	} {
		if got := show("../../fixtures/"+c.dir, c.quiet); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s after %v: got %q", c.dir, c.quiet, got)
		}
	}
}

// The status of a pipe is the answer that analyze gives if the pipe ends there.
func TestAnswerSoFar(t *testing.T) {
	_, lines := Unpacked(t, "../../internal/dev/calls/testdata/traces/hashicorp/member-id/trace.log.gz")
	q := analysis.Query{Inputs: []string{"-"}, Stdin: bytes.NewReader(lines)}
	r, err := analysis.Diagnose(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}

	answerSoFar := func(ctx context.Context, q analysis.Query, w window, lines, head []byte) *model.Answer {
		if r := (&statusLine{query: q, window: w}).Diagnose(ctx, lines, head); r != nil {
			return r.Answer
		}
		return nil
	}

	q.Stdin = os.Stdin // the real pipe must not be read
	if a := answerSoFar(t.Context(), q, window{}, lines, nil); a == nil || a.State != r.Answer.State || a.Headline != r.Answer.Headline {
		t.Errorf("got %+v, want %q", a, r.Answer.Headline)
	}
	if a := answerSoFar(t.Context(), q, window{}, lines, []byte("=== RUN   TestA\n")); a != nil {
		t.Errorf("the tail of several tests is judged as one cluster: %q", a.Headline)
	}

	q.Redactor = redact.New("a key")
	if a := answerSoFar(t.Context(), q, window{}, lines, nil); !strings.Contains(r.Answer.Headline, "host2") || strings.Contains(a.Headline, "host2") {
		t.Errorf("%q is redacted as %q", r.Answer.Headline, a.Headline)
	}
}
