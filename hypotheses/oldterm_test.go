package hypotheses

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Each bug of a hand-written Raft is paired with similar behaviour that is legal.
func TestOldTerms(t *testing.T) {
	msg := func(kind model.Kind, node model.NodeID, set model.Field, m model.Message) model.Event {
		return model.Event{Kind: kind, Node: node, Set: model.HasType | model.HasFrom | model.HasTo | model.HasTerm | set, Message: m}
	}
	role := func(r model.Role) model.Event {
		return model.Event{Kind: model.RoleChanged, Node: 1, Set: model.HasRole | model.HasTerm, Role: r, Message: model.Message{Term: 4}}
	}
	commit := func(i model.Index) model.Event {
		return model.Event{Kind: model.State, Node: 1, Set: model.HasCommit | model.HasTerm | model.HasRole, Role: model.Leader, Message: model.Message{Term: 4, Commit: i}}
	}
	asks := msg(model.Sent, 1, model.HasIndex, model.Message{Type: model.MsgVote, From: 1, To: 2, Term: 4, Index: 7})
	accepts := func(i model.Index, term model.Term) model.Event {
		return msg(model.Received, 1, model.HasIndex|model.HasReject, model.Message{Type: model.MsgAppResp, From: 2, To: 1, Term: term, Index: i})
	}
	match := func(i model.Index) model.Event {
		return model.Event{Kind: model.ProgressRow, Node: 1, Set: model.HasPeer | model.HasMatch | model.HasNext, Progress: model.Progress{Peer: 2, Match: i, Next: i + 1}}
	}
	grant := func(to model.NodeID) model.Event {
		return msg(model.Sent, 3, model.HasReject, model.Message{Type: model.MsgVoteResp, From: 3, To: to, Term: 4})
	}
	boot := model.Event{Kind: model.Booted, Node: 3}
	for _, c := range []struct {
		name   string
		events []model.Event
		want   string
	}{
		{"an older entry is committed by counting", []model.Event{asks, role(model.Leader), commit(5), accepts(7, 4), commit(7), accepts(7, 4)},
			"leader 1 of term 4 commits entry 7, which is from an earlier term, before any entry of its own term"},
		{"an older entry is committed with one of the leader's term", []model.Event{asks, role(model.Leader), commit(5), accepts(7, 4), accepts(8, 4), commit(8), accepts(8, 4)}, ""},
		{"match from an answer of an older term", []model.Event{role(model.Leader), commit(5), match(5), accepts(7, 3), match(7)}, "leader 1 of term 4 updates the match index of node 2 from a response of term 3"},
		{"an answer of an older term is ignored", []model.Event{role(model.Leader), commit(5), match(5), accepts(7, 3), match(5), accepts(7, 4), match(7)}, ""},
		{"a vote is forgotten over a restart", []model.Event{grant(1), boot, grant(2)}, "node 3 lost its vote in a restart: in term 4 it voted for node 1 before the restart and for node 2 after it"},
		{"a vote is repeated after a restart", []model.Event{grant(1), boot, grant(1)}, ""},
		{"two votes in one run", []model.Event{grant(1), grant(2)}, "node 3 voted for node 1 and for node 2 in term 4"},
	} {
		got := ""
		for _, g := range judgeEvents(false, c.events).Groups {
			for _, v := range g.Violations {
				got += v.Summary
			}
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

// A backlog that arrives after a partition and is applied within one heartbeat interval is not a blocked state machine.
func TestBacklog(t *testing.T) {
	for _, c := range []struct {
		name  string
		apart model.Stamp // the rounds while applied stays behind
		want  int
	}{{"at once", 1000, 0}, {"over many rounds", 1e8, 1}} {
		now, events := logStart, []model.Event{}
		add := func(after model.Stamp, e model.Event) {
			now += after
			e.Node, e.Time = 2, now
			events = append(events, e)
		}
		beat := model.Event{Kind: model.Received, Set: model.HasType | model.HasFrom | model.HasTo | model.HasTerm, Message: model.Message{Type: model.MsgHeartbeat, From: 1, To: 2, Term: 2}}
		row := func(commit, applied model.Index) model.Event {
			return model.Event{Kind: model.LogRow, Set: model.HasCommit | model.HasApplied | model.HasLast, Applied: applied, Last: 900, Message: model.Message{Commit: commit}}
		}
		for range 40 {
			add(1e8, beat)
			add(1e6, row(10, 10))
		}
		for range 20 {
			add(c.apart, beat)
			add(c.apart, row(900, 10))
		}
		for range 40 {
			add(1e8, beat)
			add(1e6, row(900, 900))
		}
		n := 0
		for _, g := range judged(events...).Groups {
			for _, e := range g.Episodes {
				for _, x := range e.Causes {
					if x.Name == "state-machine-blocked" {
						n++
					}
				}
			}
		}
		if n != c.want {
			t.Errorf("%s: state-machine-blocked %d times, want %d", c.name, n, c.want)
		}
	}
}
