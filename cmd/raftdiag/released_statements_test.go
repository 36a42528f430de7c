package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// The logs in statements/ are of simulated clusters that log the statements of 0.9's manual: a Raft of its own, and etcd's raft v3.6
// and v3.7, whole or as DescribeMessage, under slog's three handlers. Those in stages/ have arbitrary texts, so that only mapping.yaml
// gives them a meaning. Each name ends with its fault, and NAME.events.gz is what the binary of 0.9 read. Never write them again.
const releasedStatements = "testdata/released/d687a033"

func TestReleasedStatements(t *testing.T) {
	checkReleasedLogs(t, releasedFolder(t, releasedStatements, "statements"), 33)
	checkReleasedLogs(t, releasedFolder(t, releasedMappings, "statements"), 8)
}

func TestReleasedStages(t *testing.T) {
	checkReleasedLogs(t, releasedFolder(t, releasedStatements, "stages"), 5, "--format-file", "mapping.yaml")
}

func TestReleasedAdditions(t *testing.T) {
	checkReleasedLogs(t, releasedFolder(t, releasedStress, "additions"), 2)
	checkReleasedLogs(t, releasedFolder(t, releasedClients, "additions"), 1)
	checkReleasedLogs(t, releasedFolder(t, releasedPowerLoss, "additions"), 1)
}

// The log in zero/ counts its entries from 0, and has arbitrary words for the lines of a program on a library. The binary of 0.13
// wrote its events, which have counts_from_zero and minus_one.
func TestReleasedCountFromZero(t *testing.T) {
	dir := releasedFolder(t, releasedPowerLoss, "zero")
	checkReleasedLogs(t, dir, 1, "--format-file", "mapping.yaml")

	const events = "words-h5.events.gz"
	result := Run(t, dir, nil, "analyze", events)
	if result.Code != 1 || !bytes.Contains(result.Out, []byte("did not commit entry 0,")) {
		t.Errorf("got exit code %d, want H5 at entry 0: %s%s", result.Code, result.Out, result.Err)
	}
}

