package hypotheses

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// A set of signs or troubles.
type set [256]bool

func setOf[T ~uint8](lists ...[]T) *set {
	s := &set{}
	for _, list := range lists {
		for _, x := range list {
			s[x] = true
		}
	}
	return s
}

var (
	linkSigns = []raftdiag.Sign{raftdiag.LinkDown, raftdiag.ContactLost, raftdiag.SendDropped}
	refusals  = []raftdiag.Sign{raftdiag.PeerRefused, raftdiag.PeerRefuses}
	// Troubles that only people can mend.
	identityTroubles = []raftdiag.Trouble{raftdiag.TLSExpired, raftdiag.TLSAuthority, raftdiag.TLSHost, raftdiag.TLSOther, raftdiag.ClusterMismatch,
		raftdiag.PeerRemoved, raftdiag.AddressUnknown, raftdiag.VersionMismatch}
	// Signs of trouble that no start, stop or hand-over brings.
	fatalSigns = []raftdiag.Sign{raftdiag.Died, raftdiag.StorageBroken, raftdiag.EntriesLost, raftdiag.SelfRemoved, raftdiag.JoinFailed, raftdiag.IDConflict,
		raftdiag.QuotaExceeded, raftdiag.DiskSlow}
	// Signs of trouble of the node that says so.
	ownSigns = []raftdiag.Sign{raftdiag.AppendSlow, raftdiag.ApplySlow, raftdiag.ApplyBehind, raftdiag.ApplyBroken, raftdiag.HeartbeatLate, raftdiag.LoopSlow,
		raftdiag.Overload, raftdiag.ClockSkew, raftdiag.CommitStuck, raftdiag.ReadSlow, raftdiag.CampaignBarred}
	// Signs of trouble of the node that is spoken of.
	peerSigns = []raftdiag.Sign{raftdiag.SnapshotSendFailed, raftdiag.MemberRemoved, raftdiag.AppendRefused, raftdiag.VoteIgnored}
	// Signs of trouble of the group.
	groupSigns = []raftdiag.Sign{raftdiag.LeaderLost, raftdiag.QuorumLost, raftdiag.CampaignBegun, raftdiag.NoLeaderKnown, raftdiag.RequestSlow, raftdiag.RequestFailed,
		raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored, raftdiag.VoteRefused, raftdiag.VoteDenied, raftdiag.TransferFailed, raftdiag.LogConflict,
		raftdiag.SnapshotArrived, raftdiag.SnapshotApplied}
	// Signs that a group shows now and then while all is well.
	passingSigns = []raftdiag.Sign{raftdiag.VoteIgnored, raftdiag.VoteRefused, raftdiag.VoteDenied, raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored, raftdiag.LogConflict,
		raftdiag.AppendRefused, raftdiag.SnapshotArrived, raftdiag.SnapshotApplied, raftdiag.RequestSlow, raftdiag.ReadSlow, raftdiag.ApplySlow, raftdiag.AppendSlow, raftdiag.LoopSlow}

	isPassing  = setOf(passingSigns)
	isLink     = setOf(linkSigns)
	isRefusal  = setOf(refusals)
	isIdentity = setOf(identityTroubles)
	isFatal    = setOf(fatalSigns)
	isOwn      = setOf(ownSigns)
	isPeers    = setOf(peerSigns)
	isGroups   = setOf(groupSigns, peerSigns)
	isTrouble  = setOf(linkSigns, refusals, fatalSigns, ownSigns, peerSigns, groupSigns)
)

// An incident is trouble that belongs together. Each line of it makes one node
// suspect.
type incident struct {
	*history
	from, to raftdiag.Stamp
	troubles []*fact
	events   []*fact // all lines of that time
	of       [][]*fact
	links    []map[*member]bool
	missers  map[*member]map[*member]bool // by member: who has trouble with the link to it
	apart    [][]*span
	refused  map[*member]bool
	cases    map[*member][]*fact // by suspect
	outs     []*span             // outages that touch it
	last     bool                // nothing follows it
	question bool                // its lines name no cause for sure: what they fit is asked
	sleepers []*member           // voters that stood still; nil until it was observed
	seen     map[sighted][]*fact // what was observed

	apartAtEnd map[*member]bool // what stillApart has found
}

