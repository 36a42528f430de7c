package patterns

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

var (
	dies          = &observation{"its process exited abnormally", seeDeath}
	diesAtStart   = &observation{"it crashed during startup", seeDeathAtStart}
	stops         = &observation{"it was shut down and not restarted", seeStop}
	restarts      = &observation{"its process restarted", seeRestarts}
	refuses       = observeLinkError("connections to it are refused", model.Refused)
	closes        = observeLinkError("its connections closed", model.Closed, model.Reset)
	unheard       = &observation{"others have lost contact with it", seeUnheard}
	unresolvable  = observeLinkError("its host name does not resolve", model.NameUnknown)
	logEnds       = &observation{"others lose contact with it, and its log ends without a shutdown message", seeLogEnd}
	silent        = &observation{"others have lost contact with it, and its own log is missing", seeSilence}
	keepsRunning  = &observation{"its process keeps running throughout", seeRunning}
	isFrozen      = &observation{"no peer hears from it, and its own log shows no elections, although it would record them", seeFrozen}
	othersFrozen  = &observation{"the other nodes' logs show no elections, although there is no leader", seeOthersFrozen}
	resumes       = &observation{"it resumes after a long pause and reports that it is late", seeResuming}
	runsLate      = &observation{"it reports that it is running late", seeLateness}
	runsTwice     = &observation{"two processes run under its name at the same time", seeDuplicates}
	measuresPause = &observation{"it measured a pause of its process or machine", func(c *incident, m *history.Member) []*history.Fact {
		return generic.Filter(c.observe(runsLate, m), func(f *history.Fact) bool { return f.What() == model.MeasuredPause })
	}}
	notListed = &observation{"its peers deny it their votes as a non-member", func(c *incident, m *history.Member) []*history.Fact {
		return c.mentions(m, func(f *history.Fact) bool {
			return f.Sign == model.VoteRefused && f.What() == model.NotInConfiguration
		})
	}}
	removed      = &observation{"it is no longer a member", seeRemoval}
	removedLater = &observation{"the others removed it after losing contact with it", seeRemovalLater}
)

func seeDeath(c *incident, m *history.Member) []*history.Fact {
	return c.ownLines(m, func(f *history.Fact) bool { return f.Sign == model.Died && f.Trouble != model.PeerRemoved })
}

func seeDeathAtStart(c *incident, m *history.Member) []*history.Fact {
	if m == nil {
		return nil
	}
	runs := c.Runs[m.Index]
	return generic.Filter(c.observe(dies, m), func(f *history.Fact) bool {
		i := sort.Search(len(runs), func(i int) bool { return runs[i].At > f.At })
		return i > 0 && f.At-runs[i-1].At < c.Timeouts(history.Missed) && c.mayBeOfData(f)
	})
}

// mayBeOfData reports whether a fatal error leaves open that the node's data caused it. A port in use or a wrong flag does not.
func (c *incident) mayBeOfData(f *history.Fact) bool {
	if named := c.Options.Packs.Condition(f.Condition()); named != nil && named.Cause != "" {
		return causes.Has(named.Cause, causes.RemedyMovesData)
	}

	isOfSettings := f.What() == "flags" || f.What() == "listener" || f.What() == "initial cluster"
	isUnclassified := f.HasTrouble(model.NoTrouble, model.UnclearTrouble, model.Corrupted, model.Closed, model.FileMissing)
	return isUnclassified && !isOfSettings
}

func seeStop(c *incident, m *history.Member) []*history.Fact {
	if m == nil || c.FinalStop[m.Index] == nil || c.StartsAgain(m, c.FinalStop[m.Index].At) {
		return nil
	}
	if f := c.FinalStop[m.Index]; c.From-c.Timeouts(history.Quiet) < f.At && f.At < min(c.ShutdownAt, c.To+c.Timeouts(history.Around)) {
		return []*history.Fact{f}
	}
	return nil
}

// seeRestarts ignores a member that stays isolated after its restart, since that has another cause.
func seeRestarts(c *incident, m *history.Member) []*history.Fact {
	if len(seeNeverJoining(c, m)) > 0 {
		return nil
	}
	return c.ownLines(m, history.WithSign(model.StartedUp))
}

// seeUnheard finds link errors that show no response from m. Losing m as leader counts too, unless it is regained
// immediately.
func seeUnheard(c *incident, m *history.Member) []*history.Fact {
	return c.linesAbout(m, func(f *history.Fact) bool {
		if history.IsLink[f.Sign] {
			return f.HasTrouble(model.TimedOut, model.NoRoute, model.NoTrouble, model.UnclearTrouble, model.Unavailable)
		}
		return f.Sign == model.LeaderLost &&
			!slices.ContainsFunc(history.Between(c.FactsBy[f.By.Index], f.At, f.At+c.Timeouts(history.AtOnce)), func(x *history.Fact) bool {
				return x.About == f.About && x.View == history.KnowsLeader
			})
	})
}

