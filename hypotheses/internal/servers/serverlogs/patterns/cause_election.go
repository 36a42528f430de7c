package patterns

var electionCauses = []*Cause{
	{
		Name: "election-storm", isConsequence: true,
		ofGroup:  []weight{{see: allCampaign, yes: proves}, {see: termsRace, yes: 2 * strong}},
		ofMember: []weight{{see: losesElections, yes: weak}, {see: denied, yes: weak}},
	},
	{Name: "split-vote", ofGroup: []weight{{see: rejectEqualLogs, yes: proves}}, ofMember: []weight{{see: meetsRival, yes: strong + weak}}},
	{Name: "leader-flapping", ofGroup: []weight{{see: repeated(changesAgain), yes: proves}}},
	{
		Name: "disruptive-node",
		ofMember: []weight{
			{see: deposes, yes: 2 * strong}, {see: repeated(ignored), yes: weak}, {see: denied, yes: weak}, {see: raisesTerm, yes: weak},
		},
	},
	{
		Name: "quorum-lost", isConsequence: true,
		ofMember: []weight{
			{see: findsNoLeader, yes: strong}, {see: losesElections, yes: weak}, {see: requestsFail, yes: weak},
			{see: yieldsToTerm, yes: excludes}, {see: denied, yes: against}, {see: cutOff, yes: excludes}, {see: othersFrozen, yes: against},
		},
	},
	{Name: "not-a-voter", ofMember: []weight{{see: barred, yes: strong, no: excludes}}},
	{Name: "empty-voters", ofMember: []weight{{see: barred, yes: strong, no: excludes}, {see: knowsNoPeers, yes: weak}}},
	{
		Name: "rejected",
		ofMember: []weight{
			{see: repeated(staysBehind), yes: strong}, {see: rejectsEntry, yes: weak}, {see: receivesSnapshot, yes: against},
			{see: restarts, yes: against},
		},
	},
	{
		Name: "snapshot-loop",
		ofMember: []weight{
			{see: repeated(snapshotFails), yes: proves}, {see: repeated(receivesSnapshot), yes: proves}, {see: snapshotFails, yes: strong},
		},
	},
}
