package chart

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// newLink returns an exchange of entry 5 with node 2, which has a line every 2 ms at the given stages.
func newLink(stages ...stage) Link {
	link := Link{Node: "2", Skew: new(time.Duration(0))}
	for _, g := range stages {
		e := &model.Event{Time: model.Stamp(time.Hour + time.Duration(2*g)*time.Millisecond), Pos: model.Position{Line: int64(g) + 1}}
		if g < responded {
			e.Type, e.Index, e.Entries, e.Set = model.MsgApp, 4, 1, model.HasIndex|model.HasEntries
		}
		link.Lines[g], link.Counts[g] = e, 1
	}
	link.Ends[slices.Max(stages)] = link.Lines[slices.Max(stages)]
	return link
}

func outline(d *Diagram) string {
	var steps []string
	for _, s := range d.Writes[len(d.Writes)-1].Steps {
		steps = append(steps, string(s.State)+": "+join(s.Label, s.Text))
	}
	return strings.Join(append(steps, d.Finding), "\n")
}

func TestLatencyNeedsComparableClocks(t *testing.T) {
	for _, c := range []struct {
		name       string
		skew       *time.Duration
		resolution time.Duration
		want       string
	}{
		{"one clock", new(time.Duration(0)), 0, "done: MsgApp #5, 2.0 ms\ndone: MsgAppResp #5, 2.0 ms\n"},
		{"clocks that agree", new(time.Millisecond), time.Millisecond, "done: MsgApp #5 ~2 ms\ndone: MsgAppResp #5 ~2 ms\n"},
		{"clocks that differ", nil, 0, "done: MsgApp #5\ndone: MsgAppResp #5 RTT 6.0 ms\n"},
		{"whole seconds", new(time.Duration(0)), time.Second, "done: MsgApp #5\ndone: MsgAppResp #5\n"},
	} {
		link := newLink(sent, received, responded, responseReceived)
		link.Skew = c.skew

		entry := &EntryLines{Index: 5, Leader: "1", Links: []Link{link}}
		d := OfWrite(WriteInput{Group: &model.Group{}, Resolution: c.resolution, Committed: entry})
		if got := outline(d); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got\n%s\nwant\n%s", c.name, got, c.want)
		}
	}
}

// newStall returns a write of which only the send is logged, and which is judged to stop before its receipt.
func newStall(status string, x Subject) WriteInput {
	x.Stall = &model.Episode{Leader: new("1"), Index: new(uint64(5)), Ongoing: true,
		Followers: []model.Place{{Node: "2", Gate: "received", Status: status, Passed: []string{"sent"}}}}
	return WriteInput{Group: &model.Group{}, Subject: x, Stuck: &EntryLines{Index: 5, Leader: "1", Links: []Link{newLink(sent)}}}
}

func TestOnlyTheJudgeDeclaresALoss(t *testing.T) {
	const undecided = "not_logged: MsgApp #5 receipt not logged\nnot_logged: MsgAppResp not logged\n"
	for _, c := range []struct {
		name string
		in   WriteInput
		want string
	}{
		{"a trusted stage", newStall("blocked", Subject{Point: causes.NoDelivery}),
			"lost: MsgApp #5 not received\nexpected: MsgAppResp expected\nexpected: quorum expected\nexpected: commit expected\n" +
				"H3 no delivery: entry 5 not received by node 2."},
		{"an untrusted stage", newStall("unknown", Subject{OpenPoints: []string{causes.NoResponse, causes.NoDelivery}}), undecided},
		{"a withdrawn hypothesis", newStall("blocked", Subject{}), undecided},
		{"a write that is not overdue", newStall("blocked", Subject{IsWaiting: true}), "not_logged: MsgApp #5 no receipt yet\n"},
	} {
		if got := outline(OfWrite(c.in)); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got\n%s\nwant\n%s", c.name, got, c.want)
		}
	}
}

func TestLostArrowDoesNotQuoteTheRetry(t *testing.T) {
	in := newStall("blocked", Subject{Point: causes.NoDelivery})
	retry := newLink(sent, received, responded, responseReceived)
	retry.Ends[sent] = &model.Event{Pos: model.Position{Line: 99}, Message: model.Message{Type: model.MsgApp}}
	in.Stuck.Links = []Link{retry}

	if lines := OfWrite(in).Writes[0].Steps[0].Lines; len(lines) != 1 || lines[0].Line != 99 {
		t.Errorf("got %+v, want only line 99", lines)
	}
}

// The one accept among a follower's rejections answers an earlier append, and must not stand for them.
func TestRejectionsAreNotDrawnAsAnAccept(t *testing.T) {
	in := newStall("blocked", Subject{Point: causes.NoQuorum})
	in.Stuck.Links = []Link{newLink(sent, received, responded, responseReceived)}

	p := &in.Stall.Followers[0]
	p.Gate, p.Passed = "matched", gates[:]
	p.Traffic = &model.Traffic{ResponsesReceived: new(52), Rejections: 51}

	d := OfWrite(in)
	if s := d.Writes[0].Steps[1]; s.State != model.StepRejected || len(s.Lines) > 0 || !strings.Contains(d.Finding, "rejected by node 2") {
		t.Errorf("got %+v, and %q", s, d.Finding)
	}
}
