package patterns

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

var linkCauses = []*Cause{
	{
		Name: causes.Partition,
		ofMember: []weight{
			{see: splits, yes: 2 * proves}, {see: cutOff, yes: strong}, {see: leftBehind, yes: strong + weak}, {see: unheard, yes: strong},
			{see: losesPeers, yes: weak}, {see: othersLive, yes: strong - weak}, {see: unanswered, yes: weak}, {see: heard, yes: against},
			{see: hearsSuccessor, yes: against}, {see: answered, yes: against}, {see: onlyRefused, yes: against},
			{see: halfAnswered, yes: against}, {see: linkFlaps, yes: against}, {see: refuses, yes: against}, {see: restarts, yes: against},
			{see: keepsRunning, yes: excludes}, {see: dies, yes: excludes}, {see: resumes, yes: excludes},
			{see: othersFrozen, yes: excludes},
		},
		ofGroup: []weight{
			{see: allCampaign, yes: proves, no: excludes}, {see: unanswered, yes: strong, no: against, canShow: areVotesShown},
			{see: timesOut, yes: strong}, {see: lateResponses, yes: against}, {see: winsThenLosesQuorum, yes: against},
			{see: splits, yes: excludes},      // a clean split is attributed to the minority
			{see: movedBefore, yes: excludes}, // connections to an old address time out too
		},
	},
	{
		Name: causes.OneWayPartition,
		ofMember: []weight{
			{see: cutOff, yes: strong}, {see: leftBehind, yes: strong}, {see: unheard, yes: strong}, {see: losesPeers, yes: weak},
			{see: othersLive, yes: strong - weak}, {see: heard, yes: weak}, {see: hearsSuccessor, yes: weak}, {see: answered, yes: strong},
			{see: onlyRefused, yes: strong}, {see: repeated(ignored), yes: strong}, {see: halfAnswered, yes: against},
			{see: linkFlaps, yes: against}, {see: refuses, yes: against}, {see: restarts, yes: against},
			{see: keepsRunning, yes: excludes}, {see: dies, yes: excludes}, {see: resumes, yes: excludes},
			{see: othersFrozen, yes: excludes},
		},
	},
	{
		Name: causes.PacketLoss,
		ofMember: []weight{
			{see: halfAnswered, yes: strong}, {see: losesAgain, yes: 2 * strong}, {see: cutOff, yes: strong}, {see: leftBehind, yes: strong},
			{see: heardBetween, yes: strong}, {see: unheard, yes: strong}, {see: linkFlaps, yes: 3 * against}, {see: refuses, yes: against},
			{see: keepsRunning, yes: excludes}, {see: dies, yes: excludes}, {see: resumes, yes: excludes},
			{see: othersFrozen, yes: excludes},
		},
		ofGroup: []weight{
			{see: allCampaign, yes: proves, no: excludes, canShow: hasWorkingLink}, {see: allLinksWeak, yes: proves - weak},
			{see: halfAnswered, yes: strong}, {see: timesOut, yes: weak}, {see: lateResponses, yes: against}, {see: splits, yes: excludes},
			{see: movedBefore, yes: excludes},
		},
	},
	{
		Name:     causes.SlowNetwork,
		ofMember: []weight{{see: lateResponses, yes: strong, no: excludes}, {see: unheard, yes: weak}},
		ofGroup: []weight{
			{see: allCampaign, yes: proves, no: excludes, canShow: hasWorkingLink}, {see: allLinksWeak, yes: proves - weak},
			{see: lateResponses, yes: 2 * strong}, {see: winsThenLosesQuorum, yes: strong}, {see: splits, yes: excludes},
			{see: movedBefore, yes: excludes},
		},
	},
	{
		Name: causes.FlappingLink,
		ofMember: []weight{
			{see: linkFlaps, yes: proves}, {see: losesAgain, yes: 2*strong - weak}, {see: heardBetween, yes: strong},
			{see: repeated(findsAgain), yes: 2*strong + weak}, {see: logEnds, yes: 3 * against}, {see: dies, yes: excludes},
			{see: resumes, yes: excludes}, {see: repeated(restarts), yes: excludes},
		},
	},
	{
		Name: causes.ConnectionRefused,
		ofMember: []weight{
			{see: refuses, yes: strong, no: excludes}, {see: keepsRunning, yes: strong}, {see: closes, yes: against},
			{see: restarts, yes: against},
		},
	},
}

func hasWorkingLink(c *incident, _ *history.Member) bool {
	return len(c.observe(allLinksWeak, nil)) == 0
}
