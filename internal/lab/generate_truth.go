package lab

import (
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/cluster"
)

// An end is how far an entry really got towards one voter.
type end int

// The ends, in the order of the entry's path.
const (
	voterDown end = iota
	appendUnsent
	appendLost
	unanswered
	responseLost
	uncounted
	counted
)

// The failure points, as reports spell them.
const (
	h1 = "no-broadcast"
	h2 = "no-response"
	h3 = "no-delivery"
	h4 = "no-quorum"
	h5 = "no-commit-advance"
)

func (e end) point() string { return [...]string{h4, h1, h3, h2, h3, h4, ""}[e] }

// endOf returns where the exchange that a message belongs to ends, if nothing follows that message.
func endOf(m cluster.Message) end {
	ends := []end{appendUnsent, appendLost, unanswered}
	if raft.IsResponseMsg(m.Type) {
		ends = []end{unanswered, responseLost, uncounted}
	}

	switch m.Fate {
	case cluster.Withheld:
		return ends[0]
	case cluster.Arrived:
		return ends[2]
	}
	return ends[1]
}

// A stuckEntry is the oldest entry of its own term that a leader never committed, by the simulator's records alone.
type stuckEntry struct {
	leader, term, index uint64
	from, to            time.Time // from its append to the end of the leadership
	voters              int
	ends                map[uint64]end       // by follower
	owedSince           map[uint64]time.Time // the follower's first append above its match index
}

// lastCommit returns when the highest commit index was first reached, and in which term.
func lastCommit(o *cluster.Outcome) (last cluster.Moment) {
	for _, m := range o.States {
		if m.Commit > last.Commit {
			last = m
		}
	}
	return last
}

// listStuckEntries returns the stuck entry of each leader since the last commit.
func listStuckEntries(o *cluster.Outcome) (list []*stuckEntry) {
	seen := lastCommit(o).Term - 1
	for _, m := range o.States {
		if m.Role != raft.StateLeader || m.Term <= seen {
			continue
		}
		seen = m.Term
		if e := findStuckEntry(o, m); e != nil {
			list = append(list, e)
		}
	}
	return list
}

// findStuckEntry returns the stuck entry of the leadership that begins at elected, or nil.
func findStuckEntry(o *cluster.Outcome, elected cluster.Moment) *stuckEntry {
	e := &stuckEntry{leader: elected.Node, term: elected.Term, to: o.End, ends: map[uint64]end{}, owedSince: map[uint64]time.Time{}}
	voters := elected.Voters
	for _, m := range o.States {
		if m.Node != e.leader || m.At.Before(elected.At) {
			continue
		}
		if m.Role == raft.StateLeader && m.Term == e.term {
			e.index, voters = m.Commit+1, m.Voters
		} else if e.index > 0 {
			e.to = m.At
			break
		}
	}

	// A leader's first append carries the first entry of its term.
	for _, m := range o.Messages {
		if m.Type == raftpb.MsgApp && m.Term == e.term && m.Index+uint64(m.Entries) >= e.index {
			e.index = max(e.index, m.Index+1)
			e.from = m.Made
			break
		}
	}
	for _, m := range o.States {
		isStored := m.Node == e.leader && m.Term == e.term && m.Role == raft.StateLeader && m.Last >= e.index
		if isStored && (e.from.IsZero() || m.At.Before(e.from)) {
			e.from = m.At
		}
	}
	if e.from.IsZero() {
		return nil
	}

	e.voters = len(voters)
	for _, n := range voters {
		if n != e.leader {
			e.ends[n] = e.follow(o, n)
		}
	}
	return e
}

// messages returns those of one type between the leader and a follower, in the leader's term.
func (e *stuckEntry) messages(o *cluster.Outcome, follower uint64, t raftpb.MessageType) (list []cluster.Message) {
	for _, m := range o.Messages {
		isOnLink := m.From == e.leader && m.To == follower || m.From == follower && m.To == e.leader
		if isOnLink && m.Type == t && m.Term == e.term {
			list = append(list, m)
		}
	}
	return list
}

// fullMessages returns the appends to a follower that have entries, or the responses to those.
func (e *stuckEntry) fullMessages(o *cluster.Outcome, follower uint64, t raftpb.MessageType) (list []cluster.Message) {
	appends := e.messages(o, follower, raftpb.MsgApp)
	if t == raftpb.MsgApp {
		return slices.DeleteFunc(appends, func(m cluster.Message) bool { return m.Entries == 0 })
	}

	// A follower responds once to each append that it steps, in the order of their arrival.
	stepped := slices.DeleteFunc(appends, func(m cluster.Message) bool { return m.Fate != cluster.Arrived || m.IsUnstepped })
	slices.SortStableFunc(stepped, func(a, b cluster.Message) int { return a.Arrivals[0].At.Compare(b.Arrivals[0].At) })
	for i, m := range e.messages(o, follower, t) {
		if i < len(stepped) && stepped[i].Entries > 0 {
			list = append(list, m)
		}
	}
	return list
}

