package hypotheses

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

// Each bug of a hand-written Raft is paired with similar behaviour that is legal.
func TestOldTerms(t *testing.T) {
	msg := func(kind raftdiag.Kind, node raftdiag.NodeID, set raftdiag.Field, m raftdiag.Message) raftdiag.Event {
		return raftdiag.Event{Kind: kind, Node: node, Set: raftdiag.HasType | raftdiag.HasFrom | raftdiag.HasTo | raftdiag.HasTerm | set, Message: m}
	}
	role := func(r raftdiag.Role) raftdiag.Event {
		return raftdiag.Event{Kind: raftdiag.RoleChanged, Node: 1, Set: raftdiag.HasRole | raftdiag.HasTerm, Role: r, Message: raftdiag.Message{Term: 4}}
	}
	commit := func(i raftdiag.Index) raftdiag.Event {
		return raftdiag.Event{Kind: raftdiag.State, Node: 1, Set: raftdiag.HasCommit | raftdiag.HasTerm | raftdiag.HasRole, Role: raftdiag.Leader, Message: raftdiag.Message{Term: 4, Commit: i}}
	}
	asks := msg(raftdiag.Sent, 1, raftdiag.HasIndex, raftdiag.Message{Type: raftdiag.MsgVote, From: 1, To: 2, Term: 4, Index: 7})
	accepts := func(i raftdiag.Index, term raftdiag.Term) raftdiag.Event {
		return msg(raftdiag.Received, 1, raftdiag.HasIndex|raftdiag.HasReject, raftdiag.Message{Type: raftdiag.MsgAppResp, From: 2, To: 1, Term: term, Index: i})
	}
	match := func(i raftdiag.Index) raftdiag.Event {
		return raftdiag.Event{Kind: raftdiag.ProgressRow, Node: 1, Set: raftdiag.HasPeer | raftdiag.HasMatch | raftdiag.HasNext, Progress: raftdiag.Progress{Peer: 2, Match: i, Next: i + 1}}
	}
	grant := func(to raftdiag.NodeID) raftdiag.Event {
		return msg(raftdiag.Sent, 3, raftdiag.HasReject, raftdiag.Message{Type: raftdiag.MsgVoteResp, From: 3, To: to, Term: 4})
	}
	boot := raftdiag.Event{Kind: raftdiag.Booted, Node: 3}
	for _, c := range []struct {
		name   string
		events []raftdiag.Event
		want   string
	}{
		{"an older entry is committed by counting", []raftdiag.Event{asks, role(raftdiag.Leader), commit(5), accepts(7, 4), commit(7), accepts(7, 4)},
			"leader 1 of term 4 commits entry 7, which is from an earlier term, before any entry of its own term"},
		{"an older entry is committed with one of the leader's term", []raftdiag.Event{asks, role(raftdiag.Leader), commit(5), accepts(7, 4), accepts(8, 4), commit(8), accepts(8, 4)}, ""},
		{"match from an answer of an older term", []raftdiag.Event{role(raftdiag.Leader), commit(5), match(5), accepts(7, 3), match(7)}, "leader 1 of term 4 updates the match index of node 2 from a response of term 3"},
		{"an answer of an older term is ignored", []raftdiag.Event{role(raftdiag.Leader), commit(5), match(5), accepts(7, 3), match(5), accepts(7, 4), match(7)}, ""},
		{"a vote is forgotten over a restart", []raftdiag.Event{grant(1), boot, grant(2)}, "node 3 lost its vote in a restart: in term 4 it voted for node 1 before the restart and for node 2 after it"},
		{"a vote is repeated after a restart", []raftdiag.Event{grant(1), boot, grant(1)}, ""},
		{"two votes in one run", []raftdiag.Event{grant(1), grant(2)}, "node 3 voted for node 1 and for node 2 in term 4"},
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
		apart raftdiag.Stamp // the rounds while applied stays behind
		want  int
	}{{"at once", 1000, 0}, {"over many rounds", 1e8, 1}} {
		now, events := logStart, []raftdiag.Event{}
		add := func(after raftdiag.Stamp, e raftdiag.Event) {
			now += after
			e.Node, e.Time = 2, now
			events = append(events, e)
		}
		beat := raftdiag.Event{Kind: raftdiag.Received, Set: raftdiag.HasType | raftdiag.HasFrom | raftdiag.HasTo | raftdiag.HasTerm, Message: raftdiag.Message{Type: raftdiag.MsgHeartbeat, From: 1, To: 2, Term: 2}}
		row := func(commit, applied raftdiag.Index) raftdiag.Event {
			return raftdiag.Event{Kind: raftdiag.LogRow, Set: raftdiag.HasCommit | raftdiag.HasApplied | raftdiag.HasLast, Applied: applied, Last: 900, Message: raftdiag.Message{Commit: commit}}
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
