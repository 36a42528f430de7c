package hypotheses

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

var (
	dies          = &observation{"its process ended with an error", seeDeath}
	diesAtStart   = &observation{"it died while it started", seeDeathAtStart}
	stops         = &observation{"it was stopped and did not come back", seeStop}
	restarts      = &observation{"its process restarted", seeRestarts}
	refuses       = &observation{"connections to it are refused", seeRefusals}
	closes        = &observation{"its connections ended", seeClosing}
	unheard       = &observation{"others do not hear it", seeUnheard}
	unnamed       = &observation{"the name of its host does not resolve", seeUnnamed}
	ends          = &observation{"others lose it, and its log stops without a shutdown message", seeEnd}
	silent        = &observation{"others do not hear it, and its own log is missing", seeSilence}
	lives         = &observation{"its process runs all the while", seeLife}
	sleeps        = &observation{"nobody hears it, and its own log, which would show elections, shows none", seeSleep}
	othersSleep   = &observation{"the logs of the others show no elections, though nobody leads", seeOthersSleep}
	wakes         = &observation{"it goes on after a long silence and finds itself late", seeWaking}
	runsLate      = &observation{"it is late with its own work", seeLateness}
	measuresPause = &observation{"it measured a pause of its process or machine", func(c *incident, m *member) []*fact {
		return filter(c.observe(runsLate, m), func(f *fact) bool { return f.what() == raftdiag.MeasuredPause })
	}}
	answersLate = ownSign("reads and applies take long", raftdiag.ApplySlow, raftdiag.ReadSlow)
	clockSkewed = &observation{"it died because clocks differ", func(c *incident, m *member) []*fact {
		return c.own(m, func(f *fact) bool { return f.sign == raftdiag.Died && f.what() == "clock_skew" })
	}}
	sharesItsID = ownSign("its id is used twice", raftdiag.IDConflict)
	runsTwice   = &observation{"two processes run at one time under its name", seeDoubles}
	notListed   = &observation{"others refuse it their votes, since it is not in their configuration", func(c *incident, m *member) []*fact {
		return c.mentions(m, func(f *fact) bool { return f.sign == raftdiag.VoteRefused && f.what() == raftdiag.NotInConfiguration })
	}}
	noMoreMember = &observation{"it is no member any more", seeRemoval}
	removedLater = &observation{"the others removed it after they lost it", seeRemovalLater}
)

func seeDeath(c *incident, m *member) []*fact {
	return c.own(m, func(f *fact) bool { return f.sign == raftdiag.Died && f.trouble != raftdiag.PeerRemoved })
}

func seeDeathAtStart(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	runs := c.runs[m.no]
	return filter(c.observe(dies, m), func(f *fact) bool {
		i := sort.Search(len(runs), func(i int) bool { return runs[i].at > f.at })
		return i > 0 && f.at-runs[i-1].at < c.times(missed)
	})
}

func seeStop(c *incident, m *member) []*fact {
	if m == nil || c.stopped[m.no] == nil || c.startsAgain(m, c.stopped[m.no].at) {
		return nil
	}
	if f := c.stopped[m.no]; c.from-c.times(quiet) < f.at && f.at < min(c.over, c.to+c.times(around)) {
		return []*fact{f}
	}
	return nil
}

// seeRestarts leaves out a member that stays apart after its restart: that has another cause.
func seeRestarts(c *incident, m *member) []*fact {
	if len(seeNeverJoining(c, m)) > 0 {
		return nil
	}
	return c.own(m, signs(raftdiag.StartedUp))
}

func seeRefusals(c *incident, m *member) []*fact {
	return c.about(m, func(f *fact) bool { return isLink[f.sign] && f.trouble == raftdiag.Refused })
}

func seeClosing(c *incident, m *member) []*fact {
	return c.about(m, func(f *fact) bool { return isLink[f.sign] && f.has(raftdiag.Closed, raftdiag.Reset) })
}

func seeUnnamed(c *incident, m *member) []*fact {
	return c.about(m, func(f *fact) bool { return isLink[f.sign] && f.trouble == raftdiag.NameUnknown })
}

