package hypotheses

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// A span is a time in which a node, or the whole group, knows no leader. It ends
// never if no line tells of its end.
type span struct {
	from, to raftdiag.Stamp
	first    *fact
	last     *fact // what ended it
	group    string
	old      *member // who led before
	forced   bool    // nobody meant it to happen
	deposer  *member // whose higher term made the old leader step down
}

func (s *span) open() bool { return s.to >= forever }

// A change is a new leader.
type change struct {
	at       raftdiag.Stamp
	by       *fact
	group    string
	old, new *member
	term     raftdiag.Term
	forced   bool           // the old one was missed
	hasty    bool           // soon after the change before, and nobody missed the old one
	late     bool           // the old one did not know of it, and says later that it lost its followers
	learned  raftdiag.Stamp // when it says so
	unsaid   bool           // no line says why, and nothing is heard of the old one since, whose log is missing
}

// History is what happened to the nodes and to their leaderships.
type history struct {
	*evidence
	runs      [][]*fact // by member: the lines with which runs of its process begin
	planned   [][]span  // by member: from an orderly stop until it is back and knows a leader
	stopped   []*fact   // by member: the orderly stop after which it did not come back
	knows     [][]raftdiag.Stamp
	campaigns [][]*fact
	broken    [][]*fact      // by member: the lines in which its storage fails
	unreached [][]*fact      // by member: the lines in which another cannot reach it
	dropped   [][]*fact      // by member: the lines in which another loses a lasting connection to it
	reached   [][]*fact      // by member: the lines in which another is connected with it or follows it
	roles     [][]*fact      // by member: the lines in which it takes a role
	applied   []*fact        // the lines that only a commit brings
	over      raftdiag.Stamp // from here on all processes are stopped in order
	votes     bool           // some log shows votes

	groups  map[string]*leadership
	names   []string // of the groups, in the order in which they appear
	outages []*span  // times in which a group had no leader, in order
	changes []*change
	without [][]*span      // by member: times in which it knew no leader
	led     raftdiag.Stamp // when the first leader was known

	outageIndex  spanIndex   // of outages
	withoutIndex []spanIndex // of without

	left      map[*fact]bool      // the lines with which a leader learns late that it was replaced
	connected []raftdiag.Stamp    // by member: when another first said that it is connected with it; gossip has no connections
	linked    []raftdiag.Stamp    // by member: when another last said so, gossip too
	lostLinks []map[*member]*fact // by member: the connections that are lost where its log ends
	allShown  bool                // see showsAll
	moves     map[*member][]*fact // by member: the lines with which its address changed
	yielding  map[*member]bool    // whether its log tells when it yields; see keeps
}

// A leadership is the history of one group's leader.
type leadership struct {
	name    string
	leader  *member
	out     *span // the group has no leader now
	outages []*span
	gaps    map[*member][]*span
	lost    map[*member]*span          // who knows no leader now
	said    map[*member]raftdiag.Stamp // when it last said so
	views   map[*member]raftdiag.Stamp // when it last said anything of a leader
	asked   raftdiag.Stamp             // when a transfer was asked for
	terms   map[raftdiag.Term]*member
	changes []*change
	known   bool  // some line tells of a leader
	named   *fact // the newest line that does so outright
	yielded *fact // a candidate became a follower after that, and did not say whose
	higher  *fact // the newest line with a higher term that does not come from a leader
	mixed   bool  // two leaders in one term: several groups whose lines do not name them
	voters  []*member
	size    int     // how many voters the newest configuration has, or who is seen as a member
	printed bool    // some line lists the voters
	turns   []*fact // its lines about votes and transfers, in order

	outageIndex spanIndex // of outages, once all are found
}

