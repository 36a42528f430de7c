package hypotheses

var electionCauses = []*symptomCause{
	{
		name: "election-storm", tells: "elections follow one another among %s, and nobody wins", after: true,
		whole: []expect{{see: allCampaign, yes: proves}, {see: termsRace, yes: 2 * strong}},
		shows: []expect{{see: fails, yes: weak}, {see: denied, yes: weak}},
	},
	{name: "split-vote", tells: "%s {and another node campaign|campaign} and refuse one another their votes", whole: []expect{{see: refuseAlike, yes: proves}}, shows: []expect{{see: meetsRival, yes: strong + weak}}},
	{name: "leader-flapping", tells: "leadership changes hands over and over among %s", whole: []expect{{see: repeated(changesAgain), yes: proves}}},
	{
		name: "disruptive-node", tells: "the higher term of %s deposes the leader",
		shows: []expect{{see: deposes, yes: 2 * strong}, {see: repeated(ignored), yes: weak}, {see: denied, yes: weak}, {see: raisesTerm, yes: weak}},
	},
	{
		name: "quorum-lost", tells: "too few voters answer %s", after: true,
		shows: []expect{{see: findsNoLeader, yes: strong}, {see: fails, yes: weak}, {see: asksInVain, yes: weak}, {see: yieldsToTerm, yes: excludes}, {see: denied, yes: against}, {see: cutOff, yes: excludes}, {see: othersSleep, yes: against}},
	},
	{name: "not-a-voter", tells: "%s {is not among the members that it knows|are not among the members that they know}, and may not campaign", shows: []expect{{see: barred, yes: strong, no: excludes}, {see: repeated(notAVoter), yes: strong}}},
	{name: "empty-voters", tells: "%s {knows|know} no members", shows: []expect{{see: barred, yes: strong, no: excludes}, {see: repeated(notAVoter), yes: strong}, {see: knowsNoPeers, yes: weak}}},
	{
		name: "rejected", tells: "%s {refuses the entries that it is|refuse the entries that they are} sent",
		shows: []expect{{see: repeated(staysBehind), yes: strong}, {see: doesNotFit, yes: weak}, {see: snapshotsCome, yes: against}, {see: storageBad, yes: against}, {see: restarts, yes: against}},
	},
	{
		name: "snapshot-loop", tells: "%s {gets|get} snapshots over and over",
		shows: []expect{{see: repeated(snapshotFails), yes: proves}, {see: repeated(snapshotsCome), yes: proves}, {see: snapshotFails, yes: strong}},
	},
}
