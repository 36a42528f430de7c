package contract

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

const (
	snapshotTimeouts = 5  // election timeouts for which a peer may wait for a snapshot
	manyResponses    = 10 // show that the peer is reachable meanwhile
)

// A wait is a peer's need for a snapshot, since a Ready of its leader.
type wait struct {
	moment
	isSent bool
	heard  int
}

type memberState struct {
	changeState
	confIndex index // of the last change or snapshot, also a replayed one
	bootstrap *call
	waits     map[nodeID]wait
	snapshots map[nodeID]*sent // the last for each peer
}

func (n *node) checkMembers(c *call) {
	switch c.Op {
	case calltrace.ApplyConfChange:
		n.noteChangeApplied()
		if c.Conf == nil || c.State == nil || c.Conf.Equal(n.conf) {
			return
		}
		n.confChange, n.staleReads = c, 0
		for _, id := range n.conf.Members() {
			if !slices.Contains(c.Conf.Members(), id) {
				n.cluster.removed[id] = c.Time
			}
		}
	case calltrace.Bootstrap:
		if c.State != nil && c.Error == "" {
			n.bootstrap = c
		}
	case calltrace.BecomeLeader:
		// A sole voter would win any election, and a test of a single node has no rival.
		if len(n.conf.Voters) > 1 && len(n.cluster.nodes) > 1 {
			n.cluster.isStaged = true
			n.deviate(forcedLeader, hint, c, values{"voters": len(n.conf.Voters)})
		}
	case calltrace.ReportSnapshot:
		delete(n.waits, c.Peer)
	case calltrace.Ready:
		waits := map[nodeID]wait{}
		for _, p := range c.Progress {
			if isSent := p.State == raftdiag.Snapshot; p.Peer != n.ID && (isSent || p.Next < c.First) {
				w, ok := n.waits[p.Peer]
				// The wait counts from the peer's first response: a leader asks for no snapshot while the peer is down.
				if !ok || w.isSent != isSent || w.heard == n.heard[p.Peer] {
					w = wait{n.now(c), isSent, n.heard[p.Peer]}
				}
				waits[p.Peer] = w
			}
		}
		n.waits = waits
	}
}

func (n *node) checkCommitted(b *batch) {
	for _, e := range b.Committed {
		n.checkAgreement(e, b.call)
		if e.Type != raftdiag.EntryNormal {
			n.noteChangeEntry(b, e)
		}
	}
}

func (n *node) hasBootstrapped(i index) bool {
	return n.bootstrap != nil && i <= n.bootstrap.State.Commit
}

func (n *node) checkMembersEnd() {
	if !n.hasStarted() || n.Next != nil {
		return
	}

	g := n.cluster
	hasVoters := slices.ContainsFunc(g.nodes, func(p *node) bool { return p.Next == nil && len(p.conf.Voters) > 0 })

	// A node that joins starts without voters. After two timeouts, any voter among the others would have campaigned.
	if !hasVoters && (n.timeoutsSince(moment{}) >= 2 || n.counts[calltrace.Campaign] > 0 || n.livedAfter(n.Creation) > firstElection) {
		rule := noVoters
		if n.mayJoinAnother() {
			rule = rule.inPast()
		}
		n.deviate(rule, hint, n.Creation, nil).preventsCampaign(n)
	}

	others := generic.Filter(g.nodes, func(p *node) bool {
		return p.hasStarted() && p.Next == nil && p.state.Applied == n.state.Applied && !p.conf.Equal(n.conf)
	})
	n.checkChangesApplied(others)
	for _, p := range others {
		n.compareVoters(p)
	}

	n.checkVoters()
	n.checkSnapshots()
}

// mayJoinAnother reports whether another cluster of the test has voters, so that n may be waiting to be added to it.
func (n *node) mayJoinAnother() bool {
	return slices.ContainsFunc(n.Cluster.Nearby(), func(o *calltrace.Cluster) bool {
		return o != n.Cluster && len(o.Instances[0].Conf.Voters) > 0
	})
}

