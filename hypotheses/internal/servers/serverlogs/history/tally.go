package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// A MinorityWin is an election whose winner logs a tally below the majority. A vote that is merely not logged makes none.
type MinorityWin struct {
	Line  *Fact // the node becomes the leader
	Tally *Fact // the line with its count of votes; may be Line
	List  *Fact // the line that lists the voters, or else a vote request

	Votes, Voters int  // Voters is a lower bound
	IsMiscounted  bool // the tally is higher than Votes, since it has pre-votes or counts a voter twice
}

// nonvoter is the text of a leader's connection to a member that has no vote.
const nonvoter = "nonvoter"

// findMinorityWins returns the first such election of each group.
func (h *History) findMinorityWins() map[string]*MinorityWin {
	found := map[string]*MinorityWin{}
	for _, m := range h.Members {
		candidacies := map[string]*candidacy{}
		tallies := listTallies(m)
		for _, f := range h.FactsBy[m.Index] {
			if f.BeginsRun {
				clear(candidacies)
			}
			if candidacies[f.Group] == nil {
				candidacies[f.Group] = &candidacy{History: h, tallies: tallies}
			}

			win := candidacies[f.Group].read(f)
			if first := found[f.Group]; win != nil && (first == nil || f.Seq < first.Line.Seq) {
				found[f.Group] = win
			}
		}
	}
	return found
}

// listTallies returns the lines in which m counts its votes, by their position. Most are noise, and so are no facts.
func listTallies(m *Member) map[model.Position]*Fact {
	tallies := map[model.Position]*Fact{}
	for _, s := range m.Lines {
		isTally := s.Symptom != nil && (s.Symptom.What == model.Tally || s.Symptom.Sign == model.VoteGot)
		if isTally && s.Has(model.HasCount) && s.Times == 1 {
			tallies[s.Pos] = &Fact{Sighting: s, At: s.Time, End: s.Until, Sign: s.Symptom.Sign, By: m}
		}
	}
	return tallies
}

// A candidacy follows the elections of one node in one group.
type candidacy struct {
	*History
	tallies map[model.Position]*Fact

	list           *Fact // its last list of the voters
	hasHadLeader   bool  // since that list, so that the voters may have changed without a line in its log
	hasCampaigned  bool  // likewise since that list
	isCandidate    bool
	asked, granted []*Fact // since it became a candidate
}

// read consumes the node's next line, and returns the minority win that this line completes, or nil.
func (c *candidacy) read(f *Fact) (win *MinorityWin) {
	if _, size := c.ListedVoters(f); size > 0 {
		c.list, c.hasHadLeader, c.hasCampaigned = f, false, false
	}

	switch {
	case f.Sign == model.RoleTaken:
		if f.View == Leads && c.isAttributable(f) {
			win = c.countVotes(f)
		}
		c.isCandidate, c.asked, c.granted = f.Role == model.Candidate, nil, nil
	case f.Sign == model.CampaignBegun:
		c.hasCampaigned = true
	case f.Sign == model.VoteAsked && f.Type != model.MsgPreVote && f.IsAboutPeer():
		c.asked = append(c.asked, f)
	case f.Sign == model.VoteGot && f.About != nil:
		c.granted = append(c.granted, f)
	}

	hasYielded := f.View == Yields && c.hasCampaigned
	c.hasHadLeader = c.hasHadLeader || hasYielded || f.ShowsLeader() || f.Sign == model.LeaderLost
	return win
}

// countVotes compares the tally of a won election with the number of voters.
func (c *candidacy) countVotes(won *Fact) *MinorityWin {
	tally := won
	if !won.Has(model.HasCount) {
		// A later tally may be missing from the log, unless the win follows at once.
		tally = c.tallies[model.Position{Source: won.Pos.Source, Line: won.Pos.Line - 1}]
		if !c.isCandidate || tally == nil || tally.Group != won.Group || won.Time-tally.Time > c.Timeouts(AtOnce)/10 {
			return nil
		}
	}

	win := &MinorityWin{Line: won, Tally: tally, Votes: int(tally.Count)}
	if voters, isComplete := c.countVoters(tally); isComplete && voters < win.Votes {
		win.Votes, win.IsMiscounted = voters, true
	}

	win.List, win.Voters = c.findSize(won)
	if win.Voters == 0 || majority.Reached(win.Votes, win.Voters) {
		return nil
	}
	return win
}

// countVoters returns how many nodes have voted for the candidate, itself included. It reports whether each vote of the tally has a line.
func (c *candidacy) countVoters(tally *Fact) (voters int, isComplete bool) {
	isPreVote := func(f *Fact) bool { return f.Type == model.MsgPreVote || f.Type == model.MsgPreVoteResp }
	counted := generic.Filter(c.granted, func(f *Fact) bool { return f.IsAboutPeer() && (!isPreVote(f) || isPreVote(tally)) })
	return 1 + countPeers(slices.DeleteFunc(slices.Clone(counted), isPreVote)), 1+len(counted) >= int(tally.Count)
}

// findSize returns how many voters an election had at least, and the line that shows it. It returns 0 if no line does.
func (c *candidacy) findSize(won *Fact) (*Fact, int) {
	asked := countPeers(c.asked)
	if c.list == nil {
		if asked == 0 {
			return nil, 0
		}
		return c.asked[0], min(1+asked, 3) // in a joint configuration it asks two sets of voters, and needs fewer than half of all
	}

	// Some libraries log no change of the voters on a follower, so its list counts only as far as its later lines agree.
	voters, size := c.ListedVoters(c.list)
	isCurrent := c.hasCampaigned && !c.hasHadLeader && won.At-c.list.At <= c.Timeouts(Quiet)
	switch {
	case asked > 0:
		return c.list, min(size, 1+asked)
	case isCurrent:
		return c.list, size
	}
	return c.list, min(size, 1+c.countFollowers(won, voters))
}

// countFollowers returns to how many of the voters a new leader replicates before it changes the members.
func (c *candidacy) countFollowers(won *Fact, voters []*Member) int {
	var links []*Fact
	for _, f := range Between(c.FactsBy[won.By.Index], won.At, won.At+c.Timeouts(Around)) {
		if f.HasSign(model.MemberAdded, model.MemberPromoted, model.Membership) {
			break
		}
		if f.Sign == model.LinkUp && f.View == Leads && f.Group == won.Group && f.Text != nonvoter && slices.Contains(voters, f.About) {
			links = append(links, f)
		}
	}
	return countPeers(links)
}

// countPeers returns how many different members the lines are about.
func countPeers(lines []*Fact) int {
	peers := map[*Member]bool{}
	for _, f := range lines {
		peers[f.About] = true
	}
	return len(peers)
}