func recount(e *evidence) *history {
	n := len(e.members)
	h := &history{evidence: e, left: map[*fact]bool{}, moves: map[*member][]*fact{}, runs: make([][]*fact, n), planned: make([][]span, n), stopped: make([]*fact, n), knows: make([][]raftdiag.Stamp, n),
		campaigns: make([][]*fact, n), without: make([][]*span, n), groups: map[string]*leadership{}, led: forever}
	for _, m := range e.members {
		var calls []*fact
		unfound(e.said[m.no])
		campaigns := map[string]bool{} // by group: since its own campaign, it named no leader
		for _, f := range e.said[m.no] {
			switch {
			case f.sign == raftdiag.VoteIgnored && campaigns[f.Group]:
				f.view = noView // it waits for the next election, and hears no leader
			case f.sign == raftdiag.CampaignBegun || f.sign == raftdiag.RoleTaken && f.view == without:
				campaigns[f.Group] = true
			case f.view != noView && f.view != without:
				delete(campaigns, f.Group)
			}
			switch {
			case f.view == leads || f.view == knows:
				h.knows[m.no] = append(h.knows[m.no], f.at)
			case f.lostLeader():
				h.knows[m.no] = append(h.knows[m.no], f.at-e.timeout) // until then
			}
			if f.sign == raftdiag.CampaignBegun || f.sign == raftdiag.RoleTaken && f.view == without {
				calls = append(calls, f)
			}
			h.votes = h.votes || f.is(raftdiag.VoteGot, raftdiag.VoteGranted)
		}
		h.campaigns[m.no] = instants(calls, e.times(atOnce))
		h.unreached = append(h.unreached, filter(e.about[m.no], unreachable))
		h.dropped = append(h.dropped, filter(e.about[m.no], (*fact).losesConnection))
		h.reached = append(h.reached, filter(e.about[m.no], signs(raftdiag.LinkUp, raftdiag.LeaderKnown)))
		h.roles = append(h.roles, filter(e.said[m.no], signs(raftdiag.RoleTaken)))
		h.broken = append(h.broken, filter(e.said[m.no], func(f *fact) bool {
			return f.is(raftdiag.StorageBroken, raftdiag.Died) && f.has(raftdiag.DiskFull, raftdiag.DiskBroken, raftdiag.Corrupted)
		}))
	}
	h.processes()
	h.addresses()
	h.countVoters()
	h.connections()
	h.leaders()
	h.applied = filter(h.facts, h.isApplied)
	for _, f := range h.facts {
		if l := h.groups[f.Group]; l != nil && f.is(raftdiag.TransferBegun, raftdiag.TransferDone, raftdiag.VoteGranted, raftdiag.VoteRefused, raftdiag.VoteIgnored) {
			l.turns = append(l.turns, f)
		}
	}
	return h
}

// unfound takes back that a node leads in its first terms if it follows another in term 1
// later: it founded a group of its own, and gave that up to join this one.
func unfound(said []*fact) {
	founded := map[string][]*fact{}
	for _, f := range said {
		switch {
		case f.Term >= again || !f.Has(raftdiag.HasTerm):
		case f.view == leads:
			founded[f.Group] = append(founded[f.Group], f)
		case f.view == knows && f.Term == 1:
			for _, x := range founded[f.Group] {
				x.view = noView
			}
			delete(founded, f.Group)
		}
	}
}

// group is the leadership of a group.
func (h *history) group(name string) *leadership {
	l := h.groups[name]
	if l == nil {
		l = &leadership{name: name, gaps: map[*member][]*span{}, lost: map[*member]*span{}, said: map[*member]raftdiag.Stamp{}, views: map[*member]raftdiag.Stamp{}, asked: -forever, terms: map[raftdiag.Term]*member{}}
		h.groups[name] = l
		h.names = append(h.names, name)
	}
	return l
}

