package where

import (
	"slices"
	"sort"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An Entry is an uncommitted entry of a leader, with how far it got towards each voter.
type Entry struct {
	Timeline *timeline.Timeline
	Patience timeline.Patience
	Stall    *timeline.Stall
	Voters   timeline.Voters
	Places   []timeline.Place
	OwnAt    model.Index // an index known to be from the leader's term, or 0

	// AssumesCounting is set if an acknowledgement may stand for the match index. etcd's raft and raft-rs count each one that
	// they are given. So does a trace of a hand-written Raft, by assumption: those of released versions have no match index,
	// and must keep their answers.
	AssumesCounting bool
}

// Follow follows the oldest entry of a stall to each voter and back.
//
// Raft requires entries of earlier terms to wait for one of the leader's own. If the stall has such an entry, Follow takes
// that one, and moves s.Index to it.
func Follow(t *timeline.Timeline, s *timeline.Stall, pat timeline.Patience) *Entry {
	e := &Entry{Timeline: t, Patience: pat, Stall: s, OwnAt: t.OwnTerm(s.Tenure), Voters: t.VotersOf(s.Tenure.Lane, s.To)}
	if e.OwnAt > s.Index && e.OwnAt <= s.Last {
		s.Index = e.OwnAt
	}

	voters := e.Voters.All()
	e.Places = make([]timeline.Place, 0, len(voters))
	for _, n := range voters {
		e.Places = append(e.Places, t.Place(s, n, pat))
	}
	return e
}

// Begin returns the first line that shows the entry.
func (e *Entry) Begin() timeline.Proof {
	if l := e.Stall.Tenure.Lane; l != nil {
		return l.Proof(e.Stall.From)
	}
	return e.Stall.Receipt
}

// Describe returns a voter's progress in the report's form, without evidence.
func (e *Entry) Describe(p *timeline.Place) model.Place {
	out := model.Place{Node: e.Timeline.NodeName(p.Node), Leader: p.Leader, Voter: e.Voters.Has(p.Node), Logged: p.Lane != nil,
		Passed: make([]string, 0, timeline.NumGates), Evidence: []model.Quote{}, Traffic: e.Timeline.Traffic(e.Stall, p, e.Patience)}
	for g := timeline.Sent; g < p.Stop; g++ {
		out.Passed = append(out.Passed, g.String())
	}

	if p.Stop == timeline.Committed {
		out.Gate = timeline.Matched.String()
		out.Status = "passed"
		out.Summary = p.Marks[timeline.Matched].Why
		return out
	}

	mark := p.Marks[p.Stop]
	out.Gate = p.Stop.String()
	out.Summary = mark.Why
	out.IsSendUnseen = e.IsSendUnseen(p)
	switch {
	case p.Down.OK():
		out.Status, out.Summary = "down", p.DownWhy
	case isAbsent(p):
		out.Status, out.IsSilent = "unknown", true
		out.Summary = "its log ends just as its responses stop"
	case mark.Late:
		out.Status = "late"
	case mark.Answer == timeline.No:
		out.Status = "blocked"
	default:
		out.Status = "unknown"
	}
	return out
}

// MajorityMatch returns the highest index that a majority is known to match.
func (e *Entry) MajorityMatch() model.Index {
	candidates := make([]model.Index, 0, len(e.Places))
	for i := range e.Places {
		if p := &e.Places[i]; !p.Leader {
			candidates = append(candidates, p.Match)
		}
	}
	slices.Sort(candidates)
	candidates = slices.Compact(candidates)

	// A majority that matches an index matches the lower ones too.
	matched := sort.Search(len(candidates), func(k int) bool {
		votes := make(map[model.NodeID]bool, len(e.Places))
		for i := range e.Places {
			p := &e.Places[i]
			votes[p.Node] = p.Leader || p.Match >= candidates[k]
		}
		return e.Voters.Vote(votes) != quorum.VoteWon
	})
	if matched == 0 {
		return 0
	}
	return candidates[matched-1]
}

// IsHeldByMajority reports whether a majority matches the entry.
func (e *Entry) IsHeldByMajority(i model.Index) bool {
	s := *e.Stall
	s.Index = i
	voters := e.Timeline.VotersOf(s.Tenure.Lane, s.To)
	votes := map[model.NodeID]bool{}
	for _, n := range voters.All() {
		p := e.Timeline.Place(&s, n, e.Patience)
		votes[n] = p.Marks[timeline.Matched].Answer == timeline.Yes
	}
	return voters.Vote(votes) == quorum.VoteWon
}

// Vote reports whether a quorum passed gate g. A voter that stopped there or earlier votes no, and one whose progress is
// unknown does not vote.
func (e *Entry) Vote(g timeline.Gate) quorum.VoteResult {
	votes := map[model.NodeID]bool{}
	for _, p := range e.Places {
		switch e.Answer(&p, g) {
		case timeline.Yes:
			votes[p.Node] = true
		case timeline.No:
			votes[p.Node] = false
		}
	}
	return e.Voters.Vote(votes)
}

// Answer reports whether a voter passes a gate. It does not if it is absent, or if a hypothesis holds for it there or earlier.
func (e *Entry) Answer(p *timeline.Place, g timeline.Gate) timeline.Answer {
	switch {
	case isAbsent(p):
		return timeline.No
	case p.Ledger.Stages[g].IsPassed:
		return timeline.Yes
	case findBreak(p.Ledger) <= g:
		return timeline.No
	}
	return timeline.CannotSay
}

// StoppedAt returns the followers that are known to have stopped at gate g.
func (e *Entry) StoppedAt(g timeline.Gate) []*timeline.Place {
	return e.placesWhere(func(p *timeline.Place) bool { return p.Stop == g && findBreak(p.Ledger) == g && !p.Leader })
}

func (e *Entry) placesWhere(matches func(*timeline.Place) bool) (places []*timeline.Place) {
	for i := range e.Places {
		if p := &e.Places[i]; matches(p) {
			places = append(places, p)
		}
	}
	return places
}

// DownVoters returns the voters that are down, with proof.
func (e *Entry) DownVoters() []*timeline.Place {
	return e.placesWhere(func(p *timeline.Place) bool { return isAbsent(p) && p.Ledger.Stopped.OK() })
}

// AbsentVoters returns the voters that are down or silent.
func (e *Entry) AbsentVoters() []*timeline.Place { return e.placesWhere(isAbsent) }

// GhostVoters returns the voters that never appear, provided that every voter with a log has the entry.
func (e *Entry) GhostVoters() []*timeline.Place {
	if e.Voters.From != "config" {
		return nil
	}

	var out []*timeline.Place
	others := 0
	for i := range e.Places {
		p := &e.Places[i]
		switch {
		case p.Lane != nil && p.Marks[timeline.Matched].Answer == timeline.Yes:
			if !p.Leader {
				others++
			}
		case p.Lane != nil:
			return nil
		case e.Timeline.EverHeard(p.Node):
			return nil
		default:
			out = append(out, p)
		}
	}

	if others == 0 {
		return nil
	}
	return out
}

// refusingVoters returns the voters that refuse connections and have no log. They may be down or just unreachable.
func (e *Entry) refusingVoters() []*timeline.Place {
	return e.placesWhere(func(p *timeline.Place) bool { return p.Refused && !p.Down.OK() })
}

// stoppedExcept returns the voters that do not pass gate g, other than those in except.
func (e *Entry) stoppedExcept(g timeline.Gate, except []*timeline.Place) []*timeline.Place {
	return e.placesWhere(func(p *timeline.Place) bool { return !slices.Contains(except, p) && e.Answer(p, g) == timeline.No })
}

// LacksQuorumWithout reports whether no quorum can form without the given voters.
func (e *Entry) LacksQuorumWithout(without []*timeline.Place) bool {
	votes := map[model.NodeID]bool{}
	for _, n := range e.Voters.All() {
		votes[n] = true
	}
	for _, p := range without {
		votes[p.Node] = false
	}
	return e.Voters.Vote(votes) == quorum.VoteLost
}

// NodesOf returns the node of each place.
func NodesOf(places []*timeline.Place) (nodes []model.NodeID) {
	for _, p := range places {
		nodes = append(nodes, p.Node)
	}
	return nodes
}
