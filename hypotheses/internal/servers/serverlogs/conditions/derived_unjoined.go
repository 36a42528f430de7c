package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// addUnjoinedVoters adds a condition for each missing peer that was made a voter of a running
// group and has never answered. If other voters are missing too, they are the ones to start.
func (v *view) addUnjoinedVoters() {
	var unjoined []*condition
	for _, c := range generic.Filter(v.open, func(c *condition) bool { return c.missesKnownPeer() && c.Layer == "link" }) {
		if c.isStated() || v.hasParticipated(c.peer) {
			return
		}
		if added := v.findAddition(c.node, c.peer); added != nil && c.counts() {
			d := v.derive("never-joined", c.node, added)
			d.peer, d.peerName, d.last = c.peer, c.peerName, c.last
			if !slices.ContainsFunc(unjoined, func(o *condition) bool { return o.key == d.key }) {
				unjoined = append(unjoined, d)
			}
		}
	}
	v.addOpen(unjoined...)
}

// hasParticipated reports whether m has ever connected, had a leader or taken part in an election.
func (v *view) hasParticipated(m *history.Member) bool {
	isActive := history.WithSign(model.VoteGot, model.VoteDenied, model.VoteGranted, model.LeaderKnown)
	return v.FirstConnectedAt[m.Index] < history.Forever || len(v.KnewLeaderAt[m.Index]) > 0 ||
		slices.ContainsFunc(v.FactsAbout[m.Index], isActive)
}

// findAddition returns the line in which a node first lists a peer as a voter, if it knew a leader
// under the list before. A starting node replays its old lists without one.
func (v *view) findAddition(m, peer *history.Member) *history.Fact {
	hasList, isLed := false, false
	for _, f := range v.FactsBy[m.Index] {
		if f.Group != v.group {
			continue
		}

		isLed = isLed && !f.BeginsRun
		switch voters, size := v.ListedVoters(f); {
		case slices.Contains(voters, peer) && isLed && !v.IsStarting(m, f.At):
			return f
		case slices.Contains(voters, peer):
			return nil
		case size > 0:
			hasList = true
		}

		if hasList && f.ShowsLeader() && !f.BeginsRun {
			isLed = true
		}
	}
	return nil
}
