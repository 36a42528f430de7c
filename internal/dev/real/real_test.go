package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// raftdiag builds the program from the repository around this module.
var raftdiag = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "raftdiag-test-")
	if err != nil {
		return "", err
	}
	binary := filepath.Join(dir, "raftdiag")
	cmd := exec.Command("go", "build", "-o", binary, "./cmd/raftdiag")
	cmd.Dir = "../../.."
	cmd.Env = append(os.Environ(), "GOWORK=off")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", &exec.Error{Name: strings.TrimSpace(string(out)), Err: err}
	}
	return binary, nil
})

func builtProgram(t *testing.T) string {
	t.Helper()
	binary, err := raftdiag()
	if err != nil {
		t.Fatal(err)
	}
	return binary
}

// gradeAll grades the recordings below dir, and prints the table under -v. It fails the test if a report is missing, confirms
// something false or raises a false alarm.
func gradeAll(t *testing.T, dir string) []result {
	t.Helper()
	results, err := checkAll(t.Context(), builtProgram(t), []string{dir}, false)
	if err != nil {
		t.Fatal(err)
	}
	if testing.Verbose() {
		print(t.Output(), results, false)
	}
	for _, r := range results {
		if r.grade >= confirmed {
			t.Errorf("%s: %v: %s", r.name, r.grade, r.why)
		}
	}
	return results
}

// TestFixtures grades the episodes and the answer of every checked-in recording. The false answers must be exactly
// those in known-wrong.txt.
func TestFixtures(t *testing.T) {
	const dir = "../../../fixtures/real"
	list, err := os.ReadFile(filepath.Join(dir, "known-wrong.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range compareWithKnownWrong(gradeAll(t, dir), string(list)) {
		t.Error(problem)
	}
}

// compareWithKnownWrong returns the differences between the false answers in results and list, whose lines are
// "RECORDING: reason" or comments.
func compareWithKnownWrong(results []result, list string) (problems []string) {
	wrong := map[string]result{}
	for _, r := range results {
		if gradeAnswer(r.truth, r.report.Answer) == answerFalse {
			wrong[r.name] = r
		}
	}
	for line := range strings.Lines(list) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		name, reason, _ := strings.Cut(line, ":")
		if _, ok := wrong[name]; !ok {
			problems = append(problems, name+": stale entry; remove it from known-wrong.txt")
		} else if reason == "" {
			problems = append(problems, name+": no reason in known-wrong.txt")
		}
		delete(wrong, name)
	}
	for _, name := range slices.Sorted(maps.Keys(wrong)) {
		a := wrong[name].report.Answer
		problems = append(problems, fmt.Sprintf("%s: false answer, not in known-wrong.txt: %s, %s (true cause: %s): %s",
			name, a.State, orDash(a.Cause), orDash(wrong[name].truth.Cause), a.Headline))
	}
	return problems
}

func TestCompareWithKnownWrong(t *testing.T) {
	truth := &Truth{Cause: "node-down"}
	results := []result{
		{name: "right", truth: truth, report: &reportJSON{Answer: &answer{State: "impaired", Cause: "node-down"}}},
		{name: "wrong", truth: truth, report: &reportJSON{Answer: &answer{State: "fine"}}},
	}
	if got := compareWithKnownWrong(results, "# comment\n\nwrong: reason\n"); got != nil {
		t.Errorf("an exact list has problems: %q", got)
	}
	for list, want := range map[string]string{
		"":                               "wrong: false answer",
		"wrong":                          "wrong: no reason",
		"wrong: reason\nright: reason":   "right: stale entry",
		"wrong: reason\ndeleted: reason": "deleted: stale entry",
	} {
		if got := compareWithKnownWrong(results, list); len(got) != 1 || !strings.HasPrefix(got[0], want) {
			t.Errorf("list %q: got %q, want %q", list, got, want)
		}
	}
}

// Earlier routine operations must neither raise an alarm nor hide the fault at the end of a long recording.
func TestAgedFixtures(t *testing.T) {
	results, err := checkAll(t.Context(), builtProgram(t), []string{"../../../fixtures/real/aged"}, false)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range results {
		switch a := r.report.Answer; {
		case a == nil:
			t.Errorf("%s: %s", r.name, r.why)
		case r.truth.Healthy && (a.State == "down" || a.State == "impaired"),
			!r.truth.Healthy && (a.State != "down" && a.State != "impaired" || a.Cause != r.truth.Cause && !slices.Contains(r.truth.Also, a.Cause)):
			t.Errorf("%s: %s, %s: %s", r.name, a.State, a.Cause, a.Headline)
		}
	}
}

