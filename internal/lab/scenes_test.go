package lab_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
)

// Each case of testdata/scenes has lines in the notation of testdata/audit.txt, and what the timeline command draws for them.
func TestScenes(t *testing.T) {
	var x *telling
	datadriven.RunTest(t, "testdata/scenes", func(t *testing.T, d *datadriven.TestData) string {
		if d.Input != "" {
			x = newTelling(t, playAudit(strings.Split(d.Input, "\n"), "+").files())
			x.compare()
		}

		width, n, at := 80, 0, ""
		d.MaybeScanArgs(t, "width", &width)
		d.MaybeScanArgs(t, "n", &n)
		d.MaybeScanArgs(t, "at", &at)

		var b strings.Builder
		o := report.Options{Width: width}
		switch d.Cmd {
		case "term":
			view, err := x.logs.DescribeTerm(x.report, x.logs.Timelines.Build(""), model.Term(n))
			if err != nil {
				return err.Error()
			}
			x.must(view.Write(&b, o))
		case "line":
			position, err := diagnose.ParsePosition(at)
			x.must(err)
			line, err := x.logs.FindLine(position)
			x.must(err)
			x.must(x.logs.DescribeLine(x.report, line, false).Write(&b, o))
		case "index":
			outcome, _, _ := strings.Cut(x.drawTimeline(model.Index(n), width), "\n\n")
			return outcome
		default:
			drawing, _, _ := strings.Cut(x.drawTimeline(0, width), "\n  LINK")
			b.WriteString(drawing)
		}
		return strings.ReplaceAll(strings.TrimPrefix(b.String(), "\n"), "\n\n", "\n")
	})
}

func TestSceneOfStress(t *testing.T) {
	const journal = `{"schema":"raftdiag/stress/v1","time":"2026-03-02T08:00:00Z","what":"began","processes":["node1","node2","node3"]}
{"time":"2026-03-02T08:00:02Z","what":"step","step":"follower-restart"}
{"time":"2026-03-02T08:00:02.5Z","what":"killed","processes":["node3"]}
{"time":"2026-03-02T08:00:03Z","what":"started","processes":["node3"]}
{"time":"2026-03-02T08:00:05Z","what":"ended","outcome":"lost","summary":"1 acknowledged write was lost."}
`
	for _, last := range []string{"0", "3"} { // with a broken rule, and without
		s := playAudit([]string{"serve 3", "wait 1", "3 starting node: term=1 last_index=" + last, "idle 2"}, "+")
		x := newTelling(t, append(s.files(), simlog.File{Name: "journal.jsonl", Data: []byte(journal)}))
		if text := x.drawTimeline(0, 80); strings.Count(text, "│   │   ■  is killed by the step follower-restart") != 1 {
			t.Errorf("the kill is not drawn once on node 3:\n%s", text)
		}
	}
}

// serveSlowly makes writes that commit through node 2. Each follower takes some time to respond.
func (s *script) serveSlowly(writes int, second, third time.Duration) *script {
	for range writes {
		s.propose()
		for _, n := range s.followers {
			s.deliver(1, n, "type=AppendEntries term=1 prev_log_index=%d prev_log_term=1 entries=1 commit=%d", s.last-1, s.commit)
		}
		s.now += second
		s.deliver(2, 1, "type=AppendEntriesReply term=1 success=true")
		s.commitOn(s.last, 1)
		s.log(1, "proposal done", "index=%d", s.last)
		s.now += third
		s.deliver(3, 1, "type=AppendEntriesReply term=1 success=true")
		s.idle(1)
		s.commitOn(s.last, s.followers...)
	}
	return s
}

