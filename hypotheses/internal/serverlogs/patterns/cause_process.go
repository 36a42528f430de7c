package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

var processCauses = []*Cause{
	{
		Name: "node-down",
		ofMember: []weight{
			{see: dies, yes: strong}, {see: stops, yes: strong}, {see: refuses, yes: strong}, {see: silent, yes: strong}, {see: ends, yes: strong}, {see: unnamed, yes: strong},
			{see: closes, yes: weak, no: against, canShow: areLinksShown}, {see: restarts, yes: weak}, {see: removedLater, yes: weak},
			{see: keepsRunning, yes: excludes}, {see: cutOff, yes: against}, {see: heard, yes: excludes}, {see: foundAgain, yes: against},
		},
	},
	{
		Name:     "node-restart",
		ofMember: []weight{{see: restarts, yes: strong, no: excludes}, {see: repeated(restarts), yes: strong}, {see: closes, yes: weak}},
	},
	{
		Name: "process-paused",
		ofMember: []weight{
			{see: resumes, yes: proves}, {see: measuresPause, yes: 2 * strong}, {see: standsStill, yes: strong}, {see: leftBehind, yes: strong}, {see: unheard, yes: weak},
			{see: closes, yes: against}, {see: restarts, yes: against}, {see: refuses, yes: excludes}, {see: cutOff, yes: excludes}, {see: hearsSuccessor, yes: excludes},
		},
	},
	{
		Name:     "overloaded",
		ofMember: []weight{{see: runsLate, yes: strong, no: excludes}, {see: resumes, yes: against}, {see: writesSlowly, yes: against}},
	},
}

// areLinksShown reports whether others said before that they are connected with
// a member: then they also say when that ends, unless its machine is gone and its log with it.
func areLinksShown(c *Incident, m *history.Member) bool {
	if m == nil || c.FirstConnectedAt[m.Index] >= c.From {
		return false
	}
	lost := c.Observe(ends, m)
	return history.CountLines(lost) < history.Repeated && !slices.ContainsFunc(lost, (*history.Fact).IsConnectionLoss) || c.IsConnectedSince(m, lost[0].At)
}
