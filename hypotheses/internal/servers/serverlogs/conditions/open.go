package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// collect sorts the conditions of some keys into those that are open at the end and those that counted before.
func (v *view) collect(keys []key) {
	for _, k := range keys {
		switch c := v.newest[k]; {
		case c.is("forced-new-cluster") && v.Table.IsShrunkAfterLoss(c.node, v.group): // the repair, and not the fault
		case v.isOpen(c):
			v.addOpen(c)
		case c.is("peer-id-unknown") && !v.isRestarted(c): // the same ID works now, so the peer had only not started its group
		case c.counts() && !v.isMomentaryWait(c):
			v.past = append(v.past, c)
		case v.counted[k] != nil:
			v.past = append(v.past, v.counted[k])
		}
	}
}

// isMomentaryWait reports whether a node only polled for a leader, for less time than an election takes. Fast polling repeats
// often enough to count.
func (v *view) isMomentaryWait(c *condition) bool {
	return c.is("no-leader") && !history.IsError[c.last.Sign] && !c.isLeaderMissing() && v.HasStamps &&
		c.endedBy != nil && c.endedBy.At-c.first.At < v.Timeout
}

// isOpen reports whether a condition lasts to the end of the logs: it was not cleared or superseded, and has not lapsed.
func (v *view) isOpen(c *condition) bool {
	switch {
	case c.endedBy != nil, v.isSuperseded(c), v.isResolvedByLeader(c), v.isContradicted(c), v.hasCeased(c):
		return false
	case c.isLeaderMissing() && c.Every == 0: // it is logged only once
		return v.Table.Present(c.group).Lacks(c.node) || c.last.At >= v.ShutdownAt
	case c.isLeaderMissing():
		return v.Table.ReportsNoLeader(c.node, c.group) || c.last.At >= v.ShutdownAt
	case v.isBack(c), v.isResolvedByRepair(c):
		return false
	case c.Every == 0 && c.isDown() && v.isRestarted(c):
		// Many followers log no sign of health, so surviving for a while has to suffice.
		return c.node.LastLineAt()-v.Table.LastStart(c.node).At <= v.Timeouts(history.Retried)
	case v.isOneBurst(c) && v.isLongAgo(c.last.End, members.MissedPeriods*history.Quiet), v.hasSettled(c):
		return false
	}
	return !c.hasLapsed(v.History, v.Table.ObservedUntil(c.last))
}

// isBack reports whether the table of the present no longer lacks the process or the peer that a condition is about.
func (v *view) isBack(c *condition) bool {
	if x := v.Table.FindMiss(c.last); x != nil && c.CostsVote {
		return !v.Table.Lasts(x, v.group) || c.last.End < x.First.At
	}

	switch {
	case c.isExit() && c.Layer != "identity": // a restart does not repair an identity
		return v.Table.HasRejoinedAfter(c.last, v.group)
	case c.peer == nil:
		return false
	case c.Layer == "link" && v.Table.IsAboutFormerMember(c.last, v.group):
		return true
	}
	return c.Every > 0 && v.Table.HasPeerReturned(c.first, c.last, v.group)
}

// isSuperseded reports whether a later repair or membership change made a condition obsolete.
func (v *view) isSuperseded(c *condition) bool {
	switch {
	case v.isRemovalSuperseded(c), v.isForcedRecoveryDone(c), v.isHandshakeRepaired(c), v.isConflictSettled(c):
		return true
	}
	return c.is("slow-requests") && v.isDefragmentedAfter(c)
}

// isRemovalSuperseded reports whether a removed node was started again, and that start failed for another reason.
func (v *view) isRemovalSuperseded(c *condition) bool {
	isOwnRemoval := c.Cause == causes.MemberRemoved && c.About == ""
	return isOwnRemoval && v.isRestarted(c) && slices.ContainsFunc(v.Judge.open[c.scope], func(o *condition) bool {
		return o.EndsProcess && o.last.Sign == model.Died && !v.isRestarted(o) && o.Cause != c.Cause
	})
}

// isForcedRecoveryDone reports whether a forced new cluster was a recovery from an outage, and has a leader. A forced start that
// repeats, or that follows no outage, means that the flag was left on.
func (v *view) isForcedRecoveryDone(c *condition) bool {
	if !c.is("forced-new-cluster") || !v.KnowsLeaderSince(c.node, c.last.At) {
		return false
	}
	return v.isRestarted(c) || c.events == 1 && slices.ContainsFunc(v.Facts[:c.first.Seq], func(f *history.Fact) bool {
		return history.IsFatal[f.Sign] || f.View == history.Leaderless && f.At > v.FirstLeaderAt
	})
}

