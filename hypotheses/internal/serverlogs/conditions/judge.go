package conditions

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// A Finding is what the weights across logs make of a group's last incident.
type Finding struct {
	Cause       string            // empty if they name none
	Nodes       []*history.Member // that have it
	Lines       []*history.Fact   // that speak for it
	Certainty   raftdiag.Certainty
	First, Last *history.Fact
	To          raftdiag.Stamp    // its last trouble
	Dead        []*history.Member // voters that are down at the end, if the others are no quorum
	HadOutage   bool              // writes were held up
	IsOngoing   bool              // its lines go on to the end
}

// A view is the conditions of one group where the logs end.
type view struct {
	*Judge
	group          string
	finding        *Finding
	open, past     []*condition
	leader         *history.Member // the last one that is known
	isPast         bool            // the trouble of the answer does not last
	isAtStart      bool            // it lies in the first moments of the only run of its node
	isTooSoon      bool            // it ended just before the logs do
	isInconclusive bool            // a leader is known, and that shows no healthy cluster
	since          raftdiag.Stamp  // when it began
	preference     string          // the one that decided between a condition and the pattern
	quoted         []*history.Fact
	suspects       []*history.Member // who has the cause of the answer
}

// Summarize returns the name of the worst condition that is open in a group's own lines, or
// nothing. Groups with the same one end alike.
func (j *Judge) Summarize(group string) string {
	v := &view{Judge: j, group: group}
	v.collect(j.keys[group])
	if c := findWorst(generic.Filter(v.open, func(c *condition) bool { return c.Effect != noEffect && c.Harmless.Why == "" || c.counts() })); c != nil {
		return c.name
	}
	return ""
}

// Judge says how the logs of a group end. finding may be nil.
func (j *Judge) Judge(group string, finding *Finding) *End {
	v := &view{Judge: j, group: group, finding: finding}
	if l := j.Groups[group]; l != nil {
		v.leader = l.Leader
	}
	v.collect(j.keys[""])
	if group != "" {
		v.collect(j.keys[group])
	}
	v.dropEchoes()
	v.refineRemovals()
	v.addMajorityFaults()
	v.addLostMajorities()
	v.addUnjoinedVoters()
	v.addOwnClusters()
	v.addUnlistedAddresses()
	v.addOutdatedEntries()
	v.addLeaderDoubts()
	v.addReadyLoopFaults()
	v.addStopLoops()
	var a *raftdiag.Answer
	end := &End{HasLeader: v.hasLeader()}
	var skew *condition // Raft does not depend on clocks, so an outage says more
	counted := generic.Filter(v.open, func(c *condition) bool {
		if c.is("clocks-differ") && finding != nil && finding.HadOutage {
			skew = c
			return false
		}
		return c.Effect != noEffect && v.holds(c)
	})
	hints := generic.Filter(v.open, func(c *condition) bool {
		isOver := finding != nil && !finding.IsOngoing && c.Layer == "link" && c.last.End <= finding.To
		return c.Effect != noEffect && !c.isGuessed && !isOver && !c.isRecurrence && (c.Harmless.Why == "" || c.last.At >= j.ShutdownAt) && !v.holds(c)
	})
	switch worst, dead := v.findBlocking(counted), v.listDeadVoters(); {
	case len(dead) > 0:
		a, end.First = v.answerVotersDown(dead), finding.First
	case worst != nil:
		a, end.First = v.answerTrouble(worst, counted, end.HasLeader), worst.first
		if root := v.findRoot(worst, v.open); root.first.At < worst.first.At {
			end.First = root.first
		}
	case len(hints) > 0:
		worst = findWorst(hints)
		a, end.First = v.answerHint(worst), worst.first
	default:
		a, end.First = v.answerCalm(end.HasLeader)
	}
	if end.IsPast = v.isPast; end.IsPast {
		a.Because = ""
	} else {
		v.excuseRunningNodes(a)
	}
	if skew != nil && len(a.Also) == 0 {
		a.Also = append(a.Also, v.valuesOf(skew).fill(skew.Says))
	}
	for _, m := range v.suspects {
		if a.Cause != nil && !slices.Contains(a.CauseNodes, m.Name) {
			a.CauseNodes = append(a.CauseNodes, m.Name)
		}
	}
	v.removeWitnesses(a)
	v.conclude(end, a, counted, hints)
	return end
}

