package history

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// Who has a vote, in logs without messages.

// countVoters takes the newest configuration that a line prints, or else the
// members that speak or are spoken of as members.
func (h *History) countVoters() {
	seen := map[*Member]bool{}
	var later []*Member // who is spoken of as a member after the newest configuration
	var asked []*Fact   // the vote requests after it
	learners := map[string]bool{}
	for _, f := range h.Facts {
		seen[f.By] = true
		if f.About != nil && (f.HasSign(raftdiag.VoteAsked, raftdiag.VoteGot, raftdiag.ContactLost, raftdiag.NamesPeer, raftdiag.VoteGranted, raftdiag.VoteDenied) ||
			f.Sign == raftdiag.LinkDown && f.Way() != raftdiag.Inbound && f.Trouble != raftdiag.Closed) && f.What() != "gossip" {
			seen[f.About] = true
			later = append(later, f.About)
		}
		if f.About != nil && f.Group == "" && (f.Sign == raftdiag.VoteAsked || f.Sign == raftdiag.LinkDown && f.What() == "vote") {
			asked = append(asked, f)
			for _, w := range slices.Concat(f.By.Aliases, f.About.Aliases) {
				delete(learners, w) // only voters ask and are asked
			}
		}
		if f.Symptom != nil {
			for _, x := range f.Symptom.Members {
				for _, w := range x.Words {
					learners[w] = learners[w] || x.Learner
				}
			}
		}
		if f.Has(raftdiag.HasConfig) && f.Config != nil {
			for _, id := range f.Config.Learners {
				if m := h.FindByID(id); m != nil {
					learners[m.Aliases[0]] = true
				}
			}
		}
		if f.Sign == raftdiag.MemberPromoted && f.About != nil {
			for _, w := range f.About.Aliases {
				delete(learners, w)
			}
		}
		list, size := h.ListedVoters(f)
		if l := h.Groups[f.Group]; size > 0 && (l == nil || size >= l.size || !h.isUnfinishedReplay(f)) {
			l := h.ensureGroup(f.Group)
			l.voters, l.size, l.hasVoterList, later, asked = list, size, true, nil, nil
		}
	}
	all := h.ensureGroup("")
	all.addLaterVoters(later, learners)
	if all.isOutdatedBy(asked) {
		all.voters, all.size, all.hasVoterList = nil, 0, false
	}
	if all.size == 0 {
		shadows := h.findPossibleAliases()
		for _, m := range h.Members {
			if seen[m] && !m.IsWitness && !shadows[m] && !h.waitsToBeAdded(m) && !slices.ContainsFunc(m.Aliases, func(w string) bool { return learners[w] }) {
				all.voters = append(all.voters, m)
			}
		}
		all.size = len(all.voters)
	}
}

// isUnfinishedReplay reports whether a list of members comes from a start after which its node never
// knows a leader. A node replays its old lists first, and a damaged log ends before the newest.
func (h *History) isUnfinishedReplay(f *Fact) bool {
	runs := Between(h.Runs[f.By.Index], -Forever, f.At)
	if len(runs) == 0 || !f.Has(raftdiag.HasConfig) {
		return false
	}
	start := runs[len(runs)-1].At
	return !h.KnowsLeaderSince(f.By, start) && !slices.ContainsFunc(Between(h.FactsBy[f.By.Index], start, f.At), (*Fact).IsForcedStart)
}

// isOutdatedBy reports whether a node that the list lacks asks another such node for its vote. A
// follower of hashicorp/raft logs no change of the members.
func (l *Leadership) isOutdatedBy(asked []*Fact) bool {
	return l.size > 0 && len(l.voters) == l.size && slices.ContainsFunc(asked, func(f *Fact) bool {
		return f.By != f.About && !slices.Contains(l.voters, f.By) && !slices.Contains(l.voters, f.About)
	})
}

// waitsToBeAdded reports whether a member says to the end that it has no list of members, while
// another campaigns and so has one.
func (h *History) waitsToBeAdded(m *Member) bool {
	said := h.FactsBy[m.Index]
	i := slices.IndexFunc(said, func(f *Fact) bool { return f.Sign == raftdiag.CampaignBarred && f.What() == "no known peers" })
	return i >= 0 && !slices.ContainsFunc(said[i:], func(f *Fact) bool {
		return f.View == Leads || f.View == KnowsLeader || f.HasSign(raftdiag.CampaignBegun, raftdiag.LeaderLost)
	}) &&
		!slices.ContainsFunc(h.FactsAbout[m.Index], func(f *Fact) bool { return f.What() == "vote" || f.HasSign(raftdiag.VoteAsked, raftdiag.VoteGot) }) &&
		!h.isLedSince(said[i].At) && slices.ContainsFunc(Between(h.Facts, said[i].At, Forever), func(f *Fact) bool { return f.By != m && f.Sign == raftdiag.CampaignBegun })
}