// TestReal records and grades a few short runs of real systems. It needs no privileges, and is skipped without the module
// proxy. etcd takes minutes to compile, so its scenarios run only if it is cached, as after make real.
func TestReal(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes a minute")
	}
	list, err := match([]string{"etcd-3.6.*/healthy-plain", "etcd-3.6.*/follower-killed", "etcd-3.6.*/leader-killed", "etcd-3.6.*/two-killed", "hraft-1.7.*/leader-partitioned-reset", "hraft-1.7.*/leader-killed"})
	if err != nil {
		t.Fatal(err)
	}
	cache, err := cacheDir()
	if err != nil {
		t.Fatal(err)
	}
	list = slices.DeleteFunc(list, func(s *Scenario) bool {
		program, _, _ := strings.Cut(s.path(), "/")
		_, err := os.Stat(filepath.Join(cache, program))
		return strings.HasPrefix(program, "etcd-") && err != nil
	})
	ctx, cancel := context.WithTimeout(t.Context(), 90*time.Second)
	defer cancel()
	for _, s := range list {
		system, err := systemOf(s)
		if err != nil {
			t.Fatal(err)
		}
		if err := system.Build(ctx); err != nil {
			t.Skipf("%s cannot be built here: %v", s.path(), err)
		}
	}
	out := t.TempDir()
	t.Run("record", func(t *testing.T) {
		for _, s := range list {
			s.Warm, s.Hold, s.Tail = 3*time.Second, 8*time.Second, 5*time.Second
			t.Run(s.path(), func(t *testing.T) {
				t.Parallel()
				truth, err := record(t.Context(), s, out)
				if err != nil {
					t.Fatal(err)
				}
				if truth.Healthy && truth.FailedWrites > 0 {
					t.Errorf("%d writes failed with nothing wrong: %v", truth.FailedWrites, truth.Errors)
				}
				if s.Fault == "two-killed" && truth.Impact != "blocked" {
					t.Errorf("with two of three killed the impact is %s", truth.Impact)
				}
			})
		}
	})
	gradeAll(t, out)
}

// Scenario names are unique, and exactly the healthy scenarios lack a cause and are named "healthy".
func TestScenarios(t *testing.T) {
	seen := map[string]bool{}
	for _, s := range scenarios() {
		if seen[s.path()] {
			t.Errorf("%s is there twice", s.path())
		}
		seen[s.path()] = true
		if s.Healthy != (s.Cause == "") {
			t.Errorf("%s: healthy %t, cause %q", s.path(), s.Healthy, s.Cause)
		}
		if s.Healthy != strings.HasPrefix(s.Name(), "healthy") {
			t.Errorf("%s: healthy %t", s.path(), s.Healthy)
		}
	}
}

func TestJudge(t *testing.T) {
	text := func(s string) *string { return &s }
	report := func(verdict string, impact string, point *string, causes ...string) *reportJSON {
		e := episodeJSON{Impact: impact, FailurePoint: point}
		for _, c := range causes {
			e.Causes = append(e.Causes, causeJSON{Name: c, Nodes: []string{"42"}})
		}
		return &reportJSON{Verdict: &verdict, Groups: []groupJSON{{Verdict: verdict, Episodes: []episodeJSON{e}}}}
	}
	dead := &Truth{Cause: "node-down", Also: []string{"quorum-lost"}, Points: []string{"no-quorum"}, Impact: "blocked", Nodes: []string{"node2"},
		Members: map[string]Member{"node2": {Name: "b", ID: "2a"}}}
	mild := &Truth{Cause: "node-down", Points: []string{"no-quorum"}, Impact: "none"}
	healthy := &Truth{Healthy: true, Also: []string{"node-restart"}}
	for _, c := range []struct {
		name   string
		truth  *Truth
		report *reportJSON
		want   grade
	}{
		{"the first cause is true", dead, report("fault", "blocked", text("no-quorum"), "node-down"), right},
		{"it is called from the other side", dead, report("fault", "blocked", text("no-quorum"), "quorum-lost"), right},
		{"the third is true", dead, report("fault", "blocked", nil, "partition", "slow-disk", "node-down"), within3},
		{"the fourth is true", dead, report("undecided", "blocked", nil, "partition", "slow-disk", "tls-failure", "node-down"), other},
		{"nothing is said", dead, report("undecided", "blocked", nil), silent},
		{"another point is confirmed", dead, report("fault", "blocked", text("apply-stalled"), "node-down"), confirmed},
		{"a fault of another cause", dead, report("fault", "blocked", text("no-quorum"), "slow-disk"), confirmed},
		{"a point is confirmed and no write was lost", mild, report("fault", "none", text("no-quorum"), "node-down"), confirmed},
		{"degraded by its cause", mild, report("degraded", "none", nil, "node-down"), right},
		{"unsafe", dead, report("unsafe", "blocked", nil, "node-down"), confirmed},
		{"healthy is quiet", healthy, report("healthy", "none", nil), right},
		{"healthy, degraded by a restart that was", healthy, report("degraded", "none", nil, "node-restart"), right},
		{"healthy, degraded by what was not", healthy, report("degraded", "none", nil, "slow-disk"), falseAlarm},
		{"healthy, a fault", healthy, report("fault", "blocked", text("no-leader")), falseAlarm},
		{"nothing was read", healthy, &reportJSON{}, failed},
	} {
		if got := judge(c.truth, c.report); got.grade != c.want {
			t.Errorf("%s: %v, not %v: %s", c.name, got.grade, c.want, got.why)
		}
	}
	if res := judge(dead, report("fault", "blocked", text("no-quorum"), "node-down")); !res.nodes {
		t.Error("42 is not known as the node with id 2a")
	}
}

// TestShape keeps lines of different systems comparable.
func TestShape(t *testing.T) {
	for line, want := range map[string]string{
		`{"level":"warn","ts":"2026-01-02T03:04:05.678901Z","caller":"x.go:1","msg":"lost 8e9e05c52164694d","error":"EOF"}`: "warn: lost ID: EOF",
		`2026-01-02T03:04:05.678Z [WARN]  raft: failed to contact: server-id=b time=512ms`:                                  "[WARN] raft: failed to contact: server-id=b time=Nms",
		`[123] 2026/01/02 03:04:05.678901 [INF] 127.0.0.1:4222 - rid:7 - Route connection created`:                          "[INF] ADDR - rid:N - Route connection created",
	} {
		s := shapeOf(line)
		if s.text != want {
			t.Errorf("%q, not %q", s.text, want)
		}
		if s.at.IsZero() {
			t.Errorf("no time in %q", line)
		}
	}
}
