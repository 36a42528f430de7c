package contract

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// mostOpen is how many appends, and how many forwarded proposals, of one node may wait for their commit.
const mostOpen = 64

// A mark is a call, with the ticks of the cluster's fastest node until then.
type mark struct {
	*call
	clock int
}

// An openEntry is an entry that waits for some step since a mark.
type openEntry struct {
	mark
	calltrace.Entry
}

// progressState follows the commits of a cluster.
type progressState struct {
	commits      calltrace.Recent[index, mark] // when each entry was first committed
	newestCommit openEntry
	lastCommit   model.Stamp
	lastWrite    model.Stamp
	forwarders   []*node // that have forwarded proposals open
	lastLed      mark    // the last call of a leader, or else the first call

	untraced       map[nodeID]*call // the last step of a message from each node that is not in the trace
	untracedLeader *call            // the last of those that only a leader sends

	end        model.Stamp // of the last instance
	isShutDown bool        // Progress was recorded at the start of the shutdown
}

// workState follows what one node was asked to do.
type workState struct {
	appended      []openEntry // by it as the leader, and not committed
	forwarded     []openEntry // proposals that no leader has appended
	openRead      mark        // the first ReadIndex since the last read state
	readyTaken    mark        // the last
	openCallbacks map[string]mark
	lastDelivered index // the last committed entry that reached the program
	lastRestored  index // the last snapshot in a Ready
	hadWork       bool  // when it was last overdue
	isDropped     bool
}

// observe follows the progress of the cluster. It comes before the checks of c.
func (n *node) observe(c *call) {
	g := n.cluster
	now := mark{c, g.clock}

	if !g.isShutDown && n.beginsShutdown(c) {
		g.recordProgress(c.Time)
		g.isShutDown = true
	}
	if g.lastLed.call == nil || n.state.Role == model.Leader && c.Op != calltrace.Overdue {
		g.lastLed = now
	}
	if c.Role == model.Leader || c.State != nil && c.State.Lead != 0 {
		g.hasElected = true
	}

	if c.Op == calltrace.Step {
		g.noteUntraced(c)
	}

	switch {
	case c.Op == calltrace.Drop:
		n.isDropped = true
	case n.IsHashicorp():
		n.observeHashicorp(now)
	default:
		n.observeReady(now)
	}
}

// noteUntraced takes a step, which may show that a node runs in a process that is not traced.
func (g *cluster) noteUntraced(c *call) {
	m := c.Message
	if m.From == 0 || g.isTraced(m.From) {
		return
	}

	if len(g.untraced) < mostOpen || g.untraced[m.From] != nil {
		g.untraced[m.From] = c
	}
	if m.Type == model.MsgApp || m.Type == model.MsgHeartbeat || m.Type == model.MsgSnap {
		g.untracedLeader = c
		g.lastLed = mark{c, g.clock}
		g.hasElected = true
	}
}

// beginsShutdown reports whether c is part of the cleanup of the whole cluster. What is open after that is its effect.
func (n *node) beginsShutdown(c *call) bool {
	if c.IsInTeardown() {
		return true
	}
	isLastDrop := c.Op == calltrace.Drop && n.Next == nil && !c.IsOutlived
	return isLastDrop && n.Cluster.Teardown == 0 && time.Duration(n.cluster.end-c.Time) <= teardown
}

