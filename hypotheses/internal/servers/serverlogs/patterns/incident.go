package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// An incident is a sequence of errors without a long gap. Each of them is attributed to one suspect.
type incident struct {
	*history.History
	From, To    model.Stamp
	Errors      []*history.Fact
	events      []*history.Fact                              // all facts of the period, not only errors
	errorsBy    [][]*history.Fact                            // by member: the errors that it logged
	links       []map[*history.Member]bool                   // by member: the peers with which it has a failed link, in either direction
	missedBy    map[*history.Member]map[*history.Member]bool // by member: the peers that report losing it
	isolated    [][]*history.Span                            // by member: when it had no leader while another member had one
	refused     map[*history.Member]bool                     // the members that refuse connections
	errorsOf    map[*history.Member][]*history.Fact          // by suspect
	OutagesNear []*history.Span                              // the outages that overlap it
	IsLast      bool                                         // nothing follows it
	isTentative bool                                         // weak evidence is accepted, and causes are reported as possible
	frozen      []*history.Member                            // the voters that appear frozen; nil until computed
	splits      []split                                      // nil until computed
	observed    map[observationKey][]*history.Fact           // cache for Observe

	table *members.Logs // how the logs end
}

// isFailure reports whether a line is an error other than a cancellation.
func isFailure(f *history.Fact) bool {
	return f.IsErrorLine() && f.Trouble != model.Cancelled
}

// isLostContact reports whether a line shows a link error or a lost leader.
func isLostContact(f *history.Fact) bool {
	return history.IsLink[f.Sign] || f.Sign == model.LeaderLost
}

// findIncidents splits the errors into incidents at long error-free gaps that no outage spans.
func findIncidents(h *history.History, table *members.Logs) []*incident {
	abnormal := map[*history.Fact]bool{} // leader changes that count as errors
	for _, c := range h.Changes {
		abnormal[c.Line] = abnormal[c.Line] || c.IsRapid || c.IsLearnedLate
	}

	var list []*incident
	var part []*history.Fact
	until := model.Stamp(0)
	cut := func() {
		if len(part) > 0 {
			list = append(list, newIncident(h, table, part, until))
		}
		part = nil
	}

	covered := model.Stamp(0) // the latest end of the outages so far
	next := 0
	for _, f := range h.Facts {
		if f.At >= h.ShutdownAt {
			break
		}

		isError := abnormal[f] || isFailure(f) && !h.IsRoutine(f)
		if !isError && !h.IsUnplannedRestart(f) {
			continue
		}

		for next < len(h.Outages) && h.Outages[next].From < min(f.At, until+h.Timeouts(history.Quiet)) { // a later one does not span the gap
			covered = max(covered, h.Outages[next].To)
			next++
		}

		followsGap := len(part) > 0 && covered < f.At && !endsDowntime(h, part, f)
		if followsGap && (h.SeparatesIncidents(f.At-until) || isOfOtherPeer(h, part, until, f)) {
			cut()
		}
		if len(part) == 0 {
			until = f.End
		}
		part, until = append(part, f), max(until, f.End)
	}

	cut()
	if n := len(list); n > 0 {
		list[n-1].IsLast = true
	}
	return list
}

// endsDowntime reports whether f restarts a process whose exit is the last error of part. The gap has no errors because that
// process was down. After a longer gap, the exit is not given as the cause of the restart either.
func endsDowntime(h *history.History, part []*history.Fact, f *history.Fact) bool {
	exit := part[len(part)-1]
	if !f.BeginsRun || exit.Sign != model.Died || exit.By != f.By {
		return false
	}

	startsBetween := history.Between(h.Runs[f.By.Index], exit.End+1, f.At-1)
	return len(startsBetween) == 0 && f.At-exit.End <= h.Timeouts(history.LongQuiet)
}