// isHandshakeRepaired reports whether handshake failures ceased when a peer connected. A rejected peer would have retried
// immediately.
func (v *view) isHandshakeRepaired(c *condition) bool {
	if !c.is("handshake-fails") || !v.HasStamps || v.Table.CountDisconnected(c.node, v.Members) > 0 {
		return false
	}

	// Idle members stop logging as soon as all of them have a leader again.
	voters, size := v.Voters(v.group)
	since := c.best.End - v.Timeouts(history.Around)
	areAllBack := size > 1 && len(voters) == size && !slices.ContainsFunc(voters, func(m *history.Member) bool {
		return !v.KnowsLeaderSince(m, since) || !v.IsConnectedSince(m, since)
	})
	hasCeased := areAllBack || v.End-c.best.End > v.Timeouts(2*history.Around)
	later := history.Between(v.FactsBy[c.node.Index], max(c.first.At, c.best.End-v.Timeouts(history.Missed)), history.Forever)
	return hasCeased && slices.ContainsFunc(later, history.WithSign(model.LinkUp))
}

// isConflictSettled reports whether the node whose name was in conflict has joined since. A node that restarts at a new address
// conflicts with its own former entry until the others give that up. Two running nodes would keep conflicting.
func (v *view) isConflictSettled(c *condition) bool {
	if c.name != "name-conflict" {
		return false
	}

	name := c.last.PeerName()
	return slices.ContainsFunc(history.Between(v.FactsBy[c.node.Index], c.last.End, history.Forever), func(f *history.Fact) bool {
		hasPeerJoined := name != "" && f.Sign == model.LinkUp && f.PeerName() == name
		hasRejoined := name == "" && f.What() == model.Joined && v.Table.HasRejoinedAfter(c.last, v.group)
		return f.Seq > c.last.Seq && (hasPeerJoined || hasRejoined)
	})
}

func (v *view) isDefragmentedAfter(c *condition) bool {
	later := history.Between(v.FactsBy[c.node.Index], c.last.End+v.Timeouts(history.Around), history.Forever)
	return slices.ContainsFunc(later, func(f *history.Fact) bool { return f.What() == "defragmentation" })
}

// isResolvedByLeader reports whether a later leader accounts for a vague error, a delay, a failed request or a peer's campaign.
func (v *view) isResolvedByLeader(c *condition) bool {
	switch {
	case c.last.Sign == model.UnknownError && !c.isStated() && v.Table.IsLedAfter(c.last):
		return true
	case c.isOneLongDelay(): // it is over when it is logged, and the election that it caused shows the outcome
		began := c.last.End - model.Stamp(c.last.Duration)
		return v.HasStamps && !v.Table.IsLeaderless(v.group) && len(v.Table.ListLedSince(began)) > 0
	case c.Layer == "request":
		return c.About == "" && !c.isStated() && (v.isDuringLeaderChange(c.last) || v.endsWithIsolation(c))
	case c.Layer == "election":
		return c.peer != nil && v.IsAligned && v.KnowsLeaderSince(c.peer, c.last.At-v.Timeouts(history.Around))
	}
	return false
}

// endsWithIsolation reports whether requests were slow only until their node was reconnected, and just after. TCP backs off
// during a partition, so some connections take seconds longer to return.
func (v *view) endsWithIsolation(c *condition) bool {
	since := c.first.At
	if before := v.counted[c.key]; before != nil && c.is("slow-requests") && since-before.last.End <= members.LongestDial {
		since = before.first.At // finding the leader has split the series
	}

	at, lastBegan := v.Table.ReconnectedAt(c.node, v.group), c.last.End-model.Stamp(c.last.Duration)
	return v.HasStamps && v.KnowsLeaderSince(c.node, since) && since <= at && lastBegan <= at+members.LongestDial
}

