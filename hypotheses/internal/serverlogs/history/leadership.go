package history

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
)

// retractOwnFounding takes back that a node leads in its first terms if it follows another in term 1
// later: it founded a group of its own, and gave that up to join this one.
func retractOwnFounding(said []*Fact) {
	founded := map[string][]*Fact{}
	for _, f := range said {
		switch {
		case f.Term >= Repeated || !f.Has(raftdiag.HasTerm):
		case f.View == Leads:
			founded[f.Group] = append(founded[f.Group], f)
		case f.View == KnowsLeader && f.Term == 1:
			for _, x := range founded[f.Group] {
				x.View = NoView
			}
			delete(founded, f.Group)
		}
	}
}

// ensureGroup returns the leadership of a group, which it adds if it is new.
func (h *History) ensureGroup(name string) *Leadership {
	l := h.Groups[name]
	if l == nil {
		l = &Leadership{Group: name, Leaderless: map[*Member][]*Span{}, OpenLeaderless: map[*Member]*Span{}, LeaderlessUntil: map[*Member]raftdiag.Stamp{}, LastViewAt: map[*Member]raftdiag.Stamp{}, transferAt: -Forever, LeaderOfTerm: map[raftdiag.Term]*Member{}}
		h.Groups[name] = l
		h.GroupNames = append(h.GroupNames, name)
	}
	return l
}

// findLeaderships finds the leader changes, the times in which a group has no leader,
// and those in which a node knows none.
func (h *History) findLeaderships() {
	young := map[*Member]bool{}
	alone := map[*Member]bool{}  // its own lines list it as the only voter
	forced := map[*Member]bool{} // it has dropped the other members, and the group goes on with it
	for _, f := range h.Facts {
		if f.At >= h.ShutdownAt {
			break
		}
		m, v := f.By, f.View
		forced[m] = forced[m] || f.IsForcedStart()
		if f.HasSign(raftdiag.StartedUp, raftdiag.Membership) {
			if list, size := h.ListedVoters(f); size > 0 {
				alone[m] = size == 1 && !forced[m] && !slices.ContainsFunc(list, func(n *Member) bool { return n != m && len(m.Aliases) > 0 })
			}
		}
		if l := h.Groups[f.Group]; f.Sign == raftdiag.LogConflict && f.What() == "" && l != nil && l.Leader != nil && l.OpenOutage == nil {
			if s := l.OpenLeaderless[m]; s != nil && len(l.Changes) > 0 && l.Changes[len(l.Changes)-1].Line.Seq > s.First.Seq {
				l.endLeaderless(m, f) // the entries of a leader that was elected since replace its own
			}
		}
		if v == NoView && !f.BeginsRun && f.Sign != raftdiag.TransferBegun {
			continue
		}
		l := h.ensureGroup(f.Group)
		if alone[m] && l.Leader != nil && l.Leader != m {
			if v == Leads {
				l.endLeaderless(m, f)
			}
			continue // it is a group of its own
		}
		h.endSpansAtGap(l, f)
		if f.Sign == raftdiag.TransferBegun {
			l.transferAt = f.At
		}
		if f.BeginsRun {
			for _, x := range h.Groups {
				h.endSpansAtGap(x, f)
				x.endLeaderless(m, f)
			}
			// A new run knows nothing yet. ovsdb-server prints its start after its first election.
			young[m] = l.LastNamed == nil || l.LastNamed.By != m || l.LastNamed.View != Leads || l.LastNamed.At != f.At
		} else if v == Leads || v == KnowsLeader || v == Leaderless {
			delete(young, m)
		}
		if v == Yields { // a candidate yields to somebody; a leader that steps down knows nobody yet
			lost := l.OpenLeaderless[m]
			switch {
			case young[m]:
				v = NoView
			case l.Leader == m || l.Leader == nil && h.seemsToLead(f):
				v, l.Leader = Leaderless, m
			case lost != nil && lost.First.Sign != raftdiag.QuorumLost:
				v = KnowsLeader
				if namesLeader := f.Symptom != nil && len(f.Symptom.Peer) > 0; !namesLeader && !l.isNamedSince(lost.From-h.Timeouts(Around)) {
					l.LastYield = f
				}
			default:
				v = NoView
			}
		}
		if v == Leaderless {
			h.markLateLoss(l, f)
		}
		if v == Leaderless && l.isBeforeLastChange(f) {
			continue
		}
		l.LastViewAt[m] = f.At
		switch v {
		case Leads, KnowsLeader:
			l.HasKnownLeader = true
			if f.View != Yields {
				if v == Leads || f.Sign == raftdiag.LeaderKnown && f.About != nil {
					h.addRestartOutage(l, f)
				}
				l.LastNamed, l.LastYield = f, nil
			}
			l.endLeaderless(m, f)
			x := f.About
			if v == Leads {
				x = m
			} else if f.HasSign(raftdiag.VoteIgnored, raftdiag.SnapshotApplied, raftdiag.ApplyBehind) {
				x = nil
			}
			if h.isOutdated(l, f) {
				x = nil
			}
			if x != nil && (x != l.Leader || l.OpenOutage != nil) {
				h.addChange(l, f, x)
			}
		case Leaderless:
			h.noteImpliedLeader(l, f)
			h.beginLeaderless(l, f)
		}
	}
	for _, name := range h.GroupNames {
		l := h.Groups[name]
		h.markOrdinaryChanges(l)
		for _, c := range l.ListSuccessions() {
			if !c.IsPlanned {
				l.Elections = append(l.Elections, c.Line)
			}
		}
		l.OutageIndex = indexSpans(l.Outages)
	}
	h.Outages = slices.DeleteFunc(h.Outages, func(s *Span) bool { return h.Groups[s.Group].IsMixed })
	h.Changes = slices.DeleteFunc(h.Changes, func(c *LeaderChange) bool { return h.Groups[c.Group].IsMixed })
	for i := range h.Leaderless {
		h.Leaderless[i] = slices.DeleteFunc(h.Leaderless[i], func(s *Span) bool { return h.Groups[s.Group].IsMixed })
		h.LeaderlessIndex = append(h.LeaderlessIndex, indexSpans(h.Leaderless[i]))
	}
	h.OutageIndex = indexSpans(h.Outages)
}