func releasedFolder(t *testing.T, release, name string) string {
	dir, err := filepath.Abs(filepath.Join(release, name))
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// checkReleasedLogs checks that the count logs in dir keep their events and their answers.
func checkReleasedLogs(t *testing.T, dir string, count int, flags ...string) {
	logs, err := filepath.Glob(filepath.Join(dir, "*.log.gz"))
	if err != nil || len(logs) != count {
		t.Fatalf("got %d logs, want %d: %v", len(logs), count, err)
	}

	points := map[string]string{"healthy": "", "h1": "no-broadcast", "h2": "no-response", "h3": "no-delivery", "h4": "no-quorum",
		"h5": "no-commit-advance"}
	for _, log := range sweep.Every(5, logs) {
		name := strings.TrimSuffix(filepath.Base(log), ".log.gz")
		t.Run(name, func(t *testing.T) {
			read := Run(t, dir, nil, append([]string{"events", log}, flags...)...)
			compareReleasedEvents(t, read.Out, readUnpacked(t, filepath.Join(dir, name+".events.gz")))

			state, point, code := model.Down, points[name[strings.LastIndexByte(name, '-')+1:]], 1
			if point == "" {
				state, code = model.Fine, 0
			}

			result := Run(t, dir, nil, append([]string{"analyze", "-o", "json", log}, flags...)...)
			var r model.Report
			if err := json.Unmarshal(result.Out, &r); err != nil {
				t.Fatalf("%v: %s", err, result.Err)
			}
			if a := r.Answer; a.State != state || *cmp.Or(a.FailurePoint, new("")) != point || result.Code != code {
				t.Errorf("got %s with exit code %d: %s; want %s %s", a.State, result.Code, a.Headline, state, point)
			}
		})
	}
}

// compareReleasedEvents wants the same events with the same value in each field that the line states. A later release may add fields.
func compareReleasedEvents(t *testing.T, got, want []byte) {
	t.Helper()
	gotLines, wantLines := slices.Collect(bytes.Lines(got)), slices.Collect(bytes.Lines(want))
	if len(gotLines) != len(wantLines) {
		t.Errorf("got %d events, want %d", len(gotLines), len(wantLines))
	}

	for i := range min(len(gotLines), len(wantLines)) {
		var is, was map[string]any
		if err := errors.Join(json.Unmarshal(gotLines[i], &is), json.Unmarshal(wantLines[i], &was)); err != nil {
			t.Fatal(err)
		}

		inferred, _ := was["inferred"].([]any)
		for key, value := range was {
			isStated := key != "source" && key != "inferred" && !slices.Contains(inferred, any(key))
			if isStated && !reflect.DeepEqual(is[key], value) {
				t.Errorf("%s differs:\ngot  %swant %s", key, gotLines[i], wantLines[i])
				return
			}
		}
	}
}

// The logs in statements/ are of a scripted cluster that logs every statement and type of 0.10, in three notations. Those in meanings/
// have arbitrary words for the same lines, and keys/ uses the other keys of a mapping. The binary of 0.10 wrote NAME.events.gz and
// check/NAME.json.gz. Never write them again.
const releasedMappings = "testdata/released/6f844bd9"

func TestReleasedMapping(t *testing.T) {
	checkReleasedLogs(t, releasedFolder(t, releasedMappings, "meanings"), 3, "--format-file", "mapping.yaml")

	dir := releasedFolder(t, releasedMappings, "keys")
	read := Run(t, dir, nil, "events", "box1.log", "--format-file", "mapping.yaml")
	compareReleasedEvents(t, read.Out, countFromZero(readUnpacked(t, filepath.Join(dir, "box1.events.gz"))))
}

// countFromZero returns the events of a mapping with first_index: 0 with each index as it was logged. The release wrote them one higher.
// An event has no negative index.
func countFromZero(events []byte) []byte {
	field := regexp.MustCompile(`,"(index|match|commit)":(\d+)`)
	return field.ReplaceAllFunc(events, func(text []byte) []byte {
		parts := field.FindSubmatch(text)
		n, _ := strconv.Atoi(string(parts[2]))
		if n == 0 {
			return nil
		}
		return fmt.Appendf(nil, `,"%s":%d`, parts[1], n-1)
	})
}

func TestReleasedCheck(t *testing.T) {
	dir := releasedFolder(t, releasedMappings, ".")
	for name, inputs := range map[string]string{
		"statements": "statements/json-healthy.log.gz",
		"mistaken":   "check/mistaken.log.gz",
		"mapping":    "meanings/all-healthy.log.gz --format-file meanings/mapping.yaml",
	} {
		got := Run(t, dir, nil, strings.Fields("check -o json "+inputs)...).Out
		want := readUnpacked(t, filepath.Join(dir, "check", name+".json.gz"))

		var is, was any
		if err := errors.Join(json.Unmarshal(got, &is), json.Unmarshal(want, &was)); err != nil {
			t.Fatal(err)
		}
		if !keepsFields(is, was, "", changingFields) {
			t.Errorf("%s: got\n%s\nwant the fields of\n%s", name, got, want)
		}
	}
}

// changingFields are those of check that have wording, or count the rules of a release. Only their type is stable.
var changingFields = []string{"text", "remedy", "otherwise", "where", "adds", "code", "read", "rules", "testable"}

// keepsFields reports whether is has all fields and items of was, which is the value of key. A later release may add more,
// and change the values of the keys in changing.
func keepsFields(is, was any, key string, changing []string) bool {
	if reflect.TypeOf(is) != reflect.TypeOf(was) {
		return false
	}

	switch was := was.(type) {
	case map[string]any:
		for name, value := range was {
			if kept, ok := is.(map[string]any)[name]; !ok || !keepsFields(kept, value, name, changing) {
				return false
			}
		}
	case []any:
		for _, item := range was {
			if !slices.ContainsFunc(is.([]any), func(kept any) bool { return keepsFields(kept, item, key, changing) }) {
				return false
			}
		}
	default:
		return is == was || slices.Contains(changing, key)
	}
	return true
}