// follow returns how far the entries that a voter lacks have got.
func (e *stuckEntry) follow(o *cluster.Outcome, n uint64) end {
	var match uint64
	responses := e.messages(o, n, raftpb.MsgAppResp)
	for _, m := range responses {
		if !m.Reject && m.Fate == cluster.Arrived && !m.IsUnstepped {
			match = max(match, m.Index)
		}
	}

	appends := slices.DeleteFunc(e.messages(o, n, raftpb.MsgApp), func(m cluster.Message) bool { return m.Index+uint64(m.Entries) <= match })
	e.owedSince[n] = e.from
	if len(appends) > 0 && appends[0].Made.Before(e.from) {
		e.owedSince[n] = appends[0].Made
	}

	switch {
	case match >= e.index:
		return counted
	case !isAlive(o, n):
		return voterDown
	}

	// The follower can only use the append that starts lowest. It rightly rejects the others until that one arrives.
	lowest := e.index
	for _, m := range appends {
		lowest = min(lowest, max(m.Index, match))
	}

	furthest := appendUnsent
	for _, m := range appends {
		if m.Index <= lowest && m.Entries > 0 {
			furthest = max(furthest, endOf(m))
		}
	}

	// An append that overtakes its predecessor is rejected once, and accepted later.
	accepts := func(m cluster.Message) bool { return !m.Reject && m.Index > lowest }
	isAccepted := slices.ContainsFunc(responses, accepts)
	for _, m := range responses {
		answersIt := accepts(m) || !isAccepted && m.Reject && m.Index == lowest
		if furthest >= unanswered && answersIt {
			furthest = max(furthest, endOf(m))
		}
	}
	return furthest
}

func isAlive(o *cluster.Outcome, node uint64) bool {
	return slices.ContainsFunc(o.Nodes, func(n cluster.NodeState) bool { return n.Node == node && n.Runs() })
}

// count returns the number of followers whose end satisfies is.
func (e *stuckEntry) count(is func(end) bool) (n int) {
	for _, at := range e.ends {
		if is(at) {
			n++
		}
	}
	return n
}

// points returns the hypotheses that cost the entry its quorum: those that do so alone, or else all that contribute.
func (e *stuckEntry) points() []string {
	var sufficient, contributing []string
	down := e.count(func(at end) bool { return at == voterDown })
	for _, point := range []string{h1, h2, h3, h4} {
		n := e.count(func(at end) bool { return at != voterDown && at.point() == point })
		if n == 0 {
			continue
		}
		contributing = append(contributing, point)
		if 2*(n+down) >= e.voters {
			sufficient = append(sufficient, point)
		}
	}

	if sufficient != nil {
		return sufficient
	}
	return contributing
}

// truePoints returns the hypotheses that explain why nothing has committed since the last commit.
func truePoints(o *cluster.Outcome) []string { return explainEntries(o, listStuckEntries(o)) }

// explainEntries returns H4 if no majority runs, and otherwise the hypotheses of the entries whose leaders run.
func explainEntries(o *cluster.Outcome, entries []*stuckEntry) (points []string) {
	// The last commit may be a change of members, which takes effect only afterwards.
	last := lastCommit(o)
	voters := o.Replica(last.Node, last.Group).Voters
	down := slices.DeleteFunc(slices.Clone(voters), func(n uint64) bool { return isAlive(o, n) })
	if 2*len(down) >= len(voters) {
		return []string{h4}
	}

	for _, e := range entries {
		if isAlive(o, e.leader) {
			points = append(points, e.points()...)
		}
	}
	slices.Sort(points)
	return slices.Compact(points)
}

// touchedPoints returns every hypothesis at which some message of the run ended.
func touchedPoints(o *cluster.Outcome) (points []string) {
	for _, m := range o.Messages {
		if m.IsUnstepped || m.Fate != cluster.Arrived && m.Fate != cluster.InFlight {
			points = append(points, endOf(m).point())
		}
		if m.Fate == cluster.Refused { // its receiver was down
			points = append(points, h4)
		}
	}
	slices.Sort(points)
	return slices.Compact(points)
}