// isOfOtherPeer reports whether an error begins another fault than the errors of part, which end at until: it follows a quiet
// period, those were about other peers, and each of them has been reached again. The gap alone decides only if the timeout is known.
func isOfOtherPeer(h *history.History, part []*history.Fact, until model.Stamp, f *history.Fact) bool {
	isLinkError := func(x *history.Fact) bool { return history.IsLink[x.Sign] && x.IsAboutPeer() }
	if !h.HasStamps || !f.IsAboutPeer() || f.At-until <= h.Timeouts(history.Missed) {
		return false
	}

	// Refused connections that end within an election timeout, as when a member joins, are no incident of their own.
	if part[0].Trouble == model.Refused && until-part[0].At < h.Timeouts(1) {
		return false
	}

	return slices.ContainsFunc(part, isLinkError) && !slices.ContainsFunc(part, func(x *history.Fact) bool {
		if !isLinkError(x) {
			return false
		}

		// A call that began before the peer was back may fail just after that.
		isReached := len(history.Between(h.Reached[x.About.Index], x.End-h.Timeouts(history.Around), f.At)) > 0
		return x.About == f.About || x.By == f.About || !isReached
	})
}

// findFinalIncident returns the errors since the leader was lost, if the logs end without one. If members are still
// leaderless, startup and shutdown errors count too, since no recovery followed them.
func findFinalIncident(h *history.History, table *members.Logs) *incident {
	stuck := table.Present("").Outage
	led := h.HasKnownLeader("")
	if len(stuck) == 0 && led {
		return nil
	}

	from := model.Stamp(0)
	if led {
		from = history.Forever
		for _, s := range stuck {
			from = min(from, s.From-h.Timeouts(history.Around))
		}
	}

	list := generic.Filter(h.Facts, func(f *history.Fact) bool {
		if f.End < from || f.At >= h.ShutdownAt || !isFailure(f) {
			return false
		}
		return len(stuck) > 0 && !h.IsBeforeFirstLink(f) || !h.IsRoutine(f)
	})

	if len(list) == 0 {
		return nil
	}

	c := newIncident(h, table, list, h.End)
	c.IsLast, c.isTentative = true, true
	return c
}

// changesNear returns the leader changes during the incident, with a margin on both sides.
func (c *incident) changesNear() []*history.LeaderChange {
	return c.ChangesBetween(c.From-c.Timeouts(history.Around), c.To+c.Timeouts(history.Around))
}

func (c *incident) hasUnexplainedChange() bool {
	return slices.ContainsFunc(c.changesNear(), func(x *history.LeaderChange) bool { return x.IsUnexplained })
}

func newIncident(h *history.History, table *members.Logs, errs []*history.Fact, until model.Stamp) *incident {
	n := len(h.Members)
	c := &incident{
		History: h, Errors: errs, From: errs[0].At, To: until,
		errorsBy: make([][]*history.Fact, n), errorsOf: map[*history.Member][]*history.Fact{},
		links: make([]map[*history.Member]bool, n), missedBy: map[*history.Member]map[*history.Member]bool{},
		isolated: make([][]*history.Span, n), table: table,
		refused: map[*history.Member]bool{}, observed: map[observationKey][]*history.Fact{},
	}

	a := h.Timeouts(history.Around)
	c.events = history.Between(h.Facts, c.From-a, c.To+a)
	for _, f := range errs {
		c.errorsBy[f.By.Index] = append(c.errorsBy[f.By.Index], f)
		if f.Trouble == model.Refused && f.About != nil {
			c.refused[f.About] = true
		}

		if f.IsAboutPeer() && isLostContact(f) && !history.IsIdentity[f.Trouble] {
			if c.missedBy[f.About] == nil {
				c.missedBy[f.About] = map[*history.Member]bool{}
			}
			c.missedBy[f.About][f.By] = true
			for _, p := range [][2]*history.Member{{f.By, f.About}, {f.About, f.By}} {
				if c.links[p[0].Index] == nil {
					c.links[p[0].Index] = map[*history.Member]bool{}
				}
				c.links[p[0].Index][p[1]] = true
			}
		}
	}

	c.OutagesNear = h.OutageIndex.Touching(c.From-a, c.To+a)
	for _, m := range h.Members {
		if !m.HasLog() {
			continue
		}
		for _, s := range h.LeaderlessIndex[m.Index].Touching(c.From-a, c.To+a) {
			if c.isIsolated(m, s) {
				c.isolated[m.Index] = append(c.isolated[m.Index], s)
			}
		}
	}

	for _, f := range errs {
		s := c.findSuspect(f)
		c.errorsOf[s] = append(c.errorsOf[s], f)
	}
	return c
}

