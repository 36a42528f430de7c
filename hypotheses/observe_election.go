package hypotheses

import (
	"maps"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

var (
	findsNoLeader = &observation{"it finds no leader", seeNoLeader}
	allCampaign   = &observation{"a quorum of the nodes campaigns, and nobody wins", seeAllCampaign}
	termsRace     = &observation{"term follows on term, and none has a leader", seeTermsRace}
	winsInVain    = &observation{"a leader is elected and loses the quorum at once", seeWinsInVain}
	losesAgain    = &observation{"it is elected and loses its quorum, more than once", seeLosesAgain}
	changesAgain  = &observation{"leaders follow one another, and none was missed", seeChanges}
	deposes       = &observation{"its higher term makes the leader step down", seeDeposing}
	fails         = &observation{"it campaigns and is not elected", seeFailing}
	denied        = &observation{"others answer its vote requests, and refuse", seeDenied}
	raisesTerm    = &observation{"it brings higher terms", func(c *incident, m *member) []*fact {
		return c.mentions(m, signs(raftdiag.HigherTermSeen))
	}}
	asksInVain   = &observation{"requests find no leader", seeAskingInVain}
	yieldsToTerm = &observation{"it led, and a higher term made it step down", seeYielding}
	refuseAlike  = &observation{"candidates refuse one another, though their logs are equal", seeRefusingAlike}
	meetsRival   = &observation{"another candidate asks for its vote in a term in which it has voted", seeRival}
	barred       = ownSign("it may not campaign", raftdiag.CampaignBarred)
	notAVoter    = barredAs("its own configuration does not list it", "not a member", "not part of stable configuration", "no known peers")
	knowsNoPeers = barredAs("its configuration is empty", "no known peers")
	staysBehind  = &observation{"it refuses the same entry", seeStaysBehind}
	doesNotFit   = &observation{"it refuses an entry", func(c *incident, m *member) []*fact {
		list := c.observe(staysBehind, m)
		if occurrences(list) == 1 && list[0].Has(raftdiag.HasLast) && list[0].Last <= 1 {
			return nil // a leader probes each new follower
		}
		return list
	}}
	snapshotFails = &observation{"snapshots do not reach it", func(c *incident, m *member) []*fact {
		take := func(f *fact) bool { return f.sign == raftdiag.SnapshotSendFailed && f.trouble != raftdiag.Refused }
		return append(c.about(m, take), c.own(m, func(f *fact) bool { return f.of == nil && take(f) })...) // some lines do not say to whom
	}}
	snapshotsCome = &observation{"it gets a snapshot", seeSnapshots}
)

// barredAs observes that a member may not campaign for one of some reasons.
func barredAs(says string, reasons ...string) *observation {
	return &observation{says, func(c *incident, m *member) []*fact {
		return filter(c.observe(barred, m), func(f *fact) bool { return slices.Contains(reasons, f.what()) })
	}}
}

// changesIn are the leader changes of a time.
func (h *history) changesIn(from, to raftdiag.Stamp) []*change {
	i := sort.Search(len(h.changes), func(i int) bool { return h.changes[i].at >= from })
	k := sort.Search(len(h.changes), func(i int) bool { return h.changes[i].at > to })
	return h.changes[i:max(i, k)]
}

// barren reports whether a candidate shows many terms without an entry. Each
// leader writes one, so there was none.
func barren(f *fact) bool {
	return f.is(raftdiag.CampaignBegun, raftdiag.VoteAsked) && f.Has(raftdiag.HasTerm|raftdiag.HasLogTerm) && f.Term >= f.LogTerm+again
}

// seeNoLeader finds that a member campaigns again without winning at once, or says that no quorum
// answers, or that many terms passed without an entry.
func seeNoLeader(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	var calls []*fact
	for _, f := range between(c.campaigns[m.no], c.from-c.times(around), c.to) {
		gaps := c.groups[f.Group].gaps[m]
		i := sort.Search(len(gaps), func(i int) bool { return gaps[i].to > f.at })
		wins := i < len(gaps) && !gaps[i].open() && gaps[i].last.view == leads && gaps[i].last.by == m && gaps[i].to-f.at <= c.times(atOnce) &&
			len(between(c.campaigns[m.no], gaps[i].from, gaps[i].to)) == 1
		if i < len(gaps) && gaps[i].from <= f.at && !wins && (len(calls) == 0 || calls[0].Group == f.Group) {
			calls = append(calls, f)
		}
	}
	if occurrences(calls) < 2 {
		calls = nil
	}
	calls = append(calls, c.own(m, func(f *fact) bool { return f.sign == raftdiag.QuorumLost && !c.left[f] && !c.foundSoon(f) })...)
	for _, f := range between(c.said[m.no], c.from-c.times(around), c.to+c.times(around)) {
		if barren(f) {
			return append(calls, f)
		}
	}
	return calls
}

// foundSoon reports whether a leader of the same group is known soon after a line that
// says that there is none: a quorum answers.
func (c *incident) foundSoon(f *fact) bool {
	return slices.ContainsFunc(between(c.facts, f.at, f.until+c.times(around)), func(x *fact) bool {
		return x.no > f.no && x.Group == f.Group && (x.view == leads || x.view == knows)
	})
}

// seeAskingInVain leaves out that a process says so once as it starts.
func seeAskingInVain(c *incident, m *member) []*fact {
	list := c.own(m, signs(raftdiag.NoLeaderKnown, raftdiag.RequestFailed))
	if m != nil && occurrences(list) == 1 && list[0].sign == raftdiag.NoLeaderKnown && len(c.runs[m.no]) > 0 && len(c.knows[m.no])+len(c.campaigns[m.no]) == 0 {
		return nil
	}
	return list
}

func seeAllCampaign(c *incident, _ *member) []*fact {
	var first []*fact
	for _, m := range c.members {
		var calls []*fact
		for _, o := range c.outs {
			if o.forced {
				calls = append(calls, filter(between(c.campaigns[m.no], o.from-c.timeout, min(o.to, c.end)), func(f *fact) bool { return f.Group == o.group })...)
			}
		}
		if occurrences(calls) >= again {
			first = append(first, calls[0])
		}
	}
	if len(first) >= max(2, c.quorum("")) {
		return first
	}
	return nil
}

func seeTermsRace(c *incident, _ *member) []*fact {
	logs := 0
	for _, m := range c.members {
		if m.logged() {
			logs++
		}
	}
	only := logs == 1
	runs := map[string]map[raftdiag.Term]*fact{}
	for _, f := range c.events {
		k := f.Group
		switch {
		case f.view == leads || f.view == knows:
			delete(runs, k)
		case f.view == without && f.Has(raftdiag.HasTerm) && f.Term != 0:
			if runs[k] == nil {
				runs[k] = map[raftdiag.Term]*fact{}
			}
			if runs[k][f.Term] == nil {
				runs[k][f.Term] = f
			}
			if len(runs[k]) > again && (only || several(runs[k])) {
				return slices.SortedFunc(maps.Values(runs[k]), func(a, b *fact) int { return a.no - b.no })
			}
		}
	}
	return nil
}

// several reports whether more than one member campaigns.
func several(run map[raftdiag.Term]*fact) bool {
	who := map[*member]bool{}
	for _, f := range run {
		who[f.by] = true
	}
	return len(who) > 1
}

func seeWinsInVain(c *incident, m *member) []*fact {
	return filter(c.own(m, signs(raftdiag.QuorumLost)), func(f *fact) bool {
		return slices.ContainsFunc(c.changesIn(f.at-c.times(missed)+1, f.at-1), func(x *change) bool {
			return x.new == f.by && (x.old != nil || len(c.runs[f.by.no]) == 0) // the first leader of a new cluster had answers in time
		})
	})
}

func seeLosesAgain(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	list := c.own(m, signs(raftdiag.QuorumLost))
	var out []*fact
	for i := 1; i < len(list); i++ {
		a, b := list[i-1], list[i]
		if a.Group == b.Group && slices.ContainsFunc(c.changesIn(a.at+1, b.at-1), func(x *change) bool { return x.new == m && x.group == a.Group }) {
			out = append(out, a)
		}
	}
	if len(out) > 1 {
		return out[1:]
	}
	return nil
}

func seeChanges(c *incident, _ *member) []*fact {
	var out []*fact
	for _, x := range c.changesIn(c.from-c.times(around), c.to+c.times(around)) {
		if x.hasty {
			out = append(out, x.by)
		}
	}
	return out
}

func seeDeposing(c *incident, m *member) []*fact {
	if m == nil {
		return nil
	}
	var out []*fact
	for _, o := range c.outs {
		if o.deposer == m && o.forced {
			out = append(out, o.first)
		}
	}
	return out
}

// seeYielding finds that a member yields as soon as a higher term arrives, and says
// nothing of lost followers.
func seeYielding(c *incident, m *member) []*fact {
	if m == nil || len(c.own(m, signs(raftdiag.QuorumLost))) > 0 {
		return nil
	}
	return c.own(m, func(f *fact) bool {
		return f.sign == raftdiag.HigherTermSeen && slices.ContainsFunc(between(c.said[m.no], f.at, f.at+c.times(atOnce)), func(x *fact) bool { return x.no > f.no && x.view == yields })
	})
}

// seeRefusingAlike finds that a node without a leader refuses the vote of another, for
// a reason other than its log.
func seeRefusingAlike(c *incident, _ *member) []*fact {
	return filter(c.troubles, func(f *fact) bool {
		if !f.is(raftdiag.VoteIgnored, raftdiag.VoteRefused) || f.view != noView || f.of == nil || f.of == f.by {
			return false
		}
		if f.sign == raftdiag.VoteRefused && !(f.Has(raftdiag.HasIndex|raftdiag.HasLast) && f.Index >= f.Last) {
			return false
		}
		return slices.ContainsFunc(c.withoutIndex[f.by.no].touching(f.at, f.at), func(s *span) bool { return s.group == f.Group && s.open() })
	})
}

// seeRival finds that another node campaigns in the same terms as m, which finds no leader
// to the end of the logs although enough voters are reachable.
func seeRival(c *incident, m *member) []*fact {
	if m == nil || len(c.withoutIndex[m.no].touching(forever, forever)) == 0 {
		return nil
	}
	lost := len(c.links[m.no])
	_, size := c.voters("")
	if size = max(size, lost+2); size-lost <= size/2 { // the rival is a voter too
		return nil
	}
	rivals := c.own(m, func(f *fact) bool { return f.what() == raftdiag.VotedAlready && !c.ledSince(f.at) })
	if float64(occurrences(rivals)) <= few*float64(occurrences(between(c.campaigns[m.no], c.from, c.to))) {
		return nil
	}
	return rivals
}

func seeStaysBehind(c *incident, m *member) []*fact {
	type entry struct {
		group string
		index raftdiag.Index
	}
	by := map[entry][]*fact{}
	var most []*fact
	refusals := append(c.about(m, func(f *fact) bool { return f.sign == raftdiag.AppendRefused && !f.refuses() }), c.own(m, (*fact).refuses)...)
	for _, f := range refusals {
		k := entry{f.Group, f.Index}
		if by[k] = append(by[k], f); f.Has(raftdiag.HasIndex) && occurrences(by[k]) > occurrences(most) {
			most = by[k]
		}
	}
	return most
}

// seeSnapshots finds one line for each snapshot of one group. A large snapshot prints
// different lines over minutes, so only the most frequent kind of line counts.
func seeSnapshots(c *incident, m *member) []*fact {
	type kind struct {
		group  string
		sign   raftdiag.Sign
		fields raftdiag.Field
	}
	by, lines := map[kind][]*fact{}, map[kind]int{}
	var most kind
	for _, f := range c.own(m, signs(raftdiag.SnapshotArrived, raftdiag.SnapshotApplied)) {
		k := kind{f.Group, f.sign, f.Set}
		by[k] = append(by[k], f)
		if lines[k] += f.Times; lines[k] > lines[most] {
			most = k
		}
	}
	return by[most]
}

// mentions is what others say of a member, whoever is the suspect.
func (c *incident) mentions(m *member, take func(*fact) bool) []*fact {
	if m == nil {
		return nil
	}
	return filter(between(c.evidence.about[m.no], c.from, c.to), take)
}

// seeFailing finds campaigns of a member that does not lead afterwards.
func seeFailing(c *incident, m *member) []*fact {
	if m == nil || slices.ContainsFunc(c.changesIn(c.from, c.to), func(x *change) bool { return x.new == m }) {
		return nil
	}
	list := between(c.campaigns[m.no], c.from, c.to)
	if occurrences(list) == 1 && len(c.mentions(m, signs(raftdiag.VoteGranted))) > 0 {
		return nil // the logs end within its first campaign, which gets votes
	}
	return list
}

func seeDenied(c *incident, m *member) []*fact {
	if m == nil || slices.ContainsFunc(c.changesIn(c.from, c.to), func(x *change) bool { return x.new == m }) {
		return nil
	}
	return append(c.mentions(m, signs(raftdiag.VoteRefused, raftdiag.VoteIgnored)), filter(c.of[m.no], signs(raftdiag.VoteDenied))...)
}
