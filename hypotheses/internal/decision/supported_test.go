package decision

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// A claim that fails takes its sentences and its steps with it.
func TestWithdrawnClaimsLeaveNoSentence(t *testing.T) {
	const wrong = "WRONG."
	table := model.Members{{Name: "m1", Status: model.MemberRunning, Voter: true}, {Name: "m2", Status: model.MemberUnreachable, Voter: true},
		{Name: "m3", Status: model.MemberRunning, Voter: true}}
	blame := func(cause, headline, because string, nodes ...string) model.Answer {
		return model.Answer{State: model.Down, Cause: &cause, CauseNodes: nodes, Certainty: model.Proven, Headline: headline, Because: because,
			Steps: []model.AnswerStep{{Says: wrong}}}
	}
	for _, c := range []struct {
		name  string
		given model.Answer
		state model.AnswerState
		cause string
	}{
		{"a node that runs", blame("node-down", "Writes fail.", wrong, "m1"), model.Down, ""},
		{"the same in the headline", blame("node-down", wrong, "", "m1"), model.Open, ""},
		{"a node that times out", blame("node-down", "Writes fail.", wrong, "m2"), model.Down, "unreachable"},
		{"a majority that runs", blame("dead-voters", wrong, wrong, "m1", "m2"), model.Open, ""},
		{"a headline's own claim", model.Answer{State: model.Down, Headline: wrong, Detail: wrong,
			Claim: &model.Claim{Kind: model.ClaimDown, Nodes: []string{"m1"}}}, model.Open, ""},
		{"recovered without a member", model.Answer{State: model.Recovered, Since: early, Until: late, Headline: wrong}, model.Impaired, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := verifiedAnswerOf(t, model.Group{Verdict: model.Fault, Members: table}, &c.given)
			text := a.Headline + a.Because + a.Detail + a.Steps[0].Says
			if a.State != c.state || generic.Deref(a.Cause) != c.cause || len(a.Withdrawn) != 1 || strings.Contains(text, wrong) {
				t.Errorf("%+v", *a)
			}
		})
	}
}