// leaders finds the leader changes, the times in which a group has no leader,
// and those in which a node knows none.
func (h *history) leaders() {
	young := map[*member]bool{}
	alone := map[*member]bool{} // its own lines list it as the only voter
	for _, f := range h.facts {
		if f.at >= h.over {
			break
		}
		m, v := f.by, f.view
		if f.is(raftdiag.StartedUp, raftdiag.Membership) {
			if list, size := h.listed(f); size > 0 {
				alone[m] = size == 1 && !slices.ContainsFunc(list, func(n *member) bool { return n != m && len(m.words) > 0 })
			}
		}
		if l := h.groups[f.Group]; f.sign == raftdiag.LogConflict && f.what() == "" && l != nil && l.leader != nil && l.out == nil {
			if s := l.lost[m]; s != nil && len(l.changes) > 0 && l.changes[len(l.changes)-1].by.no > s.first.no {
				l.found(m, f) // the entries of a leader that was elected since replace its own
			}
		}
		if l := h.groups[f.Group]; l != nil && v == noView && f.is(raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored) && f.Has(raftdiag.HasTerm) {
			l.higher = f
		}
		if v == noView && !f.begins && f.sign != raftdiag.TransferBegun {
			continue
		}
		l := h.group(f.Group)
		if alone[m] && l.leader != nil && l.leader != m {
			continue // it is a group of its own
		}
		if f.sign == raftdiag.TransferBegun {
			l.asked = f.at
		}
		if f.begins {
			for _, x := range h.groups {
				x.found(m, f)
			}
			// A new run knows nothing yet. ovsdb-server prints its start after its first election.
			young[m] = l.named == nil || l.named.by != m || l.named.view != leads || l.named.at != f.at
		} else if v == leads || v == knows || v == without {
			delete(young, m)
		}
		if v == yields { // a candidate yields to somebody; a leader that steps down knows nobody yet
			lost := l.lost[m]
			switch {
			case young[m]:
				v = noView
			case l.leader == m || l.leader == nil && h.seemsToLead(f):
				v, l.leader = without, m
			case lost != nil && lost.first.sign != raftdiag.QuorumLost:
				v = knows
				if !l.namedSince(lost.from - h.times(around)) {
					l.yielded = f
				}
			default:
				v = noView
			}
		}
		if v == without {
			h.learnLate(l, f)
		}
		if v == without && l.before(f) {
			continue
		}
		l.views[m] = f.at
		switch v {
		case leads, knows:
			l.known = true
			if f.view != yields {
				if v == leads || f.sign == raftdiag.LeaderKnown && f.of != nil {
					h.afterRestart(l, f)
				}
				l.named, l.yielded = f, nil
			}
			l.found(m, f)
			x := f.of
			if v == leads {
				x = m
			} else if f.is(raftdiag.VoteIgnored, raftdiag.SnapshotApplied, raftdiag.ApplyBehind) {
				x = nil
			}
			if h.outdated(l, f) {
				x = nil
			}
			if x != nil && (x != l.leader || l.out != nil) {
				h.change(l, f, x)
			}
		case without:
			h.lose(l, f)
		}
	}
	for _, name := range h.names {
		l := h.groups[name]
		h.ordinary(l)
		l.outageIndex = indexSpans(l.outages)
	}
	h.outages = slices.DeleteFunc(h.outages, func(s *span) bool { return h.groups[s.group].mixed })
	h.changes = slices.DeleteFunc(h.changes, func(c *change) bool { return h.groups[c.group].mixed })
	for i := range h.without {
		h.without[i] = slices.DeleteFunc(h.without[i], func(s *span) bool { return h.groups[s.group].mixed })
		h.withoutIndex = append(h.withoutIndex, indexSpans(h.without[i]))
	}
	h.outageIndex = indexSpans(h.outages)
}

