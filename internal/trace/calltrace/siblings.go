package calltrace

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A family sums up the clusters of one program and test, so that none of them has to search all the others.
type family struct {
	ids        map[model.NodeID]bool
	withVoters *Cluster // the one that had voters until last; may be nil
}

// relateSiblings groups clusters by their program and test.
func relateSiblings(all []*Cluster) {
	type origin struct{ program, test string }

	byOrigin := map[origin][]*Cluster{}
	for _, c := range all {
		key := origin{c.Program, c.Test}
		byOrigin[key] = append(byOrigin[key], c)
	}

	for _, siblings := range byOrigin {
		makeFamily(siblings)
		markFinished(siblings)
	}
}

func makeFamily(siblings []*Cluster) {
	f := &family{ids: map[model.NodeID]bool{}}

	var last *Instance
	for i, c := range siblings {
		c.Siblings = siblings
		c.family = f
		c.siblingNumber = i

		for _, n := range c.Instances {
			f.ids[n.ID] = true
			if len(n.Conf.Voters) > 0 && (last == nil || n.End > last.End) {
				last = n
				f.withVoters = c
			}
		}
	}
}

// markFinished marks the siblings that cannot have failed the test. Only its first failure is known, so any later cluster may have.
func markFinished(siblings []*Cluster) {
	// A single node may be one that failed to join.
	var newest, newestAtFailure *Cluster
	for _, c := range siblings {
		if len(c.Instances) == 1 || c.isAfterTest() {
			continue
		}
		newest = c
		if !c.StartsAfterFailure() {
			newestAtFailure = c
		}
	}

	for _, c := range siblings {
		c.isReplaced = c.precedes(newest)
		c.IsFinished = c.precedes(newestAtFailure) || c.isAfterTest()
	}
}

// precedes reports whether c was last used before o, which may be nil, was created.
func (c *Cluster) precedes(o *Cluster) bool {
	return o != nil && !slices.ContainsFunc(c.Instances, func(n *Instance) bool { return !n.precedes(o.Instances[0]) })
}

// IsAmongSiblings reports whether a cluster of the same program and test has a node with an ID.
func (c *Cluster) IsAmongSiblings(id model.NodeID) bool { return c.family.ids[id] }

// Nearby returns the siblings with which c is compared, itself included. In a crowd, these are the ones that started shortly before
// and after it, and one with voters, which a node may be waiting to join.
func (c *Cluster) Nearby() []*Cluster {
	first := max(c.siblingNumber-mostCandidates, 0)
	end := min(c.siblingNumber+mostCandidates+1, len(c.Siblings))
	near := c.Siblings[first:end]

	if o := c.family.withVoters; o != nil && (o.siblingNumber < first || o.siblingNumber >= end) {
		return append(slices.Clip(near), o)
	}
	return near
}
