package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// unlessStateIsImpossible drops a result if the group has an impossible state.
func unlessStateIsImpossible(c *combiner, _ *result) bool { return len(c.states) == 0 }

// unlessLogIsLost drops a result whose node is known to have lost entries.
func unlessLogIsLost(c *combiner, r *result) bool {
	return !slices.ContainsFunc(c.states, func(s *result) bool { return s.Violation.Name == causes.LogLost && namesNode(s, r.Node) })
}

// dropStatesOfSharedIDs drops the impossible states of an ID that several processes use: its lane mixes the terms, logs and
// votes of different nodes.
func dropStatesOfSharedIDs(c *combiner) {
	var shared []string
	for _, s := range c.states {
		if v := s.Violation; v.Name == causes.DuplicateID && c.in.isProven(v) {
			shared = append(shared, v.Nodes...)
		}
	}
	c.states = slices.DeleteFunc(c.states, func(s *result) bool {
		v := s.Violation
		return !causes.Has(v.Name, causes.IsOfIdentity) && len(v.Nodes) > 0 && !slices.ContainsFunc(v.Nodes,
			func(n string) bool { return !slices.Contains(shared, n) })
	})
}

// setAsideUnprovenStates removes the states that their lines do not prove, so that they are not used to explain other
// results.
func setAsideUnprovenStates(c *combiner) {
	isUnproven := func(s *result) bool { return !c.in.isProven(s.Violation) }
	c.unproven = generic.Filter(c.states, func(s *result) bool { return s.Life == c.timeline.Life && isUnproven(s) })
	c.states = slices.DeleteFunc(c.states, isUnproven)
}

// addUnprovenStates adds an open result for each state that was set aside.
func addUnprovenStates(c *combiner) {
	for _, s := range c.unproven {
		c.add(c.in.suspectState(s))
	}
}

// A stateEffect says how an impossible state blocks writes.
type stateEffect struct {
	name     string
	point    *catalogue.Hypothesis
	ofLeader bool                                     // it blocks the entry that is pending under that leader
	leadsTo  func(c *combiner, state, r *result) bool // whether r follows from it

	keepsPoint func(state, r *result) bool // whether r follows from it, but at another failure point; may be nil
}

// stateEffects lists the impossible states that block writes, causes before their consequences.
var stateEffects = []stateEffect{
	{causes.LogRegressed, catalogue.NoCommitAdvance, true, isStallOfNode, isApplyOfUnstored},
	{causes.LeaderUnmatched, catalogue.NoCommitAdvance, true, isStallOfNode, isApplyOfUnstored},
	{causes.ProgressBroken, catalogue.NoQuorum, true, isStallOfProgress, isUnsentByProgress},
	{causes.AppliedAhead, catalogue.ApplyStalled, false, func(_ *combiner, _, r *result) bool {
		return r.Point() == catalogue.ApplyStalled
	}, nil},
	{causes.WrongPeerAddress, catalogue.NoDelivery, false, isDisruptionByAddressee, isMisroutedElection},
	{causes.DuplicateID, catalogue.NoLeader, false, func(_ *combiner, _, r *result) bool {
		return r.Point() == catalogue.NoLeader || r.Point() == nil && r.Stall == nil
	}, nil},
}

func isStallOfNode(_ *combiner, state, r *result) bool {
	return r.Stall != nil && state.term() == r.term() && namesNode(state, r.Stall.Tenure.Leader)
}

// isApplyOfUnstored reports whether r is an apply stall that a leader's unpersisted entries explain. The followers' copies
// commit them, but raft-rs hands out only the entries that it counts as persisted.
func isApplyOfUnstored(state, r *result) bool {
	isStuck := len(r.Causes) > 0 && slices.Contains([]string{causes.StateMachineBlocked, causes.SlowApply, causes.SlowDisk}, r.Causes[0].Name)
	isExplained := len(r.Causes) > 0 && r.Causes[0].Name == causes.LogRegressed && r.Point() == catalogue.ApplyStalled
	return (isStuck || isExplained) && r.Stall == nil && r.IsOngoing() && state.term() <= r.At.Lane.Term()
}

// isMisroutedElection reports whether r is a leaderless period in which vote requests arrive at the wrong node.
func isMisroutedElection(state, r *result) bool {
	t := state.At.Event().Type
	isUnanswered := slices.ContainsFunc(r.Causes, func(x raftdiag.Cause) bool { return x.Name == causes.QuorumLost })
	return r.Point() == catalogue.NoLeader && isUnanswered && (t == raftdiag.MsgVote || t == raftdiag.MsgPreVote)
}

