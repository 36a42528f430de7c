package contract

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// These are the rules whose breach is unsafe. After the failure of a test, they are checked only if the calls may break one:
// see [calltrace.Trace.Uncut], which a further rule must extend.

// A commitment is the first entry that a node committed at an index.
type commitment struct {
	calltrace.Entry
	call *call
}

// An election is the call in which a node became leader, with its voters.
type election struct {
	call   *call
	voters []nodeID
}

type ballot struct {
	voter nodeID
	term  model.Term
}

// levelOfConflict is a fault only if the other call is surely of the same cluster.
func (n *node) levelOfConflict(other *call) level {
	return faultIf(n.IsProvenPeer(other.Instance) && !n.cluster.isStaged, hint)
}

func (n *node) checkAgreement(e calltrace.Entry, c *call) {
	g := n.cluster
	first := g.committed.Get(e.Index)
	if first.call == nil {
		g.committed.Put(e.Index, commitment{e, c})
		return
	}

	mayHaveSameData := e.Data == first.Data || e.Data == 0 || first.Data == 0 // a witness stores no data
	if e.Term == first.Term && mayHaveSameData {
		return
	}

	peer := g.nodeOf[first.call.Instance]
	isOfOwnBootstrap := n.hasBootstrapped(e.Index)

	// Founders that list the same peers in another order have different first entries, with the same effect.
	isFounding := e.Term == first.Term && e.Type != model.EntryNormal && peer.hasBootstrapped(e.Index)
	if isFounding {
		if isOfOwnBootstrap && !n.conf.Equal(peer.conf) {
			n.deviate(bootstrapDiffers, hint, n.bootstrap, values{"index": say.Recorded(c, e.Index), "peer": say.ID(n, peer.ID)}).because(first.call)
		}
		return
	}

	level := n.levelOfConflict(first.call)
	if isOfOwnBootstrap {
		n.deviate(bootstrapDiffers, level, n.bootstrap, values{"index": say.Recorded(c, e.Index), "peer": say.ID(n, peer.ID)}).because(first.call)
	}
	n.deviate(committedConflict, level, c, values{"index": say.Recorded(c, e.Index), "peer": say.ID(n, peer.ID)}).because(first.call)
}

func (n *node) checkElection(c *call) {
	g := n.cluster
	s := c.State
	if s == nil {
		return
	}
	if s.Lead != 0 {
		g.hadLeader = true
	}

	wasLeader := n.state.Role == model.Leader && n.state.Term == s.Term
	if s.Role != model.Leader || wasLeader {
		return
	}

	first := g.leaders.Get(s.Term)
	if first.call == nil {
		g.leaders.Put(s.Term, election{c, n.conf.Voters})
		return
	}

	// Leaders without a common voter lead different groups, each of which may use the term.
	isShared := func(id nodeID) bool { return slices.Contains(n.conf.Voters, id) }
	if peer := first.call.Instance; peer.ID != n.ID && slices.ContainsFunc(first.voters, isShared) {
		n.deviate(twoLeaders, n.levelOfConflict(first.call), c,
			values{"term": say.Recorded(c, s.Term), "peer": say.ID(n, peer.ID)}).because(first.call)
	}
}

// checkVote takes a message of n that a peer has stepped. A vote that never left may be forgotten.
func (n *node) checkVote(m *sent) {
	if m.Type != model.MsgVoteResp {
		return
	}
	g := n.cluster
	key := ballot{n.ID, m.Term}
	// A node that was removed and added again starts empty, and is a new voter.
	if first := g.votes.Get(key); first == nil || g.removedAt[n.ID] > first.batch.Time {
		g.votes.Put(key, m)
	} else if first.To != m.To {
		n.deviate(doubleVote, n.levelOfConflict(first.batch.call), m.batch.call,
			values{"first": say.ID(n, first.To), "second": say.ID(n, m.To), "term": say.Recorded(m.firstStep, m.Term)}).because(first.firstStep)
	}
}