// findBlocking returns the worst of the conditions. An alarm that rejects the writes of the whole cluster
// comes before a minority that has stopped.
func (v *view) findBlocking(counted []*condition) *condition {
	_, size := v.Voters(v.group)
	exited := v.listNodes(func(c *condition) bool { return c.Effect == stopped })
	alarms := generic.Filter(counted, func(c *condition) bool {
		return slices.Contains(c.Until, "alarm-off") && !slices.Contains(exited, c.node)
	})
	if len(alarms) > 0 && len(exited) > 0 && size-len(exited) >= v.Quorum(v.group) {
		return findWorst(alarms)
	}
	return findWorst(counted)
}

// collect sorts the conditions of some keys into those that are open at the end and those that counted before.
func (v *view) collect(keys []key) {
	for _, k := range keys {
		switch c := v.newest[k]; {
		case v.isOpen(c):
			v.open = append(v.open, c)
		case c.counts():
			v.past = append(v.past, c)
		case v.counted[k] != nil:
			v.past = append(v.past, v.counted[k])
		}
	}
}

// isOpen reports whether a condition lasts to the end: no line ends it, and its log does not go on without it.
func (v *view) isOpen(c *condition) bool {
	if c.endedBy != nil {
		return false
	}
	end := min(c.node.LastLineAt(), max(v.ShutdownAt, c.last.End))
	isLedLater := v.isLedAfter(c.last)
	hasStableLeader := v.IsAligned && v.HasKnownLeader(c.group) && !v.IsLeaderlessAtEnd(c.group)
	if !v.IsUndatedTail(c.last) && (isLedLater || hasStableLeader && c.node.FirstLineAt() < v.FirstLeaderAt+v.Timeouts(history.Quiet)) {
		end = min(v.End, v.ShutdownAt)
	}
	switch runs := v.Runs[c.node.Index]; {
	case c.last.Sign == raftdiag.UnknownError && isLedLater && !c.isStated():
		return false
	case v.isRemovalSuperseded(c), v.hasRejoined(c):
		return false
	case v.isOfFormerMember(c), v.isForceOver(c), v.isHandshakeMended(c), c.is("slow-requests") && v.isDefragmentedAfter(c):
		return false
	case c.Layer == "request" && c.About == "" && !c.isStated() && v.isOfLeaderChange(c.last):
		return false
	case c.Layer == "election" && c.peer != nil && v.IsAligned && v.KnowsLeaderSince(c.peer, c.last.At-v.Timeouts(history.Around)):
		return false
	case c.is("no-leader") && c.last.View == history.Leaderless:
		l := v.Groups[c.group]
		if l == nil || l.IsMixed || l.OpenLeaderless[c.node] == nil && c.last.At < v.ShutdownAt {
			return false
		}
		if isLedLater && !c.counts() { // many followers do not log whom they follow
			return c.last.Sign == raftdiag.NoLeaderKnown && l.LastNamed != nil && l.LastNamed.Sign == raftdiag.LeaderKnown && c.node.LastLineAt()-c.last.End <= v.Timeouts(history.Around)
		}
		if v.HasStamps && c.node.LastLineAt()-c.last.End > v.Timeouts(history.LongQuiet) && c.Every > 0 {
			return false // a node without a leader would have campaigned or complained again
		}
		hasCeased := c.last.Sign != raftdiag.NoLeaderKnown && c.longestGap > 0 && v.IsAligned && end-c.last.End > missedPeriods*max(c.longestGap, v.Timeouts(history.Missed))
		return v.IsLeaderlessAtEnd(c.group) || !hasCeased && !c.hasLapsed(v.History, end)
	case v.isRestarted(c) && (c.EndsProcess || c.Effect == stopped) && c.Layer != "identity" && v.isBack(c.node):
		return false
	case c.peer != nil && c.Every > 0 && v.IsAligned && len(v.Runs[c.peer.Index]) > 0 && v.lastStart(c.peer).At > c.last.End && v.isBack(c.peer):
		return false
	case c.Every == 0 && c.isDown() && v.isRestarted(c):
		return c.node.LastLineAt()-runs[len(runs)-1].At <= v.Timeouts(history.Retried) // many followers log nothing once they work
	case c.CostsVote && c.counts() && v.isPeerStillDown(c):
		return true
	}
	return !c.hasLapsed(v.History, end) && !(v.isOneBurst(c) && v.isLongAgo(c.last.End, missedPeriods*history.Quiet))
}