// incidents cuts the trouble where the group was quiet.
func (h *history) incidents() []*incident {
	odd := map[*fact]bool{} // leader changes that are trouble themselves
	for _, c := range h.changes {
		odd[c.by] = odd[c.by] || c.hasty || c.late
	}
	var list []*incident
	var part []*fact
	until := raftdiag.Stamp(0)
	cut := func() {
		if len(part) > 0 {
			list = append(list, h.incident(part, until))
		}
		part = nil
	}
	covered := raftdiag.Stamp(0) // until when the outages that have begun last
	next := 0
	for _, f := range h.facts {
		if f.at >= h.over {
			break
		}
		if !odd[f] && (f.trouble == raftdiag.Cancelled || !isTrouble[f.sign] || h.excused(f)) && !h.restarted(f) {
			continue
		}
		for next < len(h.outages) && h.outages[next].from < f.at {
			covered = max(covered, h.outages[next].to)
			next++
		}
		if len(part) > 0 && h.separates(f.at-until) && covered < f.at {
			cut()
		}
		if len(part) == 0 {
			until = f.until
		}
		part, until = append(part, f), max(until, f.until)
	}
	cut()
	if n := len(list); n > 0 {
		list[n-1].last = true
	}
	return list
}

// separates reports whether trouble after a calm time of this length is another incident.
// A default timeout may be far shorter than the configured one, so the calm must be longer
// then. Lines without stamps show no calm, unless campaigns give them a measure.
func (h *history) separates(calm raftdiag.Stamp) bool {
	if h.measured {
		return calm > h.times(quiet)
	}
	return h.timed && calm > h.times(longCalm)
}

// closing is the trouble since the last leader was known, where none is known at
// the end of the logs: nothing came right after it, so nothing excuses it.
func (h *history) closing() *incident {
	stuck, _ := h.stuck("")
	led := h.told("")
	if len(stuck) == 0 && led {
		return nil
	}
	from := raftdiag.Stamp(0)
	if led {
		from = forever
		for _, s := range stuck {
			from = min(from, s.from-h.times(around))
		}
	}
	list := filter(h.facts, func(f *fact) bool {
		return f.until >= from && f.at < h.over && isTrouble[f.sign] && f.trouble != raftdiag.Cancelled
	})
	if len(list) == 0 {
		return nil
	}
	c := h.incident(list, h.end)
	c.last, c.question = true, true
	return c
}

// restarted reports whether a run begins after one that did not end on purpose.
func (h *history) restarted(f *fact) bool {
	if !f.begins || h.meant(f.by, f.at) || f.Has(raftdiag.HasTerm|raftdiag.HasLast) && f.Term == 0 && f.Last == 0 {
		return false // an empty log is a first start
	}
	said := h.said[f.by.no]
	i := slices.IndexFunc(said, func(x *fact) bool { return x.is(raftdiag.RoleTaken, raftdiag.LeaderKnown, raftdiag.Serving) })
	// etcd raft prints its first role in the line before that of its start.
	return i >= 0 && said[i].at+h.times(atOnce) < f.at && (h.timed || said[i].view != yields || said[i+1] != f)
}

// excused reports whether this trouble comes with any start, stop or hand-over.
func (h *history) excused(f *fact) bool {
	if f.trouble == raftdiag.TLSOther && (h.stopsNow(f.by, f.at) || h.stopsNow(f.of, f.at) || h.refusedNext(f)) {
		return true // a listener that shuts down breaks off handshakes
	}
	if h.beforeFirstLink(f) {
		return true
	}
	if f.sign == raftdiag.JoinFailed && f.what() == "" && !isIdentity[f.trouble] {
		return h.measured && h.booting(f.by, f.at) && h.death(f.by) == nil // it tries again
	}
	if isFatal[f.sign] || isIdentity[f.trouble] {
		return f.sign == raftdiag.StorageBroken && (h.meant(f.by, f.at) || f.has(raftdiag.UnclearTrouble) && h.stopping(f))
	}
	if l := h.groups[f.Group]; l != nil && isGroups[f.sign] {
		a := h.times(around)
		i := sort.Search(len(l.outages), func(i int) bool { return min(l.outages[i].to, h.end)+a >= f.at })
		for ; i < len(l.outages) && l.outages[i].from-a <= f.at; i++ {
			if !l.outages[i].forced {
				return true
			}
		}
	}
	return h.meant(f.by, f.at) || h.booting(f.by, f.at) || f.of != nil && (h.meant(f.of, f.at) || h.booting(f.of, f.at))
}

