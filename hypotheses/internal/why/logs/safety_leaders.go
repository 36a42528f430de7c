package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shows"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A leaderPair is two nodes that lead the same term.
type leaderPair struct{ a, b *timeline.Tenure }

// allowsSharedTerms reports whether the logs come from a system in which a term may have several leaders.
func (in *input) allowsSharedTerms() bool {
	return in.shows.Any(func(log shows.Log) bool {
		pack := in.options.Packs.Find(log.System)
		return pack != nil && pack.SharedTerms
	})
}

// mostRivals is with how many later tenures each is compared. Nodes that restart without their state lead one term again and again.
const mostRivals = 128

func (in *input) findLeaderPairs() (pairs []leaderPair) {
	tenures := slices.DeleteFunc(slices.Clone(in.timeline.Tenures()), func(ten *timeline.Tenure) bool {
		first := ten.Lane.Proof(ten.Begin).Event()
		isTermUnknown := ten.Term == 0 && !first.Has(raftdiag.HasTerm)
		return ten.Lane.Adrift || isTermUnknown || ten.IsOnlyClaimed()
	})
	for i, a := range tenures {
		for _, b := range tenures[i+1 : min(i+1+mostRivals, len(tenures))] {
			if b.Term != a.Term {
				break
			}
			if a.Leader != b.Leader {
				pairs = append(pairs, leaderPair{a, b})
			}
		}
	}

	if len(pairs) > 0 && in.allowsSharedTerms() {
		return nil
	}
	return pairs
}

func (in *input) quoteLeaders(a, b *timeline.Tenure) []raftdiag.Quote {
	return check.AddQuotes(in.quote(a.Lane.Proof(a.Begin), "node %s leads term %d", a.Leader, a.Term),
		in.quote(b.Lane.Proof(b.Begin), "node %s leads term %d", b.Leader, b.Term)...)
}

// findTwoLeaders looks for two leaders of one term whose voters overlap.
func (in *input) findTwoLeaders() (results []*result) {
	for _, p := range in.findLeaderPairs() {
		if a, b := p.a, p.b; in.shareVoters(a, b) {
			results = in.addViolation(results,
				in.newViolation(causes.TwoLeaders, true, []raftdiag.NodeID{a.Leader, b.Leader}, b.Lane.Proof(b.Begin), a.Term, in.quoteLeaders(a, b),
					"nodes %s and %s both lead term %d", a.Leader, b.Leader, a.Term))
		}
	}
	return results
}

// findOneNodeGroups looks for nodes that each lead a cluster of one. One result names them all.
func (in *input) findOneNodeGroups() []*result {
	alone := map[raftdiag.NodeID]timeline.Proof{}
	for _, p := range in.findLeaderPairs() {
		if !in.shareVoters(p.a, p.b) {
			alone[p.a.Leader] = p.a.Lane.Proof(p.a.Begin)
			alone[p.b.Leader] = p.b.Lane.Proof(p.b.Begin)
		}
	}

	for _, l := range in.timeline.Lanes {
		configs := l.Configs()
		n := len(configs)
		isOnlyVoter := n > 0 && slices.Equal(configs[n-1].Event().Config.Voters, []raftdiag.NodeID{l.Node})
		hasEntries := l.Shows(raftdiag.EntryCommitted)+l.Shows(raftdiag.Proposed)+l.Shows(raftdiag.Committed) > 0
		writesWithoutPeers := hasEntries && l.Shows(raftdiag.Received) == 0
		if isOnlyVoter && writesWithoutPeers && !alone[l.Node].OK() {
			alone[l.Node] = configs[n-1]
		}
	}

	assumes := ""
	if len(alone) == 0 {
		alone = in.findLoneProposers()
		assumes = timeline.AssumesMessage(timeline.Out, raftdiag.MsgApp)
	}

	who := generic.SortedKeys(alone)
	if len(who) < 2 || in.areSeparateClusters(who) {
		return nil
	}

	var lines []raftdiag.Quote
	for _, n := range who {
		lines = check.AddQuotes(lines, in.quote(alone[n], "node %s leads alone", n)...)
	}

	at := alone[who[0]]
	says := fmt.Sprintf("%s each lead without knowing of the others: every node formed its own cluster", phrase.NodeIDs(who))
	r := in.newResult(check.Down, at, termAt(at), says,
		cause{causes.OneNodeGroups, who, "each leads the group with itself as the only voter", lines})
	r.Assumes = assumes
	return one(in.confirm(r, catalogue.NoLeader))
}

// findLoneProposers returns the first entry of each node that gives its own proposals an index,
// in the same term as another, where no node has exchanged a message since it started.
func (in *input) findLoneProposers() map[raftdiag.NodeID]timeline.Proof {
	byTerm := map[raftdiag.Term]map[raftdiag.NodeID]timeline.Proof{}
	most := raftdiag.Term(0)
	for _, l := range in.timeline.Lanes {
		if !in.patience.InfersTypes || !l.BeginsWithBoot() || l.Shows(raftdiag.Sent)+l.Shows(raftdiag.Received) > 0 {
			return nil
		}

		lo, hi := l.Bounds()
		p, ok := l.First(raftdiag.Proposed, lo, hi)
		if !ok || p.Event().Index == 0 || p.Event().Term == 0 {
			continue
		}

		term := p.Event().Term
		if byTerm[term] == nil {
			byTerm[term] = map[raftdiag.NodeID]timeline.Proof{}
		}

		byTerm[term][l.Node] = p
		if len(byTerm[term]) > len(byTerm[most]) {
			most = term
		}
	}
	return byTerm[most]
}

// shareVoters reports whether the voter sets of two leaders overlap. For a leader that logs no configuration, a message to
// the other or a Progress row for it counts as overlap.
func (in *input) shareVoters(a, b *timeline.Tenure) bool {
	reaches := func(x, y *timeline.Tenure) bool {
		if v := in.timeline.VotersOf(x.Lane, x.End); v.From == "config" && v.At.Lane == x.Lane {
			w := in.timeline.VotersOf(y.Lane, y.End)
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

// findTwoLeadersHeard looks for a node that hears from two leaders in one term, which proves that their voter sets overlap.
func (in *input) findTwoLeadersHeard() (results []*result) {
	for _, l := range in.timeline.Lanes {
		type claim struct {
			leader raftdiag.NodeID
			at     timeline.Proof
		}

		claims := func(c timeline.Channel) bool { return isFromLeader(c) && c.To == l.Node && c.From != 0 }
		channels := l.Channels(timeline.In)
		one := slices.IndexFunc(channels, claims)
		if one < 0 || !slices.ContainsFunc(channels, func(c timeline.Channel) bool { return claims(c) && c.From != channels[one].From }) {
			continue // fast path: at most one leader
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

				if was.leader != c.From && !in.allowsSharedTerms() {
					results = in.addViolation(results,
						in.newViolation(causes.TwoLeaders, true, []raftdiag.NodeID{min(was.leader, c.From), max(was.leader, c.From)}, p, term,
							check.AddQuotes(in.quote(was.at, "node %s leads term %d", was.leader, term), in.quote(p, "node %s leads term %d", c.From, term)...),
							"nodes %s and %s both lead term %d", min(was.leader, c.From), max(was.leader, c.From), term))
					break
				}
			}
		}
	}
	return results
}