// isOneBurst reports whether a condition is of one short run of waits, which were over when their
// lines were written, and its node had none shortly before.
func (v *view) isOneBurst(c *condition) bool {
	before := v.counted[c.key]
	isFirst := before == nil || before == c || c.first.At-before.last.End > v.Timeouts(history.LongQuiet)
	return isFirst && c.took > 0 && c.Every > 0 && c.Effect == impaired && c.About == "" && c.last.End-c.first.At <= v.Timeouts(history.Quiet)
}

// isLongAgo reports whether the logs go on for more than some election timeouts after a moment.
func (v *view) isLongAgo(at raftdiag.Stamp, timeouts float64) bool {
	return v.HasStamps && min(v.End, v.ShutdownAt)-at > v.Timeouts(timeouts)
}

// isLedAfter reports whether a line tells of a leader after another. Within one stamp of one log, their order decides.
func (v *view) isLedAfter(f *history.Fact) bool {
	later := v.led[sort.Search(len(v.led), func(i int) bool { return v.led[i].At >= f.End }):]
	return slices.ContainsFunc(later, func(x *history.Fact) bool {
		if x.Pos.Source != f.Pos.Source {
			return v.IsAligned && !v.IsUndatedTail(f)
		}
		return x.At > f.End || x.LastPos.Line > f.LastPos.Line
	})
}

// isOfLeaderChange reports whether a request that a line tells of was made while its group
// found a leader, or after its leader was stopped in order.
func (v *view) isOfLeaderChange(f *history.Fact) bool {
	if v.leader != nil && v.leader != f.By && v.IsAligned && slices.ContainsFunc(history.Between(v.FactsBy[v.leader.Index], f.At-v.Timeouts(history.Quiet), f.At), history.WithSign(raftdiag.ShuttingDown)) {
		return true
	}
	began := f.End - raftdiag.Stamp(f.Duration) - v.Timeouts(history.Around)
	i := sort.Search(len(v.led), func(i int) bool { return v.led[i].At >= began })
	return v.HasStamps && !v.IsUndatedTail(f) && !v.IsLeaderlessAtEnd(v.group) && slices.ContainsFunc(v.led[i:], func(x *history.Fact) bool {
		return (x.By == f.By || v.IsAligned && x.By == v.leader) && x.HasSign(raftdiag.LeaderKnown, raftdiag.RoleTaken)
	})
}

// followsRestart reports whether a condition lies within the time that a group takes to get over
// the orderly restart of another member.
func (v *view) followsRestart(c *condition) bool {
	return v.IsAligned && slices.ContainsFunc(history.Between(v.Facts, c.last.End-v.Timeouts(history.Quiet), c.first.At), func(f *history.Fact) bool {
		return f.Sign == raftdiag.ShuttingDown && f.By != c.node && v.StartsAgain(f.By, f.At)
	})
}

// isRestarted reports whether the condition's node began a run after its last line.
func (v *view) isRestarted(c *condition) bool {
	runs := v.Runs[c.node.Index]
	return len(runs) > 0 && runs[len(runs)-1].Seq > c.last.Seq
}

// isBack reports whether a member has known a leader since its last start, or a leader has reached it.
func (v *view) isBack(m *history.Member) bool {
	start := v.lastStart(m)
	isDead := v.Table.StatusOf(m) == raftdiag.MemberDown && v.Table.LoggedExit(m)
	return !isDead && (v.KnowsLeaderSince(m, start.At) || v.IsAligned && v.leader != nil && v.leader != m && v.IsConnectedSince(m, start.At))
}

// isPeerStillDown reports whether a peer that refused connections is down at the end.
func (v *view) isPeerStillDown(c *condition) bool {
	return c.peer != nil && c.reason == v.reasons["refused"] && v.hasExited(c.peer)
}

// holds reports whether a condition that is open is enough to state its effect. Trouble
// in the first moments of a start must repeat itself, unless a line states its cause.
func (v *view) holds(c *condition) bool {
	if v.isQuotaUnsettled(c) {
		return false
	}
	if c.isProven && (c.Layer != "link" || c.isStated() || !v.isStarting(c.node)) || c.Needs <= 1 && c.Layer != "request" && c.Layer != "link" && c.Harmless.Why == "" {
		return !v.isRestarted(c) || !c.isDown() || c.events > 1
	}
	end := min(c.node.LastLineAt(), v.ShutdownAt)
	if v.isStarting(c.node) {
		return c.events >= max(c.Needs, history.Repeated)
	}
	if c.is("no-leader") && v.HasStamps && c.last.View == history.Leaderless && end-c.first.At > v.Timeouts(history.Missed) {
		return true // an election would have ended by then
	}
	if c.is("no-leader") && c.last.View == history.Leaderless && v.find(c.node, func(o *condition) bool {
		return o.Layer != "request" && o.Effect != leaderless && !o.is("leader-flaps") && !(o.isRecurrence && o.Layer == "election") && o.counts() && (o.events > 1 || o.reason != nil)
	}) != nil {
		return true // it is in other trouble too, so this is no ordinary election
	}
	if c.is("no-leader") && v.HasStamps && end-c.first.At < v.Timeout {
		return false // an ordinary election takes as long
	}
	return c.counts()
}

