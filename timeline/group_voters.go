package timeline

import (
	"cmp"
	"slices"
	"sort"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// Voters is a group's voting membership and the evidence for it.
type Voters struct {
	Incoming []model.NodeID
	Outgoing []model.NodeID // of a joint configuration
	Learners []model.NodeID
	From     string // config, campaign, progress or seen
	At       Proof
}

// Printed reports whether the voters are known exactly, from a configuration or from the recipients of vote requests.
func (v *Voters) Printed() bool { return v.From == "config" || v.From == "campaign" }

// Has reports whether the node has a vote in either half.
func (v *Voters) Has(n model.NodeID) bool {
	_, isFound := slices.BinarySearch(v.Incoming, n) // they are sorted, unless a logged configuration is not
	return isFound || slices.Contains(v.Incoming, n) || slices.Contains(v.Outgoing, n)
}

// All are the voters of both halves, sorted.
func (v *Voters) All() []model.NodeID {
	all := append(append(make([]model.NodeID, 0, len(v.Incoming)+len(v.Outgoing)), v.Incoming...), v.Outgoing...)
	slices.Sort(all)
	return slices.Compact(all)
}

// Vote tallies votes with etcd raft's quorum rules. A voter that is missing from the map has not voted.
func (v *Voters) Vote(votes map[model.NodeID]bool) quorum.VoteResult {
	return majority.Vote(v.Incoming, v.Outgoing, votes)
}

// VotersOf returns the voters before position i of the leader's lane, which may be nil. In order of preference, it uses a
// logged configuration, the recipients of vote requests unless the leader's Progress rows differ, those rows, or all nodes
// that appear.
func (t *Timeline) VotersOf(lane *Lane, i int) Voters {
	if t.whole != nil { // the lines that show them may precede the window
		if lane != nil {
			lane = t.whole.Lane(lane.Node)
		}
		return t.whole.VotersOf(lane, i)
	}

	if lane != nil {
		if v, ok := lane.configAt(i); ok {
			return t.newerConfig(v, lane, i)
		}
	}

	for _, l := range t.Lanes {
		if v, ok := l.configAt(l.hi); ok && l != lane {
			return v
		}
	}

	asked, campaigned := recallVotersByCampaign(&t.memo, t.Lanes)
	if lane != nil {
		if v, ok := lane.progressVoters(i); ok && !(campaigned && slices.Equal(v.Incoming, asked.Incoming)) {
			if own, isCurrent := lane.votersSinceCampaign(i); isCurrent && len(own.Incoming) > len(v.Incoming) {
				return own
			}
			return lane.dropNonVoters(v, asked, i) // the leader's rows are newer, and the membership may have changed
		}
	}

	if campaigned {
		return asked
	}
	return Voters{Incoming: t.Nodes, From: "seen"}
}

// dropNonVoters removes the nodes from v that the leader's last commit before position i shows to have no vote: it had no quorum of v.
// Only nodes that may be learners or removed are dropped: those that no candidate has asked, or that the leader no longer addresses.
func (l *Lane) dropNonVoters(v, asked Voters, i int) Voters {
	k := sort.Search(len(l.tenures), func(k int) bool { return l.tenures[k].Begin >= i }) - 1
	if k < 0 {
		return v
	}
	ten := *l.tenures[k]
	ten.End = min(ten.End, i)
	commits := stepsBetween(l.commits, ten.firstAppend(), ten.End)
	if len(commits) == 0 {
		return v
	}

	// The rows may lag behind the commit that they allow, so only a node that misses earlier commits too is surely not counted.
	commit := commits[max(0, len(commits)-DefaultPatience.Rounds)].Value
	votes := map[model.NodeID]bool{l.Node: true}
	var doubtful []model.NodeID
	for _, n := range v.Incoming {
		if match, isKnown := ten.Match(n); n == l.Node || !isKnown || match >= commit {
			votes[n] = true
		} else if len(asked.Incoming) > 0 && !asked.Has(n) || !ten.StillAddresses(n, DefaultPatience) {
			doubtful = append(doubtful, n)
		}
	}

	rest := v
	rest.Incoming = slices.DeleteFunc(slices.Clone(v.Incoming), func(n model.NodeID) bool { return slices.Contains(doubtful, n) })
	if v.Vote(votes) == quorum.VoteWon || rest.Vote(votes) != quorum.VoteWon {
		return v
	}
	return rest
}

// votersSinceCampaign returns the voters that the node has asked, if it has committed nothing between then and position i. None of
// them has been removed then, even if it has no Progress row.
func (l *Lane) votersSinceCampaign(i int) (Voters, bool) {
	own, ok := recallVotersByCampaign(&l.memo, []*Lane{l})
	if !ok || !own.At.OK() || own.At.I >= i {
		return own, false
	}

	then, _ := l.CommitAt(own.At.I)
	now, _ := l.CommitAt(i)
	return own, then == now
}

// newerConfig returns v, or a later configuration from another lane if lane had committed it before position i. In that case
// lane's own line was lost.
func (t *Timeline) newerConfig(v Voters, lane *Lane, i int) Voters {
	index := func(e model.Event) model.Index {
		switch {
		case e.Kind == model.Booted && e.Has(model.HasApplied):
			return e.Applied
		case e.Kind == model.ConfigChanged && e.Has(model.HasIndex):
			return e.Index
		}
		return 0
	}

	newest := index(v.At.Event())
	commit, ok := lane.CommitAt(i)
	if newest == 0 || !ok {
		return v
	}

	for _, l := range t.Lanes {
		for _, k := range l.configs {
			e := l.Event(int(k))
			isPeersChange := l != lane && e.Kind == model.ConfigChanged
			if at := index(e); isPeersChange && at > newest && at <= commit {
				v, _ = l.configAt(int(k) + 1)
				newest = at
			}
		}
	}
	return v
}

// Unprinted finds a configuration change after v that lane had committed before position i, but whose result is not logged.
// If there is one, v may be outdated.
func (t *Timeline) Unprinted(v Voters, lane *Lane, i int) (Proof, bool) {
	if !v.At.OK() {
		return Proof{}, false
	}

	by := v.At.Event()
	if !by.Has(model.HasIndex) {
		return Proof{}, false
	}

	known := by.Index
	commit, _ := lane.CommitAt(i)
	for _, l := range t.Lanes {
		for _, p := range l.All(model.EntryCommitted, l.lo, l.hi) {
			e := p.Event()
			isConfChange := e.Has(model.HasEntryType|model.HasIndex) && e.EntryType != model.EntryNormal
			if isConfChange && e.Index > known && e.Index <= commit {
				return p, true
			}
		}
	}
	return Proof{}, false
}

func (l *Lane) configAt(i int) (Voters, bool) {
	for k := len(l.configs) - 1; k >= 0; k-- {
		if int(l.configs[k]) >= i {
			continue
		}
		e := l.Event(int(l.configs[k]))
		if len(e.Config.Voters) == 0 && e.Kind == model.Booted {
			continue // a boot line before the configuration is known
		}
		return Voters{Incoming: e.Config.Voters, Outgoing: e.Config.VotersOutgoing,
			Learners: append(slices.Clone(e.Config.Learners), e.Config.LearnersNext...),
			From:     "config", At: Proof{l, int(l.configs[k])}}, true
	}
	return Voters{}, false
}

// votersByCampaign derives the voters from the campaign with the most recipients, preferring the newest. A candidate sends
// requests to exactly the other voters.
func votersByCampaign(lanes []*Lane) (Voters, bool) {
	type ask struct {
		term model.Term
		to   model.NodeID
		at   int
	}

	var best Voters
	var newest model.Term
	asks := make([]ask, 0, 32)
	for _, l := range lanes {
		asks = asks[:0]
		for _, c := range l.sends.channels {
			if !isVoteRequest(c.Type) || c.From != l.Node || c.To == l.Node || c.To == 0 {
				continue
			}
			for _, i := range l.Sends(c) {
				if r := l.rec(int(i)); r.has(model.HasTerm) {
					asks = append(asks, ask{r.term(), c.To, int(i)})
				}
			}
		}

		slices.SortFunc(asks, func(a, b ask) int { return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.to, b.to)) })
		for rest := asks; len(rest) > 0; {
			term, n, asked, at := rest[0].term, 0, 1, 0 // the candidate counts too
			for ; n < len(rest) && rest[n].term == term; n++ {
				if n == 0 || rest[n].to != rest[n-1].to {
					asked++
				}
				at = max(at, rest[n].at)
			}

			if asked > len(best.Incoming) || asked == len(best.Incoming) && term > newest {
				all := append(make([]model.NodeID, 0, asked), l.Node)
				for k, a := range rest[:n] {
					if k == 0 || a.to != rest[k-1].to {
						all = append(all, a.to)
					}
				}
				slices.Sort(all)
				best, newest = Voters{Incoming: all, From: "campaign", At: Proof{l, at}}, term
			}
			rest = rest[n:]
		}
	}
	return best, len(best.Incoming) > 0
}