// beginLeaderless notes that a member knows no leader.
func (h *History) beginLeaderless(l *Leadership, f *Fact) {
	m := f.By
	if l.OpenLeaderless[m] == nil {
		s := &Span{From: f.At, To: Forever, First: f, Group: l.Group}
		l.OpenLeaderless[m] = s
		l.Leaderless[m] = append(l.Leaderless[m], s)
		h.Leaderless[m.Index] = append(h.Leaderless[m.Index], s)
	}
	l.LeaderlessUntil[m] = f.End
	switch {
	case l.Leader != nil:
	case f.Sign == raftdiag.QuorumLost:
		l.Leader = m // only a leader says so
	case f.NamesLostLeader():
		l.Leader, l.HasKnownLeader = f.About, true
		h.FirstLeaderAt = min(h.FirstLeaderAt, f.At-h.Timeout)
	}
	if l.OpenOutage != nil || l.Leader == nil {
		return
	}
	many := 0
	for n := range l.OpenLeaderless {
		if f.At-l.LeaderlessUntil[n] <= h.Timeouts(Missed) { // who knows none says so again
			many++
		}
	}
	if m == l.Leader || many >= h.Quorum(l.Group) {
		l.OpenOutage = &Span{From: f.At, To: Forever, First: f, Group: l.Group, OldLeader: l.Leader, IsUnplanned: !h.IsPlannedHandover(l, f.At), Deposer: h.findDeposer(l, f)}
		for _, n := range h.Members { // who missed the leader before it restarted has had none since then
			if s := l.OpenLeaderless[n]; s != nil && s.From < l.OpenOutage.From && h.isDownSince(l.Leader, s.From, f.At) {
				l.OpenOutage.From, l.OpenOutage.First = s.From, s.First
			}
		}
		h.Outages = append(h.Outages, l.OpenOutage)
		l.Outages = append(l.Outages, l.OpenOutage)
	}
}

