package hypotheses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/gates"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/trait"
	"github.com/raftdiag/raftdiag/timeline"
)

// The rules and edits of gateSteps, but for those of impossible states.

// unlessAnyEarlierResult is Fallback, except that impossible states do not count.
func unlessAnyEarlierResult(c *combiner, _ *gates.Result) bool { return c.earlier == 0 }

// replaceHeldUpStalls drops the stalls that a frozen loop held up. It drops the freeze instead
// if something of its term got stuck for another reason.
func replaceHeldUpStalls(c *combiner, r *gates.Result) bool {
	f := r.Freeze
	isHeldUp := func(o *gates.Result) bool { // a leader whose rows waited too may show its term twice
		return o.Stall != nil && o.Stall.Tenure.Lane == f.Tenure.Lane && o.Stall.Tenure.Term == f.Tenure.Term && f.Covers(o.Stall.From)
	}
	if slices.ContainsFunc(c.results, func(o *gates.Result) bool { return o.IsStuck && termOf(o) == f.Tenure.Term && !isHeldUp(o) }) {
		return false
	}
	c.results = slices.DeleteFunc(c.results, isHeldUp)
	return true
}

// findStuck returns the first result that left entries stuck in one of the terms, or nil.
func (c *combiner) findStuck(terms ...raftdiag.Term) *gates.Result {
	for _, r := range c.results {
		if r.IsStuck && slices.Contains(terms, termOf(r)) {
			return r
		}
	}
	return nil
}

// extendStallToVacancy tells of nodes without a leader in the stall of the last leader.
func extendStallToVacancy(c *combiner) {
	who := c.in.LeaderlessNodes()
	if len(who) == 0 {
		return
	}
	r := c.findStuck(c.in.LastLeaderTerm())
	if r == nil {
		return
	}
	if r.State == check.Down && !slices.ContainsFunc(c.t.Lanes, func(l *timeline.Lane) bool { _, leads := l.LeadsAtEnd(); return leads }) {
		r.To = check.Moment{} // that its leader stepped down did not end it
	}
	r.Says += fmt.Sprintf("; then %s %s left without a leader", phrase.NodeIDs(who), phrase.Plural(len(who), "is", "are"))
}

// unlessLeaderWasStuck drops elections that follow from a stuck entry.
func unlessLeaderWasStuck(c *combiner, r *gates.Result) bool {
	return c.findStuck(r.LeaderTerms...) == nil
}

// passOnStalls gives the later checks the stalls that are kept.
func passOnStalls(c *combiner) {
	for _, r := range c.results {
		if r.Stall != nil {
			c.in.Stalls = append(c.in.Stalls, r.Stall)
		}
	}
}

// fileUnderSameLeader makes lost forwards a cause of an earlier result of their leader: what
// stops its appends or its loop keeps proposals from it too.
func fileUnderSameLeader(c *combiner, r *gates.Result) bool {
	for _, o := range c.results {
		if o.State != check.Impaired && o.Leader != nil && *o.Leader == *r.Leader {
			o.Causes = appendNewCauses(o.Causes, r.Causes[0])
			return false
		}
	}
	return true
}

// fileUnderDeadReceiver makes forwards to a node that had died a cause of the result of its death.
func fileUnderDeadReceiver(c *combiner, r *gates.Result) bool {
	if !c.in.IsDown(r.Receiver) {
		return true
	}
	isDeath := func(x raftdiag.Cause) bool {
		return trait.Has(x.Name, trait.NodeIsDown) && slices.Contains(x.Nodes, r.Receiver.String())
	}
	for _, o := range c.results {
		if o.State != check.Impaired && slices.ContainsFunc(o.Causes, isDeath) {
			o.Causes = append(o.Causes, r.Causes[0])
			return false
		}
	}
	return true
}

// unlessEntryIsStalled drops what the result of a stalled entry tells already.
func unlessEntryIsStalled(c *combiner, _ *gates.Result) bool {
	return !slices.ContainsFunc(c.results, func(o *gates.Result) bool { return o.Stall != nil })
}

// unlessApplyIsExplained drops a result if apply-stalled is confirmed, or suspected of its node.
func unlessApplyIsExplained(c *combiner, r *gates.Result) bool {
	h := catalogue.ApplyStalled
	return !slices.ContainsFunc(c.results, func(o *gates.Result) bool {
		return o.Point() == h || len(o.Suspects) > 0 && o.Suspects[0].Name == h.Name && namesNode(o, r.Node)
	})
}

// unlessNodeIsNamed drops a result whose node a cause or an impossible state names.
func unlessNodeIsNamed(c *combiner, r *gates.Result) bool {
	return !slices.ContainsFunc(slices.Concat(c.states, c.results), func(o *gates.Result) bool { return namesNode(o, r.Node) })
}

// namesNode reports whether n is a node of an impossible state, or of a cause of another result.
func namesNode(r *gates.Result, n raftdiag.NodeID) bool {
	if r.Violation != nil {
		return slices.Contains(r.Violation.Nodes, n.String())
	}
	return slices.ContainsFunc(r.Causes, func(x raftdiag.Cause) bool { return slices.Contains(x.Nodes, n.String()) })
}

// unlessBlamed drops a result whose node one of the three functions below has listed. Unlike
// unlessNodeIsNamed, it lets the checks after them find several things about one node.
func unlessBlamed(c *combiner, r *gates.Result) bool {
	return !slices.Contains(c.blamed, r.Node.String())
}

// blameNodesOfCauses begins the list anew, with the nodes that causes name.
func blameNodesOfCauses(c *combiner) {
	c.blamed = nil
	for _, r := range c.results {
		for _, x := range r.Causes {
			c.blamed = append(c.blamed, x.Nodes...)
		}
	}
}

func blameNodesOfStates(c *combiner) {
	for _, s := range c.states {
		c.blamed = append(c.blamed, s.Violation.Nodes...)
	}
}

func blameNode(c *combiner, r *gates.Result) bool {
	c.blamed = append(c.blamed, r.Node.String())
	return true
}

// noteHeldUpWrites notes for unlessWritesWereHeldUp whether a result so far may have cost a write.
func noteHeldUpWrites(c *combiner) {
	c.wasHeldUp = slices.ContainsFunc(c.results, func(r *gates.Result) bool { return r.State != check.Impaired })
}

func unlessWritesWereHeldUp(c *combiner, _ *gates.Result) bool { return !c.wasHeldUp }

// unlessFaultExplainsIt drops a lost quorum if that is confirmed already, or another failure
// point has no time of its end.
func unlessFaultExplainsIt(c *combiner, _ *gates.Result) bool {
	return !slices.ContainsFunc(c.results, func(o *gates.Result) bool {
		return o.Point() == catalogue.NoQuorum || o.Point() != nil && o.To.Time == nil
	})
}

// lowerInferredPoints turns a failure point into a suspect if all its lines rest on inferred fields.
func lowerInferredPoints(c *combiner) {
	for _, r := range c.results {
		if r.Point() != nil && !slices.ContainsFunc(r.Finding(r.Point()).Proof, func(q raftdiag.Quote) bool { return !c.in.IsInferred(q) }) {
			r.Lower(gates.AskExact, "what these lines leave out")
		}
	}
}

// noteLaterCommits gives each result that cost no write the line that shows a later commit.
func noteLaterCommits(c *combiner) {
	for _, r := range c.results {
		if r.State == check.Impaired {
			r.Served = c.in.FindCommitAfter(r)
		}
	}
}
