package integration

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// storedRecordings are the recordings of fixtures/real that the stores are loaded with: one of each system.
var storedRecordings = []string{
	"consul-one-way-from-leader", "etcd-dead-voters", "hraft-leader-partitioned", "nats-overloaded",
	"nomad-two-killed", "ovsdb-two-stopped", "rabbitmq-two-paused", "vault-slow-disk",
}

// A recording holds the logs of one cluster, as a log collector sees them.
type recording struct {
	name  string
	files []string
	logs  []nodeLog
}

// A nodeLog holds the lines of one node.
type nodeLog struct {
	node  string
	lines []logLine
}

// A logLine is a line that is not empty, with the time at which it was collected and its position in the file.
type logLine struct {
	text   string
	time   time.Time
	offset int
}

var lineTime = regexp.MustCompile(`(20\d\d)[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d+)?)`)

func readRecording(t *testing.T, name string) recording {
	t.Helper()
	r := recording{name: name}
	r.files, _ = filepath.Glob(filepath.Join("../../..", "fixtures", "real", name, "*.log.gz")) // the pattern is well-formed
	if len(r.files) == 0 {
		t.Fatalf("fixtures/real/%s has no logs", name)
	}
	for _, path := range r.files {
		file, err := os.Open(path)
		Must(t, err)
		defer file.Close()
		unpacked, err := gzip.NewReader(file)
		Must(t, err)
		text, err := io.ReadAll(unpacked)
		Must(t, err)
		r.logs = append(r.logs, nodeLog{strings.TrimSuffix(filepath.Base(path), ".log.gz"), collectLines(t, string(text))})
	}
	return r
}

// collectLines dates each line with the timestamp of the nearest preceding line that has one. Times never decrease.
func collectLines(t *testing.T, text string) (lines []logLine) {
	parse := func(m []string) time.Time {
		at, err := time.Parse("2006 01 02 15:04:05", strings.Join(m[1:], " "))
		Must(t, err)
		return at
	}
	var now time.Time
	offset, undated := 0, 0
	for line := range strings.Lines(text) {
		// A banner's date, such as that of the build, is no timestamp.
		if m := lineTime.FindStringSubmatch(line); m != nil && !strings.Contains(line, ", built ") && parse(m).After(now) {
			now = parse(m)
		}
		if strings.TrimSpace(line) != "" {
			lines = append(lines, logLine{strings.TrimRight(line, "\r\n"), now, offset})
			if now.IsZero() {
				undated++
			}
		}
		offset += len(line)
	}
	for i := range undated {
		lines[i].time = lines[undated].time
	}
	return lines
}

// A diagnosis is the part of a report that must not depend on how the logs were stored.
type diagnosis struct {
	ExitCode int
	Verdict  string
	Answer   struct {
		State, Cause, Headline, Since, Until string
		FailurePoint                         string `json:"failure_point"`
		Nodes                                []string
		CauseNodes                           []string `json:"cause_nodes"`
	}
}

func diagnoseLogs(t *testing.T, inputs ...string) diagnosis {
	t.Helper()
	r := Exec(t, exec.Command(Binary(t, "raftdiag"), append([]string{"analyze", "-o", "json"}, inputs...)...))
	d := diagnosis{ExitCode: r.Code}
	if err := json.Unmarshal([]byte(r.Stdout), &d); err != nil || d.Answer.Headline == "" {
		t.Fatalf("analyze %s gave no answer: %v\n%s", inputs, err, r.Stderr)
	}
	slices.Sort(d.Answer.Nodes)
	slices.Sort(d.Answer.CauseNodes)
	return d
}

// checkSameDiagnosis compares the diagnosis of the fetched logs with that of the recording's files.
func (r recording) checkSameDiagnosis(t *testing.T, fetched string) {
	t.Helper()
	if got, want := diagnoseLogs(t, fetched), diagnoseLogs(t, r.files...); !reflect.DeepEqual(got, want) {
		t.Errorf("the diagnoses differ\nfetched: %+v\nfiles:   %+v", got, want)
	}
}

// fetchCommand runs raftdiag-fetch with only the given environment, so that it finds no other server or credentials.
func fetchCommand(t *testing.T, env []string, args ...string) *exec.Cmd {
	cmd := exec.Command(Binary(t, "raftdiag-fetch"), args...)
	cmd.Env = append([]string{"HOME=" + t.TempDir()}, env...)
	return cmd
}

// checkFetchFails checks that raftdiag-fetch fails with a message that contains want, and leaves no files.
func checkFetchFails(t *testing.T, cmd *exec.Cmd, want string) {
	t.Helper()
	out := t.TempDir()
	cmd.Args = append(cmd.Args, "-o", out)
	if r := Exec(t, cmd); r.Code == 0 || !strings.Contains(r.Stderr, want) {
		t.Errorf("exit code %d, want an error with %q:\n%s", r.Code, want, r.Stderr)
	}
	if left, err := os.ReadDir(out); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}

// jsonObject is a JSON document of a collector, or the body of a request.
type jsonObject = map[string]any

func jsonLine(t *testing.T, v any) string {
	t.Helper()
	b, err := json.Marshal(v)
	Must(t, err)
	return string(b) + "\n"
}