// endSpansAtGap ends the times without a leader at their last line, if the next comes long after
// it and the nodes did not run in between: one stops or starts, or its campaigns cease.
func (h *History) endSpansAtGap(l *Leadership, next *Fact) {
	if len(l.OpenLeaderless) == 0 || !h.HasStamps {
		return
	}
	from, last := Forever, -Forever
	for m, s := range l.OpenLeaderless {
		from, last = min(from, s.From), max(last, l.LeaderlessUntil[m])
	}
	if next.At-last <= h.Timeouts(LongQuiet) || !(next.BeginsRun && l.OpenLeaderless[next.By] != nil) && (!l.HasKnownLeader || !h.HasRepeatedCampaigns(&Span{From: from, To: last})) &&
		!slices.ContainsFunc(Between(h.Facts, last-h.Timeouts(Quiet), last+h.Timeouts(Quiet)), WithSign(raftdiag.ShuttingDown, raftdiag.Died)) {
		return
	}
	for m, s := range l.OpenLeaderless {
		l.endLeaderless(m, next)
		s.To = l.LeaderlessUntil[m]
	}
	if o := l.OpenOutage; o != nil {
		o.To, o.Last, l.OpenOutage = max(last, o.From), next, nil
	}
}

// noteImpliedLeader ends the times without a leader before a campaign that prints how long it waited, if the
// terms since the last one are far too few for the time between them: without a leader, each wait brings a term.
func (h *History) noteImpliedLeader(l *Leadership, f *Fact) {
	if f.Sign != raftdiag.CampaignBegun || !f.Has(raftdiag.HasTerm) {
		return
	}
	before, wait := l.lastCampaign, raftdiag.Stamp(f.Duration)
	l.lastCampaign = f
	if before == nil || wait == 0 || l.HasKnownLeader || !h.HasStamps || f.Term <= before.Term || h.StartsAgain(f.By, before.At) ||
		float64(f.At-before.End) <= Missed*float64(wait)*float64(f.Term-before.Term) {
		return
	}
	l.Elections = append(l.Elections, f)
	for m := range l.OpenLeaderless {
		l.endLeaderless(m, f)
	}
}

// ListSuccessions returns the changes in which one leader replaces another.
func (l *Leadership) ListSuccessions() []*LeaderChange {
	return generic.Filter(l.Changes, func(c *LeaderChange) bool { return c.Old != nil && c.Old != c.New })
}

// isNamedSince reports whether a line has told of a leader outright since a moment.
func (l *Leadership) isNamedSince(at raftdiag.Stamp) bool {
	return l.LastNamed != nil && l.LastNamed.End >= at
}

// endLeaderless ends the time in which a member knows no leader.
func (l *Leadership) endLeaderless(m *Member, f *Fact) {
	if s := l.OpenLeaderless[m]; s != nil {
		s.To, s.Last = f.At, f
		delete(l.OpenLeaderless, m)
	}
}

