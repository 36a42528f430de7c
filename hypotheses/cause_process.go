package hypotheses

import "slices"

var processCauses = []*symptomCause{
	{
		name: "node-down", tells: "%s {is|are} down",
		shows: []expect{
			{see: dies, yes: strong}, {see: stops, yes: strong}, {see: refuses, yes: strong}, {see: silent, yes: strong}, {see: ends, yes: strong}, {see: unnamed, yes: strong},
			{see: closes, yes: weak, no: against, told: linksAreShown}, {see: restarts, yes: weak}, {see: removedLater, yes: weak},
			{see: lives, yes: excludes}, {see: cutOff, yes: against}, {see: heard, yes: excludes}, {see: foundAgain, yes: against},
		},
	},
	{
		name: "node-restart", tells: "%s {was|were} restarted",
		shows: []expect{{see: restarts, yes: strong, no: excludes}, {see: repeated(restarts), yes: strong}, {see: closes, yes: weak}},
	},
	{
		name: "process-paused", tells: "the process of %s was frozen",
		shows: []expect{
			{see: wakes, yes: proves}, {see: measuresPause, yes: 2 * strong}, {see: sleeps, yes: strong}, {see: leftBehind, yes: strong}, {see: unheard, yes: weak},
			{see: closes, yes: against}, {see: restarts, yes: against}, {see: refuses, yes: excludes}, {see: cutOff, yes: excludes}, {see: hearsSuccessor, yes: excludes},
		},
	},
	{
		name: "overloaded", tells: "%s cannot keep up",
		shows: []expect{{see: runsLate, yes: strong, no: excludes}, {see: answersLate, yes: weak}, {see: wakes, yes: against}, {see: writesSlowly, yes: against}},
	},
	{
		name: "clock-step", tells: "the clock of %s jumped",
		shows: []expect{{see: clockSkewed, yes: proves}},
	},
}

// linksAreShown reports whether others said before that they are connected with
// a member: then they also say when that ends, unless its machine is gone and its log with it.
func linksAreShown(c *incident, m *member) bool {
	if m == nil || c.connected[m.no] >= c.from {
		return false
	}
	lost := c.observe(ends, m)
	return occurrences(lost) < again && !slices.ContainsFunc(lost, (*fact).losesConnection) || c.linkedSince(m, lost[0].at)
}