// refusedNext reports whether the next thing that a node says of a peer, at once, is that nobody listens there.
func (h *history) refusedNext(f *fact) bool {
	said := between(h.said[f.by.no], f.at, f.at+h.times(atOnce))
	i := slices.IndexFunc(said, func(x *fact) bool { return x.no > f.no && x.of == f.of && x.trouble != f.trouble })
	return f.of != nil && i >= 0 && said[i].trouble == raftdiag.Refused
}

// beforeFirstLink reports whether a connection is refused by a member that was just added, and
// is connected soon after: the leader calls it before it listens or has its certificate.
func (h *history) beforeFirstLink(f *fact) bool {
	if f.of == nil || !f.has(raftdiag.Refused, raftdiag.TLSOther) {
		return false
	}
	first := h.connected[f.of.no]
	return f.until <= first && first-f.at <= h.times(quiet) &&
		slices.ContainsFunc(between(h.about[f.of.no], first-h.times(quiet), f.at), signs(raftdiag.MemberAdded))
}

// booting reports whether a member has not begun yet, or is starting: until it
// knows a leader, if that is soon.
func (h *history) booting(m *member, at raftdiag.Stamp) bool {
	if !m.logged() || h.led >= forever {
		return false
	}
	runs := h.runs[m.no]
	i := sort.Search(len(runs), func(i int) bool { return runs[i].at > at })
	if at < m.firstWord() {
		return true
	}
	if i == 0 {
		return false
	}
	start := runs[i-1].at
	until := max(h.led, start) + h.times(missed)
	knows := h.knows[m.no]
	if k := sort.Search(len(knows), func(k int) bool { return knows[k] >= start }); k < len(knows) {
		until = min(until, knows[k])
	}
	if h.ranInVain(m, at) {
		return false
	}
	return at <= until+h.times(atOnce)
}

// unsaid reports whether leadership changed and no line says why.
func (c *incident) unsaid() bool {
	return slices.ContainsFunc(c.changesIn(c.from-c.times(around), c.to+c.times(around)), func(x *change) bool { return x.unsaid })
}

func (h *history) incident(troubles []*fact, until raftdiag.Stamp) *incident {
	c := &incident{history: h, troubles: troubles, from: troubles[0].at, to: until, refused: map[*member]bool{}, missers: map[*member]map[*member]bool{}, cases: map[*member][]*fact{}, seen: map[sighted][]*fact{},
		apartAtEnd: map[*member]bool{}, of: make([][]*fact, len(h.members)), links: make([]map[*member]bool, len(h.members)), apart: make([][]*span, len(h.members))}
	a := h.times(around)
	c.events = between(h.facts, c.from-a, c.to+a)
	for _, f := range troubles {
		c.of[f.by.no] = append(c.of[f.by.no], f)
		if f.trouble == raftdiag.Refused && f.of != nil {
			c.refused[f.of] = true
		}
		if f.of != nil && f.of != f.by && (isLink[f.sign] || f.sign == raftdiag.LeaderLost) && !isIdentity[f.trouble] {
			if c.missers[f.of] == nil {
				c.missers[f.of] = map[*member]bool{}
			}
			c.missers[f.of][f.by] = true
			for _, p := range [][2]*member{{f.by, f.of}, {f.of, f.by}} {
				if c.links[p[0].no] == nil {
					c.links[p[0].no] = map[*member]bool{}
				}
				c.links[p[0].no][p[1]] = true
			}
		}
	}
	c.outs = h.outageIndex.touching(c.from-a, c.to+a)
	for _, m := range h.members {
		if !m.logged() {
			continue
		}
		for _, s := range h.withoutIndex[m.no].touching(c.from-a, c.to+a) {
			if c.alone(m, s) {
				c.apart[m.no] = append(c.apart[m.no], s)
			}
		}
	}
	for _, f := range troubles {
		s := c.suspect(f)
		c.cases[s] = append(c.cases[s], f)
	}
	return c
}

