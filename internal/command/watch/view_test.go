package watch

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/model"
)

// updateOn returns the update after a diagnosis of recorded logs.
func updateOn(t *testing.T, fixture string) Update {
	t.Helper()
	w := newWatcher(Options{Inputs: []string{filepath.Join("../../../fixtures", fixture)}})
	defer w.files.close()
	w.files.scan(t.Context())
	w.recordDiagnosis(w.runDiagnosis(t.Context(), w.files.snapshot(), 0), time.Now())
	if w.look.Err != nil {
		t.Fatal(w.look.Err)
	}
	return Update{diagnosis: w.look, Settled: true}
}

// Even a narrow terminal shows the leader, the nodes that are down, and the incident with its evidence. The output never
// exceeds its width or height.
func TestView(t *testing.T) {
	stuck, well := updateOn(t, "two-of-three-dead"), updateOn(t, "all-well")
	for _, size := range [][2]int{{200, 60}, {80, 24}, {44, 16}, {30, 10}, {12, 4}, {1, 1}} {
		for _, u := range []Update{stuck, well, {}} {
			lines := renderScreen(u, []string{"a note"}, time.Now(), size[0], size[1], true)
			if len(lines) > size[1] {
				t.Errorf("%d lines on a terminal of %v", len(lines), size)
			}
			for _, l := range lines {
				if ansi.StringWidth(l) > size[0] {
					t.Errorf("%v: %q is too wide", size, l)
				}
			}
			text := ansi.Strip(strings.Join(lines, "\n"))
			if size[1] <= 10 || u.diagnosis == nil {
				continue
			}
			want := []string{"OK"}
			if u.diagnosis == stuck.diagnosis {
				want = []string{"DOWN", "node2.log:"}
				if size[1] > 16 {
					want = append(want, "2 of 3 voters are down", "nodes 1 and 3 are down", "H4 quorum", "Next step:")
				}
			}
			if size[1] > 24 {
				want = append(want, "Leader", "COMMIT")
			}
			for _, s := range want {
				if !strings.Contains(text, s) {
					t.Errorf("%v lacks %q:\n%s", size, s, text)
				}
			}
		}
	}
}

// Text of a log cannot move the cursor or begin a line of its own.
func TestHostileNames(t *testing.T) {
	u := updateOn(t, "two-of-three-dead")
	g := &u.Report.Groups[0]
	g.Group, g.Nodes[0].Node = "x\x1b[2J\ny", "n\x1b]0;t\a\r1"
	g.Answer.Headline, g.Answer.Because = "a\x1b[H\nb", "a\x1b[H\nb"
	u.Report.Answer = nil
	for _, l := range renderScreen(u, nil, time.Now(), 80, 24, false) {
		if strings.ContainsAny(l, "\x1b\n\r\a") {
			t.Errorf("%q", l)
		}
	}
	for _, x := range listIncidents(u.Report) {
		if s := (Change{Opened, x}).String(); strings.ContainsAny(s, "\x1b\n\r\a") {
			t.Errorf("%q", s)
		}
	}
}

// The screen shows no status for the members of an untested server, so the table of nodes must not either.
func TestUntestedMemberIsNotListedDown(t *testing.T) {
	outage := model.Episode{Ongoing: true, Causes: []model.Cause{{Name: "node-down", Nodes: []string{"m1"}}}}
	tested := &model.Group{Episodes: []model.Episode{outage}}
	untested := &model.Group{Episodes: tested.Episodes, IsStatusInferred: true}
	if len(downNodes(tested)) != 1 || len(downNodes(untested)) != 0 {
		t.Errorf("down: %v if tested, %v if not", downNodes(tested), downNodes(untested))
	}
}

// An incident that the first screen is not about has its own rows. A command that does not fit is left out, since a broken one
// might be copied.
func TestOtherOpenIncident(t *testing.T) {
	u := updateOn(t, "two-of-three-dead")
	const command = "etcdctl endpoint status --cluster -w table"
	u.incidents = []incident{{Groups: []string{"orders"}, Verdict: model.Degraded, Open: true, What: "Node 2 lags.", Do: command,
		Start: newestLineTime(u.Report).Add(-time.Minute), Proof: model.Where{Source: "node2.log", Line: 7}}}

	for width, step := range map[int]string{80: command, 50: "(too long for this screen; see raftdiag analyze)"} {
		_, rows, _ := strings.Cut(strings.Join(renderScreen(u, nil, time.Now(), width, 100, false), "\n"), "Other open incidents")
		want := `^IMPAIRED since [\d:]+, 60 s finding orders: Node 2 lags\. next step ` + regexp.QuoteMeta(step) + ` evidence node2\.log:7 `
		if !regexp.MustCompile(want).MatchString(strings.Join(strings.Fields(rows), " ")) {
			t.Errorf("at %d columns:%s", width, rows)
		}
	}
}
