package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// Lines that another line of the same log explains or takes back are no evidence.

// dropUnreasoned drops a line that tells of a lost peer if one of the next lines of its log tells it
// again, with the reason. The facts are still in the order of their logs.
func (e *evidence) dropUnreasoned() {
	const within = 4 // facts
	kept := e.facts[:0]
	for i, f := range e.facts {
		if f.sign != raftdiag.ContactLost || f.trouble != raftdiag.NoTrouble || f.Times > 1 || !slices.ContainsFunc(e.facts[i+1:min(i+within, len(e.facts))], func(x *fact) bool {
			return x.sign == f.sign && x.by == f.by && x.of == f.of && x.what() == f.what() && x.trouble != raftdiag.NoTrouble
		}) {
			kept = append(kept, f)
		}
	}
	e.facts = kept
}

// dropEarlyJoins drops failed attempts to join after which the node joins: a node that
// starts before the others tries until they are there.
func (e *evidence) dropEarlyJoins() {
	joined := map[*member]raftdiag.Stamp{}
	for _, f := range e.facts {
		if f.view == leads || f.view == knows || f.sign == raftdiag.LinkUp && f.what() == raftdiag.Joined {
			joined[f.by] = max(joined[f.by], f.at)
		}
	}
	e.facts = slices.DeleteFunc(e.facts, func(f *fact) bool {
		return f.sign == raftdiag.JoinFailed && f.what() == "" && !isIdentity[f.trouble] && f.until < joined[f.by]
	})
}

// dropStrangers drops refused connections that may be anybody's, unless the last thing
// that their node says of a leader is that it has none, or it says nothing of one.
func (e *evidence) dropStrangers() {
	last := map[*member]*fact{}
	led := map[*member]raftdiag.Stamp{} // until when
	for _, f := range e.facts {
		if old := last[f.by]; f.view != noView && (old == nil || f.at >= old.at) {
			last[f.by] = f
		}
		if f.view == leads || f.view == knows {
			led[f.by] = max(led[f.by], f.until)
		}
	}
	e.facts = slices.DeleteFunc(e.facts, func(f *fact) bool {
		return f.what() == raftdiag.AnyCaller && last[f.by] != nil && (last[f.by].view != without || f.at <= led[f.by])
	})
}

// dropAssumed drops a line that follows any failed write, if its node has printed the error.
func (e *evidence) dropAssumed() {
	printed := map[*member]bool{}
	e.facts = slices.DeleteFunc(e.facts, func(f *fact) bool {
		if f.what() == raftdiag.AnyWriteError {
			return printed[f.by]
		}
		printed[f.by] = printed[f.by] || f.sign == raftdiag.StorageBroken && f.has(raftdiag.Corrupted, raftdiag.DiskBroken, raftdiag.PermissionDenied)
		return false
	})
}

// dropOutvoted drops that a peer does not know a candidate, if the next thing that the candidate says
// is that it leads: the peer has not learned the members yet.
func (e *evidence) dropOutvoted() {
	kept := e.facts[:0]
	for i, f := range e.facts {
		if next := e.facts[min(i+1, len(e.facts)-1)]; f.sign != raftdiag.PeerRefuses || f.trouble != raftdiag.PeerRemoved || f.Times > 1 || next.by != f.by || next.view != leads {
			kept = append(kept, f)
		}
	}
	e.facts = kept
}
