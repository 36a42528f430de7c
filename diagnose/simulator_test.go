package diagnose_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// A simulation writes the trace of three nodes, with a heartbeat at each tick.
type simulation struct {
	strings.Builder
	ids   [3]string
	clock func(tick, line int) any
	tick  int
	lines int
}

func (s *simulation) event(node int, kind, fields string, args ...any) {
	at, _ := json.Marshal(s.clock(s.tick, s.lines))
	s.lines++
	fmt.Fprintf(s, `{"time":%s,"node":%q,"kind":%q,%s}`+"\n", at, s.ids[node], kind, fmt.Sprintf(fields, args...))
}

func (s *simulation) send(from, to, term int, kind, fields string, isLost bool) {
	header := fmt.Sprintf(`"type":%q,"from":%q,"to":%q,"term":%d,%s`, kind, s.ids[from], s.ids[to], term, fields)
	s.event(from, "sent", "%s", header)
	if !isLost {
		s.event(to, "received", "%s", header)
	}
}

// run commits entry 1. With a fault, entry 2 is then "unsent", or "lost" under three leaders in turn.
func (s *simulation) run(fault string) {
	for n := range s.ids {
		s.event(n, "boot", `"term":0,"config":{"voters":[%q,%q,%q]}`, s.ids[0], s.ids[1], s.ids[2])
	}
	for leader := range cmp.Or(map[string]int{"lost": 3}[fault], 1) {
		term := leader + 1
		broadcast := func(kind, request, response string, isLost bool) {
			s.tick++
			for _, n := range []int{(leader + 1) % 3, (leader + 2) % 3} {
				s.send(leader, n, term, kind, request, isLost)
				if !isLost {
					s.send(n, leader, term, kind+"Resp", response, false)
				}
			}
		}
		broadcast("MsgVote", `"entries":0`, `"reject":false`, false)
		if term == 1 {
			s.event(leader, "proposed", `"term":1,"index":1`)
			broadcast("MsgApp", `"index":0,"entries":1,"commit":0`, `"index":1,"reject":false`, false)
		}
		for beat := range 40 {
			broadcast("MsgApp", `"index":1,"entries":0,"commit":1`, `"index":1,"reject":false`, false)
			for n := 0; n < 3 && beat+leader == 0; n++ {
				s.event(n, "entry", `"term":1,"index":1`)
			}
			if beat == 1 && fault != "" {
				s.event(leader, "proposed", `"term":%d,"index":2`, term)
			}
			if beat >= 1 && fault == "lost" {
				broadcast("MsgApp", `"index":1,"entries":1,"commit":1`, "", true)
			}
		}
	}
}

func diagnoseText(t *testing.T, text string) *model.Report {
	t.Helper()
	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(text)})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func tickCount(tick, _ int) any { return tick }

func TestSimulators(t *testing.T) {
	clocks := map[string]func(tick, line int) any{
		"ticks":         tickCount,
		"from 1970":     func(tick, _ int) any { return time.UnixMilli(int64(50 * tick)).UTC() },
		"without sleep": func(_, line int) any { return time.Unix(1.7e9, int64(1013*line)).UTC() },
		"standing":      func(int, int) any { return time.Unix(1.7e9, 123456789).UTC() },
	}
	for name, clock := range clocks {
		for _, ids := range sweep.Every(2, [][3]string{{"10.0.0.1:7000", "east", "n3"}, {"1", "2", "3"}}) {
			for fault, want := range map[string]string{"": "fine", "unsent": "down no-broadcast", "lost": "down no-delivery"} {
				s := simulation{ids: ids, clock: clock}
				s.run(fault)
				r := diagnoseText(t, s.String())
				got := string(r.Answer.State)
				for _, e := range r.Groups[0].Episodes { // one, however many leaders it outlasts
					got += " " + *cmp.Or(e.FailurePoint, &e.Summary)
				}
				if got != want {
					t.Errorf("%s, %v: got %q, want %q", name, ids, got, want)
				}
				if text, _ := json.Marshal(r); strings.Contains(string(text), model.HashName(ids[1]).String()) {
					t.Errorf("%s, %s: the report has a hashed ID", name, fault)
				}
			}
		}
	}
}

func TestTwoClustersInOneLog(t *testing.T) {
	s := simulation{ids: [3]string{"1", "2", "3"}, clock: tickCount}
	s.run("")
	s.ids = [3]string{"11", "12", "13"}
	s.run("unsent")
	r := diagnoseText(t, s.String())
	if len(r.Groups) != 2 || r.Groups[0].Verdict != model.Healthy || r.Answer.Group != "nodes-11-12-13" {
		t.Errorf("%d groups; %s: %s", len(r.Groups), r.Answer.Group, r.Answer.Headline)
	}
}

func TestInvalidLinesProveNothing(t *testing.T) {
	s := simulation{ids: [3]string{"1", "2", "3"}, clock: tickCount}
	s.run("lost")
	r := diagnoseText(t, strings.ReplaceAll(s.String(), `"MsgApp`, `"Replicate`))
	if r.Answer.FailurePoint != nil {
		t.Errorf("got %s", r.Answer.Headline)
	}
}