// isDuringLeaderChange reports whether a slow or failed request was made before an election finished, or just after the leader's
// clean shutdown.
func (v *view) isDuringLeaderChange(f *history.Fact) bool {
	if v.hasRemoteLeader(f.By) {
		recent := history.Between(v.FactsBy[v.leader.Index], f.At-v.Timeouts(history.Quiet), f.At)
		if slices.ContainsFunc(recent, history.WithSign(model.ShuttingDown)) {
			return true
		}
	}

	if !v.HasStamps || v.IsUndatedTail(f) || v.Table.IsLeaderless(v.group) {
		return false
	}

	began := f.End - model.Stamp(f.Duration) - v.Timeouts(history.Around)
	return slices.ContainsFunc(v.Table.ListLedSince(began), func(x *history.Fact) bool {
		isOwnOrLeaders := x.By == f.By || v.IsAligned && x.By == v.leader
		return isOwnOrLeaders && x.HasSign(model.LeaderKnown, model.RoleTaken)
	})
}

// isResolvedByRepair reports whether repeated losses of the leader, or a few unexplained errors of a link, all fall within a
// voter's fault that has been repaired.
func (v *view) isResolvedByRepair(c *condition) bool {
	isSymptom := c.isRecurrence && c.Layer == "election" || c.Layer == "link" && !c.isStated() && !c.counts()
	return isSymptom && v.findRepairedFault(c.first.At, c.last.End) != nil
}

// findRepairedFault returns a stated fault that kept a voter from working with its peers for all of a period, if the voter was
// then restarted and has rejoined without the fault. Otherwise it returns nil.
func (v *view) findRepairedFault(from, to model.Stamp) *condition {
	if !v.IsAligned || v.Table.IsLeaderless(v.group) {
		return nil
	}
	if v.repaired == nil {
		v.repaired = generic.OrEmpty(v.listRepairedFaults())
	}

	slack := v.Timeouts(history.Missed) // the fault is logged only when a peer connects
	for _, c := range v.repaired {
		if c.first.At <= from+slack && c.last.End >= to-slack && v.Table.LastStart(c.node).At > to {
			return c
		}
	}
	return nil
}

// listRepairedFaults returns the faults of identity or storage after which a voter has rejoined.
func (v *view) listRepairedFaults() (list []*condition) {
	for _, k := range slices.Concat(v.keys[""], v.keys[v.group]) {
		c := v.newest[k]
		hasEnded := c.Layer == "identity" && c.endedBy != nil || c.Layer == "storage" && c.isStated()
		if hasEnded && c.counts() && v.IsVoter(c.node, v.group) && v.Table.HasRejoinedAfter(c.last, v.group) {
			list = append(list, c)
		}
	}
	return list
}

// isLeaderMissing reports whether c is a no-leader condition whose last line shows that directly.
func (c *condition) isLeaderMissing() bool {
	return c.is("no-leader") && c.last.View == history.Leaderless
}

// hasCeased reports whether a recurring condition has stopped while its node's log goes on, and no line would show a recovery.
// A tested system logs one, unless its followers never name their leader.
func (v *view) hasCeased(c *condition) bool {
	l := v.Groups[c.group]
	logsRecovery := v.IsTested() && (c.Effect != leaderless && !c.is("lost-majority") || l != nil && l.IsAnnounced)
	isDamage := causes.Has(c.findMeaning().Cause, causes.RemedyMovesData)
	recurs := c.Every > 0 && c.events > 1 || c.is("lost-majority")
	return recurs && !logsRecovery && !isDamage && v.Table.HasGoneQuiet(c.node) && !c.isRetriedLinkError() // see isBack
}

// isContradicted reports whether the table of the present shows that a symptom is over.
func (v *view) isContradicted(c *condition) bool {
	switch {
	case c.is("stopped"): // its next start may be in a file that is missing
		return !v.Table.HasExited(c.node) && (v.FinalStop[c.node.Index] == nil || v.Table.LoggedExit(c.node))
	case !v.isSymptom(c):
		return false
	case v.Table.IsAbsent(c.node):
		return v.Table.IsOutlived(c.node)
	case c.isRecurrence: // separate faults are no flapping
		return c.last.At <= v.settledAt() || c.first.At <= v.settledAt() && len(v.absences) > 0
	case c.is("outsider-campaigns") && c.peer != nil: // old vote requests arrive in a burst when a link returns
		hasCampaigned := v.IsAligned && len(v.Campaigns[c.peer.Index]) > 0
		return hasCampaigned && !v.present.Lacks(c.peer) && v.KnowsLeaderSince(c.peer, c.last.End-members.LongestRetry)
	case history.IsLink[c.last.Sign] && c.peer != nil:
		return v.Table.IsOver(c.last)
	case history.IsLink[c.last.Sign] && c.last.Way() == model.Inbound: // abandoned connections close one by one
		return v.settledAt() > 0 && c.last.End <= v.settledAt()+members.LongestRetry
	}
	return c.is("lost-majority") && !v.Table.Present(c.group).Lacks(c.node)
}

