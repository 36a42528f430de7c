package workload

import "github.com/raftdiag/raftdiag/model"

const hasLog = model.HasFirst | model.HasLast | model.HasCommit | model.HasApplied

// newEvent returns an event that has all values of a replica's state, and shows those in set. It is valid until the next call.
func (g *group) newEvent(r *replica, set model.Field) *model.Event {
	e := &g.event
	*e = model.Event{Set: set, Time: model.NoStamp, Node: r.id, Group: g.name, Role: model.Follower, Vote: g.leader.id, Lead: g.leader.id}
	e.Term, e.Index = term, r.last
	e.First, e.Last, e.Commit, e.Applied = 1, r.last, r.commit, r.commit
	if r == g.leader {
		e.Role = model.Leader
	}
	return e
}

func (n *node) log(kind model.Kind, e *model.Event) {
	e.Kind = kind
	n.voice.say(n, e)
}

func (g *group) logRole(before, after model.Role, lead model.NodeID) {
	e := g.newEvent(g.leader, model.HasRole|model.HasOldRole|model.HasTerm|model.HasLead)
	e.OldRole, e.Role, e.Lead = before, after, lead
	g.leader.log(model.RoleChanged, e)
}

// logReady logs a Ready with some numbers of entries, and a message to each peer that the replica talks to.
func (g *group) logReady(r *replica, appended, committed model.Index) {
	e := g.newEvent(r, model.HasEntries|model.HasCount|model.HasImmediate|model.HasPersisted)
	e.Entries, e.Count, e.Persisted = uint64(appended), uint64(committed), 1
	if r == g.leader {
		e.Immediate, e.Persisted = Nodes-1, 0
	}
	if committed > 0 {
		e.Set |= model.HasTerm | model.HasVote | model.HasCommit
	}
	r.log(model.Ready, e)
}

func (g *group) logLog(unstable uint64) {
	e := g.newEvent(g.leader, hasLog|model.HasUnstable)
	e.Unstable = unstable
	g.leader.log(model.LogRow, e)
}

// logStatus logs the leader's state, progress and log.
func (g *group) logStatus() {
	l := g.leader
	e := g.newEvent(l, model.HasRole|model.HasTerm|model.HasVote|model.HasLead|model.HasCommit|model.HasApplied)
	l.log(model.State, e)

	e.Set = model.HasPeer | model.HasMatch | model.HasNext | model.HasProgressState | model.HasPaused | model.HasPendingSnapshot |
		model.HasRecentActive | model.HasInflight
	for _, r := range g.replicas {
		e.Progress = model.Progress{Peer: r.id, Match: r.match, Next: r.next, State: model.Replicate, RecentActive: r.match+8 > l.last}
		e.Inflight = uint64(min(r.next-r.match-1, 1))
		l.log(model.ProgressRow, e)
	}
	g.logLog(0)
}

func (g *group) logAppended(r *replica, count model.Index) {
	e := g.newEvent(r, model.HasTerm|model.HasIndex|model.HasCount)
	e.Count = uint64(count)
	r.log(model.Appended, e)
}

// logCommitted logs that a replica has committed and applied the entries from first on.
func (g *group) logCommitted(r *replica, first model.Index) {
	e := g.newEvent(r, model.HasFirst|model.HasLast|model.HasCount)
	e.First, e.Last, e.Count = first, r.commit, uint64(r.commit-first+1)
	r.log(model.Committed, e)

	e.Set = model.HasIndex | model.HasTerm | model.HasEntryType | model.HasSize
	for i := first; i <= r.commit; i++ {
		e.Index, e.Size = i, g.sizeAt(i)
		r.log(model.EntryCommitted, e)
	}

	e.Set = model.HasIndex | model.HasCount
	r.log(model.Applied, e)
}

func (g *group) logSent(r *replica, list ...model.Message) {
	for i := range list {
		g.logMessage(r, model.Sent, &list[i])
	}

	e := g.newEvent(r, model.HasCount)
	e.Count = uint64(len(list))
	r.log(model.HandedOver, e)
}

// headerFields has the fields of each type of message, apart from those that all have.
var headerFields = [...]model.Field{
	model.MsgApp:           model.HasLogTerm | model.HasIndex | model.HasCommit | model.HasEntries,
	model.MsgAppResp:       model.HasLogTerm | model.HasIndex | model.HasCommit | model.HasReject,
	model.MsgHeartbeat:     model.HasCommit,
	model.MsgHeartbeatResp: model.HasCommit,
	model.MsgVote:          model.HasLogTerm | model.HasIndex,
	model.MsgVoteResp:      model.HasReject,
}

// logMessage logs one end of a message. The event's Match is that of the sender.
func (g *group) logMessage(r *replica, kind model.Kind, m *model.Message) {
	e := g.newEvent(r, model.HasType|model.HasFrom|model.HasTo|model.HasTerm|headerFields[m.Type])
	e.Message, e.Match = *m, g.replicas[(m.From-1)%Nodes].match
	if m.Entries > 0 {
		e.Set |= model.HasEntryTerm
	}
	if m.Reject {
		e.Set |= model.HasHint
	}
	r.log(kind, e)
}

func isResponse(m *model.Message) bool {
	return m.Type == model.MsgAppResp || m.Type == model.MsgHeartbeatResp || m.Type == model.MsgVoteResp
}
