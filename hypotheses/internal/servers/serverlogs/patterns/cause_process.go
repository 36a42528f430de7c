package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

var processCauses = []*Cause{
	{
		Name: causes.NodeDown,
		ofMember: []weight{
			{see: dies, yes: strong}, {see: stops, yes: strong}, {see: refuses, yes: strong}, {see: silent, yes: strong},
			{see: logEnds, yes: strong}, {see: unresolvable, yes: strong}, {see: closes, yes: weak, no: against, canShow: areLinksShown},
			{see: restarts, yes: weak}, {see: removedLater, yes: weak}, {see: keepsRunning, yes: excludes}, {see: cutOff, yes: against},
			{see: heard, yes: excludes},
		},
	},
	{
		Name:     causes.NodeRestart,
		ofMember: []weight{{see: restarts, yes: strong, no: excludes}, {see: repeated(restarts), yes: strong}, {see: closes, yes: weak}},
	},
	{
		Name: causes.ProcessPaused,
		ofMember: []weight{
			{see: resumes, yes: proves}, {see: measuresPause, yes: 2 * strong}, {see: isFrozen, yes: strong}, {see: leftBehind, yes: strong},
			{see: unheard, yes: weak}, {see: closes, yes: against}, {see: restarts, yes: against}, {see: refuses, yes: excludes},
			{see: cutOff, yes: excludes}, {see: hearsSuccessor, yes: excludes},
		},
	},
	{
		Name:     causes.Overloaded,
		ofMember: []weight{{see: runsLate, yes: strong, no: excludes}, {see: resumes, yes: against}, {see: writesSlowly, yes: against}},
	},
}

// areLinksShown reports whether peers would have logged that their connections to m closed. They would if they logged them
// opening, unless its whole machine disappeared.
func areLinksShown(c *incident, m *history.Member) bool {
	if m == nil || c.FirstConnectedAt[m.Index] >= c.From {
		return false
	}
	lost := c.observe(logEnds, m)
	return history.CountLines(lost) < history.Repeated && !slices.ContainsFunc(lost, (*history.Fact).IsConnectionLoss) ||
		c.IsConnectedSince(m, lost[0].At)
}
