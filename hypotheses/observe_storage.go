package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

var (
	writesSlowly  = ownSign("its writes take long", raftdiag.DiskSlow, raftdiag.AppendSlow)
	appliesSlowly = ownSign("applying takes long", raftdiag.ApplySlow)
	cannotApply   = ownSign("its state machine fails", raftdiag.ApplyBroken)
	appliesBehind = ownSign("it is behind with what is committed", raftdiag.ApplyBehind) // as each server is when it starts
	noSpace       = ownTrouble("its disk is full", raftdiag.DiskFull)
	diskFails     = ownTrouble("its disk gives errors", raftdiag.DiskBroken, raftdiag.PermissionDenied)
	dataCorrupt   = ownTrouble("its data fails a check", raftdiag.Corrupted)
	storageFails  = &observation{"its storage fails", func(c *incident, m *member) []*fact {
		return c.own(m, func(f *fact) bool {
			return f.sign == raftdiag.StorageBroken && f.has(raftdiag.UnclearTrouble, raftdiag.NoTrouble)
		})
	}}
	overQuota  = ownSign("the space quota is exceeded", raftdiag.QuotaExceeded)
	losesData  = &observation{"entries that it had acknowledged are gone", seeLostData}
	storageBad = ownSign("its storage fails", raftdiag.StorageBroken)
)

func seeLostData(c *incident, m *member) []*fact {
	return slices.Concat(
		c.own(m, signs(raftdiag.EntriesLost)),
		c.own(m, func(f *fact) bool {
			return f.sign == raftdiag.CampaignBegun && f.Has(raftdiag.HasIndex|raftdiag.HasTerm) && f.Index == 0 && f.Term > again
		}),
		c.own(m, func(f *fact) bool {
			return f.is(raftdiag.Died, raftdiag.JoinFailed) && (f.what() == "bootstrapped before" || f.Has(raftdiag.HasLast|raftdiag.HasCommit) && f.Last < f.Commit)
		}))
}
