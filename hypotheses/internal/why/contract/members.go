package contract

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

const (
	snapshotTimeouts = 5  // election timeouts for which a peer may wait for a snapshot
	manyResponses    = 10 // show that the peer is reachable meanwhile
)

// A wait is a peer's need for a snapshot, since a Ready of its leader.
type wait struct {
	moment
	isSent       bool
	stepsAtStart int
}

type memberState struct {
	changeState
	confIndex      index // of the last change or snapshot, also a replayed one
	bootstrap      *call
	snapshotWaits  map[nodeID]wait
	lastSnapshotTo map[nodeID]*sent
}

func (n *node) checkMembers(c *call) {
	switch c.Op {
	case calltrace.ApplyConfChange:
		n.noteChangeApplied()
		n.noteNewMembers(c)
	case calltrace.Bootstrap:
		if c.State != nil && c.Error == "" {
			n.bootstrap = c
		}
	case calltrace.BecomeLeader:
		// A sole voter would win any election, and a test of a single node has no rival.
		if len(n.conf.Voters) > 1 && len(n.cluster.nodes) > 1 {
			n.cluster.isStaged = true
			n.deviate(forcedLeader, hint, c, values{"voters": say.Recorded(cmp.Or(n.confShownBy, c), len(n.conf.Voters))})
		}
	case calltrace.ReportSnapshot:
		delete(n.snapshotWaits, c.Peer)
	case calltrace.ProposeConfChange:
		n.noteChangeProposed(c)
	case calltrace.Ready:
		n.noteChangeAppended(c)
		n.noteSnapshotWaits(c)
	}
}

// noteNewMembers takes a call of ApplyConfChange, which may have changed nothing.
func (n *node) noteNewMembers(c *call) {
	if c.Conf == nil || c.State == nil || c.Conf.Equal(n.conf) {
		return
	}

	n.lastConfChange = c
	n.staleConfReads = 0
	for _, id := range n.conf.Members() {
		if !slices.Contains(c.Conf.Members(), id) {
			n.cluster.removedAt[id] = c.Time
		}
	}
}

// noteSnapshotWaits finds the peers that need a snapshot, from the progress that a leader has at a Ready.
func (n *node) noteSnapshotWaits(c *call) {
	var waits map[nodeID]wait // nil for most Readys
	for _, p := range c.Progress {
		isSent := p.State == model.Snapshot
		isCompacted := p.Next < c.First
		if p.Peer == n.ID || !isSent && !isCompacted {
			continue
		}

		// The wait counts from the peer's first response: a leader asks for no snapshot while the peer is down.
		w, ok := n.snapshotWaits[p.Peer]
		if !ok || w.isSent != isSent || w.stepsAtStart == n.stepsBySender[p.Peer] {
			w = wait{n.now(c), isSent, n.stepsBySender[p.Peer]}
		}
		if waits == nil {
			waits = map[nodeID]wait{}
		}
		waits[p.Peer] = w
	}
	n.snapshotWaits = waits
}

func (n *node) checkCommitted(b *batch) {
	for _, e := range b.Committed {
		n.checkAgreement(e, b.call)
		if e.Type != model.EntryNormal {
			n.noteChangeEntry(b, e)
		}
	}
}

func (n *node) hasBootstrapped(i index) bool {
	return n.bootstrap != nil && i <= n.bootstrap.State.Commit
}

func (n *node) checkMembersEnd() {
	n.checkIgnoredChange()

	if !n.hasStarted() || n.Next != nil {
		return
	}
	n.checkNoVoters()

	dissenters := generic.Filter(n.cluster.nodes, func(p *node) bool {
		return p.hasStarted() && p.Next == nil && p.state.Applied == n.state.Applied && !p.conf.Equal(n.conf)
	})
	n.checkChangesApplied(dissenters)
	for _, p := range dissenters {
		n.compareVoters(p)
	}

	n.checkVoters()
	n.checkSnapshots()
}

func (n *node) checkNoVoters() {
	hasVoters := slices.ContainsFunc(n.cluster.nodes, func(p *node) bool { return p.Next == nil && len(p.conf.Voters) > 0 })
	if hasVoters {
		return
	}

	// A node that joins starts without voters. After two timeouts, any voter among the others would have campaigned.
	isElectionDue := n.timeoutsSince(moment{}) >= 2 || n.hasCalled(calltrace.Campaign) || n.livedAfter(n.Creation) > firstElection
	if !isElectionDue {
		return
	}

	rule := noVoters
	if n.mayJoinAnother() {
		rule = rule.inPast()
	}
	n.deviate(rule, hint, n.Creation, nil).preventsCampaign(n)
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
	isSettled := func(o *node) bool { return o.state.Commit == o.state.Applied && o.unappliedChanges == 0 }
	isJoining := len(n.conf.Voters) == 0 && n.state.Applied == 0
	isSmaller := cmp.Or(len(n.conf.Voters)-len(p.conf.Voters), slices.Compare(n.conf.Voters, p.conf.Voters)) < 0
	if isSettled(n) && isSettled(p) && isSmaller && !isJoining {
		level := latent
		if n.state.Applied == 0 {
			level = hint
		}
		n.deviate(confDiffers, level, n.Creation, values{"conf": n.sayOwnConf(), "applied": say.Recorded(n.lastCall, n.state.Applied),
			"peer": say.ID(n, p.ID), "peerConf": p.sayOwnConf()})
	}
}