// addChange notes that a member leads from here on.
func (h *History) addChange(l *Leadership, f *Fact, x *Member) {
	h.FirstLeaderAt = min(h.FirstLeaderAt, f.At)
	c := &LeaderChange{At: f.At, IsPlanned: h.IsPlannedHandover(l, f.At), Line: f, Group: l.Group, Old: l.Leader, New: x}
	if f.Has(raftdiag.HasTerm) && f.Term != 0 {
		c.Term = f.Term
		if old := l.LeaderOfTerm[f.Term]; old != nil && old != x {
			l.IsMixed = true
		} else {
			l.LeaderOfTerm[f.Term] = x
		}
	}
	kept := l.Leader != nil && h.keepsLeading(l.Leader, f.At)
	bad := func(s *Span) bool {
		return s.First.HasSign(raftdiag.LeaderLost, raftdiag.QuorumLost, raftdiag.CampaignBegun) || s.First.Sign == raftdiag.RoleTaken && kept
	}
	var missing []*Span
	for _, m := range h.Members {
		if s := l.OpenLeaderless[m]; s != nil && bad(s) {
			missing = append(missing, s)
		}
	}
	if own := l.Leaderless[f.By]; len(own) > 0 {
		if s := own[len(own)-1]; s.To == f.At && bad(s) {
			missing = append(missing, s)
		}
	}
	c.IsUnplanned = len(missing) > 0 && !h.IsPlannedHandover(l, f.At)
	switch {
	case l.OpenOutage != nil:
		o := l.OpenOutage
		l.OpenOutage = nil
		o.To, o.Last = f.At, f
		o.IsUnplanned = o.IsUnplanned && (len(missing) > 0 || f.At-o.From > h.Timeouts(AtOnce)) // else it was handed over
	case l.Leader != nil && l.Leader != x && c.IsUnplanned: // nobody campaigns before it missed its leader for a timeout
		o := &Span{From: missing[0].From, To: f.At, First: missing[0].First, Last: f, Group: l.Group, OldLeader: l.Leader, IsUnplanned: true}
		for _, s := range missing {
			o.From = min(o.From, s.From)
		}
		o.From -= h.Timeout
		h.Outages = append(h.Outages, o)
		l.Outages = append(l.Outages, o)
	case l.Leader != nil && l.Leader != x && !h.IsPlannedHandover(l, f.At):
		o := &Span{From: f.At - h.Timeout, To: f.At, First: f, Last: f, Group: l.Group, OldLeader: l.Leader, IsUnplanned: true}
		if broken := h.findLeaderFailure(l, f.At); broken != nil {
			o.From, o.First = broken.At, broken
		}
		if lost := h.findLateDisconnect(l, f.At); lost != nil && o.First == f {
			c.IsLearnedLate, c.LearnedAt = true, lost.At
		}
		if c.IsUnplanned = o.First != f || c.IsLearnedLate; c.IsUnplanned {
			h.Outages = append(h.Outages, o)
			l.Outages = append(l.Outages, o)
		}
	}
	if l.Leader != x && !c.IsUnplanned && len(l.Changes) > 0 {
		last := l.Changes[len(l.Changes)-1]
		c.IsRapid = f.At-last.At < h.Timeouts(Missed) && !h.isStoppingAt(l.Leader, f.At) // a rolling restart may be quick
		if !h.HasStamps {                                                                // nothing shows how soon it came, so repeated changes count, and one requested transfer does not
			c.IsRapid = last.Old != nil || c.IsRapid && !h.IsPlannedHandover(l, f.At)
		}
	}
	if old := l.Leader; old != nil && old != x && !old.HasLog() && !c.IsUnplanned && !h.IsPlannedHandover(l, f.At) {
		mentioned := Between(h.FactsAbout[old.Index], f.At, Forever)
		c.IsUnexplained = f.By == x && slices.ContainsFunc(Between(h.Campaigns[x.Index], f.At-h.Timeouts(Around), f.At), func(f *Fact) bool { return f.Group == l.Group }) &&
			len(mentioned) == 0
	}
	l.endLeaderless(x, f) // others follow it, though its own log may end before it says so
	if s := l.OpenLeaderless[c.Old]; s != nil && s.First.View == Yields && f.At-s.From <= h.Timeouts(AtOnce) && l.LeaderlessUntil[c.Old] == s.First.End {
		l.endLeaderless(c.Old, f) // it stepped down for its successor, and not all logs name a new leader
	}
	l.Changes = append(l.Changes, c)
	h.Changes = append(h.Changes, c)
	l.Leader = x
}

// keepsLeading reports whether a leader's log, which tells when it yields, does not when
// another is elected: then it did not hand over.
func (h *History) keepsLeading(m *Member, at raftdiag.Stamp) bool {
	said := h.FactsBy[m.Index]
	tells, known := h.logsYields[m]
	if !known {
		if h.logsYields == nil {
			h.logsYields = map[*Member]bool{}
		}
		tells = slices.ContainsFunc(said, func(f *Fact) bool { return f.View == Yields })
		h.logsYields[m] = tells
	}
	return tells && m.HasLog() && m.FirstLineAt() < at &&
		!slices.ContainsFunc(Between(said, at-h.Timeouts(Missed), at+h.Timeouts(AtOnce)), func(f *Fact) bool { return f.View == Yields || f.View == KnowsLeader })
}

// findLeaderFailure returns the first line since the last leader change, and not long before a
// moment, by which the leader fails or another cannot reach it. That its connections
// were closed or are refused also follows an orderly stop.
func (h *History) findLeaderFailure(l *Leadership, at raftdiag.Stamp) *Fact {
	since := at - h.Timeouts(Quiet)
	if n := len(l.Changes); n > 0 {
		since = max(since, l.Changes[n-1].At+h.Timeouts(AtOnce))
	}
	first := func(list []*Fact) *Fact {
		if list = Between(list, since, at); len(list) > 0 {
			return list[0]
		}
		return nil
	}
	own, others := first(h.StorageFailures[l.Leader.Index]), first(h.Unreached[l.Leader.Index])
	if own == nil || others != nil && others.Seq < own.Seq {
		return others
	}
	return own
}

