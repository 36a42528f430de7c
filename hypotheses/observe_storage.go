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
	appendsWait = &observation{"appends to it time out, and its leader misses no answer to a heartbeat", seeWaitingAppends}
	overQuota   = ownSign("the space quota is exceeded", raftdiag.QuotaExceeded)
	losesData   = &observation{"entries that it had acknowledged are gone", seeLostData}
	storageBad  = ownSign("its storage fails", raftdiag.StorageBroken)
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

// seeWaitingAppends finds that only appends to a member time out. A follower answers heartbeats
// without its disk. The leader's log must begin before its term, to show that it missed none.
func seeWaitingAppends(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	waits := func(f *fact) bool {
		return f.sign == raftdiag.LinkDown && f.what() == "append" && f.trouble == raftdiag.TimedOut
	}
	list := c.mentions(m, waits)
	if len(list) == 0 {
		return nil
	}
	said, roles := c.said[list[0].by.no], between(c.roles[list[0].by.no], 0, list[0].at)
	if len(roles) == 0 || roles[len(roles)-1].view != leads {
		return nil
	}
	since := max(roles[len(roles)-1].at, list[0].at-c.times(quiet))
	if slices.ContainsFunc(between(said, since, c.to), func(f *fact) bool {
		return f.view == without || f.view == yields || f.of == m && (f.sign == raftdiag.ContactLost || f.sign == raftdiag.LinkDown && f.what() == "heartbeat")
	}) {
		return nil
	}
	return list
}