// lose notes that a member knows no leader.
func (h *history) lose(l *leadership, f *fact) {
	m := f.by
	if l.lost[m] == nil {
		s := &span{from: f.at, to: forever, first: f, group: l.name}
		l.lost[m] = s
		l.gaps[m] = append(l.gaps[m], s)
		h.without[m.no] = append(h.without[m.no], s)
	}
	l.said[m] = f.until
	switch {
	case l.leader != nil:
	case f.sign == raftdiag.QuorumLost:
		l.leader = m // only a leader says so
	case f.lostLeader():
		l.leader, l.known = f.of, true
		h.led = min(h.led, f.at-h.timeout)
	}
	if l.out != nil || l.leader == nil {
		return
	}
	many := 0
	for n := range l.lost {
		if f.at-l.said[n] <= h.times(missed) { // who knows none says so again
			many++
		}
	}
	if m == l.leader || many >= h.quorum(l.name) {
		l.out = &span{from: f.at, to: forever, first: f, group: l.name, old: l.leader, forced: !h.wanted(l, f.at), deposer: h.deposer(l, f)}
		for _, n := range h.members { // who missed the leader before it restarted has had none since then
			if s := l.lost[n]; s != nil && s.from < l.out.from && h.downSince(l.leader, s.from, f.at) {
				l.out.from, l.out.first = s.from, s.first
			}
		}
		h.outages = append(h.outages, l.out)
		l.outages = append(l.outages, l.out)
	}
}

// namedSince reports whether a line has told of a leader outright since a moment.
func (l *leadership) namedSince(at raftdiag.Stamp) bool { return l.named != nil && l.named.until >= at }

// found ends the time in which a member knows no leader.
func (l *leadership) found(m *member, f *fact) {
	if s := l.lost[m]; s != nil {
		s.to, s.last = f.at, f
		delete(l.lost, m)
	}
}

// change notes that a member leads from here on.
func (h *history) change(l *leadership, f *fact, x *member) {
	h.led = min(h.led, f.at)
	c := &change{at: f.at, by: f, group: l.name, old: l.leader, new: x}
	if f.Has(raftdiag.HasTerm) && f.Term != 0 {
		c.term = f.Term
		if old := l.terms[f.Term]; old != nil && old != x {
			l.mixed = true
		} else {
			l.terms[f.Term] = x
		}
	}
	kept := l.leader != nil && h.keeps(l.leader, f.at)
	bad := func(s *span) bool {
		return s.first.is(raftdiag.LeaderLost, raftdiag.QuorumLost, raftdiag.CampaignBegun) || s.first.sign == raftdiag.RoleTaken && kept
	}
	var missing []*span
	for _, m := range h.members {
		if s := l.lost[m]; s != nil && bad(s) {
			missing = append(missing, s)
		}
	}
	if own := l.gaps[f.by]; len(own) > 0 {
		if s := own[len(own)-1]; s.to == f.at && bad(s) {
			missing = append(missing, s)
		}
	}
	c.forced = len(missing) > 0 && !h.wanted(l, f.at)
	switch {
	case l.out != nil:
		o := l.out
		l.out = nil
		o.to, o.last = f.at, f
		o.forced = o.forced && (len(missing) > 0 || f.at-o.from > h.times(atOnce)) // else it was handed over
	case l.leader != nil && l.leader != x && c.forced: // nobody campaigns before it missed its leader for a timeout
		o := &span{from: missing[0].from, to: f.at, first: missing[0].first, last: f, group: l.name, old: l.leader, forced: true}
		for _, s := range missing {
			o.from = min(o.from, s.from)
		}
		o.from -= h.timeout
		h.outages = append(h.outages, o)
		l.outages = append(l.outages, o)
	case l.leader != nil && l.leader != x && !h.wanted(l, f.at):
		o := &span{from: f.at - h.timeout, to: f.at, first: f, last: f, group: l.name, old: l.leader, forced: true}
		if broken := h.failing(l, f.at); broken != nil {
			o.from, o.first = broken.at, broken
		}
		if lost := h.lostLater(l, f.at); lost != nil && o.first == f {
			c.late, c.learned = true, lost.at
		}
		if c.forced = o.first != f || c.late; c.forced {
			h.outages = append(h.outages, o)
			l.outages = append(l.outages, o)
		}
	}
	if l.leader != x && !c.forced && len(l.changes) > 0 {
		last := l.changes[len(l.changes)-1]
		c.hasty = f.at-last.at < h.times(missed) && !h.stopsNow(l.leader, f.at) // a rolling restart may be quick
		if !h.timed { // nothing shows how soon it came, so repeated changes count, and one requested transfer does not
			c.hasty = last.old != nil || c.hasty && !h.wanted(l, f.at)
		}
	}
	if old := l.leader; old != nil && old != x && !old.logged() && !c.forced && !h.wanted(l, f.at) {
		mentioned := between(h.about[old.no], f.at, forever)
		c.unsaid = f.by == x && slices.ContainsFunc(between(h.campaigns[x.no], f.at-h.times(around), f.at), func(f *fact) bool { return f.Group == l.name }) &&
			len(mentioned) == 0
	}
	l.found(x, f) // others follow it, though its own log may end before it says so
	if s := l.lost[c.old]; s != nil && s.first.view == yields && f.at-s.from <= h.times(atOnce) && l.said[c.old] == s.first.until {
		l.found(c.old, f) // it stepped down for its successor, and not all logs name a new leader
	}
	l.changes = append(l.changes, c)
	h.changes = append(h.changes, c)
	l.leader = x
}

