package main_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/model"
)

const recordings = "../../fixtures/real"

// Neither a date in a banner nor a quiet week before the fault changes a diagnosis. The sample has recordings of systems
// that do not log their election timeout.
func TestAge(t *testing.T) {
	for _, name := range []string{"consul-leader-killed", "consul-follower-paused", "hraft-leader-killed", "nats-leader-paused",
		"nomad-leader-killed", "ovsdb-crash-loop", "rabbitmq-two-killed"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			logs, fault := readRecording(t, name)
			whole, banner, week := diagnoseAged(t, logs, fault)
			if whole.verdict == model.Healthy || banner != whole || week != whole {
				t.Errorf("as recorded %v, with a banner %v, after a week %v", whole, banner, week)
			}
		})
	}
}

// TestAge for all recordings of a fault. Shifting the first lines by a week also shifts errors that precede the fault in
// some recordings, so 5 % may differ, but none may become healthy.
func TestAgeOfAllRecordings(t *testing.T) {
	program.OnlyLong(t)
	paths, err := filepath.Glob(filepath.Join(recordings, "*", "truth.json"))
	if err != nil {
		t.Fatal(err)
	}
	total, differ := 0, 0
	for _, path := range paths {
		name := filepath.Base(filepath.Dir(path))
		logs, fault := readRecording(t, name)
		if fault.IsZero() || len(logs) == 0 {
			continue
		}
		whole, banner, week := diagnoseAged(t, logs, fault)
		if whole.verdict == model.Healthy {
			continue
		}
		total++
		if banner != whole || week.verdict == model.Healthy {
			t.Errorf("%s: as recorded %v, with a banner %v, after a week %v", name, whole, banner, week)
		}
		if week != whole {
			differ++
			t.Logf("%s: as recorded %v, after a week %v", name, whole, week)
		}
	}
	if total < 200 || differ*20 > total {
		t.Errorf("after a week, %d of %d recordings have another diagnosis", differ, total)
	}
}

// readRecording returns the logs of a recording and when its fault began, zero if it has none.
func readRecording(t *testing.T, name string) (logs []txtar.File, fault time.Time) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("read %s: %v", name, err)
		}
	}
	var truth struct {
		Healthy bool
		Start   time.Time
	}
	data, err := os.ReadFile(filepath.Join(recordings, name, "truth.json"))
	must(err)
	must(json.Unmarshal(data, &truth))
	paths, err := filepath.Glob(filepath.Join(recordings, name, "node*.log.gz"))
	must(err)
	for _, path := range paths {
		data, err := os.ReadFile(path)
		must(err)
		r, err := gzip.NewReader(bytes.NewReader(data))
		must(err)
		data, err = io.ReadAll(r)
		must(err)
		logs = append(logs, txtar.File{Name: strings.TrimSuffix(filepath.Base(path), ".gz"), Data: data})
	}
	if truth.Healthy {
		return logs, time.Time{}
	}
	return logs, truth.Start
}

// A headline is the verdict of a report and its first cause.
type headline struct {
	verdict model.RunVerdict
	cause   string
}

// diagnoseAged diagnoses logs three ways: unchanged, after a banner with an old date, and with all lines up to three seconds
// before the fault dated a week earlier.
func diagnoseAged(t *testing.T, logs []txtar.File, fault time.Time) (whole, banner, week headline) {
	t.Helper()
	diagnose := func(change func([]byte) []byte) headline {
		files := slices.Clone(logs)
		for i := range files {
			files[i].Data = change(files[i].Data)
		}
		return headlineOf(t, analyze(t, caseFile{files: files}.write(t), nil, "."))
	}
	return diagnose(bytes.Clone),
		diagnose(func(log []byte) []byte {
			return append([]byte("            Build Date: '2024-10-29 19:04:05 +0000 UTC'\n"), log...)
		}),
		diagnose(func(log []byte) []byte {
			return shiftTimestamps(log, fault.Add(-3*time.Second).Truncate(time.Second), -7*24*time.Hour)
		})
}

// headlineOf prefers the cause of an episode with a failure point.
func headlineOf(t *testing.T, d diagnosis) headline {
	t.Helper()
	if d.report == nil || d.report.Verdict == nil {
		t.Fatalf("no verdict: %s", d.stderr)
	}
	g := headline{verdict: *d.report.Verdict}
	for _, group := range d.report.Groups {
		for _, e := range group.Episodes {
			switch {
			case len(e.Causes) == 0:
			case e.FailurePoint != nil:
				return headline{g.verdict, e.Causes[0].Name}
			case g.cause == "":
				g.cause = e.Causes[0].Name
			}
		}
	}
	return g
}

var wholeSeconds = regexp.MustCompile(`20\d\d[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d`)

// shiftTimestamps shifts the timestamps that precede until.
func shiftTimestamps(log []byte, until time.Time, by time.Duration) []byte {
	return wholeSeconds.ReplaceAllFunc(log, func(s []byte) []byte {
		layout := "2006" + string(s[4]) + "01" + string(s[7]) + "02" + string(s[10]) + "15:04:05"
		at, err := time.Parse(layout, string(s))
		if err != nil || !at.Before(until) {
			return s
		}
		return []byte(at.Add(by).Format(layout))
	})
}