func (h *History) isLedSince(at raftdiag.Stamp) bool {
	return slices.ContainsFunc(h.KnewLeaderAt, func(list []raftdiag.Stamp) bool { return len(list) > 0 && list[len(list)-1] >= at })
}

// addLaterVoters adds the members that came after the configuration was printed: all that it
// lists are known by their ids, and others speak of one with another id.
func (l *Leadership) addLaterVoters(later []*Member, learners map[string]bool) {
	if l.size == 0 || len(l.voters) != l.size || slices.ContainsFunc(l.voters, func(m *Member) bool { return !hasAliasOfKind(m.Aliases, IDAlias) }) {
		return
	}
	for _, m := range later {
		learns := slices.ContainsFunc(m.Aliases, func(w string) bool { return learners[w] })
		if !learns && hasAliasOfKind(m.Aliases, IDAlias) && !slices.Contains(l.voters, m) {
			l.voters = append(l.voters, m)
			l.size++
		}
	}
}

// findPossibleAliases are members without a log that may be another member: others call it by an
// address, and the other's log does not say which it has, or nobody does.
func (h *History) findPossibleAliases() map[*Member]bool {
	anybody, unplaced := 0, 0
	for _, m := range h.Members {
		switch {
		case !m.HasLog():
			if !lacksNameAndID(m.Aliases) && !hasAliasOfKind(m.Aliases, AddressAlias) {
				unplaced++
			}
		case len(m.Aliases) == 0:
			anybody++
		case !slices.ContainsFunc(m.Aliases, func(w string) bool { return KindOf(w) == AddressAlias }):
			unplaced++
		}
	}
	out := map[*Member]bool{}
	for _, m := range h.Members {
		switch {
		case m.HasLog():
		case unplaced > 0 && lacksNameAndID(m.Aliases):
			unplaced--
			out[m] = true
		case anybody > 0 && !h.isAddressedByAll(m):
			anybody--
			out[m] = true
		}
	}
	return out
}

// isAddressedByAll reports whether all logs of which nothing says whose they are speak of a
// member: it wrote none of them.
func (h *History) isAddressedByAll(m *Member) bool {
	return !slices.ContainsFunc(h.Members, func(n *Member) bool {
		return n.HasLog() && len(n.Aliases) == 0 && !slices.ContainsFunc(h.FactsAbout[m.Index], func(f *Fact) bool { return f.By == n })
	})
}

// ListedVoters returns the members with a vote that a line lists, and their number: not
// each is known by another line.
func (h *History) ListedVoters(f *Fact) (list []*Member, size int) {
	if f.Has(raftdiag.HasConfig) && f.Config != nil {
		for _, id := range f.Config.Voters {
			if m := h.FindByID(id); m != nil && !slices.Contains(list, m) {
				list = append(list, m)
			}
		}
		return list, len(f.Config.Voters)
	}
	if f.Symptom == nil || !f.HasSign(raftdiag.StartedUp, raftdiag.Membership, raftdiag.MemberAdded, raftdiag.MemberRemoved, raftdiag.MemberPromoted, raftdiag.QuorumLost, raftdiag.CommitStuck) {
		return nil, 0
	}
	for _, x := range f.Symptom.Members {
		if x.Learner {
			continue
		}
		size++
		for _, w := range x.Words {
			if m := h.ByAlias[w]; m != nil {
				if slices.Contains(list, m) {
					size--
				} else {
					list = append(list, m)
				}
				break
			}
		}
	}
	return list, size
}

// Voters returns the members with a vote in a group, and how many there are.
func (h *History) Voters(group string) ([]*Member, int) {
	if l := h.Groups[group]; l != nil && l.size > 0 {
		return l.voters, l.size
	}
	l := h.Groups[""]
	return l.voters, l.size
}

// HasVoterList reports whether some line lists the voters of a group.
func (h *History) HasVoterList(group string) bool {
	l := h.Groups[group]
	return h.Groups[""].hasVoterList || l != nil && l.hasVoterList
}

// CanHaveMoreVoters reports whether only one member is seen, and no line lists the voters: then
// it may be one of many.
func (h *History) CanHaveMoreVoters(group string) bool {
	_, size := h.Voters(group)
	return size <= 1 && !h.HasVoterList(group)
}

// Quorum returns how many voters of a group are a majority.
func (h *History) Quorum(group string) int {
	_, n := h.Voters(group)
	return n/2 + 1
}
