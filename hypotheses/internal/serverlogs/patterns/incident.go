package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// An Incident is trouble that belongs together. Each line of it makes one node
// suspect.
type Incident struct {
	*history.History
	From, To    raftdiag.Stamp
	Troubles    []*history.Fact
	events      []*history.Fact // all lines of that time
	troublesBy  [][]*history.Fact
	links       []map[*history.Member]bool
	missedBy    map[*history.Member]map[*history.Member]bool // by member: who has trouble with the link to it
	apart       [][]*history.Span
	refused     map[*history.Member]bool
	troublesOf  map[*history.Member][]*history.Fact // by suspect
	OutagesNear []*history.Span                     // outages that touch it
	IsLast      bool                                // nothing follows it
	isQuestion  bool                                // its lines name no cause for sure: what they fit is asked
	frozen      []*history.Member                   // voters that stood still; nil until it was observed
	observed    map[observationKey][]*history.Fact  // what was observed

	apartAtEnd map[*history.Member]bool // what IsStillApart has found
}

// findIncidents cuts the trouble where the group was quiet.
func findIncidents(h *history.History) []*Incident {
	odd := map[*history.Fact]bool{} // leader changes that are trouble themselves
	for _, c := range h.Changes {
		odd[c.Line] = odd[c.Line] || c.IsRapid || c.IsLearnedLate
	}
	var list []*Incident
	var part []*history.Fact
	until := raftdiag.Stamp(0)
	cut := func() {
		if len(part) > 0 {
			list = append(list, newIncident(h, part, until))
		}
		part = nil
	}
	covered := raftdiag.Stamp(0) // until when the outages that have begun last
	next := 0
	for _, f := range h.Facts {
		if f.At >= h.ShutdownAt {
			break
		}
		if !odd[f] && (f.Trouble == raftdiag.Cancelled || !history.IsError[f.Sign] || h.IsRoutine(f)) && !h.IsUnplannedRestart(f) {
			continue
		}
		for next < len(h.Outages) && h.Outages[next].From < min(f.At, until+h.Timeouts(history.Quiet)) { // a later one does not span the calm
			covered = max(covered, h.Outages[next].To)
			next++
		}
		if len(part) > 0 && h.SeparatesIncidents(f.At-until) && covered < f.At {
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

// findFinalIncident returns the trouble since the last leader was known, where none is known at
// the end of the logs: no recovery follows it, so none of it is routine.
func findFinalIncident(h *history.History) *Incident {
	stuck, _ := h.LeaderlessAtEnd("")
	led := h.HasKnownLeader("")
	if len(stuck) == 0 && led {
		return nil
	}
	from := raftdiag.Stamp(0)
	if led {
		from = history.Forever
		for _, s := range stuck {
			from = min(from, s.From-h.Timeouts(history.Around))
		}
	}
	list := generic.Filter(h.Facts, func(f *history.Fact) bool {
		return f.End >= from && f.At < h.ShutdownAt && history.IsError[f.Sign] && f.Trouble != raftdiag.Cancelled &&
			(len(stuck) > 0 && !h.IsBeforeFirstLink(f) || !h.IsRoutine(f))
	})
	if len(list) == 0 {
		return nil
	}
	c := newIncident(h, list, h.End)
	c.IsLast, c.isQuestion = true, true
	return c
}

// hasUnexplainedChange reports whether leadership changed and no line says why.
func (c *Incident) hasUnexplainedChange() bool {
	return slices.ContainsFunc(c.ChangesBetween(c.From-c.Timeouts(history.Around), c.To+c.Timeouts(history.Around)), func(x *history.LeaderChange) bool { return x.IsUnexplained })
}

func newIncident(h *history.History, troubles []*history.Fact, until raftdiag.Stamp) *Incident {
	c := &Incident{History: h, Troubles: troubles, From: troubles[0].At, To: until, refused: map[*history.Member]bool{}, missedBy: map[*history.Member]map[*history.Member]bool{}, troublesOf: map[*history.Member][]*history.Fact{}, observed: map[observationKey][]*history.Fact{},
		apartAtEnd: map[*history.Member]bool{}, troublesBy: make([][]*history.Fact, len(h.Members)), links: make([]map[*history.Member]bool, len(h.Members)), apart: make([][]*history.Span, len(h.Members))}
	a := h.Timeouts(history.Around)
	c.events = history.Between(h.Facts, c.From-a, c.To+a)
	for _, f := range troubles {
		c.troublesBy[f.By.Index] = append(c.troublesBy[f.By.Index], f)
		if f.Trouble == raftdiag.Refused && f.About != nil {
			c.refused[f.About] = true
		}
		if f.About != nil && f.About != f.By && (history.IsLink[f.Sign] || f.Sign == raftdiag.LeaderLost) && !history.IsIdentity[f.Trouble] {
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
			if c.isAlone(m, s) {
				c.apart[m.Index] = append(c.apart[m.Index], s)
			}
		}
	}
	for _, f := range troubles {
		s := c.findSuspect(f)
		c.troublesOf[s] = append(c.troublesOf[s], f)
	}
	return c
}

// isAlone reports whether a member knew no leader while another had one, for
// longer than a node waits.
func (c *Incident) isAlone(m *history.Member, s *history.Span) bool {
	l := c.Groups[s.Group]
	end := min(s.To, c.End, c.ShutdownAt)
	wait := c.Timeouts(history.Missed)
	if !c.IsTimeoutKnown {
		wait = c.Timeouts(2) // the longest wait for a leader, without a margin: installations shorten the default
	}
	isLed := func(gaps []*history.Span, from, to raftdiag.Stamp) bool {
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

// findSuspect is, of two nodes whose link is in trouble, the one with more links in
// trouble; else the one that knows no leader while others do; else the one
// spoken of. It is nil where a line does not say whose link it is.
func (c *Incident) findSuspect(f *history.Fact) *history.Member {
	link := history.IsLink[f.Sign]
	switch {
	case link && f.About == nil:
		return nil
	case f.About == nil || f.About == f.By || f.IsOwnRefusal() || !link && !history.IsPeerError[f.Sign] && !history.IsRefusal[f.Sign] && f.Sign != raftdiag.LeaderLost:
		return f.By
	case c.refused[f.About] || history.IsPeerError[f.Sign] || f.Trouble == raftdiag.NameUnknown:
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
	if len(c.apart[f.By.Index]) > 0 && len(c.apart[f.About.Index]) == 0 {
		return f.By
	}
	return f.About
}

// hasFallenSilent reports whether a log ends when the trouble begins, though the trouble
// lasts: a process that runs would miss the others too, if its log tells of links,
// and would answer a leader, which counts the answers.
func (c *Incident) hasFallenSilent(m *history.Member) bool {
	if !c.IsAligned || !m.HasLog() || m.LastLineAt() >= c.From+c.Timeouts(history.Around) || c.To-m.LastLineAt() <= c.Timeouts(history.Missed) || c.FinalStop[m.Index] != nil {
		return false
	}
	return slices.ContainsFunc(c.FactsBy[m.Index], history.IsAboutLink) ||
		slices.ContainsFunc(c.Troubles, func(f *history.Fact) bool { return f.Sign == raftdiag.QuorumLost && f.By != m })
}

// OwnLines returns what a member says of itself; what all say of themselves if it is nil.
func (c *Incident) OwnLines(m *history.Member, take func(*history.Fact) bool) []*history.Fact {
	list := c.Troubles
	if m != nil {
		list = c.troublesBy[m.Index]
	}
	return generic.Filter(list, take)
}

// linesAbout returns what others say of a member that is the suspect.
func (c *Incident) linesAbout(m *history.Member, take func(*history.Fact) bool) []*history.Fact {
	list := c.Troubles
	if m != nil {
		list = c.troublesOf[m]
	}
	return generic.Filter(list, func(f *history.Fact) bool { return (m == nil || f.About == m && f.By != m) && take(f) })
}