// isIsolated reports whether another member had a leader during a leaderless span of m, for longer than an election takes.
func (c *incident) isIsolated(m *history.Member, s *history.Span) bool {
	l := c.Groups[s.Group]
	end := min(s.To, c.ActiveUntil())
	wait := c.Timeouts(history.Missed)
	if !c.IsTimeoutKnown {
		wait = c.Timeouts(2) // the longest wait for a leader, without a margin: installations shorten the default
	}

	isLed := func(gaps []*history.Span, from, to model.Stamp) bool {
		return to-from-history.Covered(gaps, from, to) > wait
	}
	if !isLed(l.OutageIndex.Touching(s.From, end), s.From, end) {
		return false
	}

	for _, n := range c.Members {
		from, to := max(s.From, n.FirstLineAt()), min(end, n.LastLineAt()+wait)
		if n != m && isLed(l.LeaderlessTouching(n, from, to), from, to) {
			return true
		}
	}
	return false
}

// findSuspect returns the member that an error is attributed to, or nil for a link error with an unknown peer. Of the two
// ends of a failed link, it prefers the one whose log ends, then the one with more failed links, then the one that is
// isolated, and finally the peer.
func (c *incident) findSuspect(f *history.Fact) *history.Member {
	concernsPeer := isLostContact(f) || history.IsPeerError[f.Sign] || history.IsRefusal[f.Sign]
	switch {
	case (history.IsLink[f.Sign] || f.Sign == model.SnapshotSendFailed) && f.About == nil:
		return nil
	case !concernsPeer || !f.IsAboutPeer() || f.IsOwnRefusal():
		return f.By
	case c.refused[f.About] || history.IsPeerError[f.Sign] || f.Trouble == model.NameUnknown:
		return f.About
	case len(c.missedBy[f.About]) == 1 && len(c.links[f.By.Index]) > 1 && len(c.missedBy[f.By]) > 1:
		return f.By // a follower that only this node misses has nothing to log
	case c.hasFallenSilent(f.About) != c.hasFallenSilent(f.By):
		if c.hasFallenSilent(f.About) {
			return f.About
		}
		return f.By
	}

	by, of := len(c.links[f.By.Index]), len(c.links[f.About.Index])
	if by != of {
		if by > of {
			return f.By
		}
		return f.About
	}

	if len(c.isolated[f.By.Index]) > 0 && len(c.isolated[f.About.Index]) == 0 {
		return f.By
	}
	return f.About
}

// hasFallenSilent reports whether the log of m ends, without a shutdown, at the start of a long incident. The silence counts
// only if a running process would have been noticed: it normally logs link changes, or a leader lost its quorum.
func (c *incident) hasFallenSilent(m *history.Member) bool {
	isComparable := c.IsAligned && m.HasLog()
	endsEarly := m.LastLineAt() < c.From+c.Timeouts(history.Around) && c.To-m.LastLineAt() > c.Timeouts(history.Missed)
	if !isComparable || !endsEarly || c.FinalStop[m.Index] != nil {
		return false
	}
	return slices.ContainsFunc(c.FactsBy[m.Index], history.IsAboutLink) ||
		slices.ContainsFunc(c.Errors, func(f *history.Fact) bool { return f.Sign == model.QuorumLost && f.By != m })
}

// ownLines returns the matching errors that m logged, or those of all members if m is nil.
func (c *incident) ownLines(m *history.Member, match func(*history.Fact) bool) []*history.Fact {
	list := c.Errors
	if m != nil {
		list = c.errorsBy[m.Index]
	}
	return generic.Filter(list, match)
}

// attributedTo returns the errors whose suspect is m, or all errors if m is nil.
func (c *incident) attributedTo(m *history.Member) []*history.Fact {
	if m == nil {
		return c.Errors
	}
	return c.errorsOf[m]
}

// linesAbout returns the matching errors that peers logged about the suspect m, or all of them if m is nil.
func (c *incident) linesAbout(m *history.Member, match func(*history.Fact) bool) []*history.Fact {
	return generic.Filter(c.attributedTo(m), func(f *history.Fact) bool {
		isFromPeer := m == nil || f.About == m && f.By != m
		return isFromPeer && match(f)
	})
}
