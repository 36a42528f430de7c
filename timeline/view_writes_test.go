package timeline

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// elected makes node 1 the leader of two voters, with entry 4 committed. Node 2's clock is 50 s ahead.
const elected = `
1 0 boot term=1 voters=1,2
1 .001 role role=Leader term=1
1 .002 log last=4
2 50.001 boot term=1 voters=1,2
`

// expand writes out the messages of a case. "1 .1 > 4+1" is an append of one entry after index 4, and "<" a response. Each is a send or a
// receipt, by its node.
func expand(text string) string {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		w := strings.Fields(line)
		if len(w) < 3 || w[2] != ">" && w[2] != "<" {
			lines = append(lines, line)
			continue
		}

		kind := "received"
		if (w[0] == "1") == (w[2] == ">") {
			kind = "sent"
		}
		message := "2->1 MsgAppResp term=1 " + strings.Join(w[3:], " ")
		if w[2] == ">" {
			message = "1->2 MsgApp term=1 index=" + strings.Replace(strings.Join(w[3:], " "), "+", " entries=", 1)
		}
		lines = append(lines, w[0]+" "+w[1]+" "+kind+" "+message)
	}
	return strings.Join(lines, "\n")
}

func buildCase(t *testing.T, text string) *Timeline {
	return load(readEvents(t, expand(elected+strings.ReplaceAll(text, ";", "\n")))).Build("")[0]
}