// LinesMissing returns all lines in which peers fail to reach m, in order.
func (c *incident) LinesMissing(m *history.Member) []*history.Fact {
	list := slices.Concat(c.observe(refuses, m), c.observe(closes, m), c.observe(unheard, m), c.observe(unresolvable, m))
	slices.SortFunc(list, func(a, b *history.Fact) int { return a.Seq - b.Seq })
	return list
}

// seeLateness finds that a member is late with its own work. A warning about a step that
// took far less than an election timeout is no sign of that, and neither is a large entry.
func seeLateness(c *incident, m *history.Member) []*history.Fact {
	return c.ownLines(m, func(f *history.Fact) bool {
		isBrief := f.Sign == model.LoopSlow && f.Has(model.HasDuration) && model.Stamp(f.Duration) < c.Timeouts(history.AtOnce)
		return f.HasSign(model.HeartbeatLate, model.LoopSlow, model.Overload) && !isBrief && f.Trouble != model.TooLarge
	})
}

func seeLogEnd(c *incident, m *history.Member) []*history.Fact {
	if m == nil {
		return nil
	}
	if lost := c.LinesMissing(m); len(lost) > 0 && c.hasFallenSilent(m) {
		return lost
	}

	// Some systems log a closed connection only once, so the incident is too short to show a silence. A member that the table
	// has as down for its refusals must count as down here too, or the cause would call it running.
	isKilled := m.HasLog() && c.table.HasExited(m) && c.FinalStop[m.Index] == nil
	for _, sign := range []*observation{closes, refuses} {
		if lost := c.observe(sign, m); isKilled && len(lost) > 0 && m.LastLineAt() <= lost[0].At {
			return lost
		}
	}
	if list := c.observe(isFrozen, m); len(list) > 0 && m.LastLineAt() < list[0].At+c.Timeouts(history.Around) {
		return list
	}
	return nil
}

func seeSilence(c *incident, m *history.Member) []*history.Fact {
	if m == nil || m.HasLog() || len(c.observe(refuses, m)) > 0 {
		return nil
	}

	lost := c.observe(unheard, m)
	closed := generic.Filter(c.observe(closes, m), (*history.Fact).IsConnectionLoss)
	if len(lost) == 0 && len(closed) > 0 && !c.IsConnectedSince(m, closed[len(closed)-1].At) {
		return closed
	}
	if n := len(lost); n > 0 && slices.ContainsFunc(history.Between(c.FactsAbout[m.Index], lost[0].At,
		lost[n-1].End+c.Timeouts(history.Around)), history.WithSign(model.VoteIgnored)) {
		return nil // it is running, since it campaigns
	}
	return lost
}

func seeRunning(c *incident, m *history.Member) []*history.Fact {
	if m == nil || !m.HasLog() {
		return nil
	}
	if stop := c.FinalStop[m.Index]; stop != nil && stop.At < c.ShutdownAt || len(c.observe(dies, m)) > 0 {
		return nil
	}

	runs := c.Runs[m.Index]
	return generic.Filter(c.observe(refuses, m), func(f *history.Fact) bool {
		next, ok := m.NextLineAt(f.At)
		if !ok || m.FirstLineAt() > f.At {
			return false
		}

		i := sort.Search(len(runs), func(i int) bool { return runs[i].At > f.At })
		if i > 0 && f.End-runs[i-1].At < c.Timeouts(history.Missed) && c.StartsAgain(m, c.From) {
			return false // a restarted process does not listen at once
		}
		if i == len(runs) {
			return true
		}

		// A JVM logs a few unrelated lines in the seconds before its start line.
		isLoading := runs[i].At-next < c.Timeouts(history.Missed) && len(history.Between(c.FactsBy[m.Index], f.At, runs[i].At-1)) == 0
		return !isLoading && runs[i].At > next+c.Timeouts(history.AtOnce)
	})
}