func (n *node) observeReady(now mark) {
	c := now.call
	if c.Op == calltrace.New && c.State != nil {
		n.lastDelivered = max(c.State.Applied, max(c.First, 1)-1)
	}
	if c.Op == calltrace.New && c.State != nil && c.IsCheckpoint { // a program may report its applied index late
		n.lastDelivered = c.State.Commit
	}
	if c.Op == calltrace.Ready {
		n.readyTaken = now
	}
	if c.Op == calltrace.Overdue {
		n.hadWork = n.hasWork()
	}

	// A program retries a read that was dropped, so any read state closes the earlier requests too.
	if c.Op == calltrace.ReadIndex && n.openRead.call == nil {
		n.openRead = now
	}
	if len(c.ReadStates) > 0 {
		n.openRead = mark{}
	}

	if s := c.State; s != nil && s.Role == model.Leader && s.Last > n.state.Last {
		n.noteAppended(now, calltrace.Entry{Index: n.state.Last + 1, Term: s.Term})
	}
	n.noteForwarded(now)
	for _, e := range c.Entries {
		n.cluster.settleProposal(e)
	}

	if c.Snapshot != nil {
		n.lastDelivered, n.lastRestored = c.Snapshot.Index, c.Snapshot.Index
	}
	for _, e := range c.Committed {
		n.lastDelivered = e.Index
		// The entries of a bootstrap are committed without any leader.
		if !n.hasBootstrapped(e.Index) {
			n.cluster.noteCommit(now, e.Index, e.Data != 0)
		}
	}
}

func (n *node) observeHashicorp(now mark) {
	switch c := now.call; c.Op {
	case calltrace.Start, calltrace.Installed, calltrace.SetCommit:
		n.lastDelivered = max(n.lastDelivered, c.Index)
	case calltrace.Dispatch:
		n.cluster.noteCommit(now, c.Command, true)
		n.cluster.noteCommit(now, c.Index, false)
	case calltrace.Return:
		delete(n.openCallbacks, c.Method)
		if c.Method == calltrace.StoreLogs && c.Error != "" && n.entered[c.Method] != nil {
			failed := n.entered[c.Method]
			n.appended = slices.DeleteFunc(n.appended, func(e openEntry) bool { return e.call == failed })
		}
	case calltrace.Enter:
		if n.openCallbacks == nil {
			n.openCallbacks = map[string]mark{}
		}
		n.openCallbacks[c.Method] = now
		if len(c.Entries) > 0 && n.state.Role == model.Leader {
			n.noteAppended(now, c.Entries[0])
		}
	}
}

// noteCommit takes each entry as often as a node learns that it is committed.
func (g *cluster) noteCommit(now mark, i index, isProposed bool) {
	if i <= g.newestCommit.Index {
		return
	}
	g.commits.Put(i, now)
	g.newestCommit = openEntry{now, calltrace.Entry{Index: i}}

	g.lastCommit = now.Time
	if isProposed {
		g.lastWrite = now.Time
	}
}

// noteAppended takes the first of some entries that a leader has appended.
func (n *node) noteAppended(now mark, first calltrace.Entry) {
	// Of the appends that began at or below the commit index, the last may still have entries above it.
	for len(n.appended) > 1 && n.appended[1].Index <= n.state.Commit+1 {
		n.appended = n.appended[1:]
	}
	if len(n.appended) > 0 && n.appended[0].Term != first.Term {
		n.appended = nil
	}

	// When the list is full, the newest append replaces the one before it, so that no age is overstated.
	if len(n.appended) == mostOpen {
		n.appended = slices.Delete(n.appended, mostOpen-1, mostOpen)
	}
	n.appended = append(n.appended, openEntry{now, first})
}

func (n *node) noteForwarded(now mark) {
	for _, part := range messageParts {
		for _, m := range now.MessagesOf(part) {
			if m.Type != model.MsgProp || len(m.Log) == 0 || m.Log[0].Data == 0 {
				continue
			}
			// A program may have its leader refuse a membership change, which then becomes an empty entry.
			if m.Log[0].Type == model.EntryNormal && len(n.forwarded) < mostOpen {
				if len(n.forwarded) == 0 {
					n.cluster.forwarders = append(n.cluster.forwarders, n)
				}
				n.forwarded = append(n.forwarded, openEntry{now, m.Log[0]})
			}
		}
	}
}

// settleProposal closes the forwarded proposals with the data of e.
func (g *cluster) settleProposal(e calltrace.Entry) {
	for _, n := range g.forwarders {
		n.forwarded = slices.DeleteFunc(n.forwarded, func(p openEntry) bool { return p.Data == e.Data })
	}
	g.forwarders = slices.DeleteFunc(g.forwarders, func(n *node) bool { return len(n.forwarded) == 0 })
}

