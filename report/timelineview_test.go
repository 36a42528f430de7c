package report_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// stuckView returns the timeline of a write whose one follower responds in vain.
func stuckView(leader, follower string) *report.TimelineView {
	write := lostResponse(leader, follower, "MsgApp")
	write.Origin = "Leader " + leader + " appended it in term 2."
	write.Places = []model.Place{{Node: follower, Traffic: &model.Traffic{ResponsesSent: new(23), ResponsesReceived: new(0)}}}

	link := report.Link{From: follower, To: leader, Type: model.MsgAppResp, Sent: 31, Delivered: 8, Lost: 19, InFlight: 4}
	return &report.TimelineView{Parts: []report.TimelinePart{{Transcript: &model.Transcript{}, Write: write, Links: []report.Link{link}}}}
}

func TestTimelineSummary(t *testing.T) {
	for _, c := range []struct {
		leader, follower string
		width            int
		want             []string
	}{
		{"1", "2", 100, []string{
			`\AEntry 5 is stuck\. Leader 1 appended it in term 2\.\n`,
			`\n  │✗──┤  reply #5 ×3 not received\n`,
			`\n  2->1 +MsgAppResp +31 +8 +19 +4 +0 of 23\n`}},
		{"1", "2", 50, []string{`reply #5 ×3 not received\n`, `31 +8 +19 +0 of 23\n`}},
		{"orders-production-europe-west-0", "orders-production-europe-west-1", 80, []string{`\n  …\S*west-1->…\S*west-0 +MsgAppResp +31 `}},
		{"\x1b[2Ja", "b\nc", 80, []string{`\A[^\x1b]*\z`}},
	} {
		var b strings.Builder
		if err := stuckView(c.leader, c.follower).WriteSummary(&b, report.Options{Width: c.width}); err != nil {
			t.Fatal(err)
		}
		for _, want := range c.want {
			if !regexp.MustCompile(want).MatchString(b.String()) {
				t.Errorf("at %d columns, no match for %s in\n%s", c.width, want, b.String())
			}
		}
	}
}

func TestTimelineShowsCounts(t *testing.T) {
	at := model.Stamp(phrase.TimeOfCount(42).UnixNano())
	view := stuckView("1", "2")
	view.Parts[0].Write.Appended = at
	view.Events = []model.Saying{{Event: &model.Event{Time: at, Node: 1}, Node: "1", Says: "starts", Times: 1}}

	var b strings.Builder
	if err := view.WriteSummary(&b, report.Options{Width: 100}); err != nil {
		t.Fatal(err)
	}
	if want := `\nEvents\n +count 42 {5}\S`; !regexp.MustCompile(want).MatchString(b.String()) {
		t.Errorf("no match for %s in\n%s", want, &b)
	}
}

func TestTimelineShortensLongIDs(t *testing.T) {
	const leader, follower = "0c0ffee0-1111-4222-8333-444455556666", "deadbea7-1111-4222-8333-444455556666"
	view := stuckView(leader, follower)
	view.Parts[0].Judged = &model.Group{Voters: []string{leader, follower}}
	view.Inputs = []model.Input{{Source: follower + ".log"}}

	var b strings.Builder
	if err := view.WriteSummary(&b, report.Options{Width: 130}); err != nil {
		t.Fatal(err)
	}
	if text := b.String(); !strings.Contains(text, "Leader 0c0ffee0 appended") || !strings.Contains(text, follower) {
		t.Errorf("want the leader's ID short, and the one that names a file whole:\n%s", text)
	}
}
