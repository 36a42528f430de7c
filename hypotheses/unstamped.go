package hypotheses

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// In a log without stamps each line counts as one second. An election that is won prints
// dozens of lines within one round trip, so its lines count as one moment.

// electionStep is the time between two lines of one election: it keeps their order.
const electionStep = second / 1000

var isElectionStep = setOf([]raftdiag.Sign{raftdiag.CampaignBegun, raftdiag.RoleTaken, raftdiag.VoteAsked, raftdiag.VoteGranted, raftdiag.VoteRefused,
	raftdiag.VoteGot, raftdiag.VoteDenied, raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored, raftdiag.LeaderLost, raftdiag.LeaderKnown, raftdiag.TransferBegun})

// shortenElections moves the lines of each won election together, in logs without stamps.
func shortenElections(facts []*fact) {
	logs := map[string][]*fact{}
	for _, f := range facts {
		logs[f.Pos.Source] = append(logs[f.Pos.Source], f)
	}
	for _, list := range logs {
		slices.SortStableFunc(list, func(a, b *fact) int { return cmp.Compare(a.at, b.at) })
		old := make([]raftdiag.Stamp, len(list))
		saved := make([]raftdiag.Stamp, len(list)) // up to each line
		for i, prompt := range withinElection(list) {
			old[i] = list[i].at
			if i > 0 {
				saved[i] = saved[i-1]
				if prompt {
					saved[i] += max(0, old[i]-old[i-1]-electionStep)
				}
			}
		}
		for i, f := range list {
			next := sort.Search(len(old), func(k int) bool { return old[k] > f.until })
			f.at -= saved[i]
			f.until -= saved[max(next-1, i)]
			if next < len(old) {
				f.until = min(f.until, old[next]-saved[next])
			}
		}
	}
}

// withinElection marks the lines that follow the line before them without a wait: those
// from the winner's last campaign, or the transfer that asks for it, until the others know it.
func withinElection(list []*fact) []bool {
	prompt := make([]bool, len(list))
	campaigns := map[*member]int{}
	var winner *member
	for i, f := range list {
		switch {
		case f.sign == raftdiag.CampaignBegun:
			campaigns[f.by], winner = i, nil
			prompt[i] = i > 0 && list[i-1].sign == raftdiag.TransferBegun
		case winner != nil && f.of == winner && (f.view == knows || f.view == leads):
			prompt[i] = true
		case f.view == leads:
			if from, ok := campaigns[f.by]; ok {
				for k := from + 1; k <= i; k++ {
					prompt[k] = isElectionStep[list[k].sign]
				}
			}
			winner = f.by
			clear(campaigns)
		case !isElectionStep[f.sign] || f.view == without:
			winner = nil
		}
	}
	return prompt
}

// campaignedAgain reports whether one member began several campaigns in an outage: its
// own log then shows, without a clock, that the outage lasted.
func (h *history) campaignedAgain(s *span) bool {
	return slices.ContainsFunc(h.campaigns, func(list []*fact) bool { return occurrences(between(list, s.from, s.to)) >= again })
}
