package calltrace

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A family sums up the clusters of one program and test, so that none of them has to search all the others.
type family struct {
	ids        map[raftdiag.NodeID]bool
	withVoters *Cluster // the one that had voters until last; may be nil
}

// relate makes a family of the clusters of one program and test.
func relate(siblings []*Cluster) {
	f := &family{ids: map[raftdiag.NodeID]bool{}}

	var last *Instance
	for i, c := range siblings {
		c.Siblings = siblings
		c.family = f
		c.place = i

		for _, n := range c.Instances {
			f.ids[n.ID] = true
			if len(n.Conf.Voters) > 0 && (last == nil || n.End > last.End) {
				last = n
				f.withVoters = c
			}
		}
	}
}

// IsAmongSiblings reports whether a cluster of the same program and test has a node with an ID.
func (c *Cluster) IsAmongSiblings(id raftdiag.NodeID) bool { return c.family.ids[id] }

// Nearby returns the siblings with which c is compared, itself included. In a crowd, these are the ones that started shortly before
// and after it, and one with voters, which a node may be waiting to join.
func (c *Cluster) Nearby() []*Cluster {
	first := max(c.place-mostCandidates, 0)
	end := min(c.place+mostCandidates+1, len(c.Siblings))
	near := c.Siblings[first:end]

	if o := c.family.withVoters; o != nil && (o.place < first || o.place >= end) {
		return append(slices.Clip(near), o)
	}
	return near
}