// isStarting reports whether the log of a member ends soon after its start, before it knows a leader.
func (v *view) isStarting(m *history.Member) bool {
	runs := v.Runs[m.Index]
	n := len(runs)
	return n > 0 && v.HasStamps && min(m.LastLineAt(), v.ShutdownAt)-runs[n-1].At < v.Timeouts(history.Quiet) && !v.KnowsLeaderSince(m, runs[n-1].At)
}

// isRefusedByPeers reports whether the only node without a leader gets answers to its
// vote requests, all of them refusals: its peers may have a leader.
func (v *view) isRefusedByPeers(c *condition) bool {
	said := history.Between(v.FactsBy[c.node.Index], c.first.At, history.Forever)
	isOthers := func(o *condition) bool {
		return o.node != c.node && o.Effect == leaderless || o.node == c.node && (o.CostsVote || o.is("lost-majority"))
	}
	return !slices.ContainsFunc(v.open, isOthers) && history.CountLines(generic.Filter(said, history.WithSign(raftdiag.VoteDenied))) > 0 &&
		!slices.ContainsFunc(said, func(f *history.Fact) bool {
			return f.Sign == raftdiag.VoteRefused || f.Sign == raftdiag.VoteGot && f.About != nil && f.About != f.By
		})
}

// hasLeader reports whether a leader is known at the end that is not out itself.
func (v *view) hasLeader() bool {
	if !v.HasKnownLeader(v.group) || v.IsLeaderlessAtEnd(v.group) || len(v.listDeadVoters()) > 0 {
		return false
	}
	if v.hasLeaderRestarted() {
		return false
	}
	isOut := func(c *condition) bool {
		return c.isDown() && c.Effect != leaderless && c.counts() && !v.isQuotaUnsettled(c)
	}
	if v.leader != nil && v.find(v.leader, isOut) != nil {
		return false
	}
	if stop := v.findStop(v.leader); stop != nil && v.ShutdownAt > v.End && (v.countLogs() == 1 || v.End-stop.last.At > v.Timeouts(history.Missed)) {
		return false
	}
	return slices.ContainsFunc(v.Members, func(m *history.Member) bool {
		return m.HasLog() && v.find(m, func(c *condition) bool { return c.isDown() && v.holds(c) }) == nil
	})
}

// hasLeaderRestarted reports whether the last known leader has restarted, and no line has identified a leader since.
func (v *view) hasLeaderRestarted() bool {
	return v.leader != nil && v.IsAligned && len(v.Runs[v.leader.Index]) > 0 &&
		!v.HasLeaderSince(v.lastStart(v.leader).At-v.Timeouts(history.AtOnce))
}

// findStop returns the orderly stop with which the log of a member ends, or nil.
func (v *view) findStop(m *history.Member) *condition {
	return v.find(m, func(c *condition) bool { return c.is("stopped") && v.FinalStop[m.Index] != nil })
}

// find returns an open condition of a member for which is returns true, or nil.
func (v *view) find(m *history.Member, is func(*condition) bool) *condition {
	if i := slices.IndexFunc(v.open, func(c *condition) bool { return c.node == m && is(c) }); i >= 0 {
		return v.open[i]
	}
	return nil
}

func (v *view) countLogs() int { return len(generic.Filter(v.Members, (*history.Member).HasLog)) }

// listNodes returns the nodes of the open conditions for which is returns true, in the order of their names.
func (v *view) listNodes(is func(*condition) bool) []*history.Member {
	var nodes []*history.Member
	for _, c := range generic.Filter(v.open, is) {
		nodes = append(nodes, c.node)
	}
	slices.SortFunc(nodes, func(a, b *history.Member) int { return cmp.Compare(a.Index, b.Index) })
	return slices.Compact(nodes)
}
