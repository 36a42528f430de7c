package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

var (
	writesSlowly  = observeOwnSign("its disk writes are slow", model.DiskSlow, model.AppendSlow)
	appliesSlowly = observeOwnSign("applying entries is slow", model.ApplySlow)
	cannotApply   = observeOwnSign("its state machine fails", model.ApplyBroken)
	appliesBehind = observeOwnSign("its applied index lags behind the commit index", model.ApplyBehind) // also normal at startup
	noSpace       = observeOwnError("its disk is full", model.DiskFull)
	diskFails     = observeOwnError("its disk returns errors", model.DiskBroken, model.PermissionDenied)
	dataCorrupt   = observeOwnError("its data fails an integrity check", model.Corrupted)
	appendsWait   = &observation{"appends to it time out, but its leader reports no missed heartbeat", seeWaitingAppends}
	overQuota     = observeOwnSign("the space quota is exceeded", model.QuotaExceeded)
	losesData     = &observation{"entries that it had acknowledged are lost", seeLostData}
)

func seeLostData(c *incident, m *history.Member) []*history.Fact {
	return slices.Concat(
		c.ownLines(m, func(f *history.Fact) bool { return statesLoss(c, f) }),
		c.ownLines(m, func(f *history.Fact) bool {
			hasEmptyLog := f.Has(model.HasIndex|model.HasTerm) && f.Index == 0
			return f.Sign == model.CampaignBegun && hasEmptyLog && f.Term > history.Repeated && hadEntries(c, f)
		}),
		c.ownLines(m, func(f *history.Fact) bool {
			startsEmpty := f.HasSign(model.Died, model.JoinFailed) && f.What() == "bootstrapped before"
			return startsEmpty || c.LacksAcknowledgedEntries(f)
		}))
}

// statesLoss reports whether a line says that entries are lost, and does not only compare two indexes.
func statesLoss(c *incident, f *history.Fact) bool {
	isTruncation := f.What() == history.TornWrite // it may remove only a torn write, which was never acknowledged
	if f.Sign != model.EntriesLost || isTruncation || f.Has(model.HasCommit) {
		return false
	}

	if named := c.Options.Packs.Condition(f.Condition()); named != nil {
		return named.Certainty != model.Possible
	}
	return f.IsBeyondLog() || f.Symptom.Level == model.Fatal // an entry that is merely not found may have been compacted
}

// hadEntries reports whether an earlier line of f's node shows entries in its log. A high term does not: it also rises in a
// node that has never heard from a leader.
func hadEntries(c *incident, f *history.Fact) bool {
	return slices.ContainsFunc(history.Between(c.FactsBy[f.By.Index], 0, f.At), func(o *history.Fact) bool {
		showsOwnLog := o.HasSign(model.StartedUp, model.VoteGranted, model.VoteRefused) && o.Last > 0
		return o.Group == f.Group && (showsOwnLog || o.Sign == model.CampaignBegun && o.Index > 0)
	})
}

// seeWaitingAppends finds that appends to m time out while heartbeats, which need no disk access, succeed. The leader's log
// must include its election, to show that no heartbeat failed.
func seeWaitingAppends(c *incident, m *history.Member) []*history.Fact {
	if m == nil {
		return nil
	}

	waits := func(f *history.Fact) bool {
		return f.Sign == model.LinkDown && f.What() == "append" && f.Trouble == model.TimedOut
	}
	list := c.mentions(m, waits)
	if len(list) == 0 {
		return nil
	}

	facts, roles := c.FactsBy[list[0].By.Index], history.Between(c.Roles[list[0].By.Index], 0, list[0].At)
	if len(roles) == 0 || roles[len(roles)-1].View != history.Leads {
		return nil
	}

	since := max(roles[len(roles)-1].At, list[0].At-c.Timeouts(history.Quiet))
	if slices.ContainsFunc(history.Between(facts, since, c.To), func(f *history.Fact) bool {
		stepsDown := f.View == history.Leaderless || f.View == history.Yields
		missesHeartbeat := f.Sign == model.ContactLost || f.Sign == model.LinkDown && f.What() == "heartbeat"
		return stepsDown || f.About == m && missesHeartbeat
	}) {
		return nil
	}
	return list
}
