package conditions

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// setCause gives an answer the cause, the sentences, the step and the proof of a condition.
func (v *view) setCause(a *model.Answer, c *condition) {
	v.setMeaning(a, c.findMeaning(), v.valuesOf(c))
	v.source = c
	v.followLine(a, c, c.best)
	if c.best.What() == model.Hint && causes.Has(generic.Deref(a.Cause), causes.RemedyMovesData) {
		a.Certainty = model.Possible // the line was only parsed heuristically
	}
	if c.detail != "" {
		a.Because += " " + c.detail
	}

	v.suspects = nil
	for _, p := range append(slices.Clip(c.parts), c) {
		if p.peer != nil {
			v.suspects = append(v.suspects, p.peer)
		}
	}

	if v.isOutvoted(c) {
		v.suspects, a.Unknown = []*history.Member{c.node}, []string{}
	} else if len(v.suspects) == 0 && !v.blamePeers(a, c) && c.isAboutSelf() {
		v.suspects = v.listAlike(c)
		if others := v.suspects[1:]; len(others) > 0 && !c.isCollective() && strings.Contains(strings.ToLower(c.Says), "{node}") {
			a.Because += " " + values{nodes: v.nameNodes(others)}.fill(v.States["same-elsewhere"])
			if step := c.findMeaning().Step.Says; c.isStated() && strings.Contains(step, "{node}") {
				a.Steps[0].Says, a.Steps[0].On = values{nodes: v.nameNodes(v.suspects)}.fill(step), nil
			}
		}
	}

	v.addProof(a, c.best)
	for _, p := range c.parts {
		v.addProof(a, p.best)
	}
}

// setMeaning gives an answer a cause with its sentence, its first step and what stays unknown.
func (v *view) setMeaning(a *model.Answer, m systems.Meaning, x values) {
	a.Cause, a.Because, a.Unknown, v.source = nil, x.fill(m.Says), []string{}, nil
	if m.Cause != "" {
		a.Cause, a.Certainty = &m.Cause, cmp.Or(m.Certainty, model.Likely)
	}
	if m.Unknown != "" {
		a.Unknown = append(a.Unknown, "These logs do not show "+x.fill(strings.ToLower(m.Unknown[:1])+m.Unknown[1:]))
	}

	step := m.Step
	a.Steps = []model.AnswerStep{}
	if step.Says == "" && (m.Certainty == model.Proven || v.Options.System.IsLibrary()) {
		return // the system's remedy comes first, or the lines that the program should log
	} else if step.Says == "" {
		step = v.Step
	}

	if slices.Equal(x.nodes, []string{someNode}) {
		x.nodes = []string{everyNode}
	}

	a.Steps = []model.AnswerStep{{Says: x.fill(causes.Fill(step.Says, v.Options.System)), Run: x.fillCommands(step.Run)}}
	if len(x.nodes) == 1 && x.nodes[0] != thisNode && x.nodes[0] != everyNode && len(a.Steps[0].Run) > 0 && !x.isFromPeers {
		a.Steps[0].On = &x.nodes[0]
	}
}

// setCauseNodes names the suspects in an answer that has a cause.
func (v *view) setCauseNodes(a *model.Answer) {
	if a.Cause == nil {
		return
	}

	for _, m := range v.suspects {
		if m != v.Interleaved && !slices.Contains(a.CauseNodes, m.Name) {
			a.CauseNodes = append(a.CauseNodes, m.Name)
		}
	}
}

// listAlike returns the node of a condition, followed by the other nodes that have the same local fault.
func (v *view) listAlike(c *condition) []*history.Member {
	if !c.isLocal() || !slices.Contains(v.open, c) {
		return []*history.Member{c.node}
	}
	return append([]*history.Member{c.node}, v.listNodes(func(o *condition) bool {
		hasSameError := c.isStated() && o.isLocal() && o.reason == c.reason
		return o.node != c.node && (o.isSameFault(c) || hasSameError) && o.counts()
	})...)
}

// blamePeers attributes a node-down cause to the peers that the condition's node cannot reach, since that node is itself
// still logging. If no line names a peer, it falls back to the condition's own cause. It reports whether it leaves a
// node-down cause that is about peers.
func (v *view) blamePeers(a *model.Answer, c *condition) bool {
	if !causes.Has(generic.Deref(a.Cause), causes.NodeIsDown) || c.Effect == stopped {
		return false
	}

	for _, o := range v.open {
		missesPeer := o.node == c.node && o.missesKnownPeer()
		if missesPeer && !slices.Contains(v.suspects, o.peer) {
			v.suspects = append(v.suspects, o.peer)
		}
	}

	if peer := c.best.About; len(v.suspects) == 0 && peer != nil && peer != c.node {
		v.suspects = append(v.suspects, peer)
	}
	if len(v.suspects) == 0 && c.Cause != "" {
		a.Cause = new(c.Cause)
	}
	return causes.Has(*a.Cause, causes.NodeIsDown)
}