// checkVoters looks beyond the cluster, because nodes with one ID or without common voters are never joined.
func (n *node) checkVoters() {
	isAlone := func(o *calltrace.Instance) bool {
		return slices.Equal(o.Conf.Members(), []nodeID{o.ID}) && len(o.Cluster.Instances) == 1
	}
	missing := slices.DeleteFunc(slices.Clone(n.conf.Voters), n.cluster.isTraced)
	if len(missing) == 0 && !isAlone(n.Instance) {
		return
	}

	var twin nodeID // an ID that several instances have
	for _, c := range n.Cluster.Nearby() {
		for _, o := range c.Instances {
			switch {
			case c == n.Cluster || !o.Overlaps(n.Instance):
			case n.cluster.find(o.ID, max(o.Start, n.Start)) != nil:
				twin = o.ID
			case isAlone(o) && isAlone(n.Instance):
				n.deviate(separateGroups, hint, n.Creation, values{"peer": say.ID(n, o.ID)}).because(o.Creation)
				return
			}
		}
	}

	// A process that exits while it starts has had no time to create its other nodes.
	hasRun := n.ticks > 0 || n.hasCalled(calltrace.Campaign) || n.livedAfter(n.Creation) >= firstElection
	if !hasRun && twin == 0 {
		return
	}

	var duplicate say.Value
	if twin != 0 {
		duplicate = say.ID(n, twin)
	}

	for _, id := range slices.DeleteFunc(missing, n.Cluster.IsAmongSiblings) {
		// A voter whose messages arrive exists, in a process that is not traced.
		if !slices.ContainsFunc(n.cluster.nodes, func(p *node) bool { return p.stepsBySender[id] > 0 }) {
			n.deviate(voterMissing, hint, cmp.Or(n.lastConfChange, n.Creation), values{"peer": say.ID(n, id), "duplicate": duplicate})
		}
	}
}

func (n *node) checkSnapshots() {
	for _, id := range generic.SortedKeys(n.lastSnapshotTo) {
		m := n.lastSnapshotTo[id]
		hasCaughtUp := slices.ContainsFunc(n.cluster.nodes, func(p *node) bool { return p.ID == id && p.state.Commit >= m.Metadata.Index })
		if m.firstStep != nil && !hasCaughtUp && !slices.Contains(m.Metadata.Conf.Members(), id) {
			// A newer snapshot may follow at once.
			n.deviate(foreignSnapshot, faultIf(n.timeoutsSince(m.batch.moment) > 0, hint), m.batch.call,
				values{"index": say.Recorded(m.batch.call, m.Metadata.Index), "peer": say.ID(n, id)}).because(m.firstStep)
		}
	}

	for _, id := range generic.SortedKeys(n.snapshotWaits) {
		n.checkSnapshotWait(id)
	}
}

// checkSnapshotWait reports a peer that still needs a snapshot. Building and sending one have no deadline, so a long wait
// is a fault only if the transfer has provably ended.
func (n *node) checkSnapshotWait(id nodeID) {
	w := n.snapshotWaits[id]
	m := n.lastSnapshotTo[id]
	isLong := n.timeoutsSince(w.moment) >= snapshotTimeouts && n.stepsBySender[id]-w.stepsAtStart >= manyResponses

	if !w.isSent {
		if isLong {
			n.deviate(snapshotPending, hint, w.call, values{"took": n.sayTicksSince(w.moment), "peer": say.ID(n, id)})
		}
		return
	}
	if m == nil || !isLong && n.hasCalled(calltrace.ReportSnapshot) {
		return
	}

	// A transfer does not survive a restart of its recipient.
	recipient := n.cluster.find(id, m.batch.Time)
	hasEnded := m.firstStep != nil || recipient != nil && recipient.Next != nil

	at, unreported := n.locate(m.batch, m.part), n.lacks(m.batch.call, n.End)
	if hasEnded {
		n.omit(noSnapshotReport, faultIf(isLong, hint), at, values{"peer": say.ID(n, id)}, unreported).because(m.batch.call, m.firstStep)
	} else {
		n.omit(snapshotInTransit, hint, at, values{"index": say.Recorded(m.batch.call, m.Metadata.Index), "peer": say.ID(n, id)}, unreported)
	}
}