// seeUnheard also counts that a node lost its leader, unless it knows it again
// at once.
func seeUnheard(c *incident, m *member) []*fact {
	return c.about(m, func(f *fact) bool {
		if isLink[f.sign] {
			return f.has(raftdiag.TimedOut, raftdiag.NoRoute, raftdiag.NoTrouble, raftdiag.UnclearTrouble, raftdiag.Unavailable)
		}
		return f.sign == raftdiag.LeaderLost && !slices.ContainsFunc(between(c.said[f.by.no], f.at, f.at+c.times(atOnce)), func(x *fact) bool { return x.of == f.of && x.view == knows })
	})
}

// missing is everything by which others miss a member.
func (c *incident) missing(m *member) []*fact {
	list := slices.Concat(c.observe(refuses, m), c.observe(closes, m), c.observe(unheard, m), c.observe(unnamed, m))
	slices.SortFunc(list, func(a, b *fact) int { return a.no - b.no })
	return list
}

// seeLateness finds that a member is late with its own work. A warning about a step that
// took far less than an election timeout is no sign of that.
func seeLateness(c *incident, m *member) []*fact {
	return c.own(m, func(f *fact) bool {
		return f.is(raftdiag.HeartbeatLate, raftdiag.LoopSlow, raftdiag.Overload) && !(f.sign == raftdiag.LoopSlow && f.Has(raftdiag.HasDuration) && raftdiag.Stamp(f.Duration) < c.times(atOnce))
	})
}

func seeEnd(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	if lost := c.missing(m); len(lost) > 0 && c.fellSilent(m) {
		return lost
	}
	if lost := c.observe(closes, m); c.droppedOut(m, lost) {
		return lost
	}
	if list := c.observe(sleeps, m); len(list) > 0 && m.lastWord() < list[0].at+c.times(around) {
		return list
	}
	return nil
}

// droppedOut reports whether a member's connections end and are not made again, and its own log, which
// tells of links, has nothing from then on. Some systems say that once. Then it takes several nodes
// that say so, or one whose log goes on.
func (c *incident) droppedOut(m *member, closed []*fact) bool {
	if len(closed) == 0 || !c.aligned || !m.logged() || c.stopped[m.no] != nil {
		return false
	}
	first := closed[0]
	if m.lastWord() > first.at || !slices.ContainsFunc(c.said[m.no], tellsOfLink) || c.linkedSince(m, first.at) {
		return false
	}
	return slices.ContainsFunc(closed, func(f *fact) bool { return f.by != first.by }) || first.losesConnection() && first.by.lastWord() > first.at+c.times(missed)
}

// linkedSince reports whether another node says after a moment that it is connected with a member.
func (h *history) linkedSince(m *member, at raftdiag.Stamp) bool {
	return h.linked[m.no] >= at
}

func seeSilence(c *incident, m *member) []*fact {
	if m == nil || m.logged() || len(c.observe(refuses, m)) > 0 {
		return nil
	}
	lost := c.observe(unheard, m)
	if closed := filter(c.observe(closes, m), (*fact).losesConnection); len(lost) == 0 && len(closed) > 0 && !c.linkedSince(m, closed[len(closed)-1].at) {
		return closed
	}
	if n := len(lost); n > 0 && slices.ContainsFunc(between(c.evidence.about[m.no], lost[0].at, lost[n-1].until+c.times(around)), signs(raftdiag.VoteIgnored)) {
		return nil // it runs, and misses the leader in turn
	}
	return lost
}

func seeLife(c *incident, m *member) []*fact {
	if m == nil || !m.logged() || c.stopped[m.no] != nil && c.stopped[m.no].at < c.over || len(c.observe(dies, m)) > 0 {
		return nil
	}
	runs := c.runs[m.no]
	return filter(c.observe(refuses, m), func(f *fact) bool {
		next, ok := m.nextWord(f.at)
		if !ok || m.firstWord() > f.at {
			return false
		}
		i := sort.Search(len(runs), func(i int) bool { return runs[i].at > f.at })
		return i == len(runs) || runs[i].at > next+c.times(atOnce)
	})
}