// progressVoters returns the node and the peers in its latest Progress rows before position i. Learners are counted as
// voters unless their rows mark them.
func (l *Lane) progressVoters(i int) (Voters, bool) {
	v := Voters{From: "progress"}
	for _, p := range l.peers {
		k := lastIndexBefore(p.rows, i)
		if k < 0 || p.node == 0 || p.node == l.Node { // the node's own row is no evidence of peers
			continue
		}

		row := int(p.rows[k])
		if e := l.Event(row); e.Learner {
			v.Learners = append(v.Learners, p.node)
			continue
		}
		if v.Incoming == nil {
			v.Incoming = append(make([]model.NodeID, 0, 1+len(l.peers)+len(l.sends.channels)), l.Node)
		}

		v.Incoming = append(v.Incoming, p.node)
		v.At = Proof{l, max(row, v.At.I)}
	}

	if !v.At.OK() {
		return Voters{}, false
	}

	// A row may be missing, so add the peers that the leader replicates to.
	for c, positions := range l.sends.all() {
		replicatesToVoter := isAppendOrHeartbeat(c.Type) && c.To != 0 && !slices.Contains(v.Learners, c.To)
		if replicatesToVoter && len(positionsIn(positions, v.At.I-blockRows, i)) > 0 {
			v.Incoming = append(v.Incoming, c.To)
		}
	}

	slices.Sort(v.Incoming)
	slices.Sort(v.Learners)
	v.Incoming = slices.Compact(v.Incoming)
	return v, true
}
