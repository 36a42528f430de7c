package patterns

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

// A Cause is a fault with the observations that count for and against it. Its texts are in causes.yaml under its name.
type Cause struct {
	Name          string
	ofMember      []weight              // evidence that a single node has the fault
	ofGroup       []weight              // evidence that the whole group has it
	isConsequence bool                  // it usually results from another cause, and is reported only if none is found
	stopsAt       *catalogue.Hypothesis // the failure point of writes, even with a leader
	stopsQuorumAt *catalogue.Hypothesis // the same, but only if a quorum of voters has the fault
	blocksWrites  bool                  // a leader with the fault cannot write
}

// describe returns a clause stating that the members have the cause.
func (c *Cause) describe(who []*history.Member) string {
	subject := nameSubject(history.JoinNames(who), len(who))
	return phrase.Values{Nodes: make([]string, len(who)), Who: subject}.Clause(causes.Get(c.Name).MemberSentence())
}

// nameSubject returns the names of so many members for the start of a clause, where a bare number would read as a count: "2 lost entries".
func nameSubject(names string, count int) string {
	if first, _, _ := strings.Cut(names, " "); strings.Trim(first, "0123456789,") != "" {
		return names
	}
	return phrase.Plural(count, "node ", "nodes ") + names
}

// A weight scores an observation as evidence for a cause.
type weight struct {
	see     *observation
	yes     int                                       // added if it is observed
	no      int                                       // added if it is not, although the logs could have shown it
	canShow func(c *incident, m *history.Member) bool // whether they could; nil means always
}

// allCauses returns all causes. Their order decides nothing.
func allCauses() []*Cause {
	return slices.Concat(processCauses, storageCauses, linkCauses, identityCauses, electionCauses)
}

func areVotesShown(c *incident, _ *history.Member) bool { return c.ShowsVotes }
