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

// A candidate is one explanation of a symptom. One without a name is no cause of the catalogue, and only has what its lines suggest.
type candidate struct {
	name      string
	certainty model.Certainty
	says      string   // without its last full stop; empty if the headline says it
	possible  []string // see model.CauseFinding
	suspects  []*history.Member
	source    *condition // nil if it comes from a pattern or the member table
	lines     []line
	steps     []model.AnswerStep
	limits    []string
}

// newCandidate returns the explanation with that meaning. x fills its sentences.
func (v *view) newCandidate(m systems.Meaning, x values, suspects []*history.Member, lines []line) candidate {
	c := candidate{name: m.Cause, certainty: model.Proven, says: x.clause(m.Says), suspects: suspects, lines: lines,
		steps: v.listSteps(m, x)}
	if m.Cause != "" {
		c.certainty = cmp.Or(m.Certainty, model.Likely)
	}
	if m.Unknown != "" {
		c.limits = []string{"These logs do not show " + x.fill(strings.ToLower(m.Unknown[:1])+m.Unknown[1:])}
	}
	return c
}

// blame returns a condition as the explanation.
func (v *view) blame(c *condition) candidate {
	m, own, facts := c.findMeaning(), v.valuesOf(c), []*history.Fact{c.best}
	if own.longest != nil && strings.Contains(m.Says, "{took}") { // it comes first, to take the place of an equivalent line
		facts = []*history.Fact{own.longest, c.best}
	}
	for _, p := range c.parts {
		facts = append(facts, p.best)
	}
	if c.Layer == "election" && history.IsLink[c.best.Sign] { // a running peer that a candidate cannot ask is the vote that it lacks
		isOfRunningPeer := func(o *condition) bool { return o.isSameFault(c) && o.peer != nil && v.Table.IsRunning(o.peer) }
		if o := v.find(c.node, isOfRunningPeer); o != nil {
			facts = slices.Insert(facts, 0, o.best)
		}
	}

	x := v.newCandidate(m, own, nil, v.quote(facts...))
	x.source = c
	if advice := v.adviseOn(c, c.best); advice != nil {
		x.steps = advice
	}
	if c.best.What() == model.Hint && causes.Has(m.Cause, causes.RemedyMovesData) {
		x.certainty = model.Possible // the line was only parsed heuristically
	}
	if c.detail != "" {
		x.says += ". " + c.detail
	}

	// A node that still logs is not the one that is down. If no line names a peer, the condition has only its own cause.
	x.suspects = c.listPeers()
	isOfPeers := func() bool { return causes.Has(x.name, causes.NodeIsDown) && c.Effect != stopped }
	if v.isOutvoted(c) {
		x.suspects, x.limits = []*history.Member{c.node}, nil
	} else if len(x.suspects) == 0 && isOfPeers() {
		x.suspects = v.listMissedPeers(c)
		if len(x.suspects) == 0 {
			x.name = cmp.Or(c.Cause, x.name)
		}
	}
	if len(x.suspects) > 0 || isOfPeers() || !c.isAboutSelf() {
		return x
	}

	// The fault is in the node itself, and others may have it too.
	x.suspects = v.listAlike(c)
	if others := x.suspects[1:]; len(others) > 0 && !c.isCollective() && strings.Contains(strings.ToLower(c.Says), "{node}") {
		x.says += ". " + v.say("same-elsewhere", others...).says
		if c.isStated() && strings.Contains(m.Step.Says, "{node}") {
			x.steps[0].Says, x.steps[0].On = values{nodes: v.nameNodes(x.suspects)}.fill(m.Step.Says), nil
		}
	}
	return x
}

// listPeers returns the known peers of a condition and of its parts.
func (c *condition) listPeers() (peers []*history.Member) {
	for _, p := range append(slices.Clip(c.parts), c) {
		if p.peer != nil {
			peers = append(peers, p.peer)
		}
	}
	return peers
}

// sayReason returns the clause for the error in a condition's line, or "".
func (v *view) sayReason(c *condition) string { return v.valuesOf(c).clause(c.reasonText()) }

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

// listMissedPeers returns the peers that the node of a condition cannot reach, or else the one that its line is about.
func (v *view) listMissedPeers(c *condition) (peers []*history.Member) {
	for _, o := range v.open {
		missesPeer := o.node == c.node && o.missesKnownPeer()
		if missesPeer && !slices.Contains(peers, o.peer) {
			peers = append(peers, o.peer)
		}
	}

	if peer := c.best.About; len(peers) == 0 && peer != nil && peer != c.node {
		return []*history.Member{peer}
	}
	return peers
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

// chooseCause returns the cause that an ending offers, or a weaker one if the rest of the logs does not bear that out.
func (v *view) chooseCause(e ending) candidate {
	c := e.offered
	down := generic.Filter(c.suspects, func(m *history.Member) bool { return !v.Table.IsRunning(m) })
	blamesRunningNodes := causes.Has(c.name, causes.NodeIsDown) && len(down) < len(c.suspects)

	switch {
	case e.symptom.isPast: // the present says nothing about it
		return c
	case blamesRunningNodes && len(down) == 0:
		return v.blameReturned(c)
	case blamesRunningNodes:
		return v.blameOnly(down, c)
	case v.mayBeOwnCode(c, e.symptom.since):
		return v.describeSilence(c)
	}
	return c
}

// blameReturned returns the explanation for the suspects of an exit that later lines show running.
func (v *view) blameReturned(exit candidate) candidate {
	return v.newCandidate(v.Returned, values{nodes: v.nameNodes(exit.suspects)}, exit.suspects, exit.lines)
}

// blameOnly returns the explanation that only some suspects of an exit are down, without the lines about the others.
func (v *view) blameOnly(down []*history.Member, exit candidate) candidate {
	lines := generic.Filter(exit.lines, func(l line) bool {
		isOfLink := l.fact != nil && history.IsLink[l.fact.Sign]
		return !isOfLink || slices.Contains(down, l.fact.About) || !slices.Contains(exit.suspects, l.fact.About)
	})
	if len(lines) == 0 {
		lines = exit.lines
	}

	m := meaningOf(causes.NodeDown)
	m.Certainty = lower(exit.certainty, model.Likely)
	return v.newCandidate(m, values{nodes: v.nameNodes(down)}, down, lines)
}

// lower returns the lesser of two certainties.
func lower(a, b model.Certainty) model.Certainty {
	order := []model.Certainty{model.Proven, model.Likely, model.Possible}
	return order[max(slices.Index(order, a), slices.Index(order, b), 0)]
}