func TestLatencyExplainsSlowWrites(t *testing.T) {
	want := func(x *telling, text string, isWanted bool) {
		t.Helper()
		if screen := render(t, x.report, "screen"); strings.Contains(screen, text) != isWanted {
			t.Errorf("want %q: %t\n%s", text, isWanted, screen)
		}
	}

	s := newScript().serve(6).serveSlowly(4, scriptBeat, 0)
	calm := time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC).Add(s.now)
	x := newTelling(t, s.serve(6).files())
	want(x, "4 slow writes took a median of 208 ms: 97% is the follower's time to respond on node 2.", true)
	want(x, "no commit waited", false)

	x.logs.Between(x.report, model.Stamp(calm.UnixNano()), model.NoStamp)
	want(x, "over 6 writes in the time range. Largest step", true)

	want(newTelling(t, newScript().serve(6).serveSlowly(3, 0, scriptBeat).files()), "Follower 3 took a median of 206 ms for 3", true)
	want(newTelling(t, newScript().serve(6).serveSlowly(2, 0, scriptBeat).files()), "Follower 3", false)
}

func TestOvertakingIsNoClockStep(t *testing.T) {
	s := newScript().serve(2)
	for range 6 {
		const request = "type=AppendEntries term=1 prev_log_index=%d prev_log_term=1 entries=%d commit=%[1]d peer=%[3]d"
		s.serve(1)
		for range 2 {
			s.now += scriptBeat
			s.log(1, "sending message", request, s.last, 0, 2)
			s.log(1, "sending message", request, s.last, 1, 2)
			s.log(2, "received message", request, s.last, 1, 1)
			s.log(2, "received message", request, s.last, 0, 1)
		}
	}

	for _, c := range analyze(t, "overtaking", s.files()).Groups[0].Ledgers.Clocks {
		if c.Steps > 0 || c.Grade == "contradictory" {
			t.Errorf("got %+v", c)
		}
	}
}

func TestFollowerWithoutRoleLines(t *testing.T) {
	if n := analyze(t, "no-roles", newScript().serve(2).files()).Groups[0].Nodes[1]; n.Role != model.Follower.String() {
		t.Errorf("node %s has the role %s", n.Node, n.Role)
	}
}

func TestSceneQuotesErrorsSafely(t *testing.T) {
	const failure = `1 proposal failed: index=4 error="timeout \x1b[2J ` + "```" + ` postgres://kv:hunter2secret@db.corp.example.com/kv"`
	s := newScript().serve(3)
	s.stall(8, func() { s.perform(strings.Replace(failure, "index=4", fmt.Sprint("index=", s.last), 1)) })
	x := newTelling(t, s.files())

	var markdown strings.Builder
	x.must(report.PostMortem(&markdown, x.report, report.Options{Scenes: &x.scenes}))
	for _, text := range []string{x.drawTimeline(0, 200), markdown.String(), fmt.Sprint(x.readPage().Scenes)} {
		if !strings.Contains(text, "write times out") || strings.Contains(text, "hunter2") || strings.Contains(text, "\x1b") {
			t.Errorf("the error is missing, or quoted as it is:\n%s", text)
		}
	}
	if text := fmt.Sprint(*redact.Copy(redact.New("key"), &x.scenes)); strings.Contains(text, "db.corp") {
		t.Errorf("the host is not redacted:\n%s", text)
	}
}

func TestChangedReplyIsNoRejection(t *testing.T) {
	s := newScript()
	s.propose()
	for range 30 {
		s.now += scriptBeat
		for _, line := range []string{"1>N append term=1 prev=0/0 entries=1 commit=0", "N-1 accept term=1", "1<N reject term=1"} {
			s.perform(strings.Replace(line, "N", "2", 1))
			s.perform(strings.Replace(line, "N", "3", 1))
		}
	}

	x := newTelling(t, s.files())
	isMarked := func(s model.SceneStep) bool { return s.Wrong == "success=false" && s.From == "1" }
	if text := x.drawTimeline(0, 80); strings.Contains(text, "rejected") || !slices.ContainsFunc(x.scenes[0].Steps, isMarked) {
		t.Errorf("got:\n%s", text)
	}
}
