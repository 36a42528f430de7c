package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// impliesMembership reports whether a line shows that the node it refers to is a Raft peer.
func impliesMembership(f *Fact) bool {
	if f.About == nil || f.What() == "gossip" {
		return false
	}
	isFailedDial := f.Sign == model.LinkDown && f.Way() != model.Inbound && f.Trouble != model.Closed
	return isFailedDial || f.HasSign(model.VoteAsked, model.VoteGot, model.ContactLost, model.NamesPeer,
		model.VoteGranted, model.VoteDenied)
}

// countVoters takes the voters from the newest logged configuration. Without one, it counts the members
// that have a log or are mentioned as peers.
func (h *History) countVoters() {
	seen := map[*Member]bool{}
	var later []*Member // the peers mentioned after the newest configuration
	var asked []*Fact   // the vote requests after it
	var listed *Fact    // that configuration
	learners, isRemoved := map[string]bool{}, map[*Member]bool{}
	for _, f := range h.Facts {
		seen[f.By] = true
		if impliesMembership(f) {
			seen[f.About] = true
			later = append(later, f.About)
		}

		isVoteRequest := f.Sign == model.VoteAsked || f.Sign == model.LinkDown && f.What() == "vote"
		if isVoteRequest && f.About != nil && f.Group == "" {
			asked = append(asked, f)
			for _, w := range slices.Concat(f.By.Aliases, f.About.Aliases) {
				delete(learners, w) // only voters send and receive vote requests
			}
		}

		if f.Symptom != nil {
			for _, x := range f.Symptom.Members {
				for _, w := range x.Words {
					learners[w] = learners[w] || x.Learner
				}
			}
		}

		if f.Has(model.HasConfig) && f.Config != nil {
			for _, id := range f.Config.Learners {
				if m := h.FindByID(id); m != nil {
					learners[m.Aliases[0]] = true
				}
			}
		}

		if f.Sign == model.MemberPromoted && f.About != nil {
			for _, w := range f.About.Aliases {
				delete(learners, w)
			}
		}

		if f.HasSign(model.MemberRemoved, model.MemberAdded) {
			isRemoved[f.About] = f.Sign == model.MemberRemoved
		}

		list, size := h.ListedVoters(f)
		if size == 0 || h.isOlderList(f, listed) {
			continue
		}
		listed = f
		if l := h.ensureGroup(f.Group); size >= l.size || !h.isUnfinishedReplay(f) {
			l.voters, l.size, l.hasVoterList, later, asked = list, size, true, nil, nil
		}
	}

	all := h.ensureGroup("")

	// A leader keeps dialling a removed member for a while, and that member keeps campaigning.
	all.addLaterVoters(slices.DeleteFunc(later, func(m *Member) bool { return isRemoved[m] }), learners)
	asked = slices.DeleteFunc(asked, func(f *Fact) bool { return isRemoved[f.By] })
	if all.isOutdatedBy(asked) {
		all.voters, all.size, all.hasVoterList = nil, 0, false
	}

	h.markUnattributedLogs(seen)
	if all.size == 0 {
		possibleAliases := h.findPossibleAliases()
		for _, m := range h.Members {
			isMember := seen[m] && !m.IsExtraLog() && !possibleAliases[m]
			if isMember && !h.waitsToBeAdded(m) && !slices.ContainsFunc(m.Aliases, func(w string) bool { return learners[w] }) {
				all.voters = append(all.voters, m)
			}
		}
		all.size = len(all.voters)
	}
}

// isOlderList reports whether a starting node lists the voters that it has stored, and another node has logged newer ones
// before. Log indexes decide that, or else a change that was made while the node had no leader. newest may be nil.
func (h *History) isOlderList(f, newest *Fact) bool {
	if newest == nil || f.Sign != model.StartedUp || f.By == newest.By || f.Group != newest.Group {
		return false
	}
	if slices.ContainsFunc(Between(h.FactsBy[f.By.Index], newest.At, f.At), (*Fact).IsForcedStart) {
		return false
	}

	if f.Has(model.HasIndex) && newest.Has(model.HasIndex) {
		return f.Index < newest.Index && newest.By.LastLineAt() > f.At
	}
	return newest.HasSign(model.MemberAdded, model.MemberRemoved) &&
		!slices.ContainsFunc(Between(h.FactsBy[f.By.Index], newest.At, f.At), (*Fact).ShowsLeader)
}

// isUnfinishedReplay reports whether a list of members comes from a start after which its node never
// knows a leader. A node replays its old lists first, and a damaged log ends before the newest.
func (h *History) isUnfinishedReplay(f *Fact) bool {
	runs := Between(h.Runs[f.By.Index], -Forever, f.At)
	if len(runs) == 0 || !f.Has(model.HasConfig) {
		return false
	}
	start := runs[len(runs)-1].At
	return !h.KnowsLeaderSince(f.By, start) && !slices.ContainsFunc(Between(h.FactsBy[f.By.Index], start, f.At), (*Fact).IsForcedStart)
}

