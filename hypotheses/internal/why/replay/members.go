package replay

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// A membership is a node's view of the voters.
type membership struct {
	config    *model.Config // nil if no line has shown it
	former    *model.Config // the one before it
	changedAt index         // the end of the log when config took effect
}

func (n *node) reconfigure(c *model.Config) {
	if c != nil && len(c.Voters) > 0 {
		n.former = n.config
		n.config = c
		n.changedAt = n.log.last
	}
	n.obligations = slices.DeleteFunc(n.obligations, func(d deviation) bool {
		return d.rule == rules.NoHeartbeat || d.rule == rules.NoCommit || d.rule == rules.NoCampaign // they were owed under the old voters
	})
}

// isChangingMembers reports whether either of two configurations may be in effect.
// Programs switch when the change is appended, or when it is committed.
func (n *node) isChangingMembers() bool {
	isJoint := n.config != nil && len(n.config.VotersOutgoing) > 0
	return isJoint || n.former != nil && n.commit <= n.changedAt
}

// isVoter reports whether peer votes in the view of n. Without a configuration, these are the peers that n has asked for votes.
func (r *replay) isVoter(n, peer *node) bool {
	switch {
	case n.config != nil:
		return slices.Contains(n.config.Voters, peer.id)
	case peer == n:
		return !r.hasConfig || n.campaign != nil // otherwise it waits to be added
	}
	return n.link(peer).wasAsked
}

func (r *replay) countVoters(n *node) int {
	if n.config != nil {
		return len(n.config.Voters)
	}
	return r.nodesWhere(func(peer *node) bool { return r.isVoter(n, peer) }).with(n).size()
}

// mayBeMajority reports whether some nodes are a majority under any configuration that n may be using.
// Safety rules use it, so that doubt favours the program.
func (r *replay) mayBeMajority(n *node, s nodeSet) bool {
	suffices := func(c *model.Config) bool { return c != nil && majority.Reached(s.size(), len(c.Voters)) }
	if majority.Reached(s.size(), r.countVoters(n)) || n.isChangingMembers() && suffices(n.former) {
		return true
	}
	// The line that shows a change of members may come after n has begun to use it.
	knowsSmaller := func(peer *node) bool { return peer.changedAt > n.changedAt && suffices(peer.config) }
	return slices.ContainsFunc(r.nodes, knowsSmaller) || n.logsSoon(model.ConfigChanged, nil)
}

// isMajority reports whether some nodes are certainly a majority for n. Obligations use it.
func (r *replay) isMajority(n *node, s nodeSet) bool {
	// Without a configuration any traced node may vote, so all of them count.
	if n.config == nil {
		return majority.Reached(s.size(), len(r.nodes))
	}

	winsAmong := func(voters []model.NodeID) bool {
		among := s & r.nodesWhere(func(peer *node) bool { return slices.Contains(voters, peer.id) })
		return len(voters) == 0 || majority.Reached(among.size(), len(voters))
	}

	if n.former != nil && n.isChangingMembers() && !winsAmong(n.former.Voters) {
		return false
	}

	// Joint consensus needs separate majorities of the old and the new voters (section 6).
	return winsAmong(n.config.Voters) && winsAmong(n.config.VotersOutgoing)
}
