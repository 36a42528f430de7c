package cluster

import (
	"slices"
	"strings"
)

// A fault with at=0s is in effect before the first message: no node ticks, and so none
// campaigns, until its script has set it up. There is no leader then, so "leader" means
// the first node, which campaigns ahead of the others. It wins unless the fault prevents that.

// isFromBoot reports whether the fault's script runs before the first message.
func (f *Fault) isFromBoot() bool {
	info := f.info()
	return f.At == 0 && info.inject != nil && info.CanBeginAtBoot()
}

// namesRoles reports whether the fault's effect depends on which node is the leader.
func (f *Fault) namesRoles() bool {
	info := f.info()
	isRole := func(word string) bool { return word != "all" && slices.Contains(nodeWords, word) }
	return info.leader || slices.ContainsFunc(info.Params, func(p Param) bool {
		return p.kind == nodeSet && slices.ContainsFunc(strings.Split(f.param(p.Name), "+"), isRole)
	})
}

// needsRunningCluster lists the faults that act on a leader or on entries that it has committed.
var needsRunningCluster = []string{
	"leader-transfer", "snapshot-pending", "term-mismatch", "rejected", "ghost-voters", "joint-half", "wrong-quorum", "member-removed",
	"log-corrupt", "log-lost", "hardstate-unpersisted", "disk-wiped",
	"burst", "rejected-once", "healed-before", "leader-restart", "vain-campaign", "joint-change", "learner-promoted", "log-ends",
}

// CanBeginAtBoot reports whether the fault is in effect before the first message if its At
// is 0. Otherwise it then begins as soon as a leader has committed an entry.
func (i *FaultInfo) CanBeginAtBoot() bool { return !slices.Contains(needsRunningCluster, i.Name) }

// holdTicks keeps the nodes from ticking until each fault from boot has called its function
// in the list, and chooses the first leader if a fault needs one.
func (c *cluster) holdTicks() (release []func()) {
	for i := range c.o.Faults {
		f, open := &c.o.Faults[i], func() {}
		if f.isFromBoot() {
			open = c.setup.close()
			if f.namesRoles() {
				c.firstLeader = c.hosts[0].id
			}
		}
		release = append(release, open)
	}
	return release
}
