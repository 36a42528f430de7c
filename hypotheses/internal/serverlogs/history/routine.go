package history

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// IsUnplannedRestart reports whether a run begins after one that did not end on purpose.
func (h *History) IsUnplannedRestart(f *Fact) bool {
	if !f.BeginsRun || h.IsPlannedStop(f.By, f.At) || f.Has(raftdiag.HasTerm|raftdiag.HasLast) && f.Term == 0 && f.Last == 0 {
		return false // an empty log is a first start
	}
	said := h.FactsBy[f.By.Index]
	i := slices.IndexFunc(said, func(x *Fact) bool { return x.HasSign(raftdiag.RoleTaken, raftdiag.LeaderKnown, raftdiag.Serving) })
	// etcd raft prints its first role in the line before that of its start.
	return i >= 0 && said[i].At+h.Timeouts(AtOnce) < f.At && (h.HasStamps || said[i].View != Yields || said[i+1] != f)
}

// IsRoutine reports whether this trouble comes with any start, stop, hand-over, replacement of a member or maintenance.
func (h *History) IsRoutine(f *Fact) bool {
	if h.IsPartOfStop(f) || h.IsRetired(f.About, f.At) || h.isOfMaintenance(f) {
		return true
	}
	if f.Trouble == raftdiag.TLSOther && (h.isStoppingAt(f.By, f.At) || h.isStoppingAt(f.About, f.At) || h.isRefusedNext(f)) {
		return true // a listener that shuts down breaks off handshakes
	}
	if f.Trouble == raftdiag.PeerMismatch && h.followsShutdown(f) {
		return true // it drops its peers before it closes the listener
	}
	if f.Sign == raftdiag.LinkDown && f.About == nil && f.HasTrouble(raftdiag.PortInUse, raftdiag.AddressNotLocal) {
		return false // no sound start fails to listen
	}
	if h.isInLongOutage(f) {
		return false
	}
	if h.IsBeforeFirstLink(f) {
		return true
	}
	if f.Sign == raftdiag.JoinFailed && f.What() == "" && !IsIdentity[f.Trouble] {
		return (h.IsTimeoutKnown || f.At < h.firstServedAt[f.By.Index]) && h.IsStarting(f.By, f.At) && h.FindDeath(f.By) == nil // it tries again
	}
	if IsFatal[f.Sign] || IsIdentity[f.Trouble] {
		return f.Sign == raftdiag.StorageBroken && (h.IsPlannedStop(f.By, f.At) || f.HasTrouble(raftdiag.UnclearTrouble) && h.isDuringStop(f))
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
	isStarting := h.IsStarting(f.By, f.At) && !(h.IsUndatedTail(f) && f.What() == raftdiag.OwnRequest)
	return h.IsPlannedStop(f.By, f.At) || isStarting || f.About != nil && (h.IsPlannedStop(f.About, f.At) || h.IsStarting(f.About, f.At))
}

// isRefusedNext reports whether the next thing that a node says of a peer, at once, is that nobody listens there.
func (h *History) isRefusedNext(f *Fact) bool {
	said := Between(h.FactsBy[f.By.Index], f.At, f.At+h.Timeouts(AtOnce))
	i := slices.IndexFunc(said, func(x *Fact) bool { return x.Seq > f.Seq && x.About == f.About && x.Trouble != f.Trouble })
	return f.About != nil && i >= 0 && said[i].Trouble == raftdiag.Refused
}

// IsBeforeFirstLink reports whether a connection is refused by a member that is connected soon after, either before the
// first election or just after it was added: it is called before it listens or has its certificate.
func (h *History) IsBeforeFirstLink(f *Fact) bool {
	if f.About == nil || !f.HasTrouble(raftdiag.Refused, raftdiag.TLSOther) {
		return false
	}
	first := h.FirstConnectedAt[f.About.Index]
	if f.End > first+h.Resolution || first >= Forever {
		return false
	}
	runs := Between(h.Runs[f.By.Index], -Forever, f.At)
	if f.End <= h.FirstLeaderAt && len(runs) > 0 && first-runs[0].At <= h.Timeouts(Quiet) && h.RunsAfter(f.About, f) {
		return true
	}
	return slices.ContainsFunc(Between(h.FactsAbout[f.About.Index], first-h.Timeouts(Quiet), f.At), WithSign(raftdiag.MemberAdded)) ||
		slices.ContainsFunc(Between(h.Additions, first-h.Timeouts(LongQuiet), f.At), func(x *Fact) bool { return x.About == f.About })
}

// isOfMaintenance reports whether a line tells of a wait that overlaps with routine work of any node.
func (h *History) isOfMaintenance(f *Fact) bool {
	if !f.HasSign(raftdiag.RequestSlow, raftdiag.ReadSlow, raftdiag.ApplySlow, raftdiag.HeartbeatLate, raftdiag.DiskSlow) {
		return false
	}
	later := Between(h.maintenance, f.End-raftdiag.Stamp(f.Duration)-h.Timeouts(Around), Forever)
	return len(later) > 0 && later[0].Duration > 0 && later[0].At-raftdiag.Stamp(later[0].Duration) <= f.At && f.Duration <= 2*later[0].Duration
}

// IsStarting reports whether a member has not begun yet, or is starting: until it
// knows a leader, if that is soon.
func (h *History) IsStarting(m *Member, at raftdiag.Stamp) bool {
	runs := h.Runs[m.Index]
	i := sort.Search(len(runs), func(i int) bool { return runs[i].At > at })
	switch {
	case !m.HasLog():
		return false
	case h.FirstLeaderAt >= Forever: // where no line tells of elections, a process has started once it serves
		return len(h.Leaderless[m.Index]) == 0 && h.IsAligned && at <= h.firstServedAt[m.Index]
	case at < m.FirstLineAt():
		return true
	case i == 0:
		return len(runs) > 0 && h.beginsWhileAway(m)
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
	served := h.firstServedAt[m.Index] // a first start goes on until the process serves
	return at <= until+h.Timeouts(AtOnce) || i == 1 && at <= served+h.Timeouts(Around) && served <= start+h.Timeouts(Quiet)
}

// beginsWhileAway reports whether the others missed a member before its log begins, and its first line
// about Raft is its start. The lines before that are of a container's script or of a sidecar.
func (h *History) beginsWhileAway(m *Member) bool {
	start := h.Runs[m.Index][0]
	said := Between(h.FactsBy[m.Index], -Forever, start.At-h.Timeouts(Around))
	return len(said) == 0 && h.findMissedSince(m, start) < m.FirstLineAt()
}