func TestWriteSteps(t *testing.T) {
	for _, c := range []struct{ name, events, want string }{
		{"every step, on skewed clocks",
			`1 1 proposing; 1 1.002 proposed index=5; 1 1.003 > 4+1; 2 51.005 > 4+1; 2 51.405 < index=5; 1 1.407 < index=5
			1 1.412 committed commit=5; 1 1.418 applied index=5`,
			"412ms: leader 3ms, network 4ms, follower 400ms, commit 5ms, apply 6ms"},
		{"no log of the follower",
			`1 1 proposed index=5; 1 1.003 > 4+1; 1 1.407 < index=5; 1 1.412 committed commit=5`,
			"412ms: leader 3ms, network+follower 404ms, commit 5ms"},
		{"no messages", `1 1 proposed index=5; 1 1.412 committed commit=5`, "412ms: leader+network+follower+commit 412ms"},
		{"a commit that only the next heartbeat shows",
			`1 1 > 4+1 commit=4; 2 51.001 > 4+1 commit=4; 2 51.002 < index=5; 1 1.003 < index=5; 1 1.1 > 5+0 commit=5`,
			"3ms from the send to the quorum: network 2ms, follower 1ms"},
		{"a proposal that was dropped",
			`1 .5 proposing; 1 .501 proposal_dropped; 1 1 > 4+1; 1 1.004 < index=5; 1 1.005 committed commit=5`,
			"5ms from the send: network+follower 4ms, commit 1ms"},
		{"a response that is created before the disk write",
			`1 1 > 4+1; 2 51.001 > 4+1; 2 51.002 ready entries=1; 2 51.002 < index=5; 1 1.403 < index=5; 1 1.404 committed commit=5`,
			"404ms from the send: network+follower 403ms, commit 1ms"},
		{"the same with its hand-over",
			`1 1 > 4+1; 2 51.001 > 4+1; 2 51.002 ready entries=1; 2 51.002 < index=5; 2 51.402 handed_over 2->1 MsgAppResp
			1 1.403 < index=5; 1 1.404 committed commit=5`,
			"404ms from the send: network 2ms, follower 401ms, commit 1ms"},
		{"a slow network with heartbeats in flight, and responses without an index",
			`1 1 > 4+1; 1 1.1 > 4+0; 1 1.2 < ; 1 1.201 committed commit=5; 1 1.25 > 5+0; 1 1.3 <
			2 51.1 > 4+1; 2 51.102 <; 2 51.2 > 4+0; 2 51.201 <`,
			"201ms from the send: network 198ms, follower 2ms, commit 1ms"},
		{"a heartbeat's response that overtakes a slow disk",
			`1 1 > 4+1; 1 1.1 > 4+0; 1 1.103 <; 1 1.402 <; 1 1.402 progress peer=2 match=5; 1 1.403 committed commit=5
			2 51.001 > 4+1; 2 51.101 > 4+0; 2 51.102 <; 2 51.401 <`,
			"403ms from the send: network 2ms, follower 400ms, commit 1ms"},
		{"the same without match indexes",
			`1 1 > 4+1; 1 1.1 > 4+0; 1 1.103 <; 1 1.402 <; 1 1.403 committed commit=5
			2 51.001 > 4+1; 2 51.101 > 4+0; 2 51.102 <; 2 51.401 <`,
			"403ms from the send: network 2ms, follower 400ms, commit 1ms"},
		{"equal responses within one timestamp, which share a row",
			`1 .5 > 4+0; 1 .501 > 4+0 commit=1; 1 .504 <; 1 .505 <; 1 1 > 4+1; 1 1.1 > 4+0; 1 1.2 < ; 1 1.201 committed commit=5; 1 1.3 <
			2 50.501 > 4+0; 2 50.502 > 4+0 commit=1; 2 50.503 <; 2 50.503 <; 2 51.1 > 4+1; 2 51.102 <; 2 51.2 > 4+0; 2 51.201 <`,
			"201ms from the send: network 198ms, follower 2ms, commit 1ms"},
		{"a follower whose counts are off, with one response in the round trip",
			`1 .5 > 4+0; 1 1 > 4+1; 1 1.402 <; 1 1.402 progress peer=2 match=5; 1 1.403 committed commit=5
			2 50.501 > 4+0; 2 51.001 > 4+1; 2 51.401 <; 2 51.9 <`,
			"403ms from the send: network 2ms, follower 400ms, commit 1ms"},
		{"a rejection, whose repair is neither the follower's time nor the network's",
			`1 1 > 4+1; 1 1.1 < index=4 reject; 1 1.101 > 3+2; 1 1.2 < index=5; 1 1.201 committed commit=5
			2 51.05 > 4+1; 2 51.051 < index=4 reject; 2 51.15 > 3+2; 2 51.152 < index=5`,
			"201ms from the send: leader+network+follower 200ms, commit 1ms"},
		{"an entry without an applied line of its own",
			`1 1 proposed index=5; 1 1.004 committed commit=5; 1 9 proposed index=6; 1 9.004 committed commit=6; 1 9.005 applied index=6`,
			"4ms: leader+network+follower+commit 4ms"},
	} {
		w := buildCase(t, c.events).Writes().Find(5)
		if got := describeWrite(w); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}

func describeWrite(w *Write) string {
	if w == nil {
		return "not timed"
	}

	text := w.Latency.String()
	if w.StartsAtSend {
		text += " from the send"
	}
	if w.EndsAtQuorum {
		text += " to the quorum"
	}

	var steps []string
	for _, s := range w.Steps {
		steps = append(steps, fmt.Sprint(s.Step, " ", s.Took))
	}
	return text + ": " + strings.Join(steps, ", ")
}

func TestWholeSecondsTimeNoWrite(t *testing.T) {
	events := readEvents(t, "1 0 role role=Leader term=1\n1 0 log last=4\n1 1 proposed index=5\n1 2 committed commit=5")
	if n := load(events).Build("")[0].Writes().Len(); n != 0 {
		t.Errorf("got %d writes", n)
	}
}

// Each line of an exchange leads to the same four lines.
func TestExchangeOf(t *testing.T) {
	life := buildCase(t, `1 1 > 4+1; 1 1.001 > 5+1; 1 1.403 < index=5; 1 1.5 > 6+1; 1 1.6 > 7+0; 1 1.603 < index=6
		2 51.001 > 4+1; 2 51.002 > 5+1; 2 51.401 < index=5; 2 51.402 < index=6 commit=1; 2 51.601 > 7+0; 2 51.602 < index=6`)

	for _, at := range []model.Position{{Source: "n1.log", Line: 4}, {Source: "n2.log", Line: 2}, {Source: "n2.log", Line: 4},
		{Source: "n1.log", Line: 6}} {
		x := life.ExchangeOf(life.FindLine(at))
		if x == nil || x.RoundTrip == nil || x.Handling == nil {
			t.Fatalf("%s: got %+v", at, x)
		}

		got := fmt.Sprint(x.Request.Sent.Pos, x.Request.Received.Pos, x.Response.Sent.Pos, x.Response.Received.Pos,
			*x.RoundTrip, *x.Handling)
		if want := "n1.log:4 n2.log:2 n2.log:4 n1.log:6 403ms 400ms"; got != want || x.IsUncertain {
			t.Errorf("%s: got %s, want %s", at, got, want)
		}
	}

	lost := life.FindLine(model.Position{Source: "n1.log", Line: 7})
	if x := life.ExchangeOf(lost); x.Request.Fate != model.LostOnWay || x.Response != nil {
		t.Errorf("a lost append: got %+v", x)
	}
	if x := life.ExchangeOf(life.FindLine(model.Position{Source: "n1.log", Line: 2})); x != nil {
		t.Errorf("a change of role: got %+v", x)
	}
}

func TestEntryKeepsTermsApart(t *testing.T) {
	life := buildCase(t, `1 1 > 4+1; 1 1.004 < index=5; 1 1.005 committed commit=5; 2 51.001 > 4+1; 2 51.002 < index=5
		2 90 sent 2->1 MsgApp term=2 index=5 entries=1; 1 40.001 received 2->1 MsgApp term=2 index=5 entries=1
		1 40.002 sent 1->2 MsgAppResp term=2 index=6; 2 90.003 received 1->2 MsgAppResp term=2 index=6`)

	x := life.Transcript(Filter{Index: 5})
	if leader := x.Entry.Nodes[0]; len(x.Passages) != 2 || leader.Acknowledged != nil || life.Entry(5).Nodes[0].Acknowledged != nil {
		t.Errorf("got %d messages, and for the leader %+v", len(x.Passages), leader)
	}
}
