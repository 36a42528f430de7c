package where_test

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// newLoss returns the stall of leader 1 whose 9 appends to node 2, or the responses to them, are missed at a gate.
func newLoss(gate timeline.Gate) *model.Episode {
	follower := model.Place{Node: "2", Voter: true, Logged: true, Gate: "received", Status: "blocked", Passed: []string{"sent"},
		Traffic: &model.Traffic{AppendsSent: new(9), AppendsReceived: new(0)}}
	if gate == timeline.Heard {
		follower.Gate, follower.Passed = "heard", []string{"sent", "received", "answered"}
		follower.Traffic = &model.Traffic{AppendsSent: new(9), AppendsReceived: new(9), ResponsesSent: new(9), ResponsesReceived: new(0)}
	}

	r := &check.Result{State: check.Down, Leader: new("1"), Index: new(uint64(5)),
		Followers: []model.Place{{Node: "1", Leader: true, Voter: true, Status: "passed"}, follower}}
	r.RuleOutAll("")
	r.Confirm(catalogue.NoDelivery, []model.Quote{{Line: 1}})
	r.Gate = gate
	return new(check.NewEpisode(r))
}

func TestEvidenceOfSending(t *testing.T) {
	const shown, broken, undecided, unreached = model.MarkShown, model.MarkBroken, model.MarkUndecided, model.MarkNotReached
	none := func(*model.Episode) {}

	for name, test := range map[string]struct {
		gate     timeline.Gate
		evidence func(*model.Episode)
		marks    []model.Mark // of H1 to H3
		open     []string
	}{
		"append unseen":   {timeline.Received, none, []model.Mark{undecided, unreached, undecided}, []string{"no-broadcast", "no-delivery"}},
		"append sent":     {timeline.Received, where.ShowSending, []model.Mark{shown, unreached, broken}, nil},
		"response unseen": {timeline.Heard, none, []model.Mark{shown, undecided, undecided}, []string{"no-response", "no-delivery"}},
		"response sent":   {timeline.Heard, where.ShowSending, []model.Mark{shown, shown, broken}, nil},
	} {
		e := newLoss(test.gate)
		where.HideSending(e)
		test.evidence(e)

		g := &model.Group{Ledgers: model.Ledgers{Pairs: []model.PairRow{{Type: "MsgApp", Sent: 9}}}}
		ruling := where.OfEpisode(g, e, *e.FailurePoint).Decide()
		rows := ruling.Rows
		if marks := []model.Mark{rows[0].Mark, rows[1].Mark, rows[2].Mark}; !slices.Equal(marks, test.marks) {
			t.Errorf("%s: got the marks %v, want %v", name, marks, test.marks)
		}
		if open := ruling.Open; !slices.Equal(open, test.open) {
			t.Errorf("%s: %v are open, want %v", name, open, test.open)
		}
	}
}
