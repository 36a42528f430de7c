package main_test

import (
	"bytes"
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"
)

// Lines of other programs with odd timestamps change neither the answer nor the time range of a log.
func TestStrayTimestamps(t *testing.T) {
	for _, name := range []string{"consul-leader-killed", "nats-leader-paused", "rabbitmq-two-killed"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			logs, _ := readRecording(t, name)
			want := summarizeRun(t, logs)
			for i := range logs {
				logs[i].Data = addStrayLines(t, logs[i].Data)
			}
			if got := summarizeRun(t, logs); !slices.Equal(got, want) {
				t.Errorf("with stray timestamps %q, without %q", got, want)
			}
		})
	}
}

// summarizeRun returns the state, the cause, and the start and end of each log.
func summarizeRun(t *testing.T, logs []txtar.File) []string {
	t.Helper()
	d := analyze(t, caseFile{files: logs}.write(t), nil, ".")
	if d.report == nil || d.report.Answer == nil {
		t.Fatalf("no answer: %s", d.stderr)
	}
	summary := []string{string(d.report.Answer.State), *cmp.Or(d.report.Answer.Cause, new(""))}
	for _, in := range d.report.Inputs {
		summary = append(summary, *in.First, max(*in.Last, in.LastLine))
	}
	return summary
}

// addStrayLines adds dates of 1970 at the start and in the middle, a line in another time zone, and a later date at the end.
func addStrayLines(t *testing.T, log []byte) []byte {
	t.Helper()
	stamps := wholeSeconds.FindAllIndex(log, -1)
	at := stamps[len(stamps)/2]
	s := log[at[0]:at[1]]
	now, err := time.Parse("2006"+string(s[4])+"01"+string(s[7])+"02"+string(s[10])+time.TimeOnly, string(s))
	if err != nil {
		t.Fatal(err)
	}
	const epoch = "1970-01-01 00:00:01 clock helper started\n"
	middle := bytes.LastIndexByte(log[:at[0]], '\n') + 1
	zoned := now.In(time.FixedZone("", 2*3600)).Format(time.RFC3339) + " backup finished\n"
	later := now.AddDate(0, 0, 40).Format(time.RFC3339) + " next backup\n"
	return slices.Concat([]byte(epoch), log[:middle], []byte(epoch+zoned), log[middle:], []byte(later))
}
