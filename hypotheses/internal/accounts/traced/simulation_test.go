package traced

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

type (
	term  = model.Term
	index = model.Index
)

// A simulation is a correct Raft on a network that delays, reorders and drops messages, with partitions, crashes and snapshots.
type simulation struct {
	recording
	random        *rand.Rand
	servers       []*server
	network       []packet
	config        model.Config
	setsTermEarly bool // a response has the term from before its request was handled
}

type server struct {
	id, votedFor     model.NodeID
	term             term
	log              []term // from index 0
	commit, snapshot index
	votes            int
	next, match      map[*server]index // nil unless it leads
	deadline         time.Duration
	isCutOff         bool
}

type packet struct {
	model.Message
	due     time.Duration
	log     []term // the sender's
	request model.Message
}

func (n *server) last() index { return index(len(n.log) - 1) }

func simulate(seed uint64, length time.Duration, hasFaults bool) []model.Event {
	s := &simulation{random: rand.New(rand.NewPCG(seed, 0)), setsTermEarly: seed%2 == 0}
	for id := range model.NodeID(3 + seed%3) {
		s.servers, s.config.Voters = append(s.servers, &server{id: id + 1, log: []term{0}}), append(s.config.Voters, id+1)
	}
	for _, n := range s.servers {
		s.boot(n)
	}
	for ; s.now < length; s.now += 10 * time.Millisecond {
		for _, n := range s.servers {
			s.tick(n, hasFaults)
		}
		packets := s.network
		s.network = nil
		for _, p := range packets {
			switch to := s.servers[p.To-1]; {
			case p.due > s.now || hasFaults && s.oneIn(2):
				s.network = append(s.network, p)
			case hasFaults && s.oneIn(10):
				p.due += time.Duration(s.random.IntN(2000)) * time.Millisecond
				s.network = append(s.network, p)
			case to.isCutOff == s.servers[p.From-1].isCutOff:
				s.receive(to, p)
			}
		}
	}
	return s.events
}

func (s *simulation) oneIn(n int) bool { return s.random.IntN(n) == 0 }

func (s *simulation) trace(n *server, kind model.Kind, m model.Message) {
	const unused = model.HasHint | model.HasSnapshot | model.HasEntryTerm | model.HasCount | model.HasText
	e := model.Event{Kind: kind, Set: kind.Info().Fields &^ unused, Node: n.id, Message: m}
	switch kind {
	case model.Booted:
		e.Vote, e.Last, e.Config = n.votedFor, n.last(), &s.config
	case model.HardStateSaved:
		e.Vote = n.votedFor
	case model.Appended:
		e.Last = n.last()
	}
	s.add(e)
}

func (s *simulation) boot(n *server) {
	n.commit, n.votes, n.next = n.snapshot, 0, nil
	s.trace(n, model.Booted, model.Message{Term: n.term})
	s.setLog(n, n.log)
	s.resetTimer(n)
}

func (s *simulation) resetTimer(n *server) {
	n.deadline = s.now + time.Duration(300+s.random.IntN(200))*time.Millisecond
}

func (s *simulation) setTerm(n *server, t term, vote model.NodeID) {
	n.term, n.votedFor, n.votes, n.next = t, vote, 0, nil
	s.trace(n, model.HardStateSaved, model.Message{Term: t})
}

func (s *simulation) setLog(n *server, log []term) {
	n.log = slices.Clip(log)
	s.trace(n, model.Appended, model.Message{Index: n.last(), Term: log[n.last()]})
}

func (s *simulation) commitTo(n *server, i index) {
	for n.commit < i {
		n.commit++
		s.trace(n, model.EntryCommitted, model.Message{Index: n.commit, Term: n.log[n.commit]})
		s.trace(n, model.Applied, model.Message{Index: n.commit})
	}
	n.snapshot = max(n.snapshot, n.commit/10*10)
}

func (s *simulation) send(n *server, to model.NodeID, m, request model.Message) {
	m.From, m.To = n.id, to
	if to != n.id {
		s.trace(n, model.Sent, m)
		s.network = append(s.network, packet{m, s.now, n.log, request})
	}
}

func (s *simulation) tick(n *server, hasFaults bool) {
	switch {
	case hasFaults && s.oneIn(500):
		s.trace(n, model.Stopped, model.Message{})
		s.boot(n)
	case hasFaults && s.oneIn(300):
		n.isCutOff = !n.isCutOff
	case n.next != nil && s.oneIn(10):
		s.setLog(n, append(n.log, n.term))
		s.trace(n, model.Proposed, model.Message{Index: n.last(), Term: n.term})
	case s.now < n.deadline:
	case n.next != nil:
		n.deadline = s.now + 50*time.Millisecond
		for _, peer := range s.servers {
			prev := n.next[peer] - 1
			m := model.Message{Type: model.MsgApp, Term: n.term, Index: prev, LogTerm: n.log[prev], Commit: n.commit}
			m.Entries = uint64(min(n.last()-prev, 5))
			if prev < n.snapshot {
				m = model.Message{Type: model.MsgSnap, Term: n.term, Index: n.snapshot}
			}
			s.send(n, peer.id, m, m)
		}
	default:
		s.setTerm(n, n.term+1, n.id)
		s.resetTimer(n)
		n.votes = 1
		for _, peer := range s.servers {
			m := model.Message{Type: model.MsgVote, Term: n.term, Index: n.last(), LogTerm: n.log[n.last()]}
			s.send(n, peer.id, m, m)
		}
	}
}