// explain makes an impossible state the cause of r, and leaves its failure point. A second state is only appended.
func (c *combiner) explain(r, state *result) {
	if slices.Contains(c.consequences, r) {
		r.Causes = check.AppendNewCauses(r.Causes, state.asCause())
		return
	}
	c.consequences = append(c.consequences, r)
	r.Says = state.Violation.Summary
	r.SetCauses([]raftdiag.Cause{state.asCause()}) // the others blame the state machine, the disk or the network
	if h := r.Point(); h != nil {
		r.Finding(h).Says, r.Finding(h).Proof = r.Says, state.Violation.Evidence
	}
}

// isStallOfProgress reports whether r is a stall that broken progress can explain. A commit that
// does not move keeps its failure point, and gets the state as a further cause.
func isStallOfProgress(c *combiner, state, r *result) bool {
	if r.Stall == nil || state.term() != r.term() {
		return false
	}
	if r.Point() == catalogue.NoCommitAdvance {
		c.consequences = append(c.consequences, r)
	}
	isExplainable := r.Point() == nil || r.Point() == catalogue.NoQuorum
	return isExplainable || slices.Contains(c.consequences, r)
}

// isUnsentByProgress reports whether r is a stall in which a leader with broken progress sends no append. Its entry never gets as
// far as H4.
func isUnsentByProgress(state, r *result) bool {
	return r.Stall != nil && state.term() == r.term() && r.Point() == catalogue.NoBroadcast
}

// isDisruptionByAddressee reports whether the disruptive node of r is the one whose messages
// arrive elsewhere: it hears no leader, and campaigns.
func isDisruptionByAddressee(_ *combiner, state, r *result) bool {
	isDisruption := r.Point() == catalogue.NoLeader && len(r.Causes) > 0 && r.Causes[0].Name == causes.DisruptiveNode
	return isDisruption && slices.Contains(r.Causes[0].Nodes, state.At.Event().To.String())
}

// fileUnderImpossibleStates makes each state the cause of the results that follow from it, overriding their failure points.
// A state without such consequences gets a result of its own.
func fileUnderImpossibleStates(c *combiner) {
	for _, effect := range stateEffects {
		for _, state := range c.states {
			hasEffect := state.Life == c.timeline.Life && state.Violation.Name == effect.name
			if hasEffect && !c.fileConsequences(state, effect) {
				c.addResultOf(state, effect)
			}
		}
	}
}

// fileConsequences reports whether some result with a failure point follows from a state.
func (c *combiner) fileConsequences(state *result, effect stateEffect) (isFiled bool) {
	for _, r := range c.results {
		if effect.keepsPoint != nil && effect.keepsPoint(state, r) {
			c.explain(r, state)
			isFiled = isFiled || r.Point() != nil
			continue
		}

		hasCause := slices.ContainsFunc(r.Causes, func(x raftdiag.Cause) bool { return x.Name == effect.name })
		if r.State != check.Impaired && (r.Point() == effect.point && hasCause || effect.leadsTo(c, state, r)) {
			c.attribute(r, state, effect.point)
			isFiled = true
		}
	}
	return isFiled
}

// addResultOf follows the entry that a state blocks, if there is one, and otherwise reports the state alone.
func (c *combiner) addResultOf(state *result, effect stateEffect) {
	if effect.ofLeader {
		if r := c.in.followBlockedEntry(state); r != nil {
			c.add(r)
			c.attribute(r, state, effect.point)
			return
		}
	}
	c.add(c.in.confirmState(state, effect.point))
}

// attribute makes an impossible state the first cause of r, and h its failure point. If a more serious state has already
// done so, this one is only appended as a further cause.
func (c *combiner) attribute(r, state *result, h *catalogue.Hypothesis) {
	cause := state.asCause()
	if slices.Contains(c.consequences, r) {
		r.Causes = append(r.Causes, cause)
		return
	}

	c.consequences = append(c.consequences, r)
	if r.Stall != nil {
		r.Says = fmt.Sprintf("entry %d of leader %s in term %d does not commit: %s", *r.Index, *r.Leader, *r.Term, cause.Summary)
	}

	proof := check.AddQuotes(slices.Clone(cause.Evidence), r.Finding(h).Proof...)
	if r.Point() == h {
		r.SetCauses(append([]raftdiag.Cause{cause}, generic.Filter(r.Causes, func(x raftdiag.Cause) bool { return x.Name != cause.Name })...))
		*r.Finding(h) = check.Finding{Says: r.Says, Proof: proof}
		return
	}

	if r.Stall == nil && h == catalogue.NoDelivery {
		r.Says += ": " + cause.Summary
	}

	for _, other := range catalogue.Points {
		if f := r.Finding(other); !f.IsRuledOut {
			r.RuleOut(other, "its symptoms follow from a violated invariant: "+cause.Summary, f.Proof...)
			f.IsConsequence = true
		}
	}

	r.SetCauses([]raftdiag.Cause{cause}) // the others explain another point
	r.Confirm(h, proof)
}
