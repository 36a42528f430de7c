package conditions

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/systems"
)

// The effects of a condition on its node.
const (
	stopped    = "stopped"
	leaderless = "leaderless"
	blocked    = "blocked"
	impaired   = "impaired"
	noEffect   = "none"
)

func (c *condition) severity() int {
	return len(systems.Effects) - slices.Index(systems.Effects, c.Effect)
}

func (c *condition) depth() int { return slices.Index(systems.Layers, c.Layer) }

func (c *condition) isDown() bool { return c.Effect != impaired && c.Effect != noEffect }

// isOut reports whether the node is down for a reason of its own.
func (c *condition) isOut() bool { return c.isDown() && c.counts() }

func compareRanks(a, b *condition) int {
	return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(a.events, b.events))
}

// findWorst returns the condition with the worst effect, and of those the most telling; nil for none.
func findWorst(list []*condition) *condition {
	if len(list) == 0 {
		return nil
	}
	return slices.MaxFunc(list, func(a, b *condition) int { return cmp.Or(cmp.Compare(a.severity(), b.severity()), compareRanks(a, b)) })
}

// findRoot returns the condition among some that explains c and that no other explains.
func (v *view) findRoot(c *condition, among []*condition) *condition {
	var causes []*condition
	for _, o := range among {
		if v.explains(o, c) {
			// Two conditions of one line can explain each other, so the chain must not come back to c.
			causes = append(causes, v.findRoot(o, generic.Filter(among, func(x *condition) bool { return x != c })))
		}
	}
	if len(causes) == 0 {
		return c
	}
	return slices.MaxFunc(causes, compareRanks)
}

// explains reports whether one condition accounts for another. A cause lies in a deeper
// layer than its effect, or tells more in the same layer.
func (v *view) explains(cause, effect *condition) bool {
	if effect.name == "exited" && cause.last == effect.last && cause.EndsProcess && cause.rank() >= effect.rank() {
		return true // one line says both
	}
	if v.exhaustsStorage(cause, effect) {
		return true
	}
	if cause.node != effect.node && cause.first.At > effect.last.End+v.Timeouts(history.Around) && v.IsAligned {
		return false
	}
	if cause.depth() > effect.depth() || cause.depth() == effect.depth() && cause.rank() <= effect.rank() || cause.Cause == "" || !cause.counts() && !cause.EndsProcess {
		return false
	}
	switch {
	case effect.isStated(), cause.Layer == "link" && cause.Certainty == raftdiag.Possible && cause.reason == nil && effect.Certainty == raftdiag.Proven:
		return false
	case effect.Effect == stopped:
		return cause.node == effect.node && cause.EndsProcess && effect.last.End-cause.last.End <= v.Timeouts(history.Quiet)
	case len(effect.parts) > 0:
		return slices.ContainsFunc(effect.parts, func(p *condition) bool {
			return p == cause && p.depth() < effect.depth() || p != cause && v.explains(cause, p)
		})
	case effect.peer != nil && cause.node == effect.peer:
		return cause.counts() && (cause.isDown() || cause.is("stopped") || cause.Layer == "identity")
	case cause.node != effect.node && cause.is("forced-new-cluster"):
		return effect.Layer == "identity"
	case cause.node != effect.node && effect.Effect == leaderless && cause.isOut():
		_, size := v.Voters(v.group)
		return size-len(v.listNodes((*condition).isOut)) < v.Quorum(v.group)
	case cause.node != effect.node || !cause.counts() || cause.is("stopped"):
		return false
	case effect.Layer == "link":
		return cause.Layer == "identity" && (cause.peerName == "" || cause.peerName == effect.peerName) && (cause.isDown() || cause.isStated())
	case (effect.isDown() || effect.Effect == noEffect) && cause.Effect == impaired:
		// A minority that is out does not explain a missing leader, and neither does a warning.
		return cause.isStated() || cause.Layer == "identity" && cause.rank() >= effect.rank()+20 || cause.Layer == "storage" || cause.Layer == "election"
	}
	return cause.depth() < effect.depth() || cause.Effect == noEffect
}

// exhaustsStorage reports whether a process ran out of memory just before a storage error that states no reason.
func (v *view) exhaustsStorage(cause, effect *condition) bool {
	isUnexplained := effect.is("storage-error") && effect.reason == nil
	isOutOfMemory := cause.node == effect.node && cause.reason == v.reasons["out_of_memory"]
	isJustBefore := cause.first.At <= effect.first.At && effect.first.At-cause.last.End <= v.Timeouts(history.Quiet)
	return isUnexplained && isOutOfMemory && isJustBefore
}
