package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// A leaderPair is two nodes that lead the same term.
type leaderPair struct{ a, b *timeline.Tenure }

func (in *Input) findLeaderPairs() (pairs []leaderPair) {
	tenures := slices.DeleteFunc(slices.Clone(in.t.Tenures()), func(ten *timeline.Tenure) bool { return ten.Lane.Adrift })
	for i, a := range tenures {
		for _, b := range tenures[i+1:] {
			if b.Term != a.Term {
				break
			}
			if a.Leader != b.Leader {
				pairs = append(pairs, leaderPair{a, b})
			}
		}
	}
	return pairs
}

func (in *Input) quoteLeaders(a, b *timeline.Tenure) []raftdiag.Quote {
	return check.AddQuotes(in.quote(a.Lane.Proof(a.Begin), "node %s leads term %d", a.Leader, a.Term),
		in.quote(b.Lane.Proof(b.Begin), "node %s leads term %d", b.Leader, b.Term)...)
}

// findTwoLeaders looks for two leaders of one term whose voters overlap.
func (in *Input) findTwoLeaders() (results []*Result) {
	for _, p := range in.findLeaderPairs() {
		if a, b := p.a, p.b; in.shareVoters(a, b) {
			results = in.AddViolation(results, in.newViolation("two-leaders", true, []raftdiag.NodeID{a.Leader, b.Leader}, b.Lane.Proof(b.Begin), a.Term, in.quoteLeaders(a, b),
				"nodes %s and %s both lead term %d", a.Leader, b.Leader, a.Term))
		}
	}
	return results
}

// findOneNodeGroups looks for nodes that each lead a cluster of one. One result names them all.
func (in *Input) findOneNodeGroups() (results []*Result) {
	for _, p := range in.findLeaderPairs() {
		a, b := p.a, p.b
		if in.shareVoters(a, b) {
			continue
		}
		if results == nil {
			says := fmt.Sprintf("nodes %s and %s each lead term %d, and neither knows the other: every node is a cluster of its own", a.Leader, b.Leader, a.Term)
			r := in.confirm(in.newResult(check.Down, a.Lane.Proof(a.Begin), a.Term, says), catalogue.NoLeader)
			r.SetCauses(mergeCauses([]cause{{"one-node-groups", nil, "each leads the group in the same term with itself as the only voter", in.quoteLeaders(a, b)}}))
			results = one(r)
		}
		addNodes(&results[0].Causes[0], a.Leader, b.Leader)
	}
	return results
}

// shareVoters reports whether the voter sets of two leaders share a node. Without
// a set for either, a leader that writes to the other, or counts it among its
// peers, shows that they share it.
func (in *Input) shareVoters(a, b *timeline.Tenure) bool {
	reaches := func(x, y *timeline.Tenure) bool {
		if v := in.t.VotersOf(x.Lane, x.End); v.From == "config" && v.At.Lane == x.Lane {
			w := in.t.VotersOf(y.Lane, y.End)
			if w.From == "config" && w.At.Lane == y.Lane {
				return slices.ContainsFunc(v.All(), w.Has)
			}
			return v.Has(y.Leader)
		}
		for _, c := range x.Lane.Channels(timeline.Out) {
			if c.To == y.Leader {
				return true
			}
		}
		return slices.Contains(x.Lane.Peers(), y.Leader)
	}
	return reaches(a, b) || reaches(b, a)
}

// findTwoLeadersHeard looks for a node that hears two leaders in one term: its voter sets
// overlap in that node.
func (in *Input) findTwoLeadersHeard() (results []*Result) {
	for _, l := range in.t.Lanes {
		type claim struct {
			leader raftdiag.NodeID
			at     timeline.Proof
		}
		claims := func(c timeline.Channel) bool {
			return (c.Type == raftdiag.MsgApp || c.Type == raftdiag.MsgHeartbeat || c.Type == raftdiag.MsgSnap) && c.To == l.Node
		}
		channels := l.Channels(timeline.In)
		one := slices.IndexFunc(channels, claims)
		if one < 0 || !slices.ContainsFunc(channels, func(c timeline.Channel) bool { return claims(c) && c.From != channels[one].From }) {
			continue // as nearly always: it hears one leader
		}
		first := map[raftdiag.Term]claim{}
		for _, c := range channels {
			if !claims(c) {
				continue
			}
			for _, i := range l.Receives(c) {
				p := l.Proof(int(i))
				term, ok := p.Term()
				if !ok || term == 0 {
					continue
				}
				was, seen := first[term]
				if !seen {
					first[term] = claim{c.From, p}
					continue
				}
				if was.leader != c.From {
					results = in.AddViolation(results, in.newViolation("two-leaders", true, []raftdiag.NodeID{min(was.leader, c.From), max(was.leader, c.From)}, p, term,
						check.AddQuotes(in.quote(was.at, "node %s leads term %d", was.leader, term), in.quote(p, "node %s leads term %d", c.From, term)...),
						"nodes %s and %s both lead term %d", min(was.leader, c.From), max(was.leader, c.From), term))
					break
				}
			}
		}
	}
	return results
}
