package history

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// IsUnplannedRestart reports whether a run begins after one that did not end on purpose.
func (h *History) IsUnplannedRestart(f *Fact) bool {
	if !f.BeginsRun || f.IsFirstStart() || h.isPlannedStop(f.By, f.At) {
		return false
	}

	facts := h.FactsBy[f.By.Index]
	i := slices.IndexFunc(facts, func(x *Fact) bool { return x.HasSign(model.RoleTaken, model.LeaderKnown, model.Serving) })
	if ranBefore := i >= 0 && facts[i].At+h.Timeouts(AtOnce) < f.At; !ranBefore {
		return h.endsRunUnannounced(f)
	}

	// etcd raft logs its initial role one line before its start, which looks like an earlier run without timestamps.
	return h.HasStamps || facts[i].View != Yields || facts[i+1] != f
}

// IsRoutine reports whether an error is an expected side effect of a start, a stop, a handover, a member replacement or
// maintenance.
func (h *History) IsRoutine(f *Fact) bool {
	if f.Condition() == clonedData {
		return false
	}
	if h.IsPartOfStop(f) || h.IsRetired(f.About, f.At) || h.isDuringMaintenance(f) {
		return true
	}
	if f.Trouble == model.TLSOther && h.isListenerClosing(f) {
		return true // a closing listener aborts handshakes
	}
	if f.Trouble == model.PeerMismatch && h.followsShutdown(f) {
		return true // it drops its peers before it closes the listener
	}

	if f.Sign == model.LinkDown && f.About == nil && f.HasTrouble(model.PortInUse, model.AddressNotLocal) {
		return false // failing to listen is never part of a healthy start
	}
	if h.isFirstAppend(f) || h.isWaitingForFirstAppend(f) {
		return true
	}
	if h.isInLongOutage(f) || h.IsInFailedRun(f) || h.awaitsSecondVoter(f) {
		return false
	}
	if h.IsBeforeFirstLink(f) {
		return true
	}

	switch {
	case f.isRetryableJoin():
		canBoundStartup := h.IsTimeoutKnown || f.At < h.firstServedAt[f.By.Index]
		return canBoundStartup && h.IsStarting(f.By, f.At) && h.FindDeath(f.By) == nil
	case f.Sign == model.StorageBroken:
		return h.isPlannedStop(f.By, f.At) && !f.StatesStorageFault() || f.Trouble == model.UnclearTrouble && h.isDuringStop(f)
	case IsFatal[f.Sign] || IsIdentity[f.Trouble]:
		return false
	}

	if l := h.Groups[f.Group]; l != nil && IsGroupError[f.Sign] {
		a := h.Timeouts(Around)
		i := sort.Search(len(l.Outages), func(i int) bool { return min(l.Outages[i].To, h.End)+a >= f.At })
		for ; i < len(l.Outages) && l.Outages[i].From-a <= f.At; i++ {
			if !l.Outages[i].IsUnplanned {
				return true
			}
		}
	}

	isStarting := h.IsStarting(f.By, f.At) && !(h.IsUndatedTail(f) && f.What() == model.OwnRequest)
	if isStarting || h.isPlannedStop(f.By, f.At) || h.asksStoppedVoter(f) {
		return true
	}

	isPeerDown := h.isDownBeforeLog[f.About] && f.At < f.About.FirstLineAt()
	return f.About != nil && (h.isPlannedStop(f.About, f.At) || h.IsStarting(f.About, f.At) && !isPeerDown)
}

// asksStoppedVoter reports whether a vote request to an unnamed peer fails while another member is stopped on purpose.
func (h *History) asksStoppedVoter(f *Fact) bool {
	isUnnamed := f.Sign == model.LinkDown && f.What() == "vote" && f.PeerName() == ""
	return isUnnamed && h.IsAligned && slices.ContainsFunc(h.Members, func(m *Member) bool { return h.isPlannedStop(m, f.At) })
}

// awaitsSecondVoter reports whether the leader of a cluster of one cannot reach the voter that it has added, which starts only
// much later. Two voters need both votes, so nothing commits until then.
func (h *History) awaitsSecondVoter(f *Fact) bool {
	if !IsLink[f.Sign] || !f.IsAboutPeer() || !f.About.HasLog() || !h.HasStamps || f.At < h.FirstLeaderAt {
		return false
	}

	start, about := f.About.FirstLineAt(), h.FactsAbout[f.About.Index]
	if f.At >= start || start-about[0].At <= h.Timeouts(Retried) || len(h.Runs[f.About.Index]) == 0 {
		return false
	}

	// It ran before its log begins, or its clock is ahead.
	if h.FirstConnectedAt[f.About.Index] < start-h.Timeouts(Missed) {
		return false
	}

	mayHaveRun := func(m *Member) bool { return m != f.By && m != f.About && (!m.HasLog() || m.FirstLineAt() < start) }
	voters, _ := h.Voters(f.Group)
	wasLearner := slices.ContainsFunc(about, WithSign(model.MemberPromoted))
	return slices.Contains(voters, f.About) && !wasLearner && !slices.ContainsFunc(h.Members, mayHaveRun)
}