// compareVoters reports n if it has fewer voters than p, at the same applied index.
func (n *node) compareVoters(p *node) {
	// Nodes apply a change at different times, and one that joins learns the voters from its leader.
	isSettled := func(o *node) bool { return o.state.Commit == o.state.Applied && o.unapplied == 0 }
	isJoining := len(n.conf.Voters) == 0 && n.state.Applied == 0
	isSmaller := cmp.Or(len(n.conf.Voters)-len(p.conf.Voters), slices.Compare(n.conf.Voters, p.conf.Voters)) < 0
	if isSettled(n) && isSettled(p) && isSmaller && !isJoining {
		level := latent
		if n.state.Applied == 0 {
			level = hint
		}
		n.deviate(confDiffers, level, n.Creation,
			values{"conf": n.conf.Config(), "applied": n.state.Applied, "peer": p.ID, "peerConf": p.conf.Config()})
	}
}

// checkVoters looks beyond the cluster, because nodes with one ID or without common voters are never joined.
func (n *node) checkVoters() {
	isAlone := func(o *calltrace.Instance) bool {
		return slices.Equal(o.Conf.Members(), []nodeID{o.ID}) && len(o.Cluster.Instances) == 1
	}
	missing := slices.DeleteFunc(slices.Clone(n.conf.Voters), func(id nodeID) bool { return n.cluster.byID[id] != nil })
	if len(missing) == 0 && !isAlone(n.Instance) {
		return
	}

	twins := ""
	for _, c := range n.Cluster.Nearby() {
		for _, o := range c.Instances {
			switch {
			case c == n.Cluster || !o.Overlaps(n.Instance):
			case n.cluster.find(o.ID, max(o.Start, n.Start)) != nil:
				twins = fmt.Sprintf(", and several with ID %v", o.ID)
			case isAlone(o) && isAlone(n.Instance):
				n.deviate(separateGroups, hint, n.Creation, values{"peer": o.ID}).because(o.Creation)
				return
			}
		}
	}
	for _, id := range slices.DeleteFunc(missing, n.Cluster.IsAmongSiblings) {
		// A voter whose messages arrive exists, in a process that is not traced.
		if !slices.ContainsFunc(n.cluster.nodes, func(p *node) bool { return p.heard[id] > 0 }) {
			n.deviate(voterMissing, hint, cmp.Or(n.confChange, n.Creation), values{"peer": id, "duplicates": twins})
		}
	}
}

func (n *node) checkSnapshots() {
	for _, id := range generic.SortedKeys(n.snapshots) {
		m := n.snapshots[id]
		hasCaughtUp := slices.ContainsFunc(n.cluster.nodes, func(p *node) bool { return p.ID == id && p.state.Commit >= m.Metadata.Index })
		if m.step != nil && !hasCaughtUp && !slices.Contains(m.Metadata.Conf.Members(), id) {
			// A newer snapshot may follow at once.
			n.deviate(foreignSnapshot, faultIf(n.timeoutsSince(m.batch.moment) > 0, hint), m.batch.call,
				values{"index": m.Metadata.Index, "peer": id}).because(m.step)
		}
	}

	for _, id := range generic.SortedKeys(n.waits) {
		n.checkSnapshotWait(id)
	}
}

// checkSnapshotWait reports a peer that still needs a snapshot. Building and sending one have no deadline, so a long wait
// is a fault only if the transfer has provably ended.
func (n *node) checkSnapshotWait(id nodeID) {
	w, m := n.waits[id], n.snapshots[id]
	isLong := n.timeoutsSince(w.moment) >= snapshotTimeouts && n.heard[id]-w.heard >= manyResponses

	if !w.isSent {
		if isLong {
			n.deviate(snapshotPending, hint, w.call, values{"took": phrase.CountOf(n.counts[calltrace.Tick]-w.ticks, "tick"), "peer": id})
		}
		return
	}
	if m == nil || !isLong && n.counts[calltrace.ReportSnapshot] > 0 {
		return
	}

	// A transfer does not survive a restart of its recipient.
	recipient := n.cluster.find(id, m.batch.Time)
	hasEnded := m.step != nil || recipient != nil && recipient.Next != nil

	at := n.locate(m.batch, m.part)
	if hasEnded {
		n.deviate(noSnapshotReport, faultIf(isLong, hint), at, values{"peer": id}).because(m.batch.call, m.step)
	} else {
		n.deviate(snapshotInTransit, hint, at, values{"index": m.Metadata.Index, "peer": id}).because(m.batch.call)
	}
}
