package workload

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A group imitates the replication of one Raft group, whose leader never changes.
type group struct {
	*generator
	name      string
	replicas  [Nodes]*replica // in the order of their IDs
	leader    *replica
	followers [2]*replica

	base     model.Index // the last index of the term before
	timedOut model.Index // the last index whose client gave up
	rounds   int
	since    int64 // when the first entry that is not committed was proposed
}

// A replica has its own log, and the leader's progress for it.
type replica struct {
	*node
	last, commit model.Index
	match, next  model.Index
	inbox        []model.Message // on a follower, from the leader
	outbox       []model.Message // on a follower, the responses that will reach the leader
}

const (
	term          model.Term = 2 // of every leader
	clientTimeout            = time.Second
)

func (g *group) termAt(i model.Index) model.Term {
	if i <= g.base {
		return term - 1
	}
	return term
}

// sizeAt is the size of the entry at an index. The first of a term is the leader's own and empty.
func (g *group) sizeAt(i model.Index) uint64 {
	if i == g.base+1 {
		return 0
	}
	return uint64(16 + i*7919%2000)
}

func (g *group) isStuck() bool { return g.stuck && g.leader == g.replicas[0] }

// elect makes the leader: a campaign, one vote of each follower, and the leader's first entry.
func (g *group) elect() {
	l := g.leader
	g.logRole(model.Follower, model.Candidate, 0)
	var votes [2]model.Message
	for i, f := range g.followers {
		votes[i] = model.Message{Type: model.MsgVote, From: l.id, To: f.id, Term: term, LogTerm: term - 1, Index: g.base}
	}

	g.logSent(l, votes[:]...)
	for i, f := range g.followers {
		g.now += 20e3
		g.logMessage(f, model.Received, &votes[i])
		grant := model.Message{Type: model.MsgVoteResp, From: f.id, To: l.id, Term: term}
		g.logSent(f, grant)
		g.now += 20e3
		g.logMessage(l, model.Received, &grant)
	}

	g.logRole(model.Candidate, model.Leader, l.id)
	g.propose()
	for phase := 1; phase < phases; phase++ {
		g.now += 20e3
		g.runPhase(phase)
	}
}

// runPhase runs one phase of a round: the leader sends, each follower responds, and the leader processes the responses
// and broadcasts the new commit index.
func (g *group) runPhase(phase int) {
	switch phase {
	case 0:
		g.beginRound()
	case 1, 5:
		g.follow(g.followers[0])
	case 2, 6:
		g.follow(g.followers[1])
	case 3:
		g.stepResponses(g.followers[0])
	case 4:
		g.stepResponses(g.followers[1])
	case 7:
		g.stepResponses(g.followers[0])
		g.stepResponses(g.followers[1])
	}

	// A phase writes about four lines.
	if g.rand.Float64() < 4*g.config.Noise {
		g.nodes[g.rand.IntN(Nodes)].sayNoise()
	}
}

func (g *group) beginRound() {
	l := g.leader
	isHeartbeat := g.rand.IntN(4) == 0 || g.isStuck() && g.rand.IntN(2) == 0
	if isHeartbeat {
		g.logReady(l, 0, 0)
		g.broadcast(model.MsgHeartbeat)
	} else {
		g.propose()
	}

	g.rounds++
	if g.rounds%4 == 0 {
		g.logStatus()
	}

	// One waiting client gives up.
	g.timedOut = max(g.timedOut, l.commit)
	if g.timedOut < l.last && time.Duration(g.now-g.since) > clientTimeout {
		g.timedOut++
		e := g.newEvent(l, model.HasIndex|model.HasDuration|model.HasText)
		e.Index, e.Duration, e.Text = g.timedOut, clientTimeout, "context deadline exceeded"
		l.log(model.ProposalTimedOut, e)
	}
}

// propose appends an entry on the leader and sends it.
func (g *group) propose() {
	l := g.leader
	if l.last == l.commit {
		g.since = g.now
	}

	l.last++
	if size := g.sizeAt(l.last); size > 0 {
		e := g.newEvent(l, model.HasSize)
		e.Size = size
		l.log(model.Proposing, e)
		e.Set |= model.HasIndex | model.HasTerm
		l.log(model.Proposed, e)
	}

	g.logReady(l, 1, 0)
	g.logLog(1)
	g.broadcast(model.MsgApp)
	g.logAppended(l, 1)
	l.match, l.next = l.last, l.last+1
}

// broadcast sends to each follower what it lacks, or a heartbeat.
func (g *group) broadcast(t model.MessageType) {
	l := g.leader
	var list [2]model.Message
	for i, f := range g.followers {
		m := model.Message{Type: t, From: l.id, To: f.id, Term: term, Commit: min(l.commit, f.match)}
		if t == model.MsgApp {
			m.Index, m.Commit = f.next-1, l.commit
			m.LogTerm, m.Entries, m.EntryTerm = g.termAt(m.Index), uint64(l.last-m.Index), term
			f.next = l.last + 1
		}
		list[i] = m
	}

	g.logSent(l, list[:]...)
	for i, f := range g.followers {
		if !g.loses() {
			f.inbox = append(f.inbox, list[i])
		}
	}
}

func (g *group) loses() bool { return g.rand.Float64() < g.config.Loss }

// follow processes a follower's inbox and responds.
func (g *group) follow(f *replica) {
	for _, m := range f.inbox {
		g.logMessage(f, model.Received, &m)
		last, commit := f.last, f.commit
		response := model.Message{Type: model.MsgAppResp, From: f.id, To: m.From, Term: term, Index: m.Index, Commit: commit}
		switch {
		case m.Type == model.MsgHeartbeat:
			f.commit = max(commit, min(m.Commit, last))
			response.Type, response.Commit = model.MsgHeartbeatResp, 0
		case m.Index > last:
			response.Reject, response.Hint, response.LogTerm = true, last, g.termAt(last)
		default:
			f.last, f.commit = max(last, m.LastIndex()), max(commit, min(m.Commit, m.LastIndex()))
			response.Index, response.Commit = m.LastIndex(), f.commit
		}

		g.logReady(f, f.last-last, f.commit-commit)
		if f.last > last {
			g.logAppended(f, f.last-last)
		}

		g.logSent(f, response)
		if !g.loses() && !g.isStuck() {
			f.outbox = append(f.outbox, response)
		}
		if f.commit > commit {
			g.logCommitted(f, commit+1)
		}
	}
	f.inbox = f.inbox[:0]
}

// stepResponses processes one follower's responses on the leader.
func (g *group) stepResponses(f *replica) {
	l := g.leader
	for _, m := range f.outbox {
		if m.Reject {
			f.next = min(m.Hint, m.Index-1) + 1
		} else if m.Type == model.MsgAppResp {
			f.match = max(f.match, m.Index)
			f.next = max(f.next, f.match+1)
		}
		g.logMessage(l, model.Received, &m)
	}
	f.outbox = f.outbox[:0]

	// Three voters: the second highest match is committed.
	before, commit := l.commit, min(l.match, max(g.followers[0].match, g.followers[1].match))
	if commit <= before {
		return
	}

	l.commit = commit
	g.logReady(l, 0, commit-before)
	g.broadcast(model.MsgApp)
	g.logCommitted(l, before+1)

	e := g.newEvent(l, model.HasIndex|model.HasDuration)
	e.Index, e.Duration = commit, time.Duration(g.now-g.since)
	l.log(model.Replied, e)
	g.since = g.now
}