// isOutdatedBy reports whether one unlisted node requests a vote from another, which shows that the voter list is stale. A
// hashicorp/raft follower does not log membership changes.
func (l *Leadership) isOutdatedBy(asked []*Fact) bool {
	return l.size > 0 && len(l.voters) == l.size && slices.ContainsFunc(asked, func(f *Fact) bool {
		return f.By != f.About && !slices.Contains(l.voters, f.By) && !slices.Contains(l.voters, f.About)
	})
}

// waitsToBeAdded reports whether m has no configuration up to the end of its log, while another member campaigns and
// therefore has one.
func (h *History) waitsToBeAdded(m *Member) bool {
	facts := h.FactsBy[m.Index]
	i := slices.IndexFunc(facts, func(f *Fact) bool { return f.Sign == model.CampaignBarred && f.What() == "no known peers" })
	if i < 0 || h.isLedSince(facts[i].At) {
		return false
	}
	participates := func(f *Fact) bool { return f.ShowsLeader() || f.HasSign(model.CampaignBegun, model.LeaderLost) }
	isVote := func(f *Fact) bool { return f.What() == "vote" || f.HasSign(model.VoteAsked, model.VoteGot) }
	isPeerCampaign := func(f *Fact) bool { return f.By != m && f.Sign == model.CampaignBegun }
	return !slices.ContainsFunc(facts[i:], participates) && !slices.ContainsFunc(h.FactsAbout[m.Index], isVote) &&
		slices.ContainsFunc(Between(h.Facts, facts[i].At, Forever), isPeerCampaign)
}

func (h *History) isLedSince(at model.Stamp) bool {
	return slices.ContainsFunc(h.KnewLeaderAt, func(list []model.Stamp) bool { return len(list) > 0 && list[len(list)-1] >= at })
}

// addLaterVoters adds the members that joined after the configuration was logged. It requires IDs for all listed voters, so
// that a peer with another ID must be new.
func (l *Leadership) addLaterVoters(later []*Member, learners map[string]bool) {
	if l.size == 0 || len(l.voters) != l.size ||
		slices.ContainsFunc(l.voters, func(m *Member) bool { return !hasAliasOfKind(m.Aliases, IDAlias) }) {
		return
	}

	for _, m := range later {
		isLearner := slices.ContainsFunc(m.Aliases, func(w string) bool { return learners[w] })
		if !isLearner && hasAliasOfKind(m.Aliases, IDAlias) && !slices.Contains(l.voters, m) {
			l.voters = append(l.voters, m)
			l.size++
		}
	}
}

// findPossibleAliases returns the members without a log that may be counted twice: a bare address may belong to a member
// whose address is unknown, and an anonymous log may belong to any member.
func (h *History) findPossibleAliases() map[*Member]bool {
	anonymous, withoutAddress := 0, 0
	for _, m := range h.Members {
		switch {
		case m.IsUnattributed:
		case !m.HasLog():
			if !lacksNameAndID(m.Aliases) && !hasAliasOfKind(m.Aliases, AddressAlias) {
				withoutAddress++
			}
		case len(m.Aliases) == 0:
			anonymous++
		case !slices.ContainsFunc(m.Aliases, func(w string) bool { return KindOf(w) == AddressAlias }):
			withoutAddress++
		}
	}

	out := map[*Member]bool{}
	for _, m := range h.Members {
		switch {
		case m.HasLog():
		case withoutAddress > 0 && lacksNameAndID(m.Aliases):
			withoutAddress--
			out[m] = true
		case anonymous > 0 && !h.isAddressedByAll(m):
			anonymous--
			out[m] = true
		}
	}
	return out
}

// isAddressedByAll reports whether every anonymous log mentions m as a peer, so that m wrote none of them.
func (h *History) isAddressedByAll(m *Member) bool {
	return !slices.ContainsFunc(h.Members, func(n *Member) bool {
		return n.HasLog() && len(n.Aliases) == 0 && !slices.ContainsFunc(h.FactsAbout[m.Index], func(f *Fact) bool { return f.By == n })
	})
}

// ListedVoters returns the known members among the voters that a line lists. size includes the unknown ones.
func (h *History) ListedVoters(f *Fact) (list []*Member, size int) {
	if f.Has(model.HasConfig) && f.Config != nil {
		for _, id := range f.Config.Voters {
			if m := h.FindByID(id); m != nil && !slices.Contains(list, m) {
				list = append(list, m)
			}
		}
		return list, len(f.Config.Voters)
	}

	if f.Symptom == nil || !f.HasSign(model.StartedUp, model.Membership, model.MemberAdded, model.MemberRemoved,
		model.MemberPromoted, model.QuorumLost, model.CommitStuck) {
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

// IsVoter reports whether a member, which may be nil, is one of the Voters of a group.
func (h *History) IsVoter(m *Member, group string) bool {
	if l := h.Groups[group]; l != nil && l.size > 0 {
		return l.isVoter[m]
	}
	return h.Groups[""].isVoter[m]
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
	return majority.Of(n)
}
