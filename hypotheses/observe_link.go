package hypotheses

import (
	"net/netip"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A campaign tells whether messages pass: it brings nothing, an answer, or an
// answer to an older question.

var (
	cutOff         = &observation{"it knows no leader while others have one", seeCutOff}
	neverJoins     = &observation{"it finds no leader since its start while others have one, and it has no connection to them", seeNeverJoining}
	closesSince    = &observation{"its connections ended since its last start", seeClosingSince}
	hearsNobody    = &observation{"it hears none of several others", seeHearsNobody}
	othersLive     = &observation{"those that it does not hear run on", seeOthersLive}
	heard          = &observation{"others hear it, and it finds no leader", seeHeard}
	onlyRefused    = &observation{"others answer its vote requests and refuse, and it hears no leader", seeOnlyRefused}
	unanswered     = &observation{"its vote requests bring no answer", seeUnanswered}
	answered       = &observation{"others hear its vote requests, and it hears no leader", seeAnswered}
	halfAnswered   = &observation{"some of its vote requests are answered and some are not", seeHalfAnswered}
	ignored        = &observation{"others ignore its vote requests, since they hear a leader", seeIgnored}
	lateAnswers    = &observation{"answers arrive when their question is over", seeLateAnswers}
	heardBetween   = &observation{"it finds the leader in between and loses it again", seeHeardBetween}
	hearsSuccessor = &observation{"it learns of its successor at once, though it reaches nobody", seeSuccessor}
	leftBehind     = &observation{"the others elected another, and it learned of that late", func(c *incident, m *member) []*fact {
		return c.own(m, func(f *fact) bool { return m != nil && c.left[f] })
	}}
	timesOut        = &observation{"connections time out", seeTimeouts}
	allLinksWeak    = &observation{"every node misses the others at times, and still there is a leader", seeAllLinksWeak}
	comesAndGoes    = &observation{"its connections fail and recover, and it has a leader in between", seeComingAndGoing}
	foundAgain      = &observation{"a follower that lost it finds it leading again", seeFoundAgain}
	findsAgain      = &observation{"it loses the leader and finds it again, and the others do not", seeFindingAgain}
	badTLS          = identity("certificates do not agree", raftdiag.TLSExpired, raftdiag.TLSAuthority, raftdiag.TLSHost, raftdiag.TLSOther)
	failsHandshakes = &observation{"TLS handshakes with it fail, of peers or of clients", func(c *incident, m *member) []*fact {
		own := c.own(m, func(f *fact) bool { return f.what() == raftdiag.AnyCaller })
		if len(own) > 0 && slices.ContainsFunc(c.troubles, func(f *fact) bool {
			return isLink[f.sign] && f.has(raftdiag.Refused, raftdiag.TimedOut, raftdiag.NoRoute, raftdiag.NameUnknown)
		}) {
			return nil // the links to peers fail before any handshake
		}
		return own
	}}
	badCluster   = identity("the ids of the clusters differ", raftdiag.ClusterMismatch)
	noAddress    = identity("no address is known for it", raftdiag.AddressUnknown)
	otherNode    = identity("another node answers at its address", raftdiag.PeerMismatch)
	leadsBack    = &observation{"what is sent to it comes back to the sender", seeLeadingBack}
	otherVersion = identity("the versions do not fit", raftdiag.VersionMismatch)
	fullBuffer   = &observation{"messages to it are dropped, since a queue is full", func(c *incident, m *member) []*fact {
		return c.about(m, func(f *fact) bool { return f.sign == raftdiag.SendDropped && f.trouble == raftdiag.BufferFull })
	}}
	otherAddress = &observation{"the members have another address for it", func(c *incident, m *member) []*fact {
		return c.own(m, func(f *fact) bool { return f.what() == raftdiag.MemberAddress })
	}}
	atLoopback  = &observation{"its address is a loopback address, and that of the node which calls it is not", seeLoopback}
	movedBefore = &observation{"its address was changed shortly before", seeMove}
)

// identity observes trouble that only people can mend.
func identity(says string, troubles ...raftdiag.Trouble) *observation {
	return &observation{says, func(c *incident, m *member) []*fact { return c.identity(m, troubles...) }}
}

func (c *incident) identity(m *member, troubles ...raftdiag.Trouble) []*fact {
	list := c.troubles
	if m != nil {
		list = c.cases[m]
	}
	return filter(list, func(f *fact) bool {
		return f.has(troubles...) && f.what() != raftdiag.AnyCaller && (isLink[f.sign] || isRefusal[f.sign] || f.is(raftdiag.Died, raftdiag.JoinFailed))
	})
}

// seeLeadingBack finds that a node that cannot reach a member refuses a connection of
// its own: it talks to itself at the member's address.
func seeLeadingBack(c *incident, m *member) []*fact {
	misses := map[*member]bool{}
	for _, f := range c.about(m, signs(linkSigns...)) {
		misses[f.by] = true
	}
	if len(misses) == 0 {
		return nil
	}
	return filter(c.troubles, func(f *fact) bool {
		return isRefusal[f.sign] && f.trouble == raftdiag.PeerMismatch && f.of == f.by && misses[f.by]
	})
}

// seeLoopback finds that a node with an address in a network calls a member on its own machine,
// where nobody listens.
func seeLoopback(c *incident, m *member) []*fact {
	if m == nil || !hasAddress(m, netip.Addr.IsLoopback) || hasAddress(m, netip.Addr.IsGlobalUnicast) {
		return nil
	}
	return filter(c.observe(refuses, m), func(f *fact) bool {
		return hasAddress(f.by, netip.Addr.IsGlobalUnicast) && !hasAddress(f.by, netip.Addr.IsLoopback)
	})
}

func hasAddress(m *member, is func(netip.Addr) bool) bool {
	return slices.ContainsFunc(m.words, func(w string) bool {
		a, err := netip.ParseAddrPort(w)
		return err == nil && is(a.Addr())
	})
}

func seeCutOff(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	var out []*fact
	for _, s := range c.apart[m.no] {
		out = append(out, s.first)
	}
	return out
}

func seeNeverJoining(c *incident, m *member) []*fact {
	if !c.stillApart(m) || len(c.runs[m.no]) == 0 {
		return nil
	}
	start := c.runs[m.no][len(c.runs[m.no])-1].at
	lost := between(c.observe(cutOff, m), start, forever)
	if len(lost) == 0 || c.knowsSince(m, start) {
		return nil
	}
	talks := func(f *fact) bool {
		return isLink[f.sign] || isRefusal[f.sign] || f.sign == raftdiag.LinkUp || reactions(f)
	}
	if slices.ContainsFunc(between(c.said[m.no], lost[0].at, forever), talks) || slices.ContainsFunc(between(c.evidence.about[m.no], lost[0].at, c.over-1), talks) {
		return nil
	}
	return lost
}

// seeClosingSince leaves out what a restart closed: addresses change at a restart.
func seeClosingSince(c *incident, m *member) []*fact {
	if len(c.observe(neverJoins, m)) > 0 {
		return nil
	}
	return c.observe(closes, m)
}

func seeHearsNobody(c *incident, m *member) []*fact {
	list := filter(c.cases[m], func(f *fact) bool {
		return f.by == m && f.of != nil && isLink[f.sign] && !f.has(raftdiag.Refused, raftdiag.Closed, raftdiag.Reset, raftdiag.NameUnknown) && !isIdentity[f.trouble]
	})
	if len(list) > 0 && slices.ContainsFunc(list, func(f *fact) bool { return f.of != list[0].of }) {
		return list
	}
	return nil
}

// seeOthersLive finds that a member hears none of several others, whose logs are
// there and go on: without them, the others may as well be down.
func seeOthersLive(c *incident, m *member) []*fact {
	return filter(c.observe(hearsNobody, m), func(f *fact) bool { return f.of.logged() && f.of.lastWord() > f.at })
}

var fromIt = signs(raftdiag.VoteIgnored, raftdiag.VoteRefused, raftdiag.VoteGranted, raftdiag.HigherTermSeen)

// seeHeard finds that messages of a member arrive at others, and it goes on without a
// leader: a link that mends brings it one.
func seeHeard(c *incident, m *member) []*fact {
	return filter(c.mentions(m, fromIt), func(f *fact) bool {
		return len(c.apart[f.by.no]) == 0 && slices.ContainsFunc(c.withoutIndex[m.no].touching(f.at-c.times(around), f.at), func(s *span) bool {
			return min(s.to, c.end)-f.at > c.times(missed) && s.to-f.at > c.times(missed)
		})
	})
}

// seeOnlyRefused finds that a member is refused again and finds no leader, and no
// other log says that there is none: those that refuse it hear one, and it does not.
func seeOnlyRefused(c *incident, m *member) []*fact {
	list := c.own(m, signs(raftdiag.VoteDenied))
	if m == nil || moments(list, c.times(atOnce)) < 2 || !slices.ContainsFunc(c.withoutIndex[m.no].touching(c.from, c.to), (*span).open) {
		return nil
	}
	for _, n := range c.members {
		if n != m && len(c.withoutIndex[n.no].touching(list[0].at, list[len(list)-1].until)) > 0 {
			return nil
		}
	}
	return list
}

// seeHeardBetween finds that a member that others can do without has a leader for
// a while, and loses it again: some messages arrive.
func seeHeardBetween(c *incident, m *member) []*fact {
	if m == nil || len(c.apart[m.no]) == 0 {
		return nil
	}
	var out []*fact
	last := map[string]*span{}
	knows := c.knows[m.no]
	for _, s := range c.withoutIndex[m.no].touching(c.from-c.times(around), c.to) {
		if len(knows) == 0 || s.from < knows[0] {
			continue // who starts has lost no leader yet
		}
		if old := last[s.group]; old != nil && old.last != nil && !old.last.begins {
			out = append(out, old.last)
		}
		last[s.group] = s
	}
	return out
}

var reactions = signs(raftdiag.VoteIgnored, raftdiag.VoteRefused, raftdiag.VoteGranted, raftdiag.VoteGot, raftdiag.VoteDenied, raftdiag.HigherTermSeen, raftdiag.LowerTermIgnored)

// ballots are the campaigns of a member, or of all, to which a node reacts that is
// not apart itself, and those to which none does before the next.
func (c *incident) ballots(m *member) (yes, no []*fact) {
	who := c.members
	if m != nil {
		who = []*member{m}
	}
	for _, n := range who {
		list := between(c.campaigns[n.no], c.from-c.times(around), c.to)
		for i, f := range list {
			end := f.at + 2*c.timeout
			if i+1 < len(list) {
				end = min(end, list[i+1].at)
			} else if c.end <= end {
				continue // the log ends too soon to tell
			}
			if slices.ContainsFunc(between(c.facts, f.at, end), func(x *fact) bool {
				if x.at >= end || !reactions(x) {
					return false
				}
				return x.of == n && x.by != n && len(c.apart[x.by.no]) == 0 ||
					x.by == n && x.of != nil && x.of != n && x.is(raftdiag.VoteGot, raftdiag.VoteDenied) && len(c.apart[x.of.no]) == 0
			}) {
				yes = append(yes, f)
			} else {
				no = append(no, f)
			}
		}
	}
	return yes, no
}

// chance reports whether so many of all are what chance can bring.
func chance(n, all int) bool { return float64(n) <= max(1, few*float64(all)) }

func seeUnanswered(c *incident, m *member) []*fact {
	if !c.votes || m != nil && len(c.observe(barred, m)) > 0 { // who may not campaign sends no requests
		return nil
	}
	yes, no := c.ballots(m)
	if len(no) >= 2 && chance(len(yes), len(yes)+len(no)) {
		return no
	}
	return nil
}

func seeAnswered(c *incident, m *member) []*fact {
	yes, no := c.ballots(m)
	if len(yes) >= 2 && chance(len(no), len(yes)+len(no)) && len(c.observe(cutOff, m)) > 0 {
		return yes
	}
	return nil
}

func seeHalfAnswered(c *incident, m *member) []*fact {
	yes, no := c.ballots(m)
	if len(yes) == 1 && len(no) > 0 && yes[0].no > no[len(no)-1].no {
		return nil // the link was mended before its last campaign
	}
	n := float64(len(yes) + len(no))
	if n > again && len(c.observe(unanswered, m)) == 0 && float64(len(no)) > few*n && float64(len(no)) < (1-few)*n {
		return no
	}
	return nil
}

func seeIgnored(c *incident, m *member) []*fact {
	return filter(c.cases[m], func(f *fact) bool { return f.sign == raftdiag.VoteIgnored && f.of == m && m != nil })
}

func seeLateAnswers(c *incident, m *member) []*fact {
	late := c.own(m, signs(raftdiag.LowerTermIgnored))
	yes, no := c.ballots(m)
	if n := moments(late, c.times(atOnce)); n >= again && float64(n) >= few*float64(len(yes)+len(no)) {
		return late
	}
	return nil
}

// seeSuccessor finds that a member led, the others elected another, and it learns
// of that at once: they reach it, and it does not reach them.
func seeSuccessor(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	var out []*fact
	for _, x := range c.changesIn(c.from-c.times(around), c.to+c.times(around)) {
		if x.old != m || x.new == m || !x.forced {
			continue
		}
		for _, f := range between(c.said[m.no], x.at-c.times(atOnce), x.at+c.times(atOnce)) {
			if f.of == x.new && f.is(raftdiag.LeaderKnown, raftdiag.HigherTermSeen) {
				out = append(out, f)
			}
		}
	}
	return out
}

func seeTimeouts(c *incident, m *member) []*fact {
	return c.about(m, func(f *fact) bool { return isLink[f.sign] && f.has(raftdiag.TimedOut, raftdiag.NoRoute) })
}

// seeAllLinksWeak finds that each voter misses so many others that no partition would leave a quorum,
// and a leader stays or is elected meanwhile: some messages arrive.
func seeAllLinksWeak(c *incident, _ *member) []*fact {
	voters, size := c.voters("")
	list := filter(c.troubles, func(f *fact) bool {
		return isLink[f.sign] && f.of != nil && !f.losesConnection() && f.has(raftdiag.NoTrouble, raftdiag.TimedOut)
	})
	links, all := map[*member]map[*member]bool{}, forever // since when all are in trouble
	weak := func(m *member) bool { return len(links[m]) >= c.quorum("") }
	for _, f := range list {
		for _, p := range [][2]*member{{f.by, f.of}, {f.of, f.by}} {
			if links[p[0]] == nil {
				links[p[0]] = map[*member]bool{}
			}
			links[p[0]][p[1]] = true
		}
		if size >= again && len(filter(voters, weak)) == size {
			all = f.at
			break
		}
	}
	if all == forever {
		return nil
	}
	// A partition that heals leaves errors for a while after the next election.
	until := list[len(list)-1].until - c.times(missed)
	if until-all-overlap(filter(c.outs, func(o *span) bool { return o.group == c.outs[0].group }), all, until) <= c.times(around) {
		return nil
	}
	return list
}

func seeComingAndGoing(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	bad := instants(filter(c.cases[m], func(f *fact) bool {
		return isLink[f.sign] && f.has(raftdiag.Closed, raftdiag.Reset, raftdiag.TimedOut)
	}), c.times(around))
	if len(bad) < again {
		return nil
	}
	ups := filter(c.events, func(f *fact) bool {
		return f.sign == raftdiag.LinkUp && (f.by == m || f.of == m) && !slices.ContainsFunc(c.withoutIndex[m.no].touching(f.at, f.at), func(s *span) bool { return s.from < f.at && s.to > f.at+c.timeout })
	})
	var out []*fact
	for i := 1; i < len(bad); i++ {
		if up := between(ups, bad[i-1].at+1, bad[i].at-1); len(up) > 0 {
			out = append(out, bad[i-1])
		}
	}
	if len(out) >= again {
		return out
	}
	return nil
}

func seeFindingAgain(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	by := map[string][]*fact{}
	var most []*fact
	for _, s := range c.withoutIndex[m.no].touching(c.from-c.times(around), c.to+c.times(around)) {
		if s.open() || slices.ContainsFunc(c.groups[s.group].outageIndex.touching(s.from, s.from+c.timeout), func(o *span) bool { return o.from-c.timeout < s.from && s.from < min(o.to, c.end) }) {
			continue
		}
		by[s.group] = append(by[s.group], s.first)
		if len(by[s.group]) > len(most) {
			most = by[s.group]
		}
	}
	return most
}

// seeFoundAgain finds that a leader whose log is missing is lost by a follower that soon
// follows it again: it runs.
func seeFoundAgain(c *incident, m *member) []*fact {
	if m == nil || m.logged() {
		return nil
	}
	return filter(c.mentions(m, (*fact).lostLeader), func(f *fact) bool {
		return slices.ContainsFunc(between(c.said[f.by.no], f.at, f.at+c.times(missed)), func(x *fact) bool { return x.no > f.no && x.view == knows && x.of == m })
	})
}

// seeMove finds that a member's address changed shortly before the trouble.
func seeMove(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	return filter(c.moves[m], func(f *fact) bool { return c.from-c.times(quiet) < f.at && f.at <= c.to })
}
