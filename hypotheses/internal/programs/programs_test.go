package programs

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// stepOf has the row and the failure point of each step that an exchange may not pass.
var stepOf = [...]struct{ row, point string }{
	exchange.RequestCreated:  {"broadcast", causes.NoBroadcast},
	exchange.RequestSent:     {"broadcast", causes.NoBroadcast},
	exchange.RequestReceived: {"delivery", causes.NoDelivery},
	exchange.RequestStepped:  {"response", causes.NoResponse},
	exchange.ReplyCreated:    {"response", causes.NoResponse},
	exchange.ReplySent:       {"response", causes.NoResponse},
	exchange.ReplyReceived:   {"delivery", causes.NoDelivery},
	exchange.ReplyStepped:    {"quorum", causes.NoQuorum},
	exchange.Accepted:        {"quorum", causes.NoQuorum},
	exchange.Counted:         {"quorum", causes.NoQuorum},
	exchange.Done:            {"commit", causes.NoCommitAdvance},
}

func expect(t *testing.T, a *model.Answer, state model.AnswerState, point, brokenRow string) {
	t.Helper()
	gotPoint, gotRow := "", ""
	if a.FailurePoint != nil {
		gotPoint = *a.FailurePoint
	}
	if i := slices.IndexFunc(a.Hypotheses, func(r model.HypothesisRow) bool { return r.Mark == model.MarkBroken }); i >= 0 {
		gotRow = a.Hypotheses[i].Step
	}

	if a.State != state || gotPoint != point || gotRow != brokenRow {
		t.Errorf("got %s, %q and the row %q, want %s, %q and %q: %s", a.State, gotPoint, gotRow, state, point, brokenRow, a.Headline)
	}
}

func newWorkingCluster() *cluster { return newCluster().elect().write(5, true) }

func TestHealthy(t *testing.T) {
	expect(t, newWorkingCluster().write(20, true).judge(t), model.Fine, "", "")
}

func TestEntryStopsAtEachStep(t *testing.T) {
	for step, want := range stepOf {
		c := newWorkingCluster().breakAt(exchange.Step(step), model.MsgApp, followers...).write(20, false)
		expect(t, c.judge(t), model.Down, want.point, want.row)
	}
}

// The same break on one link leaves a majority.
func TestMemberStopsAtEachStep(t *testing.T) {
	for step := exchange.RequestSent; step < exchange.Counted; step++ {
		if step == exchange.ReplyStepped {
			continue // the ledger takes a received accept for a match
		}

		a := newWorkingCluster().breakAt(step, model.MsgApp, 3).write(20, true).judge(t)
		expect(t, a, model.Impaired, stepOf[step].point, stepOf[step].row)
		if !slices.Equal(a.Nodes, []string{"3"}) {
			t.Errorf("step %d: got the nodes %q", step, a.Nodes)
		}
	}
}

// With two different breaks, the majority is lost at the later one.
func TestMajorityDecides(t *testing.T) {
	c := newWorkingCluster().breakAt(exchange.RequestSent, model.MsgApp, 2).breakAt(exchange.ReplySent, model.MsgApp, 3)
	expect(t, c.write(20, false).judge(t), model.Down, causes.NoResponse, "response")
}

// One rejection does not hide that no later append gets a reply.
func TestLatestBreakCounts(t *testing.T) {
	c := newWorkingCluster().breakAt(exchange.Accepted, model.MsgApp, followers...).write(1, false)
	c.breakAt(exchange.ReplyCreated, model.MsgApp, followers...).write(20, false)
	expect(t, c.judge(t), model.Down, causes.NoResponse, "response")
}

func TestElectionStopsAtEachStep(t *testing.T) {
	for _, step := range []exchange.Step{exchange.RequestSent, exchange.RequestStepped, exchange.ReplySent, exchange.ReplyReceived,
		exchange.ReplyStepped, exchange.Accepted, exchange.Done} {
		c := newWorkingCluster().breakAt(step, model.MsgVote, followers...)
		for range 8 {
			c.campaign()
		}

		a := c.judge(t)
		expect(t, a, model.Down, causes.NoLeader, stepOf[step].row)
		if len(a.Hypotheses) != 5 || a.Hypotheses[0].ID != "" {
			t.Errorf("step %d: got the rows %v", step, a.Hypotheses)
		}
	}
}

// The elections that follow an unanswered append are its effect.
func TestEarliestWaitIsFollowed(t *testing.T) {
	c := newWorkingCluster().breakAt(exchange.ReplySent, model.MsgApp, followers...).write(20, false)
	c.breakAt(exchange.Accepted, model.MsgVote, followers...)
	for range 8 {
		c.campaign()
	}
	expect(t, c.judge(t), model.Down, causes.NoResponse, "response")
}

func TestEndedWaitIsPast(t *testing.T) {
	c := newWorkingCluster().breakAt(exchange.RequestReceived, model.MsgApp, followers...).write(20, false)
	clear(c.breaks)
	expect(t, c.write(10, true).judge(t), model.Recovered, "", "")
}

// An error is the cause only on the link at which the path ends.
func TestCauseStandsAtEndOfPath(t *testing.T) {
	for step, isCause := range map[exchange.Step]bool{exchange.RequestReceived: true, exchange.ReplyCreated: false} {
		c := newWorkingCluster().breakAt(step, model.MsgApp, followers...).write(10, false)
		c.log(1, model.Event{Kind: model.SendFailed, Set: model.HasPeer | model.HasText, Peer: 2, Text: "channel is closed"})

		a := c.write(10, false).judge(t)
		if got := strings.Contains(a.Because, "node 1 to node 2"); got != isCause {
			t.Errorf("step %d: got the cause %q", step, a.Because)
		}
	}
}

func TestStoppedVoters(t *testing.T) {
	c := newWorkingCluster().breakAt(exchange.RequestReceived, model.MsgApp, followers...)
	c.breakAt(exchange.RequestReceived, model.MsgHeartbeat, followers...).write(20, false)
	expect(t, c.judge(t), model.Down, causes.NoQuorum, "")
}

func TestWritesFailDespiteCommits(t *testing.T) {
	c := newWorkingCluster()
	c.log(1, model.Event{Kind: model.Replied})
	for range 20 {
		c.write(1, true).log(1, model.Event{Kind: model.ProposalTimedOut})
	}

	a := c.judge(t)
	expect(t, a, model.Down, "", "")
	if !strings.Contains(a.Headline, "20 writes") {
		t.Errorf("got %q", a.Headline)
	}
}

func TestNothingShown(t *testing.T) { expect(t, newCluster().judge(t), model.Open, "", "") }

func TestAllowedRule(t *testing.T) {
	c := newWorkingCluster().breakAt(exchange.ReplySent, model.MsgApp, 3).write(20, true)
	expect(t, c.judge(t, causes.NoResponse), model.Fine, "", "")
}

// Each leader is deposed before an entry is overdue, since nothing that it creates is sent.
func TestLeadersKeepBeingDeposed(t *testing.T) {
	c := newCluster().breakAt(exchange.RequestSent, model.MsgHeartbeat, followers...).breakAt(exchange.RequestSent, model.MsgApp, followers...)
	for range 5 {
		c.elect()
		for _, n := range followers {
			c.call(model.Message{Type: model.MsgHeartbeat, From: 1, To: n, Term: c.term})
		}
	}
	expect(t, c.judge(t), model.Down, causes.NoBroadcast, "broadcast")
}