// alone reports whether a member knew no leader while another had one, for
// longer than a node waits.
func (c *incident) alone(m *member, s *span) bool {
	l := c.groups[s.group]
	end := min(s.to, c.end, c.over)
	wait := c.times(missed)
	if !c.measured {
		wait = c.times(2) // the longest wait for a leader, without a margin: installations shorten the default
	}
	isLed := func(gaps []*span, from, to raftdiag.Stamp) bool {
		return to-from-overlap(gaps, from, to) > wait
	}
	if !isLed(l.outageIndex.touching(s.from, end), s.from, end) {
		return false
	}
	for _, n := range c.members {
		from, to := max(s.from, n.firstWord()), min(end, n.lastWord()+wait)
		if n != m && n.logged() && isLed(l.gapsTouching(n, from, to), from, to) {
			return true
		}
	}
	return false
}

// suspect is, of two nodes whose link is in trouble, the one with more links in
// trouble; else the one that knows no leader while others do; else the one
// spoken of. It is nil where a line does not say whose link it is.
func (c *incident) suspect(f *fact) *member {
	link := isLink[f.sign]
	switch {
	case link && f.of == nil:
		return nil
	case f.of == nil || f.of == f.by || f.refuses() || !link && !isPeers[f.sign] && !isRefusal[f.sign] && f.sign != raftdiag.LeaderLost:
		return f.by
	case c.refused[f.of] || isPeers[f.sign] || f.trouble == raftdiag.NameUnknown:
		return f.of
	case len(c.missers[f.of]) == 1 && len(c.links[f.by.no]) > 1 && c.missedBeside(f.by, f.of):
		return f.by // a follower that only this node misses has nothing to log
	case c.fellSilent(f.of) != c.fellSilent(f.by):
		if c.fellSilent(f.of) {
			return f.of
		}
		return f.by
	}
	by, of := len(c.links[f.by.no]), len(c.links[f.of.no])
	if by != of {
		if by > of {
			return f.by
		}
		return f.of
	}
	if len(c.apart[f.by.no]) > 0 && len(c.apart[f.of.no]) == 0 {
		return f.by
	}
	return f.of
}

// missedBeside reports whether a member is missed by one that is not this other.
func (c *incident) missedBeside(m, other *member) bool {
	n := len(c.missers[m])
	return n > 1 || n == 1 && !c.missers[m][other]
}

// fellSilent reports whether a log ends when the trouble begins, though the trouble
// lasts: a process that runs would miss the others too, if its log tells of links,
// and would answer a leader, which counts the answers.
func (c *incident) fellSilent(m *member) bool {
	if !c.aligned || !m.logged() || m.lastWord() >= c.from+c.times(around) || c.to-m.lastWord() <= c.times(missed) || c.stopped[m.no] != nil {
		return false
	}
	return slices.ContainsFunc(c.said[m.no], tellsOfLink) ||
		slices.ContainsFunc(c.troubles, func(f *fact) bool { return f.sign == raftdiag.QuorumLost && f.by != m })
}

func tellsOfLink(f *fact) bool {
	return f.is(raftdiag.LinkUp, raftdiag.LinkDown, raftdiag.ContactLost) && f.what() != raftdiag.Joined
}

// own is what a member says of itself; what all say of themselves if it is nil.
func (c *incident) own(m *member, take func(*fact) bool) []*fact {
	list := c.troubles
	if m != nil {
		list = c.of[m.no]
	}
	return filter(list, take)
}

// about is what others say of a member that is the suspect.
func (c *incident) about(m *member, take func(*fact) bool) []*fact {
	list := c.troubles
	if m != nil {
		list = c.cases[m]
	}
	return filter(list, func(f *fact) bool { return (m == nil || f.of == m && f.by != m) && take(f) })
}

func filter[T any](list []T, take func(T) bool) []T {
	var out []T
	for _, f := range list {
		if take(f) {
			out = append(out, f)
		}
	}
	return out
}
