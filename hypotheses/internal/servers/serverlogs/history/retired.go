package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// findRetirements finds the members that were removed on purpose. A retirement begins at the clean shutdown or at the
// removal. Removing a member that keeps running and is not replaced may be a mistake, so that still counts as an error.
func (h *History) findRetirements() {
	h.Retirements = make([]*Span, len(h.Members))
	h.Additions = generic.Filter(h.Facts, h.isAddition)
	for _, m := range h.Members {
		about := h.FactsAbout[m.Index]
		i := slices.IndexFunc(about, WithSign(model.MemberRemoved))
		if i < 0 || !h.IsAligned {
			continue
		}

		removal := about[i]
		s := &Span{From: removal.At, To: Forever, First: removal}
		successors := Between(h.Additions, removal.At-h.Timeouts(LongQuiet), Forever)
		if k := slices.IndexFunc(successors, func(f *Fact) bool { return f.About == m && f.Seq > removal.Seq }); k >= 0 {
			s.To = successors[k].At + h.Timeouts(Missed) // its successor has its name
			if runs := Between(h.Runs[m.Index], successors[k].At, Forever); len(runs) > 0 {
				s.To = runs[0].At + h.Timeouts(Missed)
			}
		} else if h.StartsAgain(m, removal.At) {
			continue // restarting it suggests that it is still meant to be a member
		}

		stop := h.FinalStop[m.Index]
		isStopped := stop != nil && stop.At < removal.At-h.Timeouts(Around)
		isReplaced := slices.ContainsFunc(successors, func(f *Fact) bool {
			// Consul's autopilot removes a server that is cut off, and adds it again when it is back.
			isBack := slices.ContainsFunc(Between(h.FactsAbout[f.About.Index], -Forever, f.At), WithSign(model.MemberRemoved))
			return f.About != m && !isBack
		})
		if removal.What() == evicted && !m.HasLog() {
			isReplaced = true // only an operator evicts a lost server, and its replicas are then reassigned
		}

		isMissed := slices.ContainsFunc(Between(about, removal.At-h.Timeouts(Quiet), removal.At-h.Timeouts(Around)), IsLinkError)
		hasLeft := !s.IsOpen() || !m.HasLog() && h.HasLeaderSince(removal.At)
		leftHealthy := hasLeft && !isMissed
		if !isReplaced && !isStopped && !leftHealthy {
			continue
		}
		if isStopped {
			s.From = stop.At
		}

		h.Retirements[m.Index] = s
		if s.IsOpen() {
			h.FinalStop[m.Index] = nil
		}

		for _, f := range Between(h.FactsBy[m.Index], removal.At, s.To-h.Timeouts(Missed)) {
			f.View = NoView // a removed member's view of the leader is irrelevant
		}
	}
}

// isAddition reports whether a line shows a member being added to a running cluster, either explicitly or as the first
// mention of a node right after a new configuration.
func (h *History) isAddition(f *Fact) bool {
	if !f.IsAboutPeer() {
		return false
	}
	isNew := f.Sign == model.NamesPeer && h.FactsAbout[f.About.Index][0].At == f.At &&
		slices.ContainsFunc(Between(h.FactsBy[f.By.Index], f.At-h.Timeouts(AtOnce), f.At), func(x *Fact) bool {
			return x.Sign == model.Membership && x.Has(model.HasConfig)
		})
	return (isNew || f.Sign == model.MemberAdded) && !h.isDuringStartup(f)
}

// evicted is the What of a removal that an operator forces on a group without a quorum.
const evicted = "evicted"

// IsEvicted reports whether m was removed in that way, and has not responded since.
func (h *History) IsEvicted(m *Member) bool {
	s := h.Retirements[m.Index]
	return s != nil && s.IsOpen() && s.First.What() == evicted && !h.IsConnectedSince(m, s.From)
}

// IsRetired reports whether m had been removed on purpose at the given time. m may be nil.
func (h *History) IsRetired(m *Member, at model.Stamp) bool {
	if m == nil || h.Retirements[m.Index] == nil {
		return false
	}
	s := h.Retirements[m.Index]
	return s.From-h.Timeouts(Around) <= at && at <= s.To
}

// isDuringStartup reports whether a line was logged before its process had known a leader for a while. Membership changes
// logged then are replayed from the stored log, or bootstrap the cluster.
func (h *History) isDuringStartup(f *Fact) bool {
	runs := Between(h.Runs[f.By.Index], -Forever, f.At)
	if len(runs) == 0 {
		return false
	}
	start := runs[len(runs)-1].At
	knows := h.KnewLeaderAt[f.By.Index]
	i, _ := slices.BinarySearch(knows, start)
	return f.At <= start+h.Timeouts(Quiet) && (i == len(knows) || f.At <= knows[i]+h.Timeouts(Missed))
}
