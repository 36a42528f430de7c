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

// IsRoutine reports whether this trouble comes with any start, stop or hand-over.
func (h *History) IsRoutine(f *Fact) bool {
	if f.Trouble == raftdiag.TLSOther && (h.isStoppingAt(f.By, f.At) || h.isStoppingAt(f.About, f.At) || h.isRefusedNext(f)) {
		return true // a listener that shuts down breaks off handshakes
	}
	if h.isBeforeFirstLink(f) {
		return true
	}
	if f.Sign == raftdiag.JoinFailed && f.What() == "" && !IsIdentity[f.Trouble] {
		return h.IsTimeoutKnown && h.IsStarting(f.By, f.At) && h.FindDeath(f.By) == nil // it tries again
	}
	if IsFatal[f.Sign] || IsIdentity[f.Trouble] {
		return f.Sign == raftdiag.StorageBroken && (h.IsPlannedStop(f.By, f.At) || f.HasTrouble(raftdiag.UnclearTrouble) && h.isDuringStop(f))
	}
	if l := h.Groups[f.Group]; l != nil && IsOfGroup[f.Sign] {
		a := h.Timeouts(Around)
		i := sort.Search(len(l.Outages), func(i int) bool { return min(l.Outages[i].To, h.End)+a >= f.At })
		for ; i < len(l.Outages) && l.Outages[i].From-a <= f.At; i++ {
			if !l.Outages[i].IsUnplanned {
				return true
			}
		}
	}
	return h.IsPlannedStop(f.By, f.At) || h.IsStarting(f.By, f.At) || f.About != nil && (h.IsPlannedStop(f.About, f.At) || h.IsStarting(f.About, f.At))
}

// isRefusedNext reports whether the next thing that a node says of a peer, at once, is that nobody listens there.
func (h *History) isRefusedNext(f *Fact) bool {
	said := Between(h.FactsBy[f.By.Index], f.At, f.At+h.Timeouts(AtOnce))
	i := slices.IndexFunc(said, func(x *Fact) bool { return x.Seq > f.Seq && x.About == f.About && x.Trouble != f.Trouble })
	return f.About != nil && i >= 0 && said[i].Trouble == raftdiag.Refused
}

// isBeforeFirstLink reports whether a connection is refused by a member that was just added, and
// is connected soon after: the leader calls it before it listens or has its certificate.
func (h *History) isBeforeFirstLink(f *Fact) bool {
	if f.About == nil || !f.HasTrouble(raftdiag.Refused, raftdiag.TLSOther) {
		return false
	}
	first := h.FirstConnectedAt[f.About.Index]
	return f.End <= first && first-f.At <= h.Timeouts(Quiet) &&
		slices.ContainsFunc(Between(h.FactsAbout[f.About.Index], first-h.Timeouts(Quiet), f.At), WithSign(raftdiag.MemberAdded))
}

// IsStarting reports whether a member has not begun yet, or is starting: until it
// knows a leader, if that is soon.
func (h *History) IsStarting(m *Member, at raftdiag.Stamp) bool {
	if !m.HasLog() || h.FirstLeaderAt >= Forever {
		return false
	}
	runs := h.Runs[m.Index]
	i := sort.Search(len(runs), func(i int) bool { return runs[i].At > at })
	if at < m.FirstLineAt() {
		return true
	}
	if i == 0 {
		return false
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
	return at <= until+h.Timeouts(AtOnce)
}