// seeSleep finds that a member is missed, or nobody leads, for so long that it
// had to campaign; and its log, which would show that, does not.
func seeSleep(c *incident, m *member) []*fact {
	if m == nil || !c.aligned || !m.logged() || !slices.ContainsFunc(c.campaigns, func(l []*fact) bool { return len(l) > 0 }) {
		return nil
	}
	quietFrom := func(from, to raftdiag.Stamp) bool {
		said := between(c.said[m.no], from-c.times(missed), to)
		said = said[lastIndex(said, func(f *fact) bool { return f.at <= from && f.view == knows })+1:] // what a follower said before it found its leader is over
		return !slices.ContainsFunc(said, func(f *fact) bool {
			return f.at < to && (f.view == without || f.is(raftdiag.StartedUp, raftdiag.Died, raftdiag.ShuttingDown))
		})
	}
	lost := c.missing(m)
	if n := len(lost); n > 0 && slices.ContainsFunc(between(c.said[m.no], lost[0].at+c.times(around), lost[n-1].until-c.times(around)), tellsOfLink) {
		return nil // it writes lines while it is missed
	}
	if slices.ContainsFunc(c.outs, func(o *span) bool { return o.old == m && min(c.end, c.over)-o.from <= c.times(missed+2) }) {
		return nil // a leader first waits for its followers, then steps down, then waits as they do
	}
	if len(lost) > 0 && (occurrences(lost) > 1 || m.lastWord() < lost[0].at) && quietFrom(lost[0].at-c.timeout, lost[len(lost)-1].until+c.timeout) {
		return lost
	}
	for _, o := range c.outs {
		to := min(o.to, c.end, c.over) - c.times(around)
		if slices.Contains(c.troubles, o.first) && (len(lost) > 0 || to-o.from > c.times(missed)) && quietFrom(o.from, to) {
			return []*fact{o.first}
		}
	}
	return nil
}

// seeOthersSleep finds that nobody leads, and the logs of the others do not say
// so: they are away, not this member.
func seeOthersSleep(c *incident, m *member) []*fact {
	voters, size := c.voters("")
	if c.sleepers == nil {
		c.sleepers = append([]*member{}, filter(voters, func(o *member) bool { return o.logged() && len(c.observe(sleeps, o)) > 0 })...)
	}
	if others := filter(c.sleepers, func(o *member) bool { return o != m }); len(others) > size/2 {
		return c.observe(sleeps, others[0])
	}
	return nil
}

// seeWaking finds that long after others missed a member its log goes on, and
// begins with lateness, or with connections that the others have given up.
func seeWaking(c *incident, m *member) []*fact {
	lost := c.missing(m)
	if m == nil || !c.timed || len(lost) == 0 || m.firstWord() > lost[0].at {
		return nil
	}
	next, ok := m.nextWord(lost[0].at)
	if !ok || next-lost[0].at <= c.times(missed) {
		return nil
	}
	after := between(c.said[m.no], next, next+c.times(atOnce))
	late := slices.ContainsFunc(after, func(f *fact) bool {
		return f.is(raftdiag.HeartbeatLate, raftdiag.LoopSlow, raftdiag.QuorumLost, raftdiag.LeaderLost) || isLink[f.sign] && f.has(raftdiag.Closed, raftdiag.Reset)
	})
	if !late || slices.ContainsFunc(after, signs(raftdiag.StartedUp)) {
		return nil
	}
	return after[:1]
}

// seeDoubles finds that two logs run at one time under one id.
func seeDoubles(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	for _, d := range c.doubles {
		if m.is(d.id) {
			if said := c.said[m.no]; len(said) > 0 {
				return said[:1]
			}
		}
	}
	return nil
}

func seeRemoval(c *incident, m *member) []*fact {
	removals := c.about(m, signs(raftdiag.MemberRemoved))
	if len(c.observe(removedLater, m)) > 0 {
		removals = nil
	}
	return slices.Concat(c.own(m, signs(raftdiag.SelfRemoved)), removals, c.identity(m, raftdiag.PeerRemoved))
}

// seeRemovalLater finds that a member is removed after the others missed it, as Consul's
// autopilot does it: the removal is not why it is missing.
func seeRemovalLater(c *incident, m *member) []*fact {
	removals, lost := c.about(m, signs(raftdiag.MemberRemoved)), c.missing(m)
	if len(removals) == 0 || len(c.own(m, signs(raftdiag.SelfRemoved))) > 0 || len(between(lost, removals[0].at-c.times(quiet), removals[0].at-c.times(around))) == 0 {
		return nil
	}
	return removals
}