func (s *simulation) receive(n *server, p packet) {
	s.trace(n, model.Received, p.Message)
	reply := model.Message{Type: model.MsgAppResp, Term: max(n.term, p.Term), Index: p.Index}
	if s.setsTermEarly {
		reply.Term = n.term
	}
	if p.Term > n.term {
		s.setTerm(n, p.Term, 0)
	}
	switch isCurrent := p.request.Term == n.term; {
	case p.Type == model.MsgVote:
		isStale := p.LogTerm < n.log[n.last()] || p.LogTerm == n.log[n.last()] && p.Index < n.last()
		reply.Type, reply.Reject = model.MsgVoteResp, !isCurrent || isStale || n.votedFor != 0
		if !reply.Reject {
			s.setTerm(n, n.term, p.From)
			s.resetTimer(n)
		}
		s.send(n, p.From, reply, p.Message)
	case p.Type == model.MsgApp || p.Type == model.MsgSnap:
		reply.Reject = !isCurrent || !s.store(n, p)
		if !reply.Reject {
			reply.Index = p.LastIndex()
		}
		s.send(n, p.From, reply, p.Message)
	case !isCurrent:
	case p.Type == model.MsgAppResp && n.next != nil:
		s.track(n, s.servers[p.From-1], p)
	case p.Type == model.MsgVoteResp && !p.Reject && n.votes > 0:
		n.votes++
		if 2*n.votes > len(s.servers) {
			n.votes, n.next, n.match, n.deadline = 0, map[*server]index{}, map[*server]index{}, s.now
			for _, peer := range s.servers {
				n.next[peer] = n.last() + 1
			}
		}
	}
}

func (s *simulation) store(n *server, p packet) bool {
	s.resetTimer(n)
	has := func(i index) bool { return i <= n.last() && n.log[i] == p.log[i] }
	if p.Type == model.MsgApp && !has(p.Index) {
		return false
	}
	if !has(p.LastIndex()) {
		s.setLog(n, p.log[:p.LastIndex()+1])
	}
	if p.Type == model.MsgSnap && p.Index > n.commit {
		n.commit, n.snapshot = p.Index, p.Index
		s.trace(n, model.Applied, model.Message{Index: p.Index})
	}
	s.commitTo(n, min(p.Commit, p.LastIndex()))
	return true
}

func (s *simulation) track(n, peer *server, p packet) {
	if p.Reject {
		n.next[peer] = max(n.match[peer], p.Index/2) + 1
		return
	}
	n.match[peer], n.match[n] = max(n.match[peer], p.Index), n.last()
	n.next[peer] = n.match[peer] + 1
	copies := 0
	for _, match := range n.match {
		if match >= p.Index {
			copies++
		}
	}
	if 2*copies > len(s.servers) && n.log[p.Index] == n.term {
		s.commitTo(n, p.Index)
	}
}

// TestCorrectRaft checks that a correct Raft breaks no safety rule, and that damage to its trace proves no violation.
func TestCorrectRaft(t *testing.T) {
	for seed := range sweep.Size[uint64](3, 24) {
		events, random := simulate(seed, 15*time.Second, true), rand.New(rand.NewPCG(seed, 1))
		try := func(name string, isWhole bool, keep func(*model.Event) bool) {
			kept := generic.Filter(events, func(e model.Event) bool { return keep(&e) })
			result := judge(build(kept), model.TestPassed, "")
			for _, d := range result.Deviations {
				if isWhole && d.Must {
					t.Errorf("seed %d, %s: %s %v", seed, name, d.Summary, d.Proof)
				}
			}
			if len(result.Violations) > 0 || isWhole && result.IsIncomplete {
				t.Errorf("seed %d, %s: incomplete %v, violations %v", seed, name, result.IsIncomplete, result.Violations)
			}
		}
		try("whole", true, func(*model.Event) bool { return true })
		for range 3 {
			try("1 % dropped", false, func(*model.Event) bool { return random.IntN(100) > 0 })
		}
		try("start cut off", false, func(e *model.Event) bool { return e.Pos.Line > int64(len(events)/2) })
		try("one log missing", false, func(e *model.Event) bool { return e.Node != 1 })
		try("separate clocks", false, func(e *model.Event) bool {
			e.Pos.Source, e.Time = fmt.Sprint("node", e.Node), e.Time+model.Stamp(e.Node)*model.Stamp(time.Second)
			return true
		})
	}
}

// TestCorruptedTrace checks that any values in the lines give whole sentences with proof, and no panic.
func TestCorruptedTrace(t *testing.T) {
	for seed := range sweep.Size[uint64](20, 200) {
		events, random := simulate(seed, 3*time.Second, true), rand.New(rand.NewPCG(seed, 2))
		for range 1 + seed%40 {
			e, other := &events[random.IntN(len(events))], events[random.IntN(len(events))]
			value := []uint64{0, 1, 2, 7, 1 << 31, 1 << 50, 1<<64 - 1}[random.IntN(7)]
			[]func(){
				func() { e.Term = term(value) }, func() { e.Index, e.Last = index(value), index(value) },
				func() { e.LogTerm = term(value) }, func() { e.Entries = value }, func() { e.Commit = index(value) },
				func() { e.Reject = !e.Reject }, func() { e.To = model.NodeID(value) }, func() { e.Node = other.Node },
				func() { e.Time = other.Time }, func() { e.Set &^= model.Field(random.Uint32()) },
			}[random.IntN(10)]()
		}
		for _, d := range judge(build(events), model.TestFailed, "").Deviations {
			if strings.ContainsAny(d.Summary, "{}") || len(d.Proof) == 0 {
				t.Errorf("seed %d: %+v", seed, d)
			}
		}
	}
}

func BenchmarkJudge(b *testing.B) {
	events := simulate(3, 15*time.Minute, false)
	lives, count := build(events), len(events)
	for b.Loop() {
		judge(lives, model.NoTest, "")
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*count), "ns/event")
}