// seeFrozen finds that m was unreachable, or the group leaderless, for long enough that m should have campaigned, and
// yet its log shows no campaign.
func seeFrozen(c *incident, m *history.Member) []*history.Fact {
	if m == nil || !m.HasLog() || !c.IsAligned || !c.ShowsCampaigns {
		return nil
	}

	// Its writer may have continued in another file.
	if m.IsUnattributed {
		return nil
	}

	// A dead process is as silent. Only the errors of its peers tell the two apart, and those are at the ends of the lines.
	if c.Options.HasCutEnds {
		return nil
	}

	quietFrom := func(from, to model.Stamp) bool {
		facts := history.Between(c.FactsBy[m.Index], from-c.Timeouts(history.Missed), to)
		lastLed := generic.LastIndex(facts, func(f *history.Fact) bool { return f.At <= from && f.View == history.KnowsLeader })
		facts = facts[lastLed+1:] // anything from before it found its leader is resolved
		return !slices.ContainsFunc(facts, func(f *history.Fact) bool {
			return f.At < to && (f.View == history.Leaderless || f.HasSign(model.StartedUp, model.Died, model.ShuttingDown))
		})
	}

	lost := c.LinesMissing(m)
	if n := len(lost); n > 0 && slices.ContainsFunc(history.Between(c.FactsBy[m.Index], lost[0].At+c.Timeouts(history.Around),
		lost[n-1].End-c.Timeouts(history.Around)), history.IsAboutLink) {
		return nil // it keeps logging while it is unreachable
	}

	if slices.ContainsFunc(c.OutagesNear, func(o *history.Span) bool {
		return o.OldLeader == m && c.ActiveUntil()-o.From <= c.Timeouts(history.Missed+2)
	}) {
		return nil // a leader first waits for its followers, then steps down, then waits as they do
	}

	isMissing := len(lost) > 0 && (history.CountLines(lost) > 1 || m.LastLineAt() < lost[0].At)
	if isMissing && quietFrom(lost[0].At-c.Timeout, lost[len(lost)-1].End+c.Timeout) {
		return lost
	}

	for _, o := range c.OutagesNear {
		to := min(o.To, c.ActiveUntil()) - c.Timeouts(history.Around)
		shouldCampaign := len(lost) > 0 || to-o.From > c.Timeouts(history.Missed)
		if shouldCampaign && slices.Contains(c.Errors, o.First) && quietFrom(o.From, to) {
			return []*history.Fact{o.First}
		}
	}
	return nil
}

// seeOthersFrozen finds that a majority of voters other than m appear frozen, which clears m.
func seeOthersFrozen(c *incident, m *history.Member) []*history.Fact {
	voters, size := c.Voters("")
	if c.frozen == nil {
		c.frozen = append([]*history.Member{}, generic.Filter(voters, func(o *history.Member) bool {
			return o.HasLog() && len(c.observe(isFrozen, o)) > 0
		})...)
	}
	if others := generic.Filter(c.frozen, func(o *history.Member) bool { return o != m }); majority.Reached(len(others), size) {
		return c.observe(isFrozen, others[0])
	}
	return nil
}

// seeResuming finds that the log of m resumes long after peers lost it, beginning with late timers or with connections that
// the peers have dropped.
func seeResuming(c *incident, m *history.Member) []*history.Fact {
	lost := c.LinesMissing(m)
	coversLoss := m != nil && len(lost) > 0 && m.FirstLineAt() <= lost[0].At
	if !coversLoss || !c.HasStamps {
		return nil
	}

	next, ok := m.NextLineAt(lost[0].At)
	if !ok || next-lost[0].At <= c.Timeouts(history.Missed) {
		return nil
	}

	after := history.Between(c.FactsBy[m.Index], next, next+c.Timeouts(history.AtOnce))
	late := slices.ContainsFunc(after, func(f *history.Fact) bool {
		return f.HasSign(model.HeartbeatLate, model.LoopSlow, model.QuorumLost, model.LeaderLost) ||
			f.HasTrouble(model.Closed, model.Reset)
	})

	if !late || slices.ContainsFunc(after, history.WithSign(model.StartedUp)) {
		return nil
	}
	return after[:1]
}

// seeDuplicates finds two concurrent processes with the ID of m.
func seeDuplicates(c *incident, m *history.Member) []*history.Fact {
	if m == nil {
		return nil
	}

	for _, d := range c.Duplicates {
		if m.HasAlias(d.ID) {
			if facts := c.FactsBy[m.Index]; len(facts) > 0 {
				return facts[:1]
			}
		}
	}
	return nil
}

func seeRemoval(c *incident, m *history.Member) []*history.Fact {
	removals := c.linesAbout(m, history.WithSign(model.MemberRemoved))
	if len(c.observe(removedLater, m)) > 0 {
		removals = nil
	}
	return slices.Concat(c.ownLines(m, history.WithSign(model.SelfRemoved)), removals, c.identityLines(m, model.PeerRemoved))
}

// seeRemovalLater finds that m was removed after it became unreachable, as Consul's autopilot does. The removal is then an
// effect, not the cause.
func seeRemovalLater(c *incident, m *history.Member) []*history.Fact {
	removals, lost := c.linesAbout(m, history.WithSign(model.MemberRemoved)), c.LinesMissing(m)
	if len(removals) == 0 || len(c.ownLines(m, history.WithSign(model.SelfRemoved))) > 0 ||
		len(history.Between(lost, removals[0].At-c.Timeouts(history.Quiet), removals[0].At-c.Timeouts(history.Around))) == 0 {
		return nil
	}
	return removals
}
