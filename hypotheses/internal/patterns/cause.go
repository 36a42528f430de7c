package patterns

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
)

// A Cause is a cause as logs without messages show it. Its title, meaning and remedy are in the
// catalogue under its name.
type Cause struct {
	Name          string
	sentence      string                // a sentence about the suspects, who stand where it has %s; {of one|of several} is what depends on their number
	ofMember      []weight              // what one expects to see of a node that has it
	ofGroup       []weight              // the same where it concerns the whole group
	isConsequence bool                  // others lead to it: it is named only where nothing else is found
	stopsAt       *catalogue.Hypothesis // writes end here though somebody leads
	stopsQuorumAt *catalogue.Hypothesis // the same, where a quorum of the voters has it
	blocksWrites  bool                  // a leader that has it can write nothing more
}

// describe says of some members that they have the cause.
func (c *Cause) describe(who []*history.Member) string {
	var out strings.Builder
	rest := c.sentence
	for {
		before, after, ok := strings.Cut(rest, "{")
		out.WriteString(before)
		if !ok {
			return fmt.Sprintf(out.String(), history.JoinNames(who))
		}
		forms, behind, _ := strings.Cut(after, "}")
		one, several, _ := strings.Cut(forms, "|")
		if len(who) > 1 {
			one = several
		}
		out.WriteString(one)
		rest = behind
	}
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
