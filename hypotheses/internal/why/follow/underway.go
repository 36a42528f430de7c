package follow

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

// findUnderWay returns the followers that wait for an append, or whose response is awaited, while all those messages may still arrive.
func (r *Result) findUnderWay(namer model.Namer) (followers []string) {
	mayArrive := map[nodeID]bool{}
	for _, p := range r.pending {
		follower := p.To
		switch {
		case pointOf(p.Type, AfterSend) == nil || !r.isNeeded(p):
			continue
		case p.Type == model.MsgAppResp:
			follower = p.From
		}

		// A message of a past term has no part in the present write.
		if p.Term >= r.nodes[p.To].state.Term {
			others, hasOthers := mayArrive[follower]
			mayArrive[follower] = (others || !hasOthers) && r.isUnderWay(p)
		}
	}

	maps.DeleteFunc(mayArrive, func(_ nodeID, may bool) bool { return !may })
	return say.NodeNames(namer, slices.Collect(maps.Keys(mayArrive))...)
}

// isUnderWay reports whether nothing suggests that p is lost: its type and its link have worked, and it is not old.
// Later messages may overtake it, since a transport may have several streams.
func (r *Result) isUnderWay(p *pending) bool {
	_, hasLinkWorked := r.lastCrossing[Link{p.From, p.To}]
	if !hasLinkWorked || !r.hasDelivered(p.Type) || !r.isLost(p) {
		return false
	}

	if outbound := usual(p.outbound); outbound != nil {
		e := newPath(outbound, usual(p.inbound)).findEnd(func(s *site) bool { return r.delivered[s] })
		isCutShort := e.err != nil && e.err.Text == "raft: stopped" // by the shutdown of its recipient
		if !isCutShort && (e.fate == dropped || e.err != nil) {
			return false
		}
	}

	to := r.nodes[p.To]
	return !to.hasWaited(p.first, to.ElectionTick)
}