// findLateDisconnect returns the line with which another node gives up its connection to a leader, whose log has said
// nothing of its successor until then: the transport waits longer than Raft does.
func (h *History) findLateDisconnect(l *Leadership, at raftdiag.Stamp) *Fact {
	later := Between(h.Disconnects[l.Leader.Index], at, Forever)
	if len(later) == 0 || !l.Leader.HasLog() || l.Leader.FirstLineAt() > at {
		return nil
	}
	if slices.ContainsFunc(Between(h.FactsBy[l.Leader.Index], at-h.Timeouts(Around), later[0].At), func(f *Fact) bool {
		return f.Group == l.Group && f.View != NoView || f.HasSign(raftdiag.StartedUp, raftdiag.ShuttingDown)
	}) {
		return nil
	}
	return later[0]
}

// markLateLoss notes that a former leader lost its followers, or its leader, and has not said
// since its successor was elected that it knows of that: it did not hand over.
func (h *History) markLateLoss(l *Leadership, f *Fact) {
	if f.By == l.Leader || len(l.Changes) == 0 || !f.HasSign(raftdiag.QuorumLost, raftdiag.LeaderLost) {
		return
	}
	c := l.Changes[len(l.Changes)-1]
	if c.Old != f.By || c.IsUnplanned || f.At-c.At <= h.Timeouts(AtOnce) || l.LastViewAt[f.By] >= c.At || c.At-l.transferAt < h.Timeouts(Missed) || h.IsPlannedStop(c.Old, c.At) {
		return
	}
	if h.isStoppingAt(f.By, f.At) {
		return // it says so as part of an orderly stop
	}
	c.IsUnplanned, c.IsLearnedLate, c.IsRapid, c.LearnedAt = true, true, false, f.At
	h.LateLosses[f] = true
	o := &Span{From: c.At - h.Timeout, To: c.At, First: c.Line, Last: c.Line, Group: l.Group, OldLeader: c.Old, IsUnplanned: true}
	h.Outages = append(h.Outages, o)
	l.Outages = append(l.Outages, o)
}

// IsPlannedHandover reports whether a transfer or an orderly stop explains a change of leader at a
// moment.
func (h *History) IsPlannedHandover(l *Leadership, at raftdiag.Stamp) bool {
	if at-l.transferAt < h.Timeouts(Missed) || h.IsPlannedStop(l.Leader, at) {
		return true
	}
	if l.Leader == nil {
		return false
	}
	if stop := h.FinalStop[l.Leader.Index]; stop != nil && max(at-stop.At, stop.At-at) < h.Timeouts(Around) {
		return true
	}
	// A leader that is restarted may be back as a follower before the others miss it, and all may wait
	// for the first election after they were restarted together.
	list := h.PlannedStops[l.Leader.Index]
	i := sort.Search(len(list), func(i int) bool { return list[i].From > at }) - 1
	return i >= 0 && (at-list[i].From <= h.Timeouts(Missed) || at-list[i].To <= h.Timeouts(Quiet) && (len(l.Changes) == 0 || l.Changes[len(l.Changes)-1].At < list[i].From+h.Timeouts(Missed))) &&
		!slices.ContainsFunc(Between(h.FactsBy[l.Leader.Index], list[i].To, at), func(f *Fact) bool { return f.View == Leads })
}

// findDeposer returns the member whose higher term made a leader step down.
func (h *History) findDeposer(l *Leadership, f *Fact) *Member {
	if l.Leader != f.By {
		return nil
	}
	for _, x := range Between(h.FactsBy[f.By.Index], f.At-h.Timeouts(AtOnce), f.At) {
		if x.Seq <= f.Seq && x.Sign == raftdiag.HigherTermSeen && x.About != nil && x.About != f.By {
			return x.About
		}
	}
	return nil
}

// seemsToLead reports whether a node, since it last took a role, said what only leaders
// say: that followers do not answer, or answer in a newer term.
func (h *History) seemsToLead(f *Fact) bool {
	said := h.FactsBy[f.By.Index]
	at, _ := slices.BinarySearchFunc(said, f, func(a, b *Fact) int { return a.Seq - b.Seq })
	for _, x := range slices.Backward(said[:at]) {
		switch {
		case x.Group != f.Group:
		case x.Sign == raftdiag.ContactLost && x.What() == "", x.Sign == raftdiag.HigherTermSeen && (x.Type == raftdiag.MsgAppResp || x.Type == raftdiag.MsgHeartbeatResp):
			return true
		case x.HasSign(raftdiag.RoleTaken, raftdiag.LeaderKnown, raftdiag.CampaignBegun) || x.BeginsRun:
			return false
		}
	}
	return false
}
