package diagnose_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func screenOf(t *testing.T, fixture string) *screen.Screen {
	t.Helper()
	r, err := diagnose.Files(t.Context(), "../fixtures/"+fixture+"/node*.log*")
	if err != nil {
		t.Fatal(err)
	}
	return screen.New(r, r.Answer, &r.Groups[0], screen.Options{Arguments: "logs/"})
}

// A stage passes only where lines show it working. The counts are those of the fixtures' lines after the stall begins.
func TestScreenRows(t *testing.T) {
	for fixture, want := range map[string]struct{ marks, failure string }{
		"all-well":              {"✓✓✓✓✓", ""},
		"appends-lost":          {"✓-✗--", "received 0 of"},
		"answers-not-sent":      {"✓✗✓--", "sent none"},
		"answers-lost":          {"✓✓✗--", "leader 1 received 0 of 54 MsgAppResp; heartbeats arrive"},
		"appends-rejected":      {"✓✓✓✗-", "1 of 3 voters acknowledged entry 5; 106 MsgApp rejected"},
		"two-of-three-dead":     {"✓--✗-", "nodes 1 and 3 are down"},
		"leader-log-regressed":  {"✓✓✓✓✗", "is still"},
		"elections-never-end":   {"✗-----", "26 MsgVote sent, no leader elected"},
		"state-machine-blocked": {"✓✓✓✓✓✗", "node 2 applied up to 5 of 13"},
	} {
		s, marks, failure := screenOf(t, fixture), "", ""
		for _, h := range s.Hypotheses {
			marks += h.Mark.Glyph()
			if h.Mark == screen.Failed {
				failure = h.Counts
			}
		}
		if marks != want.marks || !strings.Contains(failure, want.failure) || s.Members != nil {
			t.Errorf("%s: got %+v", fixture, s.Hypotheses)
		}
	}
}

func TestScreenWithoutMessages(t *testing.T) {
	s := screenOf(t, "real/etcd-two-killed")
	if s.Hypotheses != nil || len(s.Members.Rows) != 3 || s.Next.IsDestructive || len(s.Pointers) != 1 || !s.Pointers[0].IsDestructive {
		t.Fatalf("got %+v", s)
	}
	if text := s.Pointers[0].Text; !strings.HasPrefix(text, "If m1 and m3 are permanently lost") ||
		!strings.Contains(text, "Loses the last writes") {
		t.Errorf("the pointer lacks its condition or its loss: %s", text)
	}
	var first, again any
	var decoded screen.Screen
	data, _ := json.Marshal(s)
	if err := json.Unmarshal(data, &decoded); err != nil {
		t.Fatal(err)
	}
	encoded, _ := json.Marshal(decoded)
	if json.Unmarshal(data, &first) != nil || json.Unmarshal(encoded, &again) != nil || !reflect.DeepEqual(first, again) {
		t.Errorf("JSON changes the screen: %s", data)
	}
	if s := screenOf(t, "real/etcd-two-killed-healed"); !strings.HasPrefix(s.Headline, "No leader for 13 s from 16:07:38 UTC") ||
		s.Next != nil {
		t.Errorf("a past incident: %+v", s)
	}
}

// A violation that breaks the quorum arithmetic is no missing majority: the messages of the steps before it still count.
func TestStepsBeforeAViolationAreCounted(t *testing.T) {
	r, err := diagnose.Files(t.Context(), "../fixtures/appends-rejected/node*.log*")
	if err != nil {
		t.Fatal(err)
	}
	g := &r.Groups[0]
	e := &g.Episodes[*r.Answer.Episode]
	e.Followers, g.Violations = nil, []model.Violation{{Name: e.Causes[0].Name}}
	e.Causes[0].Nodes = []string{*e.Leader}
	hypotheses.Decide(r)

	marks := ""
	for _, h := range screen.New(r, r.Answer, g, screen.Options{}).Hypotheses {
		marks += h.Mark.Glyph()
	}
	if marks != "✓✓✓✗-" {
		t.Errorf("got %s", marks)
	}
}

// An error is shown once: not again as the note of its own quote, nor as the line of another layer.
func TestErrorIsNotRepeated(t *testing.T) {
	if x := screen.Quote(model.Quote{Text: "probe failed: certificate has expired or is…", Says: "certificate has exp..."}, ""); x.Note != "" {
		t.Errorf("the note repeats the quote: %+v", x)
	}
	s := screenOf(t, "real/etcd-log-corrupt")
	if !strings.Contains(fmt.Sprint(s.Evidence), "crc mismatch") || strings.Contains(fmt.Sprint(s.Notes), "crc mismatch") {
		t.Errorf("want the error in the evidence only, got %+v and %+v", s.Evidence, s.Notes)
	}
}