// isListenerClosing reports whether either end of a failed connection is shutting down. For the peer, a refused
// connection immediately afterwards is enough evidence.
func (h *History) isListenerClosing(f *Fact) bool {
	if h.isStoppingAt(f.By, f.At) || h.isStoppingAt(f.About, f.At) {
		return true
	}
	facts := Between(h.FactsBy[f.By.Index], f.At, f.At+h.Timeouts(AtOnce))
	i := slices.IndexFunc(facts, func(x *Fact) bool { return x.Seq > f.Seq && x.About == f.About && x.Trouble != f.Trouble })
	return f.About != nil && i >= 0 && facts[i].Trouble == model.Refused
}

// IsBeforeFirstLink reports whether a connection failed because the peer was dialled before it was listening or had its
// certificate. That is assumed if the peer connects soon after, before the first election or just after it was added.
func (h *History) IsBeforeFirstLink(f *Fact) bool {
	if f.About == nil || !f.HasTrouble(model.Refused, model.TLSOther) {
		return false
	}

	first := h.FirstConnectedAt[f.About.Index]
	if f.End > first+h.Resolution || first >= Forever {
		return false
	}

	runs := Between(h.Runs[f.By.Index], -Forever, f.At)
	isBootstrapping := f.End <= h.FirstLeaderAt && len(runs) > 0 && first-runs[0].At <= h.Timeouts(Quiet)
	if isBootstrapping && h.RunsAfter(f.About, f) {
		return true
	}

	return slices.ContainsFunc(Between(h.FactsAbout[f.About.Index], first-h.Timeouts(Quiet), f.At), WithSign(model.MemberAdded)) ||
		slices.ContainsFunc(Between(h.Additions, first-h.Timeouts(LongQuiet), f.At), func(x *Fact) bool { return x.About == f.About })
}

// isDuringMaintenance reports whether a line shows a delay that overlaps a maintenance task on any node.
func (h *History) isDuringMaintenance(f *Fact) bool {
	if !f.HasSign(model.RequestSlow, model.ReadSlow, model.ApplySlow, model.HeartbeatLate, model.DiskSlow) {
		return false
	}
	later := Between(h.maintenance, f.End-model.Stamp(f.Duration)-h.Timeouts(Around), Forever)
	if len(later) == 0 {
		return false
	}
	task := later[0]
	return task.Duration > 0 && task.At-model.Stamp(task.Duration) <= f.At && f.Duration <= 2*task.Duration
}

// IsStarting reports whether m has not started yet or is still starting up. Startup ends when it learns of a leader, or
// after a few election timeouts.
func (h *History) IsStarting(m *Member, at model.Stamp) bool {
	runs := h.Runs[m.Index]
	i := sort.Search(len(runs), func(i int) bool { return runs[i].At > at })
	switch {
	case !m.HasLog():
		return false
	case h.FirstLeaderAt >= Forever: // without any logged election, startup ends when the process serves
		return len(h.Leaderless[m.Index]) == 0 && h.IsAligned && at <= h.firstServedAt[m.Index]
	case at < m.FirstLineAt():
		return true
	case i == 0:
		return len(runs) > 0 && h.beginsWhileDown(m)
	}

	start := runs[i-1].At
	until := max(h.FirstLeaderAt, start) + h.Timeouts(Missed)
	knows := h.KnewLeaderAt[m.Index]
	if k := sort.Search(len(knows), func(k int) bool { return knows[k] >= start }); k < len(knows) {
		until = min(until, knows[k])
	}
	if h.isLeaderlessRun(m, at) {
		return false
	}

	served := h.firstServedAt[m.Index]
	awaitsFirstServing := i == 1 && at <= served+h.Timeouts(Around) && served <= start+h.Timeouts(Quiet)
	return at <= until+h.Timeouts(AtOnce) || awaitsFirstServing
}

// beginsWhileDown reports whether peers lost m before its log begins, and its first Raft line is its start. Any earlier
// lines then come from a container's entry script or a sidecar.
func (h *History) beginsWhileDown(m *Member) bool {
	start := h.Runs[m.Index][0]
	facts := Between(h.FactsBy[m.Index], -Forever, start.At-h.Timeouts(Around))
	return len(facts) == 0 && h.findMissedSince(m, start) < m.FirstLineAt()
}

// isFirstAppend reports whether a line shows a new member, whose log is empty, rejecting the leader's first append. Each
// member that waited to be added excuses one such line, since the nodes of a test share a log.
func (h *History) isFirstAppend(f *Fact) bool {
	isOfEmptyLog := func(x *Fact) bool {
		isEmpty := x.Has(model.HasLast) && x.Last == 0 || !x.IsOwnRefusal() && x.Index == 1
		return x.Sign == model.AppendRefused && x.Way() == f.Way() && isEmpty
	}

	if !isOfEmptyLog(f) {
		return false
	}

	unexcused := 0
	for _, x := range Between(h.FactsBy[f.By.Index], f.At-h.Timeouts(Retried), f.At) {
		if isOfEmptyLog(x) {
			unexcused += x.Times
		} else if x.Sign == model.CampaignBarred && x.What() == "no known peers" {
			unexcused -= x.Times
		}
	}
	return unexcused <= 0
}

// isWaitingForFirstAppend reports whether a node has no member list because the leader is about to add it.
func (h *History) isWaitingForFirstAppend(f *Fact) bool {
	return f.Sign == model.CampaignBarred && f.What() == "no known peers" &&
		slices.ContainsFunc(Between(h.FactsBy[f.By.Index], f.End, f.End+h.Timeouts(Retried)), h.isFirstAppend)
}