// keeps reports whether a leader's log, which tells when it yields, does not when
// another is elected: then it did not hand over.
func (h *history) keeps(m *member, at raftdiag.Stamp) bool {
	said := h.said[m.no]
	tells, known := h.yielding[m]
	if !known {
		if h.yielding == nil {
			h.yielding = map[*member]bool{}
		}
		tells = slices.ContainsFunc(said, func(f *fact) bool { return f.view == yields })
		h.yielding[m] = tells
	}
	return tells && m.logged() && m.firstWord() < at &&
		!slices.ContainsFunc(between(said, at-h.times(missed), at+h.times(atOnce)), func(f *fact) bool { return f.view == yields || f.view == knows })
}

// failing is the first line since the last leader change, and not long before a
// moment, by which the leader fails or another cannot reach it. That its connections
// were closed or are refused also follows an orderly stop.
func (h *history) failing(l *leadership, at raftdiag.Stamp) *fact {
	since := at - h.times(quiet)
	if n := len(l.changes); n > 0 {
		since = max(since, l.changes[n-1].at+h.times(atOnce))
	}
	first := func(list []*fact) *fact {
		if list = between(list, since, at); len(list) > 0 {
			return list[0]
		}
		return nil
	}
	own, others := first(h.broken[l.leader.no]), first(h.unreached[l.leader.no])
	if own == nil || others != nil && others.no < own.no {
		return others
	}
	return own
}

// lostLater is the line with which another node gives up its connection to a leader, whose log has said
// nothing of its successor until then: the transport waits longer than Raft does.
func (h *history) lostLater(l *leadership, at raftdiag.Stamp) *fact {
	later := between(h.dropped[l.leader.no], at, forever)
	if len(later) == 0 || !l.leader.logged() || l.leader.firstWord() > at {
		return nil
	}
	if slices.ContainsFunc(between(h.said[l.leader.no], at-h.times(around), later[0].at), func(f *fact) bool {
		return f.Group == l.name && f.view != noView || f.is(raftdiag.StartedUp, raftdiag.ShuttingDown)
	}) {
		return nil
	}
	return later[0]
}

// unreachable reports whether a node says that another cannot be reached, though it may
// run.
func unreachable(f *fact) bool {
	return isLink[f.sign] && f.has(raftdiag.Reset, raftdiag.TimedOut, raftdiag.NoRoute)
}

