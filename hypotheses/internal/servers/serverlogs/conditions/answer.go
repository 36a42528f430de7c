package conditions

import (
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// newAnswer returns an answer about some nodes, with the sentence of that name as its headline.
func (v *view) newAnswer(state model.AnswerState, sentence string, nodes []*history.Member) *model.Answer {
	a := &model.Answer{State: state, Scope: model.NodeScope, Certainty: model.Proven,
		Nodes: []string{}, CauseNodes: []string{}, Also: []string{}, Unknown: []string{},
		Proof: []model.Quote{}, Harmless: []model.Harmless{}, Steps: []model.AnswerStep{}}
	for _, m := range nodes {
		a.Nodes = append(a.Nodes, m.Name)
	}

	a.Headline = values{nodes: v.nameNodes(nodes)}.fill(v.States[sentence])
	if kind, ok := headlineClaims[sentence]; ok {
		a.Claim = &model.Claim{Kind: kind, Nodes: a.Nodes}
	}
	return a
}

// headlineClaims maps a headline to the verifiable claim that it makes about its nodes. Any other headline only restates
// its state or its quoted lines, and gets its claim from the verifier.
var headlineClaims = map[string]model.ClaimKind{
	stopped: model.ClaimDown, "stopped-in-trouble": model.ClaimDown, "restarts": model.ClaimCrashLoop,
	leaderless: model.ClaimNoLeader, "voters-down": model.ClaimMajorityDown, "member-out": model.ClaimLeader,

	"leader-just-lost": model.ClaimUnled, "starting": model.ClaimUnled, "leader-not-logged": model.ClaimUnled,
	"several-leaders": model.ClaimLed, "separate-runs": model.ClaimLed, "replaced-leader": model.ClaimLed,
	"merged-clusters": model.ClaimLed,
	"restarted":       model.ClaimRestarted, "may-fail-again": model.ClaimRestarted, "stop-loop": model.ClaimRestarted,
}

// setHeadline makes the sentence of a condition the headline.
func (v *view) setHeadline(a *model.Answer, c *condition) {
	a.Headline, a.Claim = v.valuesOf(c).fill(c.Says), nil
	if strings.Contains(c.Says, "{count}") {
		a.Claim = &model.Claim{Kind: model.ClaimCount, Count: c.events}
	} else if strings.Contains(c.Says, "{took}") && !c.isMeasured {
		a.Claim = &model.Claim{Kind: model.ClaimDuration, Nodes: []string{c.node.Name}, Count: int(c.took.Milliseconds())}
	}
}

// setSince records when the problem of an answer began.
func (v *view) setSince(a *model.Answer, at model.Stamp) {
	a.Since, v.since = v.FormatStamp(at), at
}