// hasSettled reports whether a link or a leader that flapped has since held for longer than it had flapped, and for long enough to
// separate two incidents. A few failures in a row give no rate from which the next would be due.
func (v *view) hasSettled(c *condition) bool {
	quiet := v.Table.ObservedUntil(c.last) - c.last.End
	return c.isRecurrence && v.HasStamps && quiet > max(c.last.End-c.first.At, v.Timeouts(history.Quiet))
}

// isOneBurst reports whether a condition is a single short burst of delays, with none shortly before it.
// A delay is already over when it is logged.
func (v *view) isOneBurst(c *condition) bool {
	if c.took <= 0 || c.Effect != impaired || c.About != "" || c.Every <= 0 {
		return false
	}
	before := v.counted[c.key]
	isFirst := before == nil || before == c || c.first.At-before.last.End > v.Timeouts(history.LongQuiet)
	return isFirst && c.last.End-c.first.At <= v.Timeouts(history.Quiet)
}

// holds reports whether an open condition has enough evidence to report its effect. Errors during
// startup must repeat, unless a line states their cause.
func (v *view) holds(c *condition) bool {
	age := min(c.node.LastLineAt(), v.ShutdownAt) - c.first.At
	switch {
	case v.isQuotaUnsettled(c), v.isBriefLinkError(c):
		return false
	case v.isOneLineEnough(c):
		failedOnceBeforeRestart := c.isDown() && c.events <= 1 && v.isRestarted(c)
		return !failedOnceBeforeRestart
	case v.Table.IsStillStarting(c.node):
		return c.events >= max(c.Needs, history.Repeated)
	case c.isLeaderMissing() && v.HasStamps && age > v.Timeouts(history.Missed):
		return true // an election would have finished by now
	case c.isLeaderMissing() && v.present.LacksQuorum && v.present.ElectedAt > 0 && v.isLongAgo(c.first.At, history.Missed):
		return true // it complains only now and then, and its peers have no leader either
	case c.isLeaderMissing() && v.find(c.node, func(o *condition) bool {
		isFailover := o.reason == v.reasons["refused"] && len(o.parts) == 0 && v.HasStamps && age < v.Timeout // the old leader exited
		return o.isBeyondElection() && !isFailover
	}) != nil:
		return true
	case c.is("no-leader") && v.HasStamps && age < v.Timeout:
		return false // an ordinary election takes as long
	}
	return c.counts()
}

// isOneLineEnough reports whether a condition holds without having to repeat.
func (v *view) isOneLineEnough(c *condition) bool {
	if c.Layer == "link" {
		return c.isProven && (c.isStated() || !v.Table.IsStillStarting(c.node))
	}
	isAlwaysFault := c.Needs <= 1 && c.Layer != "request" && !c.mayBeHarmless()
	return c.isProven || isAlwaysFault
}

// isBeyondElection reports whether a condition is a fault that elections alone would not raise.
func (c *condition) isBeyondElection() bool {
	isFlapping := c.is("leader-flaps") || c.isRecurrence && c.Layer == "election"
	if isFlapping || c.Layer == "request" || c.Effect == leaderless {
		return false
	}
	return c.counts() && (c.events > 1 || c.reason != nil)
}

// isQuotaUnsettled reports whether a quota alarm may or may not still be active: only rejected requests show it, and they
// have ceased or the node has since been restarted or defragmented. etcd 3.6 logs neither raising nor clearing the alarm.
func (v *view) isQuotaUnsettled(c *condition) bool {
	raisesAlarm := func(f *history.Fact) bool { return f.Sign == model.QuotaExceeded && f.Text == "" }
	if !c.is("quota") || !c.isAlarm() || slices.ContainsFunc(v.FactsBy[c.node.Index], raisesAlarm) {
		return false
	}
	silence := v.ActiveUntil() - c.last.End
	hasCeased := v.HasStamps && c.events >= history.Repeated && silence > max(members.MissedPeriods*c.longestGap, v.Timeouts(history.Retried))
	return hasCeased || v.isRestarted(c) || v.isDefragmentedAfter(c)
}
