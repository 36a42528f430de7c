package programs

import (
	"fmt"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/choose"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/derive"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/paths"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A cluster writes the events of three nodes on a library, with all statements. Node 1 campaigns, and then leads.
type cluster struct {
	events map[model.NodeID][]model.Event
	now    time.Duration

	term         model.Term
	last, commit model.Index

	// breaks has the first step that the exchanges of a type with a node do not pass.
	breaks map[link]exchange.Step
}

type link struct {
	request model.MessageType
	to      model.NodeID
}

var followers = []model.NodeID{2, 3}

func newCluster() *cluster {
	c := &cluster{events: map[model.NodeID][]model.Event{}, breaks: map[link]exchange.Step{}}
	for _, n := range []model.NodeID{1, 2, 3} {
		c.log(n, model.Event{Kind: model.Booted, Set: model.HasConfig, Config: &model.Config{Voters: []model.NodeID{1, 2, 3}}})
	}
	return c
}

func (c *cluster) log(n model.NodeID, e model.Event) {
	c.now += 100 * time.Microsecond
	e.Node, e.Time = n, model.Stamp(time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC).Add(c.now).UnixNano())
	e.Pos = model.Position{Source: fmt.Sprintf("node%d.log", n), Line: int64(len(c.events[n]) + 1)}
	c.events[n] = append(c.events[n], e)
}

func (c *cluster) breakAt(step exchange.Step, request model.MessageType, nodes ...model.NodeID) *cluster {
	for _, n := range nodes {
		c.breaks[link{request, n}] = step
	}
	return c
}

// call logs one exchange up to its break, and reports whether it passes every step.
func (c *cluster) call(request model.Message) bool {
	const fields = model.HasType | model.HasFrom | model.HasTo | model.HasTerm | model.HasIndex | model.HasLogTerm | model.HasEntries |
		model.HasCommit | model.HasReject

	stop, isBroken := c.breaks[link{request.Type, request.To}]
	if !isBroken {
		stop = exchange.Done
	}

	reply := model.Message{Type: exchange.ReplyTo(request.Type), From: request.To, To: 1, Term: c.term, Index: request.LastIndex(),
		Reject: stop == exchange.Accepted}
	kinds := []model.Kind{model.Created, model.Sent, model.Received, model.Stepped}
	for step := range min(stop, exchange.Accepted) {
		node, message := model.NodeID(1), request
		if step.IsOnPeer() {
			node = request.To
		}
		if step.IsOfReply() {
			message = reply
		}
		c.log(node, model.Event{Kind: kinds[int(step)%len(kinds)], Set: fields, Message: message})
	}
	return stop == exchange.Done
}

// campaign asks for votes in a new term, and reports whether one is granted.
func (c *cluster) campaign() (isGranted bool) {
	c.now += time.Second
	c.term++
	c.log(1, model.Event{Kind: model.RoleChanged, Set: model.HasRole | model.HasTerm, Role: model.Candidate, Term: c.term})
	for _, n := range followers {
		isGranted = c.call(model.Message{Type: model.MsgVote, From: 1, To: n, Term: c.term}) || isGranted
	}
	return isGranted
}

func (c *cluster) elect() *cluster {
	c.campaign()
	c.log(1, model.Event{Kind: model.RoleChanged, Set: model.HasRole | model.HasTerm, Role: model.Leader, Term: c.term})
	return c
}

// write proposes some entries, each with a round of heartbeats. It commits them if a follower is counted, and commits is set.
func (c *cluster) write(entries int, commits bool) *cluster {
	for range entries {
		c.now += 100 * time.Millisecond
		c.last++
		c.log(1, model.Event{Kind: model.Proposing})
		c.log(1, model.Event{Kind: model.Proposed, Set: model.HasIndex | model.HasTerm, Index: c.last, Term: c.term})

		isCounted := false
		for _, n := range followers {
			c.call(model.Message{Type: model.MsgHeartbeat, From: 1, To: n, Term: c.term, Commit: c.commit})
			isCounted = c.replicate(n) || isCounted
		}
		if isCounted && commits {
			c.commit = c.last
			c.log(1, model.Event{Kind: model.Committed, Set: model.HasCommit, Commit: c.commit})
		}
	}
	return c
}

func (c *cluster) replicate(n model.NodeID) bool {
	request := model.Message{Type: model.MsgApp, From: 1, To: n, Term: c.term, LogTerm: c.term, Index: c.commit,
		Entries: uint64(c.last - c.commit), Commit: c.commit}
	if !c.call(request) {
		return false
	}

	const fields = model.HasPeer | model.HasMatch | model.HasNext
	c.log(1, model.Event{Kind: model.ProgressRow, Set: fields, Peer: n, Match: c.last, Next: c.last + 1})
	return true
}

// judge returns the answer about the events so far.
func (c *cluster) judge(t *testing.T, allowed ...string) *model.Answer {
	t.Helper()
	store := timeline.New()
	for n, events := range c.events {
		add := store.Open(events[0].Pos.Source, int(n))
		for _, e := range events {
			add(&e)
		}
	}

	patience := timeline.DefaultPatience
	patience.HasHeartbeatType, patience.InfersTypes = true, true
	r := run.Run{Timeline: store.Finish(nil).Build("")[0], Patience: patience}

	choice, ok := choose.Choose(paths.Judge(r), allowed)
	if !ok {
		t.Fatal("there is no finding")
	}
	return derive.Source{Run: r}.Group(choice).Answer
}
