package hypotheses

var linkCauses = []*symptomCause{
	{
		name: "partition", tells: "no messages pass between %s and the others",
		shows: []expect{
			{see: cutOff, yes: strong}, {see: leftBehind, yes: strong + weak}, {see: unheard, yes: strong}, {see: hearsNobody, yes: weak}, {see: othersLive, yes: strong - weak}, {see: unanswered, yes: weak},
			{see: heard, yes: against}, {see: hearsSuccessor, yes: against}, {see: answered, yes: against}, {see: onlyRefused, yes: against}, {see: halfAnswered, yes: against}, {see: comesAndGoes, yes: against},
			{see: refuses, yes: against}, {see: restarts, yes: against}, {see: foundAgain, yes: against},
			{see: lives, yes: excludes}, {see: dies, yes: excludes}, {see: wakes, yes: excludes}, {see: othersSleep, yes: excludes},
		},
		whole: []expect{
			{see: allCampaign, yes: proves, no: excludes}, {see: unanswered, yes: strong, no: against, told: votesAreShown}, {see: timesOut, yes: strong},
			{see: lateAnswers, yes: against}, {see: winsInVain, yes: against},
		},
	},
	{
		name: "one-way-partition", tells: "messages between %s and the others pass in one direction only",
		shows: []expect{
			{see: cutOff, yes: strong}, {see: leftBehind, yes: strong}, {see: unheard, yes: strong}, {see: hearsNobody, yes: weak}, {see: othersLive, yes: strong - weak},
			{see: heard, yes: weak}, {see: hearsSuccessor, yes: weak}, {see: answered, yes: strong}, {see: onlyRefused, yes: strong}, {see: repeated(ignored), yes: strong},
			{see: halfAnswered, yes: against}, {see: comesAndGoes, yes: against}, {see: refuses, yes: against}, {see: restarts, yes: against}, {see: foundAgain, yes: against},
			{see: lives, yes: excludes}, {see: dies, yes: excludes}, {see: wakes, yes: excludes}, {see: othersSleep, yes: excludes},
		},
	},
	{
		name: "packet-loss", tells: "part of the messages between %s and the others is lost",
		shows: []expect{
			{see: halfAnswered, yes: strong}, {see: losesAgain, yes: 2 * strong}, {see: cutOff, yes: strong}, {see: leftBehind, yes: strong}, {see: heardBetween, yes: strong}, {see: unheard, yes: strong},
			{see: comesAndGoes, yes: 3 * against}, {see: refuses, yes: against}, {see: lives, yes: excludes}, {see: dies, yes: excludes}, {see: wakes, yes: excludes}, {see: othersSleep, yes: excludes},
		},
		whole: []expect{
			{see: allCampaign, yes: proves, no: excludes, told: someLinkWorks}, {see: allLinksWeak, yes: proves - weak}, {see: halfAnswered, yes: strong},
			{see: timesOut, yes: weak}, {see: lateAnswers, yes: against},
		},
	},
	{
		name: "slow-network", tells: "messages between %s and the others arrive late",
		shows: []expect{{see: lateAnswers, yes: strong, no: excludes}, {see: unheard, yes: weak}},
		whole: []expect{{see: allCampaign, yes: proves, no: excludes, told: someLinkWorks}, {see: allLinksWeak, yes: proves - weak}, {see: lateAnswers, yes: 2 * strong}, {see: winsInVain, yes: strong}},
	},
	{
		name: "flapping-link", tells: "the links of %s go up and down",
		shows: []expect{{see: comesAndGoes, yes: proves}, {see: losesAgain, yes: 2*strong - weak}, {see: heardBetween, yes: strong}, {see: repeated(findsAgain), yes: 2*strong + weak}, {see: ends, yes: 3 * against}, {see: dies, yes: excludes}, {see: wakes, yes: excludes}, {see: repeated(restarts), yes: excludes}},
	},
	{
		name: "connection-refused", tells: "connections to %s are refused, and {its process runs|their processes run}",
		shows: []expect{{see: refuses, yes: strong, no: excludes}, {see: lives, yes: strong}, {see: closes, yes: against}, {see: restarts, yes: against}},
	},
}

func someLinkWorks(c *incident, _ *member) bool { return len(c.observe(allLinksWeak, nil)) == 0 }
