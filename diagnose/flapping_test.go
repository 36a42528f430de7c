package diagnose_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
)

// A link that flaps for a day is aggregated. The answer still has its start and its count.
func TestLongFlapping(t *testing.T) {
	const cycles = 10_000
	var log strings.Builder
	start := time.Date(2026, 3, 2, 10, 0, 0, 0, time.UTC)
	write := func(at time.Duration, level, rest string) {
		fmt.Fprintf(&log, `{"level":%q,"ts":%q,"caller":"rafthttp/stream.go:1",%s}`+"\n", level, start.Add(at).Format(time.RFC3339Nano), rest)
	}
	const link = `"stream-reader-type":"stream Message","local-member-id":"a1a1a1a1a1a1a1a1","remote-peer-id":"b2b2b2b2b2b2b2b2"`
	for i := range cycles {
		at := time.Duration(i) * 10 * time.Second
		write(at, "warn", `"msg":"lost TCP streaming connection with remote peer",`+link+`,"error":"read: connection reset by peer"`)
		write(at+2*time.Second, "info", `"msg":"established TCP streaming connection with remote peer",`+link)
	}
	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(log.String())})
	if err != nil {
		t.Fatal(err)
	}
	a := r.Answer
	if a.Cause == nil || *a.Cause != "flapping-link" || a.Since == nil || *a.Since != start.Format(time.RFC3339) {
		t.Fatalf("want flapping-link since %v: %+v", start, a)
	}
	var thousands, rest int
	fmt.Sscanf(a.Headline[strings.LastIndex(strings.TrimSuffix(a.Headline, " times."), " "):], "%d,%d", &thousands, &rest)
	if n := 1000*thousands + rest; n > cycles || n < cycles-5 {
		t.Errorf("want about %d failures, and no more: %s", cycles, a.Headline)
	}
}
