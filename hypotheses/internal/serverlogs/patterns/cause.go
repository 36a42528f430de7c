package patterns

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// A Cause is a cause as logs without messages show it. Its texts are in causes.yaml under its name.
type Cause struct {
	Name          string
	ofMember      []weight              // what one expects to see of a node that has it
	ofGroup       []weight              // the same where it concerns the whole group
	isConsequence bool                  // others lead to it: it is named only where nothing else is found
	stopsAt       *catalogue.Hypothesis // writes end here though somebody leads
	stopsQuorumAt *catalogue.Hypothesis // the same, where a quorum of the voters has it
	blocksWrites  bool                  // a leader that has it can write nothing more
}

// describe says of some members that they have the cause.
func (c *Cause) describe(who []*history.Member) string {
	return phrase.Values{Nodes: make([]string, len(who)), Who: history.JoinNames(who)}.Clause(causes.Get(c.Name).MemberSentence())
}

// A weight is an observation with what it counts for a cause.
type weight struct {
	see     *observation
	yes     int                                       // if it is seen
	no      int                                       // if it is not, although the logs could have shown it
	canShow func(c *Incident, m *history.Member) bool // whether they could; nil means always
}

// allCauses returns all causes. Their order decides nothing.
func allCauses() []*Cause {
	var all []*Cause
	for _, family := range [][]*Cause{processCauses, storageCauses, linkCauses, identityCauses, electionCauses} {
		all = append(all, family...)
	}
	return all
}

func areVotesShown(c *Incident, _ *history.Member) bool { return c.ShowsVotes }