// isRemoved reports whether a change has removed n, and no later one has added it again.
func (n *node) isRemoved() bool {
	g := n.cluster
	if g.removedAt[n.ID] <= n.Start {
		return false
	}
	return !slices.ContainsFunc(g.nodes, func(p *node) bool {
		return p.lastConfChange != nil && p.lastConfChange.Time > g.removedAt[n.ID] && slices.Contains(p.conf.Members(), n.ID)
	})
}

// listRunning returns the instances that have started, and were not stopped, replaced or removed.
func (g *cluster) listRunning(at model.Stamp) (running []*node) {
	for _, n := range g.nodes {
		hasStarted := n.hasStarted() || n.IsHashicorp() && n.start != nil && !n.start.HasFailed
		// The process of a node may end without a drop, a moment before those of the others.
		hasEnded := n.isDropped || n.Next != nil || time.Duration(at-n.End) > teardown
		if hasStarted && !hasEnded && !n.isRemoved() {
			running = append(running, n)
		}
	}
	return running
}

// recordProgress sets the progress of the cluster as of the current call.
func (g *cluster) recordProgress(at model.Stamp) {
	g.progress = check.Progress{End: at, LastCommit: g.lastCommit, LastWrite: g.lastWrite,
		LastCall: map[nodeID]model.Stamp{}, Restored: map[nodeID]index{}}
	running := g.listRunning(at)

	for _, n := range g.nodes {
		if drop := n.lastCallOf[calltrace.Drop]; drop != nil && !drop.IsPanicking && n.Next == nil && drop.Time < g.lastCommit {
			g.progress.Stopped = append(g.progress.Stopped, g.NodeName(n.ID))
		}
	}

	var leader, newest *node
	for _, n := range running {
		g.progress.LastCall[n.ID] = n.LastUse
		g.progress.Restored[n.ID] = n.lastRestored
		if newest == nil || n.lastDelivered > newest.lastDelivered {
			newest = n
		}
		if n.state.Role == model.Leader && (leader == nil || n.state.Term > leader.state.Term) {
			leader = n
		}
	}
	if newest == nil {
		return
	}

	conf := cmp.Or(leader, newest).conf
	g.progress.Voters = conf.Voters
	if leader != nil {
		g.progress.Leader = leader.ID
	} else if c := g.untracedLeader; c != nil && time.Duration(at-c.Time) < longSilence {
		g.progress.Leader = c.Message.From
	}

	for _, n := range g.nodes {
		if leader != nil && !n.SharesProcess(leader.Instance) {
			g.progress.Remote = append(g.progress.Remote, n.ID)
		}
	}

	// A node whose file ends early owes nothing that the trace could show, but it has not stopped.
	for _, n := range g.nodes {
		if n.EndsEarly {
			g.progress.LastCall[n.ID] = at
		}
		if n.EndsEarly && leader == nil && newest.state.Term == n.state.Term && n.state.Role == model.Leader {
			g.progress.Leader = n.ID
		}
	}

	// A follower hears only from its leader, which would step down or be replaced without the other voters.
	for _, id := range conf.Voters {
		if c := g.untraced[id]; c != nil && time.Duration(at-c.Time) < longSilence {
			g.progress.LastCall[id] = c.Time
		} else if !g.isTraced(id) && leader == nil && g.progress.Leader != 0 {
			g.progress.LastCall[id] = g.untracedLeader.Time
		}
	}

	// After a gap, the call that meets an obligation may be among the missing ones.
	if g.Gap == nil {
		g.owed = g.listOwed(running, leader, conf, at)
	}
}

// noteElections tells each result whether any cluster of its run has had a leader.
func noteElections(results map[string]*Result) {
	hasElected := map[*calltrace.Cluster]bool{} // by the first of the siblings
	for _, r := range results {
		if r.hasElected {
			hasElected[r.Siblings[0]] = true
		}
	}
	for _, r := range results {
		r.progress.HasElected = hasElected[r.Siblings[0]]
	}
}
