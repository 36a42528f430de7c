package conditions

import (
	"net/netip"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// derive makes a condition of a node from one line.
func (v *view) derive(name string, m *history.Member, f *history.Fact) *condition {
	return &condition{NodeCondition: v.packs.Condition(name), key: key{scope: scope{m, v.group}, name: name}, first: f, last: f,
		best: f, events: 1}
}

// combine builds a condition from several of one node. It takes the reason of the highest-ranked part.
func (v *view) combine(name string, parts []*condition) *condition {
	best := slices.MaxFunc(parts, compareRanks)
	c := &condition{NodeCondition: v.packs.Condition(name), key: key{scope: best.scope, name: name}, first: best.first,
		last: best.last, best: best.best, reason: best.reason, parts: parts}
	for _, p := range parts {
		if p.first.At > c.first.At { // the last of them completes it
			c.first = p.first
		}
		if p.last.End > c.last.End {
			c.last = p.last
		}
	}
	return c
}

// addMajorityFaults adds the conditions that others raise when a majority of the voters have them.
func (v *view) addMajorityFaults() {
	found := map[string][]*condition{}
	for _, k := range v.keys[v.group] {
		if c := v.newest[k]; c.endedBy == nil && c.OnMajority != "" && v.packs.Condition(c.OnMajority) != nil {
			found[c.OnMajority] = append(found[c.OnMajority], v.derive(c.OnMajority, c.node, c.last))
		}
	}

	_, size := v.Voters(v.group)
	for _, name := range generic.SortedKeys(found) {
		if list := generic.Filter(found[name], v.isOpen); majority.Reached(len(list), max(size, members.AssumedVoters)) {
			v.addOpen(list...)
		}
	}
}

// refineRemovals replaces the removal of a node that has just started empty. Its old data is not what keeps it out.
func (v *view) refineRemovals() {
	for i, c := range v.open {
		if c.name != "removed" {
			continue
		}
		facts := history.Between(v.FactsBy[c.node.Index], c.last.At-v.Timeouts(history.Quiet), c.last.At)
		k := generic.LastIndex(facts, func(f *history.Fact) bool {
			return f.Sign == model.StartedUp && f.Has(model.HasTerm|model.HasLast)
		})
		if k >= 0 && facts[k].Term == 0 && facts[k].Last == 0 && !v.KnowsLeaderSince(c.node, facts[k].At) {
			refined := *c
			refined.name = "starts-as-removed"
			refined.NodeCondition, v.open[i] = v.packs.Condition(refined.name), &refined
		}
	}
}

// refineUnitExits makes a fault of an exit with status 0, if only systemd logs it and it follows an error that ends the process.
func (v *view) refineUnitExits() {
	for _, c := range generic.Filter(v.open, func(c *condition) bool { return c.name == history.UnitStopped }) {
		endsProcess := func(o *condition) bool {
			return o.EndsProcess && o.counts() && o.Layer == "identity" && c.first.At-o.last.End <= v.Timeouts(history.Quiet)
		}
		if v.find(c.node, endsProcess) != nil {
			row := *c.NodeCondition
			row.Effect = stopped
			refined := *c
			refined.NodeCondition, v.open[slices.Index(v.open, c)] = &row, &refined
		}
	}
	v.indexOpen()
}

// addUnlistedAddresses adds a condition for each node that campaigns from an IP address missing from its own member list.
func (v *view) addUnlistedAddresses() {
	for _, c := range generic.Filter(v.open, func(c *condition) bool { return c.is("no-leader") }) {
		var listed, own []netip.AddrPort
		var list *history.Fact
		for _, f := range v.FactsBy[c.node.Index] {
			switch {
			case f.Symptom == nil || f.Group != c.group:
			case len(f.Symptom.Members) > 0 && f.HasSign(model.StartedUp, model.Membership):
				list, listed, own = f, nil, nil
				for _, m := range f.Symptom.Members {
					listed = append(listed, parseAddresses(m.Words)...)
				}
			case f.Sign == model.RoleTaken && f.View == history.Leaderless:
				own = parseAddresses(f.Symptom.Self)
			}
		}

		if list != nil && len(listed) == len(list.Symptom.Members) && len(own) == 1 && !slices.Contains(listed, own[0]) {
			v.addOpen(v.derive("address-not-listed", c.node, list))
		}
	}
}

// addOutdatedEntries adds a condition for each node that its peers fail to reach, and whose settings have another IP
// address than the stored member list. Host names are not compared, since two may mean one machine.
func (v *view) addOutdatedEntries() {
	for _, m := range v.Members {
		if !slices.ContainsFunc(v.openAbout[m], (*condition).missesKnownPeer) || v.Table.LoggedExit(m) {
			continue
		}
		start, entry := v.FindOutdatedEntry(m)
		if start != nil && len(parseAddresses([]string{start.OwnAddress(), entry.OwnAddress()})) == 2 {
			c := v.derive("entry-outdated", m, entry)
			c.first, c.detail = start, "It advertises "+start.OwnAddress()+", but the list has "+entry.OwnAddress()
			v.addOpen(c)
		}
	}
}

// parseAddresses returns the distinct ip:port addresses among words, excluding wildcards.
func parseAddresses(words []string) (list []netip.AddrPort) {
	for _, w := range words {
		if a, err := netip.ParseAddrPort(w); err == nil && !a.Addr().IsUnspecified() && !slices.Contains(list, a) {
			list = append(list, a)
		}
	}
	return list
}

// flappingElections is more elections than a rolling restart of five nodes normally causes.
const flappingElections = 5

// findRecentElections returns the final series of elections without a long gap, provided that the logs end before the next
// one would be overdue.
func (v *view) findRecentElections(list []*history.Fact, end model.Stamp) []*history.Fact {
	n := len(list)
	i := n - 1
	for i > 0 && list[i].At-list[i-1].At <= v.Timeouts(history.LongQuiet) {
		i--
	}
	if i >= n-1 || !v.HasStamps || end-list[n-1].At > members.MissedPeriods*(list[n-1].At-list[i].At)/model.Stamp(n-1-i) {
		return nil
	}
	return list[i:]
}

// addLeaderDoubts adds conditions that cast doubt on the last leader, although no node reports having none.
func (v *view) addLeaderDoubts() {
	l, end := v.Groups[v.group], v.ActiveUntil()
	if l == nil || l.IsMixed {
		return
	}
	if f := l.LastYield; f != nil && end-f.At <= v.Timeouts(history.Missed) { // it may have yielded to another candidate
		v.addOpen(v.derive("election-runs", f.By, f))
	}

	// A member that fails or returns accounts for the elections until then.
	settled := v.settledAt()
	if list := v.findRecentElections(history.Between(l.Elections, settled, history.Forever), end); len(list) >= flappingElections {
		c := v.derive("leader-flaps", list[len(list)-1].By, list[len(list)-1])
		c.first, c.events, c.took = list[0], len(list), time.Duration(end-c.last.At).Truncate(time.Second)
		v.addOpen(c)
		return
	}

	changes := generic.Filter(l.Changes, func(c *history.LeaderChange) bool { return c.Old != nil && !c.IsPlanned && c.At >= settled })
	changes = slices.CompactFunc(changes, func(a, b *history.LeaderChange) bool { return a.New == b.New }) // two layers log one change
	n := len(changes)
	if n == 0 {
		return
	}

	last := changes[n-1]
	isUnstable := n >= history.Repeated || n >= 2 && last.IsUnplanned
	if isUnstable && end-last.At < min(last.At-changes[n-2].At, v.Timeouts(history.Missed)) {
		c := v.derive("leader-is-new", last.Line.By, last.Line)
		c.first, c.events = changes[max(n-history.Repeated, 0)].Line, min(n, c.Needs-1) // below Needs, so that it never counts
		v.addOpen(c)
	}

	// If other nodes log the new leader, the old leader should have done so too.
	isAnnounced := slices.ContainsFunc(history.Between(v.Facts, last.At, last.At+v.Timeouts(history.Around)), func(f *history.Fact) bool {
		return f.Group == v.group && f.Sign == model.LeaderKnown && f.About == last.New
	})
	wasReplacedQuietly := last.Old != l.Leader && !last.IsUnplanned
	wouldHaveLogged := isAnnounced && v.HasStamps && last.Old.LastLineAt() > last.At+v.Timeouts(history.Missed)
	if wasReplacedQuietly && wouldHaveLogged && l.LastViewAt[last.Old] < last.At-v.Timeouts(history.Around) {
		v.addOpen(v.derive("old-leader-unaware", last.Old, last.Line))
	}
}