// isOutvoted reports whether a majority of the voters is in another cluster than the node of a condition.
func (v *view) isOutvoted(c *condition) bool {
	among := v.open
	if slices.Contains(v.past, c) {
		among = v.past
	}

	others := map[*history.Member]bool{}
	for _, o := range among {
		if o.node == c.node && o.name == c.name && v.IsVoter(o.peer, v.group) {
			others[o.peer] = true
		}
	}
	return c.is("other-cluster") && len(others) >= max(v.Quorum(v.group), 2)
}

// excuseRunningNodes withdraws a node-down cause from the suspects that later lines show running.
func (v *view) excuseRunningNodes(a *model.Answer) {
	running := generic.Filter(v.suspects, v.Table.IsRunning)
	if !causes.Has(generic.Deref(a.Cause), causes.NodeIsDown) || len(running) == 0 {
		return
	}

	if down := generic.Filter(v.suspects, func(m *history.Member) bool { return !slices.Contains(running, m) }); len(down) > 0 {
		v.suspects = down
		for _, f := range v.quoted {
			if history.IsLink[f.Sign] && slices.Contains(running, f.About) && len(a.Proof) > 1 {
				a.Proof = slices.DeleteFunc(a.Proof, func(q model.Quote) bool { return q.Position() == f.Pos })
			}
		}
		m := meaningOf(causes.NodeDown)
		m.Certainty = lower(a.Certainty, model.Likely)
		v.setMeaning(a, m, values{nodes: v.nameNodes(down)})
		return
	}
	v.setMeaning(a, v.Returned, values{nodes: v.nameNodes(running)})
}

// addSecondFault mentions the highest-ranked open condition that is independent of the root cause, if it is certain or
// identifies another missing peer.
func (v *view) addSecondFault(a *model.Answer, worst, root *condition) {
	cause := generic.Deref(a.Cause)
	rootNamesPeers := len(root.parts) > 0 || root.CostsVote
	others := generic.Filter(v.open, func(c *condition) bool {
		isSameCause := c.Cause == cause || c.isStated() && c.reason.Cause == cause
		isIndependent := c.name != root.name && !isSameCause && v.isRoot(c)
		if !isIndependent || c.Effect == stopped || c.isGuessed {
			return false
		}
		if c.CostsVote && c.peerName != "" && c.peerName != worst.peerName && c.node == root.node && !rootNamesPeers {
			return true
		}
		isProven := c.Certainty == model.Proven && c.Effect != noEffect && v.holds(c)
		return isProven || c.isStated() || v.isSecondLinkFault(c, root)
	})

	if len(others) > 0 {
		c := slices.MaxFunc(others, compareRanks)
		a.Also = append(a.Also, v.valuesOf(c).fill(c.Says+" "+c.reasonText()))
	} else if !worst.is("quota") && slices.ContainsFunc(v.open, v.isQuotaUnsettled) {
		a.Also = append(a.Also, v.States["quota-unsettled"])
	}
}

// isSecondLinkFault reports whether c is a failed link between two nodes, neither of which has the local fault root.
func (v *view) isSecondLinkFault(c, root *condition) bool {
	if !root.isLocal() || !c.missesKnownPeer() || c.reason == nil {
		return false
	}
	return v.holds(c) && !slices.Contains(v.suspects, c.node) && !slices.Contains(v.suspects, c.peer)
}

// dropLoneQuorumLoss removes a lost quorum as the cause if the only voter is a quorum by itself. It waits for its own
// election timeout after each start.
func (v *view) dropLoneQuorumLoss(a *model.Answer) {
	if !v.isPast || generic.Deref(a.Cause) != causes.QuorumLost {
		return
	}

	_, size := v.Voters(v.group)
	winsAlone := func(f *history.Fact) bool { return f.View == history.Leads && f.Has(model.HasCount) && f.Count == 1 }
	hasLeftPeers := slices.ContainsFunc(v.Facts, func(f *history.Fact) bool {
		return history.IsLinkError(f) || f.IsForcedStart() || f.IsForcedShrink()
	})
	isAlone := size == 1 && v.HasVoterList(v.group) || slices.ContainsFunc(v.Facts, winsAlone)
	if isAlone && !hasLeftPeers {
		a.Cause, v.suspects = nil, nil
	}
}

// lower returns the lesser of two certainties.
func lower(a, b model.Certainty) model.Certainty {
	order := []model.Certainty{model.Proven, model.Likely, model.Possible}
	return order[max(slices.Index(order, a), slices.Index(order, b), 0)]
}