// learnLate notes that a member that led lost its followers, or its leader, and has
// not said since its successor was elected that it knows of that: it was left, and
// did not hand over.
func (h *history) learnLate(l *leadership, f *fact) {
	if f.by == l.leader || len(l.changes) == 0 || !f.is(raftdiag.QuorumLost, raftdiag.LeaderLost) {
		return
	}
	c := l.changes[len(l.changes)-1]
	if c.old != f.by || c.forced || f.at-c.at <= h.times(atOnce) || l.views[f.by] >= c.at || c.at-l.asked < h.times(missed) || h.meant(c.old, c.at) {
		return
	}
	if h.stopsNow(f.by, f.at) {
		return // it says so as part of an orderly stop
	}
	c.forced, c.late, c.hasty, c.learned = true, true, false, f.at
	h.left[f] = true
	o := &span{from: c.at - h.timeout, to: c.at, first: c.by, last: c.by, group: l.name, old: c.old, forced: true}
	h.outages = append(h.outages, o)
	l.outages = append(l.outages, o)
}

// wanted reports whether the leader of a group was to change at a moment.
func (h *history) wanted(l *leadership, at raftdiag.Stamp) bool {
	if at-l.asked < h.times(missed) || h.meant(l.leader, at) {
		return true
	}
	if l.leader == nil {
		return false
	}
	if stop := h.stopped[l.leader.no]; stop != nil && max(at-stop.at, stop.at-at) < h.times(around) {
		return true
	}
	// A leader that is restarted may be back as a follower before the others miss it.
	list := h.planned[l.leader.no]
	i := sort.Search(len(list), func(i int) bool { return list[i].from > at }) - 1
	return i >= 0 && at-list[i].from <= h.times(missed) &&
		!slices.ContainsFunc(between(h.said[l.leader.no], list[i].to, at), func(f *fact) bool { return f.view == leads })
}

// deposer is the member whose higher term made a leader step down.
func (h *history) deposer(l *leadership, f *fact) *member {
	if l.leader != f.by {
		return nil
	}
	for _, x := range between(h.said[f.by.no], f.at-h.times(atOnce), f.at) {
		if x.no <= f.no && x.sign == raftdiag.HigherTermSeen && x.of != nil && x.of != f.by {
			return x.of
		}
	}
	return nil
}

// told reports whether any line tells of a leader of a group, or of any group if
// it has no name.
func (h *history) told(group string) bool {
	if l := h.groups[group]; l != nil && l.known {
		return true
	}
	return group == "" && slices.ContainsFunc(h.names, func(n string) bool { return h.groups[n].known })
}

// overlap is how much of a time the spans cover. They do not overlap each other.
func overlap(list []*span, from, to raftdiag.Stamp) raftdiag.Stamp {
	sum := raftdiag.Stamp(0)
	for _, s := range list {
		sum += max(0, min(to, s.to)-max(from, s.from))
	}
	return sum
}

// addresses notes since when members are connected, and where they moved.
func (h *history) addresses() {
	h.connected = make([]raftdiag.Stamp, len(h.members))
	for i := range h.connected {
		h.connected[i] = forever
	}
	at := map[*member]string{}
	move := func(f *fact, words []string) {
		for _, w := range words[min(1, len(words)):] {
			m := h.byWord[w]
			if m == nil || shapeOf(w) != addressShape {
				continue
			}
			if old, ok := at[m]; ok && old != w {
				h.moves[m] = append(h.moves[m], f)
			}
			at[m] = w
		}
	}
	for _, f := range h.facts {
		if f.sign == raftdiag.LinkUp && f.of != nil && f.of != f.by && f.what() != "gossip" {
			h.connected[f.of.no] = min(h.connected[f.of.no], f.at)
		}
		if f.Symptom == nil || f.what() == raftdiag.Connection || !f.is(raftdiag.NamesItself, raftdiag.NamesPeer, raftdiag.Membership, raftdiag.StartedUp) {
			continue
		}
		move(f, f.Symptom.Self)
		move(f, f.Symptom.Peer)
		for _, x := range f.Symptom.Members {
			move(f, x.Words)
		}
	}
}
