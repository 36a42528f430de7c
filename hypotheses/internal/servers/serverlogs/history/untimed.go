package history

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// In a log without timestamps, each line counts as one second. A successful election prints dozens of lines within one round
// trip, so those are treated as nearly simultaneous.

// electionStep is the time between two lines of one election: it keeps their order.
const electionStep = second / 1000

var isElectionStep = NewSet([]model.Sign{
	model.CampaignBegun, model.RoleTaken, model.VoteAsked, model.VoteGranted, model.VoteRefused, model.VoteGot,
	model.VoteDenied, model.HigherTermSeen, model.LowerTermIgnored, model.LeaderLost, model.LeaderKnown,
	model.TransferBegun,
})

// shortenElections compresses the times of each successful election in logs without timestamps.
func shortenElections(facts []*Fact) {
	logs := map[string][]*Fact{}
	for _, f := range facts {
		logs[f.Pos.Source] = append(logs[f.Pos.Source], f)
	}

	for _, list := range logs {
		slices.SortStableFunc(list, func(a, b *Fact) int { return cmp.Compare(a.At, b.At) })
		old := make([]model.Stamp, len(list))
		saved := make([]model.Stamp, len(list)) // the time removed up to each line
		for i, prompt := range markElectionLines(list) {
			old[i] = list[i].At
			if i > 0 {
				saved[i] = saved[i-1]
				if prompt {
					saved[i] += max(0, old[i]-old[i-1]-electionStep)
				}
			}
		}

		for i, f := range list {
			next := sort.Search(len(old), func(k int) bool { return old[k] > f.End })
			f.At -= saved[i]
			f.End -= saved[max(next-1, i)]
			if next < len(old) {
				f.End = min(f.End, old[next]-saved[next])
			}
		}
	}
}

// markElectionLines marks the lines that follow their predecessor immediately: from the winner's last campaign, or the
// transfer that triggered it, until the other nodes learn the result.
func markElectionLines(list []*Fact) []bool {
	prompt := make([]bool, len(list))
	campaigns := map[*Member]int{}
	var winner *Member
	for i, f := range list {
		switch {
		case f.Sign == model.CampaignBegun:
			campaigns[f.By], winner = i, nil
			prompt[i] = i > 0 && list[i-1].Sign == model.TransferBegun
		case winner != nil && f.About == winner && f.ShowsLeader():
			prompt[i] = true
		case f.View == Leads:
			if from, ok := campaigns[f.By]; ok {
				for k := from + 1; k <= i; k++ {
					prompt[k] = isElectionStep[list[k].Sign]
				}
			}
			winner = f.By
			clear(campaigns)
		case !isElectionStep[f.Sign] || f.View == Leaderless:
			winner = nil
		}
	}
	return prompt
}
