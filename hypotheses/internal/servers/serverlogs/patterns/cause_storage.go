package patterns

import "github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"

var storageCauses = []*Cause{
	{
		Name: "slow-disk", stopsQuorumAt: catalogue.NoResponse,
		ofMember: []weight{
			{see: writesSlowly, yes: proves}, {see: appendsWait, yes: 2 * strong}, {see: runsLate, yes: weak}, {see: noSpace, yes: excludes},
			{see: diskFails, yes: excludes},
		},
	},
	{Name: "disk-full", stopsQuorumAt: catalogue.NoResponse, blocksWrites: true, ofMember: []weight{{see: noSpace, yes: proves}}},
	{Name: "disk-failed", stopsQuorumAt: catalogue.NoResponse, blocksWrites: true, ofMember: []weight{{see: diskFails, yes: proves}}},
	{
		Name: "log-corrupt", blocksWrites: true,
		ofMember: []weight{
			{see: dataCorrupt, yes: proves}, {see: losesData, yes: 2 * strong}, {see: diesAtStart, yes: strong}, {see: removed, yes: excludes},
		},
	},
	{
		Name:     "log-lost",
		ofMember: []weight{{see: losesData, yes: proves, no: excludes}, {see: diesAtStart, yes: weak}},
	},
	{Name: "quota-exceeded", stopsAt: catalogue.ProposalDropped, ofMember: []weight{{see: overQuota, yes: proves}}},
	{
		Name:     "slow-apply",
		ofMember: []weight{{see: appliesSlowly, yes: strong}, {see: runsLate, yes: against}, {see: writesSlowly, yes: against}},
	},
	{
		Name: "state-machine-blocked",
		ofMember: []weight{
			{see: cannotApply, yes: strong}, {see: appendsWait, yes: 2*strong - weak}, {see: appliesBehind, yes: weak},
			{see: repeated(appliesBehind), yes: strong}, {see: requestsFail, yes: against},
		},
	},
}
