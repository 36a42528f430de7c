package hypotheses

var storageCauses = []*symptomCause{
	{name: "slow-disk", halts: noResponse, tells: "the {disk|disks} of %s {is|are} slow", shows: []expect{{see: writesSlowly, yes: proves}, {see: appendsWait, yes: 2 * strong}, {see: runsLate, yes: weak}, {see: noSpace, yes: excludes}, {see: diskFails, yes: excludes}}},
	{name: "disk-full", halts: noResponse, unfit: true, tells: "the {disk|disks} of %s {is|are} full", shows: []expect{{see: noSpace, yes: proves}}},
	{name: "disk-failed", halts: noResponse, unfit: true, tells: "the {disk|disks} of %s {fails|fail}", shows: []expect{{see: diskFails, yes: proves}, {see: storageFails, yes: strong}}},
	{
		name: "log-corrupt", unfit: true, tells: "the data of %s is corrupt",
		shows: []expect{{see: dataCorrupt, yes: proves}, {see: losesData, yes: 2 * strong}, {see: diesAtStart, yes: strong}, {see: noMoreMember, yes: excludes}},
	},
	{
		name: "log-lost", tells: "%s lost entries that {it|they} had acknowledged",
		shows: []expect{{see: losesData, yes: proves, no: excludes}, {see: diesAtStart, yes: weak}},
	},
	{name: "quota-exceeded", tells: "%s {refuses|refuse} writes", stops: proposalDropped, shows: []expect{{see: overQuota, yes: proves}}},
	{
		name: "slow-apply", tells: "applying is slow on %s",
		shows: []expect{{see: appliesSlowly, yes: strong}, {see: runsLate, yes: against}, {see: writesSlowly, yes: against}},
	},
	{name: "state-machine-blocked", tells: "the state machine of %s does not apply what is committed", shows: []expect{{see: cannotApply, yes: strong}, {see: appendsWait, yes: 2*strong - weak}, {see: appliesBehind, yes: weak}, {see: repeated(appliesBehind), yes: strong}, {see: asksInVain, yes: against}}},
}
